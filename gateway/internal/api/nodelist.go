package api

import (
	"context"
	"maps"
	"slices"
	"sync"

	"headwater/analysis/tags"
	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/jobs/jobstate"
)

// A nodeList is a list of nodes that are loaded together: those of one answer, or all nodes that a field leads to from
// the nodes of another list.
//
// The details that a field needs are loaded for the whole list when the first of its nodes needs them, and the
// nodes that they lead to form the next list. A query therefore costs as many reads as it is deep, however long its
// lists are. A nodeList is safe for concurrent use.
type nodeList struct {
	session   *session
	view      *sharedView
	selection selection // of all nodes of the list
	ids       []graph.ID
	// nodes has the nodes of the list that exist, and may have others.
	nodes *nodeTable
	// idsOnly is set if nothing but IDs is selected. The nodes of the list are then not loaded.
	idsOnly bool
	// processes has the details of processes, if they are selected.
	processes map[graph.ID]*processDetails
	// jobs has their activity and variants, if these are selected.
	jobs *jobstate.Index
	// declarations has those of each data store and process, if they are selected.
	declarations map[graph.ID][]*declaration
	// reports has the contributions that describe each data store and process, if they are selected.
	reports map[graph.ID][]plan.Version
	// partitions has what the history of runs says about those of each data store, by name, if that is selected.
	partitions map[graph.ID]map[string]Partition
	// tags has the propagated tags, if tags are selected.
	tags *tags.Index
	// curated has the filters and notices, if they are selected.
	curated *curation
	// inferred has the results of view.InferredFields, if columns are selected without their fields.
	inferred map[graph.ID]bool
	// columns has the nodes by data store, if this is a list of columns (see DataStore.columns).
	columns map[graph.ID][]view.Node

	mu      sync.Mutex // guards related
	related map[string]*relatedNodes
}

// relatedNodes are the nodes that a field leads to from the nodes of a list.
type relatedNodes struct {
	once sync.Once
	err  error
	*nodeList
	idsOf relatedIDs
}

// relatedIDs has the IDs of the related nodes for each node of a list.
type relatedIDs map[graph.ID][]graph.ID

// newNodeList loads the selected details of nodes. ids must be resolved. It also loads the nodes in extra, for the
// caller.
func newNodeList(ctx context.Context, s *session, v *sharedView, sel selection, ids []graph.ID,
	extra ...graph.ID) (*nodeList, []view.Gap, error) {
	l := &nodeList{session: s, view: v, selection: sel, ids: ids, related: map[string]*relatedNodes{}}
	if sel.has("notices", "hiddenBy") || sel.at("columns").elements().has("notices", "hiddenBy") {
		l.curated = s.filtersAndNotices(ctx)
	}
	if sel.has("notices", "hiddenBy") && !l.curated.isEmpty() || sel.has("declarations") {
		extra = append(dataStoresOf(ids), extra...)
	}
	needed := extra
	if l.idsOnly = !sel.hasOtherThan("id", "__typename", "dataStore"); !l.idsOnly {
		needed = ids
		if len(extra) > 0 {
			needed = append(append(s.memory.allocIDs(len(ids)+len(extra)), ids...), extra...)
		}
	}
	l.nodes = newNodeTable(len(needed))
	want := sel.want()
	if len(extra) > 0 {
		want &^= view.WantBrief
	}
	if !slices.ContainsFunc(ids, func(id graph.ID) bool { return !id.IsColumn() }) { // only extra nodes would have these
		want &^= view.WantObserved | view.WantPartitions
	}
	var gaps []view.Gap
	if len(needed) > 0 {
		nodes := s.memory.allocNodes(len(needed))
		g, err := v.Nodes(ctx, needed, want, func(n view.Node) error {
			nodes = append(nodes, n)
			l.nodes.put(&nodes[len(nodes)-1])
			return nil
		})
		if err != nil {
			return nil, nil, err
		}
		if sel.has(columnFields...) {
			if gaps, err = l.dropOutlivedColumns(ctx, nodes); err != nil {
				return nil, nil, err
			}
		}
		if sel.contains(listsPlainColumns) {
			var more []view.Gap
			if l.inferred, more, err = view.InferredFields(ctx, v, nodes); err != nil {
				return nil, nil, err
			}
			gaps = append(gaps, more...)
		}
		if gaps = append(gaps, g...); len(nodes) < len(needed) && s.governsTags(ctx) {
			if err := l.loadDroppedColumns(ctx, needed); err != nil {
				return nil, nil, err
			}
		}
	}
	if s.options.hasTags && (sel.has("tags", "columnTags") || sel.at("columns").elements().has("tags")) {
		gaps = append(gaps, l.loadTags(ctx)...)
	}
	if sel.has("lastRun", "variants") {
		s.dependOnRuns(ctx, v, ids)
	}
	if sel.has("sql", "source", "dialect", "plan", "unresolved", "overruled", "parent", "lastRun", "provisional") {
		g, err := l.loadProcessDetails(ctx)
		if err != nil {
			return nil, nil, err
		}
		gaps = append(gaps, g...)
	}
	if sel.has("activity", "variants") {
		l.jobs = jobstate.NewIndex(v)
		if err := l.jobs.LoadIrregular(ctx, ids); err != nil {
			return nil, nil, err
		}
		gaps = append(gaps, l.jobs.Gaps...)
	}
	if sel.at("partitions").elements().has("writtenAt", "writtenBy", "runId", "expectedBy", "expectedBasis") {
		g, err := l.loadPartitionHistories(ctx)
		if err != nil {
			return nil, nil, err
		}
		gaps = append(gaps, g...)
	}
	if sel.has("declarations") {
		g, err := l.loadDeclarations(ctx)
		if err != nil {
			return nil, nil, err
		}
		gaps = append(gaps, g...)
	}
	if sel.has("reportedBy") {
		g, err := l.loadReports(ctx)
		if err != nil {
			return nil, nil, err
		}
		gaps = append(gaps, g...)
	}
	return l, gaps, nil
}

