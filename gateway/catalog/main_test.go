package catalog

import (
	"bytes"
	"testing"

	"go.uber.org/goleak"

	"headwater/internal/testkit/longtest"
)

func TestMain(m *testing.M) {
	longtest.Main(100, 30)
	goleak.VerifyTestMain(m)
}

// snapshotOf returns the State's snapshot.
func snapshotOf(t interface {
	Helper()
	Fatal(...any)
}, s *State) string {
	t.Helper()
	var b bytes.Buffer
	if err := s.Snapshot(&b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}
