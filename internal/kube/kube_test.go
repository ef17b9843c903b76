package kube

import (
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
)

func TestQuantities(t *testing.T) {
	for text, want := range map[Quantity]int64{
		"20Gi": 20 << 30, "1.5Ti": 3 << 39, "500M": 5e8, "5e9": 5e9, "1500m": 2, "7": 7,
	} {
		if got, err := text.Bytes(); got != want || err != nil {
			t.Errorf("%s is %d bytes (%v), want %d", text, got, err, want)
		}
	}
	if _, err := Quantity("10GB").Bytes(); err == nil || !Quantity("1G").Less("1Gi") || Quantity("1024Mi").Less("1Gi") {
		t.Error("sizes are not compared by their bytes")
	}
}

func TestRequestsAndRefusals(t *testing.T) {
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.WriteHeader(http.StatusForbidden)
		fmt.Fprintf(w, `{"kind": "Status", "status": "Failure", "reason": "Forbidden", "code": 403, "message": %q}`,
			fmt.Sprintln(r.URL.Path, r.Header.Get("Content-Type"), r.Header.Get("Authorization")))
	}))
	defer server.Close()
	ca, token := filepath.Join(t.TempDir(), "ca.crt"), filepath.Join(t.TempDir(), "token")
	written := os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}),
		0o600)
	c, err := New(server.URL, ca, token)
	if err := errors.Join(written, err, os.WriteFile(token, []byte("t\n"), 0o600)); err != nil {
		t.Fatal(err)
	}
	err = c.Do(t.Context(), http.MethodPatch, Path("n", "statefulsets", "s"), Object{}, nil)
	const want = "/apis/apps/v1/namespaces/n/statefulsets/s application/merge-patch+json Bearer t\n"
	if !HasCode(err, http.StatusForbidden) || err.Error() != want {
		t.Errorf("got %v", err)
	}
}
