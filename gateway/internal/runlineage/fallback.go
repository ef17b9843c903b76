package runlineage

import (
	"context"
	"errors"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/jobs/runuse"
)

// maxPastViews bounds the views of the past that one search opens. Further runs get today's lineage of their jobs.
const maxPastViews = 200

// A jobAt is a job at a time, which is 0 for the present.
type jobAt struct {
	job graph.ID
	at  int64
}

// A jobUse is a read (Upstream) or a write in the lineage of a job.
type jobUse struct {
	store graph.ID
	dir   graph.Direction
	// system has reported it. It is empty for the attempt of a job that has only failed.
	system string
}

// completeUses returns the uses of a run. If it has no reads or no writes, they are taken from the lineage of its job,
// but not from the systems that have described the run: what these add is about other runs.
func (s *search) completeUses(ctx context.Context, r *Run) (*runuse.Set, error) {
	own := r.Uses
	if own == nil || len(own.Reads)+len(own.Writes) == 0 {
		own = &runuse.Set{}
	}
	if len(own.Reads) > 0 && len(own.Writes) > 0 {
		return own, nil
	}
	var ofJob []jobUse
	var err error
	if r.End != 0 && r.End < r.Job.Updated && s.pastViews < maxPastViews {
		s.pastViews++
		ofJob, err = s.usesOfJob(ctx, jobAt{r.Job.ID, r.End})
	}
	if len(ofJob) == 0 && err == nil {
		ofJob, err = s.usesOfJob(ctx, jobAt{job: r.Job.ID})
	}
	if err != nil {
		return nil, err
	}
	added := &runuse.Set{}
	for _, u := range ofJob {
		switch store := s.nodes[u.store]; {
		case store == nil || slices.Contains(own.Systems, u.system) || u.system == "" && len(own.Systems) > 0:
		case u.dir == graph.Upstream && len(own.Reads) == 0:
			added.Reads = append(added.Reads, runuse.Use{Name: store.Name, Basis: runuse.Job})
		case u.dir == graph.Downstream && len(own.Writes) == 0:
			use, err := s.writeOf(ctx, r, store)
			if err != nil {
				return nil, err
			}
			added.Writes = append(added.Writes, use)
		}
	}
	return own.With(added), nil
}

// usesOfJob returns the lineage of a job, and loads its data stores.
func (s *search) usesOfJob(ctx context.Context, key jobAt) (uses []jobUse, err error) {
	if cached, ok := s.jobUses[key]; ok {
		return cached, nil
	}
	v := s.View
	if key.at != 0 {
		if v, err = s.Reader.View(ctx, view.At{AsOf: time.Unix(0, key.at)}); err != nil {
			return nil, ctx.Err() // the graph may keep less history than runs do; today's lineage is marked alike
		}
		defer func() { err = errors.Join(err, v.Close()) }()
	}
	var stores []graph.ID
	for _, dir := range []graph.Direction{graph.Upstream, graph.Downstream} {
		q := view.FlowQuery{Layer: graph.UseLayer, Dir: dir}
		gaps, err := v.Flows(ctx, []graph.ID{key.job}, q, func(flows []view.Flow) error {
			for _, f := range flows {
				uses = append(uses, jobUse{f.To, dir, graph.System(f.Contribution.Origin)})
				stores = append(stores, f.To)
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
		s.Gaps = append(s.Gaps, gaps...)
	}
	for _, lead := range s.Failed {
		if lead.Job != key.job || len(uses) > 0 {
			continue
		}
		for _, id := range lead.TriedReads {
			uses = append(uses, jobUse{store: id, dir: graph.Upstream})
		}
		for _, id := range lead.Writes {
			uses = append(uses, jobUse{store: id, dir: graph.Downstream})
		}
		stores = slices.Concat(lead.TriedReads, lead.Writes)
	}
	s.jobUses[key] = uses
	_, err = s.loadNodes(ctx, stores)
	return uses, err
}

// writeOf returns the write of an output of a run's job. The history of the data store may confirm it, with partitions.
func (s *search) writeOf(ctx context.Context, r *Run, store *view.Node) (runuse.Use, error) {
	use := runuse.Use{Name: store.Name, Basis: runuse.Job}
	if _, known := s.writes[store.ID]; !known {
		histories, gaps, err := s.Runs.Histories(ctx, []*view.Node{store}, time.Time{}, time.Time{})
		if err != nil {
			return use, err
		}
		s.writes[store.ID], s.Gaps = histories[store.ID], append(s.Gaps, gaps...)
	}
	if h := s.writes[store.ID]; h != nil {
		for _, w := range h.Writes {
			if w.Run == r.ID {
				use.Basis, use.Partitions = runuse.Reported, w.Partitions
			}
		}
	}
	return use, nil
}
