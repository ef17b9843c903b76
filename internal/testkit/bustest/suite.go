package bustest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"headwater/graph"
	"headwater/region/bus"
)

// A Harness opens the stream to be tested.
type Harness struct {
	// Store returns an empty store.
	Store func(t testing.TB) Store
	// Serve opens the stream of a region. It is called again after the region was restarted; streams that it opened
	// before may end with the region's Context.
	Serve func(t testing.TB, r *Region) bus.Stream
	// MaxHistories limits the number of random histories for slow streams. Default: as many as rapid runs.
	MaxHistories int
}

// all selects every name.
var all = bus.Filter{All: true}

// Run tests a stream.
func Run(t *testing.T, h Harness) {
	for _, c := range []struct {
		name string
		test func(*testing.T, Harness)
	}{
		{"Order", testOrder},
		{"ResumeFromAnyCursor", testResume},
		{"NewEntries", testNewEntries},
		{"Heartbeats", testHeartbeats},
		{"Filter", testFilter},
		{"LargeEntry", testLargeEntry},
		{"Cancellation", testCancellation},
		{"ConcurrentFollowers", testConcurrentFollowers},
		{"SnapshotThenFollow", testSnapshot},
		{"ExpiredCursor", testExpired},
		{"Recovery", testRecovery},
		{"RestoredAndChanged", testRestored},
		{"RestoredAndBehind", testRestoredBehind},
		{"NewEpoch", testNewEpoch},
	} {
		t.Run(c.name, func(t *testing.T) { c.test(t, h) })
	}
}

func (h Harness) start(t testing.TB) *Region {
	return NewRegion(t, func() Store { return h.Store(t) })
}

// each returns a list for each name.
func each(names []graph.Name) (lists [][]graph.Name) {
	for i := range names {
		lists = append(lists, names[i:i+1])
	}
	return lists
}

func testOrder(t *testing.T, h Harness) {
	r := h.start(t)
	s := h.Serve(t, r)
	for i := range 20 {
		r.Apply(tables(fmt.Sprint("a", i), i%4), tables(fmt.Sprint("b", i), 3), nil)
	}
	w := newFollower(t, s, all)
	w.followThrough(uint64(len(r.Entries(1))))
	if diff := cmp.Diff(r.Entries(1), w.entries); diff != "" {
		t.Errorf("entries differ (-written +received):\n%s", diff)
	}
	first := w.entries[0]
	if first.Sequence != 1 || first.Mark != (graph.Mark{Position: 2, Revision: 1}) || first.At != 2 ||
		len(first.Names) != 3 ||
		!slices.Contains(first.Touched, bus.ShortID(first.Names[2].ID())) || len(first.Touched) != 4 {
		t.Errorf("the first entry is %+v", first)
	}
}

func testResume(t *testing.T, h Harness) {
	r := h.start(t)
	s := h.Serve(t, r)
	r.Apply(each(tables("a", 6))...)
	r.Apply(each(tables("b", 6))...)
	entries := r.Entries(1)
	for at := range entries {
		w := newFollower(t, s, all)
		if at > 0 {
			w.cursor = entries[at-1].Cursor()
		}
		w.followThrough(12)
		if diff := cmp.Diff(entries[at:], w.entries); diff != "" || w.duplicates > 0 {
			t.Errorf("from %d: %d duplicates\n%s", at, w.duplicates, diff)
		}
	}
}

func testNewEntries(t *testing.T, h Harness) {
	r := h.start(t)
	w := newFollower(t, h.Serve(t, r), all)
	for i := range 20 {
		r.Apply(each(tables(fmt.Sprint("a", i), 1+i%3))...)
		w.followThrough(uint64(len(r.Entries(1))))
	}
	if diff := cmp.Diff(r.Entries(1), w.entries); diff != "" {
		t.Error(diff)
	}
}

func testHeartbeats(t *testing.T, h Harness) {
	r := h.start(t)
	w := newFollower(t, h.Serve(t, r), all)
	r.Apply(tables("a", 1))
	w.followThrough(1)
	for range 3 {
		r.Apply(nil, nil)
		head, _ := r.Head()
		if err := w.followUntil(func() bool { return w.mark == head.Mark }); err != nil {
			t.Fatalf("at %+v, want %+v: %v", w.mark, head.Mark, err)
		}
	}
	if w.mark != (graph.Mark{Position: 7, Revision: 1}) || len(w.entries) != 1 {
		t.Errorf("mark %+v after %d entries", w.mark, len(w.entries))
	}
}

