package runuse

import "testing"

func TestPartitions(t *testing.T) {
	for _, c := range []struct {
		a, b                 string
		can, shown, contains bool
	}{
		{"dt=2026-03-01", "DT=20260301", true, true, true},
		{"dt=2026-03-01", "dt=2026-03-02", false, false, false},
		{"2026-03-01", "dt=2026-03-01/h=7", true, true, true},
		{"dt=2026-03-01/h=07", "dt=2026-03-01", true, true, false},
		{"dt=2026-03-01/h=07", "h=7/dt=2026-03-01", true, true, true},
		{"dt=2026-03-01..", "dt=2026-04-01", true, true, true},
		{"dt=..2026-03-01", "dt=2026-04-01", false, false, false},
		{"region=eu", "dt=2026-03-01", true, false, false},
		{"", "dt=2026-03-01", true, false, true},
	} {
		a, b := Parse(c.a), Parse(c.b)
		if can, shown := a.Overlaps(b); can != c.can || shown != c.shown || a.Contains(b) != c.contains {
			t.Errorf("got %v, %v and %v, want %+v", can, shown, a.Contains(b), c)
		}
	}
}
