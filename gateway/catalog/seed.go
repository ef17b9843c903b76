package catalog

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"
)

// seedFile is the name of the file in Options.Dir that has a restored catalog until the first start.
const seedFile = "restored"

// Seed prepares the directory of a replica that has never run, so that it begins with the catalog of a snapshot. Most initial members
// of the new cluster must be seeded, all with the same one. The gateways of the old cluster are left out.
func Seed(dir string, snapshot []byte) error {
	s, err := Restore(bytes.NewReader(snapshot))
	if err != nil {
		return err
	}
	s.gateways = New().gateways
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	f, err := os.OpenFile(filepath.Join(dir, seedFile), os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(s.Snapshot(f), f.Sync(), f.Close())
}

// startFromSeed makes what Seed has stored raft's first snapshot, with the initial members as the cluster. It does nothing if raft
// has data.
func (r *Replica) startFromSeed(t raft.Transport) error {
	if r.options.Dir == "" {
		return nil
	}
	name, s := filepath.Join(r.options.Dir, seedFile), r.stores
	seed, err := os.ReadFile(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	hasData, err := raft.HasExistingState(s.log, s.votes, s.snapshots)
	if err != nil {
		return err
	}
	if !hasData {
		if len(r.options.InitialMembers) == 0 {
			return fmt.Errorf("%s is a restored catalog, which begins a new cluster: this gateway must be an initial member", name)
		}
		// With an index above 1 this gateway has data, so others that were not seeded do not form a cluster of their own.
		sink, err := s.snapshots.Create(raft.SnapshotVersionMax, 2, 1, r.initialConfiguration(), 1, t)
		if err != nil {
			return err
		}
		if _, err := sink.Write(seed); err != nil {
			return errors.Join(err, sink.Cancel())
		}
		if err := sink.Close(); err != nil {
			return err
		}
	}
	return os.Remove(name)
}
