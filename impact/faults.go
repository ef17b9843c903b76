package impact

import (
	"maps"
	"slices"
	"strings"

	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// findFaults finds the changed files that can no longer be built, whatever their columns are. It returns what only suggests that.
func (c *comparison) findFaults() (problems []Problem) {
	old := make(map[[2]string]*analyzed, len(c.old.files))
	for _, f := range c.old.files {
		old[[2]string{f.Path, f.Table}] = f
	}
	schemas := map[string]bool{} // those in which models have their tables
	for _, f := range c.new.files {
		if f.Table != "" {
			schemas[schemaOf(f.Table)] = true
		}
	}
	unmade := map[string][]string{} // by path, since a loop in a template makes many models of one file
	for _, f := range c.new.files {
		if f.Step > 0 {
			continue
		}
		was, existed := old[[2]string{f.Path, f.Table}]
		if !existed {
			was = &analyzed{File: &File{}, Analysis: &sql.Analysis{}}
		}
		fault := func(reason string) {
			if !c.isBroken(f) {
				c.add(Change{Kind: Invalid, Level: Breaking, Table: f.name(), Now: reason, Path: f.Path, Line: 1})
			}
		}
		if f.Fault != "" && f.Fault != was.Fault {
			fault(f.Fault)
		}
		if c.new.knowsColumns(f) && (!existed || c.old.knowsColumns(was)) {
			if f.SQL != was.SQL {
				if reason := f.groupingFault(); reason != "" && (!existed || was.groupingFault() == "") {
					fault(reason)
				}
			}
			if len(f.UnevenSetOps) > len(was.UnevenSetOps) {
				fault("the branches of a set operation have different numbers of columns")
			}
			if extra := c.new.beyondContract(f); extra != "" && c.old.beyondContract(was) == "" {
				fault("its contract lacks the column " + extra)
			}
		}
		if f.SQL == was.SQL && !f.isMigration {
			if name := f.newlyAmbiguous(was); name != "" {
				fault("several of its tables now have the column " + name)
			}
		}
		if f.Problem != "" || f.SQL == was.SQL {
			continue
		}

		for _, in := range f.Inputs {
			name := c.new.resolve(f.nameOf(in))
			if in.Kind != sql.BaseTable || c.new.tables[name] != nil || c.new.Names[name] != "" || c.old.isRead(name) || c.old.tables[name] != nil {
				continue
			}
			if len(in.Parts) == 1 && existed && was.definesCTE(name) {
				fault("it reads " + name + ", which is no longer a CTE")
			} else if schema := schemaOf(name); schema != "" && schemas[schema] {
				unmade[f.Path] = append(unmade[f.Path], name)
			} else if len(in.Parts) == 1 && c.old.readsOnlyMigrated(was) && !isOfSystem(name) {
				text := "it reads " + name + ", which no migration creates"
				problems = append(problems, Problem{Path: f.Path, Line: 1, Changed: true, Text: text})
			}
		}
		for _, u := range f.Unresolved {
			isOld := slices.ContainsFunc(was.Unresolved, func(x sql.Unresolved) bool { return x.Name == u.Name })
			if !isOld && f.isUnclear(&u) {
				problems = append(problems, Problem{Path: f.Path, Line: f.line(u.Start), Changed: true, Text: u.Name + ": " + u.Reason})
			}
		}
	}
	for _, path := range slices.Sorted(maps.Keys(unmade)) {
		names := slices.Compact(slices.Sorted(slices.Values(unmade[path])))
		what := names[0]
		if len(names) > 1 {
			what += " and " + plural(len(names)-1, "other table", "other tables")
		}
		problems = append(problems, Problem{Path: path, Line: 1, Changed: true, Text: "it reads " + what + ", which no model in that schema builds"})
	}
	return problems
}

// newlyAmbiguous returns a column that a file names without its table, and that only one of them had before.
func (f *analyzed) newlyAmbiguous(was *analyzed) string {
	for _, u := range f.Unresolved {
		isOld := slices.ContainsFunc(was.Unresolved, func(x sql.Unresolved) bool { return x.Span == u.Span })
		if u.Detail.Code() == problem.ColumnAmbiguous && !isOld {
			return u.Name
		}
	}
	return ""
}

// isUnclear reports whether a name fits several tables, or has a qualifier that fits none. In a routine, and anywhere
// in Oracle, that may be a record or a package.
func (f *analyzed) isUnclear(u *sql.Unresolved) bool {
	if u.Detail.Code() == problem.QualifierNotInScope {
		return f.Script.Dialect.Name != "oracle" && !isWithin(u.Start, f.routineSpans()) && len(f.MissingMacros) == 0
	}
	return u.Detail.Code() == problem.ColumnAmbiguous
}

// readsOnlyMigrated reports whether a file reads tables, and migrations create all of them.
func (r *revision) readsOnlyMigrated(f *analyzed) bool {
	isOther := func(table string) bool {
		creates := func(x *analyzed) bool { return x.isMigration && slices.Contains(x.created, table) }
		return !isOfSystem(table) && !slices.ContainsFunc(r.files, creates)
	}
	return len(f.inputs) > 0 && !slices.ContainsFunc(f.inputs, isOther)
}

// isOfSystem reports whether a table belongs to the database itself, or has a name that is not known.
func isOfSystem(table string) bool {
	return table == "dual" || containsAny("."+table, ".pg_", ".sqlite_", ".information_schema.", ".sys", "${", inFile)
}

// knowsColumns reports whether a file was understood, and the stars in it were expanded from whole schemas, if at all.
func (r *revision) knowsColumns(f *analyzed) bool {
	return len(f.problems(false))+len(f.MissingMacros) == 0 &&
		!slices.ContainsFunc(f.inputs, func(in string) bool { return r.tables[in] != nil && r.tables[in].isOnlyFilled() })
}

// beyondContract returns a column of a model that its contract lacks, or an empty string.
func (r *revision) beyondContract(f *analyzed) string {
	t := r.tables[r.resolve(f.Table)]
	if t == nil || len(f.Contract) == 0 {
		return ""
	}
	for _, c := range t.columns {
		if !slices.ContainsFunc(f.Contract, func(name string) bool { return strings.EqualFold(name, c.name) }) {
			return c.name
		}
	}
	return ""
}

// name returns that of the table which a file makes, or else its path.
func (f *analyzed) name() string {
	if f.Table != "" {
		return f.Table
	} else if len(f.Targets) > 0 {
		return f.targetName(f.Targets[len(f.Targets)-1])
	}
	return f.Path
}

// isBroken reports whether a change lists a file as reading what is gone.
func (c *comparison) isBroken(f *analyzed) bool {
	return slices.ContainsFunc(c.changes, func(change Change) bool {
		return slices.ContainsFunc(change.Broken, func(r Reader) bool { return r.Path == f.Path })
	})
}

func (r *revision) isRead(table string) bool {
	return slices.ContainsFunc(r.files, func(f *analyzed) bool { return slices.Contains(f.inputs, table) })
}

// schemaOf returns the part of a name before the last, in lower case.
func schemaOf(table string) string {
	if parts := strings.Split(strings.ToLower(table), "."); len(parts) > 1 {
		return parts[len(parts)-2]
	}
	return ""
}

func (f *analyzed) definesCTE(name string) (found bool) {
	for _, s := range f.Script.Statements {
		syntax.Inspect(s, func(n syntax.Node) bool {
			cte, ok := n.(*syntax.CTE)
			found = found || ok && strings.EqualFold(cte.Name.Text, name)
			return !found
		})
	}
	return found
}
