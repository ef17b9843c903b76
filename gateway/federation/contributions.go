package federation

import (
	"context"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// Contributions implements view.View. They come region by region. Those of a data store include what other regions report under
// the same namespace and name, as if they had reported it to its own.
func (v *federatedView) Contributions(
	ctx context.Context, subjects []graph.ID, emit func(plan.Version) error,
) ([]view.Gap, error) {
	asked, subjectsOf := subjects, map[*region][]graph.ID{}
	v.mu.Lock()
	namesakes := v.namesakes(subjects)
	subjects = slices.AppendSeq(slices.Clip(subjects), maps.Keys(namesakes))
	if v.reads != nil {
		v.reads.add(subjects...)
	}
	for _, s := range subjects {
		if holders := v.index.Holders(s); holders != nil {
			for _, name := range holders {
				subjectsOf[v.region(name)] = append(subjectsOf[v.region(name)], s)
			}
			continue
		}
		home := v.entry(s).base.home
		if name, ok := v.index.Region(s); ok && home == nil {
			home = v.region(name)
		}
		if home != nil {
			subjectsOf[home] = append(subjectsOf[home], s)
			continue
		}
		for _, r := range v.regions {
			subjectsOf[r] = append(subjectsOf[r], s)
		}
	}
	v.mu.Unlock()
	for r, ids := range subjectsOf {
		subjectsOf[r] = graph.SortedSet(ids)
	}
	regions := slices.SortedFunc(maps.Keys(subjectsOf), compareRegions)
	versions := make(map[*region][]plan.Version, len(regions))
	ask := func(ctx context.Context, r *region, opened walk.PartialWalker) error {
		var own []plan.Version
		more, err := opened.Contributions(ctx, subjectsOf[r], func(version plan.Version) error {
			own = append(own, version)
			return nil
		})
		v.mu.Lock()
		defer v.mu.Unlock()
		versions[r] = own
		v.addReportedGaps(r, more)
		return err
	}
	gaps, err := v.askRegions(ctx, regionDeadline(ctx), regions, ask)
	if err != nil {
		return gaps, err
	}

	// A subject may have turned out to be a name of a job that other regions have parts of.
	if jobs := v.spreadJobs(versions, subjectsOf); len(jobs) > 0 {
		return v.Contributions(ctx, append(slices.Clip(asked), jobs...), emit)
	}
	for _, r := range regions {
		for _, version := range versions[r] {
			if name, ok := namesakes[version.Record.Subject.ID()]; ok {
				version.Record.Subject = name
			}
			if err := emit(version); err != nil {
				return gaps, err
			}
		}
	}
	return gaps, nil
}

// spreadJobs returns the jobs of some versions that have a part in a region which was not asked for them.
func (v *federatedView) spreadJobs(versions map[*region][]plan.Version, asked map[*region][]graph.ID) (jobs []graph.ID) {
	v.mu.Lock()
	defer v.mu.Unlock()
	for _, list := range versions {
		for i := range list {
			job := list[i].Record.Subject.ID()
			for _, name := range v.index.Holders(job) {
				if _, ok := slices.BinarySearchFunc(asked[v.region(name)], job, graph.ID.Compare); !ok {
					jobs = append(jobs, job)
				}
			}
		}
	}
	return jobs
}

// namesakes returns the names of other regions that differ from one of some subjects only in the region, resolve to it, and are
// not among them. Each has the name of its subject.
func (v *federatedView) namesakes(subjects []graph.ID) (found map[graph.ID]graph.Name) {
	for _, subject := range subjects {
		name, onBorder := v.index.Name(subject)
		if !onBorder {
			continue
		}
		for _, source := range v.index.Sources(subject) {
			spelled := name
			if spelled.Region, _ = v.index.Region(source); spelled.ID() != source {
				continue
			}
			if found == nil {
				found = map[graph.ID]graph.Name{}
			}
			found[source] = name
		}
	}
	for i := 0; i < len(subjects) && found != nil; i++ {
		delete(found, subjects[i])
	}
	return found
}
