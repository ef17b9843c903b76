package topology

import (
	"context"
	"maps"
	"slices"
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/fieldpath"
)

// rows hold in maps what an engine would store. Tests compare a topology with a view.NewView over them.
type rows struct {
	view.RowReader // nil: facts are not read
	flows          map[graph.Row]map[graph.Key][]graph.Target
	nodes          map[graph.ID][]graph.ID // IDs with rows, by data store or process, sorted
	aliases        map[[2]graph.ID]map[graph.Key]bool
	deletions      map[graph.ID]plan.Deletions
	revision       uint64
}

func newRows() *rows {
	return &rows{flows: map[graph.Row]map[graph.Key][]graph.Target{}, nodes: map[graph.ID][]graph.ID{},
		aliases: map[[2]graph.ID]map[graph.Key]bool{}, deletions: map[graph.ID]plan.Deletions{}}
}

// apply stores a change, and lists the names whose aliases or deletions it changes.
func (r *rows) apply(c *plan.Change) (linked []graph.ID) {
	r.revision++
	for _, e := range c.Flows {
		if r.flows[e.Row] == nil {
			r.flows[e.Row] = map[graph.Key][]graph.Target{}
			base := e.Row.Node.Base()
			if at, ok := slices.BinarySearchFunc(r.nodes[base], e.Row.Node, graph.ID.Compare); !ok {
				r.nodes[base] = slices.Insert(r.nodes[base], at, e.Row.Node)
			}
		}
		if e.Targets == nil {
			delete(r.flows[e.Row], c.Key)
		} else {
			r.flows[e.Row][c.Key] = e.Targets
		}
	}
	for _, e := range c.Aliases {
		a := [2]graph.ID{e.From, e.To}
		if r.aliases[a] == nil {
			r.aliases[a] = map[graph.Key]bool{}
		}
		if e.Put {
			r.aliases[a][c.Key] = true
		} else {
			delete(r.aliases[a], c.Key)
		}
		linked = append(linked, e.From, e.To)
	}
	for _, e := range c.Deletions {
		r.deletions[e.Node] = e.Deletions
		linked = append(linked, e.Node)
	}
	return linked
}

func (r *rows) Marks() map[string]graph.Mark {
	return map[string]graph.Mark{"eu": {Position: r.revision, Revision: r.revision}}
}

func (r *rows) Close() error { return nil }

func (r *rows) AliasTargets(from graph.ID) ([]graph.ID, error) {
	return r.ends(func(a [2]graph.ID) (graph.ID, bool) { return a[1], a[0] == from }), nil
}

func (r *rows) AliasSources(to graph.ID) ([]graph.ID, error) {
	ids := r.ends(func(a [2]graph.ID) (graph.ID, bool) { return a[0], a[1] == to })
	for id, deletions := range r.deletions {
		for _, p := range deletions {
			if p.RenamedTo.ID() == to && !p.RenamedTo.IsZero() {
				ids = append(ids, id)
			}
		}
	}
	slices.SortFunc(ids, graph.ID.Compare)
	return slices.Compact(ids), nil
}

func (r *rows) ends(f func([2]graph.ID) (graph.ID, bool)) (ids []graph.ID) {
	for a, by := range r.aliases {
		if id, ok := f(a); ok && len(by) > 0 {
			ids = append(ids, id)
		}
	}
	slices.SortFunc(ids, graph.ID.Compare)
	return ids
}

func (r *rows) Deletions(node graph.ID) (plan.Deletions, error) { return r.deletions[node], nil }

