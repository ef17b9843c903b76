package retract

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/cluster/undo"
	"headwater/region/internal/derivation"
	"headwater/region/internal/forget"
	"headwater/region/internal/lifetime"
	"headwater/region/internal/namer"
	"headwater/region/internal/reconcile"
)

// isConclusion reports whether an origin is one of the reports that the region itself adds because of others.
func isConclusion(origin string) bool {
	return graph.System(origin) == lifetime.Origin || origin == graph.JoinOrigin || reconcile.IsInherited(origin) ||
		strings.HasPrefix(origin, graph.DroppedOrigin) || strings.Contains(origin, "/renamed/")
}

// IsRetractable reports whether an origin is that of a producer. Rules and declarations are withdrawn in other ways.
func IsRetractable(origin string) bool {
	_, isDerived := graph.SourceOrigin(origin)
	return !isDerived && !isConclusion(origin) && !graph.IsDeclaration(origin) && origin != graph.AliasOrigin &&
		graph.System(origin) != graph.RuleOrigin && graph.System(origin) != graph.SharedOrigin
}

// observationDelta returns a delta with one facet or partition.
func observationDelta(task graph.Task, name graph.Name, o plan.Observed) graph.Delta {
	seen := graph.Observation{Name: name, Partitions: []string{o.Name}}
	if o.Facet != nil {
		key, _ := json.Marshal(o.Name) // every string can be encoded
		seen = graph.Observation{Name: name, Facets: fmt.Appendf(nil, "{%s:%s}", key, o.Facet)}
	}
	return graph.Delta{Task: task, Subject: name.DataStore(), Time: o.Time, Observed: []graph.Observation{seen}}
}

// observationTasks returns an entry that removes the stored facets and partitions of the lost reports, and one that
// restores what these have replaced.
func (x *retraction) observationTasks(ctx context.Context) (entries [2][]graph.Delta, _ error) {
	lost := map[sighting]bool{}
	for _, r := range x.retracted {
		eachObserved(&r.Delta, func(_ graph.Name, o plan.Observed) { lost[sightingOf(o)] = true })
	}
	for _, t := range x.targets {
		for _, id := range t.mentions { // what an estimated report has observed is only known by its time
			x.observed[id] = x.names[id]
			for _, r := range t.estimated {
				lost[sighting{observedKey{node: id}, r.Time}] = true
			}
		}
	}
	stored, err := x.observations(ctx, slices.Collect(maps.Keys(x.observed)), func(o plan.Observed) bool {
		return lost[sightingOf(o)] || lost[sighting{observedKey{node: o.Node}, o.Time}]
	})

	// A store has the newest report of a facet, and the first of a partition.
	best := map[observedKey]plan.Observed{}
	for _, r := range x.others {
		eachObserved(&r.Delta, func(_ graph.Name, o plan.Observed) {
			k := sightingOf(o).observedKey
			have, ok := best[k]
			isNewer := graph.Newer(o.Time, o.Facet, have.Time, have.Facet)
			if !ok || k.isFacet && isNewer || !k.isFacet && o.Time < have.Time {
				best[k] = o
			}
		})
	}
	var unknown []graph.ID
	for _, o := range stored {
		entries[0] = append(entries[0], observationDelta(graph.Unobserve, x.observed[o.Node], o))
		if earlier, ok := best[sightingOf(o).observedKey]; ok {
			entries[1] = append(entries[1], observationDelta(graph.Observe, x.observed[o.Node], earlier))
		} else if x.since != 0 && (o.Facet != nil || o.Time < x.since) {
			unknown = append(unknown, o.Node.Base())
		}
	}
	isOlder := func(c *plan.Contribution) bool {
		return IsRetractable(c.Record.Origin) && c.Record.Runs[0].Start < x.since
	}
	return entries, errors.Join(err, x.eachHistory(ctx, unknown, func(_ graph.ID, users []*plan.Contribution) {
		if slices.ContainsFunc(users, isOlder) {
			x.warnUnrecorded("Older facets, schedules and partitions that these reports have overwritten " +
				"return only when they are reported again.")
		}
	}))
}

func (x *retraction) retractObservations(ctx context.Context) error {
	entries, err := x.observationTasks(ctx)
	if err != nil {
		return err
	}
	return x.appendTasks(ctx, nil, entries[:]...)
}

// maxNeighbours is how many contributions may mention a name for all of them to be examined again.
const maxNeighbours = 20_000

// maxCachedJobs bounds the memory of eachHistory.
const maxCachedJobs = 64

