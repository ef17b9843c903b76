package standby

import (
	"errors"
	"fmt"
	"maps"
	"sync"
	"syscall"
	"time"

	"headwater/region/term"
)

// TakeoverDelay is how long the primary of a term after the first must wait, when it starts, before it acknowledges an
// event. It must never grow, since the lease relies on it, and a copy of an earlier release waits no longer.
const TakeoverDelay = time.Second

const (
	// leaseTime leaves a tenth of TakeoverDelay for clocks that run at different rates.
	leaseTime = TakeoverDelay * 9 / 10
	// renewalWait is how long a reader waits for a lease that has expired.
	renewalWait = 3 * time.Second
	// maxMisses is after how many failed probes in a row readers no longer wait for a standby. A single one may have
	// timed out because the primary itself was paused.
	maxMisses = 2
)

// ErrStandbysStopped is wrapped by the error of [Source.CheckLease] if the machines of all standbys can be reached, but
// the standbys do not run there.
var ErrStandbysStopped = errors.New("none of them is running")

// A lease proves to a primary that no other copy has acknowledged an event. The primary probes its standbys, and holds
// the lease for leaseTime from when it sent a probe that a standby in its roster has answered without having promised
// a later term. These invariants make that safe:
//
//  1. The standby has read its state after the probe was sent, however long either message was delayed or either
//     process was paused. A promise is durable before it is given, so a restart does not hide one.
//  2. A takeover needs the promise of that standby, unless the primary has itself stepped down (see elect). So no
//     takeover was complete when the probe was sent.
//  3. A new primary acknowledges nothing for TakeoverDelay, which is longer than leaseTime.
//
// A standby therefore keeps no time for the lease. Its Failover.After and its release do not matter, nor whether an
// operator begins the takeover. Invariant 2 has the exceptions that acknowledged events have: Takeover.Without, and a
// standby that takes over without ever having heard of the other.
//
// The lease only has to cover the moment at which a read began, which any later probe does. So on a slow machine a
// read is delayed, and does not fail.
type lease struct {
	mu sync.Mutex // guards the fields below
	// renewed is when the newest successful probe was sent.
	renewed time.Time
	// probes has the last probe of each standby in the roster, by its ID.
	probes map[string]probe
	// changed is closed and replaced after each probe.
	changed chan struct{}
}

// A probe is the last answer from the address of a standby, and how many in a row have not renewed the lease.
type probe struct {
	term.Answer
	misses int
}

func newLease() *lease { return &lease{probes: map[string]probe{}, changed: make(chan struct{})} }

// observe notes an answer to the primary of a roster.
func (l *lease) observe(a term.Answer, roster term.Roster) {
	l.mu.Lock()
	defer l.mu.Unlock()
	maps.DeleteFunc(l.probes, func(id string, _ probe) bool {
		_, listed := roster.Standby(id)
		return !listed
	})
	for _, p := range roster.Standbys {
		switch {
		case a.Err == nil && a.ID == p.ID && a.Standby && a.Newest() <= roster.Term:
			l.probes[p.ID] = probe{Answer: a}
			if a.Sent.After(l.renewed) {
				l.renewed = a.Sent
			}
		case a.Address == p.Address:
			l.probes[p.ID] = probe{a, l.probes[p.ID].misses + 1}
		}
	}
	close(l.changed)
	l.changed = make(chan struct{})
}

// expect makes readers wait for a standby again, because it has shown that it runs.
func (l *lease) expect(id string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if p := l.probes[id]; p.misses > 0 {
		l.probes[id] = probe{Answer: p.Answer}
	}
}

// answers returns the last answers of the standbys in a roster.
func (l *lease) answers(roster term.Roster) (list []term.Answer) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, p := range roster.Standbys {
		last, probed := l.probes[p.ID]
		if !probed {
			last.Address, last.Err = p.Address, term.ErrUnreachable
		}
		list = append(list, last.Answer)
	}
	return list
}

// check returns nil if the lease covers a moment. Otherwise, if it is worth waiting for a standby, it also returns a
// channel that is closed after the next probe.
func (l *lease) check(at time.Time, roster term.Roster) (retry <-chan struct{}, _ error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	// The monotonic clock may stop while a machine is suspended, so the wall clock has to agree.
	age := max(at.Sub(l.renewed), at.Round(0).Sub(l.renewed))
	if age < leaseTime || len(roster.Standbys) == 0 {
		return nil, nil
	}

	why := ErrStandbysStopped
	for _, p := range roster.Standbys {
		last := l.probes[p.ID]
		if last.misses < maxMisses {
			retry = l.changed
		}
		replaced := last.Err == nil && last.Standby && last.ID != p.ID
		if !replaced && !errors.Is(last.Err, syscall.ECONNREFUSED) {
			why = fmt.Errorf("no answer from %s", p.Address)
		}
	}
	return retry, fmt.Errorf("has lost contact with its standbys, one of which may have taken over (%w)", why)
}

// CheckLease returns nil if no other copy can have acknowledged an event before the call. If the lease has expired, it
// waits a few seconds for its renewal, unless all standbys are known to be unreachable. Watch must be running.
func (s *Source) CheckLease() error {
	for began := time.Now(); ; {
		state := s.term.State()
		if !state.Primary() {
			return s.Superseded()
		}
		retry, err := s.lease.check(began, state.Roster)
		if retry == nil {
			return err
		}
		select {
		case <-retry:
		case <-time.After(renewalWait - time.Since(began)):
			return err
		}
	}
}
