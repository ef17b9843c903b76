package backfill

import (
	"context"
	"slices"
	"strings"
	"time"

	"headwater/analysis/affected"
	"headwater/graph"
	"headwater/internal/jobs/jobstate"
)

// findLive sets planner.live to the data stores and tasks that active flows lead to.
func (p *planner) findLive(ctx context.Context, roots, tasks []graph.ID) error {
	if err := p.jobs.Load(ctx, tasks); err != nil {
		return err
	}
	g := digraph{}
	for _, f := range p.result.Flows {
		if p.stateOf(f).IsActive() {
			g.add(f.From, f.To)
			g.add(f.From, f.Task)
		}
	}
	for _, id := range g.sorted(roots) {
		p.live[id] = true
	}
	return nil
}

// stateOf returns that of a flow. A task that has changed is asked for, and so runs in any case.
func (p *planner) stateOf(f affected.Flow) jobstate.State {
	for i := range p.Roots {
		if p.Roots[i].ID == f.Task {
			return jobstate.State{}
		}
	}
	return p.jobs.Job(f.Task).Flow(f.From, f.To)
}

// isLive reports whether the change passes a flow without a run of a dormant or one-off job.
func (p *planner) isLive(f affected.Flow) bool { return p.live[f.From] && p.stateOf(f).IsActive() }

// skipInactive notes the steps that no active flow leads to. To the others it adds which of their variants must run.
func (p *planner) skipInactive() {
	for _, f := range p.result.Flows {
		if p.runs(f) && !p.live[f.Task] && p.inactive[f.Task] == "" {
			p.inactive[f.Task] = "reads " + p.name(f.From) + ", which changes only if a dormant or one-off job runs"
			if state := p.stateOf(f); !state.IsActive() {
				p.inactive[f.Task] = describeInactive(state)
			}
		}
	}
	for task, step := range p.steps {
		changes := func(id graph.ID) bool { return slices.Contains(step.Outputs, id) }
		isUnconcerned := func(v jobstate.Variant) bool { return !slices.ContainsFunc(v.Writes, changes) }
		if slices.ContainsFunc(p.jobs.Job(task).Variants, isUnconcerned) {
			var names []string
			for _, output := range step.Outputs {
				names = append(names, p.name(output))
			}
			slices.Sort(names)
			step.Reason += "; only its runs that write " + strings.Join(names, ", ")
		}
	}
}

// skipOverwritten reports whether a writer is inactive whose rows a step overwrites. It is then listed as skipped, and
// that step gets a doubt, since nothing brings the rows back.
func (p *planner) skipOverwritten(store graph.ID, w, first *writer) bool {
	state := p.stateOf(affected.Flow{To: store, Task: w.task})
	if state.IsActive() {
		// Its own input may be unchanged, but it has to run all the same.
		if p.inactive[w.task] != "" {
			delete(p.inactive, w.task)
			p.steps[w.task].Reason = p.overwrittenBy(store, first)
		}
		return false
	}
	step := p.steps[first.task]
	step.doubt("this job may undo what " + w.name.Name + " wrote to " + p.name(store) + ", which is not run again")
	if p.steps[w.task] == nil {
		p.inactive[w.task] = describeInactive(state)
		p.steps[w.task] = &Step{
			Task: w.task, Outputs: []graph.ID{store}, Path: step.Path,
			Partitions: first.days, Runs: first.days, Once: true,
		}
	}
	return true
}

func (p *planner) overwrittenBy(store graph.ID, first *writer) string {
	return "writes to " + p.name(store) + ", which " + first.name.Name + " overwrites"
}

func describeInactive(state jobstate.State) string {
	day := time.Unix(0, state.LastRun).UTC().Format(time.DateOnly)
	if state.Activity == graph.OneOff {
		return "is a one-off that ran on " + day
	}
	return "is dormant, and last ran on " + day
}
