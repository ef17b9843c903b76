package sql

import (
	"slices"
	"strings"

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
		for _, o := range r.expandTable(&binding{rel: row}, &syntax.Star{Span: item.Range()}, nil) {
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
				r.addKeptColumn(c, Identity, Transformation, acc)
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

// fieldsOf returns the fields of the struct that an expression results in. If it chooses between several structs, they
// are matched by position, and the first one has the names.
func (s *selectList) fieldsOf(r *resolver, e syntax.Expr, item syntax.Node) []outputColumn {
	values, conditions := alternatives(e)
	chooser := &syntax.Op{Span: e.Range(), Op: "AND", Args: conditions}
	if rows := r.chosenRows(e, s.scope); slices.ContainsFunc(rows, isOpen) {
		return s.openRowFields(r, rows, s.exprColumn(r, chooser, item), item)
	}
	var structs [][]outputColumn
	for _, v := range values {
		if _, null := v.(*syntax.Literal); null || v == nil {
			continue
		}
		c := s.exprColumn(r, v, item)
		structs = append(structs, r.expandFields(c, item, nil))
	}
	if len(structs) == 0 || slices.ContainsFunc(structs, func(f []outputColumn) bool { return len(f) != len(structs[0]) }) {
		return r.expandFields(s.exprColumn(r, e, item), item, nil)
	}
	fields := structs[0]
	if len(conditions) == 0 {
		return fields
	}
	condition := s.exprColumn(r, chooser, item)
	for i := range fields {
		acc := r.acquire()
		r.addColumn(condition, Conditional, acc)
		for _, other := range structs {
			r.addKeptColumn(other[i].col, Identity, Transformation, acc)
		}
		fields[i].col = r.computedColumn(acc, column{node: -1, item: item, masked: acc.masked, flags: acc.flags & isStar})
		s.created = append(s.created, fields[i].col)
		r.release(acc)
	}
	return fields
}

// alternatives returns the values that IF, COALESCE or CASE choose from, and what the choice depends on. Any other
// expression is its own only value.
func alternatives(e syntax.Expr) (values, conditions []syntax.Expr) {
	switch x := e.(type) {
	case *syntax.Call:
		switch name := strings.ToUpper(x.Func); {
		case name == "IF" && len(x.Args) > 1:
			return x.Args[1:], x.Args[:1]
		case name == "COALESCE" || name == "IFNULL":
			return x.Args, x.Args
		}
	case *syntax.Case:
		if x.Operand != nil {
			conditions = append(conditions, x.Operand)
		}
		for _, w := range x.Whens {
			values, conditions = append(values, w.Then), append(conditions, w.Cond)
		}
		return append(values, x.Else), conditions
	}
	return []syntax.Expr{e}, nil
}
