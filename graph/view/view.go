package view

import (
	"context"
	"slices"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/fieldpath"
)

// A RowReader reads the rows of a store engine at one state: by name, as they were reported. Lists of IDs are sorted.
// It may be used by several goroutines.
type RowReader interface {
	AliasReader
	Marks() map[string]graph.Mark
	// Names calls emit for the names among ids that are known. Of a column it may emit the path alone.
	Names(ctx context.Context, ids []graph.ID, emit func(graph.ID, graph.Name) error) error
	// Flows calls emit with the current flow rows of names, in the layer and direction of f. With IncludeColumns it
	// adds the rows of their columns, or of their hubs. It may ignore the other conditions of f, including CoarseOnly.
	// The slice is valid only until emit returns.
	Flows(ctx context.Context, f FlowQuery, names []graph.ID, emit func(node graph.ID, by graph.Key, to []graph.Target) error) error
	// Facts calls emit with the facts currently reported about names. Of reports that are equal but for the
	// contribution, the newest is enough.
	Facts(ctx context.Context, names []graph.ID, emit func(graph.ID, ReportedFacts) error) error
	// Columns calls emit with the columns of a data store that current flows refer to.
	Columns(ctx context.Context, base graph.ID, emit func(plan.ColumnRow) error) error
	// Observed returns the latest facets of a name that change with every run.
	Observed(ctx context.Context, name graph.ID) (map[string][]byte, error)
	// Partitions calls emit with the partitions of a name.
	Partitions(ctx context.Context, name graph.ID, emit func(Partition) error) error
	// Contributors calls emit with the contributions that mention names, now or in their history.
	Contributors(ctx context.Context, names []graph.ID, emit func(graph.ID, graph.Key) error) error
	// Contributions calls emit with the contributions that exist among keys. A key without an origin means all
	// contributions of its subject.
	Contributions(ctx context.Context, keys []graph.Key, emit func(*plan.Contribution) error) error
	// Records calls emit with the records of a subject's contributions.
	Records(ctx context.Context, subject graph.ID, emit func(*plan.Record) error) error
	// Search calls emit with the names that match a folded text, best first, beginning after a rank, until emit returns
	// false.
	Search(ctx context.Context, text string, after Rank, emit func(Rank) (bool, error)) error
	// AliasedNames calls emit with the names that have aliases, in order, beginning after a name, until emit returns
	// false.
	AliasedNames(ctx context.Context, after graph.ID, emit func(graph.ID) (bool, error)) error
	// ChangedSubjects calls emit with the subjects of visible changes, the newest first, until emit returns false. It may
	// repeat them.
	ChangedSubjects(ctx context.Context, emit func(graph.ID) (bool, error)) error
	Close() error
}

// A Topology holds the current flows and aliases of a RowReader in memory, at the same state.
type Topology interface {
	Validator
	// DataStores returns the number of names of data stores. Their handles have the indexes below it, and keep them in
	// later states.
	DataStores() int
	// Containers returns the containers of the data stores, which all states share.
	Containers() *ContainerIndex
	// Resolve returns the node that a name or column resolves to.
	Resolve(id graph.ID) graph.ID
	// NamesOf returns the names that resolve to a node, itself included, sorted.
	NamesOf(node graph.ID) []graph.ID
	// Deleted reports whether a node is deleted.
	Deleted(node graph.ID) bool
	// FactsVersion returns a number that changes whenever the facts reported about a name do.
	FactsVersion(name graph.ID) uint32
}

// A RowCache is implemented by a RowReader that keeps flows or computed values in memory.
type RowCache interface {
	// Topology returns the flows in memory, or nil if there are none.
	Topology() Topology
	// Cached returns the value that Cache stored for a key, unless it was evicted. size is its size in bytes. Both
	// methods may be called concurrently.
	Cached(key uint64) (value any, ok bool)
	Cache(key uint64, value any, size int)
}

