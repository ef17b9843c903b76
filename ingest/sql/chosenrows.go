package sql

import (
	"slices"

	"headwater/ingest/sql/syntax"
)

// chosenRows returns the tables of s between whose whole rows an expression chooses, as IF(c, a, b) does. It returns nil if some
// value is no such row.
func (r *resolver) chosenRows(e syntax.Expr, s *scope) (rows []*relation) {
	values, conditions := alternatives(e)
	if len(conditions) == 0 {
		return nil
	}
	for _, v := range values {
		if _, null := v.(*syntax.Literal); null || v == nil {
			continue
		}
		ref, ok := v.(*syntax.Ref)
		if !ok || len(ref.Parts) != 1 {
			return nil
		}
		b := s.findTable(r, ref.Parts)
		if b == nil || b.rel.isGenerator() || r.findColumn(b.rel, ref.Parts[0].Text) >= 0 {
			return nil
		}
		rows = append(rows, b.rel)
	}
	return rows
}

// isOpen reports whether a relation may have columns that it does not list.
func isOpen(rel *relation) bool { return len(rel.openSources) > 0 }

// openRowFields returns the fields of one of some rows, of which at least one has columns that are not listed. Their positions
// are not known, so they are matched by name. condition is the column that chooses the row.
func (s *selectList) openRowFields(r *resolver, rows []*relation, condition int32, item syntax.Node) (fields []outputColumn) {
	// All rows have the same type, so one whose columns are known has all the names.
	named := rows
	if i := slices.IndexFunc(rows, func(rel *relation) bool { return !isOpen(rel) }); i >= 0 {
		named = rows[i : i+1]
	}
	seen := map[string]bool{}
	for _, row := range named {
		for _, o := range r.expandTable(&binding{rel: row}, nil, &syntax.Star{Span: item.Range()}, nil) {
			if !seen[lower(o.name)] {
				seen[lower(o.name)], fields = true, append(fields, o)
			}
		}
	}
	for i, f := range fields {
		acc := r.acquire()
		r.addColumn(condition, Conditional, acc)
		for _, row := range rows {
			if c := r.columnOf(row, f.name, item); c >= 0 {
				r.addColumn(c, Transformation, acc)
			}
		}
		fields[i].col = r.computedColumn(acc, column{node: -1, item: item, masked: acc.masked, flags: r.columns[f.col].flags & isStar})
		s.created = append(s.created, fields[i].col)
		r.release(acc)
	}
	return fields
}

// inheritChosenRows lets rel supply the unlisted columns of IF(c, a, b).*, which come from all of the rows.
func (r *resolver) inheritChosenRows(rel *relation, x *syntax.Field, s *scope) {
	var group []openSource
	for _, row := range r.chosenRows(x.X, s) {
		if !isOpen(row) {
			return
		}
		group = append(group, openSource{rel: row})
	}
	if group != nil {
		rel.openSources = append(rel.openSources, group)
	}
}
