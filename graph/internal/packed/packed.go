// Package packed encodes all that one contribution has at one data store or process in at most two rows: its flows in
// all layers, those of the columns, the names of these columns, and whether it has mentioned or written the node.
//
// A row is a byte of flags, the names of its columns, and lists of flows up to its end:
//
//	row     flags count column… list…
//	column  length text
//	list    head [tail] count target…       the flows of one node in one layer and direction
//	target  head [base] [tail] kinds
//
// Counts, lengths and kinds are varints. An ID is a base of 16 bytes and a tail of 8, which is left out if it is zero.
// Targets repeat a few bases, so encoder and decoder keep the recent ones in slots.
package packed

import (
	"encoding/binary"
	"fmt"
	"slices"

	"headwater/graph"
)

// A Side is one of the two rows. A table may have a million readers, which must not be in the way of its few writers.
type Side byte

const (
	// WriterSide has the flows into a data store, and whether it was written.
	WriterSide Side = iota
	// ReaderSide has the flows out of a data store, and all flows of a process.
	ReaderSide
)

// Sides are both, in the order of their keys.
var Sides = [...]Side{WriterSide, ReaderSide}

// SideOf returns the row with the flows of a node in a direction.
func SideOf(node graph.ID, dir graph.Direction) Side {
	if dir == graph.Upstream && node.Kind() == graph.DataStoreKind {
		return WriterSide
	}
	return ReaderSide
}

// Rows are the contents of both rows.
type Rows struct {
	// Node is the data store or process, and Subject that of the contribution. Both are in the keys.
	Node, Subject graph.ID
	// Mentioned and Written also hold for the history of the contribution; see plan.IndexEdit.
	Mentioned, Written bool
	// Columns are the columns that the flows refer to, as they are spelled, sorted.
	Columns []string
	// Lists are sorted by their Row.
	Lists []List

	targets []graph.Target // the memory of decoded lists
}

// A List has the flows of the node, of one of its columns, or of one of its hubs.
type List struct {
	Row     graph.Row
	Targets []graph.Target
}

// Reset empties the rows and keeps their memory.
func (r *Rows) Reset(node, subject graph.ID) {
	*r = Rows{Node: node, Subject: subject, Columns: r.Columns[:0], Lists: r.Lists[:0], targets: r.targets[:0]}
}

// SetList replaces the targets of a row, which it does not copy. A row without any is removed.
func (r *Rows) SetList(row graph.Row, targets []graph.Target) {
	at, found := len(r.Lists), false
	if at > 0 && r.Lists[at-1].Row.Compare(row) >= 0 { // most come in order
		at, found = slices.BinarySearchFunc(r.Lists, row, func(l List, row graph.Row) int { return l.Row.Compare(row) })
	}
	switch {
	case found && len(targets) == 0:
		r.Lists = slices.Delete(r.Lists, at, at+1)
	case found:
		r.Lists[at].Targets = targets
	case len(targets) > 0:
		r.Lists = slices.Insert(r.Lists, at, List{row, targets})
	}
}

// SetColumn adds or removes a column, and reports whether that has changed anything.
func (r *Rows) SetColumn(display string, present bool) bool {
	at, found := slices.BinarySearch(r.Columns, display)
	switch {
	case found == present:
		return false
	case present:
		r.Columns = slices.Insert(r.Columns, at, display)
	default:
		r.Columns = slices.Delete(r.Columns, at, at+1)
	}
	return true
}

// The flags of a row. Bit n is set if it has flows in layer n.
const (
	isMentioned = 1 << 0
	isReference = 1 << 6
	isWritten   = 1 << 7
)

// The head of a list has the layer in its low bits.
const (
	layerBits      = 1<<3 - 1
	listIsUpstream = 1 << 3
	listHasTail    = 1 << 4
)

// The head of a target has the slot of its base in its low bits.
const (
	slots = 1 << 4

	targetHasBase  = 1 << 4
	targetHasTail  = 1 << 5
	targetSameTail = 1 << 6 // as the node of the list: a column that keeps its name
	targetIsCoarse = 1 << 7
)

const baseLen = 16

// recentBases is a direct-mapped cache. It begins with the subject, at which the flows of the use layer end.
type recentBases [slots][baseLen]byte

func slotOf(id *graph.ID) byte { return id[baseLen-1] % slots }

func (b *recentBases) put(id *graph.ID) { b[slotOf(id)] = [baseLen]byte(id[:]) }

// IsMentioned returns Rows.Mentioned of one row, without decoding it.
func IsMentioned(row []byte) bool { return len(row) > 0 && row[0]&isMentioned != 0 }

// IsWritten returns Rows.Written of one row.
func IsWritten(row []byte) bool { return len(row) > 0 && row[0]&isWritten != 0 }

// HasLayer reports whether a row has flows in a layer.
func HasLayer(row []byte, l graph.Layer) bool { return len(row) > 0 && row[0]&(1<<l) != 0 }

// MaxLocalRow is the size up to which a row stays with its key if the large rows of a store are remote. The key and a
// Reference take half as much, and the journal carries short rows far more cheaply than one by one. Tests lower it.
var MaxLocalRow = 128

// Reference returns the placeholder for a row stored elsewhere under a hash. It has the flags of the row.
func Reference(row []byte, hash uint64) []byte {
	return binary.BigEndian.AppendUint64([]byte{row[0] | isReference}, hash)
}

// Referenced returns the hash of a Reference, or false for anything else.
func Referenced(row []byte) (hash uint64, ok bool) {
	if len(row) != 1+8 || row[0]&isReference == 0 {
		return 0, false
	}
	return binary.BigEndian.Uint64(row[1:]), true
}

