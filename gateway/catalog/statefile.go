package catalog

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// stateFile is the name of a file with the newest State that this replica has
// shown. Raft stores the State too, but after a restart it applies its log only
// once there is a leader. Until then, reads are answered from this file. It is
// written before a State becomes visible, so that a restart never goes back to
// an older version.
const stateFile = "state"

// loadSavedState reads the state file, if there is one.
func (r *Replica) loadSavedState() error {
	if r.options.Dir == "" {
		return nil
	}
	b, err := os.ReadFile(filepath.Join(r.options.Dir, stateFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	s, err := Restore(bytes.NewReader(b))
	if err != nil {
		// It was truncated by a crash, or written by a newer version.
		r.options.Log.Warn("catalog: cannot read the saved state; the catalog is empty until there is a leader", "err",
			err)
		return nil
	}
	r.saved.Store(newPublished(s, 0))
	return nil
}

// saveState writes a State that is about to become visible, unless the file has
// a newer one.
func (r *Replica) saveState(s *State) {
	if saved := r.saved.Load(); r.options.Dir == "" || saved != nil && s.Version() <= saved.state.Version() {
		return
	}
	var b bytes.Buffer
	name := filepath.Join(r.options.Dir, stateFile)
	err := s.Snapshot(&b)
	if err == nil {
		err = os.WriteFile(name+".new", b.Bytes(), 0o600)
	}
	if err == nil {
		err = os.Rename(name+".new", name)
	}
	if err != nil {
		r.options.Log.Warn("catalog: cannot save the state; after a restart it may be older until there is a leader",
			"version", s.Version(), "err", err)
	}
}

// noCatalog is what a newcomer shows. The versions that it passes as it catches
// up may be years old, and lack policies.
var noCatalog = newPublished(New(), 0)

// shown returns what readers see: the saved State until raft has applied its log
// that far, and raft's State from then on.
func (r *Replica) shown() *published {
	if r.affiliation.Load().Newcomer {
		return noCatalog
	}
	current := r.fsm.current.Load()
	if saved := r.saved.Load(); saved != nil && current.state.Version() < saved.state.Version() {
		return saved
	}
	return current
}

// newestState returns the State that readers see.
func (r *Replica) newestState() *State { return r.shown().state }
