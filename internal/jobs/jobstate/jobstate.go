// Package jobstate reads what regions have concluded about jobs over time: their variants, and whether they and their
// flows are active. All answers that depend on that ask here, so they agree.
package jobstate

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// A State is the activity of a job or a flow.
type State struct {
	Activity graph.Activity
	// Since is when it stopped being active, or 0. LastRun is the start of its last run, or 0 if it has had none.
	Since, LastRun int64
}

// IsActive reports whether it still runs, or needs no runs.
func (s State) IsActive() bool { return s.Activity == graph.Active }

// Or returns the state of something that either of two jobs or flows keeps up.
func (s State) Or(o State) State {
	sum := State{min(s.Activity, o.Activity), max(s.Since, o.Since), max(s.LastRun, o.LastRun)}
	if sum.IsActive() {
		sum.Since = 0
	}
	return sum
}

// None is the state that Or ignores.
var None = State{Activity: graph.OneOff}

// A Job has what all sources of a job show.
type Job struct {
	State
	// Variants is empty unless there are several. Cut is set if some are missing.
	Variants []Variant
	Cut      bool
	// HasFailed is set if its last run has.
	HasFailed bool

	// views are the outputs that read their inputs whenever they are used. Only a job with inactive flows has them.
	views []graph.ID
	// isReported is set once a source has been added.
	isReported bool
	// lastStart is that of the run that HasFailed is about.
	lastStart int64
}

// A Variant is one of the things that the runs of a job do.
type Variant struct {
	State
	// Reads and Writes are sorted nodes.
	Reads, Writes []graph.ID
	// First is the start of its first run. Interval is the usual time between two, or 0 if only one is known.
	First, Interval int64
}

// An Index has the jobs that have been loaded from one view. Load must not be called concurrently with any method.
type Index struct {
	// Gaps are the regions that have not responded. Their jobs count as active.
	Gaps []view.Gap

	view view.View
	jobs map[graph.ID]*Job
}

// NewIndex returns an empty index over a view.
func NewIndex(v view.View) *Index { return &Index{view: v, jobs: map[graph.ID]*Job{}} }

