package catalog

import (
	"bytes"
	"crypto/sha256"
	"encoding/base32"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"

	"headwater/gateway/catalog/internal/gate"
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
	return writeSnapshot(filepath.Join(dir, seedFile), s)
}

// writeSnapshot writes a State to a file, durably.
func writeSnapshot(name string, s *State) error {
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(s.Snapshot(f), f.Sync(), f.Close())
}

// startFromSeed makes what Seed has stored raft's first snapshot, with the initial members as the cluster. It does nothing if raft
// has data.
func (r *Replica) startFromSeed(hasData bool) (seeded bool, _ error) {
	if r.options.Dir == "" {
		return false, nil
	}
	name, s := filepath.Join(r.options.Dir, seedFile), r.stores
	seed, err := os.ReadFile(name)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	if !hasData {
		if len(r.options.InitialMembers) == 0 {
			return false, fmt.Errorf("%s is a restored catalog, which begins a new cluster: this gateway must be an initial member", name)
		}
		// All that restore the same archive get the same identity, which is not that of the archive's cluster.
		sum := sha256.Sum256(seed)
		id := base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(sum[:16])
		if err := r.storeAffiliation(affiliation{Identity: gate.Identity{Cluster: id}}); err != nil {
			return false, err
		}
		// With an index above 1 this gateway has data, so others that were not seeded do not form a cluster of their own.
		sink, err := s.snapshots.Create(raft.SnapshotVersionMax, 2, 1, r.initialConfiguration(), 1, r.transport)
		if err != nil {
			return false, err
		}
		if _, err := sink.Write(seed); err != nil {
			return false, errors.Join(err, sink.Cancel())
		}
		if err := sink.Close(); err != nil {
			return false, err
		}
	}
	return !hasData, os.Remove(name)
}
