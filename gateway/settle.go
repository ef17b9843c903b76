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
	"headwater/graph/view"
	"headwater/internal/call"
	"headwater/internal/doubt"
	"headwater/internal/retry"
	"headwater/internal/shared"
)

// maxSettleWait limits one wait for the regions, for a caller without a deadline.
const maxSettleWait = time.Hour

// WaitSettled blocks until all that the regions have acknowledged is settled in each of them, they have learned from
// each other what follows from it, and the gateway has seen the result. It returns a gap for each region for which that
// has failed, or ctx has ended before.
func (g *Gateway) WaitSettled(ctx context.Context) []view.Gap {
	state, _ := g.Catalog.Now()
	_ = g.waitFollowed(ctx, sharingQuery{Version: state.Version()}) // if that fails, so does asking the regions

	// What a region learns may change its tables on the border in turn, so this ends once nobody has learned anything.
	regions, gaps := g.regionNames(), []view.Gap(nil)
	var learned map[string]uint64
	for {
		answers, failed := askRegions(ctx, g, regions, maxSettleWait, settleRegion)
		gaps, regions = append(gaps, failed...), nil
		revisions, now := map[string]uint64{}, map[string]uint64{}
		for _, a := range answers {
			regions, revisions[a.region], now[a.region] = append(regions, a.region), a.value.Revision, a.value.Learned
		}
		if len(regions) == 0 || maps.Equal(now, learned) {
			return gaps
		}
		learned = now

		if err := g.waitShared(ctx, revisions); err != nil {
			for _, region := range regions {
				reason := "has yet to learn from the others: " + err.Error()
				gaps = append(gaps, view.Gap{Region: region, Reason: reason})
			}
			return gaps
		}
	}
}

// settleRegion waits until a region has settled, and its follower has seen that.
func settleRegion(ctx context.Context, f *follower) (p shared.Progress, err error) {
	// A region that freezes leaves the request open, but its heartbeats stop.
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go func() {
		for retry.Sleep(ctx, f.g.o.Lease) {
			if silence := f.Silence(); silence > f.g.o.RegionTimeout {
				cancel(fmt.Errorf("has not been heard from for %s", silence.Round(time.Second)))
			}
		}
	}()

	p, err = shared.WaitSettled.Call(ctx, f.link.Calls, true)
	for err == nil && f.Wait(ctx, p.Revision) != nil { // that gives up after a lease
		err = ctx.Err()
	}
	switch cause := context.Cause(ctx); {
	case err != nil && errors.Is(cause, context.DeadlineExceeded):
		return p, errors.New("has not settled in time")
	case err != nil && cause != nil:
		return p, cause
	}
	return p, err
}

// findPending implements doubt.Backlog.Find. Queries do not wait for a region that is down: its nodes are gaps anyway.
func (f *follower) findPending(ctx context.Context, q doubt.PendingQuery) (doubt.PendingNodes, error) {
	if _, err := f.lastDoubts(); err != nil {
		return doubt.PendingNodes{}, nil
	}
	ctx, cancel := context.WithTimeout(ctx, f.g.o.RegionTimeout)
	defer cancel()
	return shared.Pending.Call(ctx, f.link.Calls, q)
}

// askSharer is the method with which gateways ask the leader how far it has shared.
const askSharer call.Method[sharingQuery, sharingState] = "sharing"

// A sharingQuery asks about the sharing of what a version of the catalog, and some revisions of regions, have.
type sharingQuery struct {
	Version   uint64
	Revisions map[string]uint64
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
	return s
}

var errNoLeader = errors.New("no gateway leads; does a majority of them run?")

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
	url, err := (&forwarder{secure: g.o.TLS != nil}).url(members[i], "")
	if err != nil {
		return sharingState{}, err
	}
	state, err := askSharer.Call(ctx, &call.Client{HTTP: g.o.HTTP, URLs: []string{url}}, q)
	if errors.Is(err, call.ErrUnknown) {
		return sharingState{Idle: true}, nil
	}
	return state, err
}

// waitShared blocks until the leader has shared what some revisions of regions have, by the present catalog.
func (g *Gateway) waitShared(ctx context.Context, revisions map[string]uint64) error {
	state, _ := g.Catalog.Now()
	q := sharingQuery{Version: state.Version(), Revisions: revisions, Wait: true}
	if err := g.waitFollowed(ctx, q); err != nil || !hasBorder(g.BorderIndex()) {
		return err
	}
	for backoff := retry.New(minRetryWait, time.Second); ; {
		_, err := g.askLeader(ctx, q)
		if err == nil || !backoff.Wait(ctx) {
			return err
		}
	}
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
			return fmt.Errorf("wait for version %d of the catalog: %w", q.Version, ctx.Err())
		}
	}
	for region, revision := range q.Revisions {
		for {
			f := g.follower(region)
			if f == nil || f.isFailing() || f.Wait(ctx, revision) == nil {
				break
			}
			if ctx.Err() != nil {
				return fmt.Errorf("wait for the changes of region %q: %w", region, ctx.Err())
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
	for s.g.Catalog.Leads() {
		state := s.lookUp(q.Nodes)
		if state.Idle || !q.Wait {
			return state, nil
		}
		s.mu.Lock()
		p := s.next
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

// lookUp returns which of some nodes on the border have yet to be shared.
func (s *sharer) lookUp(nodes []graph.ID) (state sharingState) {
	now := s.g.sharingBasis()
	s.mu.Lock()
	defer s.mu.Unlock()
	if !now.continues(s.basis) { // the next pass begins with all
		return sharingState{Nodes: nodes}
	}
	if len(s.pending)+len(s.sharing) == 0 {
		return sharingState{Idle: true}
	}

	isPending := func(id graph.ID) bool { return s.pending[id] || s.sharing[id] }
	for _, node := range nodes {
		if slices.ContainsFunc(appendBorderNodes(nil, now.index, node), func(id graph.ID) bool {
			return isPending(id) || slices.ContainsFunc(now.index.Sources(id), isPending)
		}) {
			state.Nodes = append(state.Nodes, node)
		}
	}
	return state
}

// unshared implements doubt.Unshared. It asks the leader only about nodes on the border, and only if something has
// changed since that was last idle.
func (g *Gateway) unshared(ctx context.Context, marks map[string]graph.Mark, nodes []graph.ID) doubt.PendingNodes {
	index := g.BorderIndex()
	if !hasBorder(index) {
		return doubt.PendingNodes{}
	}
	q := sharingQuery{Version: index.Catalog().Version(), Revisions: map[string]uint64{}}
	for region, mark := range marks {
		q.Revisions[region] = mark.Revision
	}
	last := g.shared.Load()
	if last != nil && last.Version == q.Version && maps.Equal(last.Revisions, q.Revisions) {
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
	if err != nil { // without a leader, nothing is shared
		state = sharingState{Nodes: q.Nodes}
	}
	if state.Idle {
		g.shared.Store(&sharingQuery{Version: q.Version, Revisions: q.Revisions})
	}
	return doubt.PendingNodes{Nodes: state.Nodes, All: isAll && !state.Idle}
}
