package reconcile

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/internal/index"
)

// A Renaming says under which name the stored processes of an origin report now; see region.Renaming.
type Renaming struct {
	Origin    string
	Version   string
	Successor func(stored graph.Name, content *graph.Content, facets map[string][]byte) graph.Name
}

// renamed is the progress of a Renaming, which the log has under renamedPrefix and the origin.
type renamed struct {
	Version string
	// Pending are the processes that may still have to be replaced.
	Pending []graph.ID
}

const renamedPrefix = "renamed/"

// renamedBatch is how many processes are read at a time.
const renamedBatch = 256

// A renamer is the stage that deletes each process which is stored under an outdated name, once a run that is not older
// than its own last one has been reported under the new name. Until then the old name has the only lineage of the job,
// and afterwards it keeps its history.
type renamer struct {
	reconciler *Reconciler
	stage      *stage

	mu sync.Mutex // guards byOrigin, and the maps of its values. Only the reconciler's loop changes those.
	// byOrigin has the renamings that are not complete.
	byOrigin map[string]*renaming
}

// A renaming is a Renaming in progress.
type renaming struct {
	Renaming
	stored renamed
	// processes has those of the origin until they have been read, if the renaming is new.
	processes *index.Selection
	// outdated has the successor of each process with an outdated name, and predecessors is its inverse. They are nil
	// until the processes have been read.
	outdated     map[graph.ID]graph.ID
	predecessors map[graph.ID][]graph.ID
	// done is closed when no process is left.
	done chan struct{}
}

func newRenamer(r *Reconciler) *renamer {
	t := &renamer{reconciler: r, byOrigin: map[string]*renaming{}}
	t.stage = r.addStage(&stage{doing: "replacing renamed jobs", dirty: t.dirty, examine: t.examine})
	return t
}

// Rename begins a renaming, in place of any other of its origin. The channel is closed when it is complete.
func (r *Reconciler) Rename(rules Renaming) (<-chan struct{}, error) {
	next := &renaming{Renaming: rules, done: make(chan struct{})}
	stored, err := r.options.Log.Meta(renamedPrefix + rules.Origin)
	if err == nil && stored != nil {
		err = json.Unmarshal(stored, &next.stored)
	}
	if err != nil {
		return nil, fmt.Errorf("read which jobs have been renamed: %w", err)
	}
	if next.stored.Version != rules.Version {
		next.processes = r.options.Indexes.Select(func(record *plan.Record) bool {
			return record.Origin == rules.Origin && record.Subject.Kind == graph.ProcessKind
		})
	}

	r.renamer.mu.Lock()
	r.renamer.byOrigin[rules.Origin] = next
	r.renamer.mu.Unlock()
	cause := uint64(Now)
	if next.stored.Version == rules.Version && r.logEnd() == r.options.Applied { // as it was before the start
		cause = r.startCause()
	}
	r.mark(r.renamer.stage, item{id: everything}, cause)
	return next.done, nil
}

// Outdated returns how many processes are known to wait for their successors.
func (r *Reconciler) Outdated() (n int) {
	r.renamer.mu.Lock()
	defer r.renamer.mu.Unlock()
	for _, x := range r.renamer.byOrigin {
		n += len(x.outdated)
	}
	return n
}

// dirty implements stage.dirty. It marks an outdated process when it or its successor has reported something.
func (t *renamer) dirty(_ []plan.Change, refreshes []plan.Refresh, mark func(graph.ID, reason)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, x := range t.byOrigin {
		for i := range refreshes {
			subject := refreshes[i].Key.Subject
			if _, ok := x.outdated[subject]; ok {
				mark(subject, 0)
			}
			for _, old := range x.predecessors[subject] {
				mark(old, 0)
			}
		}
	}
}

// examine implements stage.examine.
func (t *renamer) examine(ctx context.Context, b *batch) error {
	t.mu.Lock()
	all := maps.Clone(t.byOrigin)
	t.mu.Unlock()
	for _, origin := range slices.Sorted(maps.Keys(all)) {
		x, step := all[origin], t.replace
		if x.outdated == nil {
			step = t.findOutdated
		}
		if err := step(ctx, b, x); err != nil {
			return err
		}
		if len(x.outdated) > 0 {
			continue
		}

		if err := t.save(x, nil); err != nil {
			return err
		}
		t.mu.Lock()
		if t.byOrigin[origin] == x {
			delete(t.byOrigin, origin)
		}
		t.mu.Unlock()
		close(x.done)
	}
	return nil
}

