package pebble

import (
	"bytes"
	"context"
	"iter"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/plan"
)

// A store with a Journal has a copy of what the region's log keeps beside its entries, as of the store's mark. Batches keep it
// current (plan.Batch.LogEdits), so that it reaches the journal like any other row.

// metaLogCopy exists once the copy is complete.
var metaLogCopy = append(inSpace(spaceMeta), "logcopy"...)

// JournalID returns the ID of the directory if the store has a Journal, and otherwise an empty string. A directory that is
// rebuilt gets a new one.
func (s *Store) JournalID() string {
	if _, ok := s.opts.Remote.(Journal); !ok {
		return ""
	}
	return s.id
}

// HasLogCopy reports whether SetLogCopy has succeeded, in this directory or in the one that it was rebuilt from.
func (s *Store) HasLogCopy() (bool, error) {
	b, err := s.get(metaLogCopy)
	return b != nil, err
}

// SetLogCopy replaces the copy by the keys that edits set.
func (s *Store) SetLogCopy(ctx context.Context, edits iter.Seq2[[]graph.KeyEdit, error]) error {
	write := func(edits []graph.KeyEdit, complete bool) error {
		return s.rewrite(ctx, plan.Batch{LogEdits: edits}, func(a *applier) error {
			a.setIf(complete, append(a.newKey(spaceMeta), metaLogCopy[1:]...))
			return nil
		})
	}
	if err := write([]graph.KeyEdit{{End: []byte{0xff}}}, false); err != nil {
		return err
	}
	for some, err := range edits {
		if err == nil {
			err = write(some, false)
		}
		if err != nil {
			return err
		}
	}
	return write(nil, true)
}

// LogCopy yields edits that set the keys of the copy, in order.
func (s *Store) LogCopy() iter.Seq2[graph.KeyEdit, error] {
	return func(yield func(graph.KeyEdit, error) bool) {
		err := scan(s.db, inSpace(spaceLogCopy), func(k, v []byte) (bool, error) {
			return yield(graph.KeyEdit{Key: bytes.Clone(k), Value: append([]byte{}, v...)}, nil), nil
		})
		if err != nil {
			yield(graph.KeyEdit{}, err)
		}
	}
}

// editLogCopy adds edits to a batch, in order. Errors are reported by its Commit.
func editLogCopy(w *pebble.Batch, edits []graph.KeyEdit) {
	for _, e := range edits {
		switch k := append(inSpace(spaceLogCopy), e.Key...); {
		case e.End != nil:
			_ = w.DeleteRange(k, append(inSpace(spaceLogCopy), e.End...), nil)
		case e.Value == nil:
			_ = w.Delete(k, nil)
		default:
			set(w, k, e.Value)
		}
	}
}
