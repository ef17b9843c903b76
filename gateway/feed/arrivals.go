package feed

import (
	"context"
	"sync"

	"headwater/gateway/federation"
	"headwater/graph/view"
	"headwater/region/cdc"
)

// Arrivals returns the recent changes of the processes of all regions, with the times at which they were received.
func (f *Feed) Arrivals(ctx context.Context) (all []cdc.Arrival, gaps []view.Gap, _ error) {
	g, err := f.Graph()
	if err != nil {
		return nil, nil, err
	}
	var mu sync.Mutex
	var asking sync.WaitGroup
	for name, r := range g.Regions {
		asking.Go(func() {
			arrivals, err := r.arrivals(ctx)
			mu.Lock()
			defer mu.Unlock()
			all = append(all, arrivals...)
			if err != nil {
				gaps = append(gaps, view.Gap{Region: name, Reason: federation.GapReason(err)})
			}
		})
	}
	asking.Wait()
	return all, gaps, ctx.Err()
}

func (r Region) arrivals(ctx context.Context) (_ []cdc.Arrival, err error) {
	defer recoverInto(&err)
	if err := r.reach(ctx); err != nil {
		return nil, err
	}
	return r.Source.Arrivals(ctx)
}
