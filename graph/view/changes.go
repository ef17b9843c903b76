package view

import (
	"cmp"
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
)

// A Change is the latest change of what is reported by a process, or about a data store.
type Change struct {
	Node graph.ID
	// Time is when the run that brought the change began, in nanoseconds since 1970.
	Time int64
	Kind ChangeKind
}

// A ChangeKind says what has happened to a node.
type ChangeKind uint8

// The kinds of changes.
const (
	ChangeAdded ChangeKind = iota // nothing had been reported before
	ChangeModified
	ChangeDeleted
)

// Compare orders changes by time, the latest first.
func (c Change) Compare(o Change) int {
	return cmp.Or(cmp.Compare(o.Time, c.Time), c.Node.Compare(o.Node))
}

// Changes implements View.
func (v *rowView) Changes(ctx context.Context, limit int) ([]Change, []Gap, error) {
	var changes []Change
	seen := map[graph.ID]bool{}
	err := v.rows.ChangedSubjects(ctx, func(subject graph.ID) (bool, error) {
		node, err := v.Resolve(ctx, subject)
		if err != nil || seen[node] {
			return true, err
		}
		seen[node] = true
		names, err := v.names(node)
		if err != nil {
			return false, err
		}
		c, ok, err := v.lastChange(ctx, node, names)
		if ok {
			changes = append(changes, c)
		}
		return len(changes) < limit, err
	})
	slices.SortFunc(changes, Change.Compare)
	return changes, nil, err
}

// timeless is the time of reports that only say that a name exists.
const timeless = 1

// sameListing is how many nanoseconds apart the items of one scan may be dated, which keeps their order.
const sameListing = 1_000_000

// concludedOrigins are the systems of what a region concludes from reports, which is no further change.
var concludedOrigins = []string{graph.JoinOrigin, graph.RuleOrigin, graph.SharedOrigin}

// lastChange returns the latest change of what is reported under any name of a node. It returns false if there is nothing
// left of it.
func (v *rowView) lastChange(ctx context.Context, node graph.ID, names []graph.ID) (c Change, ok bool, err error) {
	c.Node = node
	var first int64
	keys := make([]graph.Key, len(names))
	for i, n := range names {
		keys[i].Subject = n
	}
	err = v.rows.Contributions(ctx, keys, func(contribution *plan.Contribution) error {
		began, changed, err := contribution.Changed()
		if err != nil || changed <= timeless || slices.Contains(concludedOrigins, graph.System(contribution.Record.Origin)) {
			return err
		}
		if !ok || began < first {
			first = began
		}
		c.Time, ok = max(c.Time, changed), true
		return nil
	})
	if err != nil || !ok {
		return c, false, err
	}
	life, err := v.lifeOf(ctx, v.rows, node, names)
	switch {
	case life.deleted != 0:
		c.Kind = ChangeDeleted
	case c.Time > first+sameListing:
		c.Kind = ChangeModified
	}
	return c, true, err
}
