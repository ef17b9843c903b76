package nebula

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"headwater/graph"
)

// A host is one graphd of a pool. pool.mu guards the fields that change.
type host struct {
	address string
	wake    chan struct{} // has a value if the host is to be checked at once

	idle []*session // most recently used last
	// sessions are all that have not been ended, and lost are those of them that have no connection. Only their own graphd
	// stops their statements at once when they are signed out; others tell it through metad, up to a minute later.
	sessions, lost []int64
	calls          map[*call]struct{}
	// down is set if the last check has failed, and warned once that has been logged.
	down, warned bool
	lostWriteAt  time.Time
}

// A call is a request that waits for a host's answer.
type call struct {
	began time.Time
	abort context.CancelCauseFunc
}

// errSilent ends the calls to a graphd that has failed a check.
var errSilent = errors.New("it does not answer")

// maxFreeze is how long a graphd that accepts no requests is expected to wake up and run the writes that it has received. Rows
// that are not deleted meanwhile take memory, and a machine that is lost looks the same, so this can't be forever.
const maxFreeze = 10 * time.Minute

// ranked returns the hosts in the order of preference: those that are up first, and among them the least busy. The caller must
// hold pool.mu.
func (p *pool) ranked() []*host {
	return slices.SortedStableFunc(slices.Values(p.hosts), func(a, b *host) int {
		return cmp.Or(graph.CompareBools(a.down, b.down), len(a.calls)-len(b.calls), graph.CompareBools(len(a.idle) == 0, len(b.idle) == 0))
	})
}

// beginCall registers a call to a host. The context that it returns ends if the host stops answering. The caller must hold
// pool.mu, and must call end without holding it.
func (p *pool) beginCall(ctx context.Context, h *host) (_ context.Context, end func()) {
	ctx, abort := context.WithCancelCause(ctx)
	c := &call{time.Now(), abort}
	h.calls[c] = struct{}{}
	return ctx, func() {
		abort(nil)
		p.mu.Lock()
		defer p.mu.Unlock()
		delete(h.calls, c)
	}
}

// suspect has the host checked at once.
func (h *host) suspect() { signal(h.wake) }

// signal gives a channel with room for one value that value, unless it has it.
func signal(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// loseIdle closes the connections of the idle sessions. The caller must hold pool.mu.
func (h *host) loseIdle() {
	for _, s := range h.idle {
		s.close(false)
		h.lost = append(h.lost, s.id)
	}
	h.idle = nil
}

// monitor checks a host whenever there is a reason, until ctx ends. A timeout of statements could not tell a graphd that is frozen
// from a statement that takes long.
func (p *pool) monitor(ctx context.Context, h *host) {
	tick := time.NewTicker(p.opts.suspectTime)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-h.wake:
		case <-tick.C:
			if !p.needsCheck(h) {
				continue
			}
		}
		_ = p.checkHost(ctx, h) // the result is in the host
	}
}

// needsCheck reports whether a host is down, has lost sessions, or lets a call wait.
func (p *pool) needsCheck(h *host) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for c := range h.calls {
		if time.Since(c.began) > p.opts.suspectTime {
			return true
		}
	}
	return h.down || h.warned || len(h.lost) > 0
}

// checkHost finds out whether a host answers on a new connection, which needs neither metad nor storaged. It also ends the lost
// sessions there. That stops their statements if storaged does not have them yet, and frees them in graphd, which limits the
// number of sessions and would otherwise keep them for hours.
func (p *pool) checkHost(ctx context.Context, h *host) error {
	limited, cancel := context.WithTimeout(ctx, p.opts.checkTimeout)
	defer cancel()
	s, err := handshake(limited, h.address, p.opts)
	if ctx.Err() == nil {
		p.setState(h, err)
	}
	if err != nil {
		return err
	}
	defer s.close(false)

	p.mu.Lock()
	lost := slices.Clone(h.lost)
	p.mu.Unlock()
	if len(lost) == 0 {
		return nil
	}
	if err := s.signOut(limited, lost); err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	isEnded := func(id int64) bool { return slices.Contains(lost, id) }
	h.sessions, h.lost = slices.DeleteFunc(h.sessions, isEnded), slices.DeleteFunc(h.lost, isEnded)
	return nil
}

// setState records the result of a check. If the host is down and another one is not, its calls end, to be repeated there.
func (p *pool) setState(h *host, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case err != nil && !h.warned && p.connected:
		h.warned = true
		p.opts.Log.Warn("a graphd of NebulaGraph does not answer", "region", p.opts.Region, "graphd", h.address, "err", err)
	case err == nil && h.warned:
		h.warned = false
		p.opts.Log.Info("the graphd answers again", "region", p.opts.Region, "graphd", h.address)
	}
	h.down = err != nil
	if errors.Is(err, context.DeadlineExceeded) && time.Since(h.lostWriteAt) < maxFreeze {
		p.lostWriteAt = time.Now()
	}
	if h.down && slices.ContainsFunc(p.hosts, func(other *host) bool { return !other.down }) {
		h.loseIdle()
		for c := range h.calls {
			c.abort(errSilent)
		}
	}
}

// sessionIDs returns the sessions that graphd may have for this pool, for each of Options.Addresses.
func (p *pool) sessionIDs() sessionList {
	p.mu.Lock()
	defer p.mu.Unlock()
	list := make(sessionList, len(p.hosts))
	for i, h := range p.hosts {
		list[i] = slices.Clone(h.sessions)
	}
	return list
}

// killAbandoned ends sessions that earlier processes have recorded. Those of a host that is down are ended when it is back.
func (p *pool) killAbandoned(ctx context.Context, lists []sessionList) error {
	var reachable []*host
	p.mu.Lock()
	for _, list := range lists {
		for i, ids := range list {
			h := p.hosts[i%len(p.hosts)] // the addresses may have changed, and then metad tells the right one
			for _, id := range ids {
				if !slices.ContainsFunc(p.hosts, func(h *host) bool { return slices.Contains(h.sessions, id) }) {
					h.lost, h.sessions = append(h.lost, id), append(h.sessions, id)
				}
			}
		}
	}
	for _, h := range p.hosts {
		if len(h.lost) > 0 && !h.down {
			reachable = append(reachable, h)
		}
	}
	p.mu.Unlock()
	var errs []error
	for _, h := range reachable {
		errs = append(errs, p.checkHost(ctx, h))
	}
	return errors.Join(errs...)
}
