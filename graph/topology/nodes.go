package topology

import (
	"encoding/binary"
	"math"
	"slices"
	"sync/atomic"

	"headwater/graph"
	"headwater/graph/view"
)

// Each data store has a versioned reference for each of these slots. The lists of a layer have two, the upstream one
// behind the downstream one.
const (
	slotTableDown = iota
	slotTableUp
	slotUseDown
	slotUseUp
	slotColumnDown
	slotColumnUp
	slotNode  // the node that the name resolves to, see resolvedNode
	slotFacts // only its version counts: that of the last change to the node's facts
	storeSlots
)

// Processes have control flows in place of the data stores' column flows. Columns and hubs have one layer, hence two
// references: downstream and upstream.
const (
	slotControlDown = 4
	slotControlUp   = 5
)

type (
	// A store is a data store. Its references are in tables.storeRefs, one array for each slot, since a walk reads one
	// slot of very many nodes.
	store struct {
		id           [16]byte
		newestColumn atomic.Uint32 // 1 + index of the newest column, 0 for none
	}
	// A process has references for its uses (down and up), control flows (down and up), facts and node. See processSlot.
	process struct {
		id   [16]byte
		refs [6]versionedRef
	}
	// A child is a column of a data store or a hub of a process. Its ID is that of its base with tail in the column
	// part.
	child struct {
		tail  uint64
		base  uint32 // index of the data store or process
		older uint32 // 1 + index of the column that was added before, 0 for none
		refs  [2]versionedRef
	}
	// A contribution is everything that one origin reports about one subject.
	contribution struct {
		subject view.Handle
		origin  uint32 // index into tables.origins
	}
)

// tables hold nodes and contributions by number. A copy is a snapshot.
type tables struct {
	stores        array[store]
	storeRefs     [storeSlots]array[versionedRef]
	processes     array[process]
	columns       array[child]
	hubs          array[child]
	contributions array[contribution]
	origins       []string // replaced, never appended to in place
}

// writerTables are tables that the writer extends, with the indexes that find the number of an ID. Readers share the
// indexes.
type writerTables struct {
	tables
	// latestColumns lets readers skip columns that are newer than their view.
	latestColumns atomic.Pointer[array[child]]
	// newColumns are the columns that the batch added.
	newColumns []uint32

	storeIndex, processIndex, columnIndex, hubIndex, contributionIndex index
}

// head returns the part of an ID that a data store shares with its columns.
func head(id graph.ID) (h [16]byte) {
	copy(h[:], id[:])
	return h
}

// tail returns the part of an ID that identifies a column or hub within its base.
func tail(id graph.ID) uint64 { return binary.BigEndian.Uint64(id[16:]) }

// hashHead returns the hash of a data store or process. IDs are hashes already.
func hashHead(h *[16]byte) uint64 { return binary.LittleEndian.Uint64(h[8:]) }

func hashChild(base uint32, tail uint64) uint64 { return mix(tail ^ uint64(base)<<20) }

func hashContribution(subject view.Handle, origin uint32) uint64 {
	return mix(uint64(subject)<<16 ^ uint64(origin))
}

func findChild(x *index, parts *array[child], base uint32, tail uint64) (uint32, bool) {
	return x.find(hashChild(base, tail), func(n uint32) bool {
		if n >= parts.n {
			return false // newer than the reader
		}
		p := parts.at(n)
		return p.tail == tail && p.base == base
	})
}

func findStore(x *index, stores *array[store], h [16]byte) (uint32, bool) {
	return x.find(hashHead(&h), func(n uint32) bool { return n < stores.n && stores.at(n).id == h })
}

func findProcess(x *index, processes *array[process], h [16]byte) (uint32, bool) {
	return x.find(hashHead(&h), func(n uint32) bool { return n < processes.n && processes.at(n).id == h })
}

// handle returns the handle of an ID, which is added if it is new.
func (n *writerTables) handle(id graph.ID) view.Handle {
	switch view.ClassOf(id) {
	case view.DataStoreClass:
		return view.MakeHandle(view.DataStoreClass, n.store(head(id)))
	case view.ColumnClass:
		return n.column(n.store(head(id)), tail(id))
	case view.ProcessClass:
		return view.MakeHandle(view.ProcessClass, n.process(head(id)))
	}
	base, t := n.process(head(id)), tail(id)
	i, ok := findChild(&n.hubIndex, &n.hubs, base, t)
	if !ok {
		var h *child
		i, h = n.hubs.add()
		h.tail, h.base = t, base
		n.hubIndex.add(i, hashChild(base, t), hashOfChild(&n.hubs))
	}
	return view.MakeHandle(view.HubClass, i)
}

func (n *tables) hashOfStore(i uint32) uint64   { return hashHead(&n.stores.at(i).id) }
func (n *tables) hashOfProcess(i uint32) uint64 { return hashHead(&n.processes.at(i).id) }

func (n *tables) hashOfContribution(i uint32) uint64 {
	s := n.contributions.at(i)
	return hashContribution(s.subject, s.origin)
}

func hashOfChild(parts *array[child]) func(uint32) uint64 {
	return func(n uint32) uint64 { p := parts.at(n); return hashChild(p.base, p.tail) }
}

// store returns the index of a data store, which is added if it is new.
func (n *writerTables) store(h [16]byte) uint32 {
	i, ok := findStore(&n.storeIndex, &n.stores, h)
	if !ok {
		var s *store
		i, s = n.stores.add()
		s.id = h
		for slot := range n.storeRefs {
			n.storeRefs[slot].grow(i + 1)
		}
		n.storeIndex.add(i, hashHead(&h), n.hashOfStore)
	}
	return i
}

