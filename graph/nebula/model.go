package nebula

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/internal/retry"
)

// The model is the current graph as users read it with NebulaGraph's own tools: one vertex for each node, with merged facts, and
// edges between resolved nodes. The engine never reads it for an answer, and it follows the batches in the background.
//
// The rows of a node are its vertex, its columns, and the edges that enter them. Stale nodes wait in a queue. A round
// passes through the queue once, in steps, and each step makes the rows of some nodes equal to the newest view.
//
//  1. With all steps of the redo log applied, a node that is not in the queue has the rows of revision state.Queued.
//  2. A step first brings the queue up to the revision of its view. Otherwise it could write an edge for an alias that
//     is withdrawn before the queue has seen it, and nothing would remove that edge.
//  3. A step is in the redo log before it is sent, and is followed by the progress in every partition. A round first
//     replays the steps that a partition lacks, since a failure can leave one of the two records of an edge.
//  4. If the first invariant is in doubt, all nodes are queued, and revision is 0 until this rebuild is complete.
type model struct {
	revision atomic.Uint64
	// version is for journal.Model.
	version atomic.Int64
	// notBefore is when the next step may begin, unless it is nil; see standBack.
	notBefore atomic.Pointer[time.Time]
	// known is set if the last round has succeeded, and failures was pool.failures when it began. These and the rest
	// are used by updateModel only.
	known    bool
	failures uint64
	redo     redoLog
	state    modelState
}

// Indexes in modelTables.
const (
	dataStoreTag = iota
	columnTag
	processTag
	hasColumnEdge
	feedsEdge
	columnFeedsEdge
	readByEdge
	writesEdge
	precedesEdge
	modelProgressEdge
)

// modelTables are the tags and the edge types of the model; docs/reference/ngql.md explains them. The last one has, at each anchor,
// the modelState.safeRevision that the partition has, the last entry of the redo log that it has, and whether a round
// has been begun since that revision.
var modelTables = []table{
	{"data_store", false, append(texts("namespace", "name", "type", "platform", "owners", "aliases"), column{"deleted", "bool"})},
	{"column", false, append(texts("namespace", "data_store", "name", "type"), column{"deleted", "bool"})},
	{"process", false, append(texts("namespace", "name", "type", "owners"), column{"deleted", "bool"})},
	{"has_column", true, []column{{"position", "int64"}}},
	{"feeds", true, append(texts("process", "kinds"), column{"coarse", "bool"})},
	{"column_feeds", true, texts("process", "kinds")},
	{"read_by", true, texts("origin")},
	{"writes", true, texts("origin")},
	{"precedes", true, texts("origin")},
	{"internal_model_progress", true, []column{{"revision", "int64"}, {"redo", "int64"}, {"begun", "bool"}}},
}

// indexedTags are the tags whose vertices can be found by name.
var indexedTags = []string{modelTables[dataStoreTag].name, modelTables[processTag].name}

var modelInsertHeads, modelDeleteHeads = heads(modelTables)

func texts(names ...string) (columns []column) {
	for _, name := range names {
		columns = append(columns, column{name, "string"})
	}
	return columns
}

// updateModel runs a round, unless the model is current.
func (e *engine) updateModel(ctx context.Context, s *pebble.Store) error {
	m := &e.model
	mark, err := s.Applied(ctx)
	if err != nil {
		return err
	}
	failures := e.pool.failures.Load()
	if m.known && m.failures == failures && m.revision.Load() == mark.Revision && len(e.settledNodes()) == 0 &&
		!e.isRecheckDue() {
		return nil
	}
	m.failures = failures
	err = e.runRound(ctx, s)
	m.known = err == nil
	if errors.Is(err, errRoundInDoubt) {
		return nil // the next round finds out
	}
	return err
}

// settledNodes returns the nodes of interrupted steps, once no statement of those can take effect any more.
func (e *engine) settledNodes() []graph.ID {
	if !e.unsettledUntil().IsZero() {
		return nil
	}
	return e.model.state.Unsettled
}

