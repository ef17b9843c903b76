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

func TestLogInCodePage(t *testing.T) {
	const log = "time,query\n1772357400,select \x8c\xda\x8b\x71\x94\xd4\x8d\x86\n1772357401,select \x95\x5c\n"
	got := read(t, Options{Format: "queries"}, strings.NewReader(log))
	if len(got) != 2 || !strings.Contains(got[0], "顧客番号") || !strings.Contains(got[1], "表") {
		t.Errorf("got %q", got)
	}
}
