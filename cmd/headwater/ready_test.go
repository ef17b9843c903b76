package main

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"headwater/server"
)

func TestReady(t *testing.T) {
	t.Run("needs_no_token", func(t *testing.T) {
		url := serveForTest(t, func(c *server.RegionConfig) { c.Token = "a-token-that-the-probe-does-not-have" })
		t.Setenv("HEADWATER_SERVER", url)
		if code, out, log := runCommand("ready", "--timeout", "1m"); code != 0 || !strings.HasPrefix(out, "ok ") {
			t.Errorf("exit code %d\n%s%s", code, out, log)
		}
	})

	// Docker knows the exit codes 0 and 1 only.
	for _, c := range []struct {
		name, timeout, want string
		handler             http.HandlerFunc // nil if the server is down
	}{
		{"starting", "1m", "is not ready (status 503): starting", func(w http.ResponseWriter, _ *http.Request) {
			http.Error(w, "starting", http.StatusServiceUnavailable)
		}},
		{"another_server", "1m", "is not ready (status 404)", http.NotFound},
		{"hangs", "50ms", "deadline exceeded", func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }},
		{"down", "1m", "is a server running there?", nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := httptest.NewServer(c.handler)
			defer s.Close()
			if c.handler == nil {
				s.Close()
			}
			code, out, log := runCommand("ready", "--server", s.URL, "--timeout", c.timeout)
			if code != 1 || out != "" || !strings.Contains(log, c.want) {
				t.Errorf("exit code %d, want 1 and %q\n%s%s", code, c.want, out, log)
			}
		})
	}
}
