package impact

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
)

// runsOnce reports whether a file is a migration by its step, its name or the marks of a tool.
func (f *File) runsOnce() bool {
	if f.Step > 0 || f.Table != "" {
		return f.Step > 0
	}
	if f.OfMigration {
		return true
	}
	name := strings.ToLower(f.Path)
	base := path.Base(name)
	if path.Ext(base) != ".sql" {
		return false
	}
	isFlyway := strings.HasPrefix(base, "v") && strings.Contains(base, "__")
	if series(f.Path) != "" && (isFlyway || containsAny(name, "migrat", ".up.sql", "/up.sql", "drizzle/", ".do.")) {
		return true
	}
	const head = 1000 // the marks are at the top, after some comments at most
	start := strings.ToLower(f.SQL[:min(len(f.SQL), head)])
	return containsAny(start, "+goose up", "+migrate up", "migrate:up")
}

// isNumbered reports whether a file is a migration whose name says when it runs.
func (f *File) isNumbered() bool {
	isInSeries := f.Step == 0 && series(f.Path) != ""
	return isInSeries && f.runsOnce() && !f.isRollback()
}

func (r *revision) isMigration(file string) bool {
	return slices.ContainsFunc(r.byPath[file], func(f *analyzed) bool { return f.isMigration })
}

// isRollback reports whether the path of a file is that of a script which takes a migration back.
func (f *File) isRollback() bool {
	name := "/" + strings.ToLower(f.Path)
	return f.Step == 0 && slices.ContainsFunc([]string{"down", "rollback", "revert", "undo"}, func(word string) bool {
		return containsAny(name, "/"+word+"/", "."+word+".", "/"+word+".sql")
	})
}

// hasRun reports whether a file is a step that both revisions have.
func (f *analyzed) hasRun() bool { return f.Step > 0 && f.Same }

// HasRun reports whether a file is a migration, or the rollback of one, that the change leaves as it is.
func (r *Report) HasRun(file string) bool {
	isSpent := func(f *analyzed) bool { return f.Step == 0 && (f.isMigration || f.isRollback()) }
	return slices.ContainsFunc(r.revisions, func(rev *revision) bool {
		return !rev.edits.files[file] && slices.ContainsFunc(rev.byPath[file], isSpent)
	})
}

// isEdited reports whether a file may have statements that only its own revision runs.
func (c *comparison) isEdited(f *analyzed) bool {
	if f.Table != "" || f.hasRun() {
		return false
	}
	return c.new.edits.files[f.Path] && !f.isRollback()
}

// newOperations sets isAdded and vague, and returns the DDL of the statements that the change adds.
func (c *comparison) newOperations() (list []*operation) {
	text := func(f *analyzed, s *sql.Statement) string {
		return f.Path + "\x00" + columnKey(syntax.Flat(f.SQL, f.Script.Dialect, s.Span, nil))
	}
	old := map[string]int{}
	for _, f := range c.old.files {
		for i := 0; i < len(f.Statements) && c.isEdited(f); i++ {
			old[text(f, f.Statements[i])]++
		}
	}
	c.isAdded = map[*sql.Statement]bool{}
	for _, f := range c.new.sequence {
		if !c.isEdited(f) {
			continue
		}
		for _, s := range f.Statements {
			key := text(f, s)
			c.isAdded[s] = old[key] <= 0
			old[key]--
		}
		for _, o := range f.operations(f.isMigration) {
			switch {
			case !c.isAdded[o.Statement] || o.dropsNameless("CONSTRAINT"):
			case o.isVague():
				c.vague = append(c.vague, o)
			case f.isMigration || c.isSchemaChange(o):
				list = append(list, o)
			}
		}
	}
	return list
}

// isSchemaChange reports whether an operation of an ordinary script is meant to last. Scripts that load data also
// create, swap and drop tables on every run.
func (c *comparison) isSchemaChange(o *operation) bool {
	f, name := o.at.file, c.new.resolve(o.table)
	switch o.Verb {
	case "CREATE", "LIKE":
		return false
	case "DROP", "RENAME":
		creates := func(other *analyzed) bool { return other != f && slices.Contains(other.created, name) }
		hasCreate := slices.ContainsFunc(f.Changes, func(x sql.Change) bool { return x.Verb == "CREATE" })
		isKnown := slices.ContainsFunc(c.new.files, creates) || slices.ContainsFunc(c.old.files, creates)
		return len(f.Targets) == 0 && !hasCreate && !isKnown
	}
	return !slices.Contains(f.created, name)
}

