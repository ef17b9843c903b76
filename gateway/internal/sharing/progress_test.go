package sharing

import (
	"fmt"
	"testing"

	"github.com/cockroachdb/datadriven"

	"headwater/gateway/border"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/region/bus"
)

// TestProgress runs testdata/progress, in which the region us reports the table orders of the region eu. Each command
// prints whether a view of us at a position (at=N) lacks something about that table.
func TestProgress(t *testing.T) {
	state := catalog.New()
	for i, change := range []catalog.Change{
		catalog.SetRegion{Region: catalog.Region{Name: "eu", Addresses: []string{"eu:1"}}},
		catalog.SetRegion{Region: catalog.Region{Name: "us", Addresses: []string{"us:1"}}},
		catalog.SetNamespaceRule{NamespaceRule: catalog.NamespaceRule{Namespace: "db", Region: "eu"}},
	} {
		var err error
		if state, _, err = state.Apply(catalog.Command{ID: fmt.Sprint(i), Who: "test", Change: change}); err != nil {
			t.Fatal(err)
		}
	}
	name := graph.Name{Kind: graph.DataStoreKind, Region: "us", Namespace: "db", Name: "orders"}
	basis := Basis{Index: border.New(state)}
	basis.Index.Add(name)
	nodes := []graph.ID{basis.Index.Node(name.ID())}
	s := New(Options{Basis: func() Basis { return basis }})

	datadriven.RunTest(t, "testdata/progress", func(t *testing.T, d *datadriven.TestData) string {
		var at uint64
		d.MaybeScanArgs(t, "at", &at)
		switch d.Cmd {
		case "lead":
			s.reset(basis)
		case "shared": // what a pass leaves behind
			clear(s.pending)
			s.watch(name.ID(), nodes[0])
			s.forgetting, s.lessons = false, append(s.lessons, lesson{"us", at, nodes})
		case "change":
			changed := name
			d.ScanArgs(t, "table", &changed.Name)
			s.Note(&bus.Entry{Touched: []uint64{bus.ShortID(changed.ID())}})
		case "break-stream":
			basis.Generations = map[Region]uint64{nil: 1}
		}
		found := s.lookUp(sharingQuery{Nodes: nodes, Marks: map[string]graph.Mark{"us": {Position: at}}})
		return fmt.Sprintf("pending: %t, idle: %t", len(found.Nodes) > 0, found.Idle)
	})
}
