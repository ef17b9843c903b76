package querylog

import (
	"slices"
	"strings"
	"testing"
	"testing/iotest"
)

func TestCarriageReturnsEndLines(t *testing.T) {
	lines := []string{"time,user,query", "2026-03-01T10:00:00Z,ann,\"select\n1\"", "2026-03-01T11:00:00Z,bob,select 2"}
	o := Options{Format: "queries"}
	want := read(t, o, strings.NewReader(strings.Join(lines, "\n")))
	for _, end := range []string{"\r", "\r\n"} {
		got := read(t, o, iotest.OneByteReader(strings.NewReader(strings.Join(lines, end))))
		if len(got) != 2 || !slices.Equal(got, want) {
			t.Errorf("%q: got %q, want %q", end, got, want)
		}
	}
}
