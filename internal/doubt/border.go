package doubt

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/cluster/remote"
	"headwater/internal/mention"
	"headwater/internal/phrase"
	"headwater/internal/problem"
)

// Unruled has the namespaces that several regions report while no rule says whose they are, each with these regions.
// Namespaces are folded.
type Unruled map[string][]string

// lookUpBorder adds the names that other regions would have for a data store to the probable twins.
func (f *finder) lookUpBorder(n *view.Node, use mention.Use) {
	if len(f.Unruled) == 0 || n.ID.Kind() != graph.DataStoreKind || !canBeMentioned(n.Facts.Kind, n.Name.Name) {
		return
	}
	for _, name := range append([]graph.Name{n.Name}, n.Aliases...) {
		twin := name.Normalized()
		for _, twin.Region = range f.Unruled[twin.Namespace] {
			if twin.Region != name.Region {
				hit := twinHit{store: n.ID, twin: twin.ID(), use: use, across: [2]graph.Name{name, twin}}
				f.twins = append(f.twins, hit)
			}
		}
	}
}

// describeBorders returns one doubt for each namespace of some twins in other regions.
func (f *finder) describeBorders(hits []twinHit) (doubts []Doubt) {
	byNamespace := map[string][]twinHit{}
	for _, t := range hits {
		byNamespace[t.across[1].Namespace] = append(byNamespace[t.across[1].Namespace], t)
	}
	for namespace, hits := range byNamespace {
		var nodes []graph.ID
		var tables, regions []string
		for _, t := range hits {
			nodes, tables = append(nodes, t.store, t.twin), append(tables, t.across[0].Name)
			regions = append(regions, t.across[0].Region, t.across[1].Region)
		}
		slices.Sort(tables)
		slices.Sort(regions)
		d := OfProblem(Twin, graph.SortedSet(nodes), problem.TablesUnlinked.New(
			enumerate(slices.Compact(regions)), enumerate(slices.Compact(tables)), namespace))

		// The region further upstream is the likelier owner.
		owner := hits[0].across[0].Region
		if hits[0].use == mention.Writes {
			owner = hits[0].across[1].Region
		}
		d.Remedy, d.about = borderRemedy(namespace, owner), hits[0].store
		d.Origin, d.Cause = f.withAcceptance(originOfBorder(namespace), ""), causeOfBorder(namespace)
		doubts = append(doubts, d)
	}
	return doubts
}

// describeAllBorders is describeBorders for an answer about the whole graph.
func (f *finder) describeAllBorders() (doubts []Doubt) {
	for namespace, regions := range f.Unruled {
		if remote.IsAllowedIn(namespace) {
			continue // traces may have connected its topics
		}
		d := OfProblem(Twin, nil, problem.NamespaceUnlinked.New(enumerate(slices.Clone(regions)), namespace))
		d.Origin, d.Cause = f.withAcceptance(originOfBorder(namespace), ""), causeOfBorder(namespace)
		d.setRemedy(d.Cause.Remedy)
		if f.withheld {
			d = f.withhold(Twin, nil, d.Origin)
		}
		doubts = append(doubts, d)
	}
	return doubts
}

func originOfBorder(namespace string) Origin {
	return Origin{ID: newID("namespace", namespace), Label: namespace}.because(problem.NamespaceWithoutOwner.New())
}

func causeOfBorder(namespace string) Cause {
	c := causeOfProblem(Twin, problem.NamespaceInRegions.New(namespace))
	c.Remedy = phrase.Text("Set the region that owns it (headwater doctor suggests one), " +
		"or replace the region with --apart: headwater admin namespace set " + shellWords(namespace) + " REGION")
	return c
}

func borderRemedy(namespace, owner string) string {
	return "If they are the same, name an owner; any region works, and headwater doctor proposes the best. " +
		"Otherwise, replace the region with --apart: headwater admin namespace set " + shellWords(namespace, owner)
}

// NeedsRule reports whether it takes a rule to join the names that several regions have in a namespace. Services and
// their URLs are joined by traces.
func NeedsRule(namespace string) bool {
	scheme, _, _ := strings.Cut(namespace, "://")
	return scheme != "http" && scheme != "https" && !strings.HasPrefix(namespace, graph.ServiceScheme)
}
