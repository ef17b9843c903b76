package region

import (
	"context"
	"fmt"
	"iter"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/region/log"
)

// A mirrorStore is a store that may keep a copy of what the log has beside its entries.
type mirrorStore interface {
	log.Mirror
	SetLogCopy(ctx context.Context, edits iter.Seq2[[]graph.KeyEdit, error]) error
}

// JoinLog must be called before anything else uses the log, if the store may be one from which a lost folder is rebuilt. It gives the
// store the log's state, dead letters and positions in queues, or takes them from a store that has been rebuilt. With other stores
// it does nothing.
func JoinLog(ctx context.Context, store view.Store, l *log.Log) error {
	m, ok := store.(mirrorStore)
	if !ok || m.JournalID() == "" {
		return nil
	}
	mark, err := store.Applied(ctx)
	if err == nil {
		err = l.Join(m, mark.Position, func(edits iter.Seq2[[]graph.KeyEdit, error]) error { return m.SetLogCopy(ctx, edits) })
	}
	if err != nil {
		return fmt.Errorf("join the log with the graph in NebulaGraph: %w", err)
	}
	return nil
}

// flushLogEdits appends an empty entry if the store would otherwise not get a change of the log's records, such as the catalog.
func (n *Node) flushLogEdits() error {
	if !n.log.NeedsEntry() || n.options.Refuse != nil && n.options.Refuse() != nil {
		return nil
	}
	_, err := n.log.Append(context.Background(), [][]graph.Delta{nil})
	return err
}
