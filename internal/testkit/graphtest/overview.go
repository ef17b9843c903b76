package graphtest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/graph/view"
)

// testOverview compares overviews with counts that are made one data store at a time.
func (suite *Suite) testOverview(t *testing.T) {
	h, ts := NewHistory(77), suite.Open(t, true)
	for round := range 30 {
		h.Extend(t, 3)
		if round%10 == 9 {
			ts.Reopen(t, 0)
		}
		if err := h.CatchUp(t.Context(), ts.Store()); err != nil {
			t.Fatal(err)
		}
		want, err := countFlows(t.Context(), h.Model)
		if err != nil {
			t.Fatal(err)
		}
		got, gaps, err := overviewText(t.Context(), ts.Store())
		if err != nil {
			t.Fatal(err)
		}
		if !flowsInMemory(t, ts.Store()) {
			if gaps == 0 {
				t.Fatal("an overview without flows in memory has no gap")
			}
			return
		}
		if err := diffAnswers(fmt.Sprintf("overview in round %d", round), want, got); err != nil {
			t.Fatal(err)
		}
	}
}

func flowsInMemory(t *testing.T, r view.Reader) bool {
	v, err := r.View(t.Context(), view.At{})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = v.Close() }() // it was only read
	handles, ok := v.(view.HandleView)
	return ok && handles.Handles() != nil
}

// overviewText returns an overview as text, without containers that have neither data stores nor flows, and the number of
// its gaps.
func overviewText(ctx context.Context, r view.Reader) (text string, gaps int, err error) {
	v, err := r.View(ctx, view.At{})
	if err != nil {
		return "", 0, err
	}
	defer func() { _ = v.Close() }() // it was only read
	o, err := v.Overview(ctx)
	if err != nil {
		return "", 0, err
	}
	var lines []string
	name := func(i int) string {
		c := o.Containers[i]
		return c.Member("").Namespace + " " + strings.Join(c.Path, "/")
	}
	for i, c := range o.Containers {
		if c.DataStores > 0 {
			lines = append(lines, fmt.Sprintf("%s: %d", name(i), c.DataStores))
		}
	}
	for _, f := range o.Flows {
		lines = append(lines, fmt.Sprintf("%s -> %s: %d", name(f.From), name(f.To), f.Flows))
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n"), len(o.Gaps), nil
}

// countFlows returns what overviewText should.
func countFlows(ctx context.Context, m *Model) (string, error) {
	v, err := m.View(ctx, view.At{})
	if err != nil {
		return "", err
	}
	defer func() { _ = v.Close() }() // it was only read
	containers, deleted := map[graph.ID]string{}, map[graph.ID]bool{}
	var stores []graph.ID
	for n, err := range m.Names(ctx) {
		if err != nil {
			return "", err
		}
		if n.Kind != graph.DataStoreKind {
			continue
		}
		id := n.ID()
		containers[id] = n.Namespace + " " + strings.Join(view.ContainerPath(n), "/")
		node, err := v.Resolve(ctx, id)
		if err != nil {
			return "", err
		}
		if node == id {
			stores = append(stores, id)
		}
	}
	down := view.FlowQuery{Layer: graph.TableLayer, Dir: graph.Downstream, FromDeleted: true}
	flows, counts, used := map[string]int{}, map[string]int{}, map[graph.ID]bool{}
	var follow func(from, at graph.ID) error
	follow = func(from, at graph.ID) error {
		var through []graph.ID
		if _, err := v.Flows(ctx, []graph.ID{at}, down, func(found []view.Flow) error {
			for _, f := range found {
				if f.To.IsHub() {
					through = append(through, f.To)
					continue
				}
				used[from], used[f.To] = true, true
				deleted[f.To] = deleted[f.To] || f.ToDeleted
				flows[containers[from]+" -> "+containers[f.To]]++
			}
			return nil
		}); err != nil {
			return err
		}
		for _, hub := range through {
			if err := follow(from, hub); err != nil {
				return err
			}
		}
		return nil
	}
	for _, id := range stores {
		if err := follow(id, id); err != nil {
			return "", err
		}
	}
	if _, err := v.Nodes(ctx, stores, view.WantBrief, func(n view.Node) error {
		deleted[n.ID] = n.Deleted != 0
		return nil
	}); err != nil {
		return "", err
	}
	for id := range used {
		if !deleted[id] {
			counts[containers[id]]++
		}
	}
	var lines []string
	for _, m := range []map[string]int{flows, counts} {
		for name, n := range m {
			lines = append(lines, fmt.Sprintf("%s: %d", name, n))
		}
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n"), nil
}
