package impact

import (
	"slices"
	"strings"

	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
)

// Compare returns the changes from one revision to another.
func Compare(before, after *Revision) *Report {
	before = followMoves(before, after)
	after = withoutCopiedHistories(before, after)
	databases := databasesOf(before, after)
	report := databases[0].compare(before, after)
	for _, d := range databases[1:] {
		report.merge(d.compare(before, after))
	}
	report.databases = databases
	report.count()
	report.Sort()
	return report
}

// compare returns the changes to one database.
func (d *database) compare(before, after *Revision) *Report {
	// Analyze both revisions. Each query is new to a database that has not been tried.
	before, after = d.only(before), d.only(after)
	e := editsBetween(before, after)
	for i := 0; d.isUntried && i < len(after.Files); i++ {
		if f := &after.Files[i]; !f.runsOnce() {
			e.files[f.Path] = true
		}
	}
	old := analyze(before, e, nil)
	c := comparison{changes: []Change{}, old: old, new: analyze(after, e, old), renamed: make(map[string]string), tableWas: make(map[string]*table)}
	c.readers, c.database = c.new.readers(), d
	c.addReadersOfGone()
	edited := c.editedFiles()
	c.models = slices.DeleteFunc(slices.Clone(c.new.files), func(f *analyzed) bool { return !f.Inserts })
	ofEdited := slices.Concat(c.problemsOfPrograms(edited), c.findUnknownNames(edited))
	replaces := c.replacedStatements()
	for _, r := range []*revision{c.old, c.new} { // from here on, checks are only readers
		r.order = slices.DeleteFunc(r.order, func(t *table) bool { return t.check })
		r.files = slices.DeleteFunc(r.files, func(f *analyzed) bool { return f.Check })
	}

	// Find the changes, and then what they break.
	c.compareTables()
	c.compareMigrations()
	c.compareSettings()
	c.addChangedValues()
	repaired := c.addRepairs()
	for i := range c.changes {
		c.follow(&c.changes[i])
	}
	c.findMissing(edited)
	c.findUnfilled(edited)
	suspect := slices.Concat(c.findFaults(), c.compareObjects(), c.refusals, ofEdited, c.findMisuses(edited))
	report := &Report{Changes: c.changes, Problems: suspect, revisions: []*revision{c.new}, replaces: replaces}
	c.addContext(report, repaired)
	c.addRoutineRisks(report)
	c.addTypeRisks(report)
	return report
}

// A comparison of two revisions.
type comparison struct {
	old, new *revision
	database *database
	changes  []Change
	// renamed maps a column of the new revision, as key returns it, to its name at the old one.
	renamed map[string]string
	// tableWas maps names of the new revision to tables of the old one. A table that was added is missing.
	tableWas map[string]*table
	readers  readers
	// isAdded has the statements of the new revision that their files did not have before.
	isAdded map[*sql.Statement]bool
	// vague has their DDL with names that are only known when it runs.
	vague []*operation
	// refusals has those of their DDL that do not fit the tables.
	refusals []Problem
	// models are the checks of the new revision that also insert rows.
	models []*analyzed
	// objects has the routines, triggers and other objects of the new revision, by their IDs.
	objects map[string]*object
	// definers are those of the table that is being compared.
	definers []*sql.Definer
}

// key identifies a column. The column of a whole table is "".
func key(table, column string) string {
	return strings.ToLower(table) + "\x00" + strings.ToLower(column)
}

// storedName returns the name of a column in definitions.
func storedName(table, column string) string { return strings.ToLower(table + "." + column) }

// oldDefiner returns the Definer for a write at the old revision.
func (c *comparison) oldDefiner(w write) *sql.Definer {
	return w.file.Definer(func(t *sql.Table, column string) string {
		if t == nil {
			return "?." + strings.ToLower(column)
		}
		return storedName(c.old.resolve(w.file.nameOf(t)), column)
	})
}

// newDefiner returns the Definer for a write at the new revision. It uses the old names of what was renamed.
func (c *comparison) newDefiner(w write) *sql.Definer {
	return w.file.Definer(func(t *sql.Table, column string) string {
		if t == nil {
			return c.lostName(w, column)
		}
		name := c.new.resolve(w.file.nameOf(t))
		if was, ok := c.renamed[key(name, column)]; ok {
			column = was
		}
		if was := c.tableWas[name]; was != nil {
			name = was.name
		}
		return storedName(name, column)
	})
}

// lostName returns the name of a column that none of the tables has that a statement reads, but that one of them had.
func (c *comparison) lostName(w write, column string) string {
	for _, in := range w.target.Inputs {
		name := c.new.resolve(w.file.nameOf(in))
		if was := c.tableWas[name]; was != nil && was.column(column) != nil && c.new.tables[name].column(column) == nil {
			return storedName(was.name, column)
		}
	}
	return "?." + strings.ToLower(column)
}

