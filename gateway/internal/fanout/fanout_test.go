package fanout

import (
	"context"
	"slices"
	"testing"
	"time"
)

func TestRegionsWithoutAnAnswerAreGaps(t *testing.T) {
	links := map[string]int{"ap": 1, "eu": 2, "slow": 3}
	find := func(name string) int { return links[name] }
	answers, gaps := Ask(t.Context(), find, []string{"eu", "new", "slow", "ap"}, time.Millisecond,
		func(ctx context.Context, link int) (int, error) {
			if link == links["slow"] {
				<-ctx.Done()
				return 0, ctx.Err()
			}
			return link, nil
		})
	if want := []Answer[int]{{"eu", 2}, {"ap", 1}}; !slices.Equal(answers, want) {
		t.Errorf("got %v, want %v", answers, want)
	}
	if len(gaps) != 2 || gaps[0].Region != "new" || gaps[1].Region != "slow" {
		t.Errorf("the gaps are %v", gaps)
	}
}
