package graphtest

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// Rebuild returns a model that is built only from the contributions of a store.
func Rebuild(ctx context.Context, store view.Store, region string) (*Model, error) {
	m := NewModel(region)
	var err error
	if m.mark, err = store.Applied(ctx); err != nil {
		return nil, err
	}
	for r, err := range store.Contributions(ctx, graph.Key{}) {
		if err != nil {
			return nil, err
		}
		s := plan.NewState()
		k := r.Key()
		if err := store.Load(ctx, plan.Need{Contributions: []graph.Key{k}, Parts: []graph.Key{k}}, s); err != nil {
			return nil, err
		}
		c := s.Contribution(k)
		if c == nil {
			return nil, fmt.Errorf("contribution %s of %s is listed but can't be loaded", r.Subject, r.Origin)
		}
		m.records[k], m.parts[k] = c.Record, c.StoredParts()
	}
	return m, nil
}

// CompareFlows returns an error if the current flows of two stores differ in any layer. It reads all nodes that have
// names or rows in either store.
func CompareFlows(ctx context.Context, got, want view.Store) error {
	ids := map[graph.ID]bool{}
	for _, s := range []view.Store{got, want} {
		for n, err := range s.Names(ctx) {
			if err != nil {
				return err
			}
			ids[n.ID()] = true
		}
	}
	if m, ok := want.(*Model); ok {
		rows, err := m.derive()
		if err != nil {
			return err
		}
		for row := range rows.flows {
			ids[row.Node.Base()] = true
			if row.Node.IsHub() {
				ids[row.Node] = true
			}
		}
	}
	all := slices.SortedFunc(maps.Keys(ids), graph.ID.Compare)
	var texts [2][]string
	for i, s := range []view.Store{got, want} {
		v, err := s.View(ctx, view.At{})
		if err != nil {
			return err
		}
		for layer := graph.TableLayer; layer <= graph.ControlLayer; layer++ {
			for _, dir := range []graph.Direction{graph.Upstream, graph.Downstream} {
				ask := view.FlowQuery{Layer: layer, Dir: dir, IncludeColumns: layer == graph.ColumnLayer}
				if _, err := v.Flows(ctx, all, ask, func(fs []view.Flow) error {
					for _, f := range fs {
						texts[i] = append(texts[i], fmt.Sprintf("%d %d %s %s %s %v %v", layer, dir, f.From, f.To,
							f.Kinds, f.Coarse, f.Contribution))
					}
					return nil
				}); err != nil {
					return err
				}
			}
		}
		if err := v.Close(); err != nil {
			return err
		}
		slices.Sort(texts[i])
	}
	if len(texts[1]) == 0 {
		return fmt.Errorf("no flows to compare")
	}
	if !slices.Equal(texts[0], texts[1]) {
		only := func(a, b []string) string {
			var list []string
			for _, line := range a {
				if _, ok := slices.BinarySearch(b, line); !ok && len(list) < 5 {
					list = append(list, line)
				}
			}
			return strings.Join(list, "\n")
		}
		return fmt.Errorf("flows differ: %d and %d; only in the first:\n%s\nonly in the second:\n%s", len(texts[0]),
			len(texts[1]), only(texts[0], texts[1]), only(texts[1], texts[0]))
	}
	return nil
}
