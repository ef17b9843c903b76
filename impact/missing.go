package impact

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/sql"
)

// An editedFile has new SQL. was has all that its path had before: a model comes with its hooks and checks.
type editedFile struct {
	*analyzed
	was []*analyzed
}

// editedFiles returns the files and the checks whose SQL is new.
func (c *comparison) editedFiles() (edited []editedFile) {
	old, checks := map[string][]*analyzed{}, map[string]bool{}
	for _, f := range c.old.files {
		if f.Check {
			checks[f.SQL+f.Problem] = true
		}
		if !f.Check || f.OfProgram {
			old[f.Path] = append(old[f.Path], f)
		}
	}
	for _, f := range c.new.files {
		isSame := f.Check && checks[f.SQL+f.Problem] || slices.ContainsFunc(old[f.Path], func(was *analyzed) bool { return !was.Check && was.SQL == f.SQL })
		if !isSame {
			edited = append(edited, editedFile{f, old[f.Path]})
		} else if c.database.isUntried && !f.Check && !f.isMigration {
			edited = append(edited, editedFile{analyzed: f})
		}
	}
	return edited
}

// problemsOfPrograms returns what was not understood in the new statements of programs, and the DDL that they have
// lost. Both revisions must still have their checks.
func (c *comparison) problemsOfPrograms(edited []editedFile) (problems []Problem) {
	for _, f := range edited {
		if f.OfProgram && !f.IsProblemMinor {
			problems = append(problems, f.problems(true)...)
		}
		if f.IsFragment {
			problems = append(problems, c.strayColumns(f.analyzed)...)
		}
	}
	for _, f := range c.old.files {
		stays := func(x *analyzed) bool { return x.SQL == f.SQL }
		isListed := func(p Problem) bool { return p.Path == f.Path }
		isDDL := f.OfProgram && f.Problem != "" && len(f.Targets) == 0
		if isDDL && !slices.ContainsFunc(c.new.files, stays) && !slices.ContainsFunc(problems, isListed) {
			text := "before the change, " + f.Problem
			problems = append(problems, Problem{Path: f.Path, Line: f.ProblemLine, Text: text, Changed: true})
		}
	}
	return problems
}

// strayColumns returns a problem for each column in a part of a statement that no table of the repository has.
func (c *comparison) strayColumns(f *analyzed) (problems []Problem) {
	for _, target := range f.Targets {
		sources := slices.Clone(target.Dependencies)
		for _, o := range target.Outputs {
			sources = append(sources, o.Sources...)
		}
		for _, s := range sources {
			has := func(t *table) bool { return !t.check && t.column(s.Column) != nil }
			isColumn := checkedColumn.MatchString(s.Column) && !implicitColumn.MatchString(s.Column)
			if isColumn && !slices.ContainsFunc(c.new.order, has) {
				text := "a part of a statement names " + s.Column + ", which no table has"
				problems = append(problems, Problem{Path: f.Path, Line: f.line(0), Text: text, Changed: true})
			}
		}
	}
	return slices.Compact(problems)
}

// checkedColumn matches the names that a check can only mean as a column: no path, template or pseudocolumn.
var checkedColumn = regexp.MustCompile(`^\pL[\pL\d_]*$`)

// meansColumn reports whether a name can only be that of a column which a table has to define.
func (f *analyzed) meansColumn(u *sql.Unresolved) bool {
	name := u.Name
	if f.OfProgram && u.Table != nil { // its qualifier is that table
		name = lastPart(name)
	}
	return !implicitColumn.MatchString(u.Name) && (!f.Check || checkedColumn.MatchString(name))
}

// findMissing finds columns that SQL reads since it was changed, but that do not exist. Those that are gone since then are in Broken.
func (c *comparison) findMissing(edited []editedFile) {
	for _, f := range edited {
		// A step may use a column that code which was not understood has added.
		if f.Problem != "" || f.hasUnknownColumns() || f.Step > 0 {
			continue
		}
		for i := range f.Unresolved {
			u := &f.Unresolved[i]
			isOld := slices.ContainsFunc(f.was, func(was *analyzed) bool {
				return slices.ContainsFunc(was.Unresolved, func(x sql.Unresolved) bool { return x.Name == u.Name })
			})
			if u.IsMissing() && !isOld && f.meansColumn(u) {
				c.addMissing(f.analyzed, u)
			}
		}
		if f.OfProgram {
			c.addWrites(f.analyzed)
		} else if !f.isMigration {
			c.addUndeclared(f.analyzed)
		}
	}
}

