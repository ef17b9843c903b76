package main

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestJobShowNamesTheRegionThatIsDown(t *testing.T) {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		io.WriteString(w, `{"data": {"answer": null},
			"errors": [{"message": "region us is down", "extensions": {"code": "UNAVAILABLE"}}]}`)
	}))
	defer s.Close()
	code, _, log := runCommand("job", "show", "--server", s.URL, "jobs", "moved")
	if code != 1 || strings.Contains(log, "not found") || !strings.Contains(log, "region us is down") {
		t.Errorf("exit code %d: %s", code, log)
	}
}