func testFilter(t *testing.T, h Harness) {
	r := h.start(t)
	s := h.Serve(t, r)
	names := []graph.Name{table("pg://db", "shop.orders"), table("pg://db", "shop.items"), table("s3://lake", "raw/a"),
		table("s3://lake", "raw"),
		table("s3://lake", "rax"), table("hive://meta", "mart.sales"), table("kafka://b", "t")}
	r.Apply(names)
	r.Apply(each(names)...)
	for _, c := range []struct {
		filter bus.Filter
		want   []int
	}{
		{bus.Filter{}, nil},
		{bus.Filter{All: true}, []int{0, 1, 2, 3, 4, 5, 6}},
		{bus.Filter{Namespaces: []string{"pg://db", "HIVE://meta"}}, []int{0, 1, 5}},
		{bus.Filter{Names: []bus.QualifiedName{{Namespace: "hive://meta", Name: "Mart.Sales"},
			{Namespace: "pg://db", Name: "shop"}}}, []int{5}},
		{bus.Filter{Prefixes: []bus.QualifiedName{{Namespace: "s3://lake", Name: "raw/"},
			{Namespace: "s3://lake", Name: "raw/a/b"}}}, []int{2}},
		{bus.Filter{Prefixes: []bus.QualifiedName{{Namespace: "s3://lake", Name: "raw"},
			{Namespace: "hive://Meta", Name: "MART."}}, Namespaces: []string{"kafka://b"}}, []int{2, 3, 5, 6}},
	} {
		want := map[graph.Name]bool{}
		for _, i := range c.want {
			want[names[i]] = true
		}
		w := newFollower(t, s, c.filter)
		w.followThrough(8)
		snap := newFollower(t, s, c.filter)
		snap.snapshot()
		if diff := cmp.Diff(want, w.names); diff != "" {
			t.Errorf("%+v: names from Follow differ:\n%s", c.filter, diff)
		}
		if diff := cmp.Diff(want, snap.names); diff != "" {
			t.Errorf("%+v: names from Snapshot differ:\n%s", c.filter, diff)
		}
		entries := r.Entries(1)
		for i, e := range w.entries {
			if !slices.Equal(e.Touched, entries[i].Touched) || e.Cursor() != entries[i].Cursor() ||
				e.Mark != entries[i].Mark {
				t.Errorf("%+v: entry %+v, want %+v except for the names", c.filter, e, entries[i])
			}
		}
		if snap.cursor != entries[7].Cursor() {
			t.Errorf("snapshot as of %s, want %s", snap.cursor, entries[7].Cursor())
		}
	}
}

func testLargeEntry(t *testing.T, h Harness) {
	r := h.start(t)
	s := h.Serve(t, r)
	r.Apply(tables("small", 1))
	large := tables("a", 1500)
	for i := range large {
		large[i].Namespace = "pg://" + strings.Repeat("a.long.host.", 170) // 3 MB in all
	}
	r.Apply(large)
	r.Apply(tables("small", 1))
	w := newFollower(t, s, all)
	w.followThrough(3)
	if diff := cmp.Diff(r.Entries(1), w.entries); diff != "" {
		t.Errorf("the entries differ: %.2000s", diff)
	}
}

func testCancellation(t *testing.T, h Harness) {
	r := h.start(t)
	s := h.Serve(t, r)
	r.Apply(tables("a", 3))
	ctx, cancel := context.WithCancel(context.Background())
	received := make(chan struct{})
	done := make(chan error, 1)
	go func() {
		var once sync.Once
		done <- s.Follow(ctx, bus.Cursor{}, all,
			func([]bus.Entry) error { once.Do(func() { close(received) }); return nil })
	}()
	<-received
	cancel()
	if err := <-done; !errors.Is(err, context.Canceled) {
		t.Errorf("Follow returned %v, want context.Canceled", err)
	}
	ignore := func([]bus.Entry) error { return nil }
	if err := s.Follow(ctx, bus.Cursor{}, all, ignore); !errors.Is(err, context.Canceled) {
		t.Errorf("Follow with a canceled context: %v", err)
	}
	if _, err := s.Snapshot(ctx, all, func([]graph.Name) error { return nil }); !errors.Is(err, context.Canceled) {
		t.Errorf("Snapshot with a canceled context: %v", err)
	}
	emitErr := errors.New("emit failed")
	fail := func([]bus.Entry) error { return emitErr }
	if err := s.Follow(context.Background(), bus.Cursor{}, all, fail); !errors.Is(err, emitErr) {
		t.Errorf("the error of emit became %v", err)
	}
	failNames := func([]graph.Name) error { return emitErr }
	if _, err := s.Snapshot(context.Background(), all, failNames); !errors.Is(err, emitErr) {
		t.Errorf("the error of emit became %v", err)
	}
}

func testConcurrentFollowers(t *testing.T, h Harness) {
	const followers, batches = 12, 40
	r := h.start(t)
	s := h.Serve(t, r)
	var all [followers]*follower
	var wg sync.WaitGroup
	for i := range all {
		w := newFollower(t, s, bus.Filter{All: i%2 == 0})
		all[i] = w
		wg.Go(func() {
			if err := w.followUntil(func() bool { return w.cursor.Sequence == 2*batches }); err != nil {
				t.Errorf("follower %d at %s: %v", i, w.cursor, err)
			}
		})
	}
	for i := range batches {
		r.Apply(tables(fmt.Sprint("a", i), 2), nil, tables(fmt.Sprint("b", i), 1))
	}
	wg.Wait()
	head, _ := r.Head()
	for i, w := range all {
		if w.cursor != head.Cursor || len(w.entries) != 2*batches {
			t.Errorf("follower %d received %d entries and is at %s, want %s", i, len(w.entries), w.cursor, head.Cursor)
		}
	}
}
