package term

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

func peer(id string) Peer { return Peer{ID: id, Address: id + ":7400"} }

func TestRostersAreOrderedByTermPrimaryAndVersion(t *testing.T) {
	ordered := []Roster{
		{Term: 0, Primary: peer("z"), Version: 9},
		{Term: 1, Primary: peer("a"), Version: 1},
		{Term: 1, Primary: peer("a"), Version: 5},
		{Term: 1, Primary: peer("b"), Version: 2},
	}
	for i, a := range ordered {
		for j, b := range ordered {
			if got := a.Compare(b); got < 0 != (i < j) || got == 0 != (i == j) {
				t.Errorf("roster %d compared with %d gives %d", i, j, got)
			}
		}
	}
}

func TestRosterKeepsTheAddressesOfFormerCopies(t *testing.T) {
	r := Roster{}.With(peer("a"), []Peer{peer("b"), peer("c")}, 0).With(peer("b"), []Peer{peer("c")}, 42)
	if r.Version != 2 || r.Floor != 42 || !slices.Equal(r.Addresses("b"), []string{"c:7400", "a:7400"}) {
		t.Errorf("after a takeover the roster is %+v", r)
	}
	if _, ok := r.Standby("b"); ok {
		t.Error("the primary is still a standby")
	}
	if returned := r.With(peer("b"), []Peer{peer("c"), peer("a")}, 42); len(returned.Former) > 0 {
		t.Errorf("a copy that has returned is among the former ones: %q", returned.Former)
	}

	for i := range 2 * maxFormer {
		r = r.With(peer("b"), []Peer{peer(fmt.Sprint(i))}, 42)
	}
	if len(r.Former) != maxFormer || r.Former[0] != peer(fmt.Sprint(2*maxFormer-2)).Address {
		t.Errorf("the former copies are %q, want the newest %d", r.Former, maxFormer)
	}
}

func TestLearningFromAnotherCopy(t *testing.T) {
	own := Roster{Group: "g", Term: 1, Primary: peer("a")}
	newer := Roster{Group: "g", Term: 2, Primary: peer("b")}
	primary, standby := State{ID: "a", Roster: own}, State{ID: "c", Roster: own, Standby: true}
	for name, c := range map[string]struct {
		state, other State
		primary      bool
		newest       uint64
	}{
		"older_roster":            {primary, State{Roster: Roster{Group: "g"}}, true, 1},
		"newer_roster":            {primary, State{Roster: newer}, false, 2},
		"other_group":             {primary, State{Roster: Roster{Group: "h", Term: 9}, Promised: 9}, true, 1},
		"promise_stops_a_primary": {primary, State{Roster: own, Promised: 2}, false, 2},
		"standby_makes_its_own":   {standby, State{Roster: own, Promised: 2}, false, 1},
	} {
		c.state.Learn(c.other)
		if c.state.Primary() != c.primary || c.state.Newest() != c.newest {
			t.Errorf("%s: got %+v", name, c.state)
		}
	}
}

func TestFileKeepsTheState(t *testing.T) {
	dir := t.TempDir()
	f, err := Open(dir, "eu")
	if err != nil {
		t.Fatal(err)
	}
	if err := f.Update(func(*State) {}); err != nil {
		t.Fatal(err)
	}
	if files, _ := os.ReadDir(dir); len(files) > 0 {
		t.Errorf("an update without a change has written %v", files)
	}

	want := State{ID: "a", Promised: 3, Roster: Roster{Region: "eu", Term: 2, Standbys: []Peer{peer("b")}}}
	if err := f.Update(func(s *State) { *s = want }); err != nil {
		t.Fatal(err)
	}
	if again, err := Open(dir, "eu"); err != nil || !reflect.DeepEqual(again.State(), want) {
		t.Errorf("opened again, it is %+v, %v", again, err)
	}

	// A promise that is not on disk must not be seen.
	if err := os.RemoveAll(dir); err != nil {
		t.Fatal(err)
	}
	if err := f.Update(func(s *State) { s.Promised++ }); err == nil || f.State().Promised != want.Promised {
		t.Errorf("without its folder, an update gives %v and %+v", err, f.State())
	}
}

func TestForeignFilesAreRefused(t *testing.T) {
	for text, want := range map[string]string{
		`{"format": 1, "roster": {"region": "us"}}`: `belongs to region "us", not "eu"`,
		`{"format": 2}`: "has format version 2",
		`{"format": 1,`: "unexpected end of JSON",
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, fileName), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := Open(dir, "eu"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
	}
}
