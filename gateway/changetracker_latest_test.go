package gateway

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"headwater/graph"
	"headwater/region/bus"
)

func TestChangesOfLargeAnswersAreFoundLikeThoseOfSmallOnes(t *testing.T) {
	const allNodes = 100_000
	random, changedAt := rand.New(rand.NewPCG(1, 2)), map[uint64]uint64{}
	c := &changeTracker{lease: time.Hour}
	c.beginGeneration(0, true)
	var nodes []uint64
	for node := range uint64(4 * maxLatest) {
		nodes = append(nodes, node+allNodes-50) // so that few changes concern them
	}
	for revision := uint64(1); revision < 3*maxLatest; revision++ {
		node := random.Uint64N(allNodes)
		changedAt[node] = revision
		c.observe(&bus.Entry{Mark: graph.Mark{Revision: revision}, Touched: []uint64{node}}, true)

		since := revision - random.Uint64N(min(revision, maxLatest))
		want := !slices.ContainsFunc(nodes[:50], func(node uint64) bool { return changedAt[node] > since })
		if revision%10 == 0 && c.UnchangedSince(c.Generation(), since, nodes) != want {
			t.Fatalf("at revision %d, unchanged since %d should be %v", revision, since, want)
		}
	}
}
