package region

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/retry"
	"headwater/region/internal/jobs"
)

// The reasons to examine whether processes are one job; see package jobs.
const (
	// ranAgain is for a process that has done the same as before.
	ranAgain suspicion = iota + 1
	// reportsOther is for a process that reports something else, and for a data store that was dropped or has other names.
	reportsOther
)

// noteJobs adds the suspects of a batch that has been written.
func (n *Node) noteJobs(b *plan.Batch) {
	s := n.jobSuspects
	s.mu.Lock()
	defer s.mu.Unlock()
	for i := range b.Refreshes {
		r := &b.Refreshes[i]
		switch {
		case r.Record == nil || r.Key.Subject.Kind() != graph.ProcessKind:
		case r.Record.RetiredAt() != 0 || len(r.Record.Runs) == 0:
			s.add(r.Key.Subject, reportsOther)
		case r.Record.Runs[len(r.Record.Runs)-1].ID != "" || r.Key.Origin == graph.ManifestOrigin:
			s.add(r.Key.Subject, ranAgain)
		}
	}
	for i := range b.Changes {
		c := &b.Changes[i]
		if c.History && c.Key.Subject.Kind() == graph.ProcessKind {
			s.add(c.Key.Subject, reportsOther)
		}
		for _, e := range c.Deletions {
			s.add(e.Node, reportsOther)
		}
		for _, e := range c.Aliases {
			s.add(e.From, reportsOther)
			s.add(e.To, reportsOther)
		}
	}
}

// joinJobs examines processes until ctx ends. Suspects are not stored, so it begins with all processes unless the node had examined all
// when it stopped. That is also how those of an earlier release are joined.
func (n *Node) joinJobs(ctx context.Context) {
	stored, err := n.log.Meta(examinedKey)
	if err != nil || string(stored) != string(examinedMark(n.startOffset)) {
		for !n.suspectAllJobs(ctx) {
			if !retry.Sleep(ctx, time.Second) {
				return
			}
		}
	}
	n.jobSuspects.done()
	n.keepExamining(ctx, n.jobSuspects, "joining jobs", n.examineJobs)
}

// examinedKey is the name under which the log has the examinedMark of a node that had nothing left to examine when it stopped.
const examinedKey = "jobs/examined"

// jobRulesVersion is raised whenever package jobs may conclude something else from the same reports.
const jobRulesVersion = 1

func examinedMark(offset uint64) []byte {
	return binary.BigEndian.AppendUint64([]byte{jobRulesVersion}, offset)
}

// suspectAllJobs makes each stored process a suspect. It returns false if they could not all be read.
func (n *Node) suspectAllJobs(ctx context.Context) bool {
	all, pace := map[graph.ID]suspicion{}, n.newPacer(housekeepingRest)
	for record, err := range n.store.Contributions(ctx, graph.Key{}) {
		if err != nil {
			return false
		}
		if pace.yield(ctx); record.Subject.Kind == graph.ProcessKind {
			all[record.Subject.ID()] = reportsOther
		}
	}
	n.jobSuspects.addAll(all)
	return true
}

// saveExamined records that the next start need not examine all processes, if that is so. Nothing else may be running.
func (n *Node) saveExamined() error {
	if n.jobSuspects.len() > 0 || n.mark().Position != n.Receipt().Offset {
		return nil
	}
	return n.log.SetMeta(examinedKey, examinedMark(n.Receipt().Offset))
}

// examineJobs returns the deltas that bring the graph in line with what follows for some names, and for their neighbours.
func (n *Node) examineJobs(ctx context.Context, names map[graph.ID]suspicion) (deltas []graph.Delta, err error) {
	v, err := n.store.View(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	g := &jobGraph{ctx: ctx, store: n.store, view: v, writers: map[graph.ID][]graph.ID{}, nodes: map[graph.Name]graph.ID{}}
	x, pace, now := jobs.NewExamination(g), n.newPacer(scanRest), time.Now().UnixNano()
	done := map[graph.ID]bool{}
	for _, name := range slices.SortedFunc(maps.Keys(names), graph.ID.Compare) {
		if name.Kind() == graph.DataStoreKind {
			name = g.resolve(name)
		} else if g.isSettled(name, names[name]) {
			continue
		}
		for _, id := range x.Concerned(name) {
			if !done[id] {
				done[id], deltas = true, append(deltas, x.Deltas(id, now)...)
			}
		}
		pace.yield(ctx)
	}
	if x.Err != nil { // a damaged report would be read again and again
		n.options.Log.Warn("some jobs were not joined", "region", n.options.Region, "err", x.Err)
		return nil, g.err
	}
	return deltas, g.err
}

// A jobGraph implements jobs.Graph over a view of the store.
type jobGraph struct {
	ctx     context.Context
	store   view.Store
	view    view.View
	err     error
	writers map[graph.ID][]graph.ID
	nodes   map[graph.Name]graph.ID
}

func (g *jobGraph) fail(err error) { g.err = cmp.Or(g.err, err) }

// isSettled reports whether a suspicion is certainly without consequences. It reads no report, which is what keeps a region whose
// jobs have one source, or are joined already, from examining each run.
func (g *jobGraph) isSettled(process graph.ID, why suspicion) bool {
	job := g.resolve(process)
	outputs := g.uses(job, graph.Downstream)
	if why == reportsOther {
		names, err := view.NodeNamesOf(g.ctx, g.view, job)
		g.fail(err)
		return len(names.Names) == 1 && len(outputs) > 0 && !slices.ContainsFunc(outputs, func(f view.Flow) bool {
			return len(g.Writers(f.To)) > 1 || f.ToDeleted
		}) && !g.hasHistory(process)
	}
	for _, output := range outputs {
		var statement graph.ID
		for _, f := range g.uses(output.To, graph.Upstream) {
			if f.To != job {
				return false
			}
			if graph.AuthorityOf(f.Contribution.Origin, "") == graph.ByObservation {
				if statement = cmp.Or(statement, f.Contribution.Subject); statement != f.Contribution.Subject {
					return false
				}
			}
		}
	}
	return true
}

// hasHistory reports whether a process has done something else before, or an editor has decided about it.
func (g *jobGraph) hasHistory(process graph.ID) (has bool) {
	g.fail(view.StoredRecords(g.ctx, g.view, process, func(r *plan.Record) error {
		has = has || graph.IsDeclaration(r.Origin) || r.RetiredAt() != 0 ||
			slices.ContainsFunc(r.Runs, func(run plan.Run) bool { return run.ContentHash != 0 && run.ContentHash != r.Runs[0].ContentHash })
		return nil
	}))
	return has
}

func (g *jobGraph) uses(node graph.ID, dir graph.Direction) (uses []view.Flow) {
	q := view.FlowQuery{Layer: graph.UseLayer, Dir: dir, FromDeleted: true}
	_, err := g.view.Flows(g.ctx, []graph.ID{node}, q, func(flows []view.Flow) error {
		if uses = append(uses, flows...); len(uses) > 2*jobs.MaxWriters {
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

func (g *jobGraph) Contributions(subject graph.ID) []*plan.Contribution {
	all, err := view.StoredContributions(g.ctx, g.view, subject)
	if !isDamaged(err) {
		g.fail(err)
	}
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
	if g.fail(err); !names.Deleted {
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
