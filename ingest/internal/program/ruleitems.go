package program

// This file keeps the problems of one item of a rule's each from the tables of the other items.

import (
	"slices"

	"headwater/ingest"
	"headwater/ingest/internal/program/eval"
	"headwater/ingest/task"
)

// An itemScope collects the problems of an item that have no reach of their own.
type itemScope struct {
	problems []ingest.Problem
	// targets are all data stores that the item writes, or nil if these are not known.
	targets []task.Ref
}

// applyToItem is applyOnce, with a reach for the problems of the item.
func (c *ruleCall) applyToItem() eval.Value {
	r := c.r
	if c.Each == nil || c.isBuiltIn || r.m.Importing() {
		return c.applyOnce()
	}
	outer, scope := r.item, &itemScope{}
	r.item, c.scope = scope, scope
	defer func() {
		r.item = outer
		for _, p := range scope.problems {
			r.addReach(Reach{Confined: Confined{Problem: p, Writes: scope.targets}})
		}
	}()
	return c.applyOnce()
}

// noteTargets tells the scope of the item, if there is one, that it writes only some targets. It returns these.
func (c *ruleCall) noteTargets(to side, targets []storeName, statements []eval.Value) []storeName {
	writesMore := func(sql eval.Value) bool {
		text, isKnown := sql.(string)
		return isKnown && !beginsUnknown(eval.Spell(text)) && c.r.lastQueryIn(text) != 0
	}
	if c.scope == nil || slices.ContainsFunc(statements, writesMore) {
		return targets
	}
	targets, refs := to.resolve(targets)
	if !slices.Contains(refs, task.Ref{}) {
		c.scope.targets = refs
	}
	return targets
}
