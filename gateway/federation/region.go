package federation

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/cluster/call"
)

// A region is a region within one view.
//
// It becomes a gap of the view, and is not asked again, if
//
//  1. a request fails or exceeds its time, for another reason than that the caller gave up or made a mistake
//     (isCallerError);
//  2. it sends nothing of what it was asked for, since it would be asked the same again in every round (madeProgress);
//  3. the regions have sent more flows than a view may have (defaultMaxHops).
//
// What it sent before still counts. An answer has the gap only if it needed something that the region has not sent.
type region struct {
	Region
	generation uint64 // of Changes, when the view was opened
	// opening is a semaphore of one: whoever has it opens the region's view.
	opening chan struct{}

	// The view's mu guards these.

	view    walk.PartialWalker // nil until the region is opened
	failure string             // why the region is a gap; empty if it is none
	// reportedGaps are the gaps that the region itself has reported.
	reportedGaps []view.Gap
}

// unknownRegion is the reason of a gap for a region that was not asked.
const unknownRegion = "is not in the catalog"

// gap returns the gap that the region is; false if it can be asked.
func (r *region) gap() (view.Gap, bool) {
	return view.Gap{Region: r.Name, Reason: r.failure}, r.failure != ""
}

func compareRegions(a, b *region) int { return strings.Compare(a.Name, b.Name) }

// knownRegion returns a region of the view, or nil.
func (v *federatedView) knownRegion(name string) *region {
	i, ok := slices.BinarySearchFunc(v.regions, name, func(r *region, name string) int {
		return strings.Compare(r.Name, name)
	})
	if !ok {
		return nil
	}
	return v.regions[i]
}

// region returns the region of a name. If it is not one of the view's it is a gap.
func (v *federatedView) region(name string) *region {
	if r := v.knownRegion(name); r != nil {
		return r
	}
	r := v.unknownRegions[name]
	if r == nil {
		r = &region{Region: Region{Name: name}, failure: unknownRegion}
		v.unknownRegions[name] = r
	}
	return r
}

