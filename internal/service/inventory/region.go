package inventory

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"headwater/gateway/feed"
	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
)

// ForRegion returns the service of a region on its own, which works while Run does.
func ForRegion(f *feed.Feed) *Service {
	of := func(scope feed.Scope) *ownNames {
		return &ownNames{
			read: f.Snapshots(scope, nil, ""), wake: make(chan struct{}, 1), next: &update{done: make(chan struct{})},
		}
	}
	own := map[graph.Kind]*ownNames{
		graph.DataStoreKind: of(feed.DataStoreNames), graph.ProcessKind: of(feed.ProcessNames),
	}
	return &Service{graph: f.Graph, own: own}
}

// Run updates the names of a region whenever they are asked for, until ctx ends.
func (s *Service) Run(ctx context.Context) {
	var running sync.WaitGroup
	for _, names := range s.own {
		running.Go(func() { names.run(ctx, s.graph) })
	}
	running.Wait()
}

// Serve makes a region answer gateways.
func (s *Service) Serve(calls *call.Server) {
	prepareNames.Handle(calls, func(ctx context.Context, p preparation) (state, error) {
		if s.own[p.Kind] == nil {
			return state{}, fmt.Errorf("unknown kind of node %d", p.Kind)
		}
		all, age, err := s.own[p.Kind].await(ctx, p.Wait)
		if all == nil {
			return state{Pending: true}, err
		}
		exceptions := slices.DeleteFunc(p.Names, func(name graph.ID) bool {
			n := all.Find(name)
			return n != snapshot.None && len(all.Aliases(n)) == 0
		})
		return state{Exceptions: exceptions, Revision: all.Marks[calls.Region].Revision, Age: age}, nil
	})
	listNames.Handle(calls, func(_ context.Context, r request) (page, error) {
		if s.own[r.Kind] == nil {
			return page{}, fmt.Errorf("unknown kind of node %d", r.Kind)
		}
		all := s.own[r.Kind].latest.Load()
		switch {
		case all == nil:
			return page{}, errors.New("the region has restarted, and has not read its names yet")
		case len(all.Gaps) > 0:
			return page{}, errors.New(all.Gaps[0].Reason)
		}
		return *r.page(all), nil
	})
}

func (s *Service) listOwn(ctx context.Context, q Query, visible Filter, until time.Time) (*Listing, error) {
	all, age, err := s.own[q.Kind].await(ctx, time.Until(until))
	if all == nil {
		return &Listing{Pending: true}, err
	}
	l, err := Of(all, q, visible)
	l.Age = age
	return l, err
}

// ownNames keeps the names of one kind of node.
type ownNames struct {
	read   func(context.Context) (*snapshot.Snapshot, error)
	wake   chan struct{}
	latest atomic.Pointer[snapshot.Snapshot]

	mu sync.Mutex // guards next
	// next has not begun yet, so it will have all changes up to now.
	next *update
}

// An update can be waited for. err is set before done is closed.
type update struct {
	done chan struct{}
	err  error
}

func (o *ownNames) run(ctx context.Context, current func() (*feed.Graph, error)) {
	for {
		select {
		case <-o.wake:
		case <-ctx.Done():
			return
		}
		o.mu.Lock()
		u := o.next
		o.next = &update{done: make(chan struct{})}
		o.mu.Unlock()
		u.err = o.update(ctx, current)
		close(u.done)
	}
}

// update replaces the latest names. Their marks are those of a state that has all of them.
func (o *ownNames) update(ctx context.Context, current func() (*feed.Graph, error)) error {
	all, err := o.read(ctx)
	if err != nil {
		return err
	}
	g, err := current()
	if err != nil {
		return err
	}
	v, err := g.Reader.View(ctx, view.At{})
	if err != nil {
		return err
	}
	all.Marks = v.Marks()
	o.latest.Store(all)
	return v.Close()
}

// await returns the current names. If they take longer than wait, it returns the latest ones with their age, or nil.
func (o *ownNames) await(ctx context.Context, wait time.Duration) (_ *snapshot.Snapshot, age time.Duration, _ error) {
	o.mu.Lock()
	u := o.next
	o.mu.Unlock()
	select {
	case o.wake <- struct{}{}:
	default:
	}
	select {
	case <-u.done:
		if u.err != nil {
			return nil, 0, u.err
		}
		return o.latest.Load(), 0, nil
	case <-time.After(wait):
	case <-ctx.Done():
	}
	latest := o.latest.Load()
	if latest != nil {
		age = time.Since(latest.Time)
	}
	return latest, age, nil
}
