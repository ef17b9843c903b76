package impact

// Routines, triggers, types, indexes and schemas are no tables, so the comparison of tables does not see them. This
// file follows them by the names in statements.

import (
	"maps"
	"slices"
	"strings"

	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
)

// An object is a statement that creates, drops or renames one. The value of an enum counts as an object.
type object struct {
	*syntax.ObjectEdit
	kind, name string
	isRemoved  bool
	at         sourceLine
	statement  *sql.Statement
	// isConstraint is set for the index of a key, whose statement is about a table.
	isConstraint bool
}

// objects returns the statements of a revision that concern objects, in the order in which they run.
func (r *revision) objects() (list []*object) {
	for _, f := range r.sequence {
		if f.Table != "" || f.isRollback() {
			continue
		}
		for _, s := range f.Statements {
			list = append(list, f.keyObjects(s)...)
			e := f.Script.ObjectOf(s.Tree)
			if e == nil {
				continue
			}
			add := func(kind, name string, isRemoved bool) {
				list = append(list, &object{e, kind, name, isRemoved, sourceLine{f, f.line(s.Start)}, s, false})
			}
			for _, name := range e.Names {
				switch {
				case e.Verb != "ALTER":
					add(e.Kind, name, e.Verb == "DROP")
				case e.NewName != "":
					add(e.Kind, name, true)
					add(e.Kind, e.NewName, false)
				case e.OldValue != "":
					add("value", "'"+e.OldValue+"'", true)
				}
			}
		}
	}
	return list
}

// namesIn returns the names in a statement of the file. The result is cached, and must not be modified.
func (f *analyzed) namesIn(s *sql.Statement) *syntax.NameUses {
	if f.names[s] == nil {
		if f.names == nil {
			f.names = map[*sql.Statement]*syntax.NameUses{}
		}
		f.names[s] = f.Script.NamesIn(s.Span)
	}
	return f.names[s]
}

func (o *object) names() *syntax.NameUses { return o.at.file.namesIn(o.statement) }

// id identifies the object of a statement. Triggers on several tables may have the same name.
func (o *object) id() string {
	if o.kind == "trigger" {
		return o.kind + " " + o.name + " " + o.table()
	}
	return o.kind + " " + o.name
}

func (o *object) isRenamed() bool { return o.Verb == "ALTER" }

// table returns the last part of the name of the table of a trigger or an index, or an empty string.
func (o *object) table() string {
	if o.Table == nil {
		return ""
	}
	return lastPart(strings.ToLower(dotted(o.Table.Name)))
}

// existingObjects returns the last definitions of the objects that exist after some statements, by their IDs. An
// ordinary script may run at any time, so what it creates exists.
func existingObjects(statements []*object) map[string]*object {
	existing := map[string]*object{}
	for _, o := range statements {
		last := existing[o.id()]
		isScripted := last != nil && !last.at.file.isMigration
		switch {
		case !o.isRemoved:
			existing[o.id()] = o
		case isScripted:
		case o.kind == "function" && o.Cascade:
			callsIt := func(_ string, x *object) bool { return x.kind == "trigger" && o.usedIn(x.names()) }
			maps.DeleteFunc(existing, callsIt)
			fallthrough
		default:
			delete(existing, o.id())
		}
	}
	return existing
}

// isKey reports whether an object is a unique index of a table on some columns, in any order.
func (o *object) isKey(table string, columns []string) bool {
	sorted := func(list []string) []string { return slices.Sorted(slices.Values(list)) }
	hasColumns := len(columns) > 0 && slices.Equal(sorted(o.Columns), sorted(columns))
	return o.Unique && o.table() == table && hasColumns
}

// isReplacedIndex reports whether another index has the key of one.
func (c *comparison) isReplacedIndex(o *object) bool {
	for _, x := range c.objects {
		if x.isKey(o.table(), o.Columns) {
			return true
		}
	}
	return false
}

// rolesByKind say how a statement names an object that it uses.
var rolesByKind = map[string]syntax.Role{
	"function": syntax.RoleCalled, "procedure": syntax.RoleRun, "sequence": syntax.RoleAny, "type": syntax.RoleType,
	"domain": syntax.RoleType, "schema": syntax.RoleQualifier, "value": syntax.RoleString,
}

// usedIn reports whether a statement with some names uses an object.
func (o *object) usedIn(names *syntax.NameUses) bool {
	if o.kind == "index" { // ON CONFLICT needs a unique one on its columns
		return slices.ContainsFunc(names.Upserts, func(u syntax.Upsert) bool { return o.isKey(u.Table, u.Columns) })
	}
	return names.Roles[strings.Trim(o.name, "'")]&rolesByKind[o.kind] != 0
}

