package view

import (
	"context"
	"slices"

	"headwater/graph"
)

// A Handle addresses a node within one view by a small integer. The top two bits are the node's class; the others count
// from 0 within the class.
type Handle uint32

// The classes of nodes.
const (
	DataStoreClass = iota
	ColumnClass
	ProcessClass
	// see [graph.ID.IsHub]
	HubClass
	Classes // the number of classes
)

// HandleBits is the number of bits that count within a class.
const HandleBits = 30

// MaxHandles is how many nodes of one class can have a handle.
const MaxHandles = 1 << HandleBits

// MakeHandle returns the handle of the node at an index of its class.
func MakeHandle(class int, index uint32) Handle { return Handle(class)<<HandleBits | Handle(index) }

// Class returns the node's class.
func (h Handle) Class() int { return int(h >> HandleBits) }

// Index returns the node's index within its class.
func (h Handle) Index() uint32 { return uint32(h) & (1<<HandleBits - 1) }

// ClassOf returns the class of the node that an ID identifies.
func ClassOf(id graph.ID) int {
	switch {
	case id.IsColumn():
		return ColumnClass
	case id.IsHub():
		return HubClass
	case id.Kind() == graph.ProcessKind:
		return ProcessClass
	}
	return DataStoreClass
}

// A HandleGraph is the current flows of a view, with nodes addressed by handles. Walks run over it. It is immutable and
// may be used by several goroutines.
type HandleGraph interface {
	// Handle returns the handle of the node that a name or column resolves to, or false if it has neither flows nor
	// aliases.
	Handle(id graph.ID) (Handle, bool)
	// ID returns the node's ID. IDs writes those of many nodes to ids, which has the length of hs.
	ID(h Handle) graph.ID
	IDs(hs []Handle, ids []graph.ID)
	// Base returns the data store of a column, and any other node itself.
	Base(h Handle) Handle
	// Contribution returns the contribution that a number identifies; see Hop.Contribution.
	Contribution(number uint32) graph.Key
	// Hops is View.Flows by handle. For nodes with very many flows, bound, unless nil, limits how many are read.
	Hops(ctx context.Context, frontier []Handle, f *FlowQuery, bound *Bound, emit Emit) ([]Gap, error)
}

// An Emit receives hops. Slices are valid only until the function returns.
type Emit struct {
	Hops func([]Hop) error
	// Ends, unless nil, may be called instead of Hops, with nodes and the handles at the other ends of all their hops
	// together. The slices belong to the view and must not be modified.
	Ends func(from []Handle, to []uint32) error
}

// A Hop is a [Flow] whose ends are handles. Contribution is a number, for HandleGraph.Contribution.
type Hop struct {
	From, To     Handle
	Contribution uint32
	Kinds        graph.Kinds
	Coarse       bool
	ToDeleted    bool
}

// A Bound limits the nodes that are reported as neighbours of a node with very many flows: those that were visited
// before, and of the others the first Limit whose IDs are not less than From, not counting nodes of From's own data
// store or process. The view sets Truncated if it omitted any.
type Bound struct {
	From  graph.ID
	Limit int
	// Visited lists the nodes that were visited before; IsVisited reports whether one was.
	Visited   []Handle
	IsVisited func(Handle) bool
	Truncated bool
}

// A HandleView is a view whose nodes have handles. Handles returns nil if this one's have none.
type HandleView interface{ Handles() HandleGraph }

// HandlesOf returns a HandleGraph of a view in which all ids have a handle: the view's own if possible, otherwise one
// that assigns handles as nodes are visited. A column without flows has no handle in the view's own, though its data
// store may have flows that affect it.
func HandlesOf(v View, ids ...graph.ID) HandleGraph {
	n, ok := v.(HandleView)
	if !ok || n.Handles() == nil {
		return newTableView(v)
	}
	own := n.Handles()
	for _, id := range ids {
		if _, ok := own.Handle(id); !ok {
			return newTableView(v)
		}
	}
	return own
}

