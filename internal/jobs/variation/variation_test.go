package variation

import (
	"testing"

	"headwater/graph"
)

func TestSplitAndJoin(t *testing.T) {
	v := &graph.Variation{Horizon: 1, Spans: []graph.VariantSpan{
		{Shape: 1, From: 3, To: 4}, {Shape: 1, From: 6, To: 9}, {Shape: 2, From: 2, To: 5},
	}}
	for _, c := range []struct{ at, ended, difference int64 }{{3, 0, 0}, {4, 1, 3}, {8, 2, 2}, {9, 3, 2}} {
		ended, rest := Split(v, c.at)
		if got := FirstDifference(v, rest); int64(len(ended)) != c.ended || got != c.difference {
			t.Errorf("%+v: %v have ended, and the rest differs from %d on", c, ended, got)
		}
		if joined := Join(ended, rest); !joined.Equal(v) {
			t.Errorf("%+v: joined to %v", c, joined)
		}
	}
	if joined := Join(Split(nil, 1)); joined != nil {
		t.Errorf("nil has become %v", joined)
	}
}
