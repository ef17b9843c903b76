package demo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"path/filepath"
	"time"

	"headwater/gateway/catalog"
	"headwater/server"
)

// openGateways starts three gateways, the first at listen. fallback, if set, serves the paths that the first one does
// not.
func (p *Platform) openGateways(ctx context.Context, listen string, more http.Handler) error {
	const many = 3
	free, err := FreeAddresses(2 * many) // together, so that they differ
	if err != nil {
		return err
	}
	rafts, serves := free[:many], free[many:]
	if _, port, err := net.SplitHostPort(listen); err == nil && port != "0" {
		serves[0] = listen
	}
	var first server.Peers
	for i := range many {
		first.List = append(first.List, catalog.Peer{Name: fmt.Sprint("g", i+1), Address: rafts[i], URL: "http://" + serves[i]})
	}
	quiet, err := server.NewLogger(p.logTo, "error") // omits messages about raft elections
	if err != nil {
		return err
	}
	for i, self := range first.List {
		c := server.DefaultGatewayConfig()
		c.Name, c.Listen, c.Raft, c.Serves, c.First, c.Data, c.LogLevel = self.Name, serves[i], self.Address, self.URL, first, "", "warn"
		c.Kafka, c.Timeout = p.kafka, cmp.Or(p.timeout, c.Timeout)
		c.AllowOrigin, c.Notify = p.allowOrigin, p.receivers
		if p.answers < 0 {
			c.Answers = 0
		}
		if p.gatewayDir != "" {
			c.Data = filepath.Join(p.gatewayDir, self.Name)
		}
		s := &server.Gateway{Config: c, Logger: quiet, Loaded: p.loaded}
		if i == 0 {
			s.Fallback = more
		}
		halt, err := p.startGateway(ctx, s)
		if err != nil {
			return err
		}
		p.Gateways, p.stopGateways = append(p.Gateways, s), append(p.stopGateways, halt)
	}
	return nil
}

// startGateway starts a gateway. halt stops it and waits for its end.
func (p *Platform) startGateway(ctx context.Context, s *server.Gateway) (halt func(), err error) {
	if err := s.Open(); err != nil {
		return nil, fmt.Errorf("start gateway %s: %w", s.Config.Name, err)
	}
	ctx, stop := context.WithCancel(ctx)
	up, down := make(chan struct{}), make(chan struct{})
	p.running.Go(func() {
		defer close(down)
		if err := s.Run(ctx, func(string) { close(up) }); err != nil {
			p.fail(fmt.Errorf("gateway %s: %w", s.Config.Name, err))
		}
	})
	halt = func() { stop(); <-down }
	select {
	case <-up:
		return halt, nil
	case err := <-p.failed:
		halt()
		return nil, err
	}
}

// RestartGateway restarts a gateway, and returns how long it took until that was ready.
func (p *Platform) RestartGateway(ctx context.Context, i int) (time.Duration, error) {
	p.stopGateways[i]()
	old := p.Gateways[i]
	s := &server.Gateway{Config: old.Config, Logger: old.Logger, Fallback: old.Fallback}
	began := time.Now()
	halt, err := p.startGateway(context.WithoutCancel(ctx), s) // it runs until Close
	if err != nil {
		return 0, err
	}
	p.Gateways[i], p.stopGateways[i] = s, halt
	for {
		starting := s.Gateway.NotReadyReason()
		if starting == "" {
			return time.Since(began), nil
		}
		select {
		case <-time.After(time.Millisecond):
		case <-ctx.Done():
			return 0, fmt.Errorf("gateway %s: %s: %w", s.Config.Name, starting, ctx.Err())
		}
	}
}

// FreeAddresses returns free addresses on the loopback interface, which differ. Another call may return the same ones, as long as
// nothing listens there.
func FreeAddresses(n int) (list []string, err error) {
	var open []net.Listener
	defer func() {
		for _, ln := range open {
			err = errors.Join(err, ln.Close())
		}
	}()
	for range n {
		ln, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		open = append(open, ln)
		list = append(list, ln.Addr().String())
	}
	return list, nil
}
