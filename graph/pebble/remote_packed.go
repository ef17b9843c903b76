package pebble

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cespare/xxhash/v2"

	"headwater/graph"
	"headwater/graph/internal/packed"
	"headwater/graph/plan"
)

// localRow returns what the directory has of a packed row, and passes a long one on to the remote store.
func (w *remoteBatch) localRow(k []byte, by graph.Key, row []byte) []byte {
	if w == nil || len(row) <= packed.MaxLocalRow {
		return row
	}
	var h xxhash.Digest
	h.Reset()
	_, _ = h.Write(k) // it never fails
	_, _ = h.Write(row)
	w.rows[PartRef{by, h.Sum64()}] = slices.Clone(row)
	return packed.Reference(row, h.Sum64())
}

// replaceRow tells the remote store that the directory has one packed row in place of another. Either may be empty.
func (w *remoteBatch) replaceRow(by graph.Key, before, after []byte) {
	c := plan.Change{Key: by}
	if hash, ok := packed.Referenced(before); ok {
		c.DropParts = []uint64{hash}
	}
	if hash, ok := packed.Referenced(after); ok {
		c.PutParts = map[uint64][]byte{hash: w.rows[PartRef{by, hash}]}
	}
	if c.DropParts != nil || c.PutParts != nil {
		w.changes = append(w.changes, c)
	}
}

// wholeRow returns the packed row that the directory has, or refers to.
func (w *remoteBatch) wholeRow(by graph.Key, local []byte) []byte {
	if hash, ok := packed.Referenced(local); ok {
		return w.rows[PartRef{by, hash}]
	}
	return local
}

// fetchEdited reads the remote rows that a batch edits, all at once.
func (a *applier) fetchEdited(ctx context.Context, before *rows, b *plan.Batch) error {
	var refs []PartRef
	for i := range b.Changes {
		c := &b.Changes[i]
		if !a.exists.hasName(c.Key.Subject) {
			continue
		}
		spans := slices.CompactFunc(a.packer.spansOf(c), func(a, b editSpan) bool { return a.node == b.node })
		for _, s := range spans {
			for _, side := range packed.Sides {
				local, err := get(before.snap, packedKey(inSpace(spacePacked), s.node, side, c.Key))
				if err != nil {
					return err
				}
				if hash, ok := packed.Referenced(local); ok {
					refs = append(refs, PartRef{c.Key, hash})
				}
			}
		}
	}
	values, err := fetchRows(ctx, before.remote.Parts, refs)
	for i := range values {
		a.remote.rows[refs[i]] = values[i]
	}
	return err
}

type partReader func(context.Context, []PartRef) ([][]byte, error)

// fetchRows returns the remote rows that refs identify, and an error if one is missing.
func fetchRows(ctx context.Context, read partReader, refs []PartRef) ([][]byte, error) {
	if len(refs) == 0 {
		return nil, nil
	}
	values, err := read(ctx, refs)
	if i := slices.IndexFunc(values, func(v []byte) bool { return v == nil }); err == nil && i >= 0 {
		by := refs[i].Key
		return nil, fmt.Errorf("flows of %s by %s are missing: the store is damaged", by.Subject, by.Origin)
	}
	return values, err
}

// rowsForQueries returns the function with which queries read packed rows, which a snapshot may cache.
func (r *rows) rowsForQueries() partReader {
	if r.remote == nil {
		return nil
	}
	if caching, ok := r.remote.(interface {
		CachedParts(context.Context, []PartRef) ([][]byte, error)
	}); ok {
		return caching.CachedParts
	}
	return r.remote.Parts
}

// rowsForScans is rowsForQueries for a scan.
func (r *rows) rowsForScans() partReader {
	if r.remote == nil {
		return nil
	}
	return func(ctx context.Context, refs []PartRef) (values [][]byte, err error) {
		err = r.readForScan(ctx, func() (mayRepeat bool, err error) {
			values, err = r.remote.Parts(ctx, refs)
			return true, err
		})
		return values, err
	}
}

// readForScan repeats a remote read after temporary errors, so that a long scan need not start again.
func (r *rows) readForScan(ctx context.Context, read func() (mayRepeat bool, _ error)) error {
	for tries := 1; ; tries++ {
		mayRepeat, err := read()
		isTemporary := ctx.Err() == nil && errors.Is(err, graph.ErrUnavailable)
		if !mayRepeat || tries == scanTries || !isTemporary {
			return err
		}
		r.store.opts.Log.Warn("reading all flows failed; trying again", "region", r.store.opts.Region, "err", err)
	}
}

// A rowFetcher collects packed rows until it is worth a request to read the remote ones among them.
type rowFetcher struct {
	read partReader
	rows []fetchedRow
	refs []PartRef
}

type fetchedRow struct {
	node  graph.ID
	by    graph.Key
	value []byte // nil for the next of refs
}

// add takes a row, and reports whether the fetcher is full.
func (f *rowFetcher) add(node graph.ID, by graph.Key, local []byte) (isFull bool) {
	row := fetchedRow{node: node, by: by}
	if hash, ok := packed.Referenced(local); ok {
		f.refs = append(f.refs, PartRef{by, hash})
	} else {
		row.value = slices.Clone(local)
	}
	f.rows = append(f.rows, row)
	return len(f.rows) >= rowsPerRead
}

// drain calls emit with the whole rows, in their order.
func (f *rowFetcher) drain(ctx context.Context, emit func(graph.ID, graph.Key, []byte) error) error {
	values, err := fetchRows(ctx, f.read, f.refs)
	for i := 0; i < len(f.rows) && err == nil; i++ {
		row := &f.rows[i]
		if row.value == nil {
			row.value, values = values[0], values[1:]
		}
		err = emit(row.node, row.by, row.value)
	}
	f.rows, f.refs = f.rows[:0], f.refs[:0]
	return err
}
