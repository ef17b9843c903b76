package derived

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"

	"headwater/gateway/feed"
	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/identity/linked"
	"headwater/internal/service/fresh"
	"headwater/region/bus"
	"headwater/region/cdc"
)

// A Coverer is an Index that can tell when a further reader of a table changes nothing for it.
type Coverer interface {
	// Covers reports whether the index has a node, and has it with some columns in exactly these spellings.
	Covers(node graph.ID, columns []plan.ColumnEdit) bool
}

// A regionSource is the region in this process, which hands over each batch. The index gets new nodes from the batches
// at once. Only the nodes that have existed before are read, once for all their changes since the last update.
type regionSource struct {
	feed  *feed.Feed
	steps *fresh.Queue

	// index has the changes up to cursor, except for those to the names in changed. It is nil before the first scan.
	index   Index
	cursor  bus.Cursor
	changed map[graph.ID]struct{}
	// relinked are changed too, and so are all names that are linked with them.
	relinked []graph.ID
}

// readChunk is how many nodes are read from one view. They are sorted, so that the store reads neighbouring rows.
const readChunk = 2000

func (s *regionSource) open() (*feed.Graph, cdc.Region, error) {
	g, err := s.feed.Graph()
	if err != nil {
		return nil, cdc.Region{}, err
	}
	for _, r := range g.Regions {
		if own, ok := r.Source.(cdc.Region); ok {
			return g, own, nil
		}
	}
	return nil, cdc.Region{}, errors.New("the graph has no region in this process")
}

func (s *regionSource) position() string {
	b, _ := json.Marshal(s.cursor) // it only has a string and numbers
	return string(b)
}

// isReady reports whether the region can be read. It can't while it applies its log again after a crash.
func (s *regionSource) isReady(ctx context.Context) bool {
	_, region, err := s.open()
	if err == nil {
		_, err = region.Head(ctx)
	}
	return err == nil
}

// scan implements source.
func (s *regionSource) scan(ctx context.Context, index Index) (cursor string, complete bool, err error) {
	g, region, err := s.open()
	if err != nil {
		return "", false, err
	}
	s.index, s.changed, s.relinked = nil, map[graph.ID]struct{}{}, nil
	if s.cursor, err = region.Head(ctx); err != nil {
		return "", false, err
	}
	if err := region.Scan(ctx, nil, func(b *cdc.Batch) error {
		return readNodes(ctx, g.Reader, b.Entries[0].Edits.Nodes, index)
	}); err != nil {
		return "", false, err
	}
	s.index = index
	return s.position(), true, nil
}

// follow implements source.
func (s *regionSource) follow(ctx context.Context, index Index, from string) (cursor string, complete bool, err error) {
	if s.index == nil { // it has been loaded
		if json.Unmarshal([]byte(from), &s.cursor) != nil {
			return from, false, feed.ErrCursor
		}
		s.index, s.changed = index, map[graph.ID]struct{}{}
	}
	g, region, err := s.open()
	if err != nil {
		return from, false, err
	}
	head, err := region.Head(ctx)
	if err != nil {
		return from, false, err
	}
	if !s.takeSteps(ctx, head) {
		err = s.readStream(ctx, region)
	}
	cursor = s.position() // later steps may leave names that are not read yet
	if err == nil {
		err = s.followLinks(region)
	}
	if err == nil {
		err = s.readChanged(ctx, g.Reader)
	}
	if err != nil {
		return from, false, err
	}
	return cursor, true, nil
}

// takeSteps applies the steps that continue from the cursor, and drops all others. It reports whether the cursor is or
// has been at a position.
func (s *regionSource) takeSteps(ctx context.Context, position bus.Cursor) (reached bool) {
	reached = s.cursor == position
	for _, step := range s.steps.Take() {
		// If a step fails, the change stream takes its place.
		if s.index != nil && step.From == s.cursor && step.Tell(ctx, s) == nil {
			s.cursor, reached = step.To, reached || step.To == position
		}
	}
	return reached
}

// readStream notes the names that the change stream has up to its end, where the next step begins.
func (s *regionSource) readStream(ctx context.Context, region cdc.Source) error {
	for {
		b, err := cdc.ReadEdits(ctx, region, s.cursor, 0)
		if errors.Is(err, bus.ErrExpired) || errors.Is(err, bus.ErrDiverged) {
			return feed.ErrCursor
		}
		if err != nil {
			return err
		}
		for i := range b.Entries {
			for _, name := range b.Entries[i].Edits.Nodes {
				s.Change(name)
			}
			for _, a := range b.Entries[i].Edits.Aliases {
				s.Relink(a.From)
				s.Relink(a.To)
			}
		}
		s.cursor = b.Cursor
		if b.Cursor.Sequence >= b.Head.Sequence {
			return nil
		}
	}
}

// followLinks turns the relinked names into changed ones.
func (s *regionSource) followLinks(region cdc.Region) error {
	snapshot, err := region.Store.Snapshot()
	if err != nil {
		return err
	}
	names, err := linked.Names(snapshot.Aliases(), s.relinked)
	for _, name := range names {
		s.Change(name)
	}
	if err == nil {
		s.relinked = nil
	}
	return errors.Join(err, snapshot.Close())
}

// readChanged reads the changed nodes. It takes steps in between, or the queue would overflow while many are read.
func (s *regionSource) readChanged(ctx context.Context, from view.Reader) error {
	for names := range slices.Chunk(slices.SortedFunc(maps.Keys(s.changed), graph.ID.Compare), readChunk) {
		if err := readNodes(ctx, from, names, s.index); err != nil {
			return err
		}
		for _, name := range names {
			delete(s.changed, name)
		}
		s.takeSteps(ctx, s.cursor)
	}
	return nil
}

// readNodes sets the nodes that some names resolve to, and removes those of the names that are no nodes.
func readNodes(ctx context.Context, from view.Reader, names []graph.ID, index Index) error {
	v, err := from.View(ctx, view.At{})
	if err != nil {
		return err
	}
	found := make(map[graph.ID]bool, len(names))
	_, err = v.Nodes(ctx, names, view.WantColumns|view.WantUncached, func(n view.Node) error {
		found[n.ID] = true
		index.Set(&n)
		return nil
	})
	for _, name := range names {
		if err == nil && !found[name] {
			index.Remove(name)
		}
	}
	return errors.Join(err, v.Close())
}

// Add implements fresh.Follower.
func (s *regionSource) Add(n *view.Node) { s.index.Set(n) }

// Refer implements fresh.Follower.
func (s *regionSource) Refer(name graph.ID, columns []plan.ColumnEdit) {
	if x, ok := s.index.(Coverer); !ok || !x.Covers(name, columns) {
		s.Change(name)
	}
}

// Change implements fresh.Follower.
func (s *regionSource) Change(name graph.ID) { s.changed[name] = struct{}{} }

// Relink implements fresh.Follower.
func (s *regionSource) Relink(name graph.ID) { s.relinked = append(s.relinked, name) }