// compareMigrations adds the changes that new DDL statements make. They replace those that were inferred for the
// same names from the tables of both revisions, since a statement says what it does.
func (c *comparison) compareMigrations() {
	added := c.newOperations()
	if len(added) > 0 {
		// Replay the history.
		p := newReplay(c.new)
		paths, repeatsHistory := map[string]bool{}, false
		for _, f := range c.new.files {
			paths[f.Path] = true
		}
		for _, f := range c.old.sequence {
			repeatsHistory = repeatsHistory || f.isMigration && !paths[f.Path] // as when migrations are squashed
			if f.isRollback() {
				continue
			}
			for _, o := range f.operations(false) {
				p.apply(o)
			}
		}

		// Apply the new statements, and take their net effect.
		p.beginChange(repeatsHistory)
		p.existing = c.existing
		for _, o := range added {
			p.apply(o)
		}
		o := p.changes()
		c.replaceInferred(o)
		c.changes = append(c.changes, slices.DeleteFunc(o.lost, c.isRefilled)...)
		c.mergeNewRequired()
		if !repeatsHistory {
			c.findRefusals(added)
		}
	}
	c.explainWrites()
}

// existing returns a table as the database has it, or nil.
func (c *comparison) existing(name string) *Table {
	if c.new.Existing != nil {
		if t := c.new.Existing(name); t != nil {
			return t
		}
	}
	if catalog := c.new.Options.Catalog; catalog != nil {
		if columns, ok := catalog.Columns(strings.Split(name, ".")); ok {
			return &Table{Name: name, Columns: columns}
		}
	}
	return nil
}

// structural are the kinds of changes that DDL decides.
var structural = []Kind{TableAdded, TableRemoved, TableRenamed, ColumnAdded, ColumnRemoved, ColumnRenamed, TypeChanged}

// replaceInferred merges the result of a replay into the changes.
func (c *comparison) replaceInferred(o *outcome) {
	identity := func(x *Change) string { return string(x.Kind) + key(c.new.resolve(x.Table), x.Column+"\x00"+x.To) }
	stated := map[string]*Change{}
	for i := range o.changes {
		x := &o.changes[i]
		stated[identity(x)] = x
		if x.Removes() {
			x.Broken = c.writersOf(x)
		} else if x.Kind == ColumnRequired && !o.defaulted[key(x.Table, x.Column)] {
			x.Broken = c.insertsWithout(x)
		}
	}
	c.changes = slices.DeleteFunc(c.changes, func(x Change) bool {
		if same := stated[identity(&x)]; same != nil {
			same.Inferred, same.Was, same.Now = x.Inferred, cmp.Or(x.Was, same.Was), cmp.Or(x.Now, same.Now)
			return true
		}
		table := c.new.resolve(x.Table)
		if x.Kind == TableAdded && o.altered[table] {
			return true
		}
		isDecided := o.decided[key(table, x.Column)] || x.Kind == ColumnRenamed && o.decided[key(table, x.To)]
		return isDecided && slices.Contains(structural, x.Kind)
	})
	c.changes = append(c.changes, o.changes...)
}

// isRefilled reports whether a change is the loss of a table's rows, and a new statement inserts rows again, as
// migrations do that rebuild a table from a copy.
func (c *comparison) isRefilled(x Change) (found bool) {
	c.eachWrite(x.Table, func(w write, _ Reader) {
		found = found || c.isAdded[w.target.Statement] && len(w.target.Inputs) > 0
	})
	return found && x.Kind == RowsChanged
}

