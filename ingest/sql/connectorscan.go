package sql

import (
	"slices"
	"strings"

	"headwater/ingest/internal/connector"
	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// scanConnected adds the scans of the data stores behind a table of Flink, and returns its rows. where is the condition of the
// query that reads it, or nil.
func (r *resolver) scanConnected(c *connected, t *syntax.Table, where syntax.Expr) *relation {
	ids, options := r.storesOf(c, t)
	fields := connector.FieldsOf(options, c.stored())
	var branches []*relation
	for _, id := range ids {
		scan := r.scanTableID(id, t)
		if len(c.columns) == 0 { // the connector finds them
			branches = append(branches, scan)
			continue
		}
		table := r.changedTable(id, &fields, t, where)
		rel := &relation{table: -1, node: scan.node, names: declaredNames(c.columns)}
		for i := range c.columns {
			d := &c.columns[i]
			path := lastPart(d.Name)
			switch {
			case path == "":
			case d.As != nil || d.Metadata: // metadata is no column of the store
				rel.cols = append(rel.cols, r.newColumn(column{node: scan.node, item: d}))
			default:
				if r.infos[id].isTopic {
					path = fields.Path(path, table)
				}
				base := r.internColumn(id, path)
				rel.cols, r.flink.declaredAt[base] = append(rel.cols, r.scanColumn(scan, base, nil)), d.Span
				r.columns[rel.cols[len(rel.cols)-1]].shape = r.shapeOfType(d.Type)
			}
		}
		branches = append(branches, r.withRowFields(r.withComputed(rel, c, t), c, t))
	}
	if len(branches) == 1 {
		return branches[0]
	}
	return r.combineBranches(branches, "UNION ALL", &syntax.SetOp{Span: t.Span, Op: "UNION", All: true})
}

// withComputed returns the rows of a table of Flink with the values of its computed columns.
func (r *resolver) withComputed(scanned *relation, c *connected, t *syntax.Table) *relation {
	if !slices.ContainsFunc(c.columns, func(d syntax.ColumnDef) bool { return d.As != nil }) {
		return scanned
	}
	rel := &relation{table: -1, names: scanned.names, cols: slices.Clone(scanned.cols), node: r.newNode(OpProject, lastPart(t.Name), t)}
	r.addInput(rel.node, scanned.node)
	list := r.newSelectList(&syntax.Select{}, &scope{tables: []binding{{name: &t.Name, rel: scanned}}})
	for _, d := range c.columns {
		if i := lookupName(rel.names, &rel.index, lastPart(d.Name)); d.As != nil && i >= 0 {
			rel.cols[i] = list.exprColumn(r, d.As, d.As)
			r.columns[rel.cols[i]].node = rel.node
		}
	}
	return rel
}

// withRowFields adds the fields of the columns of the type ROW to the rows of a table, hidden from stars. Flink finds a field by its
// name alone if no column has that.
func (r *resolver) withRowFields(rel *relation, c *connected, t *syntax.Table) *relation {
	for i, d := range c.columns {
		if d.Type == nil || d.Type.Name != "ROW" || len(rel.cols)-rel.hiddenCols != len(c.columns) {
			continue
		}
		for _, field := range declaredNames(d.Type.Fields) {
			if lookupName(rel.names, new(map[string]int32), field) < 0 {
				rel.names, rel.index = append(slices.Clip(rel.names), field), nil
				rel.cols, rel.hiddenCols = append(slices.Clip(rel.cols), r.fieldColumn(rel.cols[i], field, t)), rel.hiddenCols+1
			}
		}
	}
	return rel
}

// changedTable returns the one table whose changes a query reads from a topic, or an empty string. It is also empty if the topic
// is known to have the columns of a table at its top, as one for a single table does.
func (r *resolver) changedTable(topic int32, fields *connector.Fields, t *syntax.Table, where syntax.Expr) string {
	table := fields.Table
	for pending := []syntax.Expr{where}; len(pending) > 0 && fields.TableColumn != ""; pending = pending[1:] {
		op, ok := pending[0].(*syntax.Op)
		switch {
		case !ok:
		case op.Op == "AND":
			pending = append(pending, op.Args...)
		case op.Op == "=" && len(op.Args) == 2:
			for i, side := range op.Args {
				if value, ok := op.Args[1-i].(*syntax.Literal); ok && namesColumn(side, t, fields.TableColumn) {
					table = value.Value
				}
			}
		}
	}
	known := r.loadSchema(topic).names
	if len(known) > 0 && !slices.ContainsFunc(known, func(name string) bool { return strings.Contains(name, ".") }) {
		return ""
	}
	return table
}

// namesColumn reports whether an expression is a column with a name, without a qualifier or with that of a table.
func namesColumn(e syntax.Expr, t *syntax.Table, column string) bool {
	ref, ok := e.(*syntax.Ref)
	if !ok || lastPart(ref.Name) != column {
		return false
	}
	return len(ref.Parts) == 1 || ref.Parts[0].Text == t.Alias.Name.Text || ref.Parts[0].Text == lastPart(t.Name)
}

// isFromTopic reports whether a value is a field of a topic of Flink.
func (r *resolver) isFromTopic(v nested) bool {
	if r.flink == nil || len(v.deps) != 1 {
		return false
	}
	info := &r.infos[r.baseColumns[v.deps[0].base].table]
	return info.isTopic || info.viewsTopic
}

// checkDeclared reports the columns that a write needs from behind connectors, and that the schemas there lack. Flink does not read
// the other columns that a table declares. With partial schemas topics are not checked, since each job may know other fields.
func (r *resolver) checkDeclared(t *Target) {
	check := func(deps depSet) {
		for _, d := range deps {
			b := r.baseColumns[d.base]
			at, isDeclared := r.flink.declaredAt[d.base]
			info := &r.infos[b.table]
			if !isDeclared || !info.known || b.path == "*" || r.partial && info.isTopic || lookupName(info.topLevelNames(), new(map[string]int32), b.path) >= 0 ||
				r.columnIndex(info, b.path) >= 0 {
				continue
			}
			delete(r.flink.declaredAt, d.base) // once is enough
			r.addUnresolved(Unresolved{Span: at, Name: b.path, Table: r.tables[b.table]}.
				Because(problem.ColumnNotInTable.New()))
		}
	}
	check(t.deps)
	for _, c := range t.columns {
		check(r.columns[c].deps)
	}
}

// clipInFlink is Clip for a script whose connectors were followed. The clip has the names that tables have in Flink.
func (a *Analysis) clipInFlink(t *Target, output int, o Options) Clip {
	plain := a.r.flink.plain()
	i := slices.IndexFunc(plain.Targets, func(p *Target) bool { return p.Statement.Span == t.Statement.Span })
	if i < 0 {
		return a.wholeClip(t, t.Outputs[output].Name)
	}
	own := output
	if column, _, _ := strings.Cut(t.Outputs[output].Name, "."); output >= len(plain.Targets[i].Outputs) { // a field of a ROW
		own = slices.IndexFunc(t.Outputs, func(o Output) bool { return o.Name == column })
	}
	if own < 0 || own >= len(plain.Targets[i].Outputs) {
		return a.wholeClip(t, t.Outputs[output].Name)
	}
	o.Connectors = false
	clip := plain.Clip(plain.Targets[i], own, o)
	clip.Target, clip.Columns = t, []string{t.Outputs[output].Name}
	return clip
}
