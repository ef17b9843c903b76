// Package topology keeps the current flows of a graph in memory, so that a walk finds the neighbours of a node in two
// or three cache misses. Names and facts of nodes stay on disk.
//
// A store engine builds a Topology from its rows (Build) or from a checkpoint (Load), feeds it every change (Apply,
// UpdateAliases) and makes each batch visible with Publish. Readers take a View, an immutable version of the topology
// that implements view.Topology, and release it when they are done.
//
//	topology.go    Topology: versions and statistics
//	nodes.go       nodes and contributions, and their handles
//	list.go        lists of flows, the adjacency lists of the graph
//	arena.go       memory for the lists
//	versions.go    references to lists that older views can still read
//	edit.go        applying a batch of changes to the lists
//	alias.go       resolving names to nodes, deleted nodes
//	view.go        View: names, aliases, contributions
//	expand.go      View.Hops: the flows of a whole frontier
//	bounded.go     the first flows of a node that has very many
//	validate.go    whether a cached answer is still valid
//	build.go       building a topology from an engine's rows
//	checkpoint.go  saving to a file and loading from it
//
// DESIGN.md gives the reasons for the data layout.
package topology

import (
	"cmp"
	"errors"
	"sync"
	"sync/atomic"

	"headwater/graph/view"
)

// ErrFull is returned when the graph has outgrown the handles or the memory of a topology, or when a node has more
// flows than a list can hold.
var ErrFull = errors.New("the graph is too large for the in-memory topology")

// A Topology holds the flows of one graph. One goroutine at a time may change it; any number of goroutines may take and
// read views meanwhile.
//
// These invariants hold:
//
//  1. A published version is immutable. Blocks of the arena are filled before a reference leads to them and are never
//     written to afterwards: a change writes new blocks and then replaces the reference, in one atomic store.
//  2. A replaced reference is an overlay over the current one: undo keeps it for the views that are older than the
//     change. A view reads the newest value that is not newer than the view itself.
//  3. Tables of nodes and contributions only grow, and a handle is never reused. A view copies their slice headers and
//     ignores entries that were added later.
//  4. A replaced block is retired, and reused once the oldest view that is still held has at least the version that
//     replaced it. Publish finds that version under the mutex under which views are taken, so a later view cannot need
//     the block.
//  5. An answer that was computed at version v is valid as long as no reference that it read has a version above v, no
//     alias or deletion has changed since v, and no node that it did not find has been added. See View.StillValid.
//  6. After an error in a batch nothing is published any more, so that no view ever shows half of a batch.
type Topology struct {
	writerTables
	// identity is what cached answers refer to, so that they do not keep a topology that has been replaced.
	identity *byte
	arena    arena
	flows    int // counts downstream entries only, so each flow once

	// special marks data stores, and joined processes, that are or were an alias, the target of one, or deleted. All versions share
	// them: bits are only ever set, and the versioned reference in slotNode decides.
	special      array[atomic.Uint64]
	joined       array[atomic.Uint64]
	specials     int    // number of bits set
	aliasVersion uint32 // last version that changed an alias or a deletion
	// building is the version under construction, which references written by the batch carry.
	building uint32
	// containers serves overviews, and locks itself.
	containers            *view.ContainerIndex
	edits                 []edit // of the batch, until Flush
	retired               []retiredBlock
	entries, spareEntries []entry // buffers that are reused
	runRefs               []uint32
	maxRun, boundAbove    int
	maxNodes              uint32 // of a class
	// err is the first error of a batch. Nothing is published after it.
	err error

	undo    undo
	mu      sync.Mutex // guards the fields below
	current *View      // published last
	// held counts the views in use, by version.
	held map[uint32]int
}

// A retiredBlock is a block that only views older than version can see.
type retiredBlock struct {
	version uint32
	block   block
}

