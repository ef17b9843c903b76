package gateway

import (
	"context"
	"errors"
	"slices"
	"sync"

	"headwater/gateway/border"
	"headwater/gateway/federation"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/usage"
)

// Usage asks all regions what their query logs show: one may have the log of a database whose tables belong to another. A region
// that does not answer is a gap.
func (g *Gateway) Usage(ctx context.Context, q usage.Question) (all usage.Answer, gaps []view.Gap, _ error) {
	state, _ := g.Catalog.Now()
	index := g.BorderIndex()
	names := withMembers(index, q.Names)
	var mu sync.Mutex
	var asking sync.WaitGroup
	for r := range state.Regions() {
		own := q
		if own.Names = namesIn(index, r.Name, names); len(own.Names) == 0 && len(q.Names) > 0 {
			continue
		}
		asking.Go(func() {
			a, err := usage.Answer{}, errNotFollowed
			if f := g.follower(r.Name); f != nil && f.link.Usage != nil {
				ctx, cancel := context.WithTimeout(ctx, g.o.RegionTimeout)
				defer cancel()
				a, err = f.link.Usage(ctx, own)
			}
			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				gaps = append(gaps, view.Gap{Region: r.Name, Reason: federation.GapReason(err)})
				return
			}
			for i := range a.Covered {
				a.Covered[i].Region = r.Name
			}
			all.Add(a)
		})
	}
	asking.Wait()
	return all, gaps, nil
}

// UsageNames returns the names under which the logs of all regions count the reads of a node that has some names.
func (g *Gateway) UsageNames(names []graph.Name) (all []graph.Name) {
	index := g.BorderIndex()
	names = withMembers(index, names)
	for r := range index.Catalog().Regions() {
		all = append(all, namesIn(index, r.Name, names)...)
	}
	return all
}

var errNotFollowed = errors.New("the gateway is not connected to the region")

// namesIn returns the names of a node that a region has, or would use for it.
func namesIn(index *border.Index, region string, names []graph.Name) (own []graph.Name) {
	for _, n := range names {
		spelled := n
		spelled.Region = region
		if index.Resolve(n).ID() == index.Resolve(spelled).ID() && !slices.Contains(own, spelled) {
			own = append(own, spelled)
		}
	}
	return own
}

// withMembers returns names with those of the members of a global table among them.
func withMembers(index *border.Index, names []graph.Name) []graph.Name {
	for _, n := range names {
		if table := index.Table(n.ID()); table != nil {
			for _, m := range table.Members {
				if member, ok := index.Name(m.ID); ok {
					names = append(slices.Clip(names), member)
				}
			}
		}
	}
	return names
}
