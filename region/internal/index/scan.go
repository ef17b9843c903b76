package index

import (
	"context"
	"slices"
	"sync/atomic"

	"headwater/graph"
	"headwater/graph/plan"
)

// A Request is work that needs every stored record once.
type Request struct {
	runner *Runner
	visit  func(graph.Key, *plan.Record)
	done   atomic.Bool
}

// Request registers visit, which the next scan calls with every record. Nothing is read until somebody waits, so all
// requests that are made at the start share one scan.
//
// A record is never older than the last batch that was applied. It may lack its archived runs, and must not be kept.
// After a scan has failed, it may come again. visit must not use the runner.
func (r *Runner) Request(visit func(graph.Key, *plan.Record)) *Request {
	r.mu.Lock()
	defer r.mu.Unlock()
	q := &Request{runner: r, visit: visit}
	r.requests = append(r.requests, q)
	return q
}

// Wait returns once the request has had all records. It scans them, unless another caller does.
func (q *Request) Wait(ctx context.Context) error {
	if q.done.Load() {
		return nil
	}
	select {
	case q.runner.scanning <- struct{}{}:
		defer func() { <-q.runner.scanning }()
	case <-ctx.Done():
		return ctx.Err()
	}
	if q.done.Load() {
		return nil
	}
	return q.runner.scan(ctx)
}

// scan serves the requests that have been made so far. If it fails, they wait for the next one.
func (r *Runner) scan(ctx context.Context) error {
	r.mu.Lock()
	served := slices.Clone(r.requests)
	r.newer = map[graph.Key]*plan.Record{}
	r.mu.Unlock()

	err := r.readAll(ctx, served)

	r.mu.Lock()
	defer r.mu.Unlock()
	r.newer = nil
	if err != nil {
		return err
	}
	r.requests = slices.Delete(r.requests, 0, len(served))
	for _, q := range served {
		q.done.Store(true)
	}
	return nil
}

// readAll passes the records to some requests. The store logs and skips damaged ones.
func (r *Runner) readAll(ctx context.Context, requests []*Request) error {
	yield := r.options.Pace()
	for record, err := range r.options.Store.Contributions(ctx, graph.Key{}) {
		if err != nil {
			return err
		}
		r.visit(&record, requests)
		yield(ctx)
	}
	return ctx.Err()
}

// visit passes on a record from the scan's snapshot, or the one that has replaced it.
func (r *Runner) visit(record *plan.Record, requests []*Request) {
	key := record.Key()
	r.mu.Lock()
	defer r.mu.Unlock()
	if newer := r.newer[key]; newer != nil {
		record = newer
	}
	if isRemoved(record) {
		return
	}
	for _, q := range requests {
		q.visit(key, record)
	}
}

// isRemoved reports whether a record of a batch removes the stored one.
func isRemoved(r *plan.Record) bool { return len(r.Runs) == 0 }

// A Selection is a Request for the subjects of some records.
type Selection struct {
	request  *Request
	subjects []graph.ID
}

// Select has the next scan collect the subjects of the records that match. A nil function matches all.
func (r *Runner) Select(matches func(*plan.Record) bool) *Selection {
	s := &Selection{}
	s.request = r.Request(func(key graph.Key, record *plan.Record) {
		if matches == nil || matches(record) {
			s.subjects = append(s.subjects, key.Subject)
		}
	})
	return s
}

// Subjects waits for the scan, and returns the subjects in ascending order.
func (s *Selection) Subjects(ctx context.Context) ([]graph.ID, error) {
	if err := s.request.Wait(ctx); err != nil {
		return nil, err
	}
	return graph.SortedSet(slices.Clone(s.subjects)), nil
}
