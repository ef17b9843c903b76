package reconcile

import (
	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/service/fresh"
)

// isolatedNames returns the new jobs of a batch that have done one thing, and are the only writers of new data stores,
// together with these. No other report is about any of them, so there is nothing to compare them with, and a stage
// would only find that out by reading the store. A later report makes them pending like any other node.
func isolatedNames(b *plan.Batch, names *fresh.Names) map[graph.ID]bool {
	writers := make(map[graph.ID]graph.ID, len(b.Changes))
	entangled, hasOutput := map[graph.ID]bool{}, make(map[graph.ID]bool, len(b.Changes))
	for i := range b.Changes {
		c := &b.Changes[i]
		job := c.Key.Subject
		for _, e := range c.Index {
			if !e.Writes {
				continue
			}
			if other, ok := writers[e.Node]; ok && other != job {
				entangled[job], entangled[other] = true, true
			} else if !names.Has(e.Node) {
				entangled[job] = true
			}
			writers[e.Node] = job
		}
		for j := range c.Flows {
			if e := &c.Flows[j]; e.Row == (graph.Row{Layer: graph.UseLayer, Dir: graph.Downstream, Node: job}) {
				hasOutput[job] = true
				if len(e.OldTargets) > 0 {
					entangled[job] = true
				}
			}
		}
	}
	for i := range b.Refreshes {
		if r := &b.Refreshes[i]; r.Record != nil && !isPlain(r.Record) {
			entangled[r.Key.Subject] = true
		}
	}

	isolated := make(map[graph.ID]bool, 2*len(writers))
	for output, job := range writers {
		isNewJob := job.Kind() == graph.ProcessKind && names.Has(job)
		if isNewJob && hasOutput[job] && !entangled[job] {
			isolated[job], isolated[output] = true, true
		}
	}
	return isolated
}

// isPlain reports whether a record has nothing that makes a stage look at its job for its own sake.
func isPlain(r *plan.Record) bool {
	return !hasHistory(r, reportsOther) && !mayRedefineTables(r) && len(r.Bindings) == 0
}
