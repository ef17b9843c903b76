package reconcile

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/cluster/shared"
	"headwater/internal/identity/dated"
	"headwater/region/internal/fault"
	"headwater/region/internal/lifetime"
)

// The reasons to examine the lifetimes of a name.
const (
	// sameNames is newWriter for a process with a plan.Change.SamePast: only its present names are concerned.
	sameNames reason = iota + 1
	// newWriter only matters if the name has another one, or has ever been dropped.
	// For a process, it applies to the names that this uses.
	newWriter
	// reused is for a name that has been dropped or renamed, or that has bindings.
	reused
	// related is for a name that is among the lifetime.Conclusion.Related of another.
	related
)

// maxNameUsers is how many contributions a name may have for its lifetimes to be told apart.
const maxNameUsers = 2000

// The state of the log has a key for each contested name: contestedPrefix, followed by its ID.
const contestedPrefix, contestedEnd = "contested/", "contested0"

// lifetimes is the stage that tells apart the tables that have had one name; see package lifetime.
type lifetimes struct {
	*Reconciler
	stage *stage

	mu sync.Mutex // guards the fields below
	// elsewhere has what other regions have seen of some names.
	elsewhere map[graph.ID]shared.Lifetimes
	// contested are the names that have had bindings. A new reader of one may need a binding, too.
	contested map[graph.ID]bool
}

func addLifetimes(r *Reconciler) (err error) {
	l := &lifetimes{Reconciler: r, contested: map[graph.ID]bool{}}
	l.stage = r.addStage(&stage{
		doing: "examining reused names", dirty: l.dirty, examine: l.examine, matters: l.matters,
		voidIfIsolated: newWriter,
	})
	r.lifetimes = l
	state := r.options.Log.BeginReading()
	state.Scan(contestedPrefix, contestedEnd, func(key string, _ []byte) bool {
		var name graph.ID
		name, err = graph.ParseID(strings.TrimPrefix(key, contestedPrefix))
		l.contested[name] = true
		return err == nil
	})
	return errors.Join(err, l.openElsewhere(state), state.Err())
}

func (l *lifetimes) isContested(name graph.ID) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.contested[name]
}

// dirty implements stage.dirty. It marks the names that may have got another meaning.
func (l *lifetimes) dirty(changes []plan.Change, refreshes []plan.Refresh, mark func(graph.ID, reason)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for i := range refreshes {
		if r := &refreshes[i]; r.Record != nil && r.Time != 0 { // a run, not a graph.Rebind
			if lifetime.EndsRepeats(r.Record) {
				mark(r.Key.Subject, sameNames)
			}
			for _, binding := range r.Record.Bindings {
				if !binding.MarksReplacement() {
					mark(binding.Name.ID().Base(), reused)
				}
			}
		}
	}
	for i := range changes {
		c := &changes[i]
		for _, e := range c.Deletions {
			mark(e.Node, reused)
			if n := len(e.Deletions); n > 0 && !e.Deletions[n-1].RenamedTo.IsZero() {
				mark(e.Deletions[n-1].RenamedTo.ID(), reused)
			}
		}
		if !c.History {
			continue
		}
		for _, e := range c.Aliases {
			if e.From.Kind() == graph.ProcessKind { // the names of one job write one table
				mark(e.From, newWriter)
			} else if c.Key.Origin == graph.RuleOrigin { // one of the two may have been dropped
				mark(e.From, reused)
				mark(e.To, reused)
			}
		}
		switch {
		case c.Key.Subject.Kind() != graph.ProcessKind:
		case c.SamePast:
			mark(c.Key.Subject, sameNames)
			eachFormerOutput(c, func(output graph.ID) { mark(output, newWriter) })
			for _, e := range c.Flows { // it may have stopped using one
				if e.Row.Layer == graph.UseLayer && l.contested[e.Row.Node] {
					mark(e.Row.Node, reused)
				}
			}
		default: // the index has only the names that it mentions for the first time
			mark(c.Key.Subject, newWriter)
		}
		for _, e := range c.Index {
			if l.contested[e.Node] || lifetime.IsRepeated(c.Key.Origin) && e.Node.Kind() == graph.DataStoreKind {
				mark(e.Node, reused)
			} else if e.Writes {
				mark(e.Node, newWriter)
			}
		}
		for _, e := range c.Facts {
			if e.Facts != nil && e.Facts.IsAltered() { // it may have taken the name of an earlier column
				mark(e.Node, reused)
			} else if e.Rank == plan.RankWriter {
				mark(e.Node, newWriter)
			}
		}
	}
}

