package gateway

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"headwater/gateway/api"
	"headwater/gateway/catalog"
	"headwater/gateway/internal/fanout"
	"headwater/graph"
	"headwater/region/rpc"
)

// A FollowStatus says how the gateway follows one region.
type FollowStatus struct {
	Name string
	// Mark is the region's last known position and revision, and LastContact when the region was last heard of. Err is
	// why it is not followed at present, or nil.
	Mark        graph.Mark
	LastContact time.Time
	Err         error
}

// Followers returns the status of all followed regions, sorted by name. It doesn't ask the regions.
func (g *Gateway) Followers() []FollowStatus {
	g.mu.Lock()
	defer g.mu.Unlock()
	list := make([]FollowStatus, 0, len(g.followers))
	for name, f := range g.followers {
		f.mu.Lock()
		list = append(list, FollowStatus{name, f.lastMark, f.lastContact, f.err})
		f.mu.Unlock()
	}
	slices.SortFunc(list, func(a, b FollowStatus) int { return strings.Compare(a.Name, b.Name) })
	return list
}

// statusTimeout limits how long Status waits for the regions.
const statusTimeout = time.Second

// Status asks all regions for their status, for at most a second. A region that doesn't answer is not healthy, and has
// the position that is known here. Lag is -1 if it is not known.
func (g *Gateway) Status(ctx context.Context) []api.RegionStatus {
	list := []api.RegionStatus{}
	var names []string
	followed := map[string]FollowStatus{}
	for _, r := range g.Followers() {
		names, followed[r.Name] = append(names, r.Name), r
	}
	answers, gaps := fanout.Ask(ctx, g.follower, names, statusTimeout, func(ctx context.Context, f *follower) (api.RegionStatus, error) {
		st, err := f.link.Status(ctx)
		return regionStatus(followed[f.region.Name], &st, f.at.term), err
	})
	for _, a := range answers {
		list = append(list, a.Value)
	}
	for _, gap := range gaps {
		mark := followed[gap.Region].Mark
		list = append(list, api.RegionStatus{Name: gap.Region, Position: mark.Position, Revision: mark.Revision, Lag: -1, Problem: gap.Reason})
	}
	slices.SortFunc(list, func(a, b api.RegionStatus) int { return strings.Compare(a.Name, b.Name) })
	return list
}

// regionStatus combines what the primary of a term has answered with how it is followed.
func regionStatus(r FollowStatus, st *rpc.Status, term uint64) api.RegionStatus {
	status := api.RegionStatus{
		Name: r.Name, Position: r.Mark.Position, Revision: r.Mark.Revision, Settled: st.Settled, Lag: st.Lag,
		Problem: st.Problem, Epoch: dataID{st.Epoch, term}.String(), Sources: &st.Sources,
	}
	if r.Err != nil { // it answers, but is not followed
		status.Problem = r.Err.Error()
	}
	if m, ok := st.Marks[r.Name]; ok {
		status.Position, status.Revision = m.Position, m.Revision
	}

	// The lag includes the gateway's own: names that the region has applied may not be in the border index yet.
	if r.Mark.Position < status.Position {
		status.Lag = -1
		if !r.LastContact.IsZero() {
			status.Lag = max(st.Lag, time.Since(r.LastContact))
		}
	}
	return status
}

// firstUnindexed returns a region of the catalog whose names are not all in the border index, or an empty string.
// Without all it ignores regions that can't be reached at present.
func (g *Gateway) firstUnindexed(all bool) string {
	state, _ := g.Catalog.Now()
	g.mu.Lock()
	defer g.mu.Unlock()
	for r := range state.Regions() {
		f := g.followers[r.Name]
		switch {
		case f == nil && !all && g.catalogApplied: // Options.Connect failed
		case f == nil, !f.IsIndexed() && (all || !f.IsFailing()):
			return r.Name
		}
	}
	return ""
}

// NotReadyReason returns why the gateway should not receive queries yet: it has no current catalog, has left its cluster, or is
// still reading the names of a region that it can reach. It returns an empty string if the gateway is ready.
func (g *Gateway) NotReadyReason() string {
	if reason := g.noCatalogReason(); reason != "" {
		g.wasReady.Store(false)
		return reason
	}
	if _, age := g.Catalog.Now(); isAwaitingChanges(age, time.Since(g.opened)) {
		return "the latest changes of the catalog are being received"
	}
	if region := g.firstUnindexed(false); region != "" {
		return fmt.Sprintf("the names of region %q are being read", region)
	}
	g.wasReady.Store(true)
	return ""
}

// NotServingReason is NotReadyReason for load balancers. Once the gateway has been ready, it ignores names that are read for a new
// rule or region: all gateways do that at the same time, and answer with a gap meanwhile.
func (g *Gateway) NotServingReason() string {
	if reason := g.NotReadyReason(); !g.wasReady.Load() {
		return reason
	}
	return ""
}

// How long a restarted gateway waits for a leader, and for the changes that it has missed. A leader retries a follower
// that was down only every ten seconds. Without a quorum, the saved catalog is better than no answers.
const leaderPatience, catchUpPatience = 5 * time.Second, 30 * time.Second

// isAwaitingChanges reports whether a gateway that has run for some time can expect a newer catalog soon.
func isAwaitingChanges(age catalog.Age, uptime time.Duration) bool {
	return age.CatchingUp && (uptime < leaderPatience || age.Leader != "" && uptime < catchUpPatience)
}

// noCatalogReason returns why the gateway has no catalog to answer with, or an empty string.
func (g *Gateway) noCatalogReason() string {
	if state, age := g.Catalog.Now(); state.Version() == 0 && age.Leader == "" {
		return "the catalog has not been received, and no leader is known"
	}
	if err := g.Catalog.CheckMember(); err != nil {
		return err.Error()
	}
	if g.checkCatalog() != nil {
		return "the catalog is being applied"
	}
	return ""
}

// WaitForRegions waits until the border index is that of the present catalog, and has the names of all its regions.
func (g *Gateway) WaitForRegions(ctx context.Context) error {
	for {
		state, _ := g.Catalog.Now()
		applied := g.BorderIndex().Catalog().Version() >= state.Version()
		region := g.firstUnindexed(true)
		if applied && region == "" {
			return nil
		}
		select {
		case <-time.After(5 * time.Millisecond):
		case <-ctx.Done():
			if region == "" {
				return fmt.Errorf("wait for version %d of the catalog: %w", state.Version(), ctx.Err())
			}
			return fmt.Errorf("wait for the names of region %q: %w", region, ctx.Err())
		}
	}
}