// eachHistory calls f with the contributions that mention each of some names, and with the others of their subjects.
func (x *retraction) eachHistory(ctx context.Context, names []graph.ID, f func(graph.ID, []*plan.Contribution)) error {
	return reconcile.Read(ctx, x.Store, func(v view.View) error {
		// The names are mostly those of a few jobs, whose records may be long.
		const longRuns = 32
		long := map[graph.ID][]*plan.Contribution{}
		read := func(subject graph.ID) (all []*plan.Contribution, err error) {
			if all = long[subject]; all != nil {
				return all, nil
			}
			all, err = view.StoredContributions(ctx, v, subject)
			if slices.ContainsFunc(all, func(c *plan.Contribution) bool { return len(c.Record.Runs) > longRuns }) {
				if len(long) == maxCachedJobs {
					clear(long)
				}
				long[subject] = all
			}
			return all, err
		}

		for _, id := range graph.SortedSet(names) {
			h, err := view.HistoryFrom(ctx, v, id, maxNeighbours, read)
			switch {
			case errors.Is(err, view.ErrNoHistory):
				x.result.Warn(fmt.Sprintf("%q has too many users for their past lineage to be corrected.", h.Name.Name))
			case err != nil:
				return err
			default:
				f(id, h.Contributions)
			}
		}
		return nil
	})
}

// A retractTasks has tasks graph.Retract by their contributions.
type retractTasks map[graph.Key]graph.Delta

// add adds the task that takes some runs out of a record, and derives its lineage again from a time on.
func (t retractTasks) add(r *plan.Record, from int64, isLost func(*plan.Run) bool) {
	d := graph.Delta{Task: graph.Retract, Subject: r.Subject, Origin: r.Origin, Time: from}
	if earlier, ok := t[r.Key()]; ok {
		d.Time = min(from, earlier.Time)
	}
	d.Retraction = new(graph.Retraction)
	for i := range r.Runs {
		if isLost(&r.Runs[i]) {
			d.Retraction.Runs = append(d.Retraction.Runs, r.Runs[i].Key())
		}
	}
	t[r.Key()] = d
}

func (rt *Retractor) appendAll(ctx context.Context, t retractTasks) error {
	sorted := slices.SortedFunc(maps.Values(t), func(a, b graph.Delta) int { return a.Key().Compare(b.Key()) })
	for tasks := range slices.Chunk(sorted, tasksPerWrite) {
		if err := rt.appendTasks(ctx, nil, tasks); err != nil {
			return err
		}
	}
	return nil
}

// retractConclusions removes the reports that the region has added because of a lost one, which have its time. It has
// all jobs examined again that use what the targets wrote: the reconciler can't find the neighbours of what is gone.
func (x *retraction) retractConclusions(ctx context.Context) error {
	// The original of a retracted copy has the same time, and keeps its conclusions.
	isLost := func(run *plan.Run) bool { return follows(run, x.result.Times) && !follows(run, x.keptTimes) }

	// What was derived from schemas that have expired can't be derived again.
	var oldest int64
	if x.Retention > 0 {
		oldest = x.began - int64(x.Retention)
	}

	tasks := retractTasks{}
	if err := x.eachHistory(ctx, slices.Collect(maps.Keys(x.written)), func(id graph.ID, users []*plan.Contribution) {
		x.written[id] = min(x.written[id], firstEnd(users))
		for _, c := range users {
			switch r := &c.Record; {
			case isRemnant(c) && r.Origin != graph.JoinOrigin:
				tasks.add(r, x.written[id], isLost)
			case IsRetractable(r.Origin) && r.Subject.Kind == graph.ProcessKind:
				tasks.add(r, max(x.written[id], oldest), func(*plan.Run) bool { return false })
			}
		}
	}); err != nil {
		return err
	}
	return x.appendAll(ctx, tasks)
}

// firstEnd returns the earliest time at which derived lineage among some contributions has ended, or plan.Forever. A
// false successor may have ended a job from before its own first run.
func firstEnd(all []*plan.Contribution) int64 {
	first := int64(plan.Forever)
	for _, c := range all {
		_, isDerived := graph.SourceOrigin(c.Record.Origin)
		for _, run := range c.Record.Runs {
			if isDerived && run.Deletes {
				first = min(first, run.Start)
			}
		}
	}
	return first
}

