package jobstate

import (
	"context"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/view"
)

// LastMoment returns the last time at which a deleted job existed.
func LastMoment(job *view.Node) view.At { return view.At{AsOf: time.Unix(0, job.Deleted-1)} }

// Successor returns the job that writes all remaining outputs of an ended job in the view now, and did not in then,
// which is the view of its [LastMoment]. Active jobs come first. The ID is zero if none fits, or several equally well.
func Successor(ctx context.Context, then, now view.View, job graph.ID) (graph.ID, []view.Gap, error) {
	r := reader{ctx: ctx}
	outputs := r.uses(then, []graph.ID{job}, graph.Downstream)[job]
	before := r.uses(then, outputs, graph.Upstream)

	// Count for each job the outputs that it writes. Tables and jobs may have other names by now.
	written, isNew, remaining := map[graph.ID]int{}, map[graph.ID]bool{}, 0
	for _, output := range outputs {
		for _, table := range r.existing(now, []graph.ID{output}) {
			remaining++
			earlier := r.existing(now, before[output])
			for _, writer := range r.uses(now, []graph.ID{table}, graph.Upstream)[table] {
				written[writer]++
				isNew[writer] = isNew[writer] || !slices.Contains(earlier, writer)
			}
		}
	}
	var found []graph.ID
	for writer, count := range written {
		if count == remaining && isNew[writer] {
			found = append(found, writer)
		}
	}

	// A repair by hand may have written the tables too.
	if len(found) > 1 && r.err == nil {
		index := NewIndex(now)
		r.err = index.Load(ctx, found)
		r.gaps = append(r.gaps, index.Gaps...)
		found = slices.DeleteFunc(found, func(id graph.ID) bool { return !index.Job(id).IsActive() })
	}
	if len(found) != 1 || r.err != nil {
		return graph.ID{}, r.gaps, r.err
	}
	return found[0], r.gaps, nil
}

// A reader collects the gaps of several reads, and stops at the first error.
type reader struct {
	ctx  context.Context
	gaps []view.Gap
	err  error
}

func (r *reader) uses(v view.View, ids []graph.ID, dir graph.Direction) map[graph.ID][]graph.ID {
	if r.err != nil {
		return nil
	}
	uses, gaps, err := view.Uses(r.ctx, v, ids, dir)
	r.gaps, r.err = append(r.gaps, gaps...), err
	return uses
}

// existing returns the nodes of some names, without those that are deleted.
func (r *reader) existing(v view.View, names []graph.ID) (nodes []graph.ID) {
	if r.err != nil {
		return nil
	}
	gaps, err := v.Nodes(r.ctx, names, 0, func(n view.Node) error {
		if n.Deleted == 0 {
			nodes = append(nodes, n.ID)
		}
		return nil
	})
	r.gaps, r.err = append(r.gaps, gaps...), err
	return nodes
}
