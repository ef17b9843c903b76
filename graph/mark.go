package graph

import "maps"

// A Mark is a region's progress: Position is the offset in its log up to which everything has been applied, and
// Revision counts the changes that readers can see. They are written eu@1042 and eu#77.
type Mark struct{ Position, Revision uint64 }

// SameRevisions reports whether a and b have the same regions, each at the same revision.
func SameRevisions(a, b map[string]Mark) bool {
	return maps.EqualFunc(a, b, func(x, y Mark) bool { return x.Revision == y.Revision })
}
