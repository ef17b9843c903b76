package region

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// A Renaming says under which name stored processes report now. Names change with the rules of the configuration, and
// with the version of headwater.
type Renaming struct {
	// Origin is the origin whose processes it names.
	Origin string
	// Version changes whenever the results of Successor may.
	Version string
	// Successor returns the name for a process, given its stored name, its content (or nil) and its facets. For most it
	// is the stored name.
	Successor func(stored graph.Name, content *graph.Content, facets map[string][]byte) graph.Name
}

// renamed is the progress of a Renaming, which is kept with the log.
type renamed struct {
	Version string
	// Pending are the processes that may still have to be replaced.
	Pending []graph.ID
}

// The pause between checks of renamed processes is a multiple of the time that the last check took, within limits.
// Processes that never run again stay pending, and must not keep a region busy.
const (
	renamedPauseFactor = 30
	minRenamedPause    = 250 * time.Millisecond
	maxRenamedPause    = 10 * time.Minute
	// renamedBatch is how many processes are read at a time.
	renamedBatch = 256
)

// ReplaceRenamed deletes each process that is stored under an outdated name, once a run that is not older than its own
// last one has been reported under the new name. Until then the old name has the only lineage of the job, and afterwards
// it keeps its history. ReplaceRenamed returns when no such process is left, or ctx ends.
func (n *Node) ReplaceRenamed(ctx context.Context, r Renaming) {
	if n.WaitApplied(ctx, n.Receipt()) != nil {
		return // the node stops
	}
	for failed := false; ; {
		began := time.Now()
		pending, err := n.replaceRenamed(ctx, r)
		if ctx.Err() != nil || err == nil && pending == 0 {
			return
		}
		if err != nil && !failed {
			n.options.Log.Warn("replacing renamed jobs failed; trying again", "region", n.options.Region, "err", err)
		}
		failed = err != nil
		select {
		case <-time.After(min(max(renamedPauseFactor*time.Since(began), minRenamedPause), maxRenamedPause)):
		case <-ctx.Done():
			return
		}
	}
}

// replaceRenamed checks the pending processes once, or all if the renaming is new. It returns how many stay pending.
func (n *Node) replaceRenamed(ctx context.Context, r Renaming) (int, error) {
	key := "renamed/" + r.Origin
	var before renamed
	stored, err := n.log.Meta(key)
	if err == nil && stored != nil {
		err = json.Unmarshal(stored, &before)
	}
	if err == nil && before.Version != r.Version {
		before.Pending, err = n.processesOf(ctx, r.Origin)
	}
	if err != nil {
		return 0, err
	}
	outdated, err := n.readProcesses(ctx, r, before.Pending, func(p storedProcess) bool { return p.successor != p.name.ID() })
	if err != nil {
		return 0, err
	}
	deletions, err := n.replacements(ctx, r, outdated)
	if err != nil {
		return 0, err
	}
	for batch := range slices.Chunk(deletions, renamedBatch) {
		for _, d := range batch {
			delete(outdated, d.Subject.ID())
		}
		if _, err := n.Append(ctx, [][]graph.Delta{batch}); err != nil {
			return 0, err
		}
		n.options.Log.Info("deleted jobs that report under a new name", "region", n.options.Region, "jobs", len(batch))
	}
	if before.Version == r.Version && len(outdated) == len(before.Pending) {
		return len(outdated), nil
	}
	if stored, err = json.Marshal(renamed{r.Version, slices.SortedFunc(maps.Keys(outdated), graph.ID.Compare)}); err != nil {
		return 0, err
	}
	return len(outdated), n.log.SetMeta(key, stored)
}

// replacements returns deltas that delete the outdated processes whose successors have taken over.
func (n *Node) replacements(ctx context.Context, r Renaming, outdated map[graph.ID]storedProcess) ([]graph.Delta, error) {
	wanted := map[graph.ID]bool{}
	for _, old := range outdated {
		// If the new name is outdated itself, what is stored under it is still another job.
		if _, taken := outdated[old.successor]; !taken {
			wanted[old.successor] = true
		}
	}
	successors, err := n.readProcesses(ctx, r, slices.Collect(maps.Keys(wanted)), func(storedProcess) bool { return true })
	var deletions []graph.Delta
	for _, old := range outdated {
		// A run that is open or has failed does not replace one that has completed, as under a single name.
		if next, ok := successors[old.successor]; ok && next.last >= old.last && next.effective >= old.effective {
			at := max(next.from, old.last+1)
			deletions = append(deletions, graph.Delta{Subject: old.name, Origin: r.Origin, State: graph.Deleting, Time: at})
		}
	}
	return deletions, err
}

// processesOf returns all processes that an origin has reported.
func (n *Node) processesOf(ctx context.Context, origin string) (ids []graph.ID, err error) {
	pace := n.newPacer(housekeepingRest)
	for record, err := range n.store.Contributions(ctx, graph.Key{}) {
		if err != nil {
			return nil, err
		}
		pace.yield(ctx)
		if record.Origin == origin && record.Subject.Kind == graph.ProcessKind {
			ids = append(ids, record.Subject.ID())
		}
	}
	return ids, nil
}

// A storedProcess is what decides whether a process is replaced.
type storedProcess struct {
	name      graph.Name
	successor graph.ID
	// from is since when its content has been valid. last is the time of its newest event, and effective that of the
	// newest in a run whose lineage counts, or 0.
	from, last, effective int64
}

// readProcesses returns the processes among ids that are not deleted, and that keep selects.
func (n *Node) readProcesses(
	ctx context.Context, r Renaming, ids []graph.ID, keep func(storedProcess) bool,
) (found map[graph.ID]storedProcess, err error) {
	v, err := n.store.View(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	// All processes in the cache would make each garbage collection take 500 ms instead of 15, at 100,000 tasks.
	if cached, ok := v.(interface{ SkipCache() }); ok {
		cached.SkipCache()
	}
	found = map[graph.ID]storedProcess{}
	pace := n.newPacer(housekeepingRest)
	for batch := range slices.Chunk(ids, renamedBatch) {
		facets := map[graph.ID]map[string][]byte{}
		if _, err := v.Nodes(ctx, batch, view.WantObserved|view.WantUncached, func(node view.Node) error {
			facets[node.ID] = node.Observed
			pace.yield(ctx)
			return ctx.Err()
		}); err != nil {
			return nil, err
		}
		if _, err := v.Contributions(ctx, batch, func(c plan.Version) error {
			pace.yield(ctx)
			if c.Record.Origin != r.Origin || c.Record.DeletedAt() != 0 {
				return nil
			}
			name := c.Record.Subject
			p := storedProcess{name: name, successor: r.Successor(name, c.Content, facets[name.ID()]).ID(), from: c.From}
			if p.last, p.effective = c.Record.LastEvents(); keep(p) {
				found[name.ID()] = p
			}
			return nil
		}); err != nil {
			return nil, err
		}
	}
	return found, nil
}
