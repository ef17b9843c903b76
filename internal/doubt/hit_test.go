package doubt

import (
	"testing"

	"headwater/graph"
	"headwater/ingest"
)

// Earlier releases stored other words, and no precise leads that would replace the job's own.
func TestColumnListsSatisfyLeadsOfEarlierReleases(t *testing.T) {
	const reason = "no file has the columns of a.b: they are taken to have the names in the query"
	job := graph.Name{Kind: graph.ProcessKind, Namespace: "repo", Name: "b.sql"}.ID()
	for other, want := range map[string]bool{reason: false, "the statement has 1 value too many for a.c": true} {
		files := &Part{Leads: []Lead{
			{Job: job, Reason: reason, ColumnsOnly: true, Causes: []ingest.Cause{{Reason: other}}},
		}}
		jobs := &Part{Leads: []Lead{{Job: job, Reason: "line 1: " + reason, OfDefinition: true}}}
		parts := []*Part{files.indexed(), jobs.indexed()}
		f := finder{Scope: Scope{ByColumn: true}, parts: parts, hits: map[hitKey]*hit{}}
		f.hitEverything()
		if got := f.order[0].needsMoreThanColumnLists; got != want {
			t.Errorf("with %q: needs more than column lists: %v", other, got)
		}
	}
}
