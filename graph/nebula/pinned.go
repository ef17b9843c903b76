package nebula

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"strconv"

	"github.com/vesoft-inc/nebula-go/v3/nebula"

	"headwater/graph"
	"headwater/graph/pebble"
)

// pinnedRows are rows that a batch has written while an earlier deletion of them could still take effect. The space may lose them
// at any moment, so the directory has them too, and reads add those that are missing. The first batch after all writes have settled
// writes them once more, and unpins them.
//
// The values are the content of a blob, or else the literals of all columns. A set is not modified. A reader must get it before
// it sends its statement: a row that has been unpinned by then is in the space.
type pinnedRows map[rowKey][]byte

func (e *engine) pinnedRows() pinnedRows {
	if p := e.pinned.Load(); p != nil {
		return *p
	}
	return nil
}

func pinnedEntryKey(k rowKey) []byte { return k.append([]byte{entryPinned}) }

// pin adds a row that the batch inserts to those that it pins.
func (p *writePlan) pin(o *op) {
	if p.pins == nil {
		p.pins = pinnedRows{}
	}
	if o.key.table == blobTable {
		p.pins[o.key] = append([]byte{}, o.content...)
	} else {
		p.pins[o.key] = appendInt(bytes.Clone(p.batch.buf[o.from:o.to]), int64(p.ordinal))
	}
}

// unpin plans to unpin all rows, and to write those again that the batch does not insert or delete anyway.
func (p *writePlan) unpin(pinned pinnedRows) {
	if len(pinned) == 0 {
		return
	}
	p.unpins, p.restores = pinned, maps.Clone(pinned)
	for _, i := range p.inserts {
		delete(p.restores, p.batch.ops[i].key)
	}
	for _, k := range p.deletes {
		delete(p.restores, k)
	}
}

// write adds the statements that insert the rows.
func (p pinnedRows) write(w *statementWriter) {
	for table := range tables {
		for k, stored := range p {
			switch {
			case int(k.table) != table:
			case table == blobTable:
				w.insertBlob(k.src, stored)
			default:
				w.beginRow(insertHeads[table])
				w.text = append(append(append(k.text(w.text), ":("...), stored...), ')')
			}
		}
	}
}

// pinnedEntries returns the local entries for what a batch pins and unpins.
func (p *writePlan) pinnedEntries() (entries []pebble.LocalEntry) {
	for k := range p.unpins {
		entries = append(entries, pebble.LocalEntry{Key: pinnedEntryKey(k)})
	}
	for k, stored := range p.pins {
		entries = append(entries, pebble.LocalEntry{Key: pinnedEntryKey(k), Value: stored})
	}
	return entries
}

// commitPins publishes the pinned rows after a batch, which either pins or unpins.
func (e *engine) commitPins(p *writePlan) {
	if len(p.pins) > 0 {
		all := pinnedRows{}
		maps.Copy(all, e.pinnedRows())
		maps.Copy(all, p.pins)
		e.pinned.Store(&all)
	} else if len(p.unpins) > 0 {
		e.pinned.Store(nil)
	}
}

// values returns the columns of a pinned row, as graphd would.
func (p pinnedRows) values(k rowKey) (values []*nebula.Value, err error) {
	if k.table == blobTable {
		return []*nebula.Value{{SVal: p[k]}}, nil
	}
	rest := p[k]
	for _, c := range tables[k.table].columns {
		var v nebula.Value
		var literal []byte
		switch c.kind {
		case "string":
			v.SVal, rest, err = cutQuoted(rest)
			rest = bytes.TrimPrefix(rest, []byte{','})
		case "bool":
			literal, rest, _ = bytes.Cut(rest, []byte{','})
			v.BVal = new(string(literal) == "true")
		default:
			literal, rest, _ = bytes.Cut(rest, []byte{','})
			v.IVal = new(int64)
			*v.IVal, err = strconv.ParseInt(string(literal), 10, 64)
		}
		if err != nil {
			return nil, fmt.Errorf("pinned row %s: %w: %w", k.text(nil), err, graph.ErrFormat)
		}
		values = append(values, &v)
	}
	return values, nil
}

// addEdges adds the pinned rows of an edge type that start at vertices to those that were read, unless they are among them.
func (p pinnedRows) addEdges(rows edgeRows, table uint8, reverse bool, vids []graph.ID) (edgeRows, error) {
	if len(p) == 0 {
		return rows, nil
	}
	starts, read := make(map[graph.ID]bool, len(vids)), make(map[rowKey]bool, len(rows))
	for _, id := range vids {
		starts[id] = true
	}
	for i := range rows {
		read[rows[i].key] = true
	}
	for k := range p {
		row := edgeRow{key: k}
		if k.table != table || !starts[row.start(reverse)] || read[k] {
			continue
		}
		values, err := p.values(k)
		if err != nil {
			return nil, err
		}
		rows = append(rows, edgeRow{k, values})
	}
	return rows, nil
}

// readVertices calls f with the columns of those vertices that have a tag. ids must be distinct.
func (e *engine) readVertices(ctx context.Context, table uint8, ids []graph.ID, f func(graph.ID, []*nebula.Value) error) error {
	var stored []graph.ID
	pinned := e.pinnedRows()
	for _, id := range ids {
		k := rowKey{table: table, src: id}
		if pinned[k] == nil {
			stored = append(stored, id)
			continue
		}
		values, err := pinned.values(k)
		if err == nil {
			err = f(id, values)
		}
		if err != nil {
			return err
		}
	}

	rs, err := e.read(ctx, fetchVertices(&e.tables[table]), map[string]any{"ids": vidTexts(stored)})
	if err != nil {
		return err
	}
	e.rowsRead.Add(uint64(len(rs.GetRows())))
	for _, row := range rs.GetRows() {
		id, err := parseVID(row.Values[0].GetSVal())
		if err == nil {
			err = f(id, row.Values[1:])
		}
		if err != nil {
			return err
		}
	}
	return nil
}
