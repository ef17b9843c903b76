package lifetime

// A report that is repeated keeps the date of its first run. Where the order of reports decides which schema a table
// has, a binding gives it a later one.

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
)

// preferLastSchema dates the facts of writers by their last write, if they disagree about the schema. A definition that
// is read again has written nothing, and neither has a second source of one job.
func (c *Conclusion) preferLastSchema(writers []*user) {
	writers = slices.DeleteFunc(writers, func(u *user) bool { return len(u.lastWrite().columns) == 0 || u.defined })
	isOtherJob := func(u *user) bool { return u.job != writers[0].job }
	disagrees := func(u *user) bool { return !sameColumns(u.lastWrite().columns, writers[0].lastWrite().columns) }
	if !slices.ContainsFunc(writers, isOtherJob) || !slices.ContainsFunc(writers, disagrees) {
		return
	}
	for _, u := range writers {
		if u.lastWrite().isAltered { // its schema is made from the one that it first found
			continue
		}

		// Any of its writes since another's will do, so the binding stays the same while it is the only one that runs.
		var others int64
		for _, o := range writers {
			if end := o.lastWrite().end; o != u && end <= u.lastWrite().end {
				others = max(others, end)
			}
		}
		c.dateAfter(u, others, u.lastWrite().end)
	}
}

// dateAfter gives a user's facts the date of its last report, unless they have been given one that is after a rival's.
func (c *Conclusion) dateAfter(u *user, rival, last int64) {
	c.bind(u, func(contribution *plan.Contribution) graph.Binding {
		written := contribution.Record.FactsFrom(u.names[0].ID(), 0, plan.Forever)
		if written <= rival {
			written = last
		}
		return graph.Binding{Written: written}
	})
}

// lastLoggedAlteration returns when a query log has changed the columns, if that is its last schema, or else 0.
// Such a change outranks earlier descriptions. It may have failed, so one that is repeated after it needs a new date.
func (t *timeline) lastLoggedAlteration() (at int64) {
	for _, u := range t.users {
		if u.isLoggedAlteration() {
			at = max(at, u.last.end)
		}
	}
	return at
}

func (u *user) isLoggedAlteration() bool {
	return u.record().Origin == graph.LoggedSchemaOrigin && u.last.isAltered
}

// describesState reports whether a user tells which columns the table has, and not what a job writes or a file intends.
func (u *user) describesState() bool {
	by := graph.AuthorityOf(u.record().Origin, u.kind)
	isDescription := by == graph.ByRun && u.record().Subject.Kind == graph.DataStoreKind
	return by == graph.ByState || isDescription
}

// sameColumns compares names only, since each engine has its own words for types.
func sameColumns(a, b []graph.Field) bool {
	return slices.EqualFunc(a, b, func(x, y graph.Field) bool { return strings.EqualFold(x.Path, y.Path) })
}
