package region

import (
	"context"
	"runtime"
	"time"

	"headwater/internal/cputime"
	"headwater/internal/retry"
)

// A sender waits for its acknowledgement, and seldom for more. So while a burst of events keeps a machine with few
// cores busy, applying leaves them to intake. That changes the order of the work, and not its amount.
//
// Runs that change nothing get no pause. They are applied about as fast as they arrive, and a pause would leave a core
// idle afterwards.
const (
	// burstTick is how often applying looks whether the burst goes on.
	burstTick = 50 * time.Millisecond
	// maxBurstGap is how long no entry may arrive. Senders of large batches are often acknowledged together.
	maxBurstGap = 5 * burstTick
	// maxBurstPause is the longest pause between two batches.
	maxBurstPause = time.Second
	// maxBurstLag is the lag at which a burst counts as overload, and applying no longer pauses.
	maxBurstLag = 10 * time.Second
)

// A burstGate makes the pauses. Its functions are those of a node, and of the process.
type burstGate struct {
	// pending returns how many entries wait for a batch, and how long the last batch had waited.
	pending func() (entries uint64, lag time.Duration)
	// isAwaited reports whether anybody would notice a pause.
	isAwaited func() bool
	used      func() time.Duration
	cores     int
}

// yieldToBurst pauses before a batch that begins at an offset, if intake has use for the cores.
func (n *Node) yieldToBurst(ctx context.Context, from uint64) {
	if !hasFewCores() {
		return
	}
	pending := func() (uint64, time.Duration) {
		_, last := n.log.Bounds()
		n.mu.Lock()
		defer n.mu.Unlock()
		return last + 1 - from, n.lag(last)
	}
	isAwaited := func() bool { return n.awaiting.Load() > 0 || n.isQueried() }
	burstGate{pending, isAwaited, cputime.Used, runtime.GOMAXPROCS(0)}.pause(ctx)
}

// pause returns at once unless more than a batch is pending. It then waits for as long as further entries arrive and
// the process uses half of its cores.
func (g burstGate) pause(ctx context.Context) {
	entries, lag := g.pending()
	arrived := time.Now()
	for end := arrived.Add(maxBurstPause); entries > batchEntries && time.Now().Before(end); {
		before, used := entries, g.used()
		if lag >= maxBurstLag || g.isAwaited() || !retry.Sleep(ctx, burstTick) {
			return
		}
		if entries, lag = g.pending(); entries > before {
			arrived = time.Now()
		}
		if time.Since(arrived) >= maxBurstGap || g.used()-used < burstTick*time.Duration(g.cores)/2 {
			return
		}
	}
}
