package nebula

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"headwater/graph"
)

// A pool runs statements on a limited number of sessions, which it spreads over the graphds that answer. It is safe for
// concurrent use. A statement may be executed twice, and one that timed out may still be executed later, so all
// statements must be idempotent.
//
// Opening a session and choosing its space need metad; nothing else does. So sessions are kept as long as they work, and no
// statement waits for a new one while another is idle.
type pool struct {
	opts  *Options
	hosts []*host
	slots chan struct{} // one slot for each running statement
	// anchors has a vertex in each partition of the space. ensureSchema sets it.
	anchors []string
	// unwantedModel is set by ensureSchema if the space has tags or edges for users despite Options.NoModel.
	unwantedModel bool
	sent          atomic.Uint64
	// failures counts the statements that have failed, even if they succeeded when they were repeated. Those that the caller
	// has given up do not count.
	failures atomic.Uint64
	// spaceExists is set once a session has chosen the space.
	spaceExists atomic.Bool
	outage      outage
	// sessionOpened has a value if a session has been opened since it was last read.
	sessionOpened chan struct{}

	stopMonitors context.CancelFunc
	monitors     sync.WaitGroup

	mu          sync.Mutex    // guards the fields below, and those of the hosts
	opening     *opening      // nil unless a session is being opened
	released    chan struct{} // closed and replaced when a session becomes idle or ends
	lostWriteAt time.Time     // see lastLostWrite
	// connected is set with the first session. Until then a host that is down is the error of get, and is not logged as well.
	connected bool
	closed    bool
}

// An opening is an attempt to open a session. err is valid once done is closed.
type opening struct {
	done chan struct{}
	err  error
}

// errClosed is returned when a statement is run after close.
var errClosed = errors.New("the connection pool to NebulaGraph is closed")

// newPool returns a pool without sessions, which the caller must close.
func newPool(o *Options) *pool {
	ctx, stop := context.WithCancel(context.Background())
	p := &pool{opts: o, slots: make(chan struct{}, o.Sessions), released: make(chan struct{}), stopMonitors: stop}
	p.sessionOpened = make(chan struct{}, 1)
	for _, address := range o.Addresses {
		p.hosts = append(p.hosts, &host{address: address, wake: make(chan struct{}, 1), calls: map[*call]struct{}{}})
	}
	for _, h := range p.hosts {
		p.monitors.Go(func() { p.monitor(ctx, h) })
	}
	return p
}

// dial returns a pool with one open session, so that errors of the address and the password show early.
func dial(ctx context.Context, o *Options) (*pool, error) {
	o.defaults()
	if err := o.Validate(); err != nil {
		return nil, err
	}
	p := newPool(o)
	s, _, end, err := p.get(ctx)
	if err != nil {
		p.close()
		// A later reset gets no such hint: once a graphd has answered, it more likely means that one was killed.
		if o.TLS == nil && errors.Is(err, syscall.ECONNRESET) {
			err = fmt.Errorf("%w (if graphd has TLS, set --store-tls)", err)
		}
		return nil, err
	}
	end()
	p.put(s)
	return p, nil
}

// get returns an idle session, and begins a call to its host; see beginCall. If the preferred host has none, get has one opened,
// and takes whichever is idle first.
func (p *pool) get(ctx context.Context) (_ *session, call context.Context, end func(), _ error) {
	for {
		p.mu.Lock()
		if p.closed {
			p.mu.Unlock()
			return nil, nil, nil, errClosed
		}
		hosts := p.ranked()
		if len(hosts[0].idle) == 0 && p.opening == nil {
			p.opening = &opening{done: make(chan struct{})}
			go p.open(p.opening, hosts)
		}
		for _, h := range hosts {
			if n := len(h.idle); n > 0 {
				s := h.idle[n-1]
				h.idle = h.idle[:n-1]
				call, end = p.beginCall(ctx, h)
				p.mu.Unlock()
				return s, call, end, nil
			}
		}
		attempt, released := p.opening, p.released
		p.mu.Unlock()

		select {
		case <-released:
		case <-attempt.done:
			if attempt.err == nil {
				continue
			}
			if !p.hasSessions() {
				return nil, nil, nil, attempt.err
			}
			// Without metad, the sessions that are in use have to do.
			select {
			case <-released:
			case <-ctx.Done():
			}
		case <-ctx.Done():
		}
		if ctx.Err() != nil {
			return nil, nil, nil, timeoutError(ctx, "open a session with NebulaGraph")
		}
	}
}

