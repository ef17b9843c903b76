package nebula

import (
	"context"
	"fmt"
	"sync"
	"time"

	client "github.com/vesoft-inc/nebula-go/v3"

	"headwater/graph"
)

// errLost is returned while a partition lacks rows that it had acknowledged.
var errLost = fmt.Errorf("%w: NebulaGraph has lost recent writes, as after a power cut without wal_sync", graph.ErrUnavailable)

// health is what the last checks of the space have found. Rows that are read from a space that has lost writes, or that has
// another writer, would give wrong answers and stay in caches.
//
// A storaged loses writes only if it restarts, which takes longer than a heartbeat and makes statements fail or hang. So a read
// is trusted if a check has begun since the last failure, and within the last few heartbeats.
type health struct {
	checking chan struct{} // has a value while a reader checks the space
	fenced   chan struct{}
	fenceOne sync.Once

	mu sync.Mutex // guards the fields below
	// epoch grows when a loss is found and when it has been repaired, so it is odd in between.
	epoch uint64
	// checkedAt is when the last successful check began, and checkedFailures was pool.failures then.
	checkedAt       time.Time
	checkedFailures uint64
}

// trustedHeartbeats is how many heartbeats a check is trusted for.
const trustedHeartbeats = 3

func newHealth() *health {
	return &health{checking: make(chan struct{}, 1), fenced: make(chan struct{})}
}

// fence records that there is a newer writer, and returns ErrFenced.
func (h *health) fence() error {
	h.fenceOne.Do(func() { close(h.fenced) })
	return ErrFenced
}

func (h *health) isFenced() bool {
	select {
	case <-h.fenced:
		return true
	default:
		return false
	}
}

func (h *health) currentEpoch() uint64 {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.epoch
}

func (h *health) isLost() bool { return h.currentEpoch()%2 == 1 }

func (h *health) setLost() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.epoch |= 1
}

func (h *health) setIntact() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.epoch += h.epoch % 2
}

// check returns an error if the space has a newer writer, or lacks a committed batch. It may run beside the writer.
func (e *engine) check(ctx context.Context) error {
	h := e.health
	if h.isFenced() {
		return ErrFenced
	}
	epoch, began, failures, want := h.currentEpoch(), time.Now(), e.pool.failures.Load(), e.committed.Load()
	s, err := e.survey(ctx)
	if err != nil {
		return err
	}
	if s.owner().writer > e.writer.Load() {
		return h.fence()
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.epoch == epoch && s.lacks(want) {
		h.epoch |= 1
	}
	if h.epoch != epoch || epoch%2 == 1 {
		return errLost
	}
	if began.After(h.checkedAt) {
		h.checkedAt, h.checkedFailures = began, failures
	}
	return nil
}

// isTrusted reports whether the last check still covers what is read now.
func (e *engine) isTrusted() bool {
	h := e.health
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.checkedFailures == e.pool.failures.Load() &&
		(e.opts.heartbeat < 0 || time.Since(h.checkedAt) < trustedHeartbeats*e.opts.heartbeat)
}

// read runs a statement that reads rows of the graph, and returns an error unless they can be trusted.
func (e *engine) read(ctx context.Context, text string, params map[string]any) (*client.ResultSet, error) {
	h := e.health
	if h == nil {
		return e.pool.run(ctx, text, params)
	}
	epoch := h.currentEpoch()
	rs, err := e.pool.run(ctx, text, params)
	if err == nil && !e.isTrusted() {
		err = e.checkForReader(ctx)
	}
	switch {
	case err != nil:
		return nil, err
	case h.isFenced():
		return nil, ErrFenced
	case epoch%2 == 1 || h.currentEpoch() != epoch:
		return nil, errLost
	}
	return rs, nil
}

// checkForReader is check, unless another reader has just done that.
func (e *engine) checkForReader(ctx context.Context) error {
	select {
	case e.health.checking <- struct{}{}:
		defer func() { <-e.health.checking }()
	case <-ctx.Done():
		return timeoutError(ctx, "wait for a check of NebulaGraph")
	}
	if e.isTrusted() {
		return nil
	}
	return e.check(ctx)
}
