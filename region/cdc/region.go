package cdc

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/bus"
)

// A Node applies the log of a region. *region.Node implements it.
type Node interface {
	// Background reads the graph without secrets.
	Background() view.Reader
	// Head returns how far the region is, and a channel that is closed when it advances.
	Head() (bus.Head, <-chan struct{})
}

// A Region is the Source of a region in this process. Its callers read from the store at their own pace: a slow one
// neither blocks the region nor takes memory in it.
type Region struct {
	Store *pebble.Store
	Node  Node
}

var _ Source = Region{}

// A batch ends once it has this many names or flows, or, since comparing schemas reads the history, after batchTime.
const (
	batchNames = 1000
	batchFlows = 10_000
	batchTime  = time.Second
)

// errRecovering is returned after a crash, while the graph lacks changes that callers may have seen.
var errRecovering = errors.New("the region is still applying its log after a restart")

func (r Region) head() (bus.Head, <-chan struct{}, error) {
	head, moved := r.Node.Head()
	if head.Mark.Position < head.RecoveryEnd {
		return head, moved, errRecovering
	}
	return head, moved, nil
}

// Head implements Source.
func (r Region) Head(context.Context) (bus.Cursor, error) {
	head, _, err := r.head()
	return head.Cursor, err
}

// Scan implements Source.
func (r Region) Scan(ctx context.Context, layers []graph.Layer, emit func(*Batch) error) error {
	return r.scan(ctx, layers, false, emit)
}

// Outline implements Source. It takes the ends of flows between columns from memory, so at 100,000 tasks it needs
// 0.4 s where Scan needs 1.7 s.
func (r Region) Outline(ctx context.Context, emit func(*Batch) error) error {
	return r.scan(ctx, []graph.Layer{graph.TableLayer, graph.UseLayer, graph.ControlLayer}, true, emit)
}

// ColumnEnds returns the part of an outline's Columns that was reported under some names of data stores.
func (r Region) ColumnEnds(ctx context.Context, stores []graph.ID) ([]ColumnEnd, error) {
	snapshot, err := r.Store.Snapshot()
	if err != nil {
		return nil, err
	}
	const usualColumns = 16
	ends := make([]ColumnEnd, 0, usualColumns*len(stores))
	err = snapshot.ColumnEndsOf(ctx, stores, func(column graph.ID, read, written bool) error {
		ends = append(ends, ColumnEnd{column, read, written})
		return nil
	})
	return ends, errors.Join(err, snapshot.Close())
}

func (r Region) scan(ctx context.Context, layers []graph.Layer, columnEnds bool, emit func(*Batch) error) (err error) {
	head, _, err := r.head()
	if err != nil {
		return err
	}
	snapshot, err := r.Store.Snapshot()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, snapshot.Close()) }()
	cursor, err := cursorOf(snapshot, head)
	if err != nil {
		return err
	}
	var edits plan.Edits
	var columns []ColumnEnd
	flush := func() error {
		b := &Batch{Cursor: cursor, Head: cursor, Revision: snapshot.Mark().Revision, Entries: []Entry{{Edits: edits}}, Columns: columns}
		if err := addPaths(b, snapshot, edits.Flows); err != nil {
			return err
		}
		edits, columns = plan.Edits{}, nil
		return emit(b)
	}
	if err := flush(); err != nil {
		return err
	}
	if err := snapshot.Names(ctx, func(id graph.ID) error {
		if edits.Nodes = append(edits.Nodes, id); len(edits.Nodes) < batchNames {
			return nil
		}
		return flush()
	}); err != nil {
		return err
	}
	if err := flush(); err != nil {
		return err
	}
	for _, layer := range layers {
		if err := snapshot.Flows(ctx, layer, func(from graph.ID, by graph.Key, targets []graph.Target) error {
			if edits.Flows == nil {
				edits.Flows = make([]plan.EditedFlow, 0, batchFlows+batchFlows/10) // the last row goes beyond the limit
			}
			for _, to := range targets {
				edits.Flows = append(edits.Flows, plan.EditedFlow{Contribution: by, Layer: layer, From: from, To: to})
			}
			if len(edits.Flows) < batchFlows {
				return nil
			}
			return flush()
		}); err != nil {
			return err
		}
	}
	if columnEnds {
		if err := snapshot.ColumnEnds(ctx, func(column graph.ID, read, written bool) error {
			if columns == nil {
				columns = make([]ColumnEnd, 0, batchFlows)
			}
			if columns = append(columns, ColumnEnd{column, read, written}); len(columns) < batchFlows {
				return nil
			}
			return flush()
		}); err != nil {
			return err
		}
	}
	return flush()
}