// findOutdated reads the processes that were left before the start, or all if the renaming is new. It marks those with
// outdated names.
func (t *renamer) findOutdated(ctx context.Context, b *batch, x *renaming) (err error) {
	ids := x.stored.Pending
	if x.processes != nil {
		ids, err = x.processes.Subjects(ctx)
	}
	if err != nil {
		return err
	}

	outdated, predecessors := map[graph.ID]graph.ID{}, map[graph.ID][]graph.ID{}
	for chunk := range slices.Chunk(ids, batchSize) {
		processes, err := t.reconciler.readProcesses(ctx, x.Renaming, chunk)
		if err != nil {
			return err
		}
		for id, p := range processes {
			if p.successor != id {
				outdated[id], predecessors[p.successor] = p.successor, append(predecessors[p.successor], id)
			}
		}
	}

	// The stored list is not shortened when a process is replaced, since the next start leaves that out anyway.
	if err := t.save(x, slices.SortedFunc(maps.Keys(outdated), graph.ID.Compare)); err != nil {
		return err
	}
	t.mu.Lock()
	x.outdated, x.predecessors, x.processes = outdated, predecessors, nil
	t.mu.Unlock()
	for id := range outdated {
		b.again(item{id: id})
	}
	return nil
}

// save stores the processes that a renaming may still have to replace, unless they are those that are stored.
func (t *renamer) save(x *renaming, pending []graph.ID) error {
	next := renamed{x.Version, pending}
	if x.stored.Version == next.Version && slices.Equal(x.stored.Pending, pending) {
		return nil
	}
	encoded, err := json.Marshal(next)
	if err == nil {
		err = t.reconciler.options.Log.SetMeta(renamedPrefix+x.Origin, encoded)
	}
	if err == nil {
		x.stored = next
	}
	return err
}

// replace deletes the outdated processes of a batch whose successors have taken over.
func (t *renamer) replace(ctx context.Context, b *batch, x *renaming) error {
	var olds, wanted []graph.ID
	for _, it := range b.items {
		if successor, ok := x.outdated[it.id]; ok {
			olds, wanted = append(olds, it.id), append(wanted, it.id, successor)
		}
	}
	processes, err := t.reconciler.readProcesses(ctx, x.Renaming, graph.SortedSet(wanted))
	if err != nil {
		return err
	}

	var deletions []graph.Delta
	for _, id := range olds {
		old, exists := processes[id]
		if !exists || old.successor != x.outdated[id] {
			t.update(b, x, id, old.successor)
			continue
		}

		// If the new name is outdated itself, what is stored under it is still another job. A run that is open or has
		// failed does not replace one that has completed, as under a single name.
		_, taken := x.outdated[old.successor]
		next, hasRun := processes[old.successor]
		if hasRun && !taken && next.last >= old.last && next.effective >= old.effective {
			at := max(next.from, old.last+1)
			deletions = append(deletions, graph.Delta{
				Subject: old.name, Origin: x.Origin, State: graph.Deleting, Time: at,
			})
		}
	}
	if len(deletions) == 0 {
		return nil
	}

	// The deletions mark their processes again, and the next pass finds them gone.
	t.reconciler.options.Logger.Info("deleting jobs that report under a new name", "jobs", len(deletions))
	return b.report(ctx, [][]graph.Delta{deletions})
}

// update records that a process has another successor now: itself if its name is current, or zero if it is gone.
func (t *renamer) update(b *batch, x *renaming, id, successor graph.ID) {
	t.mu.Lock()
	former := x.outdated[id]
	x.predecessors[former] = slices.DeleteFunc(x.predecessors[former], func(old graph.ID) bool { return old == id })
	again := slices.Clone(x.predecessors[id])
	delete(x.outdated, id)
	if !successor.IsZero() && successor != id {
		x.outdated[id], x.predecessors[successor] = successor, append(x.predecessors[successor], id)
		again = append(again, id)
	}
	t.mu.Unlock()
	for _, other := range again {
		b.again(item{id: other})
	}
}

// A storedProcess is what decides whether a process is replaced.
type storedProcess struct {
	name      graph.Name
	successor graph.ID
	// from is since when its content has been valid. last is the time of its newest event, and effective that of the
	// newest in a run whose lineage counts, or 0.
	from, last, effective int64
}

// readProcesses returns the processes among ids that are not deleted.
func (r *Reconciler) readProcesses(
	ctx context.Context, renaming Renaming, ids []graph.ID,
) (found map[graph.ID]storedProcess, err error) {
	v, err := r.options.Store.View(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	// All processes in the cache would make each garbage collection take 500 ms instead of 15, at 100,000 tasks.
	if cached, ok := v.(interface{ SkipCache() }); ok {
		cached.SkipCache()
	}
	found = map[graph.ID]storedProcess{}
	yield := r.pace()
	for batch := range slices.Chunk(ids, renamedBatch) {
		facets := map[graph.ID]map[string][]byte{}
		if _, err := v.Nodes(ctx, batch, view.WantObserved|view.WantUncached, func(node view.Node) error {
			facets[node.ID] = node.Observed
			yield(ctx)
			return ctx.Err()
		}); err != nil {
			return nil, err
		}
		if _, err := v.Contributions(ctx, batch, func(c plan.Version) error {
			yield(ctx)
			if c.Record.Origin != renaming.Origin || c.Record.DeletedAt() != 0 {
				return nil
			}
			name := c.Record.Subject
			p := storedProcess{name: name, from: c.From}
			p.successor = renaming.Successor(name, c.Content, facets[name.ID()]).ID()
			p.last, p.effective = c.Record.LastEvents()
			found[name.ID()] = p
			return nil
		}); err != nil {
			return nil, err
		}
	}
	return found, nil
}
