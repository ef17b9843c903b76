package sharing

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
func (s *Sharer) CallHandler() http.Handler {
	calls := &call.Server{}
	askSharer.Handle(calls, s.answer)
	askJoinsJobs.Handle(calls, func(context.Context, bool) (bool, error) { return true, nil })
	return calls
}

var errNoLeader = errors.New("the gateways have no leader; check that a majority of them are running")

// askLeader asks the sharer of the gateway that leads. One of an older release counts as having shared all.
func (s *Sharer) askLeader(ctx context.Context, q sharingQuery) (sharingState, error) {
	if s.Catalog.Leads() {
		return s.answer(ctx, q)
	}
	_, age := s.Catalog.Now()
	members := s.Catalog.Members()
	i := slices.IndexFunc(members, func(p catalog.Peer) bool { return p.Name == age.Leader && p.URL != "" })
	if i < 0 {
		return sharingState{}, errNoLeader
	}
	state, err := askGateway(ctx, s, members[i], askSharer, q)
	if errors.Is(err, call.ErrUnknown) {
		return sharingState{Idle: true}, nil
	}
	return state, err
}

// askGateway calls a method of another gateway.
func askGateway[Q, A any](ctx context.Context, s *Sharer, p catalog.Peer, m call.Method[Q, A], q Q) (a A, _ error) {
	client, err := s.Peer(p)
	if err != nil {
		return a, err
	}
	return m.Call(ctx, client, q)
}

// hasBorder reports whether regions have anything to learn from each other.
func hasBorder(index *border.Index) bool {
	for range index.Members() {
		return true
	}
	return index.Len() > 0
}

// WaitForCatalog blocks until the gateway has applied the present catalog.
func (s *Sharer) WaitForCatalog(ctx context.Context) error {
	state, _ := s.Catalog.Now()
	return s.waitFollowed(ctx, sharingQuery{Version: state.Version()})
}

// waitFollowed blocks until the gateway has applied the catalog of a query, and seen its revisions. It does not wait
// for a region that it can't reach: the sharer postpones all that needs that one.
func (s *Sharer) waitFollowed(ctx context.Context, q sharingQuery) error {
	const poll = 5 * time.Millisecond
	for !s.HasApplied(q.Version) {
		if !retry.Sleep(ctx, poll) {
			return fmt.Errorf("version %d of the catalog has not been applied in time", q.Version)
		}
	}
	for region, mark := range q.Marks {
		for {
			f := s.Region(region)
			if f == nil || f.IsFailing() || f.Wait(ctx, mark.Revision) == nil {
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
func (s *Sharer) answer(ctx context.Context, q sharingQuery) (sharingState, error) {
	if err := s.waitFollowed(ctx, q); err != nil {
		return sharingState{}, err
	}
	if q.Wait {
		s.waitLinked(ctx)
	}
	for s.Catalog.Leads() {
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
func (s *Sharer) lookUp(q sharingQuery) (state sharingState) {
	now := s.Basis()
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
		return isPending(id) || slices.ContainsFunc(now.Index.Sources(id), isPending) ||
			slices.ContainsFunc(missed, func(l lesson) bool {
				_, has := slices.BinarySearchFunc(l.nodes, id, graph.ID.Compare)
				return has
			})
	}
	for _, node := range q.Nodes {
		if slices.ContainsFunc(AppendBorderNodes(nil, now.Index, node), isUnshared) {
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

// Unshared implements doubt.Unshared. It asks the leader only about nodes on the border, and only if something has
// changed since that was last idle.
func (s *Sharer) Unshared(ctx context.Context, marks map[string]graph.Mark, nodes []graph.ID) doubt.PendingNodes {
	index := s.BorderIndex()
	if !hasBorder(index) {
		return doubt.PendingNodes{}
	}
	q := sharingQuery{Version: index.Catalog().Version(), Marks: marks}
	if q.follows(s.idle.Load()) {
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

	ctx, cancel := context.WithTimeout(ctx, s.Lease)
	defer cancel()
	state, err := s.askLeader(ctx, q)
	if errors.Is(err, errNoLeader) {
		return doubt.PendingNodes{Nodes: q.Nodes, All: isAll, Stalled: err.Error()}
	}
	if err != nil {
		return doubt.PendingNodes{Nodes: q.Nodes, All: isAll}
	}
	if state.Idle {
		s.idle.Store(&sharingQuery{Version: q.Version, Marks: marks})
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
func (s *Sharer) noteLessons(ctx context.Context, index *border.Index, nodes []graph.ID) error {
	wait := map[string]bool{}
	for _, node := range nodes {
		for region := range regionalNames(index, node) {
			wait[region] = false
		}
	}
	answers, err := CallEach(ctx, s, shared.GetProgress, wait)

	s.mu.Lock()
	defer s.mu.Unlock()
	for _, a := range answers {
		isKnown := func(l lesson) bool { return l.region == a.Region && l.offset == a.Value.Learned }
		if a.Value.Learned != 0 && !slices.ContainsFunc(s.lessons, isKnown) {
			s.lessons = append(s.lessons, lesson{a.Region, a.Value.Learned, nodes})
		}
	}
	s.lessons = s.lessons[max(0, len(s.lessons)-maxLessons):]
	return err
}

// hasWholeCatalog reports whether an index has all rules and regions. With only some, as just after a start, a leader
// would take back joins that it then has to make again.
func (s *Sharer) hasWholeCatalog(ctx context.Context, index *border.Index, isAwaited bool) bool {
	select {
	case <-s.Loaded:
	default:
		if s.Loaded != nil && !isAwaited {
			return false
		}
	}
	latest, err := s.Catalog.Latest(ctx)
	return err == nil && index.Catalog().Version() >= latest.Version()
}

// WaitShared blocks until the leader has shared what some revisions of regions have, by the present catalog.
func (s *Sharer) WaitShared(ctx context.Context, marks map[string]graph.Mark) error {
	state, _ := s.Catalog.Now()
	q := sharingQuery{Version: state.Version(), Marks: marks, Wait: true}
	if err := s.waitFollowed(ctx, q); err != nil {
		return err
	}
	cause := errors.New("the gateway that leads has not shared it in time")
	for backoff := retry.New(50*time.Millisecond, time.Second); ; {
		_, err := s.askLeader(ctx, q)
		if err == nil || !hasBorder(s.BorderIndex()) { // regions that share nothing need no leader
			return nil
		}
		if ctx.Err() == nil {
			cause = err
		}
		if !backoff.Wait(ctx) {
			return cause
		}
	}
}
