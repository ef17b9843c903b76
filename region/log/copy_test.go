package log

import (
	"errors"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
)

func TestSegmentEndsAtDurableEntry(t *testing.T) {
	l := open(t, vfs.NewMem())
	add(t, l, "a")
	// This is what readers see of a commit that waits for its fsync.
	if err := l.db.Set(offsetKey(entryPrefix, 2), appendEntry(nil, 0, event("b")), pebble.NoSync); err != nil {
		t.Fatal(err)
	}
	if s, err := l.ReadSegment(t.Context(), graph.LogPosition{}, 1<<20); err != nil || len(s.Entries) != 1 {
		t.Errorf("ReadSegment = %d entries, %v; want 1", len(s.Entries), err)
	}
}

func TestLaggingCopyDisownsWhatItLacks(t *testing.T) {
	l, lagging := open(t, vfs.NewMem()), open(t, vfs.NewMem())
	err := l.BeginTimeline()
	kept, lost := l.Position(add(t, l, "a")), l.Position(add(t, l, "b"))
	err = errors.Join(err, l.BeginTimeline())
	s, read := l.ReadSegment(t.Context(), graph.LogPosition{}, 1)
	if err := errors.Join(err, read, lagging.AppendSegment(s), lagging.BeginTimeline()); err != nil {
		t.Fatal(err)
	}
	if got := lagging.End(); got != kept {
		t.Errorf("End = %s, want %s", got, kept)
	}
	if err := lagging.Check(lost); !errors.Is(err, ErrOtherHistory) {
		t.Errorf("Check(%s) = %v, want ErrOtherHistory", lost, err)
	}
}

func TestCopyLosesADeletedDeadLetter(t *testing.T) {
	l, standby := open(t, vfs.NewMem()), open(t, vfs.NewMem())
	deliver := func(d Delivery, want int) {
		t.Helper()
		_, err := l.AppendDelivery(t.Context(), d)
		s, read := l.ReadSegment(t.Context(), standby.End(), 1<<20)
		if err := errors.Join(err, read, standby.AppendSegment(s)); err != nil {
			t.Fatal(err)
		}
		for _, log := range []*Log{l, standby} {
			if letters, err := log.DeadLetters("", 10); err != nil || len(letters) != want {
				t.Fatalf("%d dead letters, %v; want %d", len(letters), err, want)
			}
		}
	}
	letter := DeadLetter{Source: "kafka", Body: []byte("{")}
	deliver(Delivery{Events: [][]graph.Delta{nil, nil}, Undecoded: map[int]DeadLetter{0: letter, 1: letter}}, 2)
	state := l.BeginBeside()
	if err := state.DeleteDeadLetter("2.0"); err != nil {
		t.Fatal(err)
	}
	deliver(Delivery{State: state}, 1)
	if err := l.BeginBeside().DeleteDeadLetter("2.0"); !errors.Is(err, ErrNoDeadLetter) {
		t.Errorf("deleting it again: %v", err)
	}
}
