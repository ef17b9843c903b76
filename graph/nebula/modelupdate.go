package nebula

import (
	"context"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
)

// modelVID returns the vertex of a node in the model. That of a data store or process is its ID in GraphQL. That of a column is the
// vertex of its data store, a dot, and most of the hash of its path. None is a vertex of the engine, which have 32 characters of
// base64url.
func modelVID(id graph.ID) string {
	if !id.IsColumn() {
		return id.String()
	}
	return (id.Base().String() + "." + base64.RawURLEncoding.EncodeToString(id[16:]))[:vidBytes]
}

// modelBase returns the data store or process of a vertex of the model.
func modelBase(vid string) (graph.ID, error) {
	base, _, _ := strings.Cut(vid, ".")
	return graph.ParseID(base)
}

// A modelEdge identifies an edge of the model. Its rank is a hash of its values, and for has_column of the column's.
type modelEdge struct {
	table    int
	from, to string
	rank     int64
}

// A modelUpdate makes the model equal to a view for some nodes: their vertices and columns, and the edges that enter them.
//
// A change lists both ends of each flow that it affects, so that is enough, with three exceptions. The outputs of a process have
// new inputs through a hub. A name that becomes an alias, or ceases to be one, moves flows of whatever it feeds. And an edge is two
// records, of which an interrupted round may have left only the one at the source.
type modelUpdate struct {
	e        *engine
	view     view.View
	distrust bool
	// leaving has edges that were found at their sources, by the node that they enter, until that is updated.
	leaving map[graph.ID][]modelEdge

	// The other fields belong to one call of update.
	nodes map[graph.ID]view.Node
	// wanted and stored are edges. Those that are wanted have their values, has_column also the values of the column.
	wanted map[modelEdge][]value
	stored map[modelEdge]bool
}

func (u *modelUpdate) run(ctx context.Context, ids []graph.ID) error {
	ids, err := u.withNodes(ctx, ids)
	if err != nil {
		return err
	}
	done := map[graph.ID]bool{}
	for queue, first := ids, true; len(queue) > 0; first = false {
		n := len(queue)
		if !first {
			n = min(n, stepNodes)
		}
		some := slices.DeleteFunc(slices.Clone(queue[:n]), func(id graph.ID) bool { return done[id] && len(u.leaving[id]) == 0 })
		slices.SortFunc(some, graph.ID.Compare)
		if some, queue = slices.Compact(some), queue[n:]; len(some) == 0 {
			continue
		}
		affected, err := u.update(ctx, some, first && u.distrust)
		if err != nil {
			return err
		}
		for _, id := range some {
			done[id] = true
		}
		queue = append(queue, affected...)
	}
	return nil
}

// withNodes adds to names the nodes that they resolve to, and all other names of these.
func (u *modelUpdate) withNodes(ctx context.Context, names []graph.ID) ([]graph.ID, error) {
	all := slices.Clone(names)
	for _, id := range names {
		node, err := u.view.Resolve(ctx, id)
		if err != nil {
			return nil, err
		}
		others, err := view.NodeNamesOf(ctx, u.view, node)
		if err != nil {
			return nil, err
		}
		all = append(append(all, node), others.Names...)
	}
	slices.SortFunc(all, graph.ID.Compare)
	return slices.Compact(all), nil
}

// update updates data stores and processes, and removes those that are none. It returns other nodes whose edges may be affected:
// with allTargets, all that these feed.
func (u *modelUpdate) update(ctx context.Context, ids []graph.ID, allTargets bool) (affected []graph.ID, err error) {
	u.nodes, u.wanted, u.stored = map[graph.ID]view.Node{}, map[modelEdge][]value{}, map[modelEdge]bool{}
	if _, err := u.view.Nodes(ctx, ids, view.WantColumns, func(n view.Node) error {
		if _, ok := slices.BinarySearchFunc(ids, n.ID, graph.ID.Compare); ok {
			u.nodes[n.ID] = n
		}
		return nil
	}); err != nil {
		return nil, err
	}
	nodes := slices.SortedFunc(maps.Keys(u.nodes), graph.ID.Compare)
	if err := u.wantEdges(ctx, nodes); err != nil {
		return nil, err
	}
	existing, moved, err := u.readVertices(ctx, ids)
	if err != nil {
		return nil, err
	}
	if err := u.readStoredEdges(ctx, existing, true, u.stored); err != nil {
		return nil, err
	}
	// The edges that leave a node are compared when their targets are updated.
	if allTargets {
		moved = ids
	}
	if affected, err = u.targets(ctx, moved, nodes); err != nil {
		return nil, err
	}
	for _, id := range ids {
		for _, edge := range u.leaving[id] {
			u.stored[edge] = true
		}
		delete(u.leaving, id)
	}
	return affected, u.e.writeModel(ctx, u.statements(existing))
}

