package sql

// This file gives names to the rows that a trigger sees.

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A triggerIndex has the triggers that run functions, by the name of the function in lower case. In a sequence, it
// includes those of the earlier scripts, since a function can be replaced under its triggers.
type triggerIndex struct {
	script     *syntax.Script
	byFunction map[string][]*syntax.Block
	// fields is the result of [Analysis.RowFields].
	fields map[string][]string
}

// triggersOf returns those that run a function. They usually follow it in the script.
func (r *resolver) triggersOf(function syntax.Name) []*syntax.Block {
	r.indexTriggers()
	return r.triggers.byFunction[lower(lastPart(function))]
}

// indexTriggers adds those of the current script to the index, once.
func (r *resolver) indexTriggers() {
	index := &r.triggers
	if index.script == r.analysis.Script {
		return
	}
	index.script = r.analysis.Script
	if index.byFunction == nil || !r.sequence.isOpen {
		index.byFunction = map[string][]*syntax.Block{}
	}
	for _, s := range index.script.Statements {
		if b, ok := s.Body.(*syntax.Block); ok && b.On != nil && len(b.Function.Parts) > 0 {
			name := lower(lastPart(b.Function))
			index.byFunction[name] = append(index.byFunction[name], b)
		}
	}
}

// declareFunctionRows declares the rows that a function of PostgreSQL sees if a trigger runs it. If its triggers are on
// several tables, NEW and OLD belong to no known one.
func (r *resolver) declareFunctionRows(x *syntax.Block) {
	triggers := r.triggersOf(x.Name)
	isOnOneTable := !slices.ContainsFunc(triggers, func(t *syntax.Block) bool {
		return !strings.EqualFold(lastPart(t.On.Name), lastPart(triggers[0].On.Name))
	})
	for _, trigger := range triggers {
		r.declareTriggerRows(trigger, x, isOnOneTable)
	}
}

// isUnknownTriggerRow reports whether a qualifier that is no table and no variable is the NEW or OLD of a function.
func (r *resolver) isUnknownTriggerRow(qualifier string) bool {
	isRow := strings.EqualFold(qualifier, "new") || strings.EqualFold(qualifier, "old")
	return isRow && r.functions.open != nil && r.rules.name == "postgres"
}

// declareTriggerRows declares the rows that a trigger sees: NEW and OLD, the tables inserted and deleted of T-SQL, and
// transition tables, as in REFERENCING NEW TABLE AS added. body is the trigger itself, or its function.
func (r *resolver) declareTriggerRows(trigger, body *syntax.Block, withNewAndOld bool) {
	on := trigger.On
	if body != trigger { // the trigger may be in another text
		at := body.Name.Span
		on = &syntax.Table{Span: at, Name: syntax.Name{Span: at, Parts: on.Name.Parts}}
	}
	r.checkDeadline()
	dry := r.dryRun
	r.dryRun = true // the trigger reads the table only where it uses these rows
	rel := r.scanTable(on)
	r.dryRun = dry
	v := value{col: r.rowColumn(rel, on), nodes: []int32{rel.node}}
	declare := func(name string, isTable bool) {
		r.declareVariable(name, v)
		r.variables[len(r.variables)-1].isTable = isTable
	}
	if withNewAndOld {
		declare("new", false)
		declare("old", false)
	}
	if r.rules.name == "tsql" {
		declare("inserted", true)
		declare("deleted", true)
	}
	for _, name := range trigger.Transitions {
		declare(name.Text, true)
	}
}

// triggerTable returns the changed rows of a trigger's table that t names, or nil if t is something else.
func (r *resolver) triggerTable(t *syntax.Table) *relation {
	if len(r.variables) == 0 || len(t.Name.Parts) != 1 {
		return nil
	}
	v := r.findVariable(t.Name.Parts[0].Text)
	if v == nil || !v.isTable || v.col < 0 {
		return nil
	}
	row := r.rowIn(v.col)
	if row != nil {
		r.addInputTable(row.table)
	}
	return row
}
