package sql

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// writtenRows returns the rows that RETURNING sees after a write, and those of its target before it. The columns are
// in the order of the target, and those that the statement does not write have their stored values.
func (r *resolver) writtenRows(w tableWrite) (rows, target *relation) {
	target = r.targetRelation(w.table, nil)
	rows = &relation{table: -1, node: w.rel.node, openSources: [][]openSource{{{rel: target}}}}
	if w.through != nil {
		target, rows.openSources = w.through, w.through.openSources
	}

	// An upsert or a MERGE can have several values for one column.
	names := slices.Clone(target.names)
	values := map[string][]int32{}
	write := func(name string, c int32) {
		key := lower(name)
		if values[key] == nil && r.findColumn(target, name) < 0 {
			names = append(names, name)
		}
		values[key] = append(values[key], c)
	}
	for i, name := range w.names[:min(len(w.names), len(w.rel.cols))] {
		write(name, r.columnAt(w.rel, i))
	}
	for _, a := range w.assigned {
		if a.col >= 0 {
			write(a.name, a.col)
		}
	}

	// A star over unknown columns may have written any column of the target.
	for i, name := range names {
		switch written := values[lower(name)]; {
		case written != nil:
			rows.cols = append(rows.cols, r.eitherColumn(written, rows.node))
		case values["*"] == nil:
			rows.cols = append(rows.cols, r.columnAt(target, i))
		default:
			continue
		}
		rows.names = append(rows.names, name)
	}
	return rows, target
}

// eitherColumn returns a column that has the value of any of the given ones.
func (r *resolver) eitherColumn(cols []int32, node int32) int32 {
	if len(cols) == 1 {
		return cols[0]
	}
	acc := r.acquire()
	defer r.release(acc)
	for _, c := range cols {
		r.addColumn(c, Identity, acc)
	}
	return r.computedColumn(acc, column{node: node, item: r.columns[cols[0]].item, flags: acc.flags})
}

// addExcludedDefaults adds the columns to the inserted row of an upsert that it names as excluded.c without inserting
// them. They have their defaults, so nothing flows from them, but the table must have them.
func (r *resolver) addExcludedDefaults(x *syntax.Insert, table int32, inserted *relation) {
	info := r.loadSchema(table)
	add := func(n syntax.Node) bool {
		ref, ok := n.(*syntax.Ref)
		if !ok || len(ref.Parts) != 2 || lower(ref.Parts[0].Text) != "excluded" {
			return true
		}
		name := ref.Parts[1].Text
		isName := func(other string) bool { return strings.EqualFold(other, name) }
		if slices.ContainsFunc(inserted.names, isName) || info.known && !slices.ContainsFunc(info.names, isName) {
			return true
		}
		if r.listsNeeds {
			r.addNeed(ref.Range(), table, name, UseRead)
		}
		acc := r.acquire()
		defer r.release(acc)
		inserted.names = append(slices.Clip(inserted.names), name)
		inserted.cols = append(slices.Clip(inserted.cols), r.computedColumn(acc, column{node: inserted.node}))
		return true
	}
	for i := range x.Update {
		syntax.Inspect(x.Update[i].Value, add)
	}
	syntax.Inspect(x.UpdateWhere, add)
}