// compareTables finds the changes of all tables.
func (c *comparison) compareTables() {
	kept := make(map[*table]bool)
	for _, t := range c.new.order {
		name := c.old.resolve(t.name)
		isNamesake := c.new.tables[name] != nil && c.new.tables[name] != t // the old table is still there
		if was := c.old.tables[name]; was != nil && !isNamesake {
			c.tableWas[strings.ToLower(t.name)] = was
			kept[was] = true
		}
	}
	var gone []*table
	for _, t := range c.old.order {
		if !kept[t] && !t.isVariable() {
			gone = append(gone, t)
		}
	}
	for _, t := range c.new.order {
		name := strings.ToLower(t.name)
		was := c.tableWas[name]
		if was == nil && t.isVariable() {
			continue
		}
		if was == nil {
			if i := slices.IndexFunc(gone, func(o *table) bool { return c.sameTable(o, t) }); i >= 0 {
				was = gone[i]
				gone = slices.Delete(gone, i, i+1)
				c.tableWas[name] = was
				c.add(Change{Kind: TableRenamed, Table: t.name, Was: was.name, To: t.name, Inferred: true, Path: t.path, Line: t.line})
			} else {
				c.add(Change{Kind: TableAdded, Table: t.name, Path: t.path, Line: t.line})
				continue
			}
		}
		if was.declared && t.creator == "" && len(t.writes) > 0 && !slices.ContainsFunc(t.writes, func(w write) bool { return !w.file.Same }) {
			// Its DDL is gone, and the statements that fill it have stayed.
			change := Change{Kind: TableRemoved, Table: was.name, Path: was.path, Line: was.line}
			for _, w := range t.writes {
				change.Broken = append(change.Broken, Reader{Table: t.name, Path: w.file.Path, Line: w.file.line(w.target.Statement.Start)})
			}
			c.add(change)
			continue
		}
		c.compareTable(was, t)
	}
	for _, t := range gone {
		c.add(Change{Kind: TableRemoved, Table: t.name, Path: t.path, Line: t.line})
	}
}

// addChangedValues adds a change for each model whose code, which is no SQL, computes other values.
func (c *comparison) addChangedValues() {
	for _, f := range c.new.files {
		if f.ChangesValues {
			c.add(Change{Kind: RowsChanged, Table: f.Table, Now: "computed with other numbers", Path: f.Path, Line: 1})
		}
	}
}

func (c *comparison) add(change Change) {
	change.Was, change.Now = sql.Spell(change.Was, change.Now, c.definers...)
	c.changes = append(c.changes, change)
}

// sameTable reports whether a table that is gone and a new one have the same columns from the same sources.
func (c *comparison) sameTable(was, now *table) bool {
	if len(was.columns) != len(now.columns) || len(was.columns) == 0 || len(was.writes) != len(now.writes) {
		return false
	}
	for i := range was.columns {
		if have := now.column(was.columns[i].name); have == nil || have.typ != was.columns[i].typ {
			return false
		}
	}
	a, b := c.define(was, c.oldDefiner), c.define(now, c.newDefiner)
	for i := range was.columns {
		if a.columns[i].text != b.columns[now.index[columnKey(was.columns[i].name)]].text {
			return false
		}
	}
	return true
}

// unchanged reports whether a table has the same SQL and columns of the same names and types as before.
func (c *comparison) unchanged(was, now *table) bool {
	if len(was.columns) != len(now.columns) || len(was.writes) != len(now.writes) {
		return false
	}
	for i := range now.columns {
		if was.columns[i].name != now.columns[i].name || was.columns[i].typ != now.columns[i].typ {
			return false
		}
	}
	return sameSQL(was, now)
}

// sameSQL reports whether the statements that write a table have not changed.
func sameSQL(was, now *table) bool {
	return slices.EqualFunc(was.writes, now.writes, func(a, b write) bool {
		sameTables := slices.EqualFunc(a.target.Inputs, b.target.Inputs, func(x, y *sql.Table) bool { return x.String() == y.String() })
		return sameTables && a.target.Statement.In(a.file.SQL) == b.target.Statement.In(b.file.SQL)
	})
}

