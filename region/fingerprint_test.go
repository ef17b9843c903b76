package region

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/ingest/naming"
)

// Whatever happens between two listings, a report that Unchanged skips is one that AppendChanges leaves out.
func TestUnchangedAgreesWithAppendChanges(t *testing.T) {
	random, n := rand.New(rand.NewPCG(1, 66)), start(t, vfs.NewMem(), "data", Options{}).node
	listed := func(minute int) graph.Delta {
		d := naming.Delta(schema(fmt.Sprint("t", random.IntN(3)), minute, "id"))
		d.Origin = "metadata/by-catalog"
		return d
	}
	skipped := 0
	for step := 1; step <= 200; step++ {
		other := listed(2 * step)
		switch w := &other.Content.Writes[0]; random.IntN(10) {
		case 0:
			w.Facts.URL = "u"
		case 1:
			other.State = graph.Deleting
		case 2:
			other.Task = graph.Retire
		case 3:
			other.Origin, w.Lifecycle = "atlas", graph.LifecycleDrop
		case 4:
			other.Origin, w.Lifecycle, w.RenamedFrom = "atlas", graph.LifecycleRename, listed(0).Subject
		}
		if _, err := n.Append(t.Context(), [][]graph.Delta{{other}}); err != nil {
			t.Fatal(err)
		}
		if step == 150 {
			if err := n.UseNaming([]NamingRule{{Namespace: other.Subject.Namespace, ToNamespace: "new"}}); err != nil {
				t.Fatal(err)
			}
		}
		if err := n.Settle(t.Context()); err != nil {
			t.Fatal(err)
		}

		d, before := listed(2*step+1), n.Receipt()
		outline := d
		outline.Content.Writes = []graph.Dataset{{Name: d.Subject}}
		unchanged := n.Unchanged(t.Context(), []*graph.Delta{&outline}, []uint64{n.Fingerprint(d)})[0]
		after, err := n.AppendChanges(t.Context(), [][]graph.Delta{{d}})
		if err != nil || unchanged && after != before {
			t.Fatalf("step %d: an unchanged report was logged, or %v", step, err)
		}
		if unchanged {
			skipped++
		}
	}
	if skipped < 50 {
		t.Errorf("only %d reports were unchanged", skipped)
	}
}

func TestReportsWithoutFingerprint(t *testing.T) {
	n := start(t, vfs.NewMem(), "data", Options{FoldDates: true}).node
	table := func(name string) graph.Delta { return naming.Delta(schema(name, 1, "id")) }
	observed, aliased := table("a"), table("b")
	observed.Observed = []graph.Observation{{Name: observed.Subject, Partitions: []string{"p=1"}}}
	aliased.Content.Writes[0].Aliases = []graph.Alias{{From: observed.Subject, To: aliased.Subject}}
	for _, d := range []graph.Delta{observed, aliased, table("orders_20260301")} {
		if n.Fingerprint(d) != 0 {
			t.Errorf("%s has a fingerprint", d.Subject)
		}
	}
}
