package standby

import (
	"errors"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"headwater/region/term"
)

// threeCopies is the roster of the primary p with the standbys a and b.
var threeCopies = term.Roster{
	Group: "g", Term: 2, Floor: 10, BaseTerm: 1, BaseEnd: 10, Primary: term.Peer{ID: "p", Address: "p"},
	Standbys: []term.Peer{{ID: "a", Address: "a"}, {ID: "b", Address: "b"}},
}

// answerOf returns the answer of a standby with a Failover to a request that is sent now.
func answerOf(id string, end uint64) term.Answer {
	state := term.State{ID: id, Standby: true, Roster: threeCopies, LogTerm: 2}
	return term.Answer{Address: id, Sent: time.Now(), Status: term.Status{State: state, End: end, Failover: true}}
}

// sourceOfThree returns the source of p, without a log.
func sourceOfThree(t *testing.T) *Source {
	f, err := term.Open(t.TempDir(), "eu")
	if err == nil {
		err = f.Update(func(s *term.State) { s.ID, s.Roster = "p", threeCopies })
	}
	if err != nil {
		t.Fatal(err)
	}
	return &Source{term: f, lease: newLease(), standbys: map[string]*follower{}, displaced: map[string]bool{}}
}

func TestLease(t *testing.T) {
	fail := func(l *lease, address string, err error) {
		for range maxMisses {
			l.observe(term.Answer{Address: address, Err: err}, threeCopies)
		}
	}
	// answerSlowly answers a probe after more than the time of a lease.
	answerSlowly := func(l *lease) {
		a := answerOf("a", 0)
		time.AfterFunc(2*leaseTime, func() { l.observe(a, threeCopies) })
	}
	for name, c := range map[string]struct {
		story         func(*lease)
		held, stopped bool
		waits         time.Duration
	}{
		"not_held_at_the_start": {story: func(*lease) {}, waits: renewalWait},
		"one_standby_is_enough": {held: true, story: func(l *lease) {
			l.observe(answerOf("a", 0), threeCopies)
			fail(l, "b", term.ErrUnreachable)
		}},
		"answer_is_read_after_a_pause": {waits: renewalWait, story: func(l *lease) {
			a := answerOf("a", 0)
			time.Sleep(TakeoverDelay)
			l.observe(a, threeCopies)
		}},
		"standby_has_promised": {waits: renewalWait, story: func(l *lease) {
			a := answerOf("a", 0)
			a.Promised = 3
			l.observe(a, threeCopies)
		}},
		"standby_has_another_folder": {waits: renewalWait, story: func(l *lease) {
			a := answerOf("a", 0)
			a.ID = "new"
			l.observe(a, threeCopies)
		}},
		"slow_machine": {held: true, waits: 2 * leaseTime, story: answerSlowly},
		"cut_off": {story: func(l *lease) {
			fail(l, "a", term.ErrUnreachable)
			fail(l, "b", syscall.ECONNREFUSED)
		}},
		"standbys_are_stopped": {stopped: true, story: func(l *lease) {
			fail(l, "a", syscall.ECONNREFUSED)
			fail(l, "b", syscall.ECONNREFUSED)
		}},
		"standby_returns": {held: true, waits: 2 * leaseTime, story: func(l *lease) {
			fail(l, "a", term.ErrUnreachable)
			fail(l, "b", term.ErrUnreachable)
			l.expect("a")
			answerSlowly(l)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := sourceOfThree(t)
				c.story(s.lease)
				began := time.Now()
				err := s.CheckLease()
				if (err == nil) != c.held || errors.Is(err, ErrStandbysStopped) != c.stopped {
					t.Errorf("CheckLease = %v, want held %t and stopped %t", err, c.held, c.stopped)
				}
				if waited := time.Since(began); waited != c.waits {
					t.Errorf("it has waited for %s, want %s", waited, c.waits)
				}
			})
		})
	}
}
