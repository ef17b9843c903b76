package sql

import (
	"slices"
	"strconv"
	"strings"

	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// An outputColumn is a column of a select list with its name. Unnamed is set if the engine chooses
// the name.
type outputColumn struct {
	name    string
	col     int32
	unnamed bool
}

// acquireList returns an empty list. The caller should pass it to releaseList when it is no longer
// used.
func (r *resolver) acquireList() []outputColumn {
	if n := len(r.freeLists); n > 0 {
		l := r.freeLists[n-1]
		r.freeLists = r.freeLists[:n-1]
		return l[:0]
	}
	return make([]outputColumn, 0, 16)
}

// releaseList makes a list available for reuse.
func (r *resolver) releaseList(l []outputColumn) { r.freeLists = append(r.freeLists, l) }

// newRelation returns a relation with a copy of list as its columns.
func (r *resolver) newRelation(list []outputColumn, node int32) *relation {
	rel := &relation{table: -1, node: node}
	if len(list) == 0 {
		return rel
	}
	rel.names = r.strings.reserve(len(list))[:len(list)]
	rel.cols = r.ints.reserve(len(list))[:len(list)]
	for i, o := range list {
		rel.names[i], rel.cols[i] = o.name, o.col
	}
	return rel
}

// selectRelation returns the relation of a SELECT. SELECT * from a single table shares the columns
// of that table, so that stars over wide tables are cheap.
func (r *resolver) selectRelation(list []outputColumn, node int32, sel *selectList) *relation {
	rel := &relation{}
	if len(sel.tree.Items) == 1 && len(sel.scope.tables) == 1 && len(sel.scope.merged) == 0 {
		of := sel.scope.tables[0].rel
		star, ok := sel.tree.Items[0].Expr.(*syntax.Star)
		if ok && len(list) == len(of.cols) && isPlainStar(star) && of.hiddenCols == 0 &&
			!r.isUntypedElement(&sel.scope.tables[0]) &&
			(len(star.Qualifier) == 0 || sel.scope.findTable(r, star.Qualifier) != nil) {
			rel.names, rel.cols, rel.index, rel.table, rel.node = of.names, of.cols, of.index, -1, node
			return rel
		}
	}
	return r.newRelation(list, node)
}

// isPlainStar reports whether a star has no modifiers such as EXCEPT.
func isPlainStar(s *syntax.Star) bool {
	return len(s.Except)+len(s.Replace)+len(s.Rename) == 0 && s.Pattern == ""
}

// expandStar appends the columns that a star expands to.
func (r *resolver) expandStar(x *syntax.Star, s *scope, list []outputColumn) []outputColumn {
	start := len(list)
	if len(x.Qualifier) > 0 {
		list = r.expandQualifiedStar(x, s, list)
	} else {
		for i := range s.tables {
			r.steps += len(s.merged)
			for _, m := range s.merged {
				if m.from == i && !m.inPlace {
					list = append(list, outputColumn{m.name, m.col, false})
				}
			}
			needsStruct := len(s.tables) == 1 && (!isPlainStar(x) || s.sel != nil && s.sel.tree.AsStruct)
			if b := &s.tables[i]; needsStruct && r.isUntypedElement(b) {
				list = r.expandFields(b.rel.cols[0], x, list)
			} else if !b.qualifiedOnly {
				first := len(list)
				list = r.expandTable(b, x, list)
				list = list[:first+len(r.applyMerges(s, i, list[first:]))]
			}
		}
	}
	if isPlainStar(x) {
		return list
	}
	return r.applyStarModifiers(x, s, list, start)
}

// isUntypedElement reports whether the first column of a table is the element of one of BigQuery's arrays, in place of
// its fields.
func (r *resolver) isUntypedElement(b *binding) bool {
	return r.rules.name == "bigquery" && b.rel.isGenerator() && len(b.rel.cols) > 0 && b.rel.node >= 0 &&
		r.nodes[b.rel.node].op == OpUnnest && b.rel.cols[0] == b.rel.openSources[0][0].generator-1
}

// expandTable appends the columns of one table.
func (r *resolver) expandTable(b *binding, x *syntax.Star, list []outputColumn) []outputColumn {
	rel := b.rel
	cols := r.allColumns(rel)
	if !r.allowStar(len(cols), x) {
		return list
	}
	for i, c := range cols[:len(cols)-rel.hiddenCols] {
		r.checkDeadline()
		list = append(list, outputColumn{rel.names[i], c, false})
	}
	if rel.table >= 0 && len(rel.openSources) > 0 {
		list = append(list, outputColumn{"*", r.starColumn(rel, x), false})
	} else if rel.isUnread {
		list = append(list, outputColumn{"*", r.newColumn(column{node: rel.node, item: x, flags: isStar}), false})
	}
	return list
}

// applyMerges removes or replaces the columns of s.tables[table] that joins have merged. It modifies the list.
func (r *resolver) applyMerges(s *scope, table int, list []outputColumn) []outputColumn {
	for _, m := range s.merged {
		if table < m.from || table >= m.to {
			continue
		}
		r.steps += len(list)
		r.checkDeadline()
		i := slices.IndexFunc(list, func(o outputColumn) bool { return strings.EqualFold(o.name, m.name) })
		switch {
		case i < 0:
		case m.inPlace && !r.anyHasColumn(s.tables[m.from:table], m.name):
			list[i].col = m.col
		default:
			list = slices.Delete(list, i, i+1)
		}
	}
	return list
}

// starColumn returns the column that represents all columns of a table with an unknown schema.
func (r *resolver) starColumn(rel *relation, at syntax.Node) int32 {
	if c, ok := rel.openCols["*"]; ok {
		return c
	}
	t := r.tables[rel.table]
	reason := problem.SchemaUnknown.New(t.String())
	r.addUnresolved(Unresolved{Span: at.Range(), Name: "*", Table: t}.Because(reason))
	deps := r.identityDep(r.internColumn(rel.table, "*"))
	c := r.newColumn(column{deps: deps, node: rel.node, item: at, flags: isStar})
	if rel.openCols == nil {
		rel.openCols = make(map[string]int32)
	}
	rel.openCols["*"] = c
	return c
}

// expandQualifiedStar appends the columns of t.*, or the fields of struct.*.
func (r *resolver) expandQualifiedStar(x *syntax.Star, s *scope, list []outputColumn) []outputColumn {
	for at := s; at != nil; at = at.parent {
		if b := at.findTable(r, x.Qualifier); b != nil && r.isUntypedElement(b) {
			return r.expandFields(b.rel.cols[0], x, list)
		} else if b != nil {
			return r.expandTable(b, x, list)
		}
	}
	ref := &syntax.Ref{Name: syntax.Name{Span: x.Span, Parts: x.Qualifier}}
	m := r.resolveRef(ref, s, inItems)
	if !m.ok || m.col < 0 {
		return list
	}
	c := m.col
	r.needNamed(x.Span, x.Qualifier, c, Identity)
	for i := m.parts; i < len(x.Qualifier); i++ {
		c = r.fieldColumn(c, x.Qualifier[i].Text, x)
	}
	return r.expandFields(c, x, list)
}

// expandFieldStar appends the fields of (expression).*.
func (r *resolver) expandFieldStar(x *syntax.Field, s *selectList, item syntax.Node, list []outputColumn) []outputColumn {
	start := len(list)
	list = append(list, s.fieldsOf(r, x.X, item)...)
	if x.Modifiers == nil {
		return list
	}
	return r.applyStarModifiers(x.Modifiers, s.scope, list, start)
}

// expandFields appends the known fields of struct c, and one column for all others if it may have any.
func (r *resolver) expandFields(c int32, at syntax.Node, list []outputColumn) []outputColumn {
	v := r.nestedIn(c)
	if row := r.rowIn(c); row != nil {
		v = r.rowOfColumns(row)
	}
	if v.shape.hasFields() {
		if !r.allowStar(len(v.shape.fields), at) {
			return list
		}
		for _, f := range v.shape.fields {
			list = append(list, outputColumn{f.name, r.fieldColumn(c, f.name, at), false})
		}
		if !v.shape.is(hasOthers) {
			return list
		}
		v.deps = slices.DeleteFunc(slices.Clone(v.deps), func(d dep) bool {
			return d.at > 0 && v.shape.find(r.places[d.at-1].name) != nil
		})
	}
	u := Unresolved{Span: at.Range(), Name: "*"}.Because(problem.StructFieldsUnknown.New())
	for _, d := range v.deps {
		if b := r.baseColumns[d.base]; b.path == "*" && d.keepsFields() {
			u.Table = r.tables[b.table]
			u = u.Because(problem.SchemaUnknown.New(r.tables[b.table].String()))
		}
	}
	r.addUnresolved(u)

	// Its input is the struct, in which inheritOpenSources lets later queries find the fields.
	others := r.withValue(c, r.undivided(v))
	r.columns[others].flags |= isStar
	return append(list, outputColumn{"*", others, false})
}

// inheritOpenSources adds to rel the open sources of the tables that the stars in items expand. If
// items is nil, these are all tables of s.
func (r *resolver) inheritOpenSources(rel *relation, s *scope, items []syntax.SelectItem) {
	if items == nil {
		for i := range s.tables {
			if !s.tables[i].qualifiedOnly {
				rel.openSources = append(rel.openSources, s.tables[i].rel.openSources...)
			}
		}
		return
	}
	hasStructStar := false
	for i := range items {
		if field, ok := items[i].Expr.(*syntax.Field); ok && field.Star {
			hasStructStar = true
			r.inheritChosenRows(rel, field, s)
		}
		hasStructStar = hasStructStar || isInline(items[i].Expr)
		star, ok := items[i].Expr.(*syntax.Star)
		if !ok {
			continue
		}
		if len(star.Qualifier) > 0 {
			if b := s.findTable(r, star.Qualifier); b != nil {
				rel.openSources = append(rel.openSources, b.rel.openSources...)
			} else {
				hasStructStar = true
			}
			continue
		}
		r.inheritOpenSources(rel, s, nil)
	}

	// Without a table that could have further columns, a star that is left is one over a struct whose fields are not known.
	if len(rel.openSources) > 0 || !hasStructStar {
		return
	}
	for i, c := range rel.cols {
		if rel.names[i] == "*" && c >= 0 && len(r.columns[c].inputs) == 1 {
			rel.openSources = append(rel.openSources, []openSource{{generator: r.columns[c].inputs[0] + 1}})
		}
	}
}

// scopeRelation returns a relation with all columns of the tables of a scope.
func (r *resolver) scopeRelation(s *scope, node int32, at syntax.Node) *relation {
	list := r.expandStar(&syntax.Star{Span: at.Range()}, s, r.acquireList())
	rel := r.newRelation(list, node)
	r.inheritOpenSources(rel, s, nil)
	r.releaseList(list)
	return rel
}

// impliedName returns the name of the column for an expression without an alias at position i. The
// result own is false if the engine generates the name.
func (r *resolver) impliedName(e syntax.Expr, i int) (string, bool) {
	switch x := e.(type) {
	case *syntax.Ref:
		if len(x.Parts) > 0 {
			return x.Parts[len(x.Parts)-1].Text, true
		}
	case *syntax.Field:
		if !r.rules.runtimePaths && !x.Star {
			return x.Name.Text, true
		}
	case *syntax.Subquery:
		if x.Kind == "SCALAR" && r.rules.unnamedStyle == "func" && x.Query != nil {
			if sel, ok := x.Query.Body.(*syntax.Select); ok && len(sel.Items) == 1 {
				if sel.Items[0].Alias.Text != "" {
					return sel.Items[0].Alias.Text, true
				}
				return r.impliedName(sel.Items[0].Expr, i)
			}
		}
	}
	switch r.rules.unnamedStyle {
	case "_c", "_col":
		return r.rules.unnamedStyle + strconv.Itoa(i), false
	case "func":
		switch x := e.(type) {
		case *syntax.Call:
			return strings.ToLower(lastPartOr(x.Name, x.Func)), false
		case *syntax.Case:
			return "case", false
		case *syntax.Cast:
			name, own := r.impliedName(x.X, i)
			return name, own
		}
		return "?column?", false
	}
	return oneLine(e.Range().In(r.text), 200), false
}

// lastPartOr returns the last part of a name, or other if the name is empty.
func lastPartOr(n syntax.Name, other string) string {
	if p := lastPart(n); p != "" {
		return p
	}
	return other
}

// oneLine collapses white space in text, and truncates it to limit bytes.
func oneLine(text string, limit int) string {
	clean := true
	for i := 0; i < len(text); i++ {
		if c := text[i]; c < ' ' || c == ' ' && (i == 0 || i == len(text)-1 || text[i+1] == ' ') {
			clean = false
			break
		}
	}
	if !clean {
		var line strings.Builder
		for word := range strings.FieldsSeq(text) {
			if line.Len() > 0 {
				line.WriteByte(' ')
			}
			if line.WriteString(word); line.Len() > limit {
				break
			}
		}
		text = line.String()
	}
	if len(text) > limit {
		for limit > 0 && text[limit]&0xc0 == 0x80 {
			limit--
		}
		text = text[:limit] + "…"
	}
	return text
}
