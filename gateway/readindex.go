package gateway

import (
	"context"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"headwater/gateway/internal/nodechanges"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/readindex"
	"headwater/internal/cluster/touched"
	"headwater/internal/retry"
)

const (
	// roundPatience is how long a round waits for the one before. With a distant region, rounds overlap.
	roundPatience = 10 * time.Millisecond
	// maxRounds is how many rounds can be in flight.
	maxRounds = 128
	// maxRefreshed is the limit for refreshes. An answer from before these reads its values again.
	maxRefreshed = 1 << 16
)

// A readIndex asks one region for its state, in rounds.
//
//  1. A query joins a round that has not been sent yet, so the state is never older than the query.
//  2. Every round ends, at the latest after a lease without an answer.
//  3. The clock advances only while mu is held. So whoever reads the clock and then takes mu finds all refreshes up to
//     that position.
type readIndex struct {
	// clock has the readindex.Position. All regions of a gateway share it.
	clock *atomic.Uint64
	// wanted has a value if next has to be sent.
	wanted chan struct{}

	mu   sync.Mutex // guards the fields below
	next *indexRound
	// paused is set while the region is not asked, because it has failed to answer or is no longer followed.
	paused bool
	cursor touched.Cursor
	// refreshed has positions in place of revisions. It is complete only once a round has succeeded.
	refreshed nodechanges.Log
}

// An indexRound is one question. state and answered are set before done is closed.
type indexRound struct {
	done     chan struct{}
	after    touched.Cursor
	state    readindex.State
	answered bool
}

func newReadIndex(clock *atomic.Uint64) *readIndex {
	return &readIndex{clock: clock, wanted: make(chan struct{}, 1)}
}

// join returns the next round, or nil if asking is of no use.
func (x *readIndex) join() *indexRound {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.next == nil && !x.paused {
		x.next = &indexRound{done: make(chan struct{})}
		x.wanted <- struct{}{}
	}
	return x.next
}

// take returns the next round, which no query can join afterwards. The caller has received from wanted.
func (x *readIndex) take() *indexRound {
	x.mu.Lock()
	defer x.mu.Unlock()
	r := x.next
	r.after, x.next = x.cursor, nil
	return r
}

// setPaused stops or resumes rounds. One that has not been sent fails.
func (x *readIndex) setPaused(paused bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.paused = paused
	if x.next != nil {
		<-x.wanted
		close(x.next.done)
		x.next = nil
	}
}

// run sends rounds until ctx ends. It connects to the region when the first one is wanted.
func (x *readIndex) run(ctx context.Context, region *call.Client, lease time.Duration) {
	defer x.setPaused(true)
	for {
		select {
		case <-x.wanted:
		case <-ctx.Done():
			return
		}
		if x.converse(ctx, region, lease, x.take()) {
			continue
		}

		// The region is down, or of a release without the method.
		x.setPaused(true)
		if !retry.Sleep(ctx, lease) {
			return
		}
		x.setPaused(false)
	}
}

type indexStream = call.Stream[touched.Cursor, readindex.State]

// converse opens a stream, and sends a round and all later ones until that fails. It reports whether any was answered.
func (x *readIndex) converse(ctx context.Context, region *call.Client, lease time.Duration, r *indexRound) bool {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	timeout := time.AfterFunc(lease, cancel)
	defer timeout.Stop()
	stream, err := readindex.Method.Open(ctx, region)
	if err != nil {
		close(r.done)
		return false
	}

	// The region answers in order. After an error, this fails the rounds that the sender still has.
	inFlight, anyAnswered := make(chan *indexRound, maxRounds), false
	go x.send(ctx, stream, r, inFlight)
	for r := range inFlight {
		timeout.Reset(lease)
		if err == nil {
			r.state, err = stream.Receive()
		}
		timeout.Stop()
		if err == nil {
			x.learn(r.after, &r.state)
			r.answered, anyAnswered = true, true
		} else {
			cancel()
		}
		close(r.done)
	}
	return anyAnswered
}

// send sends a round and all later ones, until that fails or ctx ends. It closes inFlight.
func (x *readIndex) send(ctx context.Context, stream *indexStream, r *indexRound, inFlight chan<- *indexRound) {
	defer close(inFlight)
	patience := time.NewTimer(roundPatience)
	defer patience.Stop()
	for {
		inFlight <- r
		if stream.Send(r.after) != nil {
			return
		}
		patience.Reset(roundPatience)
		select {
		case <-r.done:
		case <-patience.C:
		}
		select {
		case <-x.wanted:
			runtime.Gosched() // queries that are ready to run can still join
			r = x.take()
		case <-ctx.Done():
			return
		}
	}
}

// learn adds the answer to a question. Answers may arrive in any order.
func (x *readIndex) learn(after touched.Cursor, s *readindex.State) {
	x.mu.Lock()
	defer x.mu.Unlock()
	switch {
	case s.Cursor.Epoch == x.cursor.Epoch && s.Cursor.Sequence <= x.cursor.Sequence:
		return
	case s.Complete && after.Epoch == x.cursor.Epoch:
		x.refreshed.Add(x.clock.Add(1), s.Refreshed)
	default:
		x.refreshed = nodechanges.New(x.clock.Add(1), maxRefreshed)
	}
	x.cursor = s.Cursor
}

// unrefreshedSince reports whether it is known that none of some nodes was refreshed after a position.
func (x *readIndex) unrefreshedSince(since readindex.Position, nodes []uint64) bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.refreshed.UnchangedSince(uint64(since), nodes)
}
