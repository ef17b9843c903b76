package api

// This file spares an answer the reads of contributions that earlier answers have used, and of the schemas that their
// SQL depends on.

import (
	"context"
	"weak"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/memory"
)

// A knownContributor is what was read about a contributor. It is immutable.
type knownContributor struct {
	contribution
	// reads has the contribution's subject, and the tables whose schemas its operators depend on.
	reads view.ReadSet
	// content is the key of its contentDetails.
	content weak.Pointer[graph.Content]
	// traced is zero if it has no operators, or if withOperators is not set.
	traced        tracedKey
	withOperators bool
}

// contributorSize is about how many bytes a knownContributor takes without its lists.
const contributorSize = 280

// validator returns what tells whether earlier reads hold in the view, or nil. What a restricted reader sees also
// depends on the policies, and a gateway can't validate a part of what a view has read.
func (v *sharedView) validator() view.Validator {
	if v.restricted != nil || v.asOf != "" {
		return nil
	}
	var handles any = v.Handles()
	if v.tracker != nil {
		handles = v.tracker.validator
	}
	validator, _ := handles.(view.Validator)
	return validator
}

// unknownSubjects returns the subjects of the contributions that have to be read, sorted. It takes the details of all
// others from the cache. validator may be nil.
func (e *edgeList) unknownSubjects(ctx context.Context, validator view.Validator) (subjects []graph.ID) {
	for key, c := range e.contributors {
		if c.flows != nil && (validator == nil || !e.reuse(ctx, key, c, validator)) {
			subjects = append(subjects, key.Subject)
		}
	}
	return graph.SortedSet(subjects)
}

// reuse gives a contributor and its flows their details from the cache. It reports whether that has all of them.
func (e *edgeList) reuse(ctx context.Context, key graph.Key, c *contributor, validator view.Validator) bool {
	cache := e.session.details
	known, ok := cache.contributors.Get(key)
	if !ok || !validator.StillValid(&known.reads) {
		return false
	}
	if e.operators && !e.reuseOperators(c, known) {
		return false
	}
	if e.expressions || e.customKinds {
		details, ok := cache.contents.Get(known.content)
		if !ok {
			return false
		}
		e.addDetails(c, details)
	}
	c.contribution = known.contribution

	// A cached response must depend on the same nodes as if they had been read.
	for i := 0; e.view.tracker != nil && i < len(known.reads.IDs); i++ {
		if _, err := e.view.Resolve(ctx, known.reads.IDs[i]); err != nil {
			return false
		}
	}
	return true
}

func (e *edgeList) reuseOperators(c *contributor, known *knownContributor) bool {
	if known.traced == (tracedKey{}) {
		return known.withOperators
	}
	traced, ok := e.session.details.operators.Get(known.traced.script)
	return ok && traced.schemasID == known.traced.schemasID && e.setOperators(c, &traced, nil)
}

// rememberContributors caches those that have been read.
func (e *edgeList) rememberContributors(validator view.Validator) {
	for key, c := range e.contributors {
		if c.content == nil || c.flows == nil {
			continue
		}
		known := &knownContributor{
			contribution: c.contribution, content: weak.Make(c.content), traced: c.traced, withOperators: e.operators,
		}
		known.reads.IDs = append(make([]graph.ID, 0, 1+len(c.schemas)), key.Subject)
		for table := range c.schemas {
			known.reads.IDs = append(known.reads.IDs, table.ID())
		}
		validator.MarkVersion(&known.reads)
		size := contributorSize + len(key.Origin) + len(known.reads.IDs)*idSize
		if c.declaration == nil { // it would keep its content in memory
			e.session.details.contributors.Put(memory.Contributors, key, known, size)
		}
	}
}