// cursorOf returns the cursor of a snapshot. head must have been read before the snapshot was taken.
func cursorOf(snapshot *pebble.Snapshot, head bus.Head) (bus.Cursor, error) {
	stored, err := snapshot.LastStreamEntry()
	if err != nil || stored == nil {
		return head.Cursor, err // trimming keeps the newest entry, so there was none at head either
	}
	e, err := bus.DecodeEntry(stored)
	return e.Cursor(), err
}

// Read implements Source.
func (r Region) Read(ctx context.Context, after bus.Cursor, wait time.Duration) (*Batch, error) {
	return r.read(ctx, after, wait, true)
}

func (r Region) read(ctx context.Context, after bus.Cursor, wait time.Duration, withSchemas bool) (*Batch, error) {
	timeout := time.NewTimer(wait)
	defer timeout.Stop()
	for {
		head, moved, err := r.head()
		if err != nil {
			return nil, err
		}
		entries, err := bus.ReadAfter(ctx, r.Store, after, head)
		if err != nil {
			return nil, err
		}
		b := &Batch{Cursor: after, Head: head.Cursor, Revision: head.Mark.Revision}
		if len(entries) > 0 {
			return b, r.fill(ctx, b, entries, withSchemas)
		}
		select {
		case <-moved:
		case <-timeout.C:
			return b, nil
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// fill adds the edits of entries to a batch until it is full, and advances its cursor.
func (r Region) fill(ctx context.Context, b *Batch, entries []bus.Entry, withSchemas bool) (err error) {
	snapshot, err := r.Store.Snapshot()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, snapshot.Close()) }()
	began, names, flows := time.Now(), 0, 0
	for i := range entries {
		stored, err := r.Store.Edits(entries[i].Sequence)
		if err != nil {
			return err
		}
		if stored == nil { // it has just been trimmed, or an earlier release wrote it
			return &bus.CursorError{Reason: bus.ErrExpired, Cursor: b.Cursor, Newest: b.Head}
		}
		e := Entry{At: entries[i].At}
		if err := e.Edits.UnmarshalBinary(stored); err != nil {
			return fmt.Errorf("entry %d of the change stream: %w", entries[i].Sequence, err)
		}
		if e.Edits.Aliases, err = withSources(snapshot.Aliases(), e.Edits.Aliases); err != nil {
			return err
		}
		if withSchemas {
			if e.Schemas, err = schemaChanges(ctx, r.Node.Background(), e.Edits.Schemas); err != nil {
				return err
			}
		}
		err = addPaths(b, snapshot, e.Edits.Flows)
		if _, isForgotten := errors.AsType[*graph.NotFoundError](err); isForgotten {
			return &bus.CursorError{Reason: bus.ErrExpired, Cursor: b.Cursor, Newest: b.Head}
		}
		if err != nil {
			return err
		}
		b.Entries, b.Cursor = append(b.Entries, e), entries[i].Cursor()
		names, flows = names+len(e.Edits.Nodes), flows+len(e.Edits.Flows)
		if names >= batchNames || flows >= batchFlows || time.Since(began) > batchTime {
			break
		}
	}
	return nil
}

// withSources adds to edited aliases the current aliases of all names that lead to them. Those names may resolve to other
// nodes now, and their targets may have lost them.
func withSources(aliases view.AliasReader, edited []plan.EditedAlias) ([]plan.EditedAlias, error) {
	var pending []graph.ID
	for _, a := range edited {
		pending = append(pending, a.From)
	}
	visited := map[graph.ID]bool{}
	for len(pending) > 0 {
		name := pending[0]
		if pending = pending[1:]; visited[name] {
			continue
		}
		visited[name] = true
		sources, err := aliases.AliasSources(name)
		if err != nil {
			return nil, err
		}
		targets, err := aliases.AliasTargets(name)
		if err != nil {
			return nil, err
		}
		deletions, err := aliases.Deletions(name)
		if err != nil {
			return nil, err
		}
		if d := deletions.At(plan.Forever); d != nil && !d.RenamedTo.IsZero() {
			targets = append(slices.Clip(targets), d.RenamedTo.ID())
		}
		for _, to := range targets {
			edited = append(edited, plan.EditedAlias{From: name, To: to})
		}
		pending = append(pending, sources...)
	}
	return edited, nil
}

// addPaths adds the paths of the columns in flows to b. As a method, it would make the types of Pebble reachable from
// Batch, and nine packages of gateways would each compile their 700 generic methods again.
func addPaths(b *Batch, snapshot *pebble.Snapshot, flows []plan.EditedFlow) error {
	if b.Paths == nil {
		b.Paths = map[uint64]string{}
	}
	for i := range flows {
		for _, id := range [...]graph.ID{flows[i].From, flows[i].To.ID} {
			if _, ok := b.Paths[id.ColumnHash()]; ok || !id.IsColumn() {
				continue
			}
			path, err := snapshot.ColumnPath(id)
			if err != nil {
				return err
			}
			b.Paths[id.ColumnHash()] = strings.ToLower(path)
		}
	}
	return nil
}