func (r *rows) Flows(_ context.Context, f view.FlowQuery, names []graph.ID,
	emit func(graph.ID, graph.Key, []graph.Target) error) error {
	for _, name := range names {
		nodes := []graph.ID{name}
		if all := r.nodes[name]; f.IncludeColumns && len(all) > 0 {
			nodes = all
		}
		for _, node := range nodes {
			by := r.flows[graph.Row{Layer: f.Layer, Dir: f.Dir, Node: node}]
			for _, k := range slices.SortedFunc(maps.Keys(by), graph.Key.Compare) {
				if err := emit(node, k, by[k]); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

func (r *rows) AllFlows(ctx context.Context, layer graph.Layer, dir graph.Direction,
	emit func(graph.ID, graph.Key, []graph.Target) error) error {
	return r.Flows(ctx, view.FlowQuery{Layer: layer, Dir: dir, IncludeColumns: true},
		slices.SortedFunc(maps.Keys(r.nodes), graph.ID.Compare), emit)
}

func (r *rows) LinkedNames(_ context.Context, emit func(graph.ID) error) error {
	for a := range r.aliases {
		if err := emit(a[0]); err != nil {
			return err
		}
	}
	for id := range r.deletions {
		if err := emit(id); err != nil {
			return err
		}
	}
	return nil
}

// rowsAndTopology is a RowReader that has a topology.
type rowsAndTopology struct {
	view.RowReader
	v *View
}

func (o rowsAndTopology) Topology() view.Topology   { return o.v }
func (o rowsAndTopology) Cached(uint64) (any, bool) { return nil, false }
func (o rowsAndTopology) Cache(uint64, any, int)    {}
func viewOver(v *View, raw view.RowReader) view.View {
	return view.NewView(rowsAndTopology{raw, v}, plan.Forever)
}
func (r *rows) view() view.View { return view.NewView(r, plan.Forever) }

// applyChanges applies changes to the rows and to the topology, and publishes them.
func applyChanges(t testing.TB, top *Topology, r *rows, changes ...plan.Change) {
	t.Helper()
	var linked []graph.ID
	for i := range changes {
		linked = append(linked, r.apply(&changes[i])...)
		top.Apply(&changes[i])
	}
	if len(linked) > 0 {
		if err := top.UpdateAliases(r, linked); err != nil {
			t.Fatal(err)
		}
	}
	if err := top.Publish(); err != nil {
		t.Fatal(err)
	}
}

// An answeredFlow is a flow and the index of the query that returned it.
type answeredFlow struct {
	query int
	flow  view.Flow
}

// flowQueries read lists of every layer and direction, with every kind of filter.
var flowQueries = func() (all []view.FlowQuery) {
	for _, r := range flowLists {
		query := view.FlowQuery{Layer: r.layer, Dir: r.dir}
		all = append(all, query)
		for _, change := range []func(*view.FlowQuery){
			func(a *view.FlowQuery) { a.IncludeColumns = true },
			func(a *view.FlowQuery) { a.CoarseOnly = true },
			func(a *view.FlowQuery) { a.Kinds = graph.Identity },
			func(a *view.FlowQuery) { a.Origins = []string{"b"} },
			func(a *view.FlowQuery) { a.FromDeleted = true },
			func(a *view.FlowQuery) {
				a.IncludeColumns, a.FromDeleted, a.Kinds = true, true, graph.Transformation|graph.Join
			},
		} {
			group := query
			change(&group)
			all = append(all, group)
		}
	}
	return all
}()

// readFlows runs all flowQueries for ids, and counts how often each flow is returned.
func readFlows(t testing.TB, v view.View, ids []graph.ID) map[answeredFlow]int {
	t.Helper()
	all := map[answeredFlow]int{}
	for i, q := range flowQueries {
		// Only data stores have columns.
		group := ids
		if q.IncludeColumns {
			group = slices.DeleteFunc(slices.Clone(ids),
				func(id graph.ID) bool { return id.Kind() != graph.DataStoreKind })
		}
		if _, err := v.Flows(t.Context(), group, q, func(flows []view.Flow) error {
			for _, f := range flows {
				all[answeredFlow{i, f}]++
			}
			return nil
		}); err != nil {
			t.Fatal(err)
		}
	}
	return all
}

// checkFlows fails the test if two views return different flows.
func checkFlows(t testing.TB, got, want map[answeredFlow]int) {
	t.Helper()
	for k, n := range want {
		if got[k] != n {
			t.Fatalf("%+v: got %d of %+v, want %d", flowQueries[k.query], got[k], k.flow, n)
		}
	}
	for k, n := range got {
		if want[k] == 0 {
			t.Fatalf("%+v: got %d of %+v, want none", flowQueries[k.query], n, k.flow)
		}
	}
}

// Names implements view.RowReader. No node has a name, so no column is nested.
func (r *rows) Names(context.Context, []graph.ID, func(graph.ID, graph.Name) error) error { return nil }

// NestedPaths returns an empty filter.
func (rowsAndTopology) NestedPaths() *fieldpath.Filter { return new(fieldpath.Filter) }