// A Prefetcher is implemented by a RowReader whose rows are expensive to read one by one.
type Prefetcher interface {
	// Remote reports whether they are.
	Remote() bool
	// Prefetch reads what r lists and returns a RowReader that has it in memory and passes other reads on. The result
	// need not be closed.
	Prefetch(ctx context.Context, r PrefetchRequest) (RowReader, error)
}

// A sweeper is a RowReader that reads many neighbouring names faster with a reader of their own.
type sweeper interface {
	// Sweep returns that reader, which is for one goroutine and must be closed. It is not called if the rows are remote.
	Sweep() RowReader
}

// A PrefetchRequest lists what View.Nodes is about to read: everything known about Names, and what Want selects of
// Names and Extras. With Historical it does not read what is reported now.
type PrefetchRequest struct {
	Names, Extras []graph.ID
	Want          Want
	Historical    bool
}

// NewView returns a View of an engine's rows as of a time, [plan.Forever] being now. Closing it closes the rows.
func NewView(engine RowReader, at int64) View {
	v := &rowView{rows: engine, at: at, resolver: NewResolver(engine, at), derived: map[graph.Key]*derived{},
		contributorsOf: map[graph.ID][]graph.Key{}}
	if quick, ok := engine.(RowCache); ok && at == plan.Forever {
		v.cache, v.topology = quick, quick.Topology()
	}
	if filterer, ok := engine.(pathFilterer); ok {
		v.nested = filterer.NestedPaths()
	}
	v.setHandles()
	return v
}

// A rowView is a View over the rows of an engine.
type rowView struct {
	annotate Annotator // may be nil

	rows RowReader
	at   int64
	// topology, unless nil, has the flows and aliases of rows. cache is nil without it.
	topology Topology
	cache    RowCache
	// onlyHeads is set by OnlyHeads.
	onlyHeads bool
	// jobs is set by JoinJobs, and so is topologyID, without which nodes have no Stamp.
	jobs       bool
	topologyID uint64
	// handles is the topology as walks see it.
	handles Topology
	// nested is nil if the engine does not know which paths are nested.
	nested      *fieldpath.Filter
	containment Containment

	mu       sync.Mutex // guards the fields below
	resolver *Resolver
	// A view of the past caches the contributions that mention names, and what they reported. A query reads those of a
	// data store several times: for its facts, for its columns, and for flows of each layer.
	contributorsOf map[graph.ID][]graph.Key
	derived        map[graph.Key]*derived
	derivedBytes   int
}

func (v *rowView) Marks() map[string]graph.Mark { return v.rows.Marks() }
func (v *rowView) Close() error                 { return v.rows.Close() }

// SkipCache keeps what the view reads out of the store's cache. It is for scans, and must be called before the first read.
func (v *rowView) SkipCache() {
	if v.cache != nil {
		v.cache = readOnlyCache{v.cache}
	}
}

type readOnlyCache struct{ RowCache }

func (readOnlyCache) Cache(uint64, any, int) {}

// Handles implements HandleView. It returns nil without a topology.
func (v *rowView) Handles() HandleGraph { return v.handles }

func (v *rowView) setHandles() {
	if v.topology == nil {
		return
	}
	v.handles = v.topology
	if v.jobs {
		v.handles = jobTopology{v.handles}
	}
	if v.nested == nil || v.nested.Bits() != nil {
		v.handles = &nestedTopology{v.handles, v}
	}
}

