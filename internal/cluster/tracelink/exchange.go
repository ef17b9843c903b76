package tracelink

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"headwater/internal/cluster/call"
)

const (
	// The pause between rounds grows with the number of ends and samples, which bounds the traffic between regions.
	minPause, maxPause = time.Second, time.Minute
	pausePerItem       = time.Millisecond
	// callTimeout allows for a region that sends all its ends, or is writing its flows.
	callTimeout = 20 * time.Second
	// maxUpdates and maxSpans keep requests small. What is left out has its turn in a later round.
	maxUpdates, maxSpans = 5000, 1_000_000
)

// An Exchange links the ends of regions, round by round. The zero value is ready. It is not safe for concurrent use.
type Exchange struct {
	// offers has those of the last round, so that unchanged ends are not sent again.
	offers map[string]*Offer
}

// Pause returns how long to wait before the next round.
func (x *Exchange) Pause() time.Duration {
	items := 0
	for _, o := range x.offers {
		items += len(o.Ends)
		for _, samples := range o.Samples {
			items += len(samples)
		}
	}
	return min(minPause+time.Duration(items)*pausePerItem, maxPause)
}

// Round links the ends of the regions that answer. regions has all regions, with a nil client for those that are known
// to be down. Neither these nor regions of an older release are an error.
func (x *Exchange) Round(ctx context.Context, regions map[string]*call.Client, rules Rules) error {
	digests := map[string]uint64{}
	for region := range regions {
		digests[region] = 0
		if last := x.offers[region]; last != nil {
			digests[region] = last.Digest
		}
	}
	answers, offerErr := callAll(ctx, regions, GetOffer, digests)
	offers := map[string]*Offer{}
	for region, offer := range answers {
		if last := x.offers[region]; last != nil && last.Digest == offer.Digest {
			offer.Ends = last.Ends
		}
		offers[region] = &offer
	}
	x.offers = offers

	found, findErr := callAll(ctx, regions, Find, spansToFind(offers))
	m := newMatcher(slices.Collect(maps.Keys(regions)), offers, rules)
	m.matchSpans(found)
	m.matchCalls()
	m.matchTopics()

	updates := m.updates()
	for region, list := range updates {
		updates[region] = list[:min(len(list), maxUpdates)]
	}
	_, applyErr := callAll(ctx, regions, Apply, updates)
	return errors.Join(offerErr, findErr, applyErr)
}

// spansToFind returns, for each region with ends, the counterparts of the other regions' samples.
func spansToFind(offers map[string]*Offer) map[string][]SpanHash {
	wanted := map[string][]SpanHash{}
	for from, offer := range offers {
		var spans []SpanHash
		for _, samples := range offer.Samples {
			for _, s := range samples {
				spans = append(spans, s.Span.Counterpart())
			}
		}
		for to, other := range offers {
			if to != from && len(spans) > 0 && len(other.Ends) > 0 {
				wanted[to] = append(wanted[to], spans[:min(len(spans), maxSpans-len(wanted[to]))]...)
			}
		}
	}
	return wanted
}

// callAll asks regions their questions at once, and returns the answers that it gets.
func callAll[Q, A any](
	ctx context.Context, regions map[string]*call.Client, method call.Method[Q, A], questions map[string]Q,
) (answers map[string]A, failed error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	answers = map[string]A{}
	var mu sync.Mutex
	var calls sync.WaitGroup
	for region, q := range questions {
		calls.Go(func() {
			a, err := method.Call(ctx, regions[region], q)
			mu.Lock()
			defer mu.Unlock()
			if err == nil {
				answers[region] = a
			} else if !errors.Is(err, call.ErrUnknown) {
				failed = errors.Join(failed, fmt.Errorf("region %q: %w", region, err))
			}
		})
	}
	calls.Wait()
	return answers, failed
}
