package region

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/log"
)

// A lingeringStore shows its first batch, but returns from Apply only when somebody asks what it has applied.
type lingeringStore struct {
	*pebble.Store
	shown   chan struct{}
	isShown atomic.Bool
	asked   chan struct{}
	release func()
}

func (s *lingeringStore) Apply(ctx context.Context, b plan.Batch) error {
	err := s.Store.Apply(ctx, b)
	if !s.isShown.Swap(true) {
		close(s.shown)
		<-s.asked
	}
	return err
}

func (s *lingeringStore) Applied(ctx context.Context) (graph.Mark, error) {
	if s.isShown.Load() {
		s.release()
	}
	return s.Store.Applied(ctx)
}

func TestHeadIsNotBehindAView(t *testing.T) {
	fs := vfs.NewMem()
	o := pebble.Options{Region: "eu", CacheBytes: 1 << 20, MemTableBytes: 1 << 20, FS: fs, Log: quietLog}
	inner, err := pebble.Open("graph", o)
	if err != nil {
		t.Fatal(err)
	}
	store := &lingeringStore{Store: inner, shown: make(chan struct{}), asked: make(chan struct{})}
	store.release = sync.OnceFunc(func() { close(store.asked) })
	l, err := log.Open("log", log.Options{FS: fs, Log: quietLog})
	if err != nil {
		t.Fatal(err)
	}
	n, err := New(store, l, Options{Region: "eu", MinFree: -1, Log: quietLog})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	done := make(chan error)
	go func() { done <- n.Run(ctx) }()
	defer func() {
		stop()
		store.release()
		if err := errors.Join(<-done, l.Close(), inner.Close()); err != nil {
			t.Error(err)
		}
	}()

	// Ask for the head while the store shows a batch that the node is still writing.
	table := graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "ns", Name: "orders"}
	delta := graph.Delta{Subject: table, Origin: "test", Time: 1}
	delta.Content.Writes = []graph.Dataset{{Name: table}}
	if _, err := n.Append(ctx, [][]graph.Delta{{delta}}); err != nil {
		t.Fatal(err)
	}
	<-store.shown
	v, err := n.View(ctx, view.At{})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = v.Close() }()
	if head, _ := n.Head(); head.Mark.Revision == 0 || head.Mark.Revision < v.Marks()["eu"].Revision {
		t.Errorf("the head is at %v, and the view at %v", head.Mark, v.Marks())
	}
}
