package gateway

import (
	"context"
	"slices"
	"sync"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/cluster/readindex"
	"headwater/internal/cluster/touched"
	"headwater/region/bus"
)

const (
	// roundPatience is how long a round waits for the one before. With a distant region, rounds overlap.
	roundPatience = 10 * time.Millisecond
	// maxRefreshed is the changeTracker.limit for refreshes. An answer from before these reads its values again.
	maxRefreshed = 1 << 16
)

// A readIndex asks one region for its state, in rounds. A query joins a round that has not been sent yet, so the state
// is never older than the query.
type readIndex struct {
	// refreshed has the sequence numbers of cursors in place of revisions.
	refreshed changeTracker

	mu         sync.Mutex // guards the fields below
	next, last *indexRound
	cursor     touched.Cursor
	// retryAt is when a region that has failed to answer is asked again. It may be of a release without the method.
	retryAt time.Time
}

// An indexRound is one request. state is set before done is closed, and is nil if the request has failed.
type indexRound struct {
	done  chan struct{}
	state *readindex.State
}

// joinRound returns the next round of the follower's readIndex, or nil if asking is of no use.
func (f *follower) joinRound() *indexRound {
	if f.Missing() != "" {
		return nil
	}
	x := &f.readIndex
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.next == nil && !time.Now().Before(x.retryAt) {
		x.next = &indexRound{done: make(chan struct{})}
		go f.runRound(x.next, x.last) // it ends within a lease
	}
	return x.next
}

// runRound sends a round after an earlier one, which may be nil.
func (f *follower) runRound(r, earlier *indexRound) {
	defer close(r.done)
	if earlier != nil {
		select {
		case <-earlier.done:
		case <-time.After(roundPatience):
		}
	}
	x := &f.readIndex
	x.mu.Lock()
	after := x.cursor
	x.next, x.last = nil, r
	x.mu.Unlock()

	ctx, cancel := context.WithTimeout(context.Background(), f.g.o.Lease)
	defer cancel()
	state, err := readindex.Ask(ctx, f.link.Calls, after)
	x.mu.Lock()
	defer x.mu.Unlock()
	if err != nil {
		x.retryAt = time.Now().Add(f.g.o.Lease)
		return
	}
	x.learn(after, &state)
	r.state = &state
}

// learn adds the answer to a question. Answers may arrive in any order. x.mu is held.
func (x *readIndex) learn(after touched.Cursor, s *readindex.State) {
	isNews := s.Cursor.Epoch != x.cursor.Epoch || s.Cursor.Sequence > x.cursor.Sequence
	continues := s.Complete && after.Epoch == x.cursor.Epoch
	if isNews && !continues {
		x.refreshed.beginGeneration(s.Cursor.Sequence, true)
	}
	entry := bus.Entry{Heartbeat: true, Mark: graph.Mark{Revision: s.Cursor.Sequence}, Touched: s.Refreshed}
	x.refreshed.observe(&entry, isNews && continues)
	if isNews {
		x.cursor = s.Cursor
	}
}

// position returns up to where refreshes have been learned.
func (x *readIndex) position(region string) view.RegionRead {
	x.mu.Lock()
	defer x.mu.Unlock()
	return view.RegionRead{Name: region, Generation: x.refreshed.Generation(), Revision: x.cursor.Sequence}
}

// ReadIndex returns what proves that cached answers are current.
func (g *Gateway) ReadIndex() readindex.Source { return readIndexes{g} }

type readIndexes struct{ gateway *Gateway }

// Position implements readindex.Source.
func (all readIndexes) Position() readindex.Position {
	regions := all.gateway.federationRegions()
	p := make(readindex.Position, 0, len(regions))
	for _, r := range regions {
		if f := all.gateway.follower(r.Name); f != nil {
			p = append(p, f.readIndex.position(r.Name))
		}
	}
	return p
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
		if r.state == nil {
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
	r := joinedRound{f, f.joinRound()}
	c.joined = append(c.joined, r)
	return r
}

// Unrefreshed implements readindex.Check. It asks only the regions that were read.
func (c *indexCheck) Unrefreshed(ctx context.Context, since readindex.Position,
	reads *view.ReadSet) (readindex.Position, bool) {
	var regions []string
	for _, r := range reads.Regions {
		if r.Name != "" { // not the border index
			regions = append(regions, r.Name)
		}
	}
	rounds, ok := c.await(ctx, regions)
	if !ok || reads.Source == nil { // then it is not known what was read
		return nil, false
	}
	now := make(readindex.Position, len(regions))
	for i, name := range regions {
		x := &rounds[i].follower.readIndex
		now[i] = x.position(name)
		at := slices.IndexFunc(since, func(r view.RegionRead) bool { return r.Name == name })
		if at < 0 || !x.refreshed.UnchangedSince(since[at].Generation, since[at].Revision, reads.Nodes) {
			return nil, false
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
