package triage

import (
	"cmp"
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/identity/dated"
)

// Names are all names of a node, its own first. They are a part of an incident's identity.
//
// A node's own name changes when it is merged, split or renamed, but its problems come from the runs of all its names.
// So whatever is stored about an incident, an action or an alert, is stored with Names, and applies to any node that
// has one of them today.
type Names []graph.Name

// maxStoredNames limits the names that are stored with an action or an alert. A dated series can have hundreds.
const maxStoredNames = 32

// NamesOf returns the names of a node. Those with dates come last, the latest first.
func NamesOf(n *view.Node) Names {
	var undated, withDate Names
	for _, alias := range n.Aliases {
		if _, _, hasDate := dated.Replace(alias.Name); hasDate {
			withDate = append(withDate, alias)
		} else {
			undated = append(undated, alias)
		}
	}
	slices.SortFunc(undated, graph.Name.Compare)
	slices.SortFunc(withDate, func(a, b graph.Name) int { return cmp.Or(cmp.Compare(b.Name, a.Name), b.Compare(a)) })
	return slices.Concat(Names{n.Name}, undated, withDate)
}

// StoredAliases returns the names to store beside the node's own.
func (names Names) StoredAliases() []graph.Name {
	return names[min(1, len(names)):min(maxStoredNames, len(names))]
}

// LoadNames returns the names of some resolved nodes. It may reorder the IDs.
func LoadNames(ctx context.Context, v view.View, ids []graph.ID) (map[graph.ID]Names, []view.Gap, error) {
	names := make(map[graph.ID]Names, len(ids))
	if len(ids) == 0 {
		return names, nil, nil
	}
	gaps, err := v.Nodes(ctx, graph.SortedSet(ids), 0, func(n view.Node) error {
		names[n.ID] = NamesOf(&n)
		return nil
	})
	return names, gaps, err
}