// process returns the index of a process, which is added if it is new.
func (n *writerTables) process(h [16]byte) uint32 {
	i, ok := findProcess(&n.processIndex, &n.processes, h)
	if !ok {
		var p *process
		i, p = n.processes.add()
		p.id = h
		n.processIndex.add(i, hashHead(&h), n.hashOfProcess)
	}
	return i
}

// column returns the handle of a column, which is added if it is new.
func (n *writerTables) column(base uint32, tail uint64) view.Handle {
	i, ok := findChild(&n.columnIndex, &n.columns, base, tail)
	if !ok {
		var c *child
		s := n.stores.at(base)
		i, c = n.columns.add()
		if i%chunkLen == 0 {
			columns := n.columns
			n.latestColumns.Store(&columns)
		}
		c.tail, c.base, c.older = tail, base, s.newestColumn.Load()
		n.columnIndex.add(i, hashChild(base, tail), hashOfChild(&n.columns))
		s.newestColumn.Store(i + 1)
		n.newColumns = append(n.newColumns, i)
	}
	return view.MakeHandle(view.ColumnClass, i)
}

// contribution returns the number of a contribution, which is added if it is new.
func (n *writerTables) contribution(k graph.Key) uint32 {
	origin := slices.Index(n.origins, k.Origin)
	if origin < 0 {
		origin = len(n.origins)
		n.origins = append(slices.Clip(n.origins), k.Origin)
	}
	subject := n.handle(k.Subject)
	i, ok := n.contributionIndex.find(hashContribution(subject, uint32(origin)), func(i uint32) bool {
		s := n.contributions.at(i)
		return s.subject == subject && s.origin == uint32(origin)
	})
	if !ok {
		var s *contribution
		i, s = n.contributions.add()
		s.subject, s.origin = subject, uint32(origin)
		n.contributionIndex.add(i, hashContribution(subject, uint32(origin)), n.hashOfContribution)
	}
	return i
}

// A topology is full at maxNodesPerClass nodes of a class or maxContributions contributions. This is checked once for
// each batch, which must add fewer than batchRoom.
const (
	batchRoom        = 1 << 24
	maxNodesPerClass = view.MaxHandles - batchRoom
	maxContributions = math.MaxUint32 - batchRoom
)

// full reports whether a class has more than maxNodes nodes, or there are too many contributions.
func (n *tables) full(names uint32) bool {
	return max(n.stores.n, n.columns.n, n.processes.n, n.hubs.n) > names || n.contributions.n > maxContributions
}

// slotRef returns the versioned reference of a node for a slot.
func (n *tables) slotRef(h view.Handle, slot int) *versionedRef {
	switch i := h.Index(); h.Class() {
	case view.DataStoreClass:
		return n.storeRefs[slot].at(i)
	case view.ProcessClass:
		return &n.processes.at(i).refs[processSlot(slot)]
	case view.ColumnClass:
		return &n.columns.at(i).refs[slot&1]
	default:
		return &n.hubs.at(i).refs[slot&1]
	}
}

// processSlot returns the index of a slot in process.refs.
func processSlot(slot int) int {
	switch slot {
	case slotUseDown, slotUseUp:
		return slot - slotUseDown
	case slotFacts:
		return 4
	case slotNode:
		return 5
	}
	return slot - slotControlDown + 2
}

// slotOf returns the slot for flows of a layer in a direction.
func slotOf(layer graph.Layer, dir graph.Direction) int {
	slot := slotTableDown
	switch layer {
	case graph.UseLayer:
		slot = slotUseDown
	case graph.ColumnLayer:
		slot = slotColumnDown
	case graph.ControlLayer:
		slot = slotControlDown
	}
	return slot + int(dir) // Downstream is 0, Upstream 1
}

// hasLayer reports whether nodes of a class can have flows in a layer.
func hasLayer(class int, layer graph.Layer) bool {
	switch class {
	case view.DataStoreClass:
		return layer != graph.ControlLayer
	case view.ColumnClass:
		return layer == graph.ColumnLayer
	case view.ProcessClass:
		return layer == graph.UseLayer || layer == graph.ControlLayer
	}
	return layer == graph.TableLayer
}

// id returns the ID of a node.
func (n *tables) id(h view.Handle) (id graph.ID) {
	n.idInto(h, &id)
	return id
}

// ids sets ids to the IDs of the given nodes. Data stores, the most frequent nodes, are read without calls in between,
// so that their cache misses overlap.
func (n *tables) ids(handles []view.Handle, ids []graph.ID) {
	ids = ids[:len(handles)]
	chunks := n.stores.chunks
	for i, h := range handles {
		if h.Class() != view.DataStoreClass {
			n.idInto(h, &ids[i])
			continue
		}
		s := &chunks[h.Index()>>chunkShift][h.Index()&(chunkLen-1)]
		*(*[16]byte)(ids[i][:]) = s.id
		*(*[8]byte)(ids[i][16:]) = [8]byte{}
	}
}

// idInto sets id to the ID of a node.
func (n *tables) idInto(h view.Handle, id *graph.ID) {
	switch i := h.Index(); h.Class() {
	case view.DataStoreClass:
		copy(id[:], n.stores.at(i).id[:])
		clear(id[16:])
	case view.ProcessClass:
		copy(id[:], n.processes.at(i).id[:])
		clear(id[16:])
	case view.ColumnClass:
		c := n.columns.at(i)
		copy(id[:], n.stores.at(c.base).id[:])
		binary.BigEndian.PutUint64(id[16:], c.tail)
	default:
		c := n.hubs.at(i)
		copy(id[:], n.processes.at(c.base).id[:])
		binary.BigEndian.PutUint64(id[16:], c.tail)
	}
}
