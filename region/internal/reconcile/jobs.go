package reconcile

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/jobs"
	"headwater/region/internal/fault"
)

// The reasons to examine whether processes are one job; see package jobs.
const (
	// ranAgain is for a process that has done the same as before.
	ranAgain reason = iota + 1
	// samePast is for a process with a plan.Change.SamePast, and for a data store that it no longer writes.
	samePast
	// reportsOther is for a process that reports something else, and for a data store that was dropped or has other
	// names.
	reportsOther
)

// dirtyJobs implements stage.dirty.
func dirtyJobs(changes []plan.Change, refreshes []plan.Refresh, mark func(graph.ID, reason)) {
	eachSkipped(refreshes, func(job graph.ID) { mark(job, samePast) })
	for i := range refreshes {
		r := &refreshes[i]
		switch {
		case r.Record == nil || r.Key.Subject.Kind() != graph.ProcessKind:
		case r.Record.RetiredAt() != 0 || len(r.Record.Runs) == 0:
			mark(r.Key.Subject, reportsOther)
		case r.Record.Runs[len(r.Record.Runs)-1].ID != "" || r.Key.Origin == graph.ManifestOrigin:
			mark(r.Key.Subject, ranAgain)
		}
	}
	for i := range changes {
		c := &changes[i]
		switch {
		case !c.History || c.Key.Subject.Kind() != graph.ProcessKind:
		case c.SamePast:
			mark(c.Key.Subject, samePast)
			eachFormerOutput(c, func(output graph.ID) { mark(output, samePast) })
		default:
			mark(c.Key.Subject, reportsOther)
		}
		for _, e := range c.Deletions {
			mark(e.Node, reportsOther)
			for _, d := range e.Deletions { // a name that is used again is no longer one of the renamed table's
				if !d.RenamedTo.IsZero() {
					mark(d.RenamedTo.ID(), reportsOther)
				}
			}
		}
		for _, e := range c.Aliases {
			mark(e.From, reportsOther)
			mark(e.To, reportsOther)
		}
	}
}

// eachFormerOutput calls f with the data stores that the subject of a change no longer writes, now or in its history.
func eachFormerOutput(c *plan.Change, f func(graph.ID)) {
	for _, e := range c.Flows {
		isOfWriters := e.Row.Layer == graph.UseLayer && e.Row.Dir == graph.Upstream
		if isOfWriters && e.Row.Node != c.Key.Subject && len(e.Targets) == 0 {
			f(e.Row.Node)
		}
	}
	for _, e := range c.Index {
		if e.Writes && !e.Put {
			f(e.Node)
		}
	}
}

// examineJobs brings the graph in line with what follows for some names, and for their neighbours.
func (r *Reconciler) examineJobs(ctx context.Context, b *batch) error {
	var deltas []graph.Delta
	err := r.read(ctx, func(v view.View) error {
		g := r.newJobGraph(ctx, v)
		x, yield := jobs.NewExamination(g), r.pace()

		// A damaged report would be read again and again, so the conclusions that need it are left out. The
		// examination caches what it has read, and is replaced so that it notices the next one that does.
		var damage error
		isIntact := func() bool {
			if x.Err == nil {
				return true
			}
			damage, x = x.Err, jobs.NewExamination(g)
			return false
		}

		done := b.judged.at(v.Marks()[r.options.Region].Position)
		for _, it := range b.items {
			var concerned []graph.ID
			for _, name := range g.worthComparing(it) {
				concerned = append(concerned, x.Concerned(name)...)
			}
			isIntact()
			for _, id := range concerned {
				if done[id] {
					continue
				}
				done[id] = true
				deltas = append(deltas, g.inheritance(id)...)
				if r.Delegation.has(id) {
					if !r.Delegation.has(it.id) { // otherwise the gateway gets here from that one
						r.Delegation.note(id, it.reason)
					}
					continue
				}
				concluded := x.Deltas(id)
				if isIntact() {
					deltas = append(deltas, concluded...)
				}
			}
			yield(ctx)
		}
		if damage != nil {
			r.options.Logger.Warn("jobs that write the same table as a damaged report were not joined", "err", damage)
		}
		return g.err
	})
	if err != nil {
		return err
	}
	return b.conclude(ctx, b.withoutRepeats(deltas), nil)
}

// jobMatters implements stage.matters.
func (r *Reconciler) jobMatters(ctx context.Context, v view.View, it item) (bool, error) {
	g := r.newJobGraph(ctx, v)
	matters := len(g.worthComparing(it)) > 0
	return matters, g.err
}

func (r *Reconciler) newJobGraph(ctx context.Context, v view.View) *jobGraph {
	return &jobGraph{
		ctx: ctx, store: r.options.Store, view: v, writers: map[graph.ID][]graph.ID{}, nodes: map[graph.Name]graph.ID{},
	}
}

// errStop ends an iteration.
var errStop = errors.New("enough")

// A jobGraph implements jobs.Graph over a view of the store.
type jobGraph struct {
	ctx     context.Context
	store   view.Store
	view    view.View
	err     error
	writers map[graph.ID][]graph.ID
	nodes   map[graph.Name]graph.ID
}

// fail records an error of the store. Damaged data count as missing instead, since trying again would not help.
func (g *jobGraph) fail(err error) {
	if err != nil && !fault.IsDamaged(err) {
		g.err = cmp.Or(g.err, err)
	}
}

