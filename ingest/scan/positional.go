package scan

import (
	"slices"
	"strings"

	"headwater/ingest/internal/procedures"
	"headwater/ingest/sql/syntax"
)

// A columnLayout has the columns of a table of SQL Server, after all statements that add and drop some.
type columnLayout struct {
	columns []string
	// fills has how the columns are filled, by their names in lower case.
	fills map[string]syntax.Fill
	// creator is the first unit that creates the table, at the offset createdAt. isAltered is set if another changes its columns.
	creator   *unit
	createdAt int32
	isAltered bool
}

// layoutsOf returns the layouts of the tables that some units create. It is nil for a table on whose columns they disagree.
func layoutsOf(units []*unit) map[objectName]*columnLayout {
	layouts := map[objectName]*columnLayout{}
	for _, u := range units {
		for _, d := range u.outline.Definitions {
			if d.Verb != "CREATE" {
				continue
			}
			l := &columnLayout{fills: map[string]syntax.Fill{}, creator: u, createdAt: d.Start}
			l.add(d.Columns)
			n := u.nameToCreate(d.Reference)
			if rival, ok := layouts[n]; !ok {
				layouts[n] = l
			} else if rival != nil && !slices.EqualFunc(rival.columns, l.columns, strings.EqualFold) {
				layouts[n] = nil
			}
		}
	}
	for _, u := range units {
		for _, d := range u.outline.Definitions {
			l := layouts[u.nameToCreate(d.Reference)]
			switch {
			case l == nil || len(l.columns) == 0:
				continue
			case d.Verb == "ADD COLUMN":
				l.add(d.Columns)
			case d.Verb == "DROP COLUMN":
				l.drop(d.Columns)
			default:
				continue
			}
			l.isAltered = l.isAltered || u != l.creator
		}
	}
	return layouts
}

func (l *columnLayout) add(columns []procedures.Column) {
	for _, c := range columns {
		key := strings.ToLower(c.Name)
		if _, exists := l.fills[key]; !exists {
			l.columns, l.fills[key] = append(l.columns, c.Name), c.Fill
		}
	}
}

func (l *columnLayout) drop(columns []procedures.Column) {
	for _, c := range columns {
		delete(l.fills, strings.ToLower(c.Name))
		l.columns = slices.DeleteFunc(l.columns, func(name string) bool { return strings.EqualFold(name, c.Name) })
	}
}

// columnLists returns the edits that name the columns of each write by position that skips some, such as an IDENTITY. A region
// knows the columns of the table, but not which of them the database fills.
func (o *objects) columnLists(u *unit, layouts map[objectName]*columnLayout, limit int) (edits []procedures.Edit) {
	for _, w := range u.outline.PositionalWrites {
		l := o.layoutOf(u, w.Reference, layouts)
		if l == nil || l.creator == u && l.createdAt < w.Start && !l.isAltered { // the text says it already
			continue
		}
		names := syntax.Positional(l.columns, func(name string) syntax.Fill { return l.fills[strings.ToLower(name)] }, w.Values)
		if len(names) == len(l.columns) || len(names) == 0 {
			continue
		}
		for i, name := range names {
			names[i] = bracketed(name)
		}

		// The statement may be in a string, which a quote would end.
		list := " (" + strings.Join(names, ", ") + ") "
		if len(list) <= limit && !strings.Contains(list, "'") {
			edits, limit = append(edits, insertion(w.ListAt, list)), limit-len(list)
		}
	}
	return edits
}

// layoutOf returns the layout of the table that a name refers to, also through synonyms, or nil.
func (o *objects) layoutOf(u *unit, ref procedures.Reference, layouts map[objectName]*columnLayout) *columnLayout {
	for range maxSynonyms {
		var next synonym
		for _, n := range u.candidates(ref) {
			if l, ok := layouts[n]; ok {
				return l
			}
			if next = o.synonyms[n]; next.Synonym != nil {
				break
			}
		}
		if next.Synonym == nil {
			break
		}
		u, ref = next.in, next.Target
	}
	return nil
}
