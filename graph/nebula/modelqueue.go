package nebula

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
)

// This file decides which nodes of the model are stale, and keeps them in a queue in the directory.
//
// The change log lists names as they were reported, but the model has the nodes that they resolve to. One new or
// withdrawn alias can change the resolution of names that the log does not list, and a view can't tell what they
// resolved to before. So the directory records the resolutions that the queue has taken into account.

// enqueueNames is about how many changed names are added to the queue in one write.
const enqueueNames = 5000

// An aliasView is a view of the store, which also has the aliases as they were reported.
type aliasView interface {
	view.View
	AliasSources(to graph.ID) ([]graph.ID, error)
}

// resolutionEntry returns the entry that records the node of a name. Only aliases have a record; former names of tables
// and the names of joined jobs are aliases too.
func resolutionEntry(name, node graph.ID) pebble.LocalEntry {
	entry := pebble.LocalEntry{Key: privateKey(privateResolution, name)}
	if node != name {
		entry.Value = node[:]
	}
	return entry
}

// recordedNode returns the node that the directory has for a name.
func (e *engine) recordedNode(name graph.ID) (graph.ID, error) {
	node := name
	for entry, err := range e.dir.Private(privateKey(privateResolution, name), nil) {
		if err != nil {
			return node, err
		}
		if len(entry.Value) != len(node) {
			return node, fmt.Errorf("recorded node of %s: %w", name, graph.ErrFormat)
		}
		node = graph.ID(entry.Value)
	}
	return node, nil
}

func privateKey(prefix string, id graph.ID) []byte { return append([]byte(prefix), id[:]...) }

// enqueueChanges brings the queue up to the revision of a view. It can be repeated after an interruption.
func (e *engine) enqueueChanges(ctx context.Context, s *pebble.Store, v aliasView) error {
	state, revision := e.model.state, v.Marks()[e.opts.Region].Revision
	if state.Queued == revision {
		return nil
	}
	var names []graph.ID
	add := func(more ...graph.ID) error {
		names = append(names, more...)
		if len(names) < enqueueNames {
			return nil
		}
		err := e.enqueue(ctx, v, names, false)
		names = nil
		return err
	}

	for c, err := range s.Changes(ctx, state.Queued) {
		if err != nil {
			return err
		}
		if state.Queued == 0 || c.Revision != state.Queued+1 || c.Revision > revision {
			break
		}
		state.Queued++
		if err := add(c.Nodes...); err != nil {
			return err
		}
	}

	// All names count as changed if the queue is new, or if the change log does not go back far enough.
	if state.Queued != revision {
		for name, err := range s.Names(ctx) {
			if err != nil {
				return err
			}
			if err := add(name.ID()); err != nil {
				return err
			}
		}
	}
	if err := e.enqueue(ctx, v, names, false); err != nil {
		return err
	}
	state.Queued = revision
	return e.saveModelState(state)
}

// enqueue adds the nodes to the queue whose rows may depend on some changed names, and records new resolutions in the
// same write. It takes ownership of names. With haveMoved, each may have resolved to another node than is recorded.
func (e *engine) enqueue(ctx context.Context, v aliasView, names []graph.ID, haveMoved bool) error {
	var (
		entries        []pebble.LocalEntry
		moved, writers []graph.ID
	)
	stale := map[graph.ID]bool{}

	// A name affects the node that it resolved to, the one that it resolves to now, and the names with an alias to it.
	for i := 0; i < len(names); i++ {
		name := names[i]
		if stale[name] {
			continue
		}
		stale[name] = true
		recorded, err := e.recordedNode(name)
		if err != nil {
			return err
		}
		node, err := v.Resolve(ctx, name)
		if err != nil {
			return err
		}
		sources, err := v.AliasSources(name)
		if err != nil {
			return err
		}
		names = append(append(names, recorded, node), sources...)
		if node != recorded || haveMoved {
			entries = append(entries, resolutionEntry(name, node))
			moved = append(moved, node)
		}
		if node.Kind() == graph.ProcessKind {
			writers = append(writers, node)
		}
	}

	// An edge is written with the node that it enters. A change lists that node, unless the edge has a new source
	// because of an alias, or passes through the hub of a process. Each flow of a column is also one of its table.
	for layer, sources := range map[graph.Layer][]graph.ID{
		graph.TableLayer:   moved,
		graph.ControlLayer: moved,
		graph.UseLayer:     append(writers, moved...),
	} {
		flows, err := modelFlows(ctx, v, graph.SortedSet(slices.Clone(sources)), layer, graph.Downstream)
		if err != nil {
			return err
		}
		for _, f := range flows {
			stale[f.To] = true
		}
	}

	for id := range stale {
		entries = append(entries, pebble.LocalEntry{Key: privateKey(privateModelQueue, id), Value: []byte{}})
	}
	return e.dir.SetPrivate(entries)
}

// queuedAfter returns the nodes for a step: the first of the queue that follow an ID, sorted.
func (e *engine) queuedAfter(after graph.ID) (ids []graph.ID, _ error) {
	for entry, err := range e.dir.Private([]byte(privateModelQueue), after[:]) {
		if err != nil {
			return nil, err
		}
		if len(entry.Key) != len(after) {
			return nil, fmt.Errorf("entry of the model's queue: %w", graph.ErrFormat)
		}
		if !bytes.Equal(entry.Key, after[:]) {
			ids = append(ids, graph.ID(entry.Key))
		}
		if len(ids) == e.opts.stepNodes {
			break
		}
	}
	return ids, nil
}