// worthComparing returns the nodes whose writers must be compared because of a pending name. For a data store, these
// include its readers: whether two jobs have the same inputs depends on the names of those.
func (g *jobGraph) worthComparing(it item) (names []graph.ID) {
	processes := []graph.ID{it.id}
	if it.id.Kind() == graph.DataStoreKind {
		names, processes = []graph.ID{g.resolve(it.id)}, nil
		if it.reason == samePast { // only its other writers are concerned
			return slices.DeleteFunc(names, func(store graph.ID) bool { return len(g.Writers(store)) < 2 })
		}
		it.reason = samePast // for its readers
		for _, read := range g.uses(names[0], graph.Downstream) {
			processes = append(processes, read.Contribution.Subject)
		}
	}
	for _, process := range graph.SortedSet(processes) {
		if !g.isHarmless(process, it.reason) {
			names = append(names, process)
		}
	}
	return names
}

// isHarmless reports whether a pending process is certainly without consequences. It reads no report, which is what
// keeps a region whose jobs have one source, or are joined already, from examining each run.
func (g *jobGraph) isHarmless(process graph.ID, why reason) bool {
	job := g.resolve(process)
	outputs := g.uses(job, graph.Downstream)
	if why >= samePast {
		names, err := view.NodeNamesOf(g.ctx, g.view, job)
		g.fail(err)
		return len(names.Names) == 1 && len(outputs) > 0 && !slices.ContainsFunc(outputs, func(f view.Flow) bool {
			return len(g.Writers(f.To)) > 1 || f.ToDeleted
		}) && !g.hasHistory(process, why)
	}
	for _, output := range outputs {
		var statement graph.ID
		for _, f := range g.uses(output.To, graph.Upstream) {
			if f.To != job {
				return false
			}
			if graph.AuthorityOf(f.Contribution.Origin, "") == graph.ByObservation {
				statement = cmp.Or(statement, f.Contribution.Subject)
				if statement != f.Contribution.Subject {
					return false
				}
			}
		}
	}
	return true
}

// hasHistory reports whether a process has done something else before, or an editor has decided about it.
func (g *jobGraph) hasHistory(process graph.ID, why reason) (has bool) {
	g.fail(view.StoredHeads(g.ctx, g.view, process, func(r *plan.Record) error {
		has = has || hasHistory(r, why)
		return nil
	}))
	return has
}

func hasHistory(r *plan.Record, why reason) bool {
	return graph.IsDeclaration(r.Origin) || r.RetiredAt() != 0 || len(r.Explanations) > 0 ||
		why != samePast && hasSeveralContents(r)
}

func hasSeveralContents(r *plan.Record) bool {
	return slices.ContainsFunc(r.Runs, func(run plan.Run) bool {
		return run.ContentHash != 0 && run.ContentHash != r.Runs[0].ContentHash
	})
}

func (g *jobGraph) uses(node graph.ID, dir graph.Direction) (uses []view.Flow) {
	q := view.FlowQuery{Layer: graph.UseLayer, Dir: dir, FromDeleted: true}
	_, err := g.view.Flows(g.ctx, []graph.ID{node}, q, func(flows []view.Flow) error {
		uses = append(uses, flows...)
		if len(uses) > 2*jobs.MaxWriters {
			return errStop
		}
		return nil
	})
	if !errors.Is(err, errStop) {
		g.fail(err)
	}
	return uses
}

func (g *jobGraph) resolve(id graph.ID) graph.ID {
	node, err := g.view.Resolve(g.ctx, id)
	g.fail(err)
	return node
}

func (g *jobGraph) Resolve(store graph.Name) graph.ID {
	node, known := g.nodes[store]
	if !known {
		node = g.resolve(store.ID())
		g.nodes[store] = node
	}
	return node
}

func (g *jobGraph) Output(store graph.Name) graph.ID { return g.Resolve(store) }

func (g *jobGraph) Namesakes(graph.ID) []graph.Name { return nil }

func (g *jobGraph) Contributions(subject graph.ID) []*plan.Contribution {
	return g.extents(subject, plan.DistinctRuns)
}

func (g *jobGraph) extents(subject graph.ID, e plan.Extent) []*plan.Contribution {
	all, err := view.StoredExtents(g.ctx, g.view, subject, e)
	g.fail(err)
	return all
}

func (g *jobGraph) Facet(subject graph.ID, name string) []byte {
	facet, err := view.StoredFacet(g.ctx, g.view, subject, name)
	g.fail(err)
	return facet
}

// Writers reads the store, which may be ahead of the view. A writer that is new is examined again anyway.
func (g *jobGraph) Writers(store graph.ID) []graph.ID {
	writers, known := g.writers[store]
	if known {
		return writers
	}
	names, err := view.NodeNamesOf(g.ctx, g.view, store)
	g.fail(err)
	state := plan.NewState()
	if err := g.store.Load(g.ctx, plan.Need{Writers: names.Names}, state); err != nil {
		g.fail(fmt.Errorf("read the writers of %s: %w", store, err))
	}
	for _, name := range names.Names {
		for key := range state.Writers(name) {
			if key.Subject.Kind() == graph.ProcessKind {
				writers = append(writers, key.Subject)
			}
		}
	}
	g.writers[store] = graph.SortedSet(writers)
	return g.writers[store]
}

func (g *jobGraph) Dropped(store graph.ID) (at int64) {
	names, err := view.NodeNamesOf(g.ctx, g.view, store)
	g.fail(err)
	if !names.Deleted {
		return 0
	}
	_, err = g.view.Nodes(g.ctx, []graph.ID{store}, view.WantUncached, func(n view.Node) error {
		at = n.Deleted
		return nil
	})
	g.fail(err)
	return at
}

func (g *jobGraph) IsRead(store graph.ID) bool {
	writers := g.uses(store, graph.Upstream)
	return slices.ContainsFunc(g.uses(store, graph.Downstream), func(read view.Flow) bool {
		return !slices.ContainsFunc(writers, func(write view.Flow) bool { return write.To == read.To })
	})
}
