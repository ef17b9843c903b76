package derived

import (
	"context"
	"encoding/gob"
	"log/slog"
	"maps"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"headwater/gateway/feed"
	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
	"headwater/region/bus"
	"headwater/region/cdc"
)

// names is an index of the names of all nodes.
type names struct{ byID map[graph.ID]string }

func (n *names) Set(node *view.Node)         { n.byID[node.ID] = node.Name.Name }
func (n *names) Remove(id graph.ID)          { delete(n.byID, id) }
func (n *names) Outdated() bool              { return false }
func (n *names) Save(out *gob.Encoder) error { return out.Encode(n.byID) }
func (n *names) Load(in *gob.Decoder) error  { return in.Decode(&n.byID) }

// A quietRegion has one job and its table, and does not change. Its epoch may.
type quietRegion struct {
	store *pebble.Store
	head  bus.Head
	down  atomic.Bool
}

func (r *quietRegion) Background() view.Reader           { return r.store }
func (r *quietRegion) Head() (bus.Head, <-chan struct{}) { return r.head, nil }

func (r *quietRegion) graph() (*feed.Graph, error) {
	region := feed.Region{Source: cdc.Region{Store: r.store, Node: r}}
	if r.down.Load() {
		region.Source = nil
	}
	return &feed.Graph{Reader: r.store, Regions: map[string]feed.Region{"eu": region}}, nil
}

func newQuietRegion(t *testing.T) *quietRegion {
	store, err := pebble.Open(t.TempDir(), pebble.Options{Region: "eu", Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = store.Close() })
	d := graph.Delta{Subject: graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "jobs", Name: "load"}, Origin: "task", Time: 2}
	d.Content.Writes = []graph.Dataset{{Name: graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "db", Name: "orders"}}}
	if err := (&graphtest.Feeder{Region: "eu"}).Feed(t.Context(), []view.Store{store}, d); err != nil {
		t.Fatal(err)
	}
	mark, err := store.Applied(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return &quietRegion{store: store, head: bus.Head{Cursor: bus.Cursor{Epoch: "first", Sequence: 1}, Mark: mark}}
}

func TestRunnerScansOnlyIfItCannotResume(t *testing.T) {
	region, file := newQuietRegion(t), filepath.Join(t.TempDir(), "names")
	for _, step := range []struct {
		name, epoch string
		version     int
		down        bool
		scans       uint64
	}{
		{"the region is down at first", "first", 1, true, 2},
		{"a restart", "first", 1, false, 0},
		{"the region is down after a restart", "first", 1, true, 0},
		{"another version of the index", "first", 2, false, 1},
		{"the region was restored", "second", 2, false, 1},
		{"a restart after that", "second", 2, false, 0},
	} {
		region.head.Cursor.Epoch = step.epoch
		r := NewRunner(Options[*names]{
			Feed: &feed.Feed{Graph: region.graph}, New: func() *names { return &names{map[graph.ID]string{}} },
			Version: step.version, Log: slog.New(slog.DiscardHandler),
		})
		r.File = file
		ctx, stop := context.WithCancel(t.Context())
		stopped := make(chan struct{})
		go func() { r.Run(ctx); close(stopped) }()
		if region.down.Store(step.down); step.down && r.Await(ctx, nil) {
			t.Errorf("%s: the index is current without its region", step.name)
		}
		region.down.Store(false)
		for !r.Await(ctx, nil) {
			time.Sleep(10 * time.Millisecond) // a slow scan is not repeated at once
		}
		stop()
		<-stopped
		if got := slices.Sorted(maps.Values(r.Index().byID)); !slices.Equal(got, []string{"load", "orders"}) || r.Scans.Load() != step.scans {
			t.Errorf("%s: %q after %d scans, want %d", step.name, got, r.Scans.Load(), step.scans)
		}
	}
}
