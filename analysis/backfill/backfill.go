// Package backfill plans which tasks must run again, for which days and in which order, after data have been corrected.
//
// [NewPlan] asks package affected where the changed columns flow. It then carries the range of days along these flows: the SQL
// of each task shows which days of an input a run reads and which day it writes (transfer.go, window.go). It adds the other
// writers of what is overwritten (writers.go), and sorts the tasks into waves (order.go).
// Views are passed through, since nothing needs to run for them.
package backfill

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"headwater/analysis/affected"
	"headwater/analysis/script"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/derive"
	"headwater/internal/jobs/jobstate"
)

// Options describe what has changed, and which part of the plan is wanted.
type Options struct {
	// Roots are the columns and data stores that have been corrected, and the processes that have changed. Only the latter run
	// again themselves.
	Roots []view.Node
	// Days are the changed partitions; AllDays if they are not known. Column has the day in the roots. If it is empty, a column
	// with a usual name such as dt is taken.
	Days   Range
	Column string
	// First and Last, unless empty, limit the plan to the tasks from and up to these data stores and processes. A data store
	// includes the task that writes it.
	First, Last []view.Node
	// Keep, unless nil, selects the tasks to run.
	Keep func(task *view.Node) bool
	// Kinds, Limit and SQL are those of affected.Options.
	Kinds graph.Kinds
	Limit int
	SQL   *derive.Deriver
}

// A Plan is what must run again.
type Plan struct {
	// Steps are sorted by wave and name. Skipped are sorted by name: those that First, Last and Keep leave out,
	// dormant and one-off jobs, and what only these lead to.
	Steps, Skipped []*Step
	// Cut and Gaps are those of affected.Result.
	Cut  string
	Gaps []view.Gap
}

// A Step is a task that must run again.
type Step struct {
	// Task is a process, or a data store of which no process is known to write it.
	Task graph.ID
	Name graph.Name
	// Wave counts from 1. The steps of a wave depend only on those of earlier ones. It is 0 for a step that is skipped.
	Wave int
	// Outputs are the data stores of the task that change, and Partitions their days.
	Outputs    []graph.ID
	Partitions Range
	// Runs are the dates to run the task for. If Once is set it has no date, and a single run does it all.
	Runs Range
	Once bool
	// Sequential is set if a run reads what an earlier one wrote, so that they must follow each other.
	Sequential bool
	// Path leads from a root to the first of the outputs.
	Path []graph.ID
	// Reason is why the task must run, or why it is skipped. Doubt is why the step may be unnecessary or wrong, or empty.
	Reason, Doubt string
	// UnknownWindow is set if the days are a precaution, because of this task or one upstream.
	UnknownWindow bool
}

// A planner has the state of NewPlan.
type planner struct {
	Options
	view    view.View
	scripts *script.Loader
	result  *affected.Result
	gaps    []view.Gap

	jobs *jobstate.Index
	// live has the data stores and tasks that active flows lead to, and inactive why other tasks are skipped.
	live     map[graph.ID]bool
	inactive map[graph.ID]string

	changes   map[graph.ID]change // by data store
	transfers map[affected.Flow]transfer
	guessed   map[graph.ID]string // for a data store behind an unknown window: the one at which that is
	// staged has the temporary tables that hold the rows of one run, with the dates of the runs that change.
	staged map[graph.ID]Range
	steps  map[graph.ID]*Step
	before [][2]graph.ID // tasks and data stores that must follow each other although no flow connects them
}

