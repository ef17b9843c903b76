package gateway

import (
	"context"
	"errors"
	"sync"
	"time"

	"headwater/gateway/federation"
	"headwater/graph/view"
)

var errNotFollowed = errors.New("the gateway is not connected to the region")

// An answer is what one region has answered.
type answer[A any] struct {
	region string
	value  A
}

// askRegions asks some regions at once, each for at most timeout. It returns the answers in the order of the regions, and a gap for
// each that has not answered.
func askRegions[A any](
	ctx context.Context, g *Gateway, regions []string, timeout time.Duration, ask func(context.Context, *follower) (A, error),
) (answers []answer[A], gaps []view.Gap) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	values, errs := make([]A, len(regions)), make([]error, len(regions))
	var asking sync.WaitGroup
	for i, name := range regions {
		if f := g.follower(name); f != nil {
			asking.Go(func() { values[i], errs[i] = ask(ctx, f) })
		} else {
			errs[i] = errNotFollowed
		}
	}
	asking.Wait()
	for i, name := range regions {
		if errs[i] != nil {
			gaps = append(gaps, view.Gap{Region: name, Reason: federation.GapReason(errs[i])})
		} else {
			answers = append(answers, answer[A]{name, values[i]})
		}
	}
	return answers, gaps
}

// regionNames returns the names of the regions in the catalog, sorted.
func (g *Gateway) regionNames() (names []string) {
	state, _ := g.Catalog.Now()
	for r := range state.Regions() {
		names = append(names, r.Name)
	}
	return names
}
