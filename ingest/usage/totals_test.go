package usage

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"headwater/graph"
	"headwater/internal/testkit/statetest"
)

// The pages of two regions together have each name once, with its reads on all days.
func TestTotals(t *testing.T) {
	now, want := time.Now(), map[string]int{}
	const retention = 1000 * day // with so many days, pages are short
	var regions []*Store
	for region := range 2 {
		state := statetest.Map{}
		for i := region; i < 600; i += region + 1 {
			r := Read{Time: now.AddDate(0, 0, -i%3), Table: graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: fmt.Sprint("t", i%250)}}
			Record(state, &r)
			Cover(state, "db", r.Time)
			want[TotalID(r.Table)]++
		}
		regions = append(regions, &Store{Retention: Retention{Counts: retention}, State: state})
	}
	got, pages := map[string]int{}, 0
	var covered []Coverage
	for q := (Question{Topic: Totals, To: now.Add(day)}); pages == 0 || q.After != ""; pages++ {
		var all Answer
		for _, s := range regions {
			a, err := s.Answer(t.Context(), q, now)
			if err != nil {
				t.Fatal(err)
			}
			all.Add(a)
		}
		for _, total := range all.Totals {
			got[total.ID] += total.Reads
		}
		q.After, covered = all.Next, append(covered, all.Covered...)
	}
	if each := (Coverage{Namespace: "db", Days: 3}); !maps.Equal(got, want) || pages < 3 || !slices.Equal(covered, []Coverage{each, each}) {
		t.Errorf("%d pages with %d of %d names; covered: %v", pages, len(got), len(want), covered)
	}
}
