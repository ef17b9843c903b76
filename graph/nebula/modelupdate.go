package nebula

import (
	"context"
	"encoding/base64"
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

// A modelEdge identifies an edge of the model. Its rank is a hash of its values, and for has_column of the column's.
type modelEdge struct {
	table    int
	from, to string
	rank     int64
}

// A modelUpdate makes the model equal to a view for some nodes: their vertices and columns, and the edges that enter them.
type modelUpdate struct {
	e    *engine
	view view.View
	// distrust is set if the space may have edges without their vertices, or with only one of their two records. Then
	// all rows are written, and wrong edges are also looked for at their sources.
	distrust bool

	nodes map[graph.ID]view.Node
	// wanted and stored are edges. Those that are wanted have their values, has_column also the values of the column.
	wanted map[modelEdge][]value
	stored map[modelEdge]bool
}

// run updates data stores and processes, and removes those that are none. ids must be sorted.
func (u *modelUpdate) run(ctx context.Context, ids []graph.ID) error {
	u.nodes, u.wanted, u.stored = map[graph.ID]view.Node{}, map[modelEdge][]value{}, map[modelEdge]bool{}
	if _, err := u.view.Nodes(ctx, ids, view.WantColumns, func(n view.Node) error {
		if _, ok := slices.BinarySearchFunc(ids, n.ID, graph.ID.Compare); ok {
			u.nodes[n.ID] = n
		}
		return nil
	}); err != nil {
		return err
	}
	nodes := slices.SortedFunc(maps.Keys(u.nodes), graph.ID.Compare)
	u.wantColumns(nodes)
	if err := u.addFlows(ctx, nodes, graph.Upstream, u.wanted); err != nil {
		return err
	}
	existing, err := u.findExisting(ctx, ids)
	if err != nil {
		return err
	}
	if err := u.readStoredEdges(ctx, existing, true, u.stored); err != nil {
		return err
	}
	if u.distrust {
		if err := u.findWrongLeaving(ctx, ids, nodes); err != nil {
			return err
		}
	}
	return u.e.writeStep(ctx, ids, u.statements(existing))
}

// findWrongLeaving adds to stored the edges that leave ids but are not in the view, so that they are deleted. nodes are
// those of ids that exist.
func (u *modelUpdate) findWrongLeaving(ctx context.Context, ids, nodes []graph.ID) error {
	right, leaving := map[modelEdge][]value{}, map[modelEdge]bool{}
	if err := u.addFlows(ctx, nodes, graph.Downstream, right); err != nil {
		return err
	}
	if err := u.readStoredEdges(ctx, ids, false, leaving); err != nil {
		return err
	}
	for edge := range leaving {
		if right[edge] == nil {
			u.stored[edge] = true
		}
	}
	return nil
}

// modelFlows returns the flows of nodes and their columns in a layer. It passes through hubs.
func modelFlows(ctx context.Context, v view.View, nodes []graph.ID, layer graph.Layer,
	dir graph.Direction) (flows []view.Flow, err error) {
	if layer == graph.TableLayer {
		_, err = view.TableFlows(ctx, v, nodes, dir, func(f view.Flow) { flows = append(flows, f) })
		return flows, err
	}
	q := view.FlowQuery{Layer: layer, Dir: dir, IncludeColumns: layer == graph.ColumnLayer, FromDeleted: true}
	_, err = v.Flows(ctx, nodes, q, func(some []view.Flow) error {
		flows = append(flows, some...)
		return nil
	})
	return flows, err
}

// addFlows adds to a set the edges for the flows that enter nodes and their columns (Upstream), or leave them.
func (u *modelUpdate) addFlows(ctx context.Context, nodes []graph.ID, dir graph.Direction,
	set map[modelEdge][]value) (err error) {
	var flows [graph.ControlLayer + 1][]view.Flow
	for layer := graph.TableLayer; layer <= graph.ControlLayer; layer++ {
		if flows[layer], err = modelFlows(ctx, u.view, nodes, layer, dir); err != nil {
			return err
		}
	}
	processes, err := u.processNames(ctx, flows[graph.TableLayer]) // each flow of a column is also one of its table
	if err != nil {
		return err
	}
	for layer, some := range flows {
		for _, f := range some {
			if dir == graph.Upstream {
				f.From, f.To = f.To, f.From
			}
			table, values := precedesEdge, []value{text(graph.System(f.Contribution.Origin))}
			switch byProcess := []value{text(processes[f.Contribution.Subject]), text(f.Kinds.String())}; graph.Layer(layer) {
			case graph.TableLayer:
				table, values = feedsEdge, append(byProcess, boolean(f.Coarse))
			case graph.ColumnLayer:
				table, values = columnFeedsEdge, byProcess
			case graph.UseLayer:
				if table = writesEdge; f.To.Kind() == graph.ProcessKind {
					table = readByEdge
				}
			}
			addEdge(set, table, f.From, f.To, values)
		}
	}
	return nil
}

// wantColumns collects the columns of nodes.
func (u *modelUpdate) wantColumns(nodes []graph.ID) {
	for _, id := range nodes {
		n := u.nodes[id]
		seen := map[graph.ID]bool{}
		for _, c := range n.Facts.Columns {
			if column := id.Column(c.Path); !seen[column] && id.Kind() == graph.DataStoreKind {
				seen[column] = true
				addEdge(u.wanted, hasColumnEdge, id, column, []value{number(int64(c.Ordinal)),
					text(n.Name.Namespace), text(n.Name.Name), text(c.Path), text(c.Type), boolean(n.Deleted != 0)})
			}
		}
	}
}

func addEdge(set map[modelEdge][]value, table int, from, to graph.ID, values []value) {
	var encoded []byte
	for i := range values {
		encoded = values[i].append(encoded)
	}
	set[modelEdge{table, modelVID(from), modelVID(to), rankOf(encoded)}] = values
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

// findExisting returns those of ids that may have rows in the model.
func (u *modelUpdate) findExisting(ctx context.Context, ids []graph.ID) ([]graph.ID, error) {
	if u.distrust {
		return ids, nil
	}
	stored := map[string]bool{}
	for _, tag := range [...]int{dataStoreTag, processTag} {
		rs, err := u.e.read(ctx, findVertices(&modelTables[tag]), map[string]any{"ids": modelVIDs(ids)})
		if err != nil {
			return nil, err
		}
		for _, row := range rs.GetRows() {
			stored[string(row.Values[0].GetSVal())] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(ids), func(id graph.ID) bool { return !stored[modelVID(id)] }), nil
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
