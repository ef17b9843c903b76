package impact

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/sql"
)

// readers are the columns that are computed from a column, by its key, and the tables whose rows depend on it. The
// column "" is that of the rows of a table.
type readers map[string][]Reader

// readers returns who reads which column.
func (r *revision) readers() readers {
	to := make(readers)
	add := func(f *analyzed, s sql.Source, by Reader) {
		if s.Table != nil {
			k := key(r.resolve(f.nameOf(s.Table)), s.Column)
			to[k] = append(to[k], by)
		}
	}
	for _, t := range r.order {
		for _, w := range t.writes {
			f := w.file
			for i := range w.target.Outputs {
				o := &w.target.Outputs[i]
				by := Reader{Table: t.name, Column: cmp.Or(o.Name, "?"), Path: f.Path, Line: f.line(o.Expression.Start)}
				for _, s := range o.Sources {
					add(f, s, by)
				}
			}
			at := Reader{Table: t.name, Path: f.Path, Line: f.line(w.target.Statement.Start)}
			for _, s := range w.target.Dependencies {
				add(f, s, at)
			}
			scans := make(map[*sql.Table]int)
			for i := range w.target.Plan {
				if p := &w.target.Plan[i]; p.Op == sql.OpScan && p.Table != nil && scans[p.Table] == 0 {
					scans[p.Table] = f.line(p.Span.Start)
				}
			}
			for _, in := range w.target.Inputs {
				if in != w.target.Table {
					at.Line = cmp.Or(scans[in], f.line(w.target.Statement.Start))
					add(f, sql.Source{Table: in}, at)
				}
			}
		}
	}
	return to
}

// addReadersOfGone lists the readers of a table that is gone under its old name, of which their SQL may have more or fewer parts.
func (c *comparison) addReadersOfGone() {
	seen := map[string]bool{}
	for _, f := range c.new.files {
		for _, name := range f.inputs {
			if was := c.old.resolve(name); !seen[name] && was != name && c.new.tables[name] == nil && c.new.tables[c.new.resolve(was)] == nil {
				c.readers[key(was, "")] = append(c.readers[key(was, "")], c.readers[key(name, "")]...)
			}
			seen[name] = true
		}
	}
}

// follow sets what a change breaks, what it affects and how serious it is.
func (c *comparison) follow(change *Change) {
	change.Level = Changed
	var from []Reader // the first nodes that are affected
	followsRename := func(r Reader) bool { return change.To != "" && c.isPostgres(change) && c.isStoredView(r) }
	switch change.Kind {
	case TableAdded, ColumnAdded:
		change.Level = Harmless
		return
	case ColumnRequired: // it concerns only writers
		if len(change.Broken) > 0 {
			change.Level = Breaking
		}
		return
	case TableRenamed, TableRemoved:
		change.Broken = append(change.Broken, c.readers[key(cmp.Or(change.Was, change.Table), "")]...)
		change.Broken = slices.DeleteFunc(change.Broken, func(r Reader) bool {
			return c.isEarlierMigration(r, change) && c.ranBefore(r, change) || followsRename(r)
		})
		from = change.Broken
		if change.Kind == TableRenamed && c.hasStandIn(change.Was) {
			change.Broken, change.keepsName = nil, true
		}
	case ColumnRemoved, ColumnRenamed:
		change.Broken = append(change.Broken, c.readersOfLost(change.Table, change.Column)...)
		change.Broken = slices.DeleteFunc(change.Broken, func(r Reader) bool {
			return c.ranBefore(r, change) || c.makesItsOwn(r, change) || followsRename(r)
		})
		from = change.Broken
	case TypeChanged:
		from = c.readers[key(change.Table, change.Column)]
		for _, r := range from {
			if c.isPostgres(change) && c.isStoredView(r) && !c.isStoredView(Reader{Table: change.Table}) {
				change.Broken = append(change.Broken, r)
			}
		}
	case InsertMisfit:
		change.Level = Breaking
		fallthrough
	case RowsChanged, SettingChanged:
		from = c.readers[key(change.Table, "")]
	default:
		from = c.readers[key(change.Table, change.Column)]
	}
	if len(change.Broken) > 0 {
		change.Level = Breaking
	}
	change.Affected = c.downstream(from)
	for _, u := range c.new.Uses {
		table := change.Table
		if change.Kind == TableRenamed && u.Columns != nil { // others, such as dbt's exposures, follow a table by themselves
			table = change.Was
		}
		isDirect := c.reads(&u, table, change.Column)
		if isDirect || slices.ContainsFunc(change.Affected, func(a Affected) bool {
			return a.Rows && c.reads(&u, a.Table, "") || slices.ContainsFunc(a.Columns, func(column string) bool { return c.reads(&u, a.Table, column) })
		}) {
			change.Uses = append(change.Uses, u.Name)
		}
		if change.Removes() && isDirect {
			change.Level = Breaking // it may read what is gone
		}
	}
}

// hasStandIn reports whether a view or another table has taken the name of a renamed table, with all its columns.
func (c *comparison) hasStandIn(name string) bool {
	was, now := c.old.tables[c.old.resolve(name)], c.new.tables[c.new.resolve(name)]
	if was == nil || now == nil || was.open || !strings.EqualFold(was.name, now.name) {
		return false
	}
	isLacking := func(x column) bool {
		_, has := now.index[strings.ToLower(x.name)]
		return !has
	}
	isNew := func(w write) bool { return c.isAdded[w.target.Statement] && w.isView() }
	return (now.creator != was.creator || slices.ContainsFunc(now.writes, isNew)) &&
		len(was.columns) > 0 && !slices.ContainsFunc(was.columns, isLacking)
}

