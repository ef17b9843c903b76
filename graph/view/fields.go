package view

import (
	"cmp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/columntype"
	"headwater/internal/fieldpath"
)

// AllColumns returns Facts.Columns and Fields as one list, in which each column is followed by its fields. It must not
// be modified.
func (n *Node) AllColumns() []graph.Field {
	if len(n.Fields) == 0 && !slices.ContainsFunc(n.Facts.Columns, isDotted) {
		return n.Facts.Columns
	}

	// A field that a flow refers to is in both lists, and only Fields has its type and position.
	declared := indexByPath(n.Fields)
	all := slices.DeleteFunc(slices.Clone(n.Facts.Columns), func(c graph.Field) bool {
		_, ok := declared[strings.ToLower(c.Path)]
		return ok
	})
	all = append(all, n.Fields...)
	slices.SortStableFunc(all, func(a, b graph.Field) int { return graph.CompareBools(a.Ordinal == 0, b.Ordinal == 0) })

	children := map[int][]int{}
	for i, parent := range Parents(all) {
		children[parent] = append(children[parent], i)
	}
	ordered := make([]graph.Field, 0, len(all))
	var addChildren func(parent int)
	addChildren = func(parent int) {
		for _, i := range children[parent] {
			ordered = append(ordered, all[i])
			addChildren(i)
		}
	}
	addChildren(-1)
	return ordered
}

// Parents returns for each of some columns the index of the one that it is a field of, or -1. That is the one with the
// longest path that its own begins with, before a dot. So a flat column with a dot in its name has no parent.
func Parents(columns []graph.Field) []int {
	parents, at := make([]int, len(columns)), indexByPath(columns)
	for i, c := range columns {
		parents[i] = -1
		for outer := range fieldpath.Outers(strings.ToLower(c.Path)) {
			if parent, ok := at[outer]; ok {
				parents[i] = parent
			}
		}
	}
	return parents
}

func isDotted(c graph.Field) bool { return fieldpath.IsNested(c.Path) }

func hasFields(columns []graph.Field) bool {
	return slices.ContainsFunc(columns, func(c graph.Field) bool { return isDotted(c) || columntype.IsNested(c.Type) })
}

// indexByPath returns the indexes of columns by their paths in lower case.
func indexByPath(columns []graph.Field) map[string]int {
	at := make(map[string]int, len(columns))
	for i, c := range slices.Backward(columns) {
		at[strings.ToLower(c.Path)] = i
	}
	return at
}

// declaredFields returns Node.Fields for a merged schema, the documented columns, and the reports in the order of
// their precedence. whole is false if only readers have reported the schema.
//
// The best report that knows fields of a column decides which it has, so an older one brings back no dropped field.
// The reports of readers add up, since a reader may have read only some.
func declaredFields(schema, documented []graph.Field, pieces []ReportedFacts, whole bool) []graph.Field {
	isNested := func(p ReportedFacts) bool { return hasFields(p.Facts.Columns) }
	if !hasFields(documented) && !slices.ContainsFunc(pieces, isNested) {
		return nil
	}
	if !whole {
		schema = withDocumented(slices.Clone(schema), documented)
	}
	s := fieldSet{columns: indexByPath(schema), at: map[string]int{}, decidedBy: map[int]int{}}
	s.add(schema, whole)
	previous := schema
	for _, p := range pieces {
		if p.Rank != plan.RankDeclared && isNested(p) && !slices.Equal(p.Facts.Columns, previous) {
			s.add(p.Facts.Columns, p.Rank != plan.RankReader)
			previous = p.Facts.Columns
		}
	}
	s.add(documented, false)
	documentColumns(s.fields, documented)
	return s.fields
}

// A fieldSet collects the fields within the columns of a schema.
type fieldSet struct {
	fields []graph.Field
	// columns has the indexes of the schema's columns, and at those of fields, by their paths in lower case.
	columns, at map[string]int
	// decidedBy has the number of the report that has all fields of a column, by the column's index.
	decidedBy map[int]int
	reports   int
}

// add adds the fields that one report lists or spells out in types. complete is set if it leaves none out.
func (s *fieldSet) add(columns []graph.Field, complete bool) {
	s.reports++
	spelled, _ := columntype.Fields(columns) // types beyond the limits are refused at intake
	for _, f := range slices.Concat(columns, spelled) {
		f.Path = columntype.Path(f.Path)
		key := strings.ToLower(f.Path)
		column, ok := s.outermost(key)
		if !ok || f.Ordinal <= 0 { // a documented field is listed anyway
			continue
		}
		if complete && s.decidedBy[column] == 0 {
			s.decidedBy[column] = s.reports
		}
		_, isListed := s.columns[key]
		if i, ok := s.at[key]; ok {
			have := &s.fields[i]
			have.Type, have.Description = cmp.Or(have.Type, f.Type), cmp.Or(have.Description, f.Description)
		} else if by := s.decidedBy[column]; !isListed && (by == 0 || by == s.reports) {
			s.at[key], s.fields = len(s.fields), append(s.fields, f)
		}
	}
}

// outermost returns the index of the column that a path leads into, or false if there is none.
func (s *fieldSet) outermost(path string) (int, bool) {
	for outer := range fieldpath.Outers(path) {
		if column, ok := s.columns[outer]; ok {
			return column, true
		}
	}
	return 0, false
}
