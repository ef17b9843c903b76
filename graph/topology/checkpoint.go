package topology

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"math"
	"sync"

	"headwater/graph"
	"headwater/graph/view"
)

// A checkpoint is a file of little-endian 32-bit words:
//
//	magic, format, region, position, revision
//	origins; data stores, processes: id; columns, hubs: tail, base
//	contributions: subject, origin
//	lists: handle, slot, number of flows; each run: n, n × to, n × by, n × 16-bit meta
//	names that are not plain: handle, node, members<<1 | deleted, members
//	CRC-32C checksum of everything before
//
// Strings are stored as their length and bytes, padded to a word. Lists and names end with endMarker.
const (
	magic  = 0x70743148 // "H1tp"
	format = 2
	// oldestFormat differs only in that all of its processes are plain.
	oldestFormat = 1
)

// ErrCheckpoint is wrapped by errors about a file that is not a checkpoint, is damaged, or belongs to another region.
// The topology must then be built from the rows.
var ErrCheckpoint = errors.New("unusable topology checkpoint")

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// Save writes the view as a checkpoint of a region's graph. mark is the position in the log that the view includes.
func (v *View) Save(w io.Writer, region string, mark graph.Mark) error {
	s := checkpointWriter{w: w}
	s.word(magic, format)
	s.text(region)
	s.long(mark.Position)
	s.long(mark.Revision)
	s.word(uint32(len(v.origins)))
	for _, o := range v.origins {
		s.text(o)
	}
	s.word(v.stores.n)
	for i := range v.stores.n {
		s.bytes(v.stores.at(i).id[:])
	}
	s.word(v.processes.n)
	for i := range v.processes.n {
		s.bytes(v.processes.at(i).id[:])
	}
	for _, parts := range []*array[child]{&v.columns, &v.hubs} {
		s.word(parts.n)
		for i := range parts.n {
			p := parts.at(i)
			s.long(p.tail)
			s.word(p.base)
		}
	}
	s.word(v.contributions.n)
	for i := range v.contributions.n {
		s.word(uint32(v.contributions.at(i).subject), v.contributions.at(i).origin)
	}
	v.eachList(s.list(v))
	s.word(endMarker)
	for class, n := range [...]uint32{view.DataStoreClass: v.stores.n, view.ProcessClass: v.processes.n} {
		for i := range n {
			h := view.MakeHandle(class, i)
			if !v.isSpecial(h) {
				continue
			}
			if r := ref(v.load(v.slotRef(h, slotNode))); r != 0 {
				s.word(uint32(h))
				s.words(nodeWords(v.slabs, r))
			}
		}
	}
	s.word(endMarker)
	s.flush()
	s.word(s.sum)
	s.flush()
	return s.err
}

// endMarker ends a sequence whose length is not known when it begins.
const endMarker = math.MaxUint32

// slotsOf returns the slots that hold lists of a class of nodes.
func slotsOf(class int) []int {
	switch class {
	case view.DataStoreClass:
		return []int{slotTableDown, slotTableUp, slotUseDown, slotUseUp, slotColumnDown, slotColumnUp}
	case view.ProcessClass:
		return []int{slotUseDown, slotUseUp, slotControlDown, slotControlUp}
	}
	return []int{0, 1}
}

// eachList calls f with every list that is not empty.
func (v *View) eachList(f func(h view.Handle, slot int, ref uint32)) {
	for class, n := range [...]uint32{v.stores.n, v.columns.n, v.processes.n, v.hubs.n} {
		slots := slotsOf(class)
		for i := range n {
			h := view.MakeHandle(class, i)
			for _, slot := range slots {
				if r := ref(v.load(v.slotRef(h, slot))); r != 0 {
					f(h, slot, r)
				}
			}
		}
	}
}

// A checkpointWriter buffers the words of a file and computes its checksum. After an error it discards everything.
type checkpointWriter struct {
	w   io.Writer
	b   []byte // not written yet
	sum uint32
	err error
}

// writeBufferLen is the size from which on the buffer is written.
const writeBufferLen = 1 << 20

func (s *checkpointWriter) flush() {
	s.sum = crc32.Update(s.sum, castagnoli, s.b)
	if s.err == nil {
		_, s.err = s.w.Write(s.b)
	}
	s.b = s.b[:0]
}

