package nodechanges

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
)

func TestChangesOfLargeAnswersAreFoundLikeThoseOfSmallOnes(t *testing.T) {
	const allNodes = 100_000
	random, changedAt := rand.New(rand.NewPCG(1, 2)), map[uint64]uint64{}
	c := New(0, math.MaxInt)
	var nodes []uint64
	for node := range uint64(4 * maxLatest) {
		nodes = append(nodes, node+allNodes-50) // so that few changes concern them
	}
	for revision := uint64(1); revision < 3*maxLatest; revision++ {
		node := random.Uint64N(allNodes)
		changedAt[node] = revision
		c.Add(revision, []uint64{node})

		since := revision - random.Uint64N(min(revision, maxLatest))
		want := !slices.ContainsFunc(nodes[:50], func(node uint64) bool { return changedAt[node] > since })
		if revision%10 == 0 && c.UnchangedSince(since, nodes) != want {
			t.Fatalf("at revision %d, unchanged since %d should be %v", revision, since, want)
		}
	}
}

func TestAFullLogVouchesOnlyForWhatItHasKept(t *testing.T) {
	c, other := New(0, 2), []uint64{100}
	for revision := uint64(1); revision <= 6; revision++ {
		c.Add(revision, []uint64{revision})
	}
	if c.UnchangedSince(1, other) || !c.UnchangedSince(2, other) || c.UnchangedSince(2, []uint64{3}) {
		t.Errorf("it is complete since %d, want 2", c.completeSince)
	}
}