// openRegion returns the view of a region. The first caller opens it and thereby fixes the region's position for as
// long as this view is open. If that caller gives up, the next one tries again.
func (v *federatedView) openRegion(ctx context.Context, r *region) (walk.PartialWalker, error) {
	select {
	case r.opening <- struct{}{}:
		defer func() { <-r.opening }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	v.mu.Lock()
	opened := r.view
	v.mu.Unlock()
	if opened != nil {
		return opened, nil
	}
	at := view.At{AsOf: v.at.AsOf}
	if p, ok := v.at.AtLeast[r.Name]; ok {
		at.AtLeast = map[string]graph.LogPosition{r.Name: p}
	}
	fresh, err := r.Reader.View(ctx, at)
	if err != nil {
		return nil, err
	}
	opened, ok := fresh.(walk.PartialWalker)
	if !ok {
		opened = localWalker{fresh}
	}
	if r.Names != nil {
		opened = &indexedWalker{PartialWalker: opened, region: r}
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.closed {
		return nil, errors.Join(errClosed, opened.Close())
	}
	r.view = opened
	return opened, nil
}

// A localWalker computes the partial walks of a view that can't do so itself.
type localWalker struct{ view.View }

func (l localWalker) PartialWalk(
	ctx context.Context, req walk.PartialRequest, to walk.PartialReceiver,
) (*walk.PartialWalk, error) {
	return walk.Partial(ctx, l.View, req, to)
}

// answerReserve is how much of a query's time is kept at most to make an answer of what the regions have sent.
const answerReserve = 250 * time.Millisecond

// regionDeadline returns when the regions must have answered all requests of a query that starts now: an eighth of its
// time, at most answerReserve, before ctx's deadline. It is zero if ctx has none.
func regionDeadline(ctx context.Context) time.Time {
	deadline, ok := ctx.Deadline()
	if !ok {
		return deadline
	}
	return deadline.Add(-min(answerReserve, time.Until(deadline)/8))
}

// askRegions calls f concurrently for each region and returns the gaps of those that could not be asked or did not
// answer by a deadline (zero: none). A failed region does not fail the others. The error is the caller's own: a bad
// query, or the end of ctx.
func (v *federatedView) askRegions(
	ctx context.Context, deadline time.Time, regions []*region,
	f func(ctx context.Context, r *region, opened walk.PartialWalker) error,
) ([]view.Gap, error) {
	return v.askRegionsAsync(ctx, deadline, regions,
		func(ctx context.Context, r *region, opened walk.PartialWalker, _ func(done func())) error {
			return f(ctx, r, opened)
		})
}

// askRegionsAsync is like askRegions, but f may call detach, once, and go on: askRegionsAsync then no longer waits for
// it. When a detached f returns, its failure is recorded and done is called, with v.mu held.
func (v *federatedView) askRegionsAsync(
	ctx context.Context, deadline time.Time, regions []*region,
	f func(ctx context.Context, r *region, opened walk.PartialWalker, detach func(done func())) error,
) ([]view.Gap, error) {
	timeout := v.timeout
	if !deadline.IsZero() {
		timeout = min(timeout, time.Until(deadline))
	}
	var wg sync.WaitGroup
	failed := make([]error, len(regions))
	for i, r := range regions {
		v.mu.Lock()
		closed, skip := v.closed, r.failure != ""
		v.mu.Unlock()
		if closed {
			failed[i] = errClosed
			continue
		}
		if skip {
			continue
		}
		wg.Add(1)
		go func() {
			limited, cancel := context.WithTimeout(ctx, timeout)
			defer cancel()
			defer context.AfterFunc(v.lifetime, cancel)()
			var done func()
			opened, err := v.openRegion(limited, r)
			if err == nil {
				err = f(limited, r, opened, func(then func()) {
					done = then
					wg.Done()
				})
			}
			switch {
			case err == nil:
			case v.lifetime.Err() != nil:
				err = errClosed
			case errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil:
				err = errors.New("was not asked: there was no time left")
				if timeout > 0 {
					err = fmt.Errorf("did not answer within %v", timeout.Round(time.Millisecond))
				}
			}
			if done == nil {
				failed[i] = err
				wg.Done()
				return
			}
			v.mu.Lock()
			defer v.mu.Unlock()
			if err != nil && ctx.Err() == nil && !errors.Is(err, errClosed) {
				v.fail(r, err)
			}
			done()
		}()
	}
	wg.Wait()
	if err := ctx.Err(); err != nil { // the caller gave up: the regions are not to blame
		return nil, err
	}
	for _, err := range failed {
		if isCallerError(err) {
			return nil, err
		}
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	var gaps []view.Gap
	for i, r := range regions {
		if failed[i] != nil {
			v.fail(r, failed[i])
		} else if r.failure == "" {
			v.trackRegion(r)
		}
		if gap, failed := r.gap(); failed {
			gaps = append(gaps, gap)
		}
	}
	return gaps, nil
}

// fail makes a region a gap of the view.
func (v *federatedView) fail(r *region, err error) {
	r.failure = GapReason(err)
	v.startEpoch()
}

// addReportedGaps adds gaps that a region itself has reported.
func (v *federatedView) addReportedGaps(r *region, gaps []view.Gap) {
	if all := mergeGaps(r.reportedGaps, gaps); len(all) > len(r.reportedGaps) {
		r.reportedGaps = all
		v.startEpoch()
	}
}

// isCallerError reports whether an error is the fault of the caller and not of the region that returned it.
func isCallerError(err error) bool {
	_, bad := errors.AsType[*graph.BadInputError](err)
	_, missing := errors.AsType[*graph.NotFoundError](err)
	return bad || missing || errors.Is(err, errClosed)
}

// GapReason returns why a region did not answer, as a person should read it.
func GapReason(err error) string {
	if request, ok := errors.AsType[*url.Error](err); ok {
		if to, unparsed := url.Parse(request.URL); unparsed == nil {
			if reason := call.Unanswered(to.Host, request); reason != "" {
				return reason
			}
		}
	}
	if named, ok := errors.AsType[interface {
		error
		Reason() string
	}](err); ok {
		return named.Reason()
	}
	return err.Error()
}

// mergeGaps returns gaps and those of more whose region is not among them: one reason is enough. It never changes the
// array of gaps.
func mergeGaps(gaps, more []view.Gap) []view.Gap {
	for _, gap := range more {
		if !slices.ContainsFunc(gaps, func(g view.Gap) bool { return g.Region == gap.Region }) {
			gaps = append(slices.Clip(gaps), gap)
		}
	}
	return gaps
}
