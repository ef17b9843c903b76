package gateway

import (
	"context"
	"sync"

	"headwater/analysis/health"
	"headwater/gateway/federation"
	"headwater/graph/view"
)

// Runs is a health.Source over all regions. What other regions call a node is among its aliases, so each is asked about its own names.
func (g *Gateway) Runs(ctx context.Context, q health.Question) (all health.Answer, gaps []view.Gap, _ error) {
	state, _ := g.Catalog.Now()
	var mu sync.Mutex
	var asking sync.WaitGroup
	answers := map[string]health.Answer{}
	for r := range state.Regions() {
		// origins has the index in q of each name in own.
		own, origins := q, []int(nil)
		own.IDs, own.Regions = nil, nil
		for i, id := range q.IDs {
			if q.Regions[i] == r.Name {
				own.IDs, origins = append(own.IDs, id), append(origins, i)
			}
		}
		if len(own.IDs) == 0 && len(q.IDs) > 0 {
			continue
		}
		asking.Go(func() {
			a, err := health.Answer{}, errNotFollowed
			if f := g.follower(r.Name); f != nil && f.link.Runs != nil {
				ctx, cancel := context.WithTimeout(ctx, g.o.RegionTimeout)
				defer cancel()
				a, err = f.link.Runs(ctx, own)
			}
			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				gaps = append(gaps, view.Gap{Region: r.Name, Reason: federation.GapReason(err)})
				return
			}
			for i := range a.Found {
				a.Found[i].Index = origins[a.Found[i].Index]
			}
			answers[r.Name] = a
		})
	}
	asking.Wait()
	for r := range state.Regions() {
		a := answers[r.Name]
		all.Found, all.Tasks, all.Cut = append(all.Found, a.Found...), append(all.Tasks, a.Tasks...), all.Cut || a.Cut
	}
	return all, gaps, nil
}
