package nebula

import (
	"context"
	"errors"
	"maps"
	"math"
	"slices"
	"sync/atomic"
	"time"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
)

// The model is the current graph as users read it with NebulaGraph's own tools: one vertex for each node, with merged facts, and
// edges between resolved nodes. The engine never reads it for an answer, and it follows the batches in the background.
//
// It is updated in rounds. A round takes the nodes from the change log, and for each of them compares what the newest view has
// with what is stored. So a round can be repeated, and repairs whatever an interrupted one has left.
type model struct {
	revision atomic.Uint64
	// known is set if revision is the stored one, and failures was pool.failures then. They are used by updateModel only.
	known    bool
	failures uint64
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

// modelTables are the tags and the edge types of the model; docs/nebulagraph.md explains them. The last one has, at each anchor,
// the revision up to which the partition has all changes, and whether a round has been begun since.
var modelTables = []table{
	{"data_store", false, append(texts("namespace", "name", "type", "platform", "owners", "aliases"), column{"deleted", "bool"})},
	{"column", false, texts("namespace", "data_store", "name", "type")},
	{"process", false, append(texts("namespace", "name", "type", "owners"), column{"deleted", "bool"})},
	{"has_column", true, []column{{"position", "int64"}}},
	{"feeds", true, append(texts("process", "kinds"), column{"coarse", "bool"})},
	{"column_feeds", true, texts("process", "kinds")},
	{"read_by", true, texts("origin")},
	{"writes", true, texts("origin")},
	{"precedes", true, texts("origin")},
	{"internal_model_progress", true, []column{{"revision", "int64"}, {"begun", "bool"}}},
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

const (
	// roundNodes is about the number of nodes from which on a round takes no further changes.
	roundNodes = 200_000
	// stepNodes is the number of nodes that are updated together.
	stepNodes = 500
)

// updateModel runs a round, unless the model is current.
func (e *engine) updateModel(ctx context.Context, s *pebble.Store) error {
	m := &e.model
	mark, err := s.Applied(ctx)
	failures := e.pool.failures.Load()
	if err != nil || m.known && m.failures == failures && m.revision.Load() == mark.Revision {
		return err
	}
	m.known = false
	from, clean, err := e.readModelProgress(ctx)
	if err != nil {
		return err
	}
	if from > mark.Revision { // the model has changes that a takeover has undone
		from, clean = 0, false
	}
	m.revision.Store(from)
	if from < mark.Revision || !clean {
		if err := e.writeModelProgress(ctx, from, true); err != nil {
			return err
		}
		to, err := e.runRound(ctx, s, from, mark.Revision, !clean)
		if err != nil {
			return err
		}
		if e.pool.failures.Load() != failures {
			return nil // storaged may have restarted, and lost a part of the round
		}
		if err := e.writeModelProgress(ctx, to, false); err != nil {
			return err
		}
		m.revision.Store(to)
	}
	m.known, m.failures = true, failures
	return nil
}

// readModelProgress returns the revision that all partitions have. clean is set if none has anything beyond it.
func (e *engine) readModelProgress(ctx context.Context) (revision uint64, clean bool, err error) {
	rs, err := e.read(ctx, modelTables[modelProgressEdge].probe(e.pool.anchors), nil)
	if err != nil {
		return 0, false, err
	}
	rows := rs.GetRows()
	if len(rows) < len(e.pool.anchors) {
		return 0, len(rows) == 0, nil
	}
	revision, clean = math.MaxUint64, true
	for _, row := range rows {
		revision = min(revision, uint64(row.Values[3].GetIVal()))
		clean = clean && !row.Values[4].GetBVal() && row.Values[3].GetIVal() == rows[0].Values[3].GetIVal()
	}
	return revision, clean, nil
}

func (e *engine) writeModelProgress(ctx context.Context, revision uint64, begun bool) error {
	var w statementWriter
	for _, anchor := range e.pool.anchors {
		w.row(modelInsertHeads[modelProgressEdge], edgeText(anchor, anchor, 0), number(int64(revision)), boolean(begun))
	}
	return e.pool.sendOnce(ctx, w.statements()...)
}

// runRound updates the nodes that have changed after a revision, up to about another one, and returns the revision that it has
// reached. With distrust it assumes that rows may be half written.
func (e *engine) runRound(ctx context.Context, s *pebble.Store, from, to uint64, distrust bool) (reached uint64, err error) {
	changed := map[graph.ID]bool{}
	reached = from
	for c, err := range s.Changes(ctx, from) {
		if err != nil {
			return from, err
		}
		// An interrupted round may have touched any node that has changed since.
		if c.Revision != reached+1 || c.Revision > to || len(changed) > roundNodes && !distrust {
			break
		}
		reached++
		for _, id := range c.Nodes {
			changed[id] = true
		}
	}
	if reached > from || from == to {
		for ids := range slices.Chunk(slices.SortedFunc(maps.Keys(changed), graph.ID.Compare), stepNodes) {
			if err := e.runStep(ctx, s, ids, distrust); err != nil {
				return from, err
			}
		}
		return reached, nil
	}
	// The change log does not go back far enough.
	var ids []graph.ID
	for name, err := range s.Names(ctx) {
		if ids = append(ids, name.ID()); err == nil && len(ids) == stepNodes {
			err, ids = e.runStep(ctx, s, ids, distrust), ids[:0]
		}
		if err != nil {
			return from, err
		}
	}
	return to, e.runStep(ctx, s, ids, distrust)
}

// yieldFactor is how many times as long as a step has taken the model waits while the region is busy applying its log.
const yieldFactor = 3

// runStep updates some data stores and processes.
func (e *engine) runStep(ctx context.Context, s *pebble.Store, ids []graph.ID, distrust bool) error {
	began, before := time.Now(), e.rowsWritten.Load()
	v, err := s.View(ctx, view.At{})
	if err != nil {
		return err
	}
	u := modelUpdate{e: e, view: v, distrust: distrust, leaving: map[graph.ID][]modelEdge{}}
	if err := errors.Join(u.run(ctx, ids), v.Close()); err != nil {
		return err
	}
	// The region counts as busy if it has written more rows during the step than the step has nodes.
	if len(ids) == stepNodes && e.rowsWritten.Load()-before > stepNodes {
		return sleep(ctx, yieldFactor*time.Since(began))
	}
	return nil
}