// matters implements stage.matters.
func (l *lifetimes) matters(ctx context.Context, v view.View, it item) (bool, error) {
	if it.id.Kind() != graph.ProcessKind {
		if it.reason > newWriter {
			return true, nil
		}
		if deletions, err := view.StoredDeletions(v, it.id); len(deletions) > 0 || err != nil {
			return true, err
		}
		return hasSeveralWriters(ctx, v, it.id)
	}
	names, err := l.namesOf(ctx, v, it)
	for _, name := range names {
		if matters, err := l.matters(ctx, v, name); matters || err != nil {
			return matters, err
		}
	}
	return false, err
}

// An examination collects the conclusions about several names.
type examination struct {
	*lifetimes
	view    view.View
	cache   historyCache
	reports []graph.Delta
	// verdicts has the bindings that were concluded, in order.
	verdicts []verdict
	done     map[graph.ID]reason
	// bound has the names with bindings, and unused those that nothing mentions any more.
	bound, unused []graph.ID
}

// examine appends the next deltas that bring the graph in line with the lifetimes of names.
func (l *lifetimes) examine(ctx context.Context, b *batch) error {
	x := examination{lifetimes: l, done: map[graph.ID]reason{}}
	err := l.read(ctx, func(v view.View) error {
		x.view = v
		return x.names(ctx, b.items)
	})
	if err != nil {
		return err
	}

	rebinds, postponed := rebindings(x.verdicts, x.reports)
	rebinds = b.withoutRepeats(rebinds)
	for _, it := range append(postponed, remarkedViews(x.verdicts, rebinds)...) {
		b.again(it)
	}
	deltas := append(x.reports, rebinds...)

	state := l.options.Log.BeginBeside()
	contested := slices.DeleteFunc(x.bound, l.isContested)
	for _, name := range contested {
		state.Set(contestedPrefix+name.String(), []byte{1})
	}
	unused := slices.DeleteFunc(x.unused, func(name graph.ID) bool { return !l.isContested(name) })
	for _, name := range unused {
		state.Set(contestedPrefix+name.String(), nil)
	}
	if err := b.conclude(ctx, deltas, state); err != nil {
		return err
	}
	l.mu.Lock()
	for _, name := range unused {
		delete(l.contested, name)
	}
	l.mu.Unlock()

	// A name may have got a reader since the view was opened, which nothing has marked.
	for _, name := range contested {
		l.mu.Lock()
		l.contested[name] = true
		l.mu.Unlock()
		b.again(item{name, reused})
	}
	return nil
}

func (x *examination) names(ctx context.Context, names []item) error {
	for _, it := range names {
		err := x.name(ctx, it.id, it.reason)
		if err != nil && !errors.Is(err, view.ErrNoHistory) && !fault.IsDamaged(err) {
			return err
		}
	}
	return nil
}

func (x *examination) name(ctx context.Context, name graph.ID, why reason) error {
	if x.done[name] >= why {
		return nil
	}
	x.done[name] = why
	if name.Kind() == graph.ProcessKind {
		names, err := x.namesOf(ctx, x.view, item{name, why})
		if err != nil {
			return err
		}
		return x.names(ctx, names)
	}
	if matters, err := x.matters(ctx, x.view, item{name, why}); err != nil || !matters {
		return err
	}

	x.done[name] = max(why, reused) // the lower reasons only differ in whether the name matters

	h, err := x.cache.historyOf(ctx, x.view, name)
	if err != nil {
		return err
	}
	if len(h.Contributions) == 0 {
		x.unused = append(x.unused, h.IDs...)
		return nil
	}
	if dated.IsPattern(h.Name) { // one date does not replace another
		return nil
	}
	c, err := lifetime.Conclude(h, x.optionsFor(ctx, h, why == related))
	if err != nil {
		return err
	}

	// Retractions and carried writes change the history, so all else is concluded again once they have been applied.
	known := len(x.reports)
	x.reports = append(x.reports, c.Retractions...)
	for _, d := range c.Reports {
		if lifetime.IsCarried(d.Origin) {
			x.reports = append(x.reports, d)
		}
	}
	if len(x.reports) == known {
		if err := x.report(ctx, c.Reports); err != nil {
			return err
		}
	}
	x.verdicts = append(x.verdicts, newVerdict(item{name, x.done[name]}, &h, &c, len(x.reports) > known))
	if c.IsContested {
		x.bound = append(x.bound, h.IDs...)
	}
	for _, id := range c.Related {
		if err := x.name(ctx, id, related); err != nil {
			return err
		}
	}
	for _, id := range c.Dependents {
		if err := x.name(ctx, id, reused); err != nil {
			return err
		}
	}
	return nil
}

