package snapshot

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"math"
	"slices"
	"sort"
	"strings"
	"sync/atomic"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/keysort"
)

// A Builder collects nodes and flows. The zero value is ready for use. It is not safe for concurrent use.
//
// A node must be added before its flows: a flow with an unknown end is dropped.
type Builder struct {
	nodes   []record
	aliases []alias
	names   strings.Builder
	classes []class
	classOf map[classKey]uint32
	index   map[[16]byte]Node

	// globals has the members of the global tables.
	globals map[graph.ID][]graph.ID
	// reused is set for the nodes that Reuse has added, the last of them with copier.
	reused []bool
	copier copier
	// version is that of the other nodes.
	version uint32
	// hubs numbers the reported hubs from 0. Until Build, hub i is the node -2-i.
	hubs           map[graph.ID]Node
	flows          []edge
	uses, controls []edge

	// columns has a range of columnKeys for each node, sorted.
	columns lists[columnKey]
	// pathKeys caches the keys of up to maxPathKeys paths.
	pathKeys map[string]columnKey
	// unlisted has the flags of the columns that flows refer to, but that their nodes did not list.
	unlisted map[nodeColumn]columnKey
	// recent caches the lookups of the two ends of a flow and of its reporter, which successive flows mostly share.
	recent [3]struct {
		id   [16]byte
		node Node
	}
}

type classKey struct{ region, namespace, kind, platform, owners, tags string }

// An edge is a flow, a use or a control flow.
type edge struct {
	from, to, by Node
	coarse       bool
}

// A columnKey is a part of the hash of a column's path, with flags in its lowest bits. Two columns of a table of a hundred
// have the same key in one of 200,000 such tables, and then count as one.
type columnKey uint32

type nodeColumn struct {
	node Node
	key  columnKey
}

const (
	hasSource columnKey = 1 << iota
	isRead
	columnFlags = hasSource | isRead
)

func keyOf(column graph.ID) columnKey { return columnKey(column.ColumnHash()) &^ columnFlags }

const maxPathKeys = 1 << 14

// pathKey returns the key of a column. Tables share most names of columns, so the cache saves 0.3 s for 100,000 tasks.
func (b *Builder) pathKey(path string) columnKey {
	key, ok := b.pathKeys[path]
	if !ok {
		if key = keyOf(graph.ID{}.Column(path)); len(b.pathKeys) < maxPathKeys {
			b.pathKeys[strings.Clone(path)] = key
		}
	}
	return key
}

// capacity is how many columns or flows a snapshot can number, and half the bytes of its names. It is a variable for tests.
var capacity = math.MaxInt32

var errTooLarge = errors.New("the graph is too large for reports: they take up to 4 GiB of names, " +
	"two billion columns, and as many flows between tables")

// versions hands out the values of Snapshot.Version.
var versions atomic.Uint32

// Err returns an error once the builder has more than a snapshot can hold. Build must not be called then.
func (b *Builder) Err() error {
	if b.names.Len()/2 >= capacity || max(len(b.columns.items), len(b.flows), len(b.uses), len(b.controls)) > capacity {
		return errTooLarge
	}
	return nil
}

// init prepares the builder for about some nodes, unless that has been done.
func (b *Builder) init(nodes int) {
	if b.index == nil {
		b.index, b.classOf, b.hubs = make(map[[16]byte]Node, nodes), map[classKey]uint32{}, map[graph.ID]Node{}
		b.columns.starts, b.pathKeys, b.unlisted = []int32{0}, map[string]columnKey{}, map[nodeColumn]columnKey{}
		b.nodes, b.version = make([]record, 0, nodes), versions.Add(1)
	}
}

// AddNode adds a data store or process, unless it has been added. It keeps no reference to n. Of a global table with members it
// keeps only these: they have its flows.
func (b *Builder) AddNode(n *view.Node) {
	b.init(0)
	if g := n.Global; g != nil {
		if b.globals == nil {
			b.globals = map[graph.ID][]graph.ID{}
		}
		b.globals[g.Table] = slices.Clone(g.Members)
		if n.ID == g.Table {
			return
		}
	}
	key, node := [16]byte(n.ID[:16]), Node(len(b.nodes))
	if _, ok := b.index[key]; ok {
		return
	}
	b.index[key] = node
	r := record{label: b.label(n.ID, n.Name, &n.Facts), updated: n.Updated, version: b.version}
	r.deleted, r.irregular = n.Deleted != 0, n.Irregular
	b.nodes, b.reused = append(b.nodes, r), append(b.reused, false)
	for _, name := range n.Aliases {
		b.aliases = append(b.aliases, alias{b.label(name.ID(), name, &graph.Facts{}), node})
	}

	start := len(b.columns.items)
	for i := range n.Facts.Columns {
		b.columns.items = append(b.columns.items, b.pathKey(n.Facts.Columns[i].Path))
	}
	slices.Sort(b.columns.items[start:])
	b.columns.items = b.columns.items[:start+len(slices.Compact(b.columns.items[start:]))]
	b.columns.starts = append(b.columns.starts, int32(len(b.columns.items)))
}

