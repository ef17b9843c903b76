package sql

import (
	"slices"

	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// changedCTE returns the rows of the CTE that a statement names as its target, or nil if it names a table. In PostgreSQL and its
// relatives the target is a table even if a CTE has its name.
func (r *resolver) changedCTE(t *syntax.Table, s *scope) *relation {
	if len(t.Name.Parts) != 1 || r.analysis.Script.Dialect.PostgresSyntax || r.rules.name == "sqlite" {
		return nil
	}
	c := s.findCTE(t.Name.Parts[0].Text)
	if c == nil {
		return nil
	}
	r.mentions.mark(t.Name.Start)
	return r.resolveCTE(c)
}

// bindTarget binds the table or the CTE that a statement modifies, and returns its rows.
func (f *fromBuilder) bindTarget(t *syntax.Table) *relation {
	r := f.r
	rel := r.changedCTE(t, f.scope)
	if rel == nil {
		rel = r.targetRelation(r.resolveTable(t), t)
		r.scanInPlace(rel, t)
	}
	f.bindRelation(rel, syntax.Alias{Name: t.Alias.Name}, &t.Name)
	return rel
}

// emitChange adds the Targets for a write to some rows, which are those of a table or of a query. The columns of a query are
// written to the stored columns that they are copies of. It returns the write for RETURNING, whose table is -1 if none was found.
func (r *resolver) emitChange(w tableWrite, rows *relation) tableWrite {
	w.table = rows.table
	if w.table >= 0 {
		r.emitTarget(w)
		return w
	}

	var writes []tableWrite
	writeTo := func(table int32) *tableWrite {
		i := slices.IndexFunc(writes, func(o tableWrite) bool { return o.table == table })
		if i < 0 {
			i = len(writes)
			writes = append(writes, tableWrite{table: table, mode: w.mode, rel: w.rel, tree: w.tree})
		}
		return &writes[i]
	}
	for _, a := range w.assigned {
		origins := r.originsOf(rows, a.name, a.tree)
		if len(origins) == 0 {
			reason := problem.AssignedColumnAmbiguous.New()
			r.addUnresolved(Unresolved{Span: a.tree.Range(), Name: a.name}.Because(reason))
		}
		for _, base := range origins {
			to := writeTo(base.table)
			to.assigned = append(to.assigned, assignedColumn{base.path, a.col, a.tree})
		}
	}
	if len(writes) == 0 {
		for _, table := range r.firstTables(rows) {
			writeTo(table)
		}
	}
	for _, to := range writes {
		r.emitTarget(to)
	}
	if len(writes) > 0 {
		w.table, w.through = writes[0].table, rows
	}
	return w
}

// originsOf returns the stored columns that a column of a query is a copy of: one, or one for each branch of a UNION. It returns
// nil if the column is computed, or if its table is not known.
func (r *resolver) originsOf(rows *relation, name string, at syntax.Node) (origins []baseColumn) {
	c := r.columnOf(rows, name, at)
	if c < 0 {
		return nil
	}
	for _, d := range r.columns[c].deps {
		base := r.baseColumns[d.base]
		if d.kinds != Identity || base.table == unknownTable {
			return nil
		}
		origins = append(origins, base)
	}
	return origins
}

// firstTables returns the IDs of the tables that lose rows if those of a query are deleted: the first in each of its branches.
func (r *resolver) firstTables(rows *relation) (tables []int32) {
	visited := map[int32]bool{-1: true}
	for queue := []int32{rows.node}; len(queue) > 0; queue = queue[1:] {
		if visited[queue[0]] {
			continue
		}
		visited[queue[0]] = true
		switch n := &r.nodes[queue[0]]; {
		case n.op == OpScan && n.table >= 0:
			tables = append(tables, n.table)
		case n.op == OpSetOp:
			queue = append(queue, n.inputs...)
		case len(n.inputs) > 0:
			queue = append(queue, n.inputs[0])
		}
	}
	return tables
}

// insertThrough resolves T-SQL's INSERT into a CTE, which adds the rows of rel to the table that the CTE reads.
func (r *resolver) insertThrough(x *syntax.Insert, target, rel *relation, s *scope) *relation {
	names := target.names
	if len(x.Columns) > 0 {
		names = nil
		for _, c := range x.Columns {
			names = append(names, lastPart(c))
		}
	}
	w := tableWrite{mode: "INSERT", rel: &relation{table: -1, node: rel.node, deps: rel.deps}, tree: x}
	for i, c := range r.allColumns(rel) {
		if i < len(names) {
			w.assigned = append(w.assigned, assignedColumn{names[i], c, x})
		}
	}
	return r.resolveReturning(x.Returning, x.OutputInto, r.emitChange(w, target), s)
}
