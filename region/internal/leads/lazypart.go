package leads

import (
	"context"
	"log/slog"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"headwater/graph"
	"headwater/internal/doubt"
	"headwater/internal/mention"
	"headwater/internal/problem"
	"headwater/internal/retry"
)

const (
	// largePart is the amount of work, in nodes, from which callers do not wait for a part, and its computation rests afterwards:
	// partRest times as long as it has taken, but at most maxPartRest.
	largePart   = 20_000
	partRest    = 20
	maxPartRest = 2 * time.Minute
	// maxPartWait is how long a caller waits for a small part.
	maxPartWait = 2 * time.Second
	// maxStaleNodes is how many changed nodes a part keeps. With more, every answer has a doubt until it is computed.
	maxStaleNodes = 10_000
)

// A lazyPart is a list of leads that is recomputed when it is stale and somebody asks for it.
type lazyPart struct {
	// what says what the leads are about.
	what    string
	compute func(context.Context) (leads []doubt.Lead, work int, err error)
	// wake has a value if somebody has asked for the part, and hurry if somebody waits for it however large it is.
	wake, hurry chan struct{}

	mu   sync.Mutex // guards the fields below
	part *doubt.Part
	// wanted counts the invalidations, and computed those that part covers.
	wanted, computed uint64
	// changed has the nodes of the others, each with its last invalidation. Up to unlisted, they are not known.
	changed  map[graph.ID]staleNode
	unlisted uint64
	// stale caches changed in the form that answers need.
	stale *doubt.Stale
	// large is set if the last computation was, or a caller has waited for this one in vain.
	large bool
	// done is closed and replaced after each computation, and err is its result. done is nil once run has returned.
	done chan struct{}
	err  error
}

type staleNode struct {
	invalidation uint64
	// table is the last part of its name if it is a new data store.
	table mention.Word
}

func newLazyPart(what string, compute func(context.Context) ([]doubt.Lead, int, error)) *lazyPart {
	return &lazyPart{
		what: what, compute: compute, wake: make(chan struct{}, 1), hurry: make(chan struct{}, 1),
		wanted: 1, unlisted: 1, changed: map[graph.ID]staleNode{}, done: make(chan struct{}),
	}
}

// invalidate records that the leads of some nodes may have changed, and that there are new data stores.
func (p *lazyPart) invalidate(nodes []graph.ID, added []graph.Name) {
	if len(nodes)+len(added) == 0 {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.wanted++
	p.stale = nil
	if len(p.changed)+len(nodes)+len(added) > maxStaleNodes {
		p.unlisted = p.wanted
		clear(p.changed)
		return
	}
	for _, id := range nodes {
		p.changed[id] = staleNode{p.wanted, p.changed[id].table}
	}
	for _, name := range added {
		p.changed[name.ID()] = staleNode{p.wanted, mention.Named(name.Name, 0).Name}
	}
}

// addTo adds the newest part to the knowledge of a region, and what it does not cover yet. It waits for a small part.
func (p *lazyPart) addTo(ctx context.Context, k *doubt.Knowledge, region string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	wanted := p.wanted
	if p.computed < wanted {
		ctx, cancel := context.WithTimeout(ctx, maxPartWait)
		defer cancel()
		request(p.wake)
		for p.computed < wanted && !p.large {
			p.large = p.waitForComputation(ctx) != nil || p.large
		}
	}
	if p.part != nil {
		k.Parts = append(k.Parts, p.part)
	}
	if p.computed >= wanted {
		return
	}

	message := problem.RegionSearching.New(region, p.what)
	if p.computed < p.unlisted {
		k.Always = append(k.Always, doubt.OfProblem(doubt.Pending, nil, message))
		return
	}
	if p.stale == nil {
		p.stale = &doubt.Stale{Version: rand.Uint64(), Message: message.String(), Detail: message}
		p.stale.Nodes = slices.SortedFunc(maps.Keys(p.changed), graph.ID.Compare)
		for _, node := range p.changed {
			if node.table != 0 {
				p.stale.Tables = append(p.stale.Tables, node.table)
			}
		}
		slices.Sort(p.stale.Tables)
	}
	k.Stale = append(k.Stale, *p.stale)
}

// await blocks until the part covers all invalidations before the call.
func (p *lazyPart) await(ctx context.Context) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	for wanted := p.wanted; p.computed < wanted; {
		request(p.hurry)
		if err := p.waitForComputation(ctx); err != nil {
			return err
		}
	}
	return nil
}

// waitForComputation asks for a computation, and returns the result of the next one that ends. It releases p.mu meanwhile.
func (p *lazyPart) waitForComputation(ctx context.Context) error {
	done := p.done
	if done == nil {
		return context.Canceled
	}
	request(p.wake)
	p.mu.Unlock()
	select {
	case <-done:
		p.mu.Lock()
		return p.err
	case <-ctx.Done():
		p.mu.Lock()
		return ctx.Err()
	}
}

// request puts a value into a channel, unless that has one already.
func request(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// run computes the part whenever it is asked for, until ctx ends.
func (p *lazyPart) run(ctx context.Context, log *slog.Logger) {
	defer func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		close(p.done)
		p.done = nil
	}()
	for failed := false; ; {
		select {
		case <-p.wake:
		case <-ctx.Done():
			return
		}
		p.mu.Lock()
		wanted, part, isStale := p.wanted, p.part, p.wanted > p.computed
		select {
		case <-p.hurry: // this computation is the one that it asks for
		default:
		}
		p.mu.Unlock()
		if !isStale {
			continue
		}

		began := time.Now()
		leads, work, err := p.compute(ctx)
		if err == nil {
			part = part.Replace(leads)
		} else if !failed && ctx.Err() == nil {
			log.Warn("looking for "+p.what+" failed; answers say so", "err", err)
		}
		failed = err != nil

		p.mu.Lock()
		p.err, p.large = err, failed || work >= largePart
		if !failed {
			p.part, p.computed, p.stale = part, wanted, nil
			maps.DeleteFunc(p.changed, func(_ graph.ID, node staleNode) bool { return node.invalidation <= wanted })
		}
		close(p.done)
		p.done = make(chan struct{})
		p.mu.Unlock()

		if failed {
			retry.Sleep(ctx, time.Second)
		} else if work >= largePart {
			select {
			case <-time.After(min(max(time.Second, partRest*time.Since(began)), maxPartRest)):
			case <-p.hurry:
			case <-ctx.Done():
			}
		}
	}
}
