package heat

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
)

// maxIndexed is how many data stores an Index has. A search compares its text with all of them.
const maxIndexed = 20_000

// An Index has the hottest data stores, for searches. It is immutable, and does not keep its snapshot in memory.
type Index struct {
	// Both are sorted by heat. Names are folded.
	names []string
	nodes []indexed
}

// An indexed has what the filters of a search look at.
type indexed struct {
	id                      graph.ID
	region, namespace, kind string
	owners                  []string
}

func (n *indexed) isSelected(q *view.SearchQuery) bool {
	name := graph.Name{Kind: graph.DataStoreKind, Region: n.region, Namespace: n.namespace}
	return q.Selects(&view.Node{ID: n.id, Name: name, Facts: graph.Facts{Kind: n.kind, Owners: n.owners}})
}

// Index returns the index of the hottest data stores. It has none that nothing depends on and nobody uses.
func (h *Heat) Index() *Index {
	s, index := h.graph, &Index{}
	for _, n := range h.order[:min(len(h.order), maxIndexed)] {
		if len(s.Targets(n)) == 0 && h.demand.Uses(n) == 0 {
			break
		}
		name := s.Name(n)
		index.names = append(index.names, strings.Clone(view.SearchText(name)))
		index.nodes = append(index.nodes, indexed{s.ID(n), name.Region, name.Namespace, s.Kind(n), s.Owners(n)})
	}
	return index
}

// Search returns up to limit data stores that matched a query when the index was made: the best class of match first, and the
// hottest first within a class. It ignores the query's tag and page. A nil Index is empty.
func (x *Index) Search(q view.SearchQuery, limit int) []graph.ID {
	if x == nil || len(x.nodes) == 0 || !q.Includes(x.nodes[0].id) {
		return nil
	}
	q.Tag = ""
	text := view.FoldText(q.Text)
	var found [view.NoMatch][]graph.ID
	for i, name := range x.names {
		// Ranking a match inside a name is slow, and pointless once there are enough that are as good.
		enough := len(found[view.MatchPrefix])+len(found[view.MatchWord]) >= limit
		if enough && !strings.HasPrefix(name, text) || !strings.Contains(name, text) || !x.nodes[i].isSelected(&q) {
			continue
		}
		if class := view.RankName(name, text, graph.ID{}).Class; len(found[class]) < limit {
			found[class] = append(found[class], x.nodes[i].id)
		}
	}
	all := slices.Concat(found[:]...)
	return all[:min(len(all), limit)]
}
