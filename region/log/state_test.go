package log

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/internal/testkit/statetest"
)

func openInMemory(t *testing.T, fs vfs.FS) *Log {
	t.Helper()
	l, err := Open("log", Options{FS: fs})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	return l
}

func listState(s interface {
	Scan(from, to string, f func(string, []byte) bool)
}, from, to string) string {
	var list strings.Builder
	s.Scan(from, to, func(key string, value []byte) bool {
		fmt.Fprintf(&list, "%s=%s ", key, value)
		return true
	})
	return list.String()
}

func TestState(t *testing.T) {
	fs := vfs.NewCrashableMem()
	l, follower := openInMemory(t, fs), openInMemory(t, vfs.NewMem())
	if err := l.BeginTimeline(); err != nil {
		t.Fatal(err)
	}
	random := rand.New(rand.NewPCG(1, 2))
	key := func() string { return fmt.Sprintf("k%02d", random.IntN(40)) }
	committed := statetest.Map{}
	for round := range 200 {
		tx, model := l.Begin(), maps.Clone(committed)
		for range random.IntN(8) {
			switch from, to := key(), key(); random.IntN(8) {
			case 0:
				tx.DeleteRange(from, to)
				model.DeleteRange(from, to)
			case 1:
				tx.Set(from, nil)
				model.Set(from, nil)
			default:
				tx.Set(from, []byte(to))
				model.Set(from, []byte(to))
			}
			from, to := key(), key()
			if got, want := listState(tx, from, to)+string(tx.Get(to)), listState(model, from, to)+string(model.Get(to)); got != want {
				t.Fatalf("round %d: a transaction sees %s, want %s", round, got, want)
			}
		}
		if round%5 == 0 {
			continue // it is abandoned
		}
		if _, err := l.AppendDelivery(t.Context(), Delivery{Events: make([][]graph.Delta, round%3), State: tx}); err != nil {
			t.Fatal(err)
		}
		committed = model
	}
	check := func(t *testing.T, l *Log) {
		if got, want := listState(l.Begin(), "", "z"), listState(committed, "", "z"); got != want || want == "" {
			t.Errorf("the state is %s, want %s", got, want)
		}
	}
	t.Run("survives_a_crash", func(t *testing.T) { check(t, openInMemory(t, fs.CrashClone(vfs.CrashCloneCfg{}))) })
	t.Run("follows_from_the_entries", func(t *testing.T) {
		segment, err := l.ReadSegment(t.Context(), follower.End(), 1<<20)
		if err == nil {
			err = follower.AppendSegment(segment)
		}
		if err != nil {
			t.Fatal(err)
		}
		check(t, follower)
	})
	t.Run("a_copy_replaces_all_keys", func(t *testing.T) {
		other := openInMemory(t, vfs.NewMem())
		tx := other.Begin()
		tx.Set("a", []byte("stale"))
		tx.Set("x", []byte("stale"))
		if _, err := other.AppendDelivery(t.Context(), Delivery{State: tx}); err != nil {
			t.Fatal(err)
		}
		if err := l.CopyState(other.ApplyState); err != nil {
			t.Fatal(err)
		}
		check(t, other)
	})
}
