package gateway

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"

	"headwater/gateway/border"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/shared"
	"headwater/internal/doubt"
	"headwater/internal/retry"
)

// askSharer is the method with which gateways ask the leader how far it has shared.
const askSharer call.Method[sharingQuery, sharingState] = "sharing"

// A sharingQuery asks about the sharing of what a version of the catalog, and some states of regions, have.
type sharingQuery struct {
	Version uint64
	Marks   map[string]graph.Mark
	// Nodes are those to look up. If Wait is set, the answer comes once all has been shared instead.
	Nodes []graph.ID
	Wait  bool
}

// A sharingState has those of the nodes that have yet to be shared. Idle is set if nothing at all has.
type sharingState struct {
	Nodes []graph.ID
	Idle  bool
}

// CallHandler answers the questions of other gateways about sharing. The caller must have checked that they come from a
// gateway.
func (g *Gateway) CallHandler() http.Handler {
	s := &call.Server{}
	askSharer.Handle(s, g.sharer.answer)
	askJoinsJobs.Handle(s, func(context.Context, bool) (bool, error) { return true, nil })
	return s
}

var errNoLeader = errors.New("the gateways have no leader; check that a majority of them are running")

// askLeader asks the sharer of the gateway that leads. One of an older release counts as having shared all.
func (g *Gateway) askLeader(ctx context.Context, q sharingQuery) (sharingState, error) {
	if g.Catalog.Leads() {
		return g.sharer.answer(ctx, q)
	}
	_, age := g.Catalog.Now()
	members := g.Catalog.Members()
	i := slices.IndexFunc(members, func(p catalog.Peer) bool { return p.Name == age.Leader && p.URL != "" })
	if i < 0 {
		return sharingState{}, errNoLeader
	}
	state, err := askGateway(ctx, g, members[i], askSharer, q)
	if errors.Is(err, call.ErrUnknown) {
		return sharingState{Idle: true}, nil
	}
	return state, err
}

// askGateway calls a method of another gateway.
func askGateway[Q, A any](ctx context.Context, g *Gateway, p catalog.Peer, m call.Method[Q, A], q Q) (a A, _ error) {
	url, err := (&forwarder{secure: g.o.TLS != nil}).url(p, "")
	if err != nil {
		return a, err
	}
	return m.Call(ctx, &call.Client{HTTP: g.o.HTTP, URLs: []string{url}}, q)
}

// hasBorder reports whether regions have anything to learn from each other.
func hasBorder(index *border.Index) bool {
	for range index.Members() {
		return true
	}
	return index.Len() > 0
}

// hasApplied reports whether the followers and the border index are those of a version of the catalog, or a later one.
func (g *Gateway) hasApplied(version uint64) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.catalogApplied && g.index.Catalog().Version() >= version
}

// waitFollowed blocks until the gateway has applied the catalog of a query, and seen its revisions. It does not wait
// for a region that it can't reach: the sharer postpones all that needs that one.
func (g *Gateway) waitFollowed(ctx context.Context, q sharingQuery) error {
	const poll = 5 * time.Millisecond
	for !g.hasApplied(q.Version) {
		if !retry.Sleep(ctx, poll) {
			return fmt.Errorf("version %d of the catalog has not been applied in time", q.Version)
		}
	}
	for region, mark := range q.Marks {
		for {
			f := g.follower(region)
			if f == nil || f.isFailing() || f.Wait(ctx, mark.Revision) == nil {
				break
			}
			if ctx.Err() != nil {
				return fmt.Errorf("the changes of region %q have not arrived in time", region)
			}
		}
	}
	return nil
}

// answer implements askSharer.
func (s *sharer) answer(ctx context.Context, q sharingQuery) (sharingState, error) {
	if err := s.g.waitFollowed(ctx, q); err != nil {
		return sharingState{}, err
	}
	if q.Wait {
		s.g.waitLinked(ctx)
	}
	for s.g.Catalog.Leads() {
		state := s.lookUp(q)
		if !q.Wait { // otherwise the regions must be asked for their changed jobs
			return state, nil
		}
		s.mu.Lock()
		p := s.next
		p.isAwaited = true
		s.mu.Unlock()
		select {
		case <-p.done:
		case <-ctx.Done():
			return state, ctx.Err()
		}
		if p.complete {
			return sharingState{}, nil
		}
	}
	return sharingState{}, errNoLeader
}

