package main

import (
	"context"
	"log/slog"
	"strings"
	"time"

	"headwater/demo"
	"headwater/graph/pebble"
	regionnode "headwater/region"
	"headwater/region/log"
	"headwater/server"
)

// A benchServer is a region that runs in this process.
type benchServer struct {
	URL   string
	Store *pebble.Store
	Log   *log.Log
	Node  *regionnode.Node
	// Syncs counts the fsyncs of the log, Waiting its events that have not been applied.
	Syncs, Pending func() uint64
	// Settle waits until nothing more follows from the events.
	Settle func()
	// Stop stops the server and waits for its end.
	Stop func() error
}

// startServer starts a server as `headwater serve` does, with or without a cache of answers.
func startServer(dir string, cache bool) (*benchServer, error) {
	c := server.DefaultRegionConfig()
	if !cache {
		c.Answers = 0
	}
	return start(c, dir)
}

// startRegion starts one of several regions.
func startRegion(dir, name string) (*benchServer, error) {
	c := server.DefaultRegionConfig()
	c.ServeGateways, c.Region = true, name
	return start(c, dir)
}

func start(c server.RegionConfig, dir string) (*benchServer, error) {
	c.Listen, c.Data, c.MinFree = "127.0.0.1:0", dir, 64<<20
	ctx, cancel := context.WithCancel(context.Background())
	s, err := server.OpenRegion(ctx, c, slog.New(slog.DiscardHandler))
	if err != nil {
		cancel()
		return nil, err
	}
	up, done := make(chan string, 1), make(chan error, 1)
	go func() { done <- s.Run(ctx, func(url string) { up <- url }) }()
	select {
	case err := <-done:
		cancel()
		return nil, err
	case url := <-up:
		return &benchServer{
			URL: url, Store: s.Store, Log: s.Log, Node: s.Node, Syncs: s.Log.Syncs, Stop: func() error { cancel(); return <-done },
			Pending: func() uint64 { st := s.Node.Status(); return st.Last - min(st.Last, st.Mark.Position) },
			Settle:  func() { _ = s.Node.WaitSettled(ctx, s.Node.Receipt()) }, // it fails only if the benchmark ends
		}, nil
	}
}

// A cluster is three gateways that run in this process.
type cluster struct {
	URLs []string
	// Names returns the number of names in the border index of the first gateway.
	Names func() int
	// Restart restarts the first gateway and returns how long it took until that was ready.
	Restart func() (time.Duration, error)
	Stop    func() error
}

// startGateways starts three gateways over regions, given by their addresses. Namespaces that end in -REGION belong to
// that region.
func startGateways(dir string, regions map[string]string, namespaces []string, cache bool) (*cluster, error) {
	ctx := context.Background()
	owners := map[string]string{}
	for _, ns := range namespaces {
		owners[ns] = ns[strings.LastIndexByte(ns, '-')+1:]
	}
	p, err := demo.OpenGateways(ctx, demo.GatewayOptions{Dir: dir, Regions: regions, Owners: owners, Cache: cache})
	if err != nil {
		return nil, err
	}
	c := &cluster{
		Names:   func() int { return p.Gateways[0].Gateway.BorderIndex().Len() },
		Restart: func() (time.Duration, error) { return p.RestartGateway(ctx, 0) },
		Stop:    p.Close,
	}
	for _, g := range p.Gateways {
		c.URLs = append(c.URLs, g.URL())
	}
	return c, nil
}
