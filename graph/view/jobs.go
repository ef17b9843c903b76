package view

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
)

// JoinJobs makes a view of a store show each job as one subject, and returns it. It must be called before the first read.
//
// Every view resolves the names of a job to one node. With JoinJobs the contributions of all these names have the job as their
// subject too (see [graph.Key.AsPartOf]), in flows and in versions, so that readers need not know that it has several. Whoever
// writes to the store needs the keys as they are stored.
func JoinJobs(v View) View {
	if own, ok := v.(*rowView); ok {
		own.jobs = true
		own.setHandles()
		if rows, ok := own.rows.(interface{ TopologyID() uint64 }); ok {
			own.topologyID = rows.TopologyID()
		}
	}
	return v
}

// A jobTopology is the topology of a view with JoinJobs.
type jobTopology struct{ Topology }

func (t jobTopology) Contribution(number uint32) graph.Key {
	key := t.Topology.Contribution(number)
	if key.Subject.Kind() != graph.ProcessKind {
		return key
	}
	return key.AsPartOf(t.Resolve(key.Subject))
}

// keyOf returns the key under which the view shows a contribution.
func (v *rowView) keyOf(ctx context.Context, key graph.Key) (graph.Key, error) {
	if !v.jobs || key.Subject.Kind() != graph.ProcessKind {
		return key, nil
	}
	job, err := v.Resolve(ctx, key.Subject)
	return key.AsPartOf(job), err
}

// jobContributions is Contributions for a view with JoinJobs. Joins become the evidence of the versions.
func (v *rowView) jobContributions(ctx context.Context, subjects []graph.ID, emit func(plan.Version) error) error {
	// Most subjects have one name, and their versions need not be held back.
	plain := make([]graph.ID, 0, len(subjects))
	var jobs []graph.ID
	for _, id := range subjects {
		if id.Kind() != graph.ProcessKind {
			plain = append(plain, id)
			continue
		}
		job, err := v.Resolve(ctx, id.Base())
		if err != nil {
			return err
		}
		names, err := v.names(job)
		if err != nil {
			return err
		}
		if len(names) > 1 {
			jobs = append(jobs, job)
		} else {
			plain = append(plain, job)
		}
	}
	err := v.contributions(ctx, plain, func(version plan.Version) error {
		if version.Record.Origin == graph.JoinOrigin {
			return nil
		}
		return emit(version)
	})
	for batch := range slices.Chunk(graph.SortedSet(jobs), prefetchBatch) {
		if err == nil {
			err = v.joinedContributions(ctx, batch, emit)
		}
	}
	return err
}

// joinedContributions calls emit with the contributions of jobs that have several names.
func (v *rowView) joinedContributions(ctx context.Context, jobs []graph.ID, emit func(plan.Version) error) error {
	var versions []plan.Version
	var subjects []graph.ID
	names, evidence := map[graph.ID]graph.Name{}, map[graph.ID]string{}
	if err := v.contributions(ctx, jobs, func(version plan.Version) error {
		id := version.Record.Subject.ID()
		names[id] = version.Record.Subject
		if version.Record.Origin != graph.JoinOrigin {
			versions, subjects = append(versions, version), append(subjects, id)
		} else if version.Content != nil {
			evidence[id] = version.Content.JobAlias.Evidence
		}
		return nil
	}); err != nil {
		return err
	}

	// A job has no contribution under its own name once those have expired.
	unnamed := slices.DeleteFunc(slices.Clone(jobs), func(id graph.ID) bool { return !names[id].IsZero() })
	if err := v.rows.Names(ctx, unnamed, func(id graph.ID, name graph.Name) error {
		names[id] = name
		return nil
	}); err != nil {
		return err
	}
	for i, version := range versions {
		key, err := v.keyOf(ctx, graph.Key{Subject: subjects[i], Origin: version.Record.Origin})
		if err != nil {
			return err
		}
		if key.Subject != subjects[i] {
			version.Reported, version.Evidence = version.Record.Subject, evidence[subjects[i]]
			version.Record.Subject, version.Record.Origin = names[key.Subject], key.Origin
		}
		if err := emit(version); err != nil {
			return err
		}
	}
	return nil
}

// JoinJobParts gives a job the facets and the time of deletion that follow from its parts in several stores. The first
// part has the job's own name, and the others their Reports. job.Observed must have all their facets, and is changed.
func JoinJobParts(job *Node, parts []*Node) {
	for _, part := range parts[1:] {
		job.Irregular, job.Stamp = job.Irregular || part.Irregular, 0
		for name, facet := range part.Observed {
			job.Observed[name] = withMissingMembers(job.Observed[name], facet)
		}
		switch {
		case part.Reports != nil && part.Reports.IsCurrent:
			job.Deleted = 0
		case job.Deleted != 0:
			job.Deleted = max(job.Deleted, part.Deleted)
		}
	}
}
