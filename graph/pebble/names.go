package pebble

import (
	"bytes"
	"context"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
)

// manyNames is the number of names from which on one iterator is faster than a lookup for each.
const manyNames = 1000

// namesInOrder is Names for IDs that are sorted and no columns.
func (r *rows) namesInOrder(ctx context.Context, ids []graph.ID, emit func(graph.ID, graph.Name) error) error {
	prefix := inSpace(spaceName)
	next := prefix.id(ids[0])
	return r.seek(prefix, next, func(it *pebble.Iterator) (bool, error) {
		if bytes.Equal(it.Key(), next) {
			v, err := it.ValueAndErr()
			if err != nil {
				return false, err
			}
			n, err := graph.DecodeName(v)
			if err != nil {
				return false, err
			}
			if err := emit(ids[0], n); err != nil {
				return false, err
			}
		}
		if ids = ids[1:]; len(ids) == 0 {
			return false, ctx.Err()
		}
		next = prefix.id(ids[0])
		return it.SeekGE(next), ctx.Err()
	})
}

// Names implements view.RowReader.
func (r *rows) Names(ctx context.Context, ids []graph.ID, emit func(graph.ID, graph.Name) error) error {
	if r.remote == nil && len(ids) >= manyNames && slices.IsSortedFunc(ids, graph.ID.Compare) && !slices.ContainsFunc(ids, graph.ID.IsColumn) {
		return r.namesInOrder(ctx, ids, emit)
	}
	var remote []graph.ID
	for _, id := range ids {
		// A look-up by name tries each kind of node in each region, so most of its IDs do not exist.
		if r.remote == nil && !id.IsColumn() && r.lacksName(id) {
			continue
		}
		r.store.reads.Add(1)
		if r.remote != nil && !id.IsColumn() {
			n, err := readCopy(r.snap, id)
			if err != nil {
				return err
			}
			if n == nil {
				remote = append(remote, id)
			} else if err := emit(id, n.name); err != nil {
				return err
			}
			continue
		}
		k := inSpace(spaceName).id(id)
		if id.IsColumn() {
			shared := pathID(id)
			exists, err := get(r.snap, append(inSpace(spaceColumn), shared[16:]...).id(id))
			if err != nil {
				return err
			}
			if exists == nil {
				continue
			}
			k = inSpace(spaceName).id(shared)
		}
		b, err := r.get(k)
		if err != nil {
			return err
		}
		if b == nil {
			continue
		}
		n, err := graph.DecodeName(b)
		if err != nil {
			return err
		}
		if err := emit(id, n); err != nil {
			return err
		}
	}
	if len(remote) > 0 {
		return r.remote.Names(ctx, remote, emit)
	}
	return ctx.Err()
}