// compareTable finds the changes of the columns and rows of a table.
func (c *comparison) compareTable(was, now *table) {
	// The same INSERT has another effect if the columns that it reads or fills are in another order.
	filled := now.declared && len(now.writes) > 0
	// If only one revision of a model is understood, or each lacks something else, their difference says nothing.
	isModel := len(now.writes) > 0 && now.writes[0].file.Table != ""
	if was.unknown || now.unknown || isModel && now.problem != "" && now.problem != was.problem || !filled && c.unchanged(was, now) {
		return
	}
	c.definers = nil
	c.findMisfits(was, now)
	a, b := c.define(was, c.oldDefiner), c.define(now, c.newDefiner)
	through := ""
	passed := !filled && len(now.writes) > 0 && sameSQL(was, now)
	if passed {
		through = "SELECT *"
	} else if !filled && len(now.writes) > 0 && !slices.ContainsFunc(now.writes, func(w write) bool { return !w.file.Same }) {
		if through = "a macro or variable"; now.writes[0].file.Copies {
			through = "SELECT *"
		}
	}
	var removed, added []int
	for i := range was.columns {
		// A star over a table that is not known may still have the column.
		isGone := now.column(was.columns[i].name) == nil && (!now.open || was.open)
		neverExisted := was.declared && !was.open && !was.columns[i].declared // a statement was wrong to name it
		if isGone && !neverExisted {
			removed = append(removed, i)
		}
	}
	for j := range now.columns {
		i, ok := was.index[columnKey(now.columns[j].name)]
		if !ok {
			added = append(added, j)
			continue
		}
		if col := &now.columns[j]; filled && was.columns[i].declared && !col.declared { // only statements still name it
			path, line := now.placeOf(was, i)
			c.add(Change{Kind: ColumnRemoved, Table: now.name, Column: col.name, Path: path, Line: line, Broken: now.writers(col)})
		} else if !passed || a.columns[i].typ != b.columns[j].typ {
			c.compareColumn(now, &a.columns[i], &b.columns[j], through)
		}
	}
	removed, added = c.pairRenamed(now, a, b, removed, added, through)
	for _, i := range removed {
		col := &was.columns[i]
		path, line := now.placeOf(was, i)
		c.add(Change{Kind: ColumnRemoved, Table: now.name, Column: col.name, Was: a.columns[i].shown(), Path: path, Line: line, Through: through,
			Broken: now.refused[columnKey(col.name)]})
	}
	for _, j := range added {
		col := &now.columns[j]
		if filled && !col.declared && len(col.outputs) > 0 && !now.open && namesColumns(now.writes[col.outputs[0].write]) {
			isNew := func(w Reader) bool { return !c.old.fillsUndeclared(w.Path, was.name, col.name) }
			if slices.ContainsFunc(now.writers(col), isNew) {
				c.add(Change{Kind: InsertMisfit, Table: now.name, Column: col.name, Path: col.path, Line: col.line})
			}
			continue
		}
		c.add(Change{Kind: ColumnAdded, Table: now.name, Column: col.name, Now: b.columns[j].shown(), Path: col.path, Line: col.line, Through: through})
	}
	if !passed {
		c.compareRows(now, a, b, through)
	}
}

// placeOf returns where column i of an earlier version of the table was dropped, or else would be: at the column before it.
func (t *table) placeOf(was *table, i int) (path string, line int) {
	for _, c := range t.dropped {
		if strings.EqualFold(c.name, was.columns[i].name) {
			return c.path, c.line
		}
	}
	for i--; i >= 0; i-- {
		if c := t.column(was.columns[i].name); c != nil {
			return c.path, c.line
		}
	}
	return t.path, t.line
}

// compareColumn finds the change of a column that kept its name.
func (c *comparison) compareColumn(t *table, was, now *definedColumn, through string) {
	if was.typ == now.typ && (was.text == now.text || sameBranches(was.text, now.text)) {
		return
	}
	if was.typ != now.typ && was.value == now.value && c.new.isSameType(now.path, was.typ, now.typ) {
		return
	}
	change := Change{Table: t.name, Column: now.name, Path: now.path, Line: now.line, Through: through}
	c.describe(&change, was, now)
	c.add(change)
}

// sameBranches reports whether a column differs only in the number of branches of its UNION. That is a change of rows.
func sameBranches(was, now string) bool {
	a, b := strings.Split(was, sql.Union), strings.Split(now, sql.Union)
	if len(a) > len(b) {
		a, b = b, a
	}
	slices.Sort(b)
	return !slices.ContainsFunc(a, func(s string) bool {
		_, found := slices.BinarySearch(b, s)
		return !found
	})
}

// notWritten is shown in place of the expression of a column that no statement fills.
const notWritten = "(not written)"

// describe sets what is different between two versions of a column.
func (c *comparison) describe(change *Change, was, now *definedColumn) {
	if was.value == now.value && was.typ != now.typ && (len(was.defs) == 0) == (len(now.defs) == 0) {
		change.Kind, change.Was, change.Now = TypeChanged, was.typ, now.typ
		return
	}
	change.Kind = ExpressionChanged
	change.Was, change.Now = was.shown(), now.shown()
	if len(was.defs) == 0 {
		change.Was = notWritten
	} else if len(now.defs) == 0 {
		change.Now = notWritten
	}
	if len(was.defs) != 1 || len(now.defs) != 1 {
		return
	}
	x, y := &was.defs[0], &now.defs[0]
	inner, outer := sql.Difference(x.definer, y.definer, x.Definition, y.Definition)
	before, after := sourceText(x.file, inner.Expression), sourceText(y.file, outer.Expression)
	if before != "" && after != "" && before != after {
		change.Was, change.Now = before, after
	} else if inner.Text != outer.Text {
		change.Was, change.Now = inner.Text, outer.Text
	}
	if outer.Expression.End > 0 {
		change.Path, change.Line = y.file.Path, y.file.line(outer.Expression.Start)
	}
}

// sourceText returns a part of a file on one line.
func sourceText(f *analyzed, at syntax.Span) string {
	return strings.Join(strings.Fields(at.In(f.SQL)), " ")
}
