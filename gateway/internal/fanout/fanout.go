// Package fanout asks several regions at once.
package fanout

import (
	"context"
	"errors"
	"sync"
	"time"

	"headwater/gateway/federation"
	"headwater/graph/view"
)

// ErrNotFollowed is the reason of the gap for a region that has no connection.
var ErrNotFollowed = errors.New("the gateway is not connected to the region")

// An Answer is what one region has answered.
type Answer[A any] struct {
	Region string
	Value  A
}

// Ask asks some regions at once, each for at most timeout. find returns the connection to one, or the zero value. Ask
// returns the answers in the order of the regions, and a gap for each that has not answered.
func Ask[R comparable, A any](
	ctx context.Context, find func(name string) R, regions []string, timeout time.Duration,
	ask func(context.Context, R) (A, error),
) (answers []Answer[A], gaps []view.Gap) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	values, errs := make([]A, len(regions)), make([]error, len(regions))
	var asking sync.WaitGroup
	for i, name := range regions {
		if f := find(name); f != *new(R) {
			asking.Go(func() { values[i], errs[i] = ask(ctx, f) })
		} else {
			errs[i] = ErrNotFollowed
		}
	}
	asking.Wait()
	for i, name := range regions {
		if errs[i] != nil {
			gaps = append(gaps, view.Gap{Region: name, Reason: federation.GapReason(errs[i])})
		} else {
			answers = append(answers, Answer[A]{name, values[i]})
		}
	}
	return answers, gaps
}
