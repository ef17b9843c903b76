package scan

import (
	"maps"
	"slices"
	"strings"

	"headwater/ingest/internal/procedures"
	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// completePLSQL tells apart from columns the names that PL/SQL uses like them: variables of packages, and functions without parameters.
// It also shows each unit what it uses of the packages in other files.
func (s *scanner) completePLSQL(units []*unit) {
	units = slices.DeleteFunc(slices.Clone(units), func(u *unit) bool { return u.dialect.Name != "oracle" })
	variables, columns := map[objectName]string{}, map[string]bool{}
	for _, u := range units {
		u.job.isLibrary = u.job.isLibrary || u.keepsCursors()
		maps.Copy(columns, u.outline.Columns)
		for _, p := range u.outline.Packages {
			if n := u.nameToCreate(p.Reference); !p.IsBody && variables[n] == "" {
				variables[n] = procedures.Variables(p.Declarations.In(u.SQL), nil)
			}
		}
	}
	all := newObjects(units)
	edits := make([][]procedures.Edit, len(units))
	s.each("", len(units), func(i int) {
		u := units[i]
		edits[i] = append(u.declarations(variables, borrowingLimit(units)), all.parentheses(u, columns)...)
		if text := all.borrowedPackages(u, borrowingLimit(units)); text != "" {
			edits[i], u.borrowed = append(edits[i], insertion(0, text)), len(text)
		}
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

	// A name such as package.function is also a call if all parameters have defaults.
	isPackaged := func(r routine) bool { return !r.IsProcedure && r.Package != "" }
	for _, member := range u.outline.Members {
		if slices.ContainsFunc(o.called(u, member.Reference), isPackaged) && !u.isQualifier(member.Parts[0]) {
			for _, end := range member.Ends {
				edits = append(edits, insertion(end, "()"))
			}
		}
	}
	return edits
}

// isQualifier reports whether the unit has a table with a name.
func (u *unit) isQualifier(name string) bool {
	return slices.ContainsFunc(u.outline.Tables, func(t procedures.Table) bool { return t.Last() == name })
}

// keepsCursors reports whether the queries of a unit are cursors of a specification. The files that use them get a copy.
func (u *unit) keepsCursors() bool {
	return !u.outline.HasQuery && slices.ContainsFunc(u.outline.Packages, func(p procedures.Package) bool { return len(p.Cursors) > 0 })
}

func insertion(at int32, text string) procedures.Edit {
	return procedures.Edit{Span: syntax.Span{Start: at, End: at}, Text: text}
}

// followSpecifications gives the body of a package that has no schema that of the only specification with its name.
func followSpecifications(units []*unit) {
	owners := map[string][]string{}
	for _, u := range units {
		for _, p := range u.outline.Packages {
			if owner := strings.Join(p.Parts[:max(0, len(p.Parts)-1)], "."); !p.IsBody && !slices.Contains(owners[p.Last()], owner) {
				owners[p.Last()] = append(owners[p.Last()], owner)
			}
		}
	}
	for _, u := range units {
		if packages := u.outline.Packages; u.Database.Schema == "" && len(packages) == 1 && packages[0].IsBody && len(packages[0].Parts) == 1 {
			if found := owners[packages[0].Last()]; len(found) == 1 && plainName.MatchString(found[0]) {
				u.Database.Schema = strings.ToUpper(found[0])
			}
		}
	}
}

// chooseOwner gives a current schema to the PL/SQL that has none, if one schema has most of the tables that it names without one.
// Scripts are run by the owner of the application, which exports spell out and people do not.
func (s *scanner) chooseOwner(units []*unit) {
	var open []*unit
	bare, qualified := map[string]bool{}, map[string]map[string]bool{}
	for _, u := range units {
		if u.dialect.Name != "oracle" || u.Database.Schema != "" {
			continue
		}
		open = append(open, u)
		for _, t := range u.outline.Tables {
			switch {
			case strings.Contains(t.Last(), "@"):
			case len(t.Parts) == 1:
				bare[t.Last()] = true
			case qualified[t.Parts[0]] == nil:
				qualified[t.Parts[0]] = map[string]bool{t.Last(): true}
			default:
				qualified[t.Parts[0]][t.Last()] = true
			}
		}
	}
	owner, most, second := "", 0, 0
	for schema, tables := range qualified {
		maps.DeleteFunc(tables, func(name string, _ bool) bool { return !bare[name] })
		second = max(second, min(most, len(tables)))
		if len(tables) > most {
			owner, most = schema, len(tables)
		}
	}
	if most < minOwned || most < 2*second || 3*most < len(bare) || !plainName.MatchString(owner) {
		return
	}

	owner = strings.ToUpper(owner)
	guess := problem.GuessedOwner.New(s.name, owner, SettingsFile)
	s.guess("%s", guess)
	guessed := map[string]bool{}
	for _, u := range open {
		isOfOther := func(t procedures.Table) bool { return t.Owner != "" && !strings.EqualFold(t.Owner, owner) }
		if slices.ContainsFunc(u.outline.Tables, isOfOther) {
			continue
		}
		u.Database.Schema = owner
		for _, t := range u.outline.Tables {
			if len(t.Parts) == 1 && (t.Owner == "" || !qualified[t.Owner][t.Last()]) {
				guessed[owner+"."+t.Last()] = true
			}
		}
	}
	s.guessNames(".", guess, slices.Collect(maps.Keys(guessed))...)
}

// minOwned is how many tables must be named both with and without a schema for that to be guessed for a whole folder.
const minOwned = 3
