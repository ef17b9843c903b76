package retract

import (
	"cmp"
	"context"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/cluster/undo"
	"headwater/internal/identity/wildcard"
	"headwater/internal/jobs/jobstate"
	"headwater/region/internal/reconcile"
)

// RetireJobs ends the dormant and one-off jobs that q selects, except the creators of views that exist. Unless apply
// is set, it only lists them.
func (rt *Retractor) RetireJobs(ctx context.Context, q undo.Retirement, apply bool) (result undo.Result, err error) {
	if err := rt.Sink.WaitSettled(ctx, rt.Sink.Receipt()); err != nil {
		return result, err
	}
	var idle []graph.ID
	for record, err := range rt.Store.Contributions(ctx, graph.Key{}) {
		if err != nil {
			return result, err
		}
		if record.Activity != graph.Active && record.DeletedAt() == 0 &&
			!rt.IsActiveElsewhere(record.Subject.ID()) {
			idle = append(idle, record.Subject.ID())
		}
	}

	var events [][]graph.Delta
	err = reconcile.Read(ctx, rt.Store, func(v view.View) error {
		v = view.JoinJobs(v)
		if result, err = rt.idleJobs(ctx, v, graph.SortedSet(idle), q); err != nil || !apply {
			return err
		}
		for _, job := range result.Jobs {
			deltas, err := retiring(ctx, v, job.Name.ID())
			if err != nil {
				return err
			}
			events = append(events, deltas)
		}
		return nil
	})
	if err != nil || !apply {
		return result, err
	}
	ctx = undo.WithSender(ctx, undo.Sender{Source: undo.RetirementSource})
	for batch := range slices.Chunk(events, tasksPerWrite) {
		if _, err := rt.Sink.Append(ctx, batch); err != nil {
			return result, err
		}
	}
	return result, rt.Sink.WaitSettled(ctx, rt.Sink.Receipt())
}

// idleJobs returns the jobs of some processes that q selects.
func (rt *Retractor) idleJobs(ctx context.Context, v view.View, processes []graph.ID, q undo.Retirement) (
	result undo.Result, _ error) {
	var ids []graph.ID
	var names []graph.Name
	if _, err := v.Nodes(ctx, processes, view.WantUncached, func(node view.Node) error {
		if q.Namespace == "" || q.Namespace == node.Name.Namespace {
			ids, names = append(ids, node.ID), append(names, node.Name)
		}
		return nil
	}); err != nil {
		return result, err
	}
	index := jobstate.NewIndex(v)
	if err := index.Load(ctx, ids); err != nil {
		return result, err
	}

	for i, name := range names {
		state := index.Job(ids[i])
		job := undo.Job{Name: name, Activity: state.Activity, LastRun: state.LastRun}
		environment, err := rt.environmentOfOutputs(ctx, v, ids[i])
		if err != nil {
			return result, err
		}
		job.Environment = cmp.Or(rt.Names.EnvironmentOf(name), environment)
		inEnvironment := q.Environment == "" || q.Environment == cmp.Or(job.Environment, undo.Production) ||
			job.Environment != "" && wildcard.Match(q.Environment, job.Environment)
		switch {
		case state.IsActive() || !inEnvironment || q.Activity != "" && q.Activity != job.Activity.String():
		case !q.LastRunBefore.IsZero() && !time.Unix(0, job.LastRun).Before(q.LastRunBefore):
		case state.Flow(graph.ID{}, graph.ID{}).IsActive(): // it feeds a view
			result.Spared++
		default:
			result.Jobs = append(result.Jobs, job)
		}
	}
	result.Count = len(result.Jobs)
	return result, nil
}

// environmentOfOutputs returns the environment that all outputs of a job are in, or "".
func (rt *Retractor) environmentOfOutputs(ctx context.Context, v view.View, job graph.ID) (string, error) {
	outputs, _, err := view.Uses(ctx, v, []graph.ID{job}, graph.Downstream)
	if err != nil {
		return "", err
	}
	var all []string
	_, err = v.Nodes(ctx, outputs[job], view.WantUncached, func(store view.Node) error {
		all = append(all, rt.Names.EnvironmentOf(store.Name))
		return nil
	})
	if len(slices.Compact(all)) != 1 {
		return "", err
	}
	return all[0], err
}

// retiring returns the deletions of an inactive job. They have the time at which it became inactive, so a run that
// has begun since brings it back, even if its events arrive late.
func retiring(ctx context.Context, v view.View, job graph.ID) (deltas []graph.Delta, err error) {
	_, err = v.Contributions(ctx, []graph.ID{job}, func(c plan.Version) error {
		if r := &c.Record; r.Activity != graph.Active && r.DeletedAt() == 0 {
			last, _ := r.LastEvents()
			deltas = append(deltas, graph.Delta{
				Subject: c.ReportedName(), Origin: r.Key().AsReported().Origin,
				State: graph.Deleting, Time: max(r.InactiveSince, last+1),
			})
		}
		return nil
	})
	return deltas, err
}