// wantEdges collects the edges that enter nodes and their columns.
func (u *modelUpdate) wantEdges(ctx context.Context, nodes []graph.ID) error {
	var flows [graph.ControlLayer + 1][]view.Flow
	if _, err := view.TableFlows(ctx, u.view, nodes, graph.Upstream, func(f view.Flow) {
		flows[graph.TableLayer] = append(flows[graph.TableLayer], f)
	}); err != nil {
		return err
	}
	for layer := graph.ColumnLayer; layer <= graph.ControlLayer; layer++ {
		q := view.FlowQuery{Layer: layer, Dir: graph.Upstream, IncludeColumns: layer == graph.ColumnLayer, FromDeleted: true}
		if _, err := u.view.Flows(ctx, nodes, q, func(some []view.Flow) error {
			flows[layer] = append(flows[layer], some...)
			return nil
		}); err != nil {
			return err
		}
	}
	processes, err := u.processNames(ctx, flows[graph.TableLayer]) // each flow of a column is also one of its table
	if err != nil {
		return err
	}
	for layer, some := range flows {
		for _, f := range some {
			table, values := precedesEdge, []value{text(graph.System(f.Contribution.Origin))}
			switch byProcess := []value{text(processes[f.Contribution.Subject]), text(f.Kinds.String())}; graph.Layer(layer) {
			case graph.TableLayer:
				table, values = feedsEdge, append(byProcess, boolean(f.Coarse))
			case graph.ColumnLayer:
				table, values = columnFeedsEdge, byProcess
			case graph.UseLayer:
				if table = writesEdge; f.From.Kind() == graph.ProcessKind {
					table = readByEdge
				}
			}
			u.want(table, f.To, f.From, values)
		}
	}
	for _, id := range nodes {
		n := u.nodes[id]
		seen := map[graph.ID]bool{}
		for _, c := range n.Facts.Columns {
			if column := id.Column(c.Path); !seen[column] && id.Kind() == graph.DataStoreKind {
				seen[column] = true
				u.want(hasColumnEdge, id, column, []value{number(int64(c.Ordinal)),
					text(n.Name.Namespace), text(n.Name.Name), text(c.Path), text(c.Type), boolean(n.Deleted != 0)})
			}
		}
	}
	return nil
}

func (u *modelUpdate) want(table int, from, to graph.ID, values []value) {
	var encoded []byte
	for i := range values {
		encoded = values[i].append(encoded)
	}
	u.wanted[modelEdge{table, modelVID(from), modelVID(to), rankOf(encoded)}] = values
}

// processNames returns the names of the processes that report flows.
func (u *modelUpdate) processNames(ctx context.Context, flows []view.Flow) (map[graph.ID]string, error) {
	names := map[graph.ID]string{}
	for _, f := range flows {
		if id := f.Contribution.Subject; id.Kind() == graph.ProcessKind {
			names[id] = ""
		}
	}
	_, err := u.view.Nodes(ctx, slices.Collect(maps.Keys(names)), view.WantBrief, func(n view.Node) error {
		names[n.ID] = n.Name.Name
		return nil
	})
	return names, err
}

// aliasesOf returns the property aliases of a node.
func aliasesOf(n *view.Node) string {
	names := make([]string, len(n.Aliases))
	for i, a := range n.Aliases {
		names[i] = a.Namespace + " " + a.Name
	}
	return strings.Join(names, ", ")
}

// readVertices returns those of ids that may have rows in the model, and the data stores whose names differ from the stored ones.
func (u *modelUpdate) readVertices(ctx context.Context, ids []graph.ID) (existing, moved []graph.ID, err error) {
	stored := map[string]string{} // the aliases, by vertex
	for _, tag := range [...]int{dataStoreTag, processTag} {
		t := &modelTables[tag]
		rs, err := u.e.read(ctx, fetchVertices(t), map[string]any{"ids": modelVIDs(ids)})
		if err != nil {
			return nil, nil, err
		}
		aliases := slices.IndexFunc(t.columns, func(c column) bool { return c.name == "aliases" })
		for _, row := range rs.GetRows() {
			vid := string(row.Values[0].GetSVal())
			if stored[vid] = ""; aliases >= 0 {
				stored[vid] = string(row.Values[1+aliases].GetSVal())
			}
		}
	}
	for _, id := range ids {
		aliases, isStored := stored[modelVID(id)]
		n, isNode := u.nodes[id]
		if isStored || u.distrust {
			existing = append(existing, id)
		}
		if isStored && !isNode || aliases != aliasesOf(&n) {
			moved = append(moved, id)
		}
	}
	return existing, moved, nil
}

func modelVIDs(ids []graph.ID) []string {
	vids := make([]string, len(ids))
	for i, id := range ids {
		vids[i] = modelVID(id)
	}
	return vids
}