// get returns a node of the list. If nothing but its ID is known, because its region did not respond or only IDs are
// selected, it builds the node in buffer, or in new memory if buffer is nil.
func (l *nodeList) get(id graph.ID, buffer *view.Node) listedNode {
	if l.idsOnly && buffer != nil {
		buffer.ID, buffer.Name.Kind, buffer.Column = id, id.Kind(), &unknownColumn
		return listedNode{l, buffer}
	}
	if n := l.nodes.get(id); n != nil {
		return listedNode{l, n}
	}
	if buffer == nil {
		buffer = &view.Node{}
	}
	*buffer = view.Node{ID: id, Name: graph.Name{Kind: id.Kind()}, Column: &unknownColumn}
	if !l.idsOnly {
		buffer.Name.Name = id.String()
	}
	return listedNode{l, buffer}
}

// unknownColumn is the schema of columns of which only the ID is known. It is read-only.
var unknownColumn graph.Field

// typed returns a node of the list as the type that it has in the schema.
func (l *nodeList) typed(id graph.ID) node { return new(typedNode).set(l.get(id, nil)) }

func (l *nodeList) allTyped(ids []graph.ID) []node {
	nodes := make([]node, len(ids))
	for i, id := range ids {
		nodes[i] = l.typed(id)
	}
	return nodes
}

// relate returns the related nodes under a key. It calls load for the first caller.
func (l *nodeList) relate(key string, load func(*relatedNodes) error) (*relatedNodes, error) {
	l.mu.Lock()
	r := l.related[key]
	if r == nil {
		r = &relatedNodes{idsOf: relatedIDs{}}
		l.related[key] = r
	}
	l.mu.Unlock()
	r.once.Do(func() {
		defer func() {
			if v := recover(); v != nil {
				r.err = newPanicError(v) // so that all nodes report it, not only the first
			}
		}()
		r.err = load(r)
	})
	return r, r.err
}

// loadRelated loads the nodes that a field leads to. find adds their IDs to idsOf, by node of this list. Gaps are
// reported once, for the node that asks first.
func (l *nodeList) loadRelated(ctx context.Context, field string,
	find func(ctx context.Context, idsOf relatedIDs) ([]view.Gap, error)) (*relatedNodes, error) {
	return l.relate(field, func(r *relatedNodes) error {
		ctx, cancel := l.session.readContext(ctx)
		defer cancel()
		gaps, err := find(ctx, r.idsOf)
		if err != nil {
			return err
		}
		var all []graph.ID
		for id, ids := range r.idsOf {
			slices.SortFunc(ids, graph.ID.Compare)
			r.idsOf[id] = slices.Compact(ids)
			all = append(all, ids...)
		}
		slices.SortFunc(all, graph.ID.Compare)
		next, more, err := newNodeList(ctx, l.session, l.view, l.selection.at(field), slices.Compact(all))
		if err != nil {
			return err
		}
		reportGaps(ctx, append(gaps, more...))
		r.nodeList = next
		return nil
	})
}

// loadUses loads what the processes of the list read (Upstream) or write (Downstream). If processes is false, it loads
// the processes that write (Upstream) or read (Downstream) the data stores and columns of the list.
func (l *nodeList) loadUses(ctx context.Context, field string, processes bool,
	dir graph.Direction) (*relatedNodes, error) {
	return l.loadRelated(ctx, field, func(ctx context.Context, idsOf relatedIDs) ([]view.Gap, error) {
		var ids []graph.ID
		for _, id := range l.ids {
			if processes == (id.Kind() == graph.ProcessKind) {
				ids = append(ids, id)
			}
		}
		used, gaps, err := view.Uses(ctx, l.view, ids, dir)
		maps.Copy(idsOf, used)
		return gaps, err
	})
}
