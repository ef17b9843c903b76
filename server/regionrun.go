package server

import (
	"context"
	"errors"
	"time"

	"golang.org/x/sync/errgroup"

	"headwater/gateway"
	"headwater/internal/retry"
	"headwater/region/bus/embedded"
	"headwater/region/bus/kafka"
	"headwater/server/internal/switchboard"
)

// Run serves until ctx ends, and calls up as soon as it does. It then stops accepting events, applies everything that
// was acknowledged, and closes the region. With failover, it first hands the region over to a standby.
func (s *Region) Run(ctx context.Context, up func(url string)) error {
	running, stopRunning := context.WithCancel(context.WithoutCancel(ctx))
	defer stopRunning()
	g, gctx := errgroup.WithContext(running)
	role := s.front.serve(s.handler)
	if len(s.config.Failover) == 0 {
		defer context.AfterFunc(ctx, stopRunning)()
	} else {
		g.Go(func() error {
			defer stopRunning()
			s.supervise(gctx, ctx, role)
			return nil
		})
	}
	applying, stopApplying := context.WithCancel(context.WithoutCancel(ctx))
	defer stopApplying()
	receiving, stopTraces := context.WithCancel(context.WithoutCancel(ctx))
	defer stopTraces()
	tracesReported := make(chan struct{})
	g.Go(func() error { return s.Node.Run(applying) })
	g.Go(func() error { return s.Node.Sweep(gctx) })
	g.Go(func() error { return s.stopWhenFenced(gctx) })
	g.Go(func() error {
		s.Node.ExpireState(gctx, s.sideStores().Expiries()...)
		return nil
	})
	if len(s.streams.Addresses) > 0 && s.config.ServeGateways {
		g.Go(func() error { return s.publishToKafka(gctx) })
	}
	g.Go(func() error { return s.router.watchProvider(gctx) })
	g.Go(func() error { return s.front.watch(gctx) })
	g.Go(func() error {
		<-gctx.Done()
		s.readiness.stopping.Store(true)
		s.logger.Info("stopping: finishing requests, applying what was acknowledged")
		s.stopServing()
		err := s.finishRequests(role)
		stopTraces()
		<-tracesReported
		stopApplying()
		return err
	})
	if s.standbys != nil {
		g.Go(func() error { return s.standbys.Watch(gctx, s.peers) })
		s.awaitLeases(gctx)
	}
	// After a crash the graph is behind its log. Rules have to see all names, so the region catches up first.
	start := s.Node.Receipt()
	if s.Node.Status().Mark.Position >= start.Offset {
		s.applyRules(gctx, g)
	} else {
		g.Go(func() error {
			if err := s.Node.WaitApplied(gctx, start); err == nil {
				s.applyRules(gctx, g)
			}
			return nil
		})
	}
	g.Go(func() error {
		defer close(tracesReported)
		if err := s.Node.WaitApplied(receiving, start); err != nil {
			return nil // the region stops before it has caught up
		}
		return s.Traces.Run(receiving)
	})
	for _, topic := range s.topics {
		g.Go(func() error { return topic.Run(gctx) })
	}
	for _, run := range append(s.pulls, s.senders...) {
		g.Go(func() error {
			run(gctx)
			return nil
		})
	}
	if len(s.traceBrokers.Addresses) > 0 {
		g.Go(func() error { return s.Traces.Consume(gctx, s.traceBrokers, s.config.TraceTopic) })
	}
	up(scheme(s.tls) + s.Address())
	err := g.Wait()
	cerr := s.close()
	if err == nil || errors.Is(err, context.Canceled) {
		err = cerr
	}
	return err
}

// finishRequests stops serving the region, and waits for the requests in flight.
func (s *Region) finishRequests(role *switchboard.Role) error {
	if !s.sharesFront {
		return s.front.close()
	}
	s.front.metrics.Store(nil) // they refer to the whole graph
	ctx, cancel := context.WithTimeout(context.Background(), shutdownTime)
	defer cancel()
	return role.Retire(ctx)
}

// applyRules applies the naming rules to the names that are stored. The region is ready once readers see the result.
func (s *Region) applyRules(ctx context.Context, g *errgroup.Group) {
	if err := s.Node.ApplyRules(ctx); err != nil {
		s.logger.Error("apply naming rules", "err", err)
	}
	end := s.Node.Receipt()
	if s.Node.Status().Mark.Position >= end.Offset {
		close(s.readiness.caughtUp)
		return
	}
	g.Go(func() error {
		if err := s.Node.WaitApplied(ctx, end); err == nil {
			close(s.readiness.caughtUp)
		}
		return nil
	})
}

// publishToKafka publishes the change stream to Kafka until ctx ends. Errors are logged and retried. Events and queries
// are not affected.
func (s *Region) publishToKafka(ctx context.Context) error {
	o := gateway.KafkaOptions(s.streams, s.config.Topic, s.config.Region)
	o.Replicas = int16(s.config.Replicas)
	stream := embedded.New(embedded.Options{Store: s.Store, Head: s.Node.Head, MarkInterval: 100 * time.Millisecond})
	p := kafka.Publisher{Options: o, From: checkedStream{stream, s}}
	p.Published = func() {
		if !s.metrics.publishing.Swap(true) {
			s.logger.Info("publishing the change stream to Kafka", "topic", o.Topic)
		}
	}
	for backoff := retry.New(100*time.Millisecond, 30*time.Second); ; {
		began := time.Now()
		err := p.Run(ctx)
		s.metrics.publishing.Store(false)
		if ctx.Err() != nil {
			return nil
		}
		if time.Since(began) > time.Minute {
			backoff.Reset()
		}
		wait := backoff.Next()
		s.logger.Warn("publishing the change stream to Kafka failed; retrying", "err", err, "after", wait)
		if !retry.Sleep(ctx, wait) {
			return nil
		}
	}
}