// runRound brings the model up to the revision that the graph has when the round begins, or a later one.
func (e *engine) runRound(ctx context.Context, s *pebble.Store) error {
	m := &e.model
	if err := e.recoverModel(ctx, s); err != nil {
		return err
	}
	m.version.Store(modelVersion)

	// Undo what late statements may have done.
	if e.isRecheckDue() {
		if err := e.recheckInherited(ctx, s); err != nil {
			return err
		}
	}
	settled := e.settledNodes()
	for ids := range slices.Chunk(settled, e.opts.stepNodes) {
		if _, err := e.runStep(ctx, s, true, func() ([]graph.ID, error) { return ids, nil }); err != nil {
			return err
		}
		m.state.Unsettled = m.state.Unsettled[len(ids):]
	}

	// Pass through the queue in the order of IDs. Nodes that are added behind the cursor are left to the next round, so
	// this one reaches the revision of its first step.
	var cursor graph.ID
	next := func() ([]graph.ID, error) { return e.queuedAfter(cursor) }
	ids, err := e.runStep(ctx, s, m.state.Distrust, next)
	reached := m.state.Queued
	for err == nil && len(ids) == e.opts.stepNodes {
		cursor = ids[len(ids)-1]
		ids, err = e.runStep(ctx, s, m.state.Distrust, next)
	}
	if err != nil {
		return err
	}

	state := m.state
	state.Complete, state.Distrust = reached, false
	if err := e.saveModelState(state); err != nil {
		return err
	}
	if err := e.writeModelProgress(ctx, false); err != nil {
		return err
	}
	m.revision.Store(reached)
	return nil
}

const (
	// yieldFactor is how many times as long as a step has taken the model waits while the region is busy applying its log.
	yieldFactor = 3
	// restingAfter is the time without a batch after which the region is no longer busy. For longer batches see standBack.
	restingAfter = 250 * time.Millisecond
	// While batches of largeBatchRows follow each other, events are waiting, and a step waits up to maxStepPause.
	largeBatchRows = 2000
	maxStepPause   = 30 * time.Second
)

// standBack holds the model's steps back until done is called, and for half as long again, in which a region with a backlog begins
// its next batch. The model has about as many rows as the batches, and would take that share of NebulaGraph from them.
func (m *model) standBack() (done func()) {
	began := time.Now()
	m.notBefore.Store(new(began.Add(time.Hour)))
	return func() { m.notBefore.Store(new(time.Now().Add(time.Since(began) / 2))) }
}

// waitForTurn waits until a step may begin. It returns false if ctx ends first.
func (m *model) waitForTurn(ctx context.Context) bool {
	for began := time.Now(); time.Since(began) < maxStepPause; {
		if until := m.notBefore.Load(); until == nil || time.Now().After(*until) {
			break
		}
		if !retry.Sleep(ctx, 20*time.Millisecond) {
			return false
		}
	}
	return true
}

// yieldToBatches waits for some time, but only while batches keep being committed. It returns false if ctx ends first.
func (e *engine) yieldToBatches(ctx context.Context, most time.Duration) bool {
	for end := time.Now().Add(most); time.Now().Before(end); {
		before := e.rowsWritten.Load()
		if !retry.Sleep(ctx, min(restingAfter, time.Until(end))) {
			return false
		}
		if e.rowsWritten.Load() == before {
			break
		}
	}
	return true
}

// runStep brings the queue up to date, and then updates the nodes that choose selects. It returns them.
func (e *engine) runStep(ctx context.Context, s *pebble.Store, distrust bool,
	choose func() ([]graph.ID, error)) ([]graph.ID, error) {
	if !e.model.waitForTurn(ctx) {
		return nil, waitError(ctx)
	}
	began, before := time.Now(), e.rowsWritten.Load()
	v, err := s.View(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	u := modelUpdate{e: e, view: view.JoinJobs(v), distrust: distrust}
	var ids []graph.ID
	if err = e.enqueueChanges(ctx, s, u.view.(aliasView)); err == nil {
		ids, err = choose()
	}
	if err == nil && len(ids) > 0 {
		err = u.run(ctx, ids)
	}
	if err := errors.Join(err, v.Close()); err != nil {
		return nil, err
	}
	// The region counts as busy if it has written more rows during the step than the step has nodes.
	busy := len(ids) == e.opts.stepNodes && e.rowsWritten.Load()-before > uint64(len(ids))
	if busy && !e.yieldToBatches(ctx, yieldFactor*time.Since(began)) {
		return nil, waitError(ctx)
	}
	return ids, nil
}
