package gateway

import (
	"testing"

	"headwater/region/term"
)

func TestStandbyThatHasMissedAnotherGetsNoTerm(t *testing.T) {
	before := term.Roster{Group: "eu", Primary: term.Peer{ID: "p"}, Standbys: []term.Peer{{ID: "away"}}}
	after := before.With(before.Primary, []term.Peer{{ID: "joined"}}, 10)
	grants := &grantor{rosters: map[string]term.Roster{}}
	for _, step := range []struct {
		what, id string
		roster   term.Roster
		outdated bool
	}{
		{"the only standby", "away", before, false},
		{"another joins in its absence", "joined", after, false},
		{"the primary lists that one", "p", after, false},
		{"the first returns", "away", before, true},
		{"it hears of the other", "away", after, false},
		{"the primary is restored from an old folder", "p", before, false},
		{"a standby follows it", "away", before, false},
	} {
		status := term.Status{State: term.State{ID: step.id, Standby: step.id != "p", Roster: step.roster}}
		if got := grants.isOutdated(status); got != step.outdated {
			t.Errorf("%s: outdated is %v", step.what, got)
		}
	}
}