func (s *checkpointWriter) bytes(b []byte) {
	if s.b = append(s.b, b...); len(s.b) >= writeBufferLen {
		s.flush()
	}
}

func (s *checkpointWriter) word(words ...uint32) { s.words(words) }

func (s *checkpointWriter) words(words []uint32) {
	for _, w := range words {
		s.b = binary.LittleEndian.AppendUint32(s.b, w)
	}
	if len(s.b) >= writeBufferLen {
		s.flush()
	}
}

func (s *checkpointWriter) long(v uint64) { s.word(uint32(v), uint32(v>>32)) }

func (s *checkpointWriter) text(t string) {
	s.word(uint32(len(t)))
	s.bytes([]byte(t))
	s.bytes(make([]byte, -len(t)&3))
}

func (s *checkpointWriter) list(v *View) func(view.Handle, int, uint32) {
	return func(h view.Handle, slot int, ref uint32) {
		s.word(uint32(h), uint32(slot), uint32(listLen(v.slabs, ref)))
		var one [1]uint32
		for _, r := range directory(v.slabs, ref, &one) {
			run := readRun(v.slabs, r)
			s.word(uint32(len(run.to)))
			s.words(run.to)
			s.words(run.by)
			s.words(run.meta)
		}
	}
}

// Load reads a checkpoint of a region's graph and returns the mark that it was saved with. The file is read twice, so
// that damage is found before anything is built.
func Load(file io.ReadSeeker, region string) (*Topology, graph.Mark, error) {
	if err := verifyChecksum(file); err != nil {
		return nil, graph.Mark{}, err
	}
	if _, err := file.Seek(0, io.SeekStart); err != nil {
		return nil, graph.Mark{}, err
	}
	t := New()
	l := checkpointReader{r: bufio.NewReaderSize(file, 1<<20), t: t}
	if first, second := l.word(), l.word(); first != magic || second < oldestFormat || second > format {
		return nil, graph.Mark{}, fmt.Errorf("%w: unknown format", ErrCheckpoint)
	}
	if savedRegion := l.text(); savedRegion != region {
		return nil, graph.Mark{}, fmt.Errorf("%w: it belongs to region %q, not %q", ErrCheckpoint, savedRegion, region)
	}
	mark := graph.Mark{Position: l.long(), Revision: l.long()}
	l.readNames()
	var indexing sync.WaitGroup
	indexing.Go(t.buildIndexes) // lists refer to nodes by handle
	l.readLists()
	l.readAliases()
	indexing.Wait()
	if l.err != nil {
		return nil, graph.Mark{}, l.err
	}
	return t, mark, t.Publish()
}

// verifyChecksum returns an error if the checksum at the end of the file does not match its contents.
func verifyChecksum(file io.ReadSeeker) error {
	size, err := file.Seek(0, io.SeekEnd)
	if err != nil {
		return err
	}
	if _, err = file.Seek(0, io.SeekStart); err != nil {
		return err
	}
	if size < 8 {
		return fmt.Errorf("%w: only %d bytes long", ErrCheckpoint, size)
	}
	sum := crc32.New(castagnoli)
	if _, err := io.CopyBuffer(struct{ io.Writer }{sum}, io.LimitReader(file, size-4),
		make([]byte, min(size, 1<<20))); err != nil {
		return err
	}
	var b [4]byte
	if _, err := io.ReadFull(file, b[:]); err != nil {
		return err
	}
	if binary.LittleEndian.Uint32(b[:]) != sum.Sum32() {
		return fmt.Errorf("%w: checksum mismatch", ErrCheckpoint)
	}
	return nil
}

// A checkpointReader fills a topology from a file. After an error it reads zeros.
type checkpointReader struct {
	r   *bufio.Reader
	t   *Topology
	err error
}

// take returns the next n bytes, which are valid until the next call.
func (l *checkpointReader) take(n int) []byte {
	if l.err != nil {
		return make([]byte, n)
	}
	b, err := l.r.Peek(n)
	if err != nil {
		l.err = err
		return make([]byte, n)
	}
	_, l.err = l.r.Discard(n)
	return b
}

