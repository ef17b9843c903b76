package walk

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
)

// A Root is one of the nodes whose lineage a query asks for.
type Root struct {
	ID graph.ID
	// Tasks are processes whose lineage counts as that of the root; see [view.Tasks].
	Tasks []graph.ID
	// Deleted must be set for a deleted node. It leads nowhere, but the lineage of other roots passes through it.
	Deleted bool
}

// allRoots returns the roots of the query. There is at least one.
func (q *LineageQuery) allRoots() []Root {
	if len(q.Roots) > 0 {
		return q.Roots
	}
	return []Root{{ID: q.Root, Tasks: q.Tasks}}
}

// startIDs returns the roots and their tasks.
func (q *LineageQuery) startIDs() (ids []graph.ID) {
	for _, r := range q.allRoots() {
		ids = append(append(ids, r.ID), r.Tasks...)
	}
	return ids
}

// resolveRoots sets Roots to a new list with the distinct nodes that the roots resolve to, and Root to the first.
func (q *LineageQuery) resolveRoots(ctx context.Context, v view.View) (err error) {
	var roots []Root
	for _, r := range q.allRoots() {
		if r.ID, err = v.Resolve(ctx, r.ID); err != nil {
			return err
		}
		if q.Granularity == graph.DataStores {
			r.ID = r.ID.Base()
		}
		if !slices.ContainsFunc(roots, func(other Root) bool { return other.ID == r.ID }) {
			roots = append(roots, r)
		}
	}
	q.Root, q.Roots = roots[0].ID, roots
	return nil
}
