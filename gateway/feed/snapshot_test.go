package feed

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
	"headwater/region/cdc"
)

// A countingSource counts scans.
type countingSource struct {
	cdc.Region
	scans int
}

func (s *countingSource) Scan(ctx context.Context, layers []graph.Layer, emit func(*cdc.Batch) error) error {
	s.scans++
	return s.Region.Scan(ctx, layers, emit)
}

// buildPlainly adds every node and flow of the region to a builder.
func (r *testRegion) buildPlainly(t *testing.T) *snapshot.Snapshot {
	ctx := t.Context()
	v, err := r.store.View(ctx, view.At{})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = v.Close() }()
	resolve := func(id graph.ID) graph.ID {
		node, _ := v.Resolve(ctx, id)
		return node
	}
	var b snapshot.Builder
	if err := (cdc.Region{Store: r.store, Node: r}).Outline(ctx, func(batch *cdc.Batch) error {
		edits := batch.Entries[0].Edits
		for _, want := range []view.Want{0, view.WantColumns} {
			if _, err := v.Nodes(ctx, edits.Nodes, want, func(n view.Node) error {
				if len(n.Facts.Columns) > 0 || want != 0 {
					b.AddNode(&n)
				}
				return nil
			}); err != nil {
				return err
			}
		}
		for _, f := range edits.Flows {
			b.AddFlow(f.Layer, resolve(f.From), resolve(f.To.ID), resolve(f.Contribution.Subject), f.To.Coarse)
		}
		for _, e := range batch.Columns {
			b.AddColumn(resolve(e.Column), e.Read, e.Written)
		}
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	return b.Build()
}

func describeAll(s *snapshot.Snapshot) (lines []string) {
	for n := range snapshot.Node(s.Len()) {
		direct := slices.DeleteFunc(slices.Clone(s.Sources(n)), func(f snapshot.Flow) bool { return s.IsHub(f.Node) })
		lines = append(lines, fmt.Sprint(s.Name(n), s.Aliases(n), s.Kind(n), s.Deleted(n), s.Owners(n), s.Tags(n),
			s.Columns(n), s.Updated(n), s.Irregular(n), s.NameRanks()[n],
			direct, s.Inputs(nil, n), s.Writes(n), s.After(n)))
	}
	return lines
}

func describeDataStores(s *snapshot.Snapshot) (lines []string) {
	for n := range s.DataStores() {
		lines = append(lines, fmt.Sprint(s.Name(n), s.Aliases(n)))
	}
	return lines
}

func TestEditedSnapshotEqualsNewOne(t *testing.T) {
	for seed := range uint64(10) {
		r, random := openTestRegion(t, seed%3 == 2), graphtest.NewRandom(seed)
		random.Region = "eu"
		source := &countingSource{Region: cdc.Region{Store: r.store, Node: r}}
		r.graph.Regions["eu"] = Region{Source: source}
		whole, names := r.feed.Snapshots(WholeGraph, nil, ""), r.feed.Snapshots(DataStoreNames, nil, "")
		check := func(next func(context.Context) (*snapshot.Snapshot, error), lines func(*snapshot.Snapshot) []string) {
			got, err := next(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(lines(r.buildPlainly(t)), lines(got)); diff != "" {
				t.Fatalf("seed %d, at %v (-new +edited):\n%s", seed, r.head.Cursor, diff)
			}
		}
		for range 40 {
			for range 1 + random.IntN(3) {
				r.apply(t, new(random.Delta()), true)
			}
			check(whole, describeAll)
			check(names, describeDataStores)
		}
		if source.scans != 2 {
			t.Errorf("seed %d: %d scans, want one for each scope", seed, source.scans)
		}

		// An entry without edits can't be followed.
		r.addJob(t, "late", false)
		check(whole, describeAll)
	}
}

// Arrivals takes its times from records alone. They must be those of the contributions' current versions.
func TestCurrentSinceEqualsVersions(t *testing.T) {
	r, random := newTestRegion(t), graphtest.NewRandom(1)
	random.Region = "eu"
	for range 300 {
		d := random.Delta()
		r.apply(t, &d, true)
		v, err := r.store.View(t.Context(), view.At{})
		state, err2 := r.store.Snapshot()
		if err != nil || err2 != nil {
			t.Fatal(err, err2)
		}
		got, want, name := map[graph.Key]int64{}, map[graph.Key]int64{}, d.Subject.ID()
		node, _ := v.Resolve(t.Context(), name)
		_, err = v.Contributions(t.Context(), []graph.ID{node}, func(c plan.Version) error {
			if key := c.Record.Key(); c.Content != nil && key.Subject == name {
				want[key] = c.From
			}
			return nil
		})
		err2 = state.CurrentSince(t.Context(), []graph.ID{name}, func(k graph.Key, since int64) { got[k] = since })
		if err := errors.Join(err, err2, v.Close(), state.Close()); err != nil {
			t.Fatal(err)
		}
		if name.Kind() == graph.ProcessKind && !maps.Equal(got, want) {
			t.Fatalf("%s: got %v, want %v", d.Subject, got, want)
		}
	}
}

func TestCachedArrivalsEqualNewOnes(t *testing.T) {
	r := newTestRegion(t)
	for i := range 5 {
		r.addJob(t, fmt.Sprint("job", i), true)
		got, _, err := r.feed.Arrivals(t.Context())
		want, err2 := cdc.Region{Store: r.store, Node: r}.Arrivals(t.Context())
		if err != nil || err2 != nil || len(got) != i+1 || !slices.Equal(got, want) {
			t.Fatalf("got %v, %v; want %v, %v", got, err, want, err2)
		}
	}
}