// compareObjects adds what breaks because an object is gone, and the triggers that need what a change removes. It
// returns the statements that remove objects together with unknown tables or columns, or that remove them again.
func (c *comparison) compareObjects() (problems []Problem) {
	statements := c.new.objects()
	c.objects = existingObjects(statements)
	maps.DeleteFunc(c.objects, func(_ string, o *object) bool {
		return o.kind == "trigger" && len(c.new.byLast[o.table()]) > 0 && c.new.tables[c.new.resolve(o.table())] == nil
	})
	gone := existingObjects(c.old.objects())
	for i, o := range statements {
		if !o.isRemoved || !c.isAdded[o.statement] {
			continue
		}
		report := func(text string) {
			problems = append(problems, Problem{Path: o.at.file.Path, Line: o.at.line, Text: text, Changed: true})
		}
		if o.repeatsRemoval(statements[:i]) {
			report("an earlier migration has removed the " + o.kind + " " + o.name)
		}
		if c.objects[o.id()] != nil && !o.isOnlyDescribed(statements[i+1:]) {
			continue
		}
		delete(c.objects, o.id())
		if o.kind != "index" { // only its definition says what it is for
			gone[o.id()] = o
		} else if o.isRenamed() {
			delete(gone, o.id())
		}
		takesOthers := slices.Contains([]string{"type", "domain", "extension"}, o.kind) && o.Cascade
		mayBeFull := o.Cascade || o.isRenamed()
		hasTables := o.kind == "database" || o.kind == "schema" && mayBeFull
		if takesOthers || hasTables {
			report("it is not known which tables and columns go with the " + o.kind + " " + o.name)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(gone)) {
		if o := gone[id]; c.objects[id] == nil && !c.isReplacedIndex(o) {
			for _, at := range c.usersOf(o) {
				reason := "it uses the " + o.kind + " " + o.name + ", which no longer exists"
				file := at.file.Path
				c.add(Change{Kind: Invalid, Level: Breaking, Table: file, Now: reason, Path: file, Line: at.line})
			}
		}
	}
	return problems
}

// isOnlyDescribed reports whether a migration removes a type for good, although a script has its definition. Unlike a
// routine, a type can't be replaced, so that script only describes the schema, as one for sqlc does.
func (o *object) isOnlyDescribed(later []*object) bool {
	recreates := func(x *object) bool { return x.id() == o.id() && x.at.file.isMigration && !x.isRemoved }
	return o.kind == "type" && o.at.file.isMigration && !slices.ContainsFunc(later, recreates)
}

// repeatsRemoval reports whether a migration needs an object that the earlier ones of its history have removed as
// often as they have created it. Routines may have overloads, and an index may come from a constraint.
func (o *object) repeatsRemoval(earlier []*object) bool {
	f := o.at.file
	if o.IfExists || !f.isMigration || f.Step > 0 {
		return false
	}
	created, removed := 0, 0
	for _, x := range earlier {
		switch {
		case x.id() != o.id() || x.at.file.history() != f.history():
		case !x.isRemoved:
			created++
		case removed < created:
			removed++
		}
	}
	return created > 0 && removed == created
}

// usersOf returns the first place in each file that goes on using an object.
func (c *comparison) usersOf(o *object) (users []sourceLine) {
	lasts := map[*sql.Statement]bool{}
	for _, x := range c.objects {
		lasts[x.statement] = lasts[x.statement] || !x.isConstraint
	}
	for _, t := range c.new.order {
		for _, w := range t.writes {
			lasts[w.target.Statement] = lasts[w.target.Statement] || w.isView()
		}
	}
	word := o.name
	if o.kind == "index" {
		word = "conflict"
	}
	for _, f := range c.new.sequence {
		if f.isRollback() || !strings.Contains(strings.ToLower(f.SQL), word) {
			continue
		}
		for _, s := range f.Statements {
			isRemoval := s == o.statement || !lasts[s] && f.Script.ObjectOf(s.Tree) != nil
			isInUse := !f.isMigration || lasts[s] && !o.isRenamed() // a view follows a rename
			if isInUse && !isRemoval && o.usedIn(f.namesIn(s)) {
				users = append(users, sourceLine{f, f.line(s.Start)})
				break
			}
		}
	}
	return users
}

func (w write) isView() bool { return strings.HasSuffix(w.target.Mode, "VIEW") }

// addRoutineRisks adds a risk for each routine or trigger that names what a change removes. The analysis does not know
// the rows that a trigger gets, and takes the routine in a migration for a statement that has run.
func (c *comparison) addRoutineRisks(report *Report) {
	var routines, triggers []*object
	for _, id := range slices.Sorted(maps.Keys(c.objects)) {
		o := c.objects[id]
		if o.kind == "trigger" {
			triggers = append(triggers, o)
		}
		if o.kind == "trigger" || o.kind == "function" || o.kind == "procedure" {
			routines = append(routines, o)
		}
	}
	for i := range report.Changes {
		x := &report.Changes[i]
		if !x.Removes() {
			continue
		}
		table, column := strings.ToLower(lastPart(x.Table)), strings.ToLower(x.Column)
		if x.Kind == TableRenamed {
			table = strings.ToLower(lastPart(x.Was))
		}
		for _, o := range routines {
			roles := o.names().Roles
			fires := func(t *object) bool { return t.table() == table && (t == o || o.usedIn(t.names())) }
			namesColumn := column == "" || roles[column] != 0
			isQueried := o.at.file.isMigration && roles[table]&syntax.RoleTable != 0 && namesColumn
			isField := roles[column]&syntax.RoleRowField != 0 && slices.ContainsFunc(triggers, fires)
			if isQueried || isField {
				at := place(o.at.file.Path, o.at.line)
				report.AddRisk(x, CauseMayBeNeeded, "the "+o.kind+" "+o.name+" at "+at+" may need "+x.Name())
			}
		}
	}
}
