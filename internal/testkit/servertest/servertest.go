// Package servertest runs servers and sends them requests, for the tests of cmd/headwater and of the packages below it.
package servertest

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// Eventually waits until so returns true, and returns how long that took.
func Eventually(t *testing.T, what string, so func() bool) time.Duration {
	t.Helper()
	began := time.Now()
	for !so() {
		if time.Since(began) > 5*time.Minute {
			t.Fatalf("never: %s", what)
		}
		// Most conditions send requests, which take processor time from what they wait for.
		time.Sleep(min(5*time.Millisecond+time.Since(began)/5, 200*time.Millisecond))
	}
	return time.Since(began)
}

// InputsDir returns a folder of the shared inputs, or skips the test.
func InputsDir(t testing.TB, sub string) string {
	t.Helper()
	dir := filepath.Join(cmp.Or(os.Getenv("HEADWATER_INPUTS"), filepath.Join(root(t), "../shared/inputs")), sub)
	if _, err := os.Stat(dir); err != nil {
		t.Skip("skipped: no inputs")
	}
	return dir
}

// WantParts checks that a text contains some others.
func WantParts(t *testing.T, got string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(got, part) {
			t.Errorf("%q is missing from:\n%s", part, got)
		}
	}
}
