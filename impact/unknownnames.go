package impact

// Databases have extensions and functions of their own users, so the name of a function or a type is never known to be
// wrong. This file finds those for which nothing speaks.

import (
	"maps"
	"path"
	"slices"
	"strings"

	"headwater/impact/internal/builtin"
	"headwater/ingest/sql/syntax"
)

// functionsAndTypes returns the names without a schema that a file uses for functions and types, in lower case, each
// with its first position.
func (f *analyzed) functionsAndTypes() map[string]int32 {
	found := map[string]int32{}
	add := func(name string, at int32) {
		name = strings.ToLower(name)
		if _, isSeen := found[name]; !isSeen && checkedColumn.MatchString(name) {
			found[name] = at
		}
	}
	for _, s := range f.Statements {
		switch s.Tree.Body.(type) {
		case *syntax.CreateTable, *syntax.Alter: // the tree lacks the defaults of columns
			for name, role := range f.namesIn(s).Roles {
				if role&syntax.RoleDefault != 0 {
					add(name, s.Start)
				}
			}
		}
	}
	for _, s := range f.Script.Statements {
		syntax.Inspect(s, func(n syntax.Node) bool {
			switch x := n.(type) {
			case *syntax.Call:
				// The parser also makes calls of other syntax.
				if len(x.Name.Parts) == 1 && strings.EqualFold(x.Name.In(f.SQL), x.Func) {
					add(x.Func, x.Start)
				}
			case *syntax.Type:
				add(x.Name, x.Start)
			}
			return true
		})
	}
	for _, macro := range f.MissingMacros {
		delete(found, strings.ToLower(lastPart(macro)))
	}
	return found
}

// A vocabulary has what a repository shows of the functions and types in its databases.
type vocabulary struct {
	// used has the names in the SQL before the change, and defined those that either revision creates.
	used, defined map[string]bool
	// isExtended has the dialects in which the repository relies on more than it defines and builtin lists.
	isExtended map[string]bool
}

// vocabulary returns that of the files at the old revision, and of the definitions at both.
func (c *comparison) vocabulary() *vocabulary {
	v := &vocabulary{used: map[string]bool{}, defined: map[string]bool{}, isExtended: map[string]bool{}}
	for _, r := range []*revision{c.old, c.new} {
		for name := range r.byLast { // a table is also a type
			v.defined[name] = true
		}
		for _, f := range r.files {
			v.addDefinitions(f)
		}
	}
	for _, f := range c.old.files {
		dialect := f.Script.Dialect.Name
		for name := range f.functionsAndTypes() {
			v.used[name] = true
			v.isExtended[dialect] = v.isExtended[dialect] || !v.defined[name] && !builtin.Has(dialect, name)
		}
	}
	return v
}

func (v *vocabulary) addDefinitions(f *analyzed) {
	for _, s := range f.Statements {
		if function, ok := s.Tree.Body.(*syntax.CreateFunction); ok { // also a macro of DuckDB
			v.defined[lastPart(strings.ToLower(dotted(function.Name)))] = true
		} else if e := f.Script.ObjectOf(s.Tree); e != nil && e.Kind == "extension" {
			v.isExtended[f.Script.Dialect.Name] = true
		} else if e != nil {
			for _, name := range append(e.Names, e.NewName) {
				v.defined[name] = true
			}
		}
	}
}

// doubtAbout returns why a name that a dialect is not known to have may be wrong, or an empty string. mayBeOther is
// set if the SQL may be meant for another kind of database.
func (v *vocabulary) doubtAbout(dialect, name string, mayBeOther bool) string {
	if v.used[name] || v.defined[name] {
		return ""
	}
	if builtin.IsListed(dialect) && !v.isExtended[dialect] && !mayBeOther {
		return "it uses " + name + ", which " + dialect + " does not have and no file defines"
	}
	if builtin.Has("", name) { // the dialect may have been guessed
		return ""
	}
	for _, other := range slices.Sorted(maps.Keys(v.used)) {
		if isOneEditAway(name, other) {
			return "it uses " + name + ", which may be a misspelling of " + other
		}
	}
	return ""
}

// findUnknownNames returns the functions and types that edited files begin to use, and that probably do not exist. Both
// revisions must still have their checks.
func (c *comparison) findUnknownNames(edited []editedFile) (problems []Problem) {
	var v *vocabulary // most changes don't need it
	for _, f := range edited {
		if f.Problem != "" || f.Step > 0 || f.isRollback() {
			continue
		}
		names, dialect := f.functionsAndTypes(), f.Script.Dialect.Name
		mayBeOther := c.database.shares(f.Path) && path.Ext(f.Path) != ".sql" // a program can choose its statements
		maps.DeleteFunc(names, func(name string, _ int32) bool { return builtin.Has(dialect, name) })
		for _, name := range slices.Sorted(maps.Keys(names)) {
			if v == nil {
				v = c.vocabulary()
			}
			if text := v.doubtAbout(dialect, name, mayBeOther); text != "" {
				problems = append(problems, Problem{Path: f.Path, Line: f.line(names[name]), Text: text, Changed: true})
			}
		}
	}
	return problems
}

// isOneEditAway reports whether two names differ in one letter that is added or replaced, or in two that are swapped.
func isOneEditAway(a, b string) bool {
	for a != "" && b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for a != "" && b != "" && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	isSwap := len(a) == 2 && b == a[1:]+a[:1]
	return isSwap || len(a) <= 1 && len(b) <= 1
}
