package sql

// This file follows the objects that a database holds, and that need columns: keys, generated columns and policies.
// Triggers and partition keys are in heldtriggers.go.

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A Dependent is what an object that a script defines needs of one table.
type Dependent struct {
	// Kind is one of the kinds below. A PRIMARY_KEY needs nothing, but foreign keys may refer to it.
	Kind, Name string
	// Owner is the table that the object is a part of, and Table the one that it needs.
	Owner, Table *Table
	// Columns is nil if a foreign key refers to the primary key. Those of a policy may be of its other tables.
	Columns    []string
	Definition string
	// OwnColumns are those of Owner with any of which it is dropped. Clause is USING or WITH CHECK for a policy.
	OwnColumns []string
	Clause     string
	// Function is the one that a trigger runs, in lower case. The trigger also needs its [Analysis.RowFields].
	Function string
}

// A DependentEdit drops or renames an object, which an earlier script may have defined.
type DependentEdit struct {
	Kind, Name string
	Owner      *Table
	// NewName is empty if it is dropped. Clause, if set, is the only one of a policy that is.
	NewName, Clause string
}

// DependentEdits returns those of the script in order. It needs Options.Dependents.
func (a *Analysis) DependentEdits() []DependentEdit { return a.r.heldEdits }

// noteEdit records one for a table.
func (r *resolver) noteEdit(table int32, e DependentEdit) {
	e.Owner = r.tables[table]
	r.heldEdits = append(r.heldEdits, e)
}

// The kinds of dependents.
const (
	PrimaryKey      = "PRIMARY_KEY"
	ForeignKey      = "FOREIGN_KEY"
	GeneratedColumn = "GENERATED_COLUMN"
	Policy          = "POLICY"
	Trigger         = "TRIGGER"
	PartitionKey    = "PARTITION_KEY"
)

// keyDialects are those of the databases that enforce foreign keys. In the others, a key is only documentation.
var keyDialects = []string{"ansi", "postgres", "redshift", "mysql", "tsql", "oracle", "db2", "duckdb"}

// A heldObject is such an object, with the names that its tables and columns had at a position.
type heldObject struct {
	kind, name, definition, function string
	// clause tells the two conditions of a policy apart, which can be replaced one by one.
	clause string
	script *Analysis
	at     int32
	// own has the columns that it is dropped with, and needs those that can't be dropped while it exists.
	own   tableColumns
	needs []tableColumns
}

type tableColumns struct {
	table   int32
	columns []string
}

// hold records an object that the current statement defines.
func (r *resolver) hold(h heldObject) {
	h.script, h.at = r.analysis, r.position()
	r.held = append(r.held, h)
}

// editHeld renames the objects of a table that pass a test, or drops them if the name is empty. It leaves the earlier
// list as it is, for a rollback.
func (r *resolver) editHeld(table int32, name string, passes func(h *heldObject) bool) {
	r.steps += len(r.held)
	r.checkDeadline()
	var kept []heldObject
	for _, h := range r.held {
		if r.isOwnedBy(&h, table) && passes(&h) {
			h.name = name
		}
		if h.name != "" {
			kept = append(kept, h)
		}
	}
	r.held = kept
}

// isOwnedBy reports whether an object is a part of the table that has a name now.
func (r *resolver) isOwnedBy(h *heldObject, table int32) bool {
	o := r.objectAt(h.own.table, h.at)
	return o == r.holder(table) && (o != nil || h.own.table == table)
}

// holdConstraints records what CREATE TABLE or an action of ALTER TABLE does to keys and generated columns.
func (r *resolver) holdConstraints(table int32, definition syntax.Node, columns []syntax.ColumnDef) {
	if !r.listsDependents || r.dryRun || r.tables[table].Temporary {
		return
	}
	for i := range columns {
		r.holdGenerated(table, &columns[i])
	}
	if x, ok := definition.(*syntax.CreateTable); ok {
		r.holdPartitionKey(table, x)
	}
	e := r.analysis.Script.ConstraintsOf(definition)
	if e.Dropped != "" {
		r.noteEdit(table, DependentEdit{Kind: ForeignKey, Name: e.Dropped, NewName: e.NewName})
		r.editHeld(table, e.NewName, func(h *heldObject) bool {
			return h.kind == ForeignKey && strings.EqualFold(h.name, e.Dropped)
		})
	}
	if e.Stored != "" {
		r.noteEdit(table, DependentEdit{Kind: GeneratedColumn, Name: e.Stored})
		r.editHeld(table, "", func(h *heldObject) bool {
			now, _ := r.heldColumns(h.own, h.at)
			return h.kind == GeneratedColumn && indexFold(now.columns, e.Stored) >= 0
		})
	}
	for i := 0; i < len(e.Added) && slices.Contains(keyDialects, r.analysis.Dialect); i++ {
		key := &e.Added[i]
		own := tableColumns{table, key.Columns}
		if key.IsUnique {
			continue
		}
		if key.References == nil {
			r.hold(heldObject{kind: PrimaryKey, name: PrimaryKey, own: own, needs: []tableColumns{own}})
			continue
		}
		h := heldObject{kind: ForeignKey, name: key.Name, own: own, definition: key.In(definition.Range().In(r.text))}
		if h.name == "" {
			h.name = r.defaultKeyName(own)
		}
		if len(key.References.Name.Parts) > 0 {
			h.needs = []tableColumns{{r.tableOfEffect(key.References.Name, definition.Range()), key.Referenced}}
		}
		if r.rules.name == "mysql" || r.rules.name == "tsql" { // they don't drop a key together with its column
			h.needs = append(h.needs, own)
		}
		r.hold(h)
	}
}

