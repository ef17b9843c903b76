// Package switchboard directs the requests to one copy of a region while that copy changes between primary and standby.
// The HTTP server outlives the roles, so a change closes no connection. During a handover, the requests of clients wait
// until there is a primary again.
package switchboard

import (
	"context"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"headwater/internal/retry"
)

// A Kind is a kind of request.
type Kind int

const (
	// Local requests are about this copy, such as probes. They are never held or relayed.
	Local Kind = iota
	// Client requests are for the primary.
	Client
	// Stream requests are Client requests that may never end, so nothing waits for them.
	Stream
)

const (
	// pollInterval is how often anything that waits looks again.
	pollInterval = 10 * time.Millisecond
	// A Board that stops goes on until no client has called for quietTime, but at most for maxLinger.
	quietTime = 500 * time.Millisecond
	maxLinger = 2 * time.Second
)

// A Board passes each request to the current Role. It is safe for concurrent use.
type Board struct {
	kindOf func(*http.Request) Kind
	idle   http.Handler
	// streams ends when the Board has stopped.
	streams    context.Context
	endStreams context.CancelFunc
	holdUntil  atomic.Pointer[time.Time]
	stopping   atomic.Bool

	mu         sync.Mutex // guards the fields below, and those of all roles
	role       *Role
	lastClient time.Time
}

// A Role is the time that a copy spends as the primary or as a standby.
type Role struct {
	board *Board
	// ctx ends when the role has retired.
	ctx    context.Context
	cancel context.CancelFunc

	// handler is nil once the role retires.
	handler http.Handler
	relay   func() http.Handler
	// open is set while handler can serve clients.
	open bool
	// inFlight counts the requests that handler serves, by kind. Relayed ones use nothing of the role, and outlive it.
	inFlight [Stream + 1]int
}

// New returns a Board. idle answers while it has no role.
func New(kindOf func(*http.Request) Kind, idle http.Handler) *Board {
	b := &Board{kindOf: kindOf, idle: idle}
	b.streams, b.endStreams = context.WithCancel(context.Background())
	b.Begin(nil)
	return b
}

// Begin replaces the current role.
func (b *Board) Begin(handler http.Handler) *Role {
	r := &Role{board: b, handler: handler}
	r.ctx, r.cancel = context.WithCancel(context.Background())
	b.locked(func() { b.role = r })
	return r
}

// Hold makes clients wait during the next d, unless a role is open or relays them. It takes no lock.
func (b *Board) Hold(d time.Duration) { b.holdUntil.Store(new(time.Now().Add(d))) }

// Holding reports whether a client would have to wait now.
func (b *Board) Holding() (holding bool) {
	b.locked(func() { holding = b.role.relayHandler() == nil && b.mustWait() })
	return holding
}

// mustWait reports whether a client that can't be relayed has to wait. b.mu is held.
func (b *Board) mustWait() bool {
	until := b.holdUntil.Load()
	return !b.role.open && until != nil && time.Now().Before(*until)
}

// Stop asks clients to close their connections, gives the busy ones a moment to do so, and ends all streams. Otherwise
// the server might close a connection on which a request is just being sent.
func (b *Board) Stop() {
	b.stopping.Store(true)
	ctx, cancel := context.WithTimeout(context.Background(), maxLinger)
	defer cancel()
	_ = b.await(ctx, func() bool { return time.Since(b.lastClient) >= quietTime }) // some clients never leave
	b.endStreams()
}

// ServeHTTP implements http.Handler.
func (b *Board) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	kind := b.kindOf(req)
	ctx, cancel := context.WithCancel(req.Context())
	defer cancel()
	if kind == Stream {
		defer context.AfterFunc(b.streams, cancel)()
	}

	var handler http.Handler
	var role *Role
	if err := b.await(ctx, func() bool {
		handler, role = b.choose(kind)
		return handler != nil
	}); err != nil {
		handler = b.idle
	}
	if role != nil {
		defer b.locked(func() { role.inFlight[kind]-- })
		defer context.AfterFunc(role.ctx, cancel)()
	}
	if kind != Local && b.stopping.Load() {
		w.Header().Set("Connection", "close")
	}
	handler.ServeHTTP(w, req.WithContext(ctx))
}

// choose returns the handler for a request, or nil if it has to wait, and the role that counts it. b.mu is held.
func (b *Board) choose(kind Kind) (http.Handler, *Role) {
	r := b.role
	if kind != Local {
		b.lastClient = time.Now()
		if relay := r.relayHandler(); relay != nil || b.mustWait() {
			return relay, nil
		}
	}
	if r.handler == nil {
		return b.idle, nil
	}
	r.inFlight[kind]++
	return r.handler, r
}

func (b *Board) locked(f func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	f()
}

// await blocks until a condition holds or ctx ends. It checks the condition under b.mu.
func (b *Board) await(ctx context.Context, condition func() bool) error {
	for holds := false; ; {
		b.locked(func() { holds = condition() })
		if holds {
			return nil
		}
		if !retry.Sleep(ctx, pollInterval) {
			return ctx.Err()
		}
	}
}

// Open lets waiting clients through to the role's handler.
func (r *Role) Open() { r.board.locked(func() { r.open = r.handler != nil }) }

// Drain undoes Open, and waits for the Client requests in flight. Call Board.Hold first, so that no more arrive.
func (r *Role) Drain(ctx context.Context) error {
	r.board.locked(func() { r.open = false })
	return r.board.await(ctx, func() bool { return r.inFlight[Client] == 0 })
}

// Relay sends clients to the handler that find returns, unless that is nil, until the next role begins. find must not
// block.
func (r *Role) Relay(find func() http.Handler) { r.board.locked(func() { r.relay = find }) }

func (r *Role) relayHandler() http.Handler {
	if r.relay == nil {
		return nil
	}
	return r.relay()
}

// Retire stops passing requests to the role's handler, and waits for those in flight. It cancels them when ctx ends.
func (r *Role) Retire(ctx context.Context) error {
	defer r.cancel()
	r.board.locked(func() { r.handler, r.open = nil, false })
	return r.board.await(ctx, func() bool { return r.inFlight == [Stream + 1]int{} })
}
