package sql

// This file adds triggers and partition keys to the objects that a database holds.

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// RowFields returns the fields of NEW and OLD that the last definition of each function names, by its name in lower
// case. It needs Options.Dependents. In a sequence, it is the same for all scripts.
func (a *Analysis) RowFields() map[string][]string { return a.r.triggers.fields }

// holdTrigger records the definition of a trigger, or of a function that one may run.
func (r *resolver) holdTrigger(x *syntax.Block) {
	isOther := x.On == nil && x.Kind != "FUNCTION"
	if !r.listsDependents || r.dryRun || isOther {
		return
	}
	var fields []string
	for name, role := range r.analysis.Script.NamesIn(x.Span).Roles {
		if role&syntax.RoleRowField != 0 {
			fields = append(fields, name)
		}
	}
	slices.Sort(fields)
	name := lastPart(x.Name)
	if x.On == nil {
		if r.triggers.fields == nil {
			r.triggers.fields = map[string][]string{}
		}
		r.triggers.fields[lower(name)] = fields
		return
	}
	table := r.tableOfEffect(x.On.Name, x.Span)
	r.endTrigger(table, name, "")
	r.hold(heldObject{
		kind: Trigger, name: name, function: lower(lastPart(x.Function)),
		own: tableColumns{table: table}, needs: []tableColumns{{table, fields}},
	})
}

// editTrigger records that a statement drops or renames a trigger, if it does.
func (r *resolver) editTrigger(x *syntax.Other) {
	isOther := x.Verb != "DROP TRIGGER" && x.Verb != "ALTER TRIGGER"
	if !r.listsDependents || r.dryRun || isOther {
		return
	}
	e := r.analysis.Script.ObjectOf(&syntax.Statement{Span: x.Span, Body: x})
	if e == nil || e.Verb == "ALTER" && e.NewName == "" {
		return
	}
	for _, name := range e.Names {
		if e.Table != nil {
			r.endTrigger(r.tableOfEffect(e.Table.Name, x.Span), name, e.NewName)
			continue
		}
		r.held = slices.DeleteFunc(slices.Clone(r.held), func(h heldObject) bool { return h.isTrigger(name) })
	}
}

// endTrigger renames a trigger of a table, or drops it if the new name is empty.
func (r *resolver) endTrigger(table int32, name, newName string) {
	r.noteEdit(table, DependentEdit{Kind: Trigger, Name: name, NewName: newName})
	r.editHeld(table, newName, func(h *heldObject) bool { return h.isTrigger(name) })
}

func (h *heldObject) isTrigger(name string) bool {
	return h.kind == Trigger && strings.EqualFold(h.name, name)
}

// holdPartitionKey records the columns by which PostgreSQL partitions a new table. It refuses to drop them.
func (r *resolver) holdPartitionKey(table int32, x *syntax.CreateTable) {
	var columns []string
	for i := 0; i < len(x.PartitionedBy) && r.rules.name == "postgres"; i++ {
		if key := &x.PartitionedBy[i]; key.As != nil {
			columns = append(columns, namesIn(key.As)...)
		} else {
			columns = append(columns, lastPart(key.Name))
		}
	}
	if columns != nil {
		own, needs := tableColumns{table: table}, []tableColumns{{table, columns}}
		r.hold(heldObject{kind: PartitionKey, name: "the partition key", own: own, needs: needs})
	}
}
