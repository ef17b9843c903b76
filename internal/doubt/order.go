package doubt

import (
	"cmp"
	"slices"

	"headwater/graph"
	"headwater/internal/problem"
)

// Sorted returns the doubts of an answer with their IDs and ranks: in the order of Kinds, the nearest first and each
// once. Those beyond MaxOfKind are replaced by one that counts them.
func Sorted(doubts []Doubt) (sorted []Doubt) {
	compare := func(a, b Doubt) int {
		return cmp.Or(slices.Index(Kinds, a.Kind)-slices.Index(Kinds, b.Kind), a.urgency()-b.urgency(),
			a.remoteness-b.remoteness, cmp.Compare(a.sortKey, b.sortKey),
			slices.CompareFunc(a.Nodes, b.Nodes, graph.ID.Compare))
	}
	doubts = slices.Clone(doubts)
	for i := range doubts {
		doubts[i].sortKey = doubts[i].key()
	}
	slices.SortFunc(doubts, compare)
	doubts = slices.CompactFunc(doubts, func(a, b Doubt) bool { return compare(a, b) == 0 })
	for len(doubts) > 0 {
		n := 1
		for n < len(doubts) && doubts[n].Kind == doubts[0].Kind {
			n++
		}
		sorted = append(sorted, doubts[:min(n, MaxOfKind)]...)
		if n > MaxOfKind {
			more := OfProblem(doubts[0].Kind, nil, problem.MoreDoubts.New(n-MaxOfKind))
			// Accepted doubts come last, so if the first of the rest is accepted, all are.
			more.remoteness, more.Origin = doubts[n-1].remoteness, doubts[MaxOfKind].Origin.withheld()
			sorted = append(sorted, more)
		}
		doubts = doubts[n:]
	}
	rank(sorted)
	return sorted
}

// urgency is lowest for doubts about what is surely missing.
func (d *Doubt) urgency() int {
	switch {
	case d.Origin.Accepted != nil:
		return 3
	case d.Kind == Depth:
		return 2
	case d.Kind == Gap || d.Kind == Cut:
		return 0
	}
	return 1
}

// rank numbers the causes of some doubts, each by its most urgent and nearest doubt.
func rank(doubts []Doubt) {
	order := make([]*Doubt, len(doubts))
	for i := range doubts {
		doubts[i].identify()
		order[i] = &doubts[i]
	}
	slices.SortStableFunc(order, func(a, b *Doubt) int {
		return cmp.Or(a.urgency()-b.urgency(), a.remoteness-b.remoteness)
	})
	ranks := map[string]int{}
	for _, d := range order {
		if ranks[d.Cause.ID] == 0 {
			ranks[d.Cause.ID] = len(ranks) + 1
		}
		d.Rank = ranks[d.Cause.ID]
	}
}
