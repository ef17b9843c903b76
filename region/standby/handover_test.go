package standby

import (
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"headwater/region/term"
)

func TestResigningNeedsNoDisk(t *testing.T) {
	roster := term.Roster{Group: "g", Term: 3, Primary: term.Peer{ID: "a"}}
	successor := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_ = json.NewEncoder(w).Encode(term.State{ID: "a", Roster: roster})
	}))
	defer successor.Close()
	address, dir := successor.Listener.Addr().String(), t.TempDir()
	f, err := term.Open(dir, "eu")
	if err != nil {
		t.Fatal(err)
	}
	err = f.Update(func(s *term.State) {
		s.ID, s.Roster = "p", threeCopies
		s.Roster.Standbys = []term.Peer{{ID: "a", Address: address}}
	})
	if err := errors.Join(err, os.RemoveAll(dir)); err != nil {
		t.Fatal(err)
	}

	s, c := &Source{term: f, lease: newLease()}, term.Client{HTTP: successor.Client(), Scheme: "http://"}
	if got, err := s.Resign(t.Context(), c); got != address || !errors.Is(s.Err(), ErrSuperseded) {
		t.Errorf("the successor is %q (%v), and events get %v", got, err, s.Err())
	}
	if err := s.Watch(t.Context(), c); !errors.Is(err, ErrSuperseded) {
		t.Errorf("the primary ends with %v, and would not become a standby", err)
	}

	successor.Close()
	_, err = s.Resign(t.Context(), c)
	if err == nil || !strings.Contains(err.Error(), "has stopped") || errors.Is(s.Err(), ErrSuperseded) {
		t.Errorf("without a standby: %v, and events get %v", err, s.Err())
	}
}
