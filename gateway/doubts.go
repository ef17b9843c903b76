package gateway

import (
	"context"
	"sync"
	"time"

	"headwater/gateway/federation"
	"headwater/gateway/internal/fanout"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/doubt"
)

// doubtsAge is how long the doubts of a region count while its graph does not change. A scan may change nothing else, and sources
// fail without a trace in the graph.
const doubtsAge = time.Second

// Under steady intake a region's position moves all the time, and its doubts hardly ever do unless its graph changes. After
// steadyRequests in a row without news, the region is asked only every steadyInterval for that reason, and queries do not wait.
const steadyRequests, steadyInterval = 20, 250 * time.Millisecond

// regionDoubts is a copy of what a region knows to lack, so that a query mostly needs no request for it.
type regionDoubts struct {
	mu    sync.Mutex // guards the fields below
	known *doubt.Knowledge
	// err is why the last request failed. It was sent at asked, when the region was known to be at mark.
	err   error
	asked time.Time
	mark  graph.Mark
	// answered is the revision for which known was asked, and unchanged counts the requests without news.
	answered  uint64
	unchanged int
	// pending is closed when the request in flight has ended. It is nil if there is none.
	pending chan struct{}
}

// Doubts returns what all regions know to lack: a file in one may mention the tables of another. Of a region that does not respond,
// the last copy counts.
func (g *Gateway) Doubts(ctx context.Context) *doubt.Knowledge {
	state, _ := g.Catalog.Now()
	var names []string
	var followers []*follower
	for r := range state.Regions() {
		names, followers = append(names, r.Name), append(followers, g.follower(r.Name))
	}

	// A request that is in flight may have been sent before the last change, so a second one may have to follow it.
	began := time.Now()
	for range 2 {
		var requests []<-chan struct{}
		for _, f := range followers {
			if pending := f.refreshDoubts(began); pending != nil {
				requests = append(requests, pending)
			}
		}
		for _, pending := range requests {
			select {
			case <-pending:
			case <-ctx.Done():
			}
		}
	}

	all := make([]*doubt.Knowledge, len(names))
	for i, name := range names {
		var err error
		if all[i], err = followers[i].lastDoubts(); all[i] == nil {
			all[i] = &doubt.Knowledge{Always: []doubt.Doubt{doubt.OfGap(view.Gap{Region: name, Reason: federation.GapReason(err)})}}
		}
	}
	k := doubt.Join(all...)
	k.Unshared, k.Unruled, k.Alike = g.sharer.Unshared, g.unruled().regions, g.alike.of(k, g.BorderIndex())
	g.accepted.AddTo(k, state)
	return k
}

// refreshDoubts asks the region unless the copy is current, or was asked for after a time. It returns what to wait for, or nil. f
// may be nil.
func (f *follower) refreshDoubts(since time.Time) <-chan struct{} {
	if f == nil || f.link.Doubts == nil {
		return nil
	}
	f.mu.Lock()
	mark := f.lastMark
	f.mu.Unlock()
	d := &f.doubts
	d.mu.Lock()
	defer d.mu.Unlock()
	age := time.Since(d.asked)
	if age > doubtsAge {
		d.unchanged = 0
	}
	steady := d.unchanged >= steadyRequests && mark.Revision == d.answered
	moved := d.err == nil && mark.Position > d.mark.Position && (!steady || age > steadyInterval)
	if d.pending == nil && d.asked.Before(since) && (age > doubtsAge || moved) {
		d.pending, d.asked, d.mark = make(chan struct{}), time.Now(), mark
		go f.askDoubts(d.known) // it ends with the timeout of regions
	}
	if d.err != nil || steady { // queries do not wait for a region that is down either
		return nil
	}
	return d.pending
}

// expire makes the next query wait for a new copy.
func (d *regionDoubts) expire() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.asked = time.Time{}
}

func (f *follower) askDoubts(last *doubt.Knowledge) {
	ctx, cancel := context.WithTimeout(context.Background(), f.g.o.RegionTimeout)
	defer cancel()
	known, err := f.link.Doubts(ctx, last)
	if err == nil {
		known = doubt.Join(known) // a copy, whose backlogs can be changed
		for i := range known.Backlogs {
			known.Backlogs[i].Find = f.findPending
		}
	}
	d := &f.doubts
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.err = err; err == nil {
		d.unchanged++
		if known.Stamp() != last.Stamp() && d.answered == d.mark.Revision {
			d.unchanged = 0
		}
		d.known, d.answered = known, d.mark.Revision
	}
	close(d.pending)
	d.pending = nil
}

// lastDoubts returns the copy, or why there is none. f may be nil.
func (f *follower) lastDoubts() (*doubt.Knowledge, error) {
	switch {
	case f == nil:
		return nil, fanout.ErrNotFollowed
	case f.link.Doubts == nil:
		return &doubt.Knowledge{}, nil
	}
	f.doubts.mu.Lock()
	defer f.doubts.mu.Unlock()
	if f.doubts.known == nil && f.doubts.err == nil {
		return nil, context.DeadlineExceeded
	}
	return f.doubts.known, f.doubts.err
}
