package sql

import (
	"strings"

	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// IsForeign reports whether u is the call of a function whose tables are not known, because it queries another system, or a
// cursor whose query is not known.
func (u *Unresolved) IsForeign() bool {
	return u.Detail.Code() == problem.ForeignQuery || u.Detail.Code() == problem.CursorUnknown
}

// IsMissing reports whether u is a column that does not exist, according to the schemas of all tables that could have it.
func (u *Unresolved) IsMissing() bool {
	return u.Detail.Code() == problem.ColumnNotInScope || u.Detail.Code() == problem.ColumnNotInTable
}

// ambiguous resolves a name that several tables of s have. If all of them have the same column, it
// is that; otherwise the name is reported as unresolved.
func (r *resolver) ambiguous(ref *syntax.Ref, name string, s *scope) resolution {
	// In BigQuery the alias of UNNEST hides a column.
	if b := s.findTable(r, ref.Parts[:1]); b != nil && r.rules.name == "bigquery" && b.name == nil {
		if c := r.findColumn(b.rel, name); c >= 0 {
			return resolution{c, 1, true}
		}
	}
	u := Unresolved{Span: ref.Span, Name: name}.Because(problem.ColumnAmbiguous.New())
	buf := r.acquire()
	defer r.release(buf)
	same := true
	for i := range s.tables {
		c := r.findColumn(s.tables[i].rel, name)
		if c < 0 {
			continue
		}
		if len(buf.inputs) > 0 && c != buf.inputs[0] {
			same = false
		}
		buf.inputs = append(buf.inputs, c)
		if t := s.tables[i].rel.table; t >= 0 {
			u.Candidates = append(u.Candidates, r.tables[t])
		}
	}
	if same {
		return resolution{buf.inputs[0], 1, true}
	}
	r.addUnresolved(u)
	return r.unknownTableColumn(ref, name)
}

// ambiguousOpen resolves a name that one of several tables with unknown schemas may have.
func (r *resolver) ambiguousOpen(ref *syntax.Ref, name string, s *scope) resolution {
	key := ambiguousKey{s, name}
	if c, ok := r.ambiguousColumns[key]; ok {
		return resolution{c, 1, true}
	}
	var candidates []*Table
	computed := false // some of the columns do not come from a table
	for i := 0; i < len(s.tables) && len(candidates) < maxCandidates; i++ {
		rel := s.tables[i].rel
		candidates = r.addCandidates(candidates, rel.openSources)
		computed = computed || len(rel.openSources) > 0 && rel.table < 0
	}
	var c int32
	if len(candidates) == 1 && !computed { // several uses of one table
		c = r.newColumn(column{deps: r.identityDep(r.internColumn(candidates[0].id, name)), item: ref, node: -1})
	} else if c = r.qualifiedElsewhere(ref, name, s); c < 0 {
		c = r.ambiguousColumn(name, ref, candidates)
	}
	if r.ambiguousColumns == nil {
		r.ambiguousColumns = make(map[ambiguousKey]int32)
	}
	r.ambiguousColumns[key] = c
	return resolution{c, 1, true}
}

// qualifiedElsewhere returns the column of the only table with which the same SELECT qualifies a name, or -1. If another
// table had it too, the query would not be valid.
func (r *resolver) qualifiedElsewhere(ref *syntax.Ref, name string, s *scope) int32 {
	if s.sel == nil || s.sel.tree == nil || r.rules.name == "clickhouse" { // it prefers the left table
		return -1
	}
	var owner *binding
	for _, x := range s.sel.qualifiedRefs(r)[lower(name)] {
		switch b := s.findTable(r, x.Parts[:len(x.Parts)-1]); {
		case b == nil || b.qualifiedOnly:
		case b.yields || owner != nil && owner != b:
			return -1
		default:
			owner = b
		}
	}
	if owner == nil {
		return -1
	}
	return r.columnOf(owner.rel, name, ref)
}

// qualifiedRefs returns the names of several parts in a SELECT, outside its subqueries, by their last part in lower case.
func (s *selectList) qualifiedRefs(r *resolver) map[string][]*syntax.Ref {
	if s.qualified != nil {
		return s.qualified
	}
	s.qualified = map[string][]*syntax.Ref{}
	syntax.Inspect(s.tree, func(n syntax.Node) bool {
		r.steps++
		if x, ok := n.(*syntax.Ref); ok && len(x.Parts) > 1 {
			name := lower(x.Parts[len(x.Parts)-1].Text)
			s.qualified[name] = append(s.qualified[name], x)
		}
		inner, isSelect := n.(*syntax.Select)
		return !isSelect || inner == s.tree
	})
	return s.qualified
}

// An ambiguousKey identifies an ambiguous name in a scope, so that it is reported once.
type ambiguousKey struct {
	scope *scope
	name  string
}

// unknownTableColumn returns a new column of the unknown table.
func (r *resolver) unknownTableColumn(ref *syntax.Ref, name string) resolution {
	c := r.newColumn(column{deps: r.identityDep(r.internColumn(unknownTable, name)), item: ref, node: -1})
	return resolution{c, len(ref.Parts), true}
}

// unknownQualifier resolves a qualified name whose table is not in scope.
func (r *resolver) unknownQualifier(ref *syntax.Ref, s *scope) resolution {
	name := ref.Parts[len(ref.Parts)-1].Text
	if s == nil || !s.hasTables() || strings.EqualFold(name, "NEXTVAL") || strings.EqualFold(name, "CURRVAL") {
		return resolution{-1, len(ref.Parts), true}
	}
	reason := problem.QualifierNotInScope.New(ref.Parts[0].Text)
	r.addUnresolved(Unresolved{Span: ref.Span, Name: ref.Span.In(r.text)}.Because(reason))
	return r.unknownTableColumn(ref, name)
}

// missingColumn resolves a name that is not in the known schema of its table.
func (r *resolver) missingColumn(ref *syntax.Ref, b *binding, k int) resolution {
	if r.isPseudoColumnOfTable(ref.Parts[k].Text) {
		return resolution{-1, len(ref.Parts), true}
	}
	u := Unresolved{Span: ref.Span, Name: ref.Span.In(r.text)}
	u = u.Because(problem.ColumnNotInTable.New())
	if b.rel.table >= 0 {
		u.Table = r.tables[b.rel.table]
		r.addUnresolved(u)
		c := r.scanColumn(b.rel, r.internColumn(b.rel.table, ref.Parts[k].Text), ref)
		return resolution{c, k + 1, true}
	}
	r.addUnresolved(u)
	return resolution{-1, len(ref.Parts), true}
}

// missingField returns the column for a field that a whole row does not have, such as NEW.x in a trigger after x was renamed.
func (r *resolver) missingField(row *relation, name string, at syntax.Node) int32 {
	u := Unresolved{Name: name}.Because(problem.RowLacksField.New())
	if at != nil {
		u.Span = at.Range()
	}
	if row.table < 0 {
		r.addUnresolved(u)
		return r.newColumn(column{deps: r.identityDep(r.internColumn(unknownTable, name)), item: at, node: -1})
	}
	if r.isPseudoColumnOfTable(name) {
		return r.newColumn(column{item: at, node: -1})
	}
	u.Table = r.tables[row.table]
	u = u.Because(problem.ColumnNotInTable.New())
	r.addUnresolved(u)
	return r.scanColumn(row, r.internColumn(row.table, name), at)
}

// hasForeignColumns reports whether rel has the columns of a function such as OPENQUERY, which are not known.
func (r *resolver) hasForeignColumns(rel *relation) bool {
	for _, group := range rel.openSources {
		for _, o := range group {
			if o.generator == 0 {
				continue
			}
			if call, ok := r.columns[o.generator-1].item.(*syntax.Call); ok && foreignQueries[strings.ToUpper(call.Func)] {
				return true
			}
		}
	}
	return false
}