// Append appends one of the rows to dst, or nothing if that is empty. The mention and the columns go with the writer's
// side if there is one, so that a job has one row at each table that it only reads or only writes.
func (r *Rows) Append(dst []byte, side Side) []byte {
	var flags [2]byte
	for i := range r.Lists {
		flags[SideOf(r.Node, r.Lists[i].Row.Dir)] |= 1 << r.Lists[i].Row.Layer
	}
	if r.Written {
		flags[WriterSide] |= isWritten
	}
	var columns []string
	if hasWriterSide := flags[WriterSide] != 0; hasWriterSide == (side == WriterSide) {
		columns = r.Columns
		if r.Mentioned {
			flags[side] |= isMentioned
		}
	}
	if flags[side] == 0 && len(columns) == 0 {
		return dst
	}

	dst = binary.AppendUvarint(append(dst, flags[side]), uint64(len(columns)))
	for _, c := range columns {
		dst = appendText(dst, c)
	}
	var recent recentBases
	recent.put(&r.Subject)
	for i := range r.Lists {
		if l := &r.Lists[i]; SideOf(r.Node, l.Row.Dir) == side {
			dst = l.append(dst, &recent)
		}
	}
	return dst
}

func appendText(dst []byte, text string) []byte {
	return append(binary.AppendUvarint(dst, uint64(len(text))), text...)
}

func (l *List) append(dst []byte, recent *recentBases) []byte {
	head, tail := len(dst), l.Row.Node.ColumnHash()
	dst = append(dst, byte(l.Row.Layer))
	if l.Row.Dir == graph.Upstream {
		dst[head] |= listIsUpstream
	}
	if tail != 0 {
		dst[head] |= listHasTail
		dst = binary.BigEndian.AppendUint64(dst, tail)
	}
	dst = binary.AppendUvarint(dst, uint64(len(l.Targets)))
	for i := range l.Targets {
		t := &l.Targets[i]
		head, dst = len(dst), append(dst, slotOf(&t.ID))
		if recent[slotOf(&t.ID)] != [baseLen]byte(t.ID[:]) {
			recent.put(&t.ID)
			dst[head] |= targetHasBase
			dst = append(dst, t.ID[:baseLen]...)
		}
		switch t.ID.ColumnHash() {
		case 0:
		case tail:
			dst[head] |= targetSameTail
		default:
			dst[head] |= targetHasTail
			dst = append(dst, t.ID[baseLen:]...)
		}
		if t.Coarse {
			dst[head] |= targetIsCoarse
		}
		dst = binary.AppendUvarint(dst, uint64(t.Kinds))
	}
	return dst
}

// Add adds the contents of a stored row. It keeps no reference to the row.
func (r *Rows) Add(row []byte) error { return r.decode(row, true) }

// AddLists is Add without the columns.
func (r *Rows) AddLists(row []byte) error { return r.decode(row, false) }

func (r *Rows) decode(row []byte, withColumns bool) error {
	in := reader{rest: row}
	flags := in.byte()
	r.Mentioned, r.Written = r.Mentioned || flags&isMentioned != 0, r.Written || flags&isWritten != 0
	for range in.count() {
		display := in.take(in.count())
		if withColumns {
			r.SetColumn(string(display), true)
		}
	}
	var recent recentBases
	recent.put(&r.Subject)
	for len(in.rest) > 0 {
		r.decodeList(&in, &recent)
	}
	if in.failed || flags&isReference != 0 {
		return fmt.Errorf("packed row of %d bytes at %s: %w", len(row), r.Node, graph.ErrFormat)
	}
	return nil
}

func (r *Rows) decodeList(in *reader, recent *recentBases) {
	head := in.byte()
	row := graph.Row{Layer: graph.Layer(head & layerBits), Dir: graph.Downstream, Node: r.Node}
	if row.Layer < graph.TableLayer || row.Layer > graph.ControlLayer {
		in.fail()
	}
	if head&listIsUpstream != 0 {
		row.Dir = graph.Upstream
	}
	if head&listHasTail != 0 {
		copy(row.Node[baseLen:], in.take(8))
	}
	from := len(r.targets)
	for range in.count() {
		head := in.byte()
		t, base := graph.Target{Coarse: head&targetIsCoarse != 0}, &recent[head%slots]
		if head&targetHasBase != 0 {
			copy(base[:], in.take(baseLen))
		}
		copy(t.ID[:], base[:])
		if head&targetHasTail != 0 {
			copy(t.ID[baseLen:], in.take(8))
		} else if head&targetSameTail != 0 {
			copy(t.ID[baseLen:], row.Node[baseLen:])
		}
		t.Kinds = graph.Kinds(in.uvarint())
		r.targets = append(r.targets, t)
	}
	r.SetList(row, slices.Clip(r.targets[from:]))
}

// A reader consumes a value. If that ends too early, it sets failed and returns zeros from then on.
type reader struct {
	rest   []byte
	failed bool
}

func (r *reader) fail() { r.rest, r.failed = nil, true }

func (r *reader) take(n int) (taken []byte) {
	if n > len(r.rest) {
		r.fail()
		return nil
	}
	taken, r.rest = r.rest[:n], r.rest[n:]
	return taken
}

func (r *reader) byte() byte {
	if b := r.take(1); b != nil {
		return b[0]
	}
	return 0
}

func (r *reader) uvarint() uint64 {
	n, size := binary.Uvarint(r.rest)
	if size <= 0 {
		r.fail()
		return 0
	}
	r.rest = r.rest[size:]
	return n
}

// count reads a number of things that take at least one byte each.
func (r *reader) count() int {
	n := r.uvarint()
	if n > uint64(len(r.rest)) {
		r.fail()
		return 0
	}
	return int(n)
}
