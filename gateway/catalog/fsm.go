package catalog

import (
	"errors"
	"io"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"
)

// An fsm applies raft's log to the State. It implements raft.FSM.
type fsm struct {
	current atomic.Pointer[published]
	// onPublish, if set, is called with each new version before readers can see
	// it.
	onPublish func(*State)
	// restoredIndex returns the index of the snapshot that raft restores.
	restoredIndex func() uint64
	// changed is closed, and replaced, when readers may see another State.
	changed atomic.Pointer[chan struct{}]
	// replacements counts how often the replica has given way. See State.Key.
	replacements atomic.Uint64
}

// A published State is the result of the log up to an index.
type published struct {
	state *State
	index uint64
	// hash computes the hash of the State once.
	hash func() string
}

func newPublished(s *State, index uint64) *published {
	return &published{s, index, sync.OnceValue(s.hash)}
}

// An outcome is what fsm.Apply returns to Replica.propose, through raft.
type outcome struct {
	result Result
	err    error
}

func newFSM() *fsm {
	f := &fsm{restoredIndex: func() uint64 { return 0 }}
	f.current.Store(newPublished(New(), 0))
	f.changed.Store(new(make(chan struct{})))
	return f
}

// state returns the State after the last command that was applied.
func (f *fsm) state() *State { return f.current.Load().state }

// publish makes a State visible to readers and wakes those that wait for it.
func (f *fsm) publish(s *State, index uint64) {
	if n := f.replacements.Load(); s.replacements != n {
		s.replacements = n // it is new or restored, so nobody else has it; later ones inherit this
	}
	last, next := f.current.Load(), newPublished(s, index)
	if s.Key() == last.state.Key() {
		next.hash = last.hash
	} else if f.onPublish != nil {
		f.onPublish(s)
	}
	f.current.Store(next)
	f.wake()
}

// wake wakes those that wait for a State.
func (f *fsm) wake() { close(*f.changed.Swap(new(make(chan struct{})))) }

// Apply implements raft.FSM. Raft calls it for each command, in the order of
// the log, at every replica.
func (f *fsm) Apply(l *raft.Log) any {
	next, result, err := f.current.Load().state.ApplyEncoded(l.Data)
	f.publish(next, l.Index)
	return outcome{result, err}
}

// Snapshot implements raft.FSM. It costs nothing, as the State is immutable:
// raft writes it while later commands are applied.
func (f *fsm) Snapshot() (raft.FSMSnapshot, error) { return fsmSnapshot{f.current.Load().state}, nil }

// Restore implements raft.FSM. Raft calls it at startup, and when the leader no
// longer has the part of the log that this replica lacks.
func (f *fsm) Restore(r io.ReadCloser) error {
	s, err := Restore(r)
	if err == nil {
		f.publish(s, f.restoredIndex())
	}
	return err
}

// An fsmSnapshot writes a State to raft's snapshot store.
type fsmSnapshot struct{ state *State }

func (s fsmSnapshot) Persist(sink raft.SnapshotSink) error {
	if err := s.state.Snapshot(sink); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return sink.Close()
}

func (s fsmSnapshot) Release() {}