func (l *checkpointReader) word() uint32 { return binary.LittleEndian.Uint32(l.take(4)) }
func (l *checkpointReader) long() uint64 { return binary.LittleEndian.Uint64(l.take(8)) }

func (l *checkpointReader) text() string {
	n := int(l.word())
	return string(l.take(n + -n&3)[:n])
}

// readNames reads origins, nodes and contributions.
func (l *checkpointReader) readNames() {
	t := l.t
	for range l.word() {
		t.origins = append(t.origins, l.text())
	}
	n := l.word()
	t.stores.grow(n)
	for slot := range t.storeRefs {
		t.storeRefs[slot].grow(n)
	}
	for i := range n {
		copy(t.stores.at(i).id[:], l.take(16))
	}
	n = l.word()
	t.processes.grow(n)
	for i := range n {
		copy(t.processes.at(i).id[:], l.take(16))
	}
	for _, parts := range []*array[child]{&t.columns, &t.hubs} {
		n := l.word()
		parts.grow(n)
		for i := range n {
			c := parts.at(i)
			c.tail, c.base = l.long(), l.word()
			if parts == &t.columns {
				first := &t.stores.at(c.base).newestColumn
				c.older = first.Load()
				first.Store(i + 1)
			}
		}
	}
	columns := t.columns
	t.latestColumns.Store(&columns)
	n = l.word()
	t.contributions.grow(n)
	for i := range n {
		s := t.contributions.at(i)
		s.subject, s.origin = view.Handle(l.word()), l.word()
	}
}

// buildIndexes fills the indexes of all tables.
func (n *writerTables) buildIndexes() {
	n.storeIndex.fill(n.stores.n, n.hashOfStore)
	n.processIndex.fill(n.processes.n, n.hashOfProcess)
	n.columnIndex.fill(n.columns.n, hashOfChild(&n.columns))
	n.hubIndex.fill(n.hubs.n, hashOfChild(&n.hubs))
	n.contributionIndex.fill(n.contributions.n, n.hashOfContribution)
}

// readLists reads the lists of flows.
func (l *checkpointReader) readLists() {
	t := l.t
	for l.err == nil {
		h := l.word()
		if h == endMarker {
			return
		}
		slot, total := int(l.word()), int(l.word())
		refs, in := t.runRefs[:0], laneOf(view.Handle(h).Class(), slot)
		for n := 0; n < total && l.err == nil; {
			k := int(l.word())
			r, err := l.readRun(in, k)
			if err != nil {
				l.err = err
				return
			}
			refs = append(refs, r)
			n += k
		}
		t.runRefs = refs
		to, err := t.writeList(in, refs, total)
		if l.err == nil {
			l.err = err
		}
		if l.err != nil {
			return
		}
		if slot&1 == 0 {
			t.flows += total
		}
		t.slotRef(view.Handle(h), slot).Store(uint64(to))
	}
}

// readRun reads a run of n flows into a block.
func (l *checkpointReader) readRun(in lane, n int) (uint32, error) {
	ref, b, err := l.t.arena.alloc(in, runWords(n))
	if err != nil {
		return 0, err
	}
	raw := l.take(int(runWords(n)-1) * 4)
	b[0] = uint32(n) << flagBits
	for i := range b[1:] {
		b[1+i] = binary.LittleEndian.Uint32(raw[4*i:])
	}
	for i := range n {
		b[0] |= flagsOf(uint16(b[1+2*n+i>>1] >> (16 * (i & 1))))
	}
	return ref, nil
}

// readAliases reads the names that are not plain.
func (l *checkpointReader) readAliases() {
	t := l.t
	for l.err == nil {
		i := l.word()
		if i == endMarker {
			return
		}
		node, flags := l.word(), l.word()
		ref, b, err := t.arena.alloc(laneNode, nodeHeaderWords+flags>>1)
		if err != nil {
			l.err = err
			return
		}
		b[0], b[1] = node, flags
		for j := range flags >> 1 {
			b[nodeHeaderWords+j] = l.word()
		}
		if l.err != nil {
			return
		}
		t.markSpecial(view.Handle(i))
		t.slotRef(view.Handle(i), slotNode).Store(uint64(ref))
	}
}
