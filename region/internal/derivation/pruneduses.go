package derivation

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
)

// prunedUses lists jobs by the IDs of the data stores that their kept variants have lost. The SQL of such a variant
// still depends on the schemas of these data stores, but no edge leads from them to the job.
type prunedUses struct{ waitingJobs }

// dependents returns the derived contributions that depend on one of some data stores.
func (p *prunedUses) dependents(stores ...graph.ID) (keys []graph.Key) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.jobs) == 0 {
		return nil
	}
	for _, id := range stores {
		for _, job := range p.jobs[id.String()] {
			keys = append(keys, graph.Key{Subject: job.Subject.ID(), Origin: graph.DerivedOrigin(job.Origin)})
		}
	}
	return keys
}

// notePruned records the data stores that the variants in a job's current period have lost.
func (x *Engine) notePruned(ctx context.Context, job reportKey, current *plan.Period) error {
	var ids []string
	for i, lost := range current.Without {
		if current.Runs[i].SQL == "" {
			continue
		}
		for _, id := range slices.Concat(lost.Reads, lost.Writes) {
			node, err := x.resolve(ctx, id)
			if err != nil {
				return err
			}
			ids = append(ids, id.String(), node.String())
		}
	}
	slices.Sort(ids)
	x.pruned.setNames(job, slices.Compact(ids))
	return nil
}
