package retract

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest"
	"headwater/ingest/runs"
	"headwater/internal/arrival"
	"headwater/internal/cluster/undo"
	"headwater/internal/identity/dated"
	"headwater/region/internal/forget"
	"headwater/region/internal/journal"
	"headwater/region/internal/reconcile"
	"headwater/region/log"
)

// A retraction takes reports out of the graph and the history of runs. These invariants hold:
//
//  1. It only appends to the log, so every copy of the region does the same. Intake goes on meanwhile.
//  2. A contribution loses its runs, and regains those that they have displaced, in one task.
//  3. Every step can be repeated, and the journal keeps the reports until the last step. A retraction that was
//     interrupted is therefore finished by running it again.
type retraction struct {
	*Retractor
	query   undo.Retraction
	sources undo.Sources
	// inputs is sources, or nil if these are all.
	inputs undo.Inputs
	// The span is [from, until). since is when the journal begins, and began when the retraction did.
	from, until, since, began int64

	targets map[graph.Key]*target
	// retracted are the selected reports of the journal, and observed the names of their facets and partitions. others
	// are the remaining reports about these names and about the targets, as far as they are needed.
	retracted, others []*journal.Report
	observed          map[graph.ID]graph.Name
	// revised take the places of some retracted reports. known has the IDs of all of these reports.
	revised []*journal.Report
	known   map[journal.ID]bool
	// keptTimes has the sorted times of the remaining reports that are close to those of lost ones.
	keptTimes []int64
	// names has all that the targets mention. written has the time from which each of their outputs may differ.
	names   map[graph.ID]graph.Name
	written map[graph.ID]int64

	listed  []undo.Listed
	outcome undo.Outcome
	result  undo.Result
}

func (rt *Retractor) newRetraction(q undo.Retraction, sources undo.Sources) *retraction {
	x := &retraction{
		Retractor: rt, query: q, sources: sources, began: time.Now().UnixNano(), targets: map[graph.Key]*target{},
		observed: map[graph.ID]graph.Name{}, names: map[graph.ID]graph.Name{}, written: map[graph.ID]int64{},
		known:   map[journal.ID]bool{},
		outcome: undo.Outcome{Remains: map[graph.Key]undo.Remainder{}, Runs: map[undo.Run]bool{}},
	}
	x.inputs, _ = sources.(undo.Inputs)
	clamp := func(t time.Time) int64 { return min(max(int64(t.Sub(time.Unix(0, 0))), 0), x.began) }
	x.from, x.until = clamp(q.From), clamp(cmp.Or(q.Until, time.Now()))
	return x
}

// Retract implements region.Node.Retract.
func (rt *Retractor) Retract(
	ctx context.Context, q undo.Retraction, sources undo.Sources, apply bool,
) (undo.Result, error) {
	x := rt.newRetraction(q, sources)
	state := rt.Log.BeginBeside()
	x.since = rt.Journal.Since(state)
	x.query.From, x.query.Until = time.Unix(0, x.from), time.Unix(0, x.until)
	if q.Token != "" { // what a token sent before the journal stays
		x.query.From = time.Unix(0, max(x.from, x.since))
	}
	x.result.Scopes = map[string]undo.Scope{rt.Region: {Until: x.query.Until}}
	rt.Journal.Seal(x.until)
	if err := cmp.Or(state.Err(), rt.Sink.WaitDerived(ctx, rt.Sink.Receipt())); err != nil {
		return x.result, err
	}
	if err := x.selectReports(ctx); err != nil || x.result.Count == 0 {
		return x.result, err
	}
	err := reconcile.Read(ctx, rt.Store, func(v view.View) error { return x.preview(ctx, v) })
	if err != nil || !apply {
		return x.result, err
	}

	for _, step := range []func(context.Context) error{
		x.noteEarlierTables, x.retractObservations, x.retractRuns, x.restoreConcurrent, x.judgeInactive,
		// The first round revives the jobs that were overtaken, and the second derives their readers' past again.
		x.retractConclusions, x.retractConclusions,
		x.forgetUnused, x.finish,
	} {
		err := step(ctx)
		if err == nil {
			err = rt.Sink.WaitSettled(ctx, rt.Sink.Receipt())
		}
		if err != nil {
			return x.result, fmt.Errorf("the retraction is incomplete, so run it again: %w", err)
		}
	}
	return x.result, rt.AwaitStandby(ctx)
}

