package derived

import (
	"context"
	"errors"

	"headwater/gateway/feed"
	"headwater/graph"
)

// A source fills an index. Its methods return the cursor up to which the index has all changes, also with an error, and
// whether all regions were read.
type source interface {
	// scan adds all nodes to an empty index. The cursor is empty unless it has.
	scan(context.Context, Index) (cursor string, complete bool, err error)
	// follow applies the changes from a cursor up to now. It returns feed.ErrCursor if they are not known.
	follow(_ context.Context, _ Index, from string) (cursor string, complete bool, err error)
}

// A feedSource is any graph, which is read through its change feed.
type feedSource struct{ feed *feed.Feed }

func (s feedSource) scan(ctx context.Context, index Index) (cursor string, complete bool, err error) {
	a := eventApplier{index: index}
	err = s.feed.Scan(ctx, feed.Selection{Columns: true}, a.apply)
	return a.cursor, !a.hasGap && err == nil, err
}

func (s feedSource) follow(ctx context.Context, index Index, from string) (cursor string, complete bool, err error) {
	a := eventApplier{index: index, cursor: from}
	err = s.feed.StateSince(ctx, from, a.apply)
	if _, reset := errors.AsType[*feed.ResetError](err); reset {
		err = feed.ErrCursor
	}
	return a.cursor, !a.hasGap && err == nil, err
}

// An eventApplier applies events to an index.
type eventApplier struct {
	index  Index
	cursor string
	hasGap bool
}

func (a *eventApplier) apply(events []feed.Event) error {
	for i := range events {
		switch e := &events[i]; e.Type {
		case feed.Gap:
			a.hasGap = true
		case feed.Checkpoint, feed.End:
			a.cursor = e.Cursor
		case feed.NodeSet:
			a.index.Set(e.Node.View())
		case feed.NodeRemoved:
			a.index.Remove(graph.ID(e.Node.ID))
		}
	}
	return nil
}
