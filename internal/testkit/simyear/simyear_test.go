package simyear

import (
	"slices"
	"testing"
	"time"
)

// Neither keeping every flow for ever nor keeping none gets a good score.
func TestScoreTellsNaiveServersApart(t *testing.T) {
	start := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	p, twin := New(1, 30, start), New(1, 30, start)
	for day := range 365 {
		if !slices.Equal(p.NextDay(), twin.NextDay()) {
			t.Fatalf("one seed gives different events on day %d", day)
		}
	}
	all := map[Flow]bool{}
	for f := range p.seen {
		all[f] = true
	}
	if s := p.Score(all); s.Recall() != 1 || s.Precision() > 0.8 {
		t.Errorf("all flows have a recall of %v and a precision of %v", s.Recall(), s.Precision())
	}
	if s := p.Score(nil); s.Recall() != 0 {
		t.Errorf("no flows have a recall of %v", s.Recall())
	}
}