// preview fills in the result, and notes what the later steps need to know of the state before them.
func (x *retraction) preview(ctx context.Context, v view.View) error {
	trial := x.newTrial(v)
	for _, t := range x.sortedTargets() {
		task := x.task(t)
		if err := x.survey(ctx, v, t, task.Time); err != nil {
			return err
		}
		if err := trial.add(ctx, &task); err != nil {
			return err
		}
		now, newest, _, err := trial.state.Current(task.Key())
		if err != nil {
			return err
		}
		x.noteOutcome(t, undo.Remainder{Subject: t.subject, Content: now, Time: newest.End})
		for _, r := range t.lost() {
			x.result.Times = append(x.result.Times, r.Time)
			x.listed = append(x.listed, undo.Listed{
				Source: r.Sender.Source, Subject: t.subject, Origin: t.origin,
				Exists: now != nil, WasDeleted: r.State == graph.Deleting,
				WasRemoved: r.State == graph.Deleting && r.Arrived != 0 && strings.HasPrefix(r.Run, graph.RemovedRun),
			})
		}
		x.warnAbout(t)
	}
	slices.Sort(x.result.Times)
	x.listed = slices.Compact(x.listed)

	stale, err := x.sources.Retracted(x.listed, time.Unix(0, x.until), false)
	if err != nil {
		return err
	}
	for _, source := range stale {
		x.result.Warn(fmt.Sprintf("Scan or pull the source %q again: its list of problems does not return, "+
			"nor does a report that a later scan found unchanged.", source))
	}
	if _, err := x.observationTasks(ctx); err != nil { // for its caveat
		return err
	}
	return trial.describe(ctx, &x.result.Difference, func(id graph.ID) bool { return x.isOnlyInTargets(ctx, v, id) })
}

// noteOutcome records what a target loses and what remains of it, for the inputs and for other regions.
func (x *retraction) noteOutcome(t *target, rest undo.Remainder) {
	x.outcome.Remains[graph.Key{Subject: t.subject.ID(), Origin: t.origin}] = rest
	kept, writes := runsOf(t.kept), undo.Writes{Tables: t.outputs}
	for _, r := range t.lost() {
		x.outcome.Runs[undo.Run{Origin: t.origin, RunKey: r.RunKey()}] = kept[r.RunKey()] == nil
		writes.Times = append(writes.Times, r.Time)
	}
	slices.Sort(writes.Times)
	if len(writes.Tables) > 0 {
		x.result.Writes = append(x.result.Writes, writes)
	}
}

// isOnlyInTargets reports whether no other contribution has ever mentioned a name. One that has ended keeps the name,
// and may even return.
func (x *retraction) isOnlyInTargets(ctx context.Context, v view.View, name graph.ID) bool {
	h, err := view.HistoryOf(ctx, v, name, forget.MaxRemains+2*len(x.targets))
	return err == nil && !slices.ContainsFunc(h.Contributions, func(c *plan.Contribution) bool {
		k := c.Record.Key()
		k.Origin, _ = graph.SourceOrigin(k.Origin)
		return x.targets[k] == nil && !isConclusion(k.Origin) && graph.System(k.Origin) != graph.RuleOrigin
	})
}

// survey notes the names that a target mentions, also in what is derived from it. It changes from a time on.
func (x *retraction) survey(ctx context.Context, v view.View, t *target, from int64) error {
	stored, err := view.StoredContributions(ctx, v, t.subject.ID())
	if err != nil {
		return err
	}
	contents, lost := []*graph.Content{{}}, runsOf(t.lost())
	for _, r := range t.retracted {
		contents = append(contents, &r.Content)
	}
	for _, c := range stored {
		if c.Record.Origin != t.origin && c.Record.Origin != graph.DerivedOrigin(t.origin) {
			continue
		}
		all, err := c.Contents()
		if err != nil {
			return err
		}
		contents = append(contents, all...)
		for _, run := range c.Record.Runs {
			if c.Record.Origin == t.origin && lost[run.Key()] == nil {
				t.firstOther = min(t.firstOther, run.Start)
				if !run.Retires() {
					t.lastOther = max(t.lastOther, run.End)
				}
			}
		}
	}

	changes := func(id graph.ID) { x.written[id] = min(cmp.Or(x.written[id], from), from) }
	changes(t.subject.ID())
	x.names[t.subject.ID()] = t.subject
	var ids graph.IDCache
	for _, c := range contents {
		c.EachName(t.subject, func(name graph.Name, writes bool) {
			id := ids.Base(name)
			x.names[id] = name.DataStore()
			if writes {
				changes(id)
				t.outputs = append(t.outputs, id)
			}
			if len(t.estimated) > 0 {
				t.mentions = append(t.mentions, id)
			}
		})
		for _, read := range c.Reads {
			if len(read.Facts.Columns)+len(read.Aliases) > 0 {
				changes(ids.ID(read.Name))
			}
		}
	}
	t.mentions, t.outputs = graph.SortedSet(t.mentions), graph.SortedSet(t.outputs)
	for _, id := range t.outputs {
		node, err := v.Resolve(ctx, id)
		if err != nil {
			return err
		}
		if node != id {
			t.outputs = append(t.outputs, node)
		}
	}
	return nil
}

// warnAbout adds the caveats for what the reports of a target have left outside the graph and the history of runs.
func (x *retraction) warnAbout(t *target) {
	if graph.System(t.origin) == "querylog" {
		x.result.Warn("Usage counts and audited reads from query logs stay.")
	}
	for _, r := range t.retracted {
		if r.Time < x.since {
			x.warnUnrecorded("If one of these runs was also reported before then, it is removed all the same.")
		}
		if slices.ContainsFunc(r.Observed, func(o graph.Observation) bool { return dated.IsPattern(o.Name) }) {
			x.result.Warn("Dated names that have been folded into one data store stay folded.")
		}
	}
}

