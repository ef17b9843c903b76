package region

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"headwater/internal/doubt"
	"headwater/internal/retry"
)

const (
	// largePart is the amount of work, in nodes, from which callers do not wait for a part, and its computation rests afterwards:
	// partRest times as long as it has taken, but at most maxPartRest.
	largePart   = 20_000
	partRest    = 20
	maxPartRest = 2 * time.Minute
	// maxPartWait is how long a caller waits for a small part, and maxPartLag how old a large one may be without a doubt about that.
	maxPartWait = 2 * time.Second
	maxPartLag  = 5 * time.Minute
)

// A lazyPart is a list of leads that is recomputed when it is stale and somebody asks for it.
type lazyPart struct {
	// what says what the leads are about.
	what    string
	compute func(context.Context) (leads []doubt.Lead, work int, err error)
	wake    chan struct{}

	mu   sync.Mutex // guards the fields below
	part *doubt.Part
	// wanted counts the invalidations, and computed those that part covers. staleSince is when the first of the others happened.
	wanted, computed uint64
	staleSince       time.Time
	// large is set if the last computation was, or a caller has waited for this one in vain.
	large bool
	// done is closed and replaced after each computation.
	done chan struct{}
}

func newLazyPart(what string, compute func(context.Context) ([]doubt.Lead, int, error)) *lazyPart {
	return &lazyPart{what: what, compute: compute, wake: make(chan struct{}, 1), wanted: 1, done: make(chan struct{})}
}

func (p *lazyPart) invalidate() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.wanted == p.computed {
		p.staleSince = time.Now()
	}
	p.wanted++
}

// get returns the newest part, which may be nil, and whether callers should be told that it is behind.
func (p *lazyPart) get(ctx context.Context) (_ *doubt.Part, behind bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	wanted := p.wanted
	if p.computed >= wanted {
		return p.part, false
	}
	ctx, cancel := context.WithTimeout(ctx, maxPartWait)
	defer cancel()
	for p.computed < wanted {
		select {
		case p.wake <- struct{}{}:
		default:
		}
		if p.large {
			return p.part, time.Since(p.staleSince) > maxPartLag
		}
		done := p.done
		p.mu.Unlock()
		select {
		case <-done:
		case <-ctx.Done():
		}
		if p.mu.Lock(); ctx.Err() != nil && p.computed < wanted {
			p.large, p.staleSince = true, time.Time{}
		}
	}
	return p.part, false
}

// run computes the part whenever get asks for it, until ctx ends.
func (p *lazyPart) run(ctx context.Context, log *slog.Logger) {
	for failed := false; ; {
		select {
		case <-p.wake:
		case <-ctx.Done():
			return
		}
		p.mu.Lock()
		wanted, part, isStale := p.wanted, p.part, p.wanted > p.computed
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
		p.mu.Lock()
		if failed = err != nil; failed {
			p.large, p.staleSince = true, time.Time{}
		} else {
			p.part, p.computed, p.staleSince, p.large = part, wanted, began, work >= largePart
		}
		close(p.done)
		p.done = make(chan struct{})
		p.mu.Unlock()

		if failed || work >= largePart {
			retry.Sleep(ctx, min(max(time.Second, partRest*time.Since(began)), maxPartRest))
		}
	}
}
