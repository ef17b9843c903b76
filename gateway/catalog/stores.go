package catalog

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
)

// The stores hold everything that raft persists.
type stores struct {
	log       raft.LogStore
	votes     raft.StableStore
	snapshots raft.SnapshotStore
	close     func() error
	// clearSnapshots deletes all snapshots.
	clearSnapshots func() error
	// created is set if the log and the votes did not exist before.
	created bool
}

// openStores opens the stores in dir, or in memory if dir is empty.
func openStores(dir string, noSync bool, l hclog.Logger) (*stores, error) {
	if dir == "" {
		m := raft.NewInmemStore()
		s := &stores{log: m, votes: m, close: func() error { return nil }, created: true}
		s.clearSnapshots = func() error {
			s.snapshots = raft.NewInmemSnapshotStore()
			return nil
		}
		return s, s.clearSnapshots()
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("create the catalog's directory: %w", err)
	}
	file := filepath.Join(dir, "raft.db")
	created := !exists(file)
	bolt, err := raftboltdb.New(raftboltdb.Options{Path: file, BoltOptions: &bbolt.Options{Timeout: time.Second},
		NoSync: noSync})
	if errors.Is(err, bolterrors.ErrTimeout) {
		return nil, fmt.Errorf("%s is in use by another process", file)
	}
	if err != nil {
		return nil, fmt.Errorf("open %s: %w", file, err)
	}
	snapshots, err := raft.NewFileSnapshotStoreWithLogger(dir, 2, l)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("open the catalog's snapshots in %s: %w", dir, err), bolt.Close())
	}
	clearSnapshots := func() error {
		folder := filepath.Join(dir, "snapshots")
		return errors.Join(os.RemoveAll(folder), os.Mkdir(folder, 0o755))
	}
	return &stores{bolt, bolt, snapshots, bolt.Close, clearSnapshots, created}, nil
}

// hasData reports whether raft has stored anything.
func (s *stores) hasData() (bool, error) { return raft.HasExistingState(s.log, s.votes, s.snapshots) }

// clear deletes the log, the snapshots, the term and the vote. Raft must not run.
func (s *stores) clear() error {
	last, err := s.log.LastIndex()
	if err != nil {
		return err
	}
	return errors.Join(s.log.DeleteRange(0, last), s.clearSnapshots(),
		s.votes.SetUint64([]byte("CurrentTerm"), 0), s.votes.SetUint64([]byte("LastVoteTerm"), 0))
}

// lastSnapshot describes the newest snapshot. It is zero if none can be read.
func (s *stores) lastSnapshot() raft.SnapshotMeta {
	if all, _ := s.snapshots.List(); len(all) > 0 {
		return *all[0]
	}
	return raft.SnapshotMeta{}
}

// history returns a State, which is the first one unless the log has been
// compacted, and all commands after it. Raft must not run.
func (s *stores) history() (base *State, commands [][]byte, err error) {
	first, errFirst := s.log.FirstIndex()
	last, errLast := s.log.LastIndex()
	if err := errors.Join(errFirst, errLast); err != nil {
		return nil, nil, err
	}
	base, next := New(), uint64(1)
	if meta := s.lastSnapshot(); first != 1 && meta.Index > 0 {
		_, content, err := s.snapshots.Open(meta.ID)
		if err != nil {
			return nil, nil, err
		}
		defer func() { _ = content.Close() }() // it was only read
		if base, err = Restore(content); err != nil {
			return nil, nil, err
		}
		next = meta.Index + 1
	}
	for ; next <= last; next++ {
		var entry raft.Log
		if err := s.log.GetLog(next, &entry); err != nil {
			return nil, nil, fmt.Errorf("read entry %d of the log: %w", next, err)
		}
		if entry.Type == raft.LogCommand {
			commands = append(commands, entry.Data)
		}
	}
	return base, commands, nil
}
