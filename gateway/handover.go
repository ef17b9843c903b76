package gateway

import (
	"context"
	"time"

	"headwater/internal/retry"
)

// A handover is the time after a region's primary has resigned in which queries wait for its successor. That is as long
// as they would wait for a slow region.
type handover struct {
	term  uint64
	until time.Time
}

// handoverPoll is how often a waiting query looks for the successor.
const handoverPoll = 10 * time.Millisecond

// awaitHandovers blocks while a region changes its primary, but leaves the caller half of its time.
func (g *Gateway) awaitHandovers(ctx context.Context) {
	for region, value := range g.handovers.Range {
		h, began := value.(handover), time.Now()
		deadline, limited := ctx.Deadline()
		for time.Now().Before(h.until) && !g.followsSuccessor(region.(string), h.term) {
			if limited && time.Until(deadline) < time.Since(began) || !retry.Sleep(ctx, handoverPoll) {
				return
			}
		}
		g.handovers.CompareAndDelete(region, h)
	}
}

// followsSuccessor reports whether a region can be read from the primary of a later term.
func (g *Gateway) followsSuccessor(region string, term uint64) bool {
	f := g.follower(region)
	return f != nil && f.at.term > term && f.Missing() == "" && f.IsIndexed()
}