// readStoredEdges adds to a set the edges that enter nodes and their columns, or else those that leave them, and has_column.
func (u *modelUpdate) readStoredEdges(ctx context.Context, ids []graph.ID, entering bool, set map[modelEdge]bool) error {
	vids := modelVIDs(ids)
	withColumns := slices.Clone(vids)
	for table := hasColumnEdge; table <= precedesEdge; table++ {
		t, reverse, starts := &modelTables[table], entering && table != hasColumnEdge, vids
		if table == columnFeedsEdge {
			starts = withColumns
		}
		for some := range slices.Chunk(starts, verticesPerQuery) {
			rows, err := u.e.readWhole(ctx, t, reverse, "UNWIND $ids AS id | GO FROM $-.id OVER "+t.over(reverse)+" YIELD "+t.yieldKey(), some)
			if err != nil {
				return err
			}
			for _, row := range rows {
				edge := modelEdge{table, string(row.Values[0].GetSVal()), string(row.Values[1].GetSVal()), row.Values[2].GetIVal()}
				if reverse {
					edge.from, edge.to = edge.to, edge.from
				}
				if set[edge] = true; table == hasColumnEdge {
					withColumns = append(withColumns, edge.to)
				}
			}
		}
	}
	return nil
}

// targets returns what data stores whose names have moved feed, by the view or by the model, and the outputs of the processes
// among nodes.
func (u *modelUpdate) targets(ctx context.Context, moved, nodes []graph.ID) ([]graph.ID, error) {
	targets := map[graph.ID]bool{}
	add := func(f view.Flow) { targets[f.To.Base()] = true }
	sources := slices.DeleteFunc(slices.Clone(nodes), func(id graph.ID) bool { return id.Kind() != graph.ProcessKind })
	q := view.FlowQuery{Layer: graph.UseLayer, Dir: graph.Downstream, FromDeleted: true}
	if _, err := u.view.Flows(ctx, append(sources, moved...), q, func(flows []view.Flow) error {
		for _, f := range flows {
			add(f)
		}
		return nil
	}); err != nil {
		return nil, err
	}
	if _, err := view.TableFlows(ctx, u.view, moved, graph.Downstream, add); err != nil {
		return nil, err
	}
	leaving := map[modelEdge]bool{}
	if err := u.readStoredEdges(ctx, moved, false, leaving); err != nil {
		return nil, err
	}
	for edge := range leaving {
		id, err := modelBase(edge.to)
		if err != nil {
			return nil, fmt.Errorf("edge %s: %w", modelTables[edge.table].name, err)
		}
		targets[id] = true
		u.leaving[id] = append(u.leaving[id], edge)
	}
	return slices.SortedFunc(maps.Keys(targets), graph.ID.Compare), nil
}

// statements returns those that turn the stored rows into the wanted ones. existing are the nodes that may have rows.
func (u *modelUpdate) statements(existing []graph.ID) []statement {
	var w statementWriter
	byTable := func(a, b modelEdge) int { return a.table - b.table }
	wanted, columns := slices.SortedFunc(maps.Keys(u.wanted), byTable), map[string]bool{}
	for _, edge := range wanted {
		if edge.table == hasColumnEdge {
			columns[edge.to] = true
		}
	}
	if !u.distrust {
		wanted = slices.DeleteFunc(wanted, func(edge modelEdge) bool { return u.stored[edge] })
	}
	stale := slices.DeleteFunc(slices.SortedFunc(maps.Keys(u.stored), byTable), func(edge modelEdge) bool { return u.wanted[edge] != nil })

	// A row is written before those that are found through it, and deleted after them.
	for _, tag := range [...]int{dataStoreTag, processTag} {
		head := modelInsertHeads[tag]
		for id, n := range u.nodes {
			namespace, name, owners := text(n.Name.Namespace), text(n.Name.Name), text(strings.Join(n.Facts.Owners, ", "))
			if isStore := id.Kind() == graph.DataStoreKind; isStore && tag == dataStoreTag {
				w.row(head, quote(modelVID(id)), namespace, name, text(n.Facts.Kind), text(n.Facts.Platform), owners,
					text(aliasesOf(&n)), boolean(n.Deleted != 0))
			} else if !isStore && tag == processTag {
				w.row(head, quote(modelVID(id)), namespace, name, text(n.Facts.Kind), owners, boolean(n.Deleted != 0))
			}
		}
	}
	for _, edge := range wanted {
		t := &modelTables[edge.table]
		w.row(modelInsertHeads[edge.table], edgeText(edge.from, edge.to, edge.rank), u.wanted[edge][:len(t.columns)]...)
	}
	for _, edge := range wanted {
		if edge.table == hasColumnEdge {
			w.row(modelInsertHeads[columnTag], quote(edge.to), u.wanted[edge][1:]...)
		}
	}
	for _, edge := range stale {
		if edge.table == hasColumnEdge && !columns[edge.to] {
			w.row(modelDeleteHeads[columnTag], quote(edge.to))
		}
	}
	for _, edge := range slices.Backward(stale) {
		w.row(modelDeleteHeads[edge.table], edgeText(edge.from, edge.to, edge.rank))
	}
	for _, id := range existing {
		if _, ok := u.nodes[id]; !ok {
			w.row(modelDeleteHeads[dataStoreTag], quote(modelVID(id)))
		}
	}
	return w.statements()
}
