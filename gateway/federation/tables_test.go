package federation

import (
	"context"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"headwater/gateway/border"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/testkit/graphtest"
)

// The random data has a table memberName in each region, which may be a member of the global table, and one called
// tableName, which the tests treat as the global table itself.
const memberName, tableName = "tmp_x", "users"

// A nameFunc replaces the name of a data store by others.
type nameFunc func(graph.Name) []graph.Name

// replaceNames returns a delta with the names of data stores replaced. What is reported of a name is then reported of
// each that replaces it.
func replaceNames(d graph.Delta, reads, writes nameFunc) graph.Delta {
	sources := func(list []graph.Source) (out []graph.Source) {
		for _, s := range list {
			for _, n := range reads(s.Name.DataStore()) {
				s.Name = n.Of(s.Name.Column)
				out = append(out, s)
			}
		}
		return out
	}
	datasets := func(list []graph.Dataset, names nameFunc) (out []graph.Dataset) {
		for _, ds := range list {
			if ds.Lineage != nil {
				lineage := *ds.Lineage
				lineage.Inputs, lineage.Columns = sources(lineage.Inputs), slices.Clone(lineage.Columns)
				for i := range lineage.Columns {
					lineage.Columns[i].Inputs = sources(lineage.Columns[i].Inputs)
				}
				ds.Lineage = &lineage
			}
			for _, n := range names(ds.Name) {
				ds.Name = n
				out = append(out, ds)
			}
		}
		return out
	}
	d.Content.Reads, d.Content.Writes = datasets(d.Content.Reads, reads), datasets(d.Content.Writes, writes)
	return d
}

// flowsOnly removes aliases, renames and deletions from a delta.
func flowsOnly(d graph.Delta) graph.Delta {
	for _, list := range [...][]graph.Dataset{d.Content.Reads, d.Content.Writes} {
		for i := range list {
			list[i].Aliases, list[i].Lifecycle, list[i].RenamedFrom = nil, "", graph.Name{}
			list[i].Facts.Deleted = nil
		}
	}
	return d
}

// mentions reports whether a delta is about a data store of this name.
func mentions(d graph.Delta, name string) (found bool) {
	look := func(n graph.Name) []graph.Name {
		found = found || n.Kind == graph.DataStoreKind && n.Name == name
		return []graph.Name{n}
	}
	replaceNames(d, look, look)
	return found || d.Subject.Name == name
}

func newModel(region string) view.Store { return graphtest.NewModel(region) }

// setCatalog replaces the comparison's catalog by one with its regions and a global table.
func (c *comparison) setCatalog(table catalog.DeclareTable) {
	state := catalog.New()
	for _, name := range c.regions {
		state = apply(c.t, state, setRegion(name))
	}
	c.index = border.New(apply(c.t, state, table))
}

// Flows of a global table are the flows that would be if its members had been named in its place.
func TestGlobalTableMatchesItsMembers(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		c := newComparison(rt, newModel, rapid.IntRange(1, 4).Draw(rt, "regions"))
		c.random.NoFilters = true
		var members []catalog.Name
		names := map[graph.ID]graph.Name{}
		for _, region := range c.regions {
			for _, namespace := range []string{"s3://lake", "kafka://broker:9092"} {
				if rapid.Bool().Draw(rt, "member") {
					member := catalog.Name{Region: region, Namespace: namespace, Name: memberName}
					members = append(members, member)
					names[member.Graph().ID()] = member.Graph()
				}
			}
		}
		kind := rapid.SampledFrom([]catalog.TableKind{catalog.Partitioned, catalog.Replicated}).Draw(rt, "kind")
		c.setCatalog(catalog.DeclareTable{Name: tableName, Kind: kind, Members: members})
		table := c.index.Table(border.TableName(tableName).ID())
		// What is reported to a region names the table, what is expected its members.
		global := func(n graph.Name) []graph.Name {
			if n.Name == tableName && len(table.Members) > 0 {
				n.Namespace = border.GlobalNamespace
			}
			return []graph.Name{n}
		}
		byMembers := func(members []border.Member) nameFunc {
			return func(n graph.Name) (out []graph.Name) {
				if n.Name != tableName || len(members) == 0 {
					return []graph.Name{n}
				}
				for _, m := range members {
					out = append(out, names[m.ID])
				}
				return out
			}
		}
		type runID struct {
			key  graph.Key
			id   string
			time int64
		}
		mentioned := map[runID]struct{ table, member bool }{}
		for range 3 {
			for range rapid.IntRange(1, 15).Draw(rt, "deltas") {
				region := c.regions[c.random.IntN(len(c.regions))]
				c.random.Region = region
				d := flowsOnly(c.random.Delta())
				if d.Subject.Name == tableName || d.State == graph.Deleting {
					continue
				}
				// A run that reports both the table and a member is merged by column only if they are one data store.
				run := runID{d.Key(), d.Run, 0}
				if d.Run == "" {
					run.time = d.Time
				}
				m := mentioned[run]
				m.table, m.member = m.table || mentions(d, tableName), m.member || mentions(d, memberName)
				if m.table && m.member {
					continue
				}
				mentioned[run] = m
				expected := replaceNames(d, byMembers(table.ReadBy(region)), byMembers(table.WrittenBy(region)))
				c.report(region, replaceNames(d, global, global), expected)
			}
			federation, single := c.readers()
			for range 8 {
				c.compareWalk(federation, single)
			}
		}
	})
}

