package sharing

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"headwater/gateway/border"
	"headwater/graph"
	"headwater/internal/cluster/shared"
	"headwater/internal/identity/earlier"
)

// shareLifetimes tells regions about the earlier tables and columns that others know under some of their names, and
// about the snapshots that others have taken of their own.
func (s *Sharer) shareLifetimes(ctx context.Context, index *border.Index, names map[string][]graph.ID) error {
	// Few names have been used again, so these are found first.
	answers, err := CallEach(ctx, s, shared.FindLifetimes, names)
	var nodes []graph.ID
	isRead := map[graph.ID]bool{}
	for _, a := range answers {
		for _, found := range a.Value {
			nodes, isRead[found.Name] = append(nodes, index.Node(found.Name)), true
		}
	}
	if err != nil || len(nodes) == 0 {
		return err
	}

	// The other names of these nodes may have snapshots.
	nodes = graph.SortedSet(nodes)
	names = namesByRegion(index, nodes)
	for region, own := range names {
		names[region] = slices.DeleteFunc(own, func(name graph.ID) bool { return isRead[name] })
	}
	maps.DeleteFunc(names, func(_ string, own []graph.ID) bool { return len(own) == 0 })
	others, err := CallEach(ctx, s, shared.ReadLifetimes, names)
	if err != nil {
		return err
	}

	seen := map[graph.ID]map[string]shared.Lifetimes{}
	for _, a := range append(answers, others...) {
		for _, found := range a.Value {
			node := index.Node(found.Name)
			if seen[node] == nil {
				seen[node] = map[string]shared.Lifetimes{}
			}
			seen[node][a.Region] = add(seen[node][a.Region], found)
		}
	}
	lessons := map[string][]shared.Lifetimes{}
	for _, node := range nodes {
		for region, name := range regionalNames(index, node) {
			lesson := lessonFor(region, seen[node], index.Resolve)
			lesson.Name = name
			lessons[region] = append(lessons[region], lesson)
		}
	}
	_, err = CallEach(ctx, s, shared.LearnLifetimes, lessons)
	return err
}

func add(a, b shared.Lifetimes) shared.Lifetimes {
	return shared.Lifetimes{
		Earlier: slices.Concat(a.Earlier, b.Earlier), Snapshots: slices.Concat(a.Snapshots, b.Snapshots),
		Altered: max(a.Altered, b.Altered), Table: cmp.Or(a.Table, b.Table),
	}
}

// lessonFor returns what a region needs of all that the others have seen of a table.
func lessonFor(
	region string, seen map[string]shared.Lifetimes, resolve func(graph.Name) graph.Name,
) (lesson shared.Lifetimes) {
	for _, other := range slices.Sorted(maps.Keys(seen)) {
		if other != region {
			lesson = add(lesson, seen[other])
		}
	}
	lesson.Table = graph.Name{}

	// Lineage crosses the border only at names of the region's own, which a rule joins with the other's.
	for i := range lesson.Earlier {
		e, own := &lesson.Earlier[i], seen[region].Table
		own.Name += strings.TrimPrefix(e.To.Name, earlier.FormerTable(e.To.Name))
		if e.To.Column == "" && resolve(own).ID() == resolve(e.To).ID() {
			e.To = own
		}
	}
	lesson.Snapshots = slices.DeleteFunc(lesson.Snapshots, func(at int64) bool {
		return !slices.ContainsFunc(seen[region].Earlier, func(e shared.Earlier) bool {
			return e.From <= at && at < e.Until
		})
	})
	return lesson
}