// defaultKeyName returns the name that the database gives a foreign key, by which a later statement may drop it.
func (r *resolver) defaultKeyName(own tableColumns) string {
	const longestName = 63 // in PostgreSQL
	table, columns := r.tables[own.table].Name, strings.Join(own.columns, "_")
	if r.rules.name != "mysql" {
		for len(table)+len(columns)+len("__fkey") > longestName {
			if len(table) > len(columns) {
				table = table[:len(table)-1]
			} else {
				columns = columns[:len(columns)-1]
			}
		}
		return strings.ToValidUTF8(table+"_"+columns+"_fkey", "")
	}
	r.steps += len(r.held)
	r.checkDeadline()
	last := 0
	for i := range r.held {
		if _, number, ok := strings.CutLast(r.held[i].name, "_ibfk_"); ok && r.isOwnedBy(&r.held[i], own.table) {
			n, _ := strconv.Atoi(number) // any other name counts as 0
			last = max(last, n)
		}
	}
	return table + "_ibfk_" + strconv.Itoa(last+1)
}

// holdGenerated records a column if it is computed from others.
func (r *resolver) holdGenerated(table int32, c *syntax.ColumnDef) {
	if c.As == nil {
		return
	}
	named := namesIn(c.As)
	if name := lastPart(c.Name); name != "" && named != nil {
		r.hold(heldObject{
			kind: GeneratedColumn, name: name, definition: c.As.Range().In(r.text),
			own: tableColumns{table, []string{name}}, needs: []tableColumns{{table, named}},
		})
	}
}

// namesIn returns the parts of the names in an expression.
func namesIn(e syntax.Expr) (named []string) {
	syntax.Inspect(e, func(n syntax.Node) bool {
		if x, ok := n.(*syntax.Ref); ok {
			named = append(named, textsOf(x.Parts)...)
		}
		return true
	})
	return named
}

// holdPolicy records what a statement does to a row security policy, if anything.
func (r *resolver) holdPolicy(x *syntax.Other) {
	e := r.analysis.Script.PolicyOf(x)
	if e == nil {
		return
	}
	r.mentions.markAll(x.Span) // its queries run only with those of others
	if !r.listsDependents || r.dryRun {
		return
	}
	table := r.tableOfEffect(e.Table.Name, x.Span)
	isNamed := func(h *heldObject) bool { return h.kind == Policy && strings.EqualFold(h.name, e.Name) }
	if e.Drops || e.NewName != "" {
		r.noteEdit(table, DependentEdit{Kind: Policy, Name: e.Name, NewName: e.NewName})
		r.editHeld(table, e.NewName, isNamed)
	}
	for _, c := range [][2]string{{"USING", e.Using}, {"WITH CHECK", e.Check}} {
		clause, condition := c[0], c[1]
		if condition == "" {
			continue
		}
		if x.Verb == "ALTER POLICY" {
			r.noteEdit(table, DependentEdit{Kind: Policy, Name: e.Name, Clause: clause})
			r.editHeld(table, "", func(h *heldObject) bool { return isNamed(h) && h.clause == clause })
		}
		query := "SELECT 1 FROM " + e.Table.Name.In(x.In(r.text)) + " WHERE " + condition
		r.hold(heldObject{
			kind: Policy, name: e.Name, clause: clause, definition: clause + " " + condition,
			own: tableColumns{table: table}, needs: r.needsOfQuery(query, x.Span),
		})
	}
}

// needsOfQuery returns the tables of a query with the columns that it names. A column whose table is not known counts
// for all.
func (r *resolver) needsOfQuery(query string, at syntax.Span) (needs []tableColumns) {
	a := Analyze(query, Options{Dialect: r.analysis.Dialect, Needs: true, References: true})
	for _, ref := range a.References {
		used := tableColumns{r.tableOfEffect(ref.Name, at), []string{}}
		for _, n := range a.Needs {
			isOfTable := n.Table == nil || n.Table == ref.Table
			if isOfTable && n.Column != "" && n.Use&UseByName != 0 {
				used.columns = append(used.columns, n.Column)
			}
		}
		needs = append(needs, used)
	}
	return needs
}

// heldColumns returns a table and some columns, as they were called at a position, under their last names. It returns
// false if any of them has been dropped.
func (r *resolver) heldColumns(then tableColumns, at int32) (now tableColumns, exist bool) {
	o := r.objectAt(then.table, at)
	if o == nil {
		return then, true
	}

	// A dump may refer to a table before it drops and creates it.
	if o.isDropped && !o.isCreated && o.successor != nil {
		o = o.successor
	}
	now = tableColumns{o.name, slices.Clone(then.columns)}
	for i, column := range then.columns {
		path, isDropped := r.currentPath(o, column, at)
		if isDropped {
			return now, false
		}
		now.columns[i] = path
	}
	return now, !o.isDropped
}

// Dependents returns what the objects need that the script defines and that remain after it, or after its sequence.
// An object may have several entries for one table. It needs Options.Dependents.
func (a *Analysis) Dependents() (all []Dependent) {
	r := a.r
	for i := range r.held {
		h := &r.held[i]
		if h.script != a {
			continue
		}
		own, exists := r.heldColumns(h.own, h.at)
		d := Dependent{Kind: h.kind, Name: h.name, Owner: r.tables[own.table], Definition: h.definition}
		d.OwnColumns, d.Clause, d.Function = own.columns, h.clause, h.function
		if h.kind == GeneratedColumn {
			d.Name = cmp.Or(own.columns[0], d.Name)
		}

		// What it needs can only have been dropped together with it.
		first := len(all)
		for _, then := range h.needs {
			now, isThere := r.heldColumns(then, h.at)
			d.Table, d.Columns = r.tables[now.table], now.columns
			all, exists = append(all, d), exists && isThere
		}
		if !exists {
			all = all[:first]
		}
	}
	return all
}
