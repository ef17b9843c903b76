package gateway

import (
	"context"
	"slices"
	"sync"

	"headwater/graph/view"
	"headwater/internal/cluster/readindex"
)

// ReadIndex returns what proves that cached answers are current.
func (g *Gateway) ReadIndex() readindex.Source { return readIndexes{g} }

type readIndexes struct{ gateway *Gateway }

// Position implements readindex.Source.
func (all readIndexes) Position() readindex.Position {
	return readindex.Position(all.gateway.refreshClock.Load())
}

// Begin implements readindex.Source.
func (all readIndexes) Begin() readindex.Check { return &indexCheck{gateway: all.gateway} }

// An indexCheck has the rounds that one query has joined.
type indexCheck struct {
	gateway *Gateway

	mu     sync.Mutex // guards joined
	joined []joinedRound
}

type joinedRound struct {
	follower *follower
	*indexRound
}

// await returns a round that has succeeded for each of some regions.
func (c *indexCheck) await(ctx context.Context, regions []string) ([]joinedRound, bool) {
	rounds := make([]joinedRound, len(regions))
	for i, name := range regions {
		if rounds[i] = c.join(name); rounds[i].indexRound == nil {
			return nil, false
		}
	}
	for _, r := range rounds {
		select {
		case <-r.done:
		case <-ctx.Done():
			return nil, false
		}
		if !r.answered {
			return nil, false
		}
	}
	return rounds, true
}

// join returns the query's round for a region. It has none if the region can't be asked.
func (c *indexCheck) join(region string) joinedRound {
	f := c.gateway.follower(region)
	if f == nil {
		return joinedRound{}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if i := slices.IndexFunc(c.joined, func(r joinedRound) bool { return r.follower == f }); i >= 0 {
		return c.joined[i]
	}
	r := joinedRound{follower: f}
	if f.Missing() == "" {
		r.indexRound = f.readIndex.join()
	}
	c.joined = append(c.joined, r)
	return r
}

// Unrefreshed implements readindex.Check. It asks only the regions that were read.
func (c *indexCheck) Unrefreshed(ctx context.Context, since readindex.Position,
	reads *view.ReadSet) (readindex.Position, bool) {
	regions := make([]string, 0, len(reads.Regions))
	for _, r := range reads.Regions {
		if r.Name != "" { // not the border index
			regions = append(regions, r.Name)
		}
	}
	rounds, ok := c.await(ctx, regions)
	if !ok || reads.Source == nil { // then it is not known what was read
		return 0, false
	}
	now := c.gateway.ReadIndex().Position()
	for _, r := range rounds {
		if !r.follower.readIndex.unrefreshedSince(since, reads.Nodes) {
			return 0, false
		}
	}
	return now, true
}

// Usage implements readindex.Check.
func (c *indexCheck) Usage(ctx context.Context) (sum readindex.Usage, _ bool) {
	rounds, ok := c.await(ctx, c.gateway.regionNames())
	for _, r := range rounds {
		sum.Version, sum.HasLogs = sum.Version+r.state.Usage.Version, sum.HasLogs || r.state.Usage.HasLogs
	}
	return sum, ok
}

// CatchUp implements readindex.Check.
func (c *indexCheck) CatchUp(ctx context.Context) bool {
	rounds, ok := c.await(ctx, c.gateway.regionNames())
	lags := func(r joinedRound) bool { return r.follower.Wait(ctx, r.state.Revision) != nil }
	return ok && !slices.ContainsFunc(rounds, lags)
}
