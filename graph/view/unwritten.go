package view

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/columntype"
)

// KnownColumnsWith returns what KnownColumns will return for a node once some further reports about it are stored. It
// lets a region analyze SQL with schemas that it is still writing.
func (v *rowView) KnownColumnsWith(ctx context.Context, node graph.ID, unwritten []ReportedFacts) ([]string, error) {
	if len(unwritten) == 0 && v.remote() { // whole nodes have local copies
		var paths []string
		_, err := v.Nodes(ctx, []graph.ID{node}, WantDocumented, func(n Node) error {
			paths = columntype.Paths(n.Facts.Columns)
			return nil
		})
		return paths, err
	}
	names, err := v.names(node)
	if err != nil {
		return nil, err
	}
	pieces := slices.Clone(unwritten)
	err = v.facts(ctx, v.rows, names, func(name graph.ID, p ReportedFacts) error {
		if name != node {
			p.Alias = name
		}
		replaces := func(u ReportedFacts) bool {
			return u.Contribution == p.Contribution && u.Rank == p.Rank && u.Alias == p.Alias
		}
		if !slices.ContainsFunc(unwritten, replaces) {
			pieces = append(pieces, p)
		}
		return nil
	})

	// Of equal reports, a store emits only the newest.
	slices.SortFunc(pieces, compareFacts)
	var distinct []ReportedFacts
	for _, p := range pieces {
		isEqual := func(d ReportedFacts) bool {
			return d.Rank == p.Rank && d.Alias == p.Alias && d.Facts.Equal(&p.Facts)
		}
		if p.Rank == plan.RankSelf || len(unwritten) == 0 || !slices.ContainsFunc(distinct, isEqual) {
			distinct = append(distinct, p)
		}
	}
	var k nodeFacts
	k.facts, k.documented, _, _ = mergeFacts(distinct)
	n, _ := k.node(node, WantDocumented)
	return columntype.Paths(n.Facts.Columns), err
}
