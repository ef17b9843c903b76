package scan

import (
	"maps"
	"slices"

	"headwater/ingest/internal/procedures"
	"headwater/ingest/sql/syntax"
)

// completePLSQL tells apart from columns the names that PL/SQL uses like them: variables of packages, and functions without parameters.
func (s *scanner) completePLSQL(units []*unit) {
	units = slices.DeleteFunc(slices.Clone(units), func(u *unit) bool { return u.dialect.Name != "oracle" })
	variables, columns := map[objectName]string{}, map[string]bool{}
	for _, u := range units {
		maps.Copy(columns, u.outline.Columns)
		for _, p := range u.outline.Packages {
			if n := u.nameToCreate(p.Reference); !p.IsBody && variables[n] == "" {
				variables[n] = procedures.Variables(p.Declarations.In(u.SQL))
			}
		}
	}
	all := newObjects(units)
	edits := make([][]procedures.Edit, len(units))
	s.each("", len(units), func(i int) {
		edits[i] = append(units[i].declarations(variables, borrowingLimit(units)), all.parentheses(units[i], columns)...)
	})
	s.edit(units, edits)
}

// declarations returns the edits that repeat in the body of each package the variables of its specification.
func (u *unit) declarations(variables map[objectName]string, limit int) (edits []procedures.Edit) {
	for _, p := range u.outline.Packages {
		if text := variables[u.nameToCreate(p.Reference)]; p.IsBody && text != "" && len(text) <= limit {
			edits, limit = append(edits, insertion(p.Declarations.Start, text)), limit-len(text)
		}
	}
	return edits
}

// parentheses returns the edits that mark the calls of functions without parameters. A name that some column has stays as it is.
func (o *objects) parentheses(u *unit, columns map[string]bool) (edits []procedures.Edit) {
	isPlain := func(r routine) bool { return !r.IsProcedure && !r.HasParameters }
	for name, word := range u.outline.Words {
		if !columns[name] && slices.ContainsFunc(o.called(u, word.Reference), isPlain) {
			for _, end := range word.Ends {
				edits = append(edits, insertion(end, "()"))
			}
		}
	}
	return edits
}

func insertion(at int32, text string) procedures.Edit {
	return procedures.Edit{Span: syntax.Span{Start: at, End: at}, Text: text}
}