// Load reads the processes among some nodes, unless it has before.
func (x *Index) Load(ctx context.Context, nodes []graph.ID) error {
	var missing []graph.ID
	for _, id := range nodes {
		if id.Kind() == graph.ProcessKind && x.jobs[id] == nil {
			x.jobs[id], missing = &Job{}, append(missing, id)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	missing = graph.SortedSet(missing)
	gaps, err := x.view.Contributions(ctx, missing, func(v plan.Version) error {
		if j := x.jobs[v.Record.Subject.ID()]; j != nil {
			j.add(&v)
		}
		return nil
	})
	x.Gaps = append(x.Gaps, gaps...)
	if err != nil {
		return err
	}
	return cmp.Or(x.resolveVariants(ctx, missing), x.findViews(ctx, missing))
}

// LoadIrregular is a faster Load for callers that do not need the last run of an active job. It reads the reports of
// only those few jobs that have variants or are inactive.
func (x *Index) LoadIrregular(ctx context.Context, nodes []graph.ID) error {
	var missing, irregular []graph.ID
	for _, id := range nodes {
		if id.Kind() == graph.ProcessKind && x.jobs[id] == nil {
			missing = append(missing, id)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	gaps, err := x.view.Nodes(ctx, graph.SortedSet(missing), view.WantBrief, func(n view.Node) error {
		if n.Irregular {
			irregular = append(irregular, n.ID)
		}
		return nil
	})
	x.Gaps = append(x.Gaps, gaps...)
	if err != nil {
		return err
	}
	return x.Load(ctx, irregular)
}

// add adds what one source reports.
func (j *Job) add(v *plan.Version) {
	r := &v.Record
	origin := r.Key().AsReported().Origin
	if !r.HasOwnRuns() || graph.IsDeclaration(origin) || v.Content == nil && !r.HasOnlyFailed() {
		return
	}
	state := State{Activity: r.Activity, Since: r.InactiveSince}
	if run := r.LastRun(); run != nil {
		state.LastRun = run.Start
	}
	if n := len(r.Runs); n > 0 && r.Runs[n-1].Start >= j.lastStart {
		j.HasFailed, j.lastStart = r.Runs[n-1].Failed > r.Runs[n-1].Complete, r.Runs[n-1].Start
	}
	if j.isReported {
		state = state.Or(j.State)
	}
	j.State, j.isReported, j.Cut = state, true, j.Cut || r.Variation != nil && r.Variation.Cut

	for _, variant := range r.Variants() {
		own := Variant{Reads: variant.Reads, Writes: variant.Writes, First: variant.First}
		own.LastRun, own.Interval = r.Recurrence(variant.Shape)
		own.Activity, own.Since = max(variant.Activity, r.Activity), r.InactiveSince
		j.Variants = append(j.Variants, own)
	}
}

// resolveVariants replaces the names in the variants of some jobs by their nodes.
func (x *Index) resolveVariants(ctx context.Context, jobs []graph.ID) error {
	var lists []*[]graph.ID
	var names []graph.ID
	for _, id := range jobs {
		for i := range x.jobs[id].Variants {
			v := &x.jobs[id].Variants[i]
			lists, names = append(lists, &v.Reads, &v.Writes), append(append(names, v.Reads...), v.Writes...)
		}
	}
	if len(names) == 0 {
		return nil
	}
	nodes, gaps, err := view.NodesOf(ctx, x.view, graph.SortedSet(names))
	x.Gaps = append(x.Gaps, gaps...)
	for _, list := range lists {
		resolved := make([]graph.ID, len(*list))
		for i, name := range *list {
			resolved[i] = cmp.Or(nodes[name], name)
		}
		*list = graph.SortedSet(resolved)
	}
	return err
}

// findViews sets Job.views for some jobs.
func (x *Index) findViews(ctx context.Context, jobs []graph.ID) error {
	jobs = slices.DeleteFunc(slices.Clone(jobs), func(id graph.ID) bool { return !x.jobs[id].HasInactiveFlows() })
	if len(jobs) == 0 {
		return nil
	}
	outputs, gaps, err := view.Uses(ctx, x.view, jobs, graph.Downstream)
	if err != nil {
		return err
	}
	var stores []graph.ID
	for _, list := range outputs {
		stores = append(stores, list...)
	}
	isView := map[graph.ID]bool{}
	more, err := x.view.Nodes(ctx, graph.SortedSet(stores), 0, func(n view.Node) error {
		isView[n.ID] = strings.HasSuffix(n.Facts.Kind, "VIEW") && n.Environment == ""
		return nil
	})
	for job, list := range outputs {
		if j := x.jobs[job]; j != nil {
			j.views = slices.DeleteFunc(list, func(id graph.ID) bool { return !isView[id] })
		}
	}
	x.Gaps = slices.Concat(x.Gaps, gaps, more)
	return err
}

// Job returns a job that has been loaded, or else one that is active. It must not be modified. x may be nil.
func (x *Index) Job(id graph.ID) *Job {
	if x == nil || x.jobs[id] == nil {
		return &unknown
	}
	return x.jobs[id]
}

var unknown Job

// HasInactiveFlows reports whether any flow of the job may be inactive.
func (j *Job) HasInactiveFlows() bool {
	return !j.IsActive() || slices.ContainsFunc(j.Variants, func(v Variant) bool { return !v.IsActive() })
}

// Flow returns the state of a flow of the job. An end that is no data store or column, such as the job itself or the
// zero ID, matches all of its inputs or outputs.
func (j *Job) Flow(from, to graph.ID) State {
	has := func(list []graph.ID, end graph.ID) bool {
		return end.Kind() != graph.DataStoreKind || slices.Contains(list, end.Base())
	}
	state, inVariant := None, false
	feedsView := len(j.views) > 0 && has(j.views, to)
	for i := range j.Variants {
		if v := &j.Variants[i]; has(v.Reads, from) && has(v.Writes, to) {
			state, inVariant = state.Or(v.State), true
		}
	}
	if !inVariant {
		state = j.State
	}

	// A view depends on its inputs for as long as it exists. Those of sandboxes are seldom reported to be dropped.
	if feedsView {
		return State{LastRun: state.LastRun}
	}
	return state
}

// WrittenWith returns those of the job's outputs that it writes in the same runs as one of some others, or if there are
// no others, in the runs that read an input.
func (j *Job) WrittenWith(outputs []graph.ID, input graph.ID, others []graph.ID) []graph.ID {
	var together, apart []graph.ID
	isOther := func(id graph.ID) bool { return slices.Contains(others, id) }
	for _, v := range j.Variants {
		if slices.ContainsFunc(v.Writes, isOther) || len(others) == 0 && slices.Contains(v.Reads, input) {
			together = append(together, v.Writes...)
		} else {
			apart = append(apart, v.Writes...)
		}
	}
	return slices.DeleteFunc(slices.Clone(outputs), func(id graph.ID) bool {
		return slices.Contains(apart, id) && !slices.Contains(together, id)
	})
}

// Needs reports whether the runs that write some outputs may read an input.
func (j *Job) Needs(input graph.ID, outputs []graph.ID) bool {
	return len(outputs) == 0 || !slices.ContainsFunc(j.Variants, func(v Variant) bool {
		return slices.Contains(v.Reads, input)
	}) || len(j.WrittenWith(outputs, input, nil)) > 0
}

// Of returns the state of a job, or that of a data store with some writers. The jobs must have been loaded.
func (x *Index) Of(node graph.ID, writers []graph.ID) State {
	if len(writers) == 0 {
		return x.Job(node).State
	}
	state := None
	for _, job := range writers {
		state = state.Or(x.Job(job).Flow(job, node))
	}
	return state
}