// New returns an empty topology.
func New() *Topology {
	t := &Topology{containers: view.NewContainerIndex(), building: 1, held: map[uint32]int{}, maxRun: maxRun, boundAbove: boundAbove,
		maxNodes: maxNodesPerClass, identity: new(byte)}
	t.undo.old = map[*versionedRef][]uint64{}
	t.arena.begin()
	t.current = t.snapshot(0)
	return t
}

// snapshot returns a view of the current contents under the given version.
func (t *Topology) snapshot(version uint32) *View {
	return &View{t: t, version: version, tables: t.tables, special: t.special, joined: t.joined, plain: t.specials == 0,
		aliasVersion: t.aliasVersion, slabs: t.arena.slabs}
}

// Publish makes all changes since the last Publish visible to views that are taken from now on. Once Publish, Flush,
// UpdateAliases or Refresh has returned an error, all later calls return it too, and the topology only serves the
// versions that were published before.
func (t *Topology) Publish() error {
	if err := t.Flush(); err != nil {
		return err
	}
	next := t.snapshot(t.building)
	t.mu.Lock()
	t.current = next
	oldest := next.version
	for v := range t.held {
		oldest = min(oldest, v)
	}
	t.mu.Unlock()
	t.building++
	t.reclaim(oldest)
	return nil
}

// fail records the first error and returns it.
func (t *Topology) fail(err error) error {
	t.err = cmp.Or(t.err, err)
	return t.err
}

// reclaim frees the blocks and replaced references that no view from the oldest held version on can see.
func (t *Topology) reclaim(oldest uint32) {
	n := 0
	for n < len(t.retired) && t.retired[n].version <= oldest {
		t.arena.release(t.retired[n].block)
		n++
	}
	if n > 0 { // avoids copying while an old view is held
		t.retired = append(t.retired[:0], t.retired[n:]...)
	}
	t.undo.discard(oldest)
}

// Stats are the sizes of a topology.
type Stats struct {
	DataStores, Columns, Processes, Hubs int
	Contributions                        int
	// Flows counts each flow once, although both its ends list it.
	Flows int
	// NodeBytes is the memory of nodes and their indexes. FlowBytes is that of lists and contributions, free blocks
	// included.
	NodeBytes, FlowBytes int64
	// RetiredBytes is the memory of lists that only older views can see.
	RetiredBytes int64
}

// Bytes returns the total memory.
func (s Stats) Bytes() int64 { return s.NodeBytes + s.FlowBytes }

// Stats returns the sizes. It must not be called concurrently with changes.
func (t *Topology) Stats() Stats {
	s := Stats{
		DataStores: int(t.stores.n), Columns: int(t.columns.n), Processes: int(t.processes.n), Hubs: int(t.hubs.n),
		Contributions: int(t.contributions.n), Flows: t.flows,
		NodeBytes: t.stores.bytes() + t.columns.bytes() + t.processes.bytes() + t.hubs.bytes() + t.special.bytes() + t.joined.bytes() +
			t.storeIndex.bytes() + t.processIndex.bytes() + t.columnIndex.bytes() + t.hubIndex.bytes(),
		FlowBytes: t.contributions.bytes() + t.contributionIndex.bytes() + t.arena.bytes(),
	}
	for slot := range t.storeRefs {
		s.NodeBytes += t.storeRefs[slot].bytes()
	}
	for _, r := range t.retired {
		s.RetiredBytes += int64(r.block.words) * 4
	}
	return s
}

// View returns the version that was published last. The caller must Release it; until then the memory of all lists
// replaced since is kept.
func (t *Topology) View() *View {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.held[t.current.version]++
	return t.current
}

// Release ends the use of a view. It must be called once for each call of Topology.View.
func (v *View) Release() {
	v.t.mu.Lock()
	defer v.t.mu.Unlock()
	if v.t.held[v.version]--; v.t.held[v.version] == 0 {
		delete(v.t.held, v.version)
	}
}

// SetListLimits sets the length above which a run is split, and the length above which a list can be read in part.
// Tests use it to make short lists behave like long ones.
func (t *Topology) SetListLimits(run, long int) { t.maxRun, t.boundAbove = run, long }
