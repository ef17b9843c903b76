// Package snapshot holds all data stores and processes of one state of the graph in memory, for analyses of the whole
// graph. A [Builder] makes a [Snapshot].
//
// Nodes are dense indexes, lists of neighbours are ranges of shared arrays, and strings are interned, so the garbage collector
// has next to nothing to scan. Columns are only counted.
package snapshot

import (
	"iter"
	"slices"
	"sort"
	"sync/atomic"
	"time"

	"headwater/graph"
	"headwater/graph/view"
)

// A Node is the index of a data store, a process or a hub in one snapshot.
type Node int32

// None is no node.
const None Node = -1

// A Snapshot is an immutable graph. Slices that its methods return must not be modified.
//
//  1. Nodes are sorted by ID. They are the indexes below Len: first the data stores, then the processes.
//  2. The Hubs indexes from Len on are hubs, which have flows and nothing else. A hub represents a flow from each of its
//     sources to each of its targets, where these would be too many to list. No flow connects two hubs.
//  3. Deleted data stores have no flows: as in lineage, a flow leads past them. They do have readers and writers.
//  4. No flow leads from a data store straight to itself.
//  5. Lists of neighbours are sorted by node. A pair of data stores has one flow for each node that reports it.
type Snapshot struct {
	// Time is when the scan of the graph began. Marks has how far the regions were at least.
	Time  time.Time
	Marks map[string]graph.Mark
	// Gaps are the regions that are missing in whole or in part.
	Gaps []view.Gap
	// Cursor says to package feed which changes its nodes have. It is empty if there are gaps.
	Cursor string

	nodes      []record
	buckets    buckets
	aliases    []alias // sorted by node
	aliasOrder []int32 // indexes of aliases, sorted by ID
	names      string
	classes    []class
	dataStores int
	hubs       int
	globals    map[graph.ID][]graph.ID // the members of global tables
	traits     traits
	// ranks has the result of NameRanks once it is known. Snapshots with the same nodes share it.
	ranks *atomic.Pointer[[]uint32]

	sources, targets          lists[Flow]
	into, outOf, before, next lists[Node]
}

// A label is a name without pointers.
type label struct {
	id     [16]byte
	offset uint32 // in Snapshot.names
	length uint16
	// These are here, and not in record, because they fill padding.
	deleted, irregular bool
	class              uint32
}

// A record is a data store or a process.
type record struct {
	label
	columns Columns
	version uint32
	updated int64
}

// An alias is another name of a node.
type alias struct {
	label
	node Node
}

// A class has the facts that many nodes share.
type class struct {
	region, namespace, kind, platform string
	owners, tags                      []string
}

// Columns counts the columns of a data store: those of its schema, and those that only flows refer to. If it has no
// schema, the constants that its lineage names count too.
type Columns struct {
	All int32
	// WithSource are those that a flow leads to, and Read those that one leaves.
	WithSource, Read int32
}

// A Flow is a flow between data stores as seen from one end.
type Flow struct {
	// Node is the other end: a data store or a hub.
	Node Node
	// By is the process or data store that reports the flow, or None. If the flow leads past deleted data stores, it reports
	// the last step.
	By Node
	// Coarse is set if the flow, or a step of it, is not known by column.
	Coarse bool
}

// lists has one list for each node, in compressed sparse rows.
type lists[T any] struct {
	starts []int32
	items  []T
}

func (l *lists[T]) of(n Node) []T { return l.items[l.starts[n]:l.starts[n+1]:l.starts[n+1]] }

// Len returns the number of data stores and processes, including the deleted ones.
func (s *Snapshot) Len() int { return len(s.nodes) }

// Hubs returns the number of hubs.
func (s *Snapshot) Hubs() int { return s.hubs }

// DataStores iterates over the data stores that are not deleted.
func (s *Snapshot) DataStores() iter.Seq[Node] { return s.existing(0, s.dataStores) }

// Processes iterates over the processes that are not deleted.
func (s *Snapshot) Processes() iter.Seq[Node] { return s.existing(s.dataStores, len(s.nodes)) }

func (s *Snapshot) existing(from, to int) iter.Seq[Node] {
	return func(yield func(Node) bool) {
		for n := from; n < to; n++ {
			if !s.Deleted(Node(n)) && !yield(Node(n)) {
				return
			}
		}
	}
}

// IsDataStore reports whether a node is a data store.
func (s *Snapshot) IsDataStore(n Node) bool { return n >= 0 && int(n) < s.dataStores }

// IsProcess reports whether a node is a process.
func (s *Snapshot) IsProcess(n Node) bool { return int(n) >= s.dataStores && int(n) < len(s.nodes) }

// IsHub reports whether a node is a hub.
func (s *Snapshot) IsHub(n Node) bool { return int(n) >= len(s.nodes) }

// Find returns the node that has an ID or an alias with it, or None. For a column it returns the data store.
func (s *Snapshot) Find(id graph.ID) Node {
	key := [16]byte(id[:16])
	for n, end := s.buckets.of(&key); n < end; n++ {
		if s.nodes[n].id == key {
			return n
		}
	}
	if i, ok := sort.Find(len(s.aliases), func(i int) int { return compareKeys(&key, &s.aliases[s.aliasOrder[i]].id) }); ok {
		return s.aliases[s.aliasOrder[i]].node
	}
	return None
}

// GlobalTables yields each global table with those of its members that are nodes.
func (s *Snapshot) GlobalTables() iter.Seq2[graph.ID, []Node] {
	return func(yield func(graph.ID, []Node) bool) {
		for table, ids := range s.globals {
			var members []Node
			for _, id := range ids {
				if n := s.Find(id); n != None {
					members = append(members, n)
				}
			}
			if !yield(table, members) {
				return
			}
		}
	}
}

