package pull

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/metadata"
)

// A comparingRegion is a fakeRegion that implements changeSink.
type comparingRegion struct{ *fakeRegion }

func (r comparingRegion) AppendChanges(ctx context.Context, events [][]graph.Delta) (ingest.Receipt, error) {
	return r.Append(ctx, events)
}

func (r comparingRegion) Fingerprint(d graph.Delta) uint64 {
	if d.State != graph.Declared {
		return 0
	}
	return graph.HashContent(graph.AppendContent(nil, &d.Content), &d.Content)
}

func (r comparingRegion) Unchanged(_ context.Context, outlines []*graph.Delta, fingerprints []uint64) (same []bool) {
	for i, d := range outlines {
		same = append(same, r.Fingerprint(r.reports[d.Subject.Name]) == fingerprints[i])
	}
	return same
}

// A catalogTracker applies table descriptions, and counts how many it decodes.
type catalogTracker struct {
	*Tracker
	region  comparingRegion
	decoded atomic.Int64
}

func newCatalogTracker(t *testing.T, compares bool) *catalogTracker {
	r := &fakeRegion{meta: map[string][]byte{}, reports: map[string]graph.Delta{}}
	c := &catalogTracker{region: comparingRegion{r}}
	o := Options{Sink: r, Store: r}
	if compares {
		o.Sink = c.region
	}
	o.Decode = func(_ context.Context, body []byte, at time.Time) ingest.Decoded {
		c.decoded.Add(1)
		return metadata.Decode(ingest.Message{Body: body, Received: at})
	}
	o.Admit = func(_ context.Context, events [][]graph.Delta) error {
		isRefused := func(d graph.Delta) bool { return d.Subject.Name == r.refused }
		if slices.ContainsFunc(slices.Concat(events...), isRefused) {
			return errors.New("forbidden")
		}
		return nil
	}
	var err error
	if c.Tracker, err = NewTracker(o); err != nil {
		t.Fatal(err)
	}
	return c
}

func (c *catalogTracker) contents() map[string]uint64 {
	all := map[string]uint64{}
	for name, d := range c.region.reports {
		all[name] = c.region.Fingerprint(d)
	}
	return all
}

func tableItem(i, version int) ingest.Item {
	ref := metadata.Ref{Namespace: "postgres://db:5432", Name: fmt.Sprint("db.s.t", i)}
	table := metadata.DataStore{Ref: ref, Description: fmt.Sprint(version), Deleted: version < 0}
	return ingest.Item{Where: ref.Name, Body: table.Message()}
}

func TestUnchangedTablesAreNotDecoded(t *testing.T) {
	c, u := newCatalogTracker(t, true), Update{Kind: Database}
	for i := range 2*batchSize + 1 {
		u.Items = append(u.Items, tableItem(i, 0))
	}
	apply := func() int64 {
		if result, err := c.Apply(t.Context(), "db", u); err != nil || result.Accepted != len(u.Items) {
			t.Fatal(result, err)
		}
		return c.decoded.Swap(0)
	}
	apply()
	delete(c.region.reports, "db.s.t700")
	if restoring, unchanged := apply(), apply(); restoring != 1 || unchanged != 0 {
		t.Errorf("decoded %d messages to restore one table, and then %d", restoring, unchanged)
	}

	// Permissions also apply to a known table in the last batch.
	before := c.contents()
	u.Items[0], c.region.refused = tableItem(1_000_000, 0), u.Items[len(u.Items)-1].Where
	if _, err := c.Apply(t.Context(), "db", u); err == nil || !cmp.Equal(before, c.contents()) {
		t.Errorf("a forbidden listing was stored: %v", err)
	}
}

func TestDigestsChangeNoResult(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 66))
	trackers := [2]*catalogTracker{newCatalogTracker(t, false), newCatalogTracker(t, true)}
	for step := range 300 {
		u := Update{Kind: Database, Began: time.Unix(int64(1+step), 0), Incremental: r.IntN(8) == 0}
		u.Partial = r.IntN(8) == 0
		for range r.IntN(12) {
			u.Items = append(u.Items, tableItem(r.IntN(6), []int{0, 0, 0, 1, -1}[r.IntN(5)]))
		}
		source := []string{"a", "a", "b"}[r.IntN(3)]
		var got [2]string
		for i, c := range trackers {
			result, err := c.Apply(t.Context(), source, u)
			s := c.state(source)
			got[i] = fmt.Sprint(result.Accepted, result.Deleted, result.Incomplete, err,
				c.contents(), s.Reports, s.Servers)
		}
		if got[0] != got[1] {
			t.Fatalf("step %d: %s", step, cmp.Diff(got[0], got[1]))
		}
	}
}
