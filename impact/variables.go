package impact

import (
	"slices"
	"strings"

	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
)

// changedVariables returns the statements that give another value to a variable which their script uses. Definitions have
// the names of variables, so they do not show that.
func (c *comparison) changedVariables() (problems []Problem) {
	for _, f := range c.new.files {
		if !c.new.edits.files[f.Path] || f.Step > 0 {
			continue
		}
		i := slices.IndexFunc(c.old.files, func(old *analyzed) bool { return old.Path == f.Path })
		for _, s := range f.Statements {
			set, ok := s.Tree.Body.(*syntax.Set)
			if !ok || i < 0 {
				continue
			}
			name, rest := set.Name[strings.LastIndexAny(set.Name, ":@")+1:], f.SQL[s.End:]
			used := slices.ContainsFunc([]string{name + "}", "@" + name, "$" + name}, func(use string) bool { return strings.Contains(rest, use) })
			same := func(old *sql.Statement) bool {
				return columnKey(old.In(c.old.files[i].SQL)) == columnKey(s.In(f.SQL))
			}
			if name != "" && used && !slices.ContainsFunc(c.old.files[i].Statements, same) {
				problems = append(problems, Problem{Path: f.Path, Line: f.line(s.Start), Changed: true, Text: "the effect of the new value of " + name})
			}
		}
	}
	return problems
}
