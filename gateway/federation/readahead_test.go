package federation

import (
	"testing"
	"testing/synctest"

	"headwater/gateway/internal/readahead"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

func TestReachingANeighbourAsksNoFurtherRegion(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newChain(t, []string{"eu", "us"}, 9, func(i int) string { return []string{"eu", "us"}[i/6] })
		for _, hops := range []int{2, 9} {
			from, to := c.names[0].ID(), c.names[hops].ID()
			v := c.open(t, t.Context())
			v.(interface{ Locate(string, []graph.ID) }).Locate("eu", []graph.ID{from})
			queries := []walk.ReachQuery{{From: []graph.ID{from}, To: []graph.ID{to}}}
			answers, err := walk.Reach(t.Context(), v, queries, walk.WalkOptions{Depth: walk.Unlimited}, 1000)
			if err != nil || answers[0].Distances[to] != hops {
				t.Fatalf("got %+v and %v, want a distance of %d", answers, err, hops)
			}
			if asked := c.regions["us"].requests.Load() > 0; asked != (hops == 9) {
				t.Errorf("%d hops: the second region was asked: %t", hops, asked)
			}
		}
	})
}

func TestAJobThatWasReadAheadIsNotFetchedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newChain(t, []string{"eu"}, 1, func(int) string { return "eu" })
		v, job := c.open(t, t.Context()), process("eu", "j0", c.names[0], c.names[1]).Subject.ID()
		ctx, found := readahead.OfJobs(t.Context(), view.WantObserved), 0
		for _, want := range []view.Want{0, view.WantObserved} {
			count := func(view.Node) error { found++; return nil }
			if _, err := v.Nodes(ctx, []graph.ID{job}, want, count); err != nil {
				t.Fatal(err)
			}
		}
		if requests := c.regions["eu"].requests.Load(); found != 2 || requests != 1 {
			t.Errorf("found the job %d times with %d requests, want twice with one", found, requests)
		}
	})
}
