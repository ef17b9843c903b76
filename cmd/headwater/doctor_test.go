package main

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/coreos/go-oidc/v3/oidc/oidctest"

	"headwater/server"
)

func TestDoctorWarnsOfAPolicyByUnverifiedAddress(t *testing.T) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	keys := &oidctest.Server{}
	keys.PublicKeys = []oidctest.PublicKey{{PublicKey: key.Public(), KeyID: "k", Algorithm: "ES256"}}
	provider := httptest.NewUnstartedServer(keys)
	keys.SetIssuer("http://" + provider.Listener.Addr().String())
	provider.Start()
	t.Cleanup(provider.Close)
	url := serveForTest(t, func(c *server.RegionConfig) { c.OIDC.Issuer, c.OIDC.Audience = provider.URL, "h" })

	// Both people have the same address, and their role as their ID.
	as := func(role string, code int, args ...string) string {
		t.Helper()
		claims := fmt.Sprintf(`{"iss": %q, "aud": "h", "exp": %d, "sub": %q, "roles": %[3]q, "email": "a@b.example"}`,
			provider.URL, time.Now().Add(time.Hour).Unix(), role)
		return runAt(t, url, code, append(args, "--token", oidctest.SignIDToken(key, "k", "ES256", claims))...)
	}
	as("admin", 0, "tag", "define", "pii")
	as("admin", 0, "policy", "set", "pii", "--identity", "a@b.example")
	if out := as("admin", 0, "doctor", "--check"); !strings.Contains(out, "policy for pii names people by address") {
		t.Errorf("an admin gets:\n%s", out)
	}
	if out := as("reader", 0, "doctor"); strings.Contains(strings.ToLower(out), "sign-in") {
		t.Errorf("a reader gets:\n%s", out)
	}

	as("admin", 0, "policy", "set", "pii", "--identity", "id reader")
	if out := as("admin", 0, "doctor"); strings.Contains(out, "Sign-in") {
		t.Errorf("with a policy by ID:\n%s", out)
	}
	as("reader", 0, "policy", "list") // which restricted readers may not
}
