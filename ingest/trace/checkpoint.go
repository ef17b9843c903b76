package trace

import (
	"context"
	"fmt"
	"maps"
	"sync"
	"time"

	"headwater/ingest"
)

// A checkpoint has the positions in Kafka after a batch. They are stored once the spans of that batch and of all
// earlier ones have been reported, so the spans that a crash takes from memory are read again.
type checkpoint struct {
	batch     *batch
	positions map[string]int64
}

// maxCheckpointWait is how long a trace that never ends holds back the positions.
const maxCheckpointWait = 2 * maxWait

// checkpoints has those that have not been stored, oldest first. It is safe for concurrent use.
type checkpoints struct {
	mu    sync.Mutex // guards queue
	queue []checkpoint
}

func (c *checkpoints) add(next checkpoint) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.queue = append(c.queue, next)
}

// evaluated returns the positions up to which all spans have been evaluated, and how many checkpoints that covers.
func (c *checkpoints) evaluated(now time.Time) (positions map[string]int64, n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	positions = map[string]int64{}
	for _, next := range c.queue {
		if next.batch.waiting.Load() > 0 && now.Sub(next.batch.arrived) < maxCheckpointWait {
			break
		}
		maps.Copy(positions, next.positions)
		n++
	}
	return positions, n
}

func (c *checkpoints) remove(n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.queue = c.queue[n:]
}

// reportAndCheckpoint reports the flows, and then stores the positions of their spans. The caller has the turn.
func (r *Receiver) reportAndCheckpoint(ctx context.Context, now time.Time) error {
	positions, n := r.checkpoints.evaluated(now)
	if err := r.reportFlows(ctx, now); err != nil || n == 0 {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, idleTime) // the sink would wait for a standby as long as it takes
	defer cancel()
	sink := r.options.Sink.(ingest.QueueSink) // there are no checkpoints otherwise
	if _, err := sink.AppendDelivery(ctx, ingest.Delivery{Positions: positions}); err != nil {
		return fmt.Errorf("store the position in the topic of traces: %w", err)
	}
	r.checkpoints.remove(n)
	return nil
}
