package region

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
)

func TestAppendChanges(t *testing.T) {
	listed := func(minute int) graph.Delta {
		d := schema("orders", minute, "id")
		d.Origin = "metadata/by-catalog"
		d.Observed = []graph.Observation{{Name: d.Subject, Facets: []byte(`{"size":1}`), Partitions: []string{"p=1"}}}
		return d
	}
	alter := func(d *graph.Delta) {
		f := &d.Content.Writes[0].Facts
		f.Columns = append(f.Columns, graph.Field{Path: "added", Ordinal: 2})
		d.Origin, f.Deleted = graph.LoggedSchemaOrigin, []string{graph.FactAltered}
	}
	for name, c := range map[string]struct {
		// other changes a report that arrives between two listings, and next the second listing.
		other, next            func(*graph.Delta)
		logged, hasFingerprint bool
	}{
		"unchanged":      {},
		"other origin":   {other: func(d *graph.Delta) { d.Origin = "atlas" }},
		"edited":         {next: func(d *graph.Delta) { d.Content.Writes[0].Facts.URL = "u" }, logged: true},
		"new partition":  {next: func(d *graph.Delta) { d.Observed[0].Partitions[0] = "p=2" }, logged: true},
		"overwritten":    {other: func(d *graph.Delta) { d.Content.Writes[0].Facts.URL = "u" }, logged: true},
		"facet replaced": {other: func(d *graph.Delta) { d.Observed[0].Facets = []byte(`{"size":2}`) }, logged: true},
		"withdrawn":      {other: func(d *graph.Delta) { d.State = graph.Deleting }, logged: true},
		"retired":        {other: func(d *graph.Delta) { d.Task = graph.Retire }, logged: true},

		"altered in a log":                     {logged: true, other: alter},
		"altered in a log, with a fingerprint": {logged: true, other: alter, hasFingerprint: true},

		"dropped": {logged: true, other: func(d *graph.Delta) {
			d.Origin, d.Content.Writes[0].Lifecycle = "atlas", graph.LifecycleDrop
		}},
	} {
		t.Run(name, func(t *testing.T) {
			r := start(t, vfs.NewMem(), "data", examining())
			logs := func(minute int, edit func(*graph.Delta)) bool {
				r.settle() // conclusions are logged too
				d, before := listed(minute), r.node.Receipt()
				if c.hasFingerprint {
					d.Observed = nil
				}
				if edit != nil {
					edit(&d)
				}
				outline := d
				outline.Content.Writes = []graph.Dataset{{Name: d.Subject}}
				if r.node.Unchanged(t.Context(), []*graph.Delta{&outline}, []uint64{r.node.Fingerprint(d)})[0] {
					return false
				}
				after, err := r.node.AppendChanges(t.Context(), [][]graph.Delta{{d}})
				if err != nil {
					t.Fatal(err)
				}
				return after != before
			}
			logs(1, nil)
			logs(2, c.other)
			if got := logs(3, c.next); got != c.logged {
				t.Errorf("the second listing was logged: %v, want %v", got, c.logged)
			}
			if logs(4, c.next) {
				t.Error("the third listing was logged")
			}
			if got := r.settledTable("orders"); got.Deleted != 0 || len(got.Facts.Columns) != 1 {
				t.Errorf("the table is not as listed: %+v", got)
			}
		})
	}
}