// A HandleTable assigns handles to nodes, and numbers to contributions, as they are met. It is not safe for concurrent
// use.
type HandleTable struct {
	handles map[graph.ID]Handle
	ids     [Classes][]graph.ID
	bases   []Handle // data stores of the columns
	keys    map[contributionRef]uint32
	listed  []contributionRef
}

// A contributionRef is a contribution, and the global table that it refers to, if any.
type contributionRef struct {
	graph.Key
	via graph.ID
	// stored is Flow.Stored, in the direction of the data.
	stored StoredEnds
}

// NewHandleTable returns an empty table with room for a number of nodes.
func NewHandleTable(room int) *HandleTable {
	return &HandleTable{handles: make(map[graph.ID]Handle, room), keys: map[contributionRef]uint32{}}
}

// Handle implements HandleGraph. It assigns a handle to an ID that has none, and always returns true.
func (n *HandleTable) Handle(id graph.ID) (Handle, bool) { return n.handle(id), true }

func (n *HandleTable) handle(id graph.ID) Handle {
	if h, ok := n.handles[id]; ok {
		return h
	}
	class := ClassOf(id)
	if class == ColumnClass {
		n.bases = append(n.bases, n.handle(id.Base()))
	}
	h := MakeHandle(class, uint32(len(n.ids[class])))
	n.ids[class] = append(n.ids[class], id)
	n.handles[id] = h
	return h
}

// ID implements HandleGraph.
func (n *HandleTable) ID(h Handle) graph.ID { return n.ids[h.Class()][h.Index()] }

// IDs implements HandleGraph.
func (n *HandleTable) IDs(hs []Handle, ids []graph.ID) {
	for i, h := range hs {
		ids[i] = n.ids[h.Class()][h.Index()]
	}
}

// Base implements HandleGraph.
func (n *HandleTable) Base(h Handle) Handle {
	if h.Class() == ColumnClass {
		return n.bases[h.Index()]
	}
	return h
}

// Contribution implements HandleGraph.
func (n *HandleTable) Contribution(number uint32) graph.Key { return n.listed[number].Key }

// Via returns the global table with which a contribution was numbered (see Flow.Via).
func (n *HandleTable) Via(number uint32) graph.ID { return n.listed[number].via }

// AddContribution returns the number of a contribution that refers to the global table via, or to none if via is zero.
// It assigns a number if there is none yet.
func (n *HandleTable) AddContribution(c graph.Key, via graph.ID) uint32 {
	return n.number(contributionRef{Key: c, via: via})
}

// Stored returns Flow.Stored for the hops with a contribution's number, in the direction of the data.
func (n *HandleTable) Stored(number uint32) StoredEnds { return n.listed[number].stored }

func (n *HandleTable) number(k contributionRef) uint32 {
	i, ok := n.keys[k]
	if !ok {
		i = uint32(len(n.listed))
		n.listed = append(n.listed, k)
		n.keys[k] = i
	}
	return i
}

// A tableView assigns handles to the nodes of a view that has none of its own. It belongs to one walk.
type tableView struct {
	*HandleTable
	view View
}

func newTableView(v View) *tableView { return &tableView{NewHandleTable(0), v} }

func (n *tableView) Hops(ctx context.Context, frontier []Handle, f *FlowQuery, _ *Bound, emit Emit) ([]Gap, error) {
	ids := make([]graph.ID, len(frontier))
	for i, h := range frontier {
		ids[i] = n.ID(h)
	}
	slices.SortFunc(ids, graph.ID.Compare)
	var hops []Hop
	upstream := f.Dir == graph.Upstream
	return n.view.Flows(ctx, ids, *f, func(flows []Flow) error {
		hops = hops[:0]
		for i := range flows {
			f := &flows[i]
			by := contributionRef{f.Contribution, f.Via, f.Stored}
			if upstream {
				by.stored = StoredEnds{f.Stored.To, f.Stored.From}
			}
			hops = append(hops, Hop{From: n.handle(f.From), To: n.handle(f.To), Contribution: n.number(by), Kinds: f.Kinds, Coarse: f.Coarse, ToDeleted: f.ToDeleted})
		}
		return emit.Hops(hops)
	})
}
