package standby

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"headwater/region/term"
)

// The standby a takes over with the help of f, a former primary.
func TestElectWithFormerPrimary(t *testing.T) {
	// beforeTerm makes f the primary of the term before, and a the only standby of its successor.
	beforeTerm := func(a, f *term.Answer) {
		a.Roster.Standbys, a.End, f.FormerID, f.LogTerm = a.Roster.Standbys[:1], 8, "earlier", 1
	}
	for name, c := range map[string]struct {
		change func(a, f *term.Answer)
		copies int
		want   string
	}{
		"stands_in":           {func(_, _ *term.Answer) {}, 3, "from f"},
		"takes_over_itself":   {func(a, f *term.Answer) { *a, *f = *f, *a }, 3, "itself"},
		"without_failover":    {func(_, _ *term.Answer) {}, 0, "--without b"},
		"two_copies_missing":  {func(_, _ *term.Answer) {}, 4, "--without b"},
		"was_not_the_primary": {func(_, f *term.Answer) { f.FormerID = "" }, 3, "--without b"},
		"is_a_backup":         {func(_, f *term.Answer) { f.End = 12 }, 3, "--without b"},
		"successor_needs_no_lease": {
			func(a, _ *term.Answer) { a.Roster.Standbys = a.Roster.Standbys[1:] }, 3, "--without b",
		},
		"term_is_empty":    {beforeTerm, 3, "from f"},
		"term_has_entries": {func(a, f *term.Answer) { beforeTerm(a, f); a.End = 11 }, 3, "itself"},
		"floor_has_risen":  {func(a, f *term.Answer) { beforeTerm(a, f); a.Roster.Floor++ }, 3, "--without p"},
		"log_is_older":     {func(a, f *term.Answer) { beforeTerm(a, f); f.LogTerm = 0 }, 3, "--without p"},
	} {
		a, f := answerOf("a", 15), answerOf("f", 20)
		f.FormerID = "p"
		c.change(&a, &f)
		got := "itself"
		if _, furthest, err := elect(a.Status, []term.Answer{f}, Takeover{}, c.copies); err != nil {
			got = err.Error()
		} else if furthest != nil {
			got = "from " + furthest.Address
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestNewFolderDisplacesOldOneAtOnce(t *testing.T) {
	s := sourceOfThree(t)
	s.acknowledged = 30
	contact := func(id string) { s.standbys[id] = &follower{seen: time.Now(), polled: time.Now()} }
	poll := func(id string, want ...string) {
		t.Helper()
		contact(id)
		err := s.enlist(term.Peer{ID: id, Address: "a"}, "p")
		roster := s.Roster()
		same := slices.EqualFunc(roster.Standbys, want, func(p term.Peer, id string) bool { return p.ID == id })
		if err != nil || !same || roster.Floor != 30 {
			t.Errorf("after a poll of %s: %+v, %v; want %v and the floor 30", id, roster, err, want)
		}
	}
	synctest.Test(t, func(*testing.T) {
		contact("a")
		contact("b")
		poll("new", "b", "new")

		// If both run after all, both stay.
		poll("a", "b", "new", "a")
		poll("new", "b", "new", "a")
	})
}

func TestCheckTakeover(t *testing.T) {
	for want, change := range map[string]func(s *Source, a, b *term.Answer){
		"<nil>":                   func(*Source, *term.Answer, *term.Answer) {},
		"no standby is connected": func(s *Source, _, _ *term.Answer) { clear(s.standbys) },
		"only one standby":        func(s *Source, _, _ *term.Answer) { delete(s.standbys, "a") },
		"needs the standby at a":  func(_ *Source, a, _ *term.Answer) { a.ID = "new" },
		"needs the standby at b":  func(_ *Source, _, b *term.Answer) { b.Err = term.ErrUnreachable },
		"not caught up":           func(_ *Source, a, b *term.Answer) { a.End, b.End = 8, 9 },
		"the setting failover":    func(_ *Source, a, b *term.Answer) { a.Failover, b.Failover = false, false },
		"no gateway":              func(s *Source, _, _ *term.Answer) { s.grantorSeen = time.Time{} },
	} {
		synctest.Test(t, func(t *testing.T) {
			s, a, b := sourceOfThree(t), answerOf("a", 5), answerOf("b", 20)
			connected := &follower{polled: time.Now(), counts: true}
			s.standbys["a"], s.standbys["b"], s.grantorSeen = connected, connected, time.Now()
			change(s, &a, &b)
			s.lease.observe(a, threeCopies)
			s.lease.observe(b, threeCopies)
			if err := s.CheckTakeover(3); !strings.Contains(fmt.Sprint(err), want) {
				t.Errorf("CheckTakeover = %v, want %s", err, want)
			}
		})
	}
}