// lookUp returns which nodes of a query have yet to be shared, or were shared after its positions.
func (s *sharer) lookUp(q sharingQuery) (state sharingState) {
	now := s.g.sharingBasis()
	s.mu.Lock()
	defer s.mu.Unlock()
	if !now.continues(s.basis) { // the next pass begins with all
		return sharingState{Nodes: q.Nodes}
	}
	var missed []lesson
	for _, l := range s.lessons {
		if !q.Wait && q.Marks[l.region].Position < l.offset {
			missed = append(missed, l)
		}
	}
	if len(s.pending)+len(s.sharing)+len(missed) == 0 && !s.forgetting {
		return sharingState{Idle: true}
	}

	isPending := func(id graph.ID) bool { return s.pending[id] || s.sharing[id] }
	isUnshared := func(id graph.ID) bool {
		return isPending(id) || slices.ContainsFunc(now.index.Sources(id), isPending) ||
			slices.ContainsFunc(missed, func(l lesson) bool {
				_, has := slices.BinarySearchFunc(l.nodes, id, graph.ID.Compare)
				return has
			})
	}
	for _, node := range q.Nodes {
		if slices.ContainsFunc(appendBorderNodes(nil, now.index, node), isUnshared) {
			state.Nodes = append(state.Nodes, node)
		}
	}
	return state
}

// follows reports whether a query is about the same catalog and revisions as an earlier one, at no earlier positions.
func (q *sharingQuery) follows(earlier *sharingQuery) bool {
	isSame := func(a, b graph.Mark) bool { return a.Revision == b.Revision && a.Position >= b.Position }
	return earlier != nil && q.Version == earlier.Version && maps.EqualFunc(q.Marks, earlier.Marks, isSame)
}

// unshared implements doubt.Unshared. It asks the leader only about nodes on the border, and only if something has
// changed since that was last idle.
func (g *Gateway) unshared(ctx context.Context, marks map[string]graph.Mark, nodes []graph.ID) doubt.PendingNodes {
	index := g.BorderIndex()
	if !hasBorder(index) {
		return doubt.PendingNodes{}
	}
	q := sharingQuery{Version: index.Catalog().Version(), Marks: marks}
	if q.follows(g.shared.Load()) {
		return doubt.PendingNodes{}
	}

	isAll := len(nodes) == 0
	q.Nodes = slices.DeleteFunc(graph.SortedSet(nodes), func(node graph.ID) bool {
		node = index.Node(node)
		return index.Table(node) == nil && index.TableOf(node) == nil && len(index.Sources(node)) == 0
	})
	if !isAll && len(q.Nodes) == 0 {
		return doubt.PendingNodes{}
	}

	ctx, cancel := context.WithTimeout(ctx, g.o.Lease)
	defer cancel()
	state, err := g.askLeader(ctx, q)
	if errors.Is(err, errNoLeader) {
		return doubt.PendingNodes{Nodes: q.Nodes, All: isAll, Stalled: err.Error()}
	}
	if err != nil {
		return doubt.PendingNodes{Nodes: q.Nodes, All: isAll}
	}
	if state.Idle {
		g.shared.Store(&sharingQuery{Version: q.Version, Marks: marks})
	}
	return doubt.PendingNodes{Nodes: state.Nodes, All: isAll && !state.Idle}
}

// A lesson is what a region has learned about some nodes, up to an offset of its log. A view of the region before that
// offset lacks it. For later views, the region itself knows what is pending.
type lesson struct {
	region string
	offset uint64
	// nodes are sorted.
	nodes []graph.ID
}

// maxLessons is how many are kept: those of many seconds, which is longer than a view is in use.
const maxLessons = 1000

// noteLessons records which regions have learned something since the last call, in which some nodes were shared.
func (s *sharer) noteLessons(ctx context.Context, index *border.Index, nodes []graph.ID) error {
	wait := map[string]bool{}
	for _, node := range nodes {
		for region := range regionalNames(index, node) {
			wait[region] = false
		}
	}
	answers, err := callEach(ctx, s.g, shared.GetProgress, wait)

	s.mu.Lock()
	defer s.mu.Unlock()
	for _, a := range answers {
		isKnown := func(l lesson) bool { return l.region == a.region && l.offset == a.value.Learned }
		if a.value.Learned != 0 && !slices.ContainsFunc(s.lessons, isKnown) {
			s.lessons = append(s.lessons, lesson{a.region, a.value.Learned, nodes})
		}
	}
	s.lessons = s.lessons[max(0, len(s.lessons)-maxLessons):]
	return err
}

// hasWholeCatalog reports whether an index has all rules and regions. With only some, as just after a start, a leader
// would take back joins that it then has to make again.
func (g *Gateway) hasWholeCatalog(ctx context.Context, index *border.Index, isAwaited bool) bool {
	select {
	case <-g.o.Loaded:
	default:
		if g.o.Loaded != nil && !isAwaited {
			return false
		}
	}
	latest, err := g.Catalog.Latest(ctx)
	return err == nil && index.Catalog().Version() >= latest.Version()
}
