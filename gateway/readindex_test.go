package gateway

import (
	"math/rand/v2"
	"testing"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/cluster/readindex"
	"headwater/internal/cluster/touched"
)

// TestReadIndexMissesNoRefresh delivers the answers of a region that restarts now and then in any order.
func TestReadIndexMissesNoRefresh(t *testing.T) {
	type exchange struct {
		after touched.Cursor
		state readindex.State
		// refreshes is how often the node had been refreshed when the region answered.
		refreshes int
	}
	node, other := graph.ID{1}, graph.ID{2}
	spared := 0
	for seed := range uint64(200) {
		random, log := rand.New(rand.NewPCG(seed, 0)), new(touched.Log)
		x := &readIndex{refreshed: changeTracker{lease: time.Hour}}
		var inFlight []exchange
		refreshes, cached, since := 0, 0, x.position("eu")
		refresh := func(id graph.ID) {
			log.Add(&plan.Batch{Refreshes: []plan.Refresh{{Key: graph.Key{Subject: id}}}}, touched.Refreshes)
		}
		for range 100 {
			switch n := random.IntN(20); {
			case n == 0:
				log = new(touched.Log)
			case n < 3:
				refresh(node)
				refreshes++
			case n < 7:
				refresh(other)
			case n < 13:
				changes := log.Since(x.cursor)
				e := exchange{x.cursor, readindex.State{Cursor: changes.Cursor, Complete: changes.Complete}, refreshes}
				for _, id := range changes.Names {
					e.state.Refreshed = append(e.state.Refreshed, id.Prefix())
				}
				inFlight = append(inFlight, e)
			case len(inFlight) > 0:
				i := random.IntN(len(inFlight))
				e := inFlight[i]
				inFlight = append(inFlight[:i], inFlight[i+1:]...)
				x.learn(e.after, &e.state)
				holds := x.refreshed.UnchangedSince(since.Generation, since.Revision, []uint64{node.Prefix()})
				if holds && cached < e.refreshes {
					t.Fatalf("seed %d: the answer has %d of %d refreshes", seed, cached, e.refreshes)
				}
				since = x.position("eu")
				if holds {
					spared++
				} else {
					cached = refreshes
				}
			}
		}
	}
	if spared < 1000 {
		t.Errorf("only %d hits needed no read", spared)
	}
}
