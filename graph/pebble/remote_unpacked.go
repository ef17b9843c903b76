package pebble

import (
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// With a directory of format 3, the remote store has a row for each flow, column and mention. The space e of the
// directory says which lists of flows each node has ever had (see listBit).

// readUnpacked calls read with those of some IDs whose rows are unpacked and remote, if any, and returns the others.
func (r *rows) readUnpacked(ids []graph.ID, read func(unpacked []graph.ID) error) (others []graph.ID, _ error) {
	if r.remote == nil || r.unpacked == nil {
		return ids, nil
	}
	var unpacked []graph.ID
	for _, id := range ids {
		switch isUnpacked, err := r.isUnpacked(id); {
		case err != nil:
			return nil, err
		case isUnpacked:
			unpacked = append(unpacked, id)
		default:
			others = append(others, id)
		}
	}
	if len(unpacked) == 0 {
		return others, nil
	}
	return others, read(unpacked)
}

// packRemote implements pack. It derives flows and columns again from the contributions that mention the nodes, since
// the stored columns do not say whose they are.
func (r *rows) packRemote(ctx context.Context, nodes []graph.ID) ([]storedRow, error) {
	read, contributors := unpackedRows{}, map[graph.Key]bool{}
	for _, wrote := range [...]bool{false, true} {
		if err := r.remote.Contributors(ctx, nodes, wrote, func(node graph.ID, by graph.Key) error {
			rows := read.of(node, by)
			rows.Mentioned, rows.Written, contributors[by] = rows.Mentioned || !wrote, wrote, true
			return nil
		}); err != nil {
			return nil, err
		}
	}
	isPacked := func(id graph.ID) bool {
		_, found := slices.BinarySearchFunc(nodes, id.Base(), graph.ID.Compare)
		return found
	}
	keys := slices.SortedFunc(maps.Keys(contributors), graph.Key.Compare)
	if err := r.remoteContributions(ctx, keys, func(c *plan.Contribution) error {
		restored, err := plan.Restore(c)
		if err != nil {
			return err
		}
		for _, e := range restored.Change.Flows {
			if isPacked(e.Row.Node) {
				read.of(e.Row.Node, c.Record.Key()).SetList(e.Row, e.Targets)
			}
		}
		for _, e := range restored.Change.Columns {
			if isPacked(e.Column) {
				read.of(e.Column, c.Record.Key()).SetColumn(e.Display, true)
			}
		}
		return nil
	}); err != nil {
		return nil, err
	}
	return read.pack()
}

// remoteFlows implements Flows for unpacked nodes. It requests only nodes that have, or once had, flows of this kind.
func (r *rows) remoteFlows(ctx context.Context, f view.FlowQuery, names []graph.ID,
	emit func(graph.ID, graph.Key, []graph.Target) error) error {
	bit := listBit(f.Layer, f.Dir, f.CoarseOnly)
	var nodes []graph.ID
	for _, name := range names {
		if !f.IncludeColumns {
			b, err := get(r.snap, inSpace(spaceLists).id(name))
			if err != nil {
				return err
			}
			if b != nil && binary.BigEndian.Uint16(b)&bit != 0 {
				nodes = append(nodes, name)
			}
			continue
		}
		err := r.scan(inSpace(spaceLists).base(name), func(rest, v []byte) (bool, error) {
			if binary.BigEndian.Uint16(v)&bit != 0 {
				node := name
				copy(node[16:], rest)
				nodes = append(nodes, node)
			}
			return true, nil
		})
		if err != nil {
			return err
		}
	}
	if len(nodes) == 0 {
		return ctx.Err()
	}
	return r.remote.Flows(ctx, f.Layer, f.Dir, nodes, emit)
}

// allRemoteFlows implements AllFlows for unpacked nodes, reading rowsPerRead nodes at a time in the order of their IDs.
func (r *rows) allRemoteFlows(ctx context.Context, layer graph.Layer, dir graph.Direction,
	emit func(graph.ID, graph.Key, []graph.Target) error) error {
	bit := listBit(layer, dir, false)
	var nodes []graph.ID
	read, logged := 0, time.Now()
	fetch := func() error {
		emitted := false
		if err := r.readForScan(ctx, func() (mayRepeat bool, _ error) {
			err := r.remote.Flows(ctx, layer, dir, nodes, func(node graph.ID, by graph.Key, to []graph.Target) error {
				emitted = true
				return emit(node, by, to)
			})
			return !emitted, err
		}); err != nil {
			return err
		}
		read, nodes = read+len(nodes), nodes[:0]
		if time.Since(logged) > scanLogInterval {
			logged = time.Now()
			r.store.opts.Log.Info("reading all flows", "region", r.store.opts.Region, "layer", layer, "nodes", read)
		}
		return nil
	}
	// The local directory tells which nodes have such flows.
	err := r.scan(inSpace(spaceLists), func(rest, v []byte) (bool, error) {
		if binary.BigEndian.Uint16(v)&bit == 0 {
			return true, nil
		}
		id, _ := cutID(rest)
		if isUnpacked, err := r.isUnpacked(id); err != nil || !isUnpacked {
			return true, err
		}
		if nodes = append(nodes, id); len(nodes) < rowsPerRead {
			return true, nil
		}
		return true, fetch()
	})
	if err != nil || len(nodes) == 0 {
		return err
	}
	return fetch()
}

// listBit returns the bit for the flows of a layer and direction; coarse selects the bit that says that some of them
// are coarse.
func listBit(layer graph.Layer, dir graph.Direction, coarse bool) uint16 {
	bit := 2 * (layer - graph.TableLayer)
	if dir == graph.Upstream {
		bit++
	}
	if coarse {
		bit += 8
	}
	return 1 << bit
}

// A listsMerger combines the list bits of a node.
type listsMerger uint16

func newListsMerger(value []byte) (pebble.ValueMerger, error) {
	o := new(listsMerger)
	return o, o.MergeNewer(value)
}

// MergeNewer implements pebble.ValueMerger.
func (o *listsMerger) MergeNewer(value []byte) error {
	if len(value) != 2 {
		return fmt.Errorf("list bits of %d bytes: %w", len(value), graph.ErrFormat)
	}
	*o |= listsMerger(binary.BigEndian.Uint16(value))
	return nil
}

// MergeOlder implements pebble.ValueMerger.
func (o *listsMerger) MergeOlder(value []byte) error { return o.MergeNewer(value) }

// Finish implements pebble.ValueMerger.
func (o *listsMerger) Finish(bool) ([]byte, io.Closer, error) {
	return binary.BigEndian.AppendUint16(nil, uint16(*o)), nil, nil
}