// addUndeclared adds the columns that a new statement of a script fills or has in ON CONFLICT, although the DDL of
// their table lacks them, unless another change says so.
func (c *comparison) addUndeclared(f *analyzed) {
	for _, target := range f.Targets {
		t := c.new.tables[c.new.resolve(f.nameOf(target.Table))]
		isDeclared := t != nil && t.declared && !t.open
		if !isDeclared || !c.isAdded[target.Statement] && !c.database.isUntried {
			continue
		}
		var names []string
		for _, o := range target.Outputs {
			names = append(names, o.Name)
		}
		for _, u := range f.namesIn(target.Statement).Upserts {
			if u.Table == lastPart(strings.ToLower(t.name)) {
				names = append(names, u.Columns...)
			}
		}
		for _, name := range names {
			isExplained := slices.ContainsFunc(c.changes, func(x Change) bool {
				return x.Level == Breaking && strings.EqualFold(x.Column, name)
			})
			isUndeclared := t.column(name) == nil || !t.column(name).declared
			change, isNamed := undeclaredIn(write{f, target}, t.name, name)
			isOld := isExplained || c.old.fillsUndeclared(f.Path, t.name, name)
			if isUndeclared && !isOld && isNamed {
				c.changes = slices.DeleteFunc(c.changes, func(x Change) bool {
					return x.Kind == ColumnAdded && key(x.Table, x.Column) == key(t.name, name)
				})
				c.add(change)
			}
		}
	}
}

// fillsUndeclared reports whether a file fills a column that the DDL of its table lacks.
func (r *revision) fillsUndeclared(file, table, column string) bool {
	t := r.tables[r.resolve(table)]
	isDeclared := t != nil && t.declared && !t.open
	if !isDeclared || t.column(column) != nil && t.column(column).declared {
		return false
	}
	return slices.ContainsFunc(r.byPath[file], func(f *analyzed) bool {
		return slices.ContainsFunc(f.Targets, func(target *sql.Target) bool {
			return r.resolve(f.nameOf(target.Table)) == r.resolve(table) && write{f, target}.fills(column)
		})
	})
}

// addWrites adds the rows that a new statement of a program writes, and the columns that their table does not have.
func (c *comparison) addWrites(f *analyzed) {
	for _, target := range f.Targets {
		if target.Table.Kind == sql.QueryTable {
			continue
		}
		name, line := c.new.resolve(f.nameOf(target.Table)), f.line(target.Statement.Start)
		how := "written by " + target.Statement.Verb
		c.add(Change{Kind: RowsChanged, Level: Changed, Table: name, Now: how, Path: f.Path, Line: line})
		t := c.new.tables[name]
		if t == nil || !t.declared || t.open {
			continue
		}
		for _, o := range target.Outputs {
			if change, isNamed := undeclaredIn(write{f, target}, t.name, o.Name); isNamed && t.column(o.Name) == nil {
				c.add(change)
			}
		}
	}
}

// addMissing adds the change for a missing column, unless another change explains it or a table may have it after all.
func (c *comparison) addMissing(f *analyzed, u *sql.Unresolved) {
	line := f.line(u.Start)
	isExplained := slices.ContainsFunc(c.changes, func(c Change) bool {
		return strings.EqualFold(c.Column, u.Name[strings.LastIndexByte(u.Name, '.')+1:]) &&
			slices.ContainsFunc(c.Broken, func(r Reader) bool { return r.Path == f.Path && r.Line == line })
	})
	i := slices.IndexFunc(f.Targets, func(t *sql.Target) bool { return t.Statement.Start <= u.Start && u.End <= t.Statement.End })
	if isExplained || i < 0 || len(f.Targets[i].Statement.Warnings) > 0 { // what was skipped may define the name
		return
	}
	inScope := f.Targets[i].Inputs
	if mode := f.Targets[i].Mode; mode == "UPDATE" || mode == "DELETE" || mode == "MERGE" {
		inScope = append(slices.Clip(inScope), f.Targets[i].Table)
	}
	mayExist := c.new.Options.Catalog == nil && slices.ContainsFunc(inScope, func(in *sql.Table) bool {
		t := c.new.tables[c.new.resolve(f.nameOf(in))]
		return t != nil && t.isOnlyFilled()
	})
	if !mayExist && !c.addsUnderOtherName(f, u, inScope) {
		c.add(Change{Kind: ColumnMissing, Level: Breaking, Table: f.targetName(f.Targets[i]), Column: u.Name, Path: f.Path, Line: line})
	}
}

// addsUnderOtherName reports whether a file adds a missing column to its table, but spells the table differently there,
// as in public.loans and loans. The analysis of the file takes these for two tables.
func (c *comparison) addsUnderOtherName(f *analyzed, u *sql.Unresolved, inScope []*sql.Table) bool {
	if u.Table != nil {
		inScope = []*sql.Table{u.Table}
	}
	column := u.Name[strings.LastIndexByte(u.Name, '.')+1:]
	isColumn := func(added sql.SchemaColumn) bool { return strings.EqualFold(added.Name, column) }
	return slices.ContainsFunc(f.Changes, func(x sql.Change) bool {
		adds := (x.Verb == "ADD COLUMN" || x.Verb == "RENAME COLUMN") && slices.ContainsFunc(x.Columns, isColumn)
		return adds && slices.ContainsFunc(inScope, func(t *sql.Table) bool {
			return t != x.Table && c.new.resolve(f.nameOf(t)) == c.new.resolve(f.nameOf(x.Table))
		})
	})
}