// appendTasks appends entries that neither the journal nor the history records.
func (rt *Retractor) appendTasks(ctx context.Context, state *log.Txn, entries ...[]graph.Delta) error {
	if err := rt.Sink.CanAppend(); err != nil {
		return err
	}
	entries = slices.DeleteFunc(entries, func(e []graph.Delta) bool { return len(e) == 0 })
	offset, err := rt.Log.AppendDelivery(ctx, log.Delivery{Events: entries, State: state})
	if err != nil {
		return err
	}
	return rt.WaitOffset(ctx, offset)
}

// A historyEditor is a History from which events can be removed.
type historyEditor interface {
	Edit(s ingest.State, edit func(*runs.Recorder)) (committed func())
}

// tasksPerWrite is how many contributions one entry of the log changes.
const tasksPerWrite = 100

// retractRuns takes the reports out of their contributions, and out of the history.
//
// Events that arrive meanwhile wait for one round. After each round, the remaining readers of a table whose schema has
// lost a report are derived again. Rounds of a fixed size would make that quadratic, so they take a fixed share.
func (x *retraction) retractRuns(ctx context.Context) error {
	const leastTargets, share = 2000, 2
	for targets := x.sortedTargets(); len(targets) > 0; {
		n := min(len(targets), max(leastTargets, len(targets)/share))
		if err := x.retractFrom(ctx, targets[:n]); err != nil {
			return err
		}
		targets = targets[n:]
	}
	return nil
}

func (x *retraction) retractFrom(ctx context.Context, targets []*target) error {
	var tasks []graph.Delta
	state := x.Log.BeginBeside()
	for _, t := range targets {
		tasks = append(tasks, x.task(t))
		history, ok := x.History.(historyEditor)
		if !ok {
			continue
		}

		// A deletion has removed the schedule of a task, but not the facet that it was read from.
		definitions, err := x.observations(ctx, []graph.ID{t.subject.ID()}, func(o plan.Observed) bool {
			return o.Name == "task" && o.Time < x.since && strings.HasPrefix(t.origin, "task")
		})
		if err != nil {
			return err
		}
		own := x.Log.BeginBeside()
		defer history.Edit(own, func(h *runs.Recorder) { t.editHistory(h, definitions) })()
		state.Include(own)
	}
	return x.appendTasks(ctx, state, slices.Collect(slices.Chunk(tasks, tasksPerWrite))...)
}

// editHistory removes the lost reports, and records those again that may have shared a key with them.
func (t *target) editHistory(h *runs.Recorder, definitions []plan.Observed) {
	for _, r := range t.lost() {
		h.Retract(&r.Delta)
	}
	if n := len(t.estimated); n > 0 {
		h.RetractSpan(t.subject.ID(), t.mentions, t.estimated[0].Time, t.estimated[n-1].Time)
	}
	for _, o := range definitions {
		d := observationDelta(graph.Report, t.subject, o)
		d.Origin = t.origin
		h.Record(&d)
	}
	lost := runsOf(t.lost())
	for _, r := range t.kept {
		if r.Run == "" || r.State == graph.Deleting || lost[r.RunKey()] != nil || len(t.estimated) > 0 {
			h.Record(&r.Delta)
		}
	}
}

// restoreConcurrent adds the events of retracted runs again that have arrived since the journal was read.
func (x *retraction) restoreConcurrent(ctx context.Context) error {
	const longestWrite = int64(time.Minute)
	lost := map[graph.Key]map[graph.RunKey][]*journal.Report{}
	for key, t := range x.targets {
		lost[key] = runsOf(t.retracted)
	}
	late, err := x.readJournal(ctx, x.began-longestWrite, func(r *journal.Report) bool {
		return !x.known[r.ID()] && lost[r.Key()][r.RunKey()] != nil
	})
	if err != nil || len(late) == 0 {
		return err
	}
	var events [][]graph.Delta
	for _, r := range late {
		events = append(events, []graph.Delta{r.Delta})
	}
	state := x.Log.BeginBeside()
	if x.History != nil {
		defer x.History.Record(state, events)()
	}
	return x.appendTasks(ctx, state, events...)
}

// finish updates what the inputs remember, and takes the reports out of the journal.
func (x *retraction) finish(ctx context.Context) error {
	if _, err := x.sources.Retracted(x.listed, time.Unix(0, x.until), true); err != nil {
		return err
	}
	if x.inputs != nil {
		if err := x.inputs.Forget(ctx, &x.query, &x.outcome); err != nil {
			return err
		}
	}
	state, isRevised := x.Log.BeginBeside(), map[journal.ID]bool{}
	for _, r := range x.revised {
		isRevised[r.ID()] = true
	}
	journal.Remove(state, slices.DeleteFunc(x.retracted, func(r *journal.Report) bool { return isRevised[r.ID()] }))
	err := errors.Join(x.Journal.Replace(state, x.revised), arrival.RecordRetraction(state, &x.query, x.began))
	if err != nil {
		return err
	}
	return x.appendTasks(ctx, state)
}