func (b *Builder) label(id graph.ID, name graph.Name, f *graph.Facts) label {
	var tags []string
	for _, t := range f.Tags {
		if t.Column == "" {
			tags = append(tags, t.Name)
		}
	}
	c := b.classNumber(class{name.Region, name.Namespace, f.Kind, f.Platform, f.Owners, tags})
	l := label{id: [16]byte(id[:16]), offset: uint32(b.names.Len()), length: uint16(len(name.Name)), class: c}
	b.names.WriteString(name.Name[:l.length])
	return l
}

// classNumber returns the number of a class, which it adds if it is new.
func (b *Builder) classNumber(c class) uint32 {
	key := classKey{c.region, c.namespace, c.kind, c.platform, strings.Join(c.owners, "\x00"), strings.Join(c.tags, "\x00")}
	number, ok := b.classOf[key]
	if !ok {
		number, c.owners = uint32(len(b.classes)), slices.Clone(c.owners)
		b.classOf[key], b.classes = number, append(b.classes, c)
	}
	return number
}

// AddFlow adds a flow of a layer between nodes, their columns or hubs. by is the subject that reports it. A flow may be added
// several times.
func (b *Builder) AddFlow(layer graph.Layer, from, to, by graph.ID, coarse bool) {
	e := edge{from: b.find(0, from), to: b.find(1, to), coarse: coarse}
	if e.from == None || e.to == None {
		return
	}
	switch layer {
	case graph.TableLayer:
		e.by = b.find(2, by)
		b.flows = append(b.flows, e)
	case graph.ColumnLayer:
		b.markColumn(e.from, from, isRead)
		b.markColumn(e.to, to, hasSource)
	case graph.UseLayer:
		b.uses = append(b.uses, e)
	case graph.ControlLayer:
		b.controls = append(b.controls, e)
	}
}

// AddColumn notes that flows leave a column (read) or lead to it (written). It replaces AddFlow for the layer of columns.
func (b *Builder) AddColumn(column graph.ID, read, written bool) {
	if n := b.find(0, column); n != None {
		b.markColumn(n, column, columnKey(rank(read))*isRead|columnKey(rank(written))*hasSource)
	}
}

func (b *Builder) find(slot int, id graph.ID) Node {
	if id.IsHub() && b.hubs != nil {
		hub, ok := b.hubs[id]
		if !ok {
			hub = Node(len(b.hubs))
			b.hubs[id] = hub
		}
		return -2 - hub
	}
	key, recent := [16]byte(id[:16]), &b.recent[slot]
	if recent.id != key || id.IsZero() {
		node, ok := b.index[key]
		if !ok {
			return None
		}
		recent.id, recent.node = key, node
	}
	return recent.node
}

func (b *Builder) markColumn(n Node, id graph.ID, flag columnKey) {
	if !id.IsColumn() || b.reused[n] {
		return
	}
	keys := b.columns.of(n)
	if i, _ := slices.BinarySearch(keys, keyOf(id)); i < len(keys) && keys[i]&^columnFlags == keyOf(id) {
		keys[i] |= flag
	} else {
		b.unlisted[nodeColumn{n, keyOf(id)}] |= flag
	}
}

// Build returns the snapshot, in which the caller may still set the time, marks and gaps. It empties the builder.
func (b *Builder) Build() *Snapshot {
	count := func(n Node, key columnKey) {
		c := &b.nodes[n].columns
		c.All, c.WithSource, c.Read = c.All+1, c.WithSource+int32(key&hasSource), c.Read+int32(key&isRead/isRead)
	}
	for n := range Node(len(b.nodes)) {
		for _, key := range b.columns.of(n) {
			count(n, key)
		}
	}
	for column, flags := range b.unlisted {
		count(column.node, flags)
	}
	b.index, b.columns, b.unlisted = nil, lists[columnKey]{}, nil
	b.sortNodes()
	nodes, hubs, flows, uses, controls := b.sortedNodes(), len(b.hubs), b.flows, b.uses, b.controls
	*b = Builder{}
	return nodes.connect(hubs, flows, uses, controls)
}