func (v *rowView) Resolve(_ context.Context, id graph.ID) (graph.ID, error) {
	if v.topology != nil {
		return v.topology.Resolve(id), nil
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.resolver.Node(id)
}

// AliasSources is that of [AliasReader]. It is for copies of the graph, which must find the names whose resolution
// depends on one that has changed.
func (v *rowView) AliasSources(to graph.ID) ([]graph.ID, error) { return v.rows.AliasSources(to) }

// names returns the names that resolve to a node. Those of a column are the same column under each name of its data
// store.
func (v *rowView) names(id graph.ID) ([]graph.ID, error) {
	if v.topology != nil && !id.IsColumn() {
		return v.topology.NamesOf(id), nil
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if !id.IsColumn() {
		return v.resolver.NamesOf(id)
	}
	bases, err := v.resolver.NamesOf(id.Base())
	if err != nil {
		return nil, err
	}
	ids := make([]graph.ID, len(bases))
	for i, b := range bases {
		ids[i] = id.WithBase(b)
	}
	return ids, nil
}

// resolveEnd resolves an end of a flow, and reports whether the node is deleted.
func (v *rowView) resolveEnd(id graph.ID) (node graph.ID, deleted bool, err error) {
	if v.topology != nil {
		node = v.topology.Resolve(id)
		return node, v.topology.Deleted(node), nil
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if node, err = v.resolver.Node(id); err != nil {
		return node, false, err
	}
	deleted, err = v.resolver.Deleted(node)
	return node, deleted, err
}

func (v *rowView) Flows(ctx context.Context, frontier []graph.ID, f FlowQuery, emit func([]Flow) error) ([]Gap, error) {
	if f.FollowsFields() {
		return v.containment.Flows(ctx, v, frontier, f, func(id graph.ID) bool { return v.mayNest(id, f.Level == 0) }, emit)
	}
	if v.topology != nil {
		return v.hops(ctx, frontier, f, emit)
	}
	var names []graph.ID
	for _, id := range frontier {
		node, deleted, err := v.resolveEnd(id)
		if err != nil {
			return nil, err
		}
		if deleted && !f.FromDeleted {
			continue
		}
		ns, err := v.names(node)
		if err != nil {
			return nil, err
		}
		names = append(names, ns...)
	}
	slices.SortFunc(names, graph.ID.Compare)
	names = slices.Compact(names)
	var batch []Flow
	err := v.flowRows(ctx, f, names, func(name graph.ID, by graph.Key, to []graph.Target) error {
		if len(f.Origins) > 0 && !slices.Contains(f.Origins, graph.System(by.Origin)) {
			return nil
		}
		from, _, err := v.resolveEnd(name)
		if err != nil {
			return err
		}
		if by, err = v.keyOf(ctx, by); err != nil {
			return err
		}
		batch = batch[:0]
		for _, t := range to {
			if f.CoarseOnly && !t.Coarse || f.Kinds != 0 && t.Kinds != 0 && t.Kinds&f.Kinds == 0 {
				continue
			}
			node, deleted, err := v.resolveEnd(t.ID)
			if err != nil {
				return err
			}
			batch = append(batch, Flow{From: from, To: node, Kinds: t.Kinds, Coarse: t.Coarse, ToDeleted: deleted, Contribution: by})
		}
		if len(batch) == 0 {
			return nil
		}
		return emit(batch)
	})
	return nil, err
}

var flowBuffers = sync.Pool{New: func() any { return new([]Flow) }}

// hops is Flows over the topology.
func (v *rowView) hops(ctx context.Context, frontier []graph.ID, f FlowQuery, emit func([]Flow) error) ([]Gap, error) {
	t := v.Handles()
	handles := make([]Handle, 0, len(frontier))
	for _, id := range frontier {
		if h, ok := t.Handle(id); ok {
			handles = append(handles, h)
		}
	}
	slices.Sort(handles)
	buffer := flowBuffers.Get().(*[]Flow)
	defer flowBuffers.Put(buffer)
	return t.Hops(ctx, slices.Compact(handles), &f, nil, Emit{Hops: func(hops []Hop) error {
		*buffer = slices.Grow((*buffer)[:0], len(hops))
		flows := *buffer
		for i := range hops {
			h := &hops[i]
			flow := Flow{To: t.ID(h.To), Kinds: h.Kinds, Coarse: h.Coarse, ToDeleted: h.ToDeleted}
			if i > 0 && hops[i-1].From == h.From {
				flow.From = flows[i-1].From
			} else {
				flow.From = t.ID(h.From)
			}
			if i > 0 && hops[i-1].Contribution == h.Contribution {
				flow.Contribution = flows[i-1].Contribution
			} else {
				flow.Contribution = t.Contribution(h.Contribution)
			}
			flows = append(flows, flow)
		}
		return emit(flows)
	}})
}