// NewPlan returns the tasks to run. Options that make no sense give a graph.BadInputError.
func NewPlan(ctx context.Context, v view.View, o Options) (*Plan, error) {
	if o.Days.From > o.Days.To {
		return nil, &graph.BadInputError{What: "from: " + o.Days.From.String() + " is after " + o.Days.To.String()}
	}
	result, err := affected.Analyze(ctx, v, affected.Options{Roots: o.Roots, Kinds: o.Kinds, Limit: o.Limit, SQL: o.SQL})
	if err != nil {
		return nil, err
	}
	p := &planner{
		Options: o, view: v, scripts: result.Scripts, result: result, changes: map[graph.ID]change{},
		transfers: map[affected.Flow]transfer{}, guessed: map[graph.ID]string{}, steps: map[graph.ID]*Step{},
		staged: map[graph.ID]Range{}, jobs: jobstate.NewIndex(v), live: map[graph.ID]bool{}, inactive: map[graph.ID]string{},
	}
	p.scripts.Gaps = nil // those so far are in the result
	if err := p.spread(ctx); err != nil {
		return nil, err
	}
	p.addSteps()
	p.skipInactive()
	if err := p.addWriters(ctx); err != nil {
		return nil, err
	}
	if err := p.addSuppliers(ctx); err != nil {
		return nil, err
	}
	if err := p.doubtSideEffects(ctx); err != nil {
		return nil, err
	}
	p.joinStagedSteps()
	plan := &Plan{Cut: result.Cut}
	if err := p.order(ctx, plan); err != nil {
		return nil, err
	}
	slices.SortFunc(plan.Steps, func(a, b *Step) int { return cmp.Or(cmp.Compare(a.Wave, b.Wave), a.Name.Compare(b.Name)) })
	slices.SortFunc(plan.Skipped, func(a, b *Step) int { return a.Name.Compare(b.Name) })
	plan.Gaps = slices.Concat(result.Gaps, p.scripts.Gaps, p.jobs.Gaps, p.gaps)
	return plan, nil
}

func (p *planner) name(id graph.ID) string {
	name, _, _ := p.result.Describe(id)
	return cmp.Or(name.Name, id.String())
}

// spread finds the changed days of all data stores. One pass in topological order is exact unless flows form a cycle. A range
// that still grows in a later pass would grow for ever, so that end is opened.
func (p *planner) spread(ctx context.Context) error {
	g, leaving := digraph{}, map[graph.ID][]affected.Flow{}
	var tasks, roots []graph.ID
	for _, f := range p.result.Flows {
		g.add(f.From, f.To)
		leaving[f.From], tasks = append(leaving[f.From], f), append(tasks, f.Task)
	}
	for _, root := range p.Roots {
		roots, p.changes[root.ID.Base()] = append(roots, root.ID.Base()), change{p.Column, p.Days}
	}
	if err := cmp.Or(p.scripts.Load(ctx, tasks), p.findLive(ctx, roots, tasks)); err != nil {
		return err
	}
	order := g.sorted(roots)
	for pass, grown := 0, true; grown; pass++ {
		grown = false
		for _, from := range order {
			in, ok := p.changes[from]
			if !ok || p.isApplication(from) && !slices.Contains(roots, from) {
				continue
			}
			for _, f := range leaving[from] {
				if p.live[f.Task] && !p.isLive(f) {
					continue // the task runs for its other flows
				}
				t := transfer{change: in, runs: in.days}
				if from.Kind() != graph.ProcessKind {
					code, err := p.scripts.Script(ctx, f.Task)
					if err != nil {
						return err
					}
					if t, ok = transferOf(code, f.From, f.To, in); !ok {
						continue
					}
					t = p.throughStaging(code, f, in, t)
				}
				p.transfers[f] = t
				if p.live[f.To] && !p.isLive(f) {
					continue // a skipped task adds no days
				}
				if at := p.guessed[from]; p.guessed[f.To] == "" && t.unknown != "" {
					p.guessed[f.To] = p.name(f.To)
				} else if p.guessed[f.To] == "" && t.days != AllDays {
					p.guessed[f.To] = at
				}
				grown = p.widen(f.To, t.change, pass > 0) || grown
			}
		}
	}
	return nil
}

// isApplication reports whether a data store is a part of an application. What people did there cannot be run again.
func (p *planner) isApplication(store graph.ID) bool {
	_, kind, _ := p.result.Describe(store)
	return kind == "API" || kind == "ENDPOINT" || kind == "PAGE"
}