// An edge that was reported of a global table has it as Via, and a walk from the table starts at its members.
func TestEdgesNameGlobalTable(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		c := newComparison(rt, newModel, 2)
		c.setCatalog(catalog.DeclareTable{Name: "orders", Kind: catalog.Replicated, Members: []catalog.Name{
			{Region: "r0", Namespace: "db", Name: "orders"}, {Region: "r1", Namespace: "db", Name: "orders"}}})
		source, report := dataStore("r0", "app", "checkout"), dataStore("r1", "bi", "report")
		in := process("r0", "in", source, dataStore("r0", border.GlobalNamespace, "orders"))
		out := process("r1", "out", dataStore("r1", border.GlobalNamespace, "orders"), report)
		c.report("r0", in, in)
		c.report("r1", out, out)
		federation, _ := c.readers()
		v, err := federation.View(context.Background(), view.At{})
		if err != nil {
			rt.Fatal(err)
		}
		a, err := walk.Lineage(context.Background(), v, walk.LineageQuery{Root: source.ID(), Depth: 9})
		if err != nil {
			rt.Fatal(err)
		}
		want := map[graph.ID]int{
			source.ID():                          0,
			dataStore("r0", "db", "orders").ID(): 1,
			dataStore("r1", "db", "orders").ID(): 1,
			report.ID():                          2,
		}
		if len(a.Nodes) != len(want) || !a.Complete() {
			rt.Fatalf("answer: %+v", a)
		}
		for _, n := range a.Nodes {
			if d, ok := want[n.ID]; !ok || d != n.Downstream {
				rt.Errorf("node %s at %d, want %d", n.ID, n.Downstream, d)
			}
		}
		// Two edges write the copies. The reader in r1 reads only the copy there.
		if len(a.Edges) != 3 {
			rt.Errorf("%d edges, want 3: %+v", len(a.Edges), a.Edges)
		}
		table := border.TableName("orders").ID()
		for _, e := range a.Edges {
			if e.Via != table {
				rt.Errorf("edge %+v is not via the table", e)
			}
		}
		q := walk.LineageQuery{Root: table, Direction: graph.Upstream, Depth: 9}
		up, err := walk.Lineage(context.Background(), v, q)
		if err != nil || len(up.Nodes) != 2 || up.Nodes[1].ID != source.ID() {
			rt.Errorf("upstream of the table: %+v, %v", up, err)
		}
	})
}

// The order of a global table's columns does not depend on whether its reports have been fetched.
func TestGlobalTableListsItsOwnColumnsFirst(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		c := newComparison(rt, newModel, 2)
		c.setCatalog(catalog.DeclareTable{Name: "orders", Kind: catalog.Partitioned, Members: []catalog.Name{
			{Region: "r0", Namespace: "db", Name: "orders"}}})
		member := process("r0", "a", dataStore("r0", border.GlobalNamespace, "orders"), dataStore("r0", "db", "orders"))
		member.Content.Writes[0].Facts.Columns = []graph.Field{{Path: "of_member", Type: "int"}}
		table := process("r1", "b", dataStore("r1", "db", "in"), dataStore("r1", border.GlobalNamespace, "orders"))
		table.Content.Writes[0].Facts.Columns = []graph.Field{{Path: "own", Type: "int"}}
		c.report("r0", member, member)
		c.report("r1", table, table)
		federation, _ := c.readers()
		v, err := federation.View(t.Context(), view.At{})
		if err != nil {
			rt.Fatal(err)
		}
		for _, want := range []view.Want{0, view.WantReports, 0} {
			var got []graph.Field
			_, err := v.Nodes(t.Context(), []graph.ID{border.TableName("orders").ID()}, want, func(n view.Node) error {
				got = n.Facts.Columns
				return nil
			})
			if err != nil || len(got) != 2 || got[0].Path != "own" {
				rt.Errorf("details %d: columns %v, %v", want, got, err)
			}
		}
	})
}