// mergeNewRequired makes one change of the two for a new column that requires a value. Its addition is not harmless.
func (c *comparison) mergeNewRequired() {
	identity := func(x *Change) string { return key(c.new.resolve(x.Table), x.Column) }
	required := map[string]*Change{}
	for i := range c.changes {
		if x := &c.changes[i]; x.Kind == ColumnRequired {
			required[identity(x)] = x
		}
	}
	merged := map[string]bool{}
	for i := range c.changes {
		x := &c.changes[i]
		if same := required[identity(x)]; same != nil && x.Kind == ColumnAdded {
			same.New, same.Now, merged[identity(x)] = true, x.Now, true
		}
	}
	c.changes = slices.DeleteFunc(c.changes, func(x Change) bool {
		return x.Kind == ColumnAdded && merged[identity(&x)]
	})
}

// eachWrite calls visit for the statements that write a table at the new revision.
func (c *comparison) eachWrite(table string, visit func(w write, at Reader)) {
	name := c.new.resolve(table)
	for _, f := range c.new.files {
		for _, t := range f.Targets {
			if t.Table.Kind != sql.QueryTable && c.new.resolve(f.nameOf(t.Table)) == name {
				visit(write{f, t}, Reader{Table: table, Path: f.Path, Line: f.line(t.Statement.Start)})
			}
		}
	}
}

func (w write) fills(column string) bool {
	return slices.ContainsFunc(w.target.Outputs, func(o sql.Output) bool { return strings.EqualFold(o.Name, column) })
}

// writersOf returns the statements outside of migrations that still write what a change removes.
func (c *comparison) writersOf(change *Change) (list []Reader) {
	table := change.Table
	if change.Kind == TableRenamed {
		table = change.Was
	}
	c.eachWrite(table, func(w write, at Reader) {
		if !w.file.isMigration && (change.Column == "" || w.fills(change.Column)) {
			at.Column = change.Column
			list = append(list, at)
		}
	})
	return list
}

// insertsWithout returns the statements outside of migrations that insert rows without the column of a change.
func (c *comparison) insertsWithout(change *Change) (list []Reader) {
	isColumn := func(n syntax.Name) bool {
		return len(n.Parts) > 0 && strings.EqualFold(n.Parts[len(n.Parts)-1].Text, change.Column)
	}
	omits := func(columns []syntax.Name) bool { return len(columns) > 0 && !slices.ContainsFunc(columns, isColumn) }
	c.eachWrite(change.Table, func(w write, at Reader) {
		fails := false
		switch body := w.target.Statement.Tree.Body.(type) {
		case *syntax.Insert:
			fails = omits(body.Columns) && !w.fills(change.Column)
		case *syntax.Merge:
			fails = slices.ContainsFunc(body.Actions, func(a syntax.MergeAction) bool { return omits(a.Columns) })
		}
		if fails && !w.file.isMigration {
			list = append(list, at)
		}
	})
	for _, f := range c.models {
		fills := func(t *sql.Target) bool { return write{f, t}.fills(change.Column) }
		if slices.Contains(f.inputs, c.new.resolve(change.Table)) && !slices.ContainsFunc(f.Targets, fills) {
			list = append(list, Reader{Table: change.Table, Path: f.Path, Line: f.line(0)})
		}
	}
	return list
}

// versionTables are those in which tools record the migrations that have run.
var versionTables = []string{
	"alembic_version", "django_migrations", "schema_migrations", "__efmigrationshistory", "databasechangelog",
	"databasechangeloglock", "flyway_schema_history", "doctrine_migration_versions", "knex_migrations",
}

// explainWrites corrects the changes for tables that only migrations write and that no file creates. These are not new.
func (c *comparison) explainWrites() {
	isOfScript := func(w write) bool { return !w.file.isMigration }
	for i := range c.changes {
		x := &c.changes[i]
		t := c.new.tables[c.new.resolve(x.Table)]
		if x.Kind != TableAdded || t == nil {
			continue
		}
		if t.isOnlyFilled() && !slices.ContainsFunc(t.writes, isOfScript) {
			x.Kind, x.Now = RowsChanged, "written by "+cmp.Or(t.writes[0].target.Statement.Verb, "a migration")
		}
	}
	c.changes = slices.DeleteFunc(c.changes, func(x Change) bool {
		isStep := slices.ContainsFunc(c.new.byPath[x.Path], func(f *analyzed) bool { return f.Step > 0 })
		return isStep && slices.Contains(versionTables, strings.ToLower(lastPart(x.Table)))
	})
}