// sortedNodes returns the builder's nodes, which must be sorted.
func (b *Builder) sortedNodes() *Nodes {
	n := &Nodes{Snapshot{
		nodes: b.nodes, aliases: b.aliases, names: b.names.String(), classes: b.classes, globals: b.globals,
	}}
	s := &n.s
	keysort.Sort(s.aliases, func(a alias) (uint64, uint32) { return 0, uint32(a.node) })
	s.aliasOrder = orderOfKeys(len(s.aliases), func(i int32) *[16]byte { return &s.aliases[i].id })
	s.indexNodes()
	return n
}

// indexNodes sets what follows from the sorted nodes.
func (s *Snapshot) indexNodes() {
	s.buckets, s.ranks = newBuckets(s.nodes), new(atomic.Pointer[[]uint32])
	s.traits = newTraits(s.nodes, s.classes)
	s.dataStores = sort.Search(s.Len(), func(n int) bool { return s.ID(Node(n)).Kind() != graph.DataStoreKind })
}

// orderOfKeys returns the indexes of n keys in the order of the keys. Keys are hashes, so 12 bytes tell them apart.
func orderOfKeys(n int, key func(int32) *[16]byte) []int32 {
	order := make([]int32, n)
	for i := range order {
		order[i] = int32(i)
	}
	keysort.Sort(order, func(i int32) (uint64, uint32) {
		return binary.BigEndian.Uint64(key(i)[:]), binary.BigEndian.Uint32(key(i)[8:])
	})
	return order
}

// sortNodes sorts the nodes by ID, so that a snapshot does not depend on the order of a scan, and puts the hubs behind them.
func (b *Builder) sortNodes() {
	moved, sorted := make([]Node, len(b.nodes)), make([]record, len(b.nodes))
	for to, from := range orderOfKeys(len(b.nodes), func(i int32) *[16]byte { return &b.nodes[i].id }) {
		moved[from], sorted[to] = Node(to), b.nodes[from]
	}
	b.nodes = sorted
	move := func(n *Node) {
		if *n >= 0 {
			*n = moved[*n]
		} else if *n != None {
			*n = Node(len(moved)) - 2 - *n
		}
	}
	for i := range b.aliases {
		move(&b.aliases[i].node)
	}
	for _, edges := range [][]edge{b.flows, b.uses, b.controls} {
		for i := range edges {
			move(&edges[i].from)
			move(&edges[i].to)
			move(&edges[i].by)
		}
	}
}

func compareKeys(a, b *[16]byte) int {
	if order := cmp.Compare(binary.BigEndian.Uint64(a[:]), binary.BigEndian.Uint64(b[:])); order != 0 {
		return order
	}
	return bytes.Compare(a[:], b[:])
}

// group returns the lists of n nodes. item says to which list an edge belongs, and as what. tidy puts a list in order, in
// place, and may shorten it.
func group[T any](n int, edges []edge, item func(edge) (Node, T), tidy func([]T) []T) lists[T] {
	l := lists[T]{make([]int32, n+1), make([]T, len(edges))}
	if len(edges) == 0 {
		return l
	}
	for _, e := range edges {
		at, _ := item(e)
		l.starts[at]++
	}
	for i := range n {
		l.starts[i+1] += l.starts[i]
	}
	// Each start is now the end of its list, and moves down to its place as the list is filled.
	for _, e := range edges {
		at, value := item(e)
		l.starts[at]--
		l.items[l.starts[at]] = value
	}
	var used int32
	for i := range n {
		list := l.of(Node(i))
		if len(list) > 1 {
			list = tidy(list)
		}
		l.starts[i] = used
		used += int32(copy(l.items[used:], list))
	}
	l.starts[n], l.items = used, l.items[:used]
	return l
}

// nodeLists returns for each node where its edges lead to, and where they come from.
func nodeLists(n int, edges []edge) (forward, backward lists[Node]) {
	tidy := func(list []Node) []Node {
		slices.Sort(list)
		return slices.Compact(list)
	}
	return group(n, edges, func(e edge) (Node, Node) { return e.from, e.to }, tidy),
		group(n, edges, func(e edge) (Node, Node) { return e.to, e.from }, tidy)
}
