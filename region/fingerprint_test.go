package region

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
)

// Whatever happens between two listings, a report that Unchanged skips is one that AppendChanges leaves out.
func TestUnchangedAgreesWithAppendChanges(t *testing.T) {
	random, n := rand.New(rand.NewPCG(1, 66)), start(t, vfs.NewMem(), "data", Options{}).node
	listed := func(minute int) graph.Delta {
		d := naming.Delta(schema(fmt.Sprint("t", random.IntN(3)), minute, "id"))
		d.Origin = "metadata/by-catalog"
		if d.Subject.Name != "t0" {
			facets := []string{`{"dependents":{}}`, `{"dependents":{"objects":[{"name":"k"}]}}`, `{"other":{}}`}
			d.Observed = []graph.Observation{{Name: d.Subject, Facets: []byte(facets[max(0, random.IntN(10)-7)])}}
		}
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
		outline.Content.Writes, outline.Observed = []graph.Dataset{{Name: d.Subject}}, nil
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

// A scan of a database is what fingerprints are for: without them, the server holds all its tables decoded.
func TestScannedTablesAreSkippedUntilTheirDependentsChange(t *testing.T) {
	n, at := start(t, vfs.NewMem(), "data", Options{}).node, time.Now()
	for i, scan := range []struct {
		dependents string
		unchanged  bool
	}{
		{"", false},
		{"", true},
		{`{"kind":"POLICY","name":"own","definition":"owner = 'ann'"}`, false},
		{`{"kind":"POLICY","name":"own","definition":"owner = 'ann'"}`, true},
		{"", false},
	} {
		body := fmt.Sprintf(`{%q:{"namespace":"postgres://db:5432","name":"shop.public.orders","reporter":%q,
			"columns":[{"name":"owner"}],"dependents":[%s]}}`,
			metadata.Member, metadata.CatalogReporter, scan.dependents)
		m := ingest.Message{Body: []byte(body), Region: n.Receipt().Region, Received: at.Add(time.Duration(i))}
		d := metadata.Decode(m).Deltas[0]
		outline := graph.Delta{Subject: d.Subject, Origin: d.Origin, Time: d.Time}
		outline.Content.Writes = []graph.Dataset{{Name: d.Subject}}
		got := n.Unchanged(t.Context(), []*graph.Delta{&outline}, []uint64{n.Fingerprint(d)})[0]
		if got != scan.unchanged {
			t.Errorf("scan %d: unchanged is %t", i, got)
		}
		if _, err := n.AppendChanges(t.Context(), [][]graph.Delta{{d}}); err != nil {
			t.Fatal(err)
		}
	}
}

func TestReportsWithoutFingerprint(t *testing.T) {
	n := start(t, vfs.NewMem(), "data", Options{FoldDates: true}).node
	table := func(name string) graph.Delta { return naming.Delta(schema(name, 1, "id")) }
	observed, aliased, twoFacets, foreignFacet := table("a"), table("b"), table("c"), table("d")
	twoFacets.Observed = []graph.Observation{{Name: twoFacets.Subject, Facets: []byte(`{"a":{},"b":{}}`)}}
	foreignFacet.Observed = []graph.Observation{{Name: observed.Subject, Facets: []byte(`{"a":{}}`)}}
	observed.Observed = []graph.Observation{{Name: observed.Subject, Partitions: []string{"p=1"}}}
	aliased.Content.Writes[0].Aliases = []graph.Alias{{From: observed.Subject, To: aliased.Subject}}
	for _, d := range []graph.Delta{observed, aliased, twoFacets, foreignFacet, table("orders_20260301")} {
		if n.Fingerprint(d) != 0 {
			t.Errorf("%s has a fingerprint", d.Subject)
		}
	}
}