// reads reports whether a use may read a column of a table, or with an empty one any of it.
func (c *comparison) reads(u *Use, table, column string) bool {
	table, column = strings.ToLower(table), strings.ToLower(column)
	return slices.ContainsFunc(u.Tables, func(t string) bool {
		known, isKnown := u.Columns[t]
		if c.new.resolve(t) != table && (!isKnown || c.old.resolve(t) != table) {
			return false
		}
		return !isKnown || column == "" || slices.ContainsFunc(known, func(k string) bool { return k == "*" || k == column || strings.HasPrefix(k, column+".") })
	})
}

// downstream returns the tables that can be reached from some columns, the nearest first.
func (c *comparison) downstream(from []Reader) []Affected {
	var list []Affected
	position := make(map[string]int)
	seen := make(map[string]bool)
	queue := slices.Clone(from)
	for len(queue) > 0 {
		at := queue[0]
		queue = queue[1:]
		k := key(at.Table, at.Column)
		if t := c.new.tables[c.new.resolve(at.Table)]; seen[k] || t != nil && t.check {
			continue
		}
		seen[k] = true
		i, ok := position[at.Table]
		if !ok {
			i = len(list)
			position[at.Table] = i
			list = append(list, Affected{Table: at.Table})
		}
		if at.Column == "" {
			list[i].Rows = true
		} else {
			list[i].Columns = append(list[i].Columns, at.Column)
		}
		queue = append(queue, c.readers[k]...)
	}
	return list
}

// addContext adds the owners and uses of what the changes mention, and the problems of the analysis.
// repaired has the files whose old problems do not matter.
func (c *comparison) addContext(report *Report, repaired map[string]bool) {
	report.Owners = make(map[string][]string)
	own := func(name string) {
		for _, r := range []*revision{c.new, c.old} {
			if t := r.tables[r.resolve(name)]; t != nil && len(t.owners) > 0 {
				report.Owners[t.name] = t.owners
				return
			}
		}
	}
	used := make(map[string]bool)
	for i := range c.changes {
		own(c.changes[i].Table)
		for _, a := range c.changes[i].Affected {
			own(a.Table)
		}
		for _, u := range c.changes[i].Uses {
			used[u] = true
		}
	}
	for _, u := range c.new.Uses {
		if used[u.Name] {
			report.Uses = append(report.Uses, u)
		}
	}
	for _, f := range c.new.files {
		report.Problems = append(report.Problems, f.problemsSince(c.old)...)
	}
	for _, f := range c.old.files {
		if f.Step > 0 || repaired[f.Path] || slices.ContainsFunc(report.Problems, func(p Problem) bool { return p.Path == f.Path && p.Changed }) {
			continue
		}
		isDeletedModel := f.Table != "" && c.old.tables[c.old.resolve(f.Table)] != nil && len(c.new.byPath[f.Path]) == 0
		if isDeletedModel && c.new.tables[c.new.resolve(f.Table)] == nil { // all of its table is gone, whatever that had
			continue
		}
		for _, p := range f.problemsSince(c.new) {
			if p.Changed {
				p.Text = "before the change, " + p.Text
				report.Problems = append(report.Problems, p)
			}
		}
	}
	report.Problems = append(report.Problems, c.changedVariables()...)
	report.Problems = append(report.Problems, c.changedControl()...)
	report.Problems = append(report.Problems, c.hiddenDDL()...)
	for _, p := range c.new.rivals {
		p.Changed = c.hidesLoss(p)
		if p.Changed {
			report.Problems = append(report.Problems, p.Problem)
		} else {
			report.AddGap(p.Text)
		}
	}
}

// problemsSince returns what was not understood in a file. That has changed unless another revision has the same. A
// rollback does not run with the change.
func (f *analyzed) problemsSince(other *revision) []Problem {
	has := func(is func(x *analyzed) bool) bool { return slices.ContainsFunc(other.byPath[f.Path], is) }
	return f.problemsWhere(func(s *sql.Statement) bool {
		switch {
		case f.Step > 0:
			return !f.Same
		case f.Table == "" && f.isRollback():
			return false
		case s == nil:
			isNew := other.isOld && !has(func(x *analyzed) bool { return x.Problem == f.Problem })
			return !f.Same || isNew || f.Table != "" && !has(func(x *analyzed) bool { return x.SQL == f.SQL })
		}
		return !has(func(x *analyzed) bool {
			isSame := func(was *sql.Statement) bool { return was.In(x.SQL) == s.In(f.SQL) }
			return x.SQL == f.SQL || f.Table == "" && slices.ContainsFunc(x.Statements, isSame)
		})
	})
}

// problems returns what was not understood in a file.
func (f *analyzed) problems(changed bool) []Problem {
	return f.problemsWhere(func(*sql.Statement) bool { return changed })
}

// problemsWhere is problems with a function that tells if a statement has changed, or for nil the file as a whole.
func (f *analyzed) problemsWhere(hasChanged func(*sql.Statement) bool) (list []Problem) {
	if f.Problem != "" {
		changed := !f.IsProblemMinor && hasChanged(nil)
		list = append(list, Problem{Path: f.Path, Line: max(1, f.ProblemLine), Text: f.Problem, Changed: changed})
	}
	for _, s := range f.Statements {
		changed := len(s.Warnings) > 0 && hasChanged(s)
		for _, w := range s.Warnings {
			text := strings.Join(strings.Fields(w.In(f.SQL)), " ")
			if len(text) > 80 {
				text = strings.ToValidUTF8(text[:80], "") + " …"
			}
			list = append(list, Problem{Path: f.Path, Line: f.line(w.Start), Text: w.Reason + ": " + text, Changed: changed})
		}
	}
	return list
}