// hasSessions reports whether any session is idle or in use.
func (p *pool) hasSessions() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.ContainsFunc(p.hosts, func(h *host) bool { return len(h.sessions) > len(h.lost) })
}

// wakeWaiting lets the callers of get look again. The caller must hold pool.mu.
func (p *pool) wakeWaiting() {
	close(p.released)
	p.released = make(chan struct{})
}

// open tries hosts in turn to open a session, which becomes idle. It goes on if no caller waits any more: graphd may have created
// the session by then, and would keep it for hours.
func (p *pool) open(attempt *opening, hosts []*host) {
	defer close(attempt.done)
	var s *session
	var errs []error
	for _, h := range hosts {
		var err error
		s, err = p.openAt(h)
		errs = append(errs, err)
		if !errors.Is(err, graph.ErrUnavailable) {
			break
		}
	}
	if s == nil {
		attempt.err = fmt.Errorf("open a session with NebulaGraph: %w", errors.Join(errs...))
	} else {
		p.put(s)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.opening = nil
}

// openAt opens a session with one host, in the space if that is known to exist.
func (p *pool) openAt(h *host) (*session, error) {
	p.mu.Lock()
	ctx, end := p.beginCall(context.Background(), h)
	p.mu.Unlock()
	defer end()
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	s, err := connect(ctx, h.address, p.opts)
	if err != nil {
		h.suspect()
		return nil, err
	}
	s.host = h
	p.mu.Lock()
	h.sessions, h.down, p.connected = append(h.sessions, s.id), false, true
	p.mu.Unlock()
	signal(p.sessionOpened)
	if !p.spaceExists.Load() {
		return s, nil
	}

	// If graphd refuses, the first statement that needs the space tries again, and reports why.
	err = p.useSpace(ctx, s)
	if _, cut := errors.AsType[*transportError](err); cut {
		p.discard(ctx, s, err)
		return nil, err
	}
	return s, nil
}

// put returns a session to the pool.
func (p *pool) put(s *session) {
	p.mu.Lock()
	h := s.host
	keep := !p.closed && !s.broken && len(h.idle) < p.opts.Sessions
	if keep {
		h.idle = append(h.idle, s)
		p.wakeWaiting()
	}
	p.mu.Unlock()
	if !keep {
		p.end(s)
	}
}

// end ends a session, or leaves that to the monitor of its host if the connection is broken.
func (p *pool) end(s *session) {
	broken := s.broken
	s.close(!broken)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.wakeWaiting()
	h := s.host
	if broken {
		h.lost = append(h.lost, s.id)
		h.suspect()
	} else {
		h.sessions = slices.DeleteFunc(h.sessions, func(id int64) bool { return id == s.id })
	}
}

// discard ends a session after an error, unless that was only one of storaged or metad. If the error shows that graphd was stopped,
// it gives up all sessions there.
func (p *pool) discard(ctx context.Context, s *session, err error) {
	refused, answered := errors.AsType[*serverError](err)
	if answered && refused.behindGraphd() {
		p.put(s)
		return
	}
	_, cut := errors.AsType[*transportError](err)
	if cut && ctx.Err() == nil || answered && refused.transient() {
		p.mu.Lock()
		s.host.loseIdle()
		p.mu.Unlock()
	}
	s.broken = s.broken || cut
	p.end(s)
}

// statements returns the number of statements that were sent, including retries.
func (p *pool) statements() uint64 { return p.sent.Load() }

// lastLostWrite returns when a write last ended without a known result. It may still be executed, even after statements
// that were sent later.
func (p *pool) lastLostWrite() time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.lostWriteAt
}

// close ends all idle and lost sessions. Others are ended when their statement ends.
func (p *pool) close() {
	p.stopMonitors()
	p.monitors.Wait()
	p.mu.Lock()
	p.closed = true
	p.mu.Unlock()
	for _, h := range p.hosts {
		p.mu.Lock()
		idle, hasLost := h.idle, len(h.lost) > 0 && !h.down
		h.idle = nil
		p.mu.Unlock()
		for _, s := range idle {
			p.end(s)
		}
		if hasLost {
			_ = p.checkHost(context.Background(), h) // the next process ends those that are recorded
		}
	}
}
