package readahead

import (
	"testing"

	"headwater/graph"
	"headwater/graph/view"
)

func TestOnlyJobsGetMoreParts(t *testing.T) {
	job, table := graph.Name{Kind: graph.ProcessKind, Name: "j"}.ID(), graph.Name{Kind: graph.DataStoreKind}.ID()
	ctx := OfJobs(t.Context(), view.WantObserved)
	for what, c := range map[string]struct{ got, want view.Want }{
		"no hint": {Parts(t.Context(), []graph.ID{job}, view.WantBrief), view.WantBrief},
		"a job":   {Parts(ctx, []graph.ID{job}, view.WantBrief), view.WantObserved},
		"a table": {Parts(ctx, []graph.ID{job, table}, view.WantColumns), view.WantColumns},
	} {
		if c.got != c.want {
			t.Errorf("%s: got %b, want %b", what, c.got, c.want)
		}
	}
}