func (x *examination) optionsFor(ctx context.Context, h view.NameHistory, isRelated bool) lifetime.Options {
	return lifetime.Options{
		Replaces: x.cache.replaces(x.options.Replaces), IsRelated: isRelated, Elsewhere: x.learnedAbout(h.IDs),
		HistoryOf:   func(id graph.ID) (view.NameHistory, error) { return x.cache.historyOf(ctx, x.view, id) },
		IsContested: x.isContested,
	}
}

// namesOf returns the names that a pending process makes worth examining, sorted.
func (l *lifetimes) namesOf(ctx context.Context, v view.View, it item) (names []item, _ error) {
	process, reasons := it.id, map[graph.ID]reason{}

	// What was concluded before it was joined with others may no longer hold.
	hasChanged, onWrite := false, newWriter
	if err := view.StoredHeads(ctx, v, process, func(r *plan.Record) error {
		for _, binding := range r.Bindings {
			reasons[binding.Name.ID().Base()] = reused
		}
		hasChanged = hasChanged || hasSeveralContents(r)
		if mayRedefineTables(r) || slices.ContainsFunc(r.Bindings, graph.Binding.MarksReplacement) {
			onWrite = reused
		}
		return nil
	}); err != nil {
		return nil, err
	}
	add := func(name graph.ID, isWritten bool) {
		if l.isContested(name) {
			reasons[name] = reused
		} else if isWritten {
			reasons[name] = max(reasons[name], onWrite)
		}
	}

	// The names that it has stopped using, or only drops, have no flows. Most jobs have always done the same.
	if hasChanged && it.reason != sameNames {
		changes, _, err := asReported(ctx, v, process)
		if err != nil && !fault.IsDamaged(err) {
			return nil, err
		}
		for i := range changes {
			for _, e := range changes[i].Index {
				add(e.Node, e.Writes)
			}
		}
	}

	for _, dir := range [...]graph.Direction{graph.Upstream, graph.Downstream} {
		query := view.FlowQuery{Layer: graph.UseLayer, Dir: dir}
		if _, err := v.Flows(ctx, []graph.ID{process}, query, func(flows []view.Flow) error {
			for _, f := range flows {
				add(f.To, dir == graph.Downstream)
			}
			return nil
		}); err != nil {
			return nil, err
		}
	}
	for _, name := range slices.SortedFunc(maps.Keys(reasons), graph.ID.Compare) {
		names = append(names, item{name, reasons[name]})
	}
	return names, nil
}

// mayRedefineTables reports whether the job of a record may redefine its own table, or one that no job has written.
func mayRedefineTables(r *plan.Record) bool { return graph.System(r.Origin) == "querylog" }

// hasSeveralWriters reports whether several jobs write a name.
func hasSeveralWriters(ctx context.Context, v view.View, name graph.ID) (several bool, err error) {
	var first graph.ID
	q := view.FlowQuery{Layer: graph.UseLayer, Dir: graph.Upstream, FromDeleted: true}
	_, err = v.Flows(ctx, []graph.ID{name}, q, func(flows []view.Flow) error {
		for _, f := range flows {
			if first.IsZero() {
				first = f.To
			}
			several = several || f.To != first
		}
		return nil
	})
	return several, err
}