// widen adds to the changed days of a data store, and reports whether they have grown.
func (p *planner) widen(store graph.ID, c change, open bool) bool {
	have, ok := p.changes[store]
	if ok && have.column != "" && c.column != "" && !strings.EqualFold(have.column, c.column) {
		c.days = AllDays
	}
	if ok {
		c = change{cmp.Or(have.column, c.column), have.days.union(c.days)}
		if open && c.days.From < have.days.From {
			c.days.From = Earliest
		}
		if open && c.days.To > have.days.To {
			c.days.To = Latest
		}
	}
	p.changes[store] = c
	return !ok || c.days != have.days
}

// runs reports whether something must run for a flow: its output keeps rows, or the task itself has changed.
func (p *planner) runs(f affected.Flow) bool {
	_, kind, deleted := p.result.Describe(f.To)
	_, counts := p.transfers[f]
	return counts && (f.From == f.Task || f.From.Kind() == graph.ProcessKind ||
		!script.IsVirtual(kind) && (!deleted || f.Task.Kind() == graph.ProcessKind))
}

// addSteps makes a step of each task with a flow that must run.
func (p *planner) addSteps() {
	entries := make(map[graph.ID]*affected.Entry, len(p.result.Entries))
	for _, e := range p.result.Entries {
		entries[e.ID] = e
	}
	reads := map[graph.ID][]affected.Flow{} // by task
	for _, f := range p.result.Flows {
		if !p.runs(f) {
			continue
		}
		t, step := p.transfers[f], p.steps[f.Task]
		if step == nil {
			step = &Step{Task: f.Task, Partitions: t.days, Runs: t.runs, Once: true, Path: []graph.ID{f.To}}
			if e := entries[f.To]; e != nil {
				step.Path = e.Path()
			}
			p.steps[f.Task] = step
		}
		step.Partitions, step.Runs, step.Once = step.Partitions.union(t.days), step.Runs.union(t.runs), step.Once && t.once
		if !slices.Contains(step.Outputs, f.To) {
			step.Outputs = append(step.Outputs, f.To)
		}
		if f.From == f.To && !t.once && !t.inPlace {
			step.Sequential = true
		} else {
			reads[f.Task] = append(reads[f.Task], f)
		}
		switch at := p.guessed[f.From]; {
		case t.unknown != "":
			step.UnknownWindow, step.Doubt = true, t.unknown
		case at != "" && !t.once && !step.UnknownWindow:
			step.UnknownWindow, step.Doubt = true, "the dates to rerun depend on the unknown date range read by "+at
		case f.Task.Kind() != graph.ProcessKind:
			step.Doubt = cmp.Or(step.Doubt, "no job is known to write it")
		case entries[f.To] != nil:
			step.Doubt = cmp.Or(step.Doubt, entries[f.To].Doubt())
		}
	}
	for _, step := range p.steps {
		if step.Reason = p.explain(step, reads[step.Task]); step.Sequential {
			step.Reason = strings.TrimPrefix(step.Reason+"; reads its own earlier output", "; ")
		}
	}
}

// explain returns the reason of a step: the first flow from outside the task, and those that add to its days.
func (p *planner) explain(step *Step, flows []affected.Flow) string {
	isOwn := func(f affected.Flow) bool { return slices.Contains(step.Outputs, f.From) }
	width := func(f affected.Flow) int64 { return int64(p.transfers[f].runs.To) - int64(p.transfers[f].runs.From) }
	slices.SortStableFunc(flows, func(a, b affected.Flow) int {
		return cmp.Or(graph.CompareBools(isOwn(a), isOwn(b)), cmp.Compare(width(b), width(a)), strings.Compare(p.name(a.From), p.name(b.From)))
	})
	var reasons []string
	var explained Range
	for i, f := range flows {
		t := p.transfers[f]
		if i > 0 && explained.union(t.runs) == explained {
			continue
		}
		explained = cmp.Or(explained, t.runs).union(t.runs)
		reason := "reads " + p.name(f.From)
		if p.changes[f.From].days == AllDays && p.Days != AllDays && !t.once {
			reason += ", where data for any day may change"
		}
		if f.From == f.Task || f.From.Kind() == graph.ProcessKind {
			reason = "has changed"
		}
		reasons = append(reasons, strings.TrimSuffix(reason+": "+t.reason, ": "))
	}
	return strings.Join(reasons, "; ")
}