// ID returns the ID of a data store or process.
func (s *Snapshot) ID(n Node) (id graph.ID) {
	copy(id[:], s.nodes[n].id[:])
	return id
}

// IDs returns the IDs of data stores and processes.
func (s *Snapshot) IDs(nodes ...Node) []graph.ID {
	ids := make([]graph.ID, len(nodes))
	for i, n := range nodes {
		ids[i] = s.ID(n)
	}
	return ids
}

// Name returns the name of a data store or process. Its strings keep all names of the snapshot in memory.
func (s *Snapshot) Name(n Node) graph.Name { return s.name(&s.nodes[n].label) }

func (s *Snapshot) name(l *label) graph.Name {
	c := &s.classes[l.class]
	return graph.Name{
		Kind: graph.ID{l.id[0]}.Kind(), Region: c.region, Namespace: c.namespace, Name: s.names[l.offset:][:l.length],
	}
}

// Aliases returns the other names of a node.
func (s *Snapshot) Aliases(n Node) (names []graph.Name) {
	for _, a := range s.aliasesOf(n) {
		names = append(names, s.name(&a.label))
	}
	return names
}

func (s *Snapshot) aliasesOf(n Node) []alias {
	first := sort.Search(len(s.aliases), func(i int) bool { return s.aliases[i].node >= n })
	end := first
	for end < len(s.aliases) && s.aliases[end].node == n {
		end++
	}
	return s.aliases[first:end]
}

// Kind returns the kind of a data store or process: TABLE, VIEW, SQL …
func (s *Snapshot) Kind(n Node) string {
	if i := int(s.traits.kind[n]); i < len(s.traits.kinds) {
		return s.traits.kinds[i]
	}
	return s.classes[s.nodes[n].class].kind
}

// Platform returns the platform of a node, or "".
func (s *Snapshot) Platform(n Node) string { return s.classes[s.nodes[n].class].platform }

// Owners returns the owners of a node.
func (s *Snapshot) Owners(n Node) []string { return s.classes[s.nodes[n].class].owners }

// Tags returns the names of a node's own tags, without those of its columns.
func (s *Snapshot) Tags(n Node) []string { return s.classes[s.nodes[n].class].tags }

// Deleted reports whether a data store or process is deleted.
func (s *Snapshot) Deleted(n Node) bool { return s.traits.deleted[uint(n)/64]>>(uint(n)%64)&1 != 0 }

// Irregular returns view.Node.Irregular of a process.
func (s *Snapshot) Irregular(n Node) bool { return s.nodes[n].irregular }

// Version is the same in two snapshots of this process only if the node has not been read again in between.
func (s *Snapshot) Version(n Node) uint32 { return s.nodes[n].version }

// Updated returns when what is reported about a node last changed, in nanoseconds since 1970, or 0.
func (s *Snapshot) Updated(n Node) int64 { return s.nodes[n].updated }

// Columns returns the counts of a data store's columns.
func (s *Snapshot) Columns(n Node) Columns { return s.nodes[n].columns }

// Sources returns the flows into a data store or hub.
func (s *Snapshot) Sources(n Node) []Flow { return s.sources.of(n) }

// Targets returns the flows out of a data store or hub.
func (s *Snapshot) Targets(n Node) []Flow { return s.targets.of(n) }

// Inputs appends to list[:0] the other data stores that flow into one, sorted and each once. It looks behind hubs.
func (s *Snapshot) Inputs(list []Node, n Node) []Node { return s.neighbours(list, n, &s.sources) }

// Outputs is like Inputs for the data stores that one flows into.
func (s *Snapshot) Outputs(list []Node, n Node) []Node { return s.neighbours(list, n, &s.targets) }

func (s *Snapshot) neighbours(list []Node, n Node, flows *lists[Flow]) []Node {
	list = list[:0]
	for _, f := range flows.of(n) {
		if !s.IsHub(f.Node) {
			list = append(list, f.Node)
			continue
		}
		for _, behind := range flows.of(f.Node) {
			if behind.Node != n {
				list = append(list, behind.Node)
			}
		}
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// InputCount returns the number of Inputs without listing them. One that is behind a hub counts once for each way to it.
func (s *Snapshot) InputCount(n Node) int { return s.count(n, &s.sources) }

// OutputCount is like InputCount for Outputs.
func (s *Snapshot) OutputCount(n Node) int { return s.count(n, &s.targets) }

func (s *Snapshot) count(n Node, flows *lists[Flow]) (count int) {
	for end := range Ends(flows.of(n)) {
		if s.IsHub(end) {
			count += len(flows.of(end))
		} else {
			count++
		}
	}
	return count
}

// Ends iterates over the distinct ends of a node's flows.
func Ends(flows []Flow) iter.Seq[Node] {
	return func(yield func(Node) bool) {
		for i, f := range flows {
			if (i == 0 || flows[i-1].Node != f.Node) && !yield(f.Node) {
				return
			}
		}
	}
}

// Reads returns the data stores that a process reads.
func (s *Snapshot) Reads(process Node) []Node { return s.into.of(process) }

// Writes returns the data stores that a process writes.
func (s *Snapshot) Writes(process Node) []Node { return s.outOf.of(process) }

// Readers returns the processes that read a data store.
func (s *Snapshot) Readers(store Node) []Node { return s.outOf.of(store) }

// Writers returns the processes that write a data store.
func (s *Snapshot) Writers(store Node) []Node { return s.into.of(store) }

// Before returns the processes that a process runs after.
func (s *Snapshot) Before(process Node) []Node { return s.before.of(process) }

// After returns the processes that run after a process.
func (s *Snapshot) After(process Node) []Node { return s.next.of(process) }