// judgeInactive has the inactive jobs in the namespaces of the targets examined again. Their reporter may have lost
// days, which the reconciler does not notice if no job has run since it started.
func (x *retraction) judgeInactive(ctx context.Context) error {
	namespaces, tasks := map[string]bool{}, retractTasks{}
	for _, t := range x.targets {
		namespaces[t.subject.Namespace] = true
	}
	for record, err := range x.Store.Contributions(ctx, graph.Key{}) {
		if err != nil {
			return err
		}
		if record.Activity != graph.Active && namespaces[record.Subject.Namespace] {
			tasks.add(&record, x.began, func(*plan.Run) bool { return false })
		}
	}
	return x.appendAll(ctx, tasks)
}

// isRemnant reports whether a contribution is a conclusion of the region, or a scan's that a table has gone.
func isRemnant(c *plan.Contribution) bool {
	return isConclusion(c.Record.Origin) || graph.System(c.Record.Origin) == "source"
}

// follows reports whether a run has one of some sorted times, or is an instant later.
func follows(run *plan.Run, times []int64) bool {
	i, _ := slices.BinarySearch(times, run.Start-derivation.Instant)
	return i < len(times) && times[i] <= run.Start
}

// RetractShared implements undo.RetractShared. Gateways share a drop or a write again if it still holds.
func (rt *Retractor) RetractShared(ctx context.Context, times []int64) (offset uint64, _ error) {
	slices.Sort(times)
	return rt.RetractWrites(ctx, []undo.Writes{{Times: times}})
}

// RetractWrites implements undo.RetractWrites.
func (rt *Retractor) RetractWrites(ctx context.Context, writes []undo.Writes) (offset uint64, _ error) {
	var anyTable [][]int64
	tasks, byTable := retractTasks{}, map[graph.ID][][]int64{}
	for _, w := range writes {
		if len(w.Tables) == 0 {
			anyTable = append(anyTable, w.Times)
		}
		for _, id := range w.Tables {
			byTable[id] = append(byTable[id], w.Times)
		}
	}
	for record, err := range rt.Store.Contributions(ctx, graph.Key{}) {
		if err != nil {
			return 0, err
		}
		isLost := func(run plan.Run) bool {
			has := func(times []int64) bool { return follows(&run, times) }
			return slices.ContainsFunc(anyTable, has) || slices.ContainsFunc(byTable[record.Subject.ID()], has)
		}
		if record.Origin == graph.SharedOrigin && slices.ContainsFunc(record.Runs, isLost) {
			tasks.add(&record, record.Runs[0].Start, func(run *plan.Run) bool { return isLost(*run) })
		}
	}
	err := rt.appendAll(ctx, tasks)
	return rt.Sink.Receipt().Offset, err
}

// noteEarlierTables adds to the names those that the region has given to earlier tables with a written name.
func (x *retraction) noteEarlierTables(ctx context.Context) error {
	return x.eachHistory(ctx, slices.Collect(maps.Keys(x.written)), func(_ graph.ID, users []*plan.Contribution) {
		for _, c := range users {
			for _, b := range c.Record.Bindings {
				if !b.To.IsZero() {
					x.names[b.To.ID().Base()] = b.To.DataStore()
				}
			}
		}
	})
}

// forgetUnused removes the names that no producer and no editor mentions any more, with the conclusions about them.
func (x *retraction) forgetUnused(ctx context.Context) error {
	names, tasks := slices.SortedFunc(maps.Keys(x.names), graph.ID.Compare), retractTasks{}
	if err := x.eachHistory(ctx, names, func(id graph.ID, users []*plan.Contribution) {
		isUsed := slices.ContainsFunc(users, func(c *plan.Contribution) bool {
			isOtherJob := id.Kind() == graph.ProcessKind && c.Record.Subject.ID() != id
			return !isRemnant(c) && !isOtherJob && graph.System(c.Record.Origin) != graph.RuleOrigin
		})
		for _, c := range users {
			// The alias of another job goes too, with its history. The reconciler restores one that still holds.
			isAbout := c.Record.Subject.ID() == id || c.Record.Origin == graph.JoinOrigin
			if !isUsed && isRemnant(c) && isAbout {
				tasks.add(&c.Record, c.Record.Runs[0].Start, func(*plan.Run) bool { return true })
			}
		}
	}); err != nil {
		return err
	}
	if err := x.appendAll(ctx, tasks); err != nil {
		return err
	}

	for ids := range slices.Chunk(names, forget.RowsPerEntry) {
		var forget []graph.Delta
		for _, id := range ids {
			forget = append(forget, graph.Delta{Task: graph.Forget, Node: id, Time: namer.RuleTime})
		}
		// The first entry removes the aliases that rules have given the names, and the second the names.
		if err := x.appendTasks(ctx, nil, forget, slices.Clone(forget)); err != nil {
			return err
		}
	}
	return nil
}
