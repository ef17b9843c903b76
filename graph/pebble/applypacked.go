package pebble

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"

	"headwater/graph"
	"headwater/graph/internal/packed"
	"headwater/graph/plan"
)

// A packer is the part of an applier that writes packed rows. All its memory is reused.
type packer struct {
	// changes counts those of each contribution in the batch. A later one must see the rows of an earlier one.
	changes map[graph.Key]int
	spans   []editSpan
	rows    packed.Rows
	counts  packed.Counts
	key     key
	encoded []byte
	// unpacked is the store's, as of this batch.
	unpacked unpackedNodes
}

// An editSpan is a range in one of the lists of a change, whose edits are all at one data store or process.
type editSpan struct {
	node     graph.ID
	list     editList
	from, to int
}

type editList uint8

const (
	flowEdits editList = iota
	columnEdits
	indexEdits
)

// prepareRows prepares the rows that a batch edits. It reads them from the state before.
func (s *Store) prepareRows(ctx context.Context, b *plan.Batch) (err error) {
	a := &s.applier
	a.packer.changes, a.packer.unpacked = make(map[graph.Key]int, len(b.Changes)), s.unpacked
	for i := range b.Changes {
		a.packer.changes[b.Changes[i].Key]++
	}
	if len(b.Changes) == 0 || s.unpacked == nil && a.remote == nil {
		return nil
	}
	before := s.currentRows()
	defer func() { err = errors.Join(err, before.Close()) }()
	if s.unpacked != nil {
		err = a.packEdited(ctx, before, b)
	}
	if err == nil && a.remote != nil {
		err = a.fetchEdited(ctx, before, b)
	}
	return err
}

// spansOf returns the edits of a change, grouped by node.
func (p *packer) spansOf(c *plan.Change) []editSpan {
	spans := p.spans[:0]
	add := func(node graph.ID, list editList, i int) {
		node = node.Base()
		if last := len(spans) - 1; i > 0 && spans[last].node == node {
			spans[last].to++
		} else {
			spans = append(spans, editSpan{node, list, i, i + 1})
		}
	}
	for i := range c.Flows {
		add(c.Flows[i].Row.Node, flowEdits, i)
	}
	for i := range c.Columns {
		add(c.Columns[i].Column, columnEdits, i)
	}
	for i := range c.Index {
		add(c.Index[i].Node, indexEdits, i)
	}
	slices.SortFunc(spans, func(a, b editSpan) int {
		if order := a.node.Compare(b.node); order != 0 {
			return order
		}
		return cmp.Or(cmp.Compare(a.list, b.list), cmp.Compare(a.from, b.from))
	})
	p.spans = spans
	return spans
}

// packRows writes the flows, columns and mentions of a change.
func (a *applier) packRows(c *plan.Change) error {
	isRepeated := a.packer.changes[c.Key] > 1
	hasRows := isRepeated || a.exists.hasName(c.Key.Subject)
	for spans := a.packer.spansOf(c); len(spans) > 0; {
		node, n := spans[0].node, 1
		for n < len(spans) && spans[n].node == node {
			n++
		}
		var stored [2][]byte
		a.packer.rows.Reset(node, c.Key.Subject)
		if hasRows {
			var err error
			if stored, err = a.readPacked(c.Key); err != nil {
				return err
			}
		}
		a.packer.edit(c, spans[:n])
		a.writePacked(c.Key, stored, isRepeated)
		spans = spans[n:]
	}
	return nil
}

// readPacked adds to the packer's rows those that are stored, and returns what the directory has of them.
func (a *applier) readPacked(by graph.Key) (stored [2][]byte, err error) {
	rows := &a.packer.rows
	for _, side := range packed.Sides {
		if stored[side], err = a.get(packedKey(a.newKey(spacePacked), rows.Node, side, by)); stored[side] != nil {
			err = rows.Add(a.remote.wholeRow(by, stored[side]))
		}
		if err != nil {
			break
		}
	}
	return stored, err
}

// edit applies edits to the rows, and sets counts to what that changes of the columns.
func (p *packer) edit(c *plan.Change, spans []editSpan) {
	p.counts = p.counts[:0]
	for _, s := range spans {
		for i := s.from; i < s.to; i++ {
			switch s.list {
			case flowEdits:
				p.rows.SetList(c.Flows[i].Row, c.Flows[i].Targets)
			case columnEdits:
				if e := &c.Columns[i]; p.rows.SetColumn(e.Display, e.Put) {
					p.counts = p.counts.Append(e.Display, plusOrMinus(e.Put))
				}
			case indexEdits:
				if e := &c.Index[i]; e.Writes {
					p.rows.Written = e.Put
				} else {
					p.rows.Mentioned = e.Put
				}
			}
		}
	}
}

func plusOrMinus(plus bool) int64 {
	if plus {
		return 1
	}
	return -1
}

// writePacked writes the packer's rows and counts.
func (a *applier) writePacked(by graph.Key, stored [2][]byte, isReadAgain bool) {
	p := &a.packer
	for _, side := range packed.Sides {
		if p.encoded = p.rows.Append(p.encoded[:0], side); len(p.encoded)+len(stored[side]) > 0 {
			p.key = packedKey(append(p.key[:0], spacePacked), p.rows.Node, side, by)
			a.replacePacked(p.key, by, stored[side], p.encoded, isReadAgain)
		}
	}
	if len(p.counts) > 0 {
		a.addCounts(a.newKey(spaceColumnCounts).base(p.rows.Node), p.counts)
	}
}

// replacePacked writes a packed row, unless the directory has that already. An empty row is deleted.
func (a *applier) replacePacked(k []byte, by graph.Key, stored, row []byte, isReadAgain bool) {
	switch row = a.remote.localRow(k, by, row); {
	case bytes.Equal(row, stored):
		return
	case len(row) == 0:
		a.setReadable(a.copyKey(k), nil)
	case isReadAgain:
		a.setReadable(a.copyKey(k), bytes.Clone(row))
	default:
		a.set(a.copyKey(k), row...)
	}
	if a.remote != nil {
		a.remote.replaceRow(by, stored, row)
	}
}
