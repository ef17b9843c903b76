package server

import (
	"context"
	"errors"
	"net/http"
	"time"

	"headwater/ingest"
	"headwater/internal/retry"
	"headwater/server/internal/switchboard"
)

const (
	// holdTime is how long requests wait for a new primary, which has to open the graph first.
	holdTime = 20 * time.Second
	// drainTime is how long a primary that resigns waits for its requests, and flushTime for what follows from them.
	drainTime, flushTime = 5 * time.Second, time.Second
	// handoverPause is how long a primary that can't write waits after a handover has failed.
	handoverPause = time.Minute
	// superviseInterval is how often a primary with failover checks that it can write.
	superviseInterval = 50 * time.Millisecond
)

// supervise runs beside a primary with failover. It lets waiting clients in once the region is ready, and hands the
// region over if its disk fails, a member asks for it, or stop ends. It returns after a handover, or when ctx ends.
func (s *Region) supervise(ctx, stop context.Context, role *switchboard.Role) {
	copies := len(s.config.Failover)
	for notBefore := time.Now(); retry.Sleep(ctx, superviseInterval); {
		if stop.Err() != nil {
			s.front.stopping.Store(true)
			if copies > 2 { // a successor without a standby would accept no events
				s.handOver(role, "this copy is stopping", nil)
			}
			return
		}

		err := s.Node.CanAppend()
		if err == nil && s.readiness.hasCaughtUp() {
			role.Open()
		}
		var handedOver bool
		switch successors := s.successors.Swap(nil); {
		case successors != nil:
			handedOver = s.handOver(role, "a member of the cluster has asked for it", *successors)
		case !errors.Is(err, ingest.ErrNoSpace), time.Now().Before(notBefore), s.standbys.CheckHandover(copies) != nil:
		default:
			handedOver = s.handOver(role, err.Error(), nil)
			notBefore = time.Now().Add(handoverPause)
		}
		if handedOver {
			select { // the region ends as soon as it has stored that it is superseded
			case <-ctx.Done():
			case <-stop.Done():
			}
			return
		}
	}
}

// handOver has a standby take over while clients wait, and then relays them there. It reports whether that has worked.
// successors has the addresses of the standbys to choose from, or is nil.
func (s *Region) handOver(role *switchboard.Role, why string, successors []string) bool {
	log := s.logger.With("region", s.config.Region)
	if err := s.standbys.CheckHandover(len(s.config.Failover)); err != nil {
		log.Info("no handover is possible", "why", err)
		return false
	}
	log.Info("handing over to a standby", "why", why)

	// Let the log come to rest. None of this is needed for safety, but with entries that the successor lacks, this copy
	// would have to fetch the whole graph when it returns.
	s.front.Hold(holdTime)
	draining, cancel := context.WithTimeout(context.Background(), drainTime)
	defer cancel()
	if err := role.Drain(draining); err != nil {
		log.Warn("some requests are still running, and may fail")
	}
	if s.Node.CanAppend() == nil && s.readiness.hasCaughtUp() {
		flushing, cancel := context.WithTimeout(context.Background(), flushTime)
		defer cancel()
		if err := s.Traces.Flush(flushing); err != nil {
			log.Warn("the lineage of the last traces could not be stored", "err", err)
		}
		_ = s.Node.WaitSettled(flushing, s.Node.Receipt()) // the successor does the rest
	}

	successor, err := s.standbys.ResignTo(context.Background(), s.peers, successors)
	if err != nil {
		log.Warn("the handover has failed", "err", err)
		s.front.Hold(0)
		return false
	}
	log.Info("handed over", "to", successor)
	relay := relay{s.peers, s.auth, s.members, s.logger}.to(context.Background(), successor)
	role.Relay(func() http.Handler { return relay })
	return true
}
