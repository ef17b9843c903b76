package sharing

import (
	"context"
	"maps"

	"headwater/gateway/border"
	"headwater/graph"
	"headwater/ingest/naming"
	"headwater/internal/cluster/shared"
	"headwater/internal/identity/dated"
)

// shareSeries makes the regions agree on which of some nodes are dates of one data store. Otherwise a region that has
// seen only one date would not meet another that has folded many.
func (s *Sharer) shareSeries(ctx context.Context, index *border.Index, nodes []graph.ID) error {
	// Collect the names that regions have for each pattern. Its own region may have it without any name on the border.
	patterns := map[graph.ID]bool{}
	for _, node := range nodes {
		name, _ := index.Name(node)
		pattern, _, isDated := dated.Split(name)
		if !isDated && !dated.IsPattern(name) || name.Region == "" {
			continue
		}
		id := naming.Respell(pattern).ID()
		if s.series[id] == nil {
			s.series[id] = map[graph.ID]string{id: name.Region}
		}
		for region, own := range regionalNames(index, node) {
			if own != node {
				s.series[id][own] = region
			}
		}
		if len(index.Sources(id)) == 0 {
			s.watch(id, node)
		}
		patterns[id] = true
	}
	if len(patterns) == 0 {
		return nil
	}

	patternOf := map[graph.ID]graph.ID{}
	namesOf := func(patterns map[graph.ID]bool) map[string][]graph.ID {
		byRegion := map[string][]graph.ID{}
		for pattern := range patterns {
			for name, region := range s.series[pattern] {
				byRegion[region], patternOf[name] = append(byRegion[region], name), pattern
			}
		}
		return byRegion
	}
	answers, err := CallEach(ctx, s, shared.FindSeries, namesOf(patterns))
	if err != nil {
		return err
	}

	// What is a series in one region becomes one in all. Its own region then knows it for names that come later.
	found := map[graph.ID]bool{}
	for _, a := range answers {
		for _, name := range a.Value {
			found[patternOf[name]] = true
		}
	}
	if _, err := CallEach(ctx, s, shared.LearnSeries, namesOf(found)); err != nil {
		return err
	}
	for pattern := range found {
		delete(s.series, pattern)
	}
	return nil
}

// shareAliasedDates connects the dated names in the aliases of the catalog with their series, if either is among some
// nodes.
func (s *Sharer) shareAliasedDates(ctx context.Context, index *border.Index, nodes []graph.ID) error {
	concerned := map[graph.ID]bool{}
	for _, node := range nodes {
		concerned[node] = true
	}
	regions, names, isDue := s.RegionNames(), map[string][]graph.Name{}, false
	for a := range index.Catalog().Aliases() {
		for _, end := range []graph.Name{a.From.Graph(), a.To.Graph()} {
			pattern, _, isDated := dated.Split(end)
			if !isDated {
				continue
			}

			// Any region that shares the namespace may have the series.
			end, pattern = naming.Typed(end), naming.Typed(pattern)
			node := index.Resolve(end).ID()
			for _, region := range regions {
				end.Region, pattern.Region = region, region
				if index.Resolve(end).ID() != node {
					continue
				}
				series := index.Node(pattern.ID())
				if len(index.Sources(series)) == 0 {
					s.watch(series, node)
				}
				names[region], isDue = append(names[region], end), isDue || concerned[node] || concerned[series]
			}
		}
	}
	if !isDue {
		return nil
	}
	maps.DeleteFunc(names, func(region string, _ []graph.Name) bool {
		f := s.Region(region)
		return f == nil || f.Missing() != "" // it must not hold up the others
	})
	_, err := CallEach(ctx, s, shared.StoreDates, names)
	return err
}
