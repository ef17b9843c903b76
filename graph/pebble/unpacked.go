package pebble

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/internal/packed"
)

// A directory of format 3 has a row for each list of flows, each column and each mention:
//
//	f layer dir node subject origin      → targets
//	k column display 00 subject origin
//	x node subject origin                  mentions; W: writes
//
// Until a node is converted, readers get these rows packed in memory, so only this file knows them.
const (
	spaceUnpackedFlows    = 'f'
	spaceUnpackedColumns  = 'k'
	spaceUnpackedMentions = 'x'
	spaceUnpackedWriters  = 'W'
)

func unpackedFlows(layer graph.Layer, dir graph.Direction) key {
	return key{spaceUnpackedFlows, byte(layer), byte(dir)}
}

// unpackedPrefixes are what precedes the node in the keys of unpacked rows.
var unpackedPrefixes = func() []key {
	all := []key{{spaceUnpackedColumns}, {spaceUnpackedMentions}, {spaceUnpackedWriters}}
	for layer := graph.TableLayer; layer <= graph.ControlLayer; layer++ {
		all = append(all, unpackedFlows(layer, graph.Downstream), unpackedFlows(layer, graph.Upstream))
	}
	return all
}()

// A nodeRange has the nodes from one ID to before another. A nil end is after all.
type nodeRange struct{ from, to []byte }

func rangeOf(base []byte) nodeRange { return nodeRange{base, prefixEnd(base)} }

// scan calls f with the rows of the range's nodes that have a prefix. It passes the keys without it.
func (n nodeRange) scan(r *rows, prefix key, f func(k, v []byte) error) error {
	return r.seek(prefix, slices.Concat(prefix, n.from), func(it *pebble.Iterator) (bool, error) {
		k := it.Key()[len(prefix):]
		v, err := it.ValueAndErr()
		if err != nil || n.to != nil && bytes.Compare(k, n.to) >= 0 {
			return false, err
		}
		err = f(k, v)
		return it.Next(), err
	})
}

// A storedRow is a key with its value.
type storedRow struct{ key, value []byte }

// packLocal reads the unpacked rows of a range that have some prefixes, and returns them as packed rows and counts,
// sorted. It leaves out the nodes that have a marker.
func (r *rows) packLocal(n nodeRange, prefixes ...key) ([]storedRow, error) {
	marked := map[string]bool{}
	if err := n.scan(r, metaPacked, func(base, _ []byte) error {
		marked[string(base)] = true
		return nil
	}); err != nil {
		return nil, err
	}
	read := unpackedRows{}
	for _, prefix := range prefixes {
		if err := n.scan(r, prefix, func(k, v []byte) error {
			if marked[string(k[:baseLen])] {
				return nil
			}
			return read.add(prefix, k, v)
		}); err != nil {
			return nil, err
		}
	}
	return read.pack()
}

// pack returns the packed rows and the counts, sorted.
func (u unpackedRows) pack() (all []storedRow, _ error) {
	counts := map[graph.ID]packed.Counts{}
	for at, rows := range u {
		for _, side := range packed.Sides {
			if value := rows.Append(nil, side); value != nil {
				all = append(all, storedRow{packedKey(inSpace(spacePacked), at.node, side, at.by), value})
			}
		}
		for _, display := range rows.Columns {
			counts[at.node] = counts[at.node].Append(display, 1)
		}
	}
	for node, each := range counts {
		sum, err := each.Sum()
		if err != nil {
			return nil, err
		}
		all = append(all, storedRow{inSpace(spaceColumnCounts).base(node), sum})
	}
	slices.SortFunc(all, func(a, b storedRow) int { return bytes.Compare(a.key, b.key) })
	return all, nil
}

// unpackedRows collects rows by node and contribution.
type unpackedRows map[contributionAt]*packed.Rows

type contributionAt struct {
	node graph.ID
	by   graph.Key
}

// of returns the rows of a contribution at the data store or process of an ID.
func (u unpackedRows) of(id graph.ID, by graph.Key) *packed.Rows {
	at := contributionAt{id.Base(), by}
	if u[at] == nil {
		u[at] = &packed.Rows{Node: at.node, Subject: by.Subject}
	}
	return u[at]
}

// add adds a row, whose key is prefix and k.
func (u unpackedRows) add(prefix key, k, v []byte) error {
	id, rest := cutID(k)
	var display string
	if prefix[0] == spaceUnpackedColumns {
		display, rest = cutText(rest)
	}
	switch rows := u.of(id, cutContribution(rest)); prefix[0] {
	case spaceUnpackedFlows:
		targets, err := graph.DecodeTargets(v)
		if err != nil {
			return fmt.Errorf("flows of %s: %w", id, err)
		}
		rows.SetList(graph.Row{Layer: graph.Layer(prefix[1]), Dir: graph.Direction(prefix[2]), Node: id}, targets)
	case spaceUnpackedColumns:
		rows.SetColumn(display, true)
	case spaceUnpackedMentions:
		rows.Mentioned = true
	case spaceUnpackedWriters:
		rows.Written = true
	}
	return nil
}

// scanPacked is scan for the packed rows or the counts of one node. If the node is not packed yet, they only have what
// its unpacked rows with one prefix say.
func (r *rows) scanPacked(prefix, unpacked key, f func(rest, value []byte) (bool, error)) error {
	if base := prefix[1 : 1+baseLen]; r.remote == nil && r.unpacked.mayHave(base) {
		made, err := r.packLocal(rangeOf(base), unpacked)
		if err != nil || len(made) > 0 {
			return cmp.Or(err, scanRows(made, prefix, f))
		}
	}
	return r.scan(prefix, f)
}

// scanAllPacked is scanPacked for the packed rows of all nodes. Those of one node are in order.
func (r *rows) scanAllPacked(unpacked key, f func(rest, value []byte) (bool, error)) error {
	err := r.scan(inSpace(spacePacked), f)
	for step := (nodeRange{to: r.unpacked}); err == nil && step.to != nil && r.remote == nil; {
		var made []storedRow
		if step, _, err = r.nextStep(step.to); err == nil {
			made, err = r.packLocal(step, unpacked)
		}
		if err == nil {
			err = scanRows(made, inSpace(spacePacked), f)
		}
	}
	return err
}

func scanRows(rows []storedRow, prefix key, f func(rest, value []byte) (bool, error)) (err error) {
	for i, more := 0, true; i < len(rows) && more && err == nil; i++ {
		if rest, ok := bytes.CutPrefix(rows[i].key, prefix); ok {
			more, err = f(rest, rows[i].value)
		}
	}
	return err
}
