package main

import (
	"errors"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"headwater/internal/synthetic"
)

// withCluster starts a region for each folder, and gateways over them, and calls f with the gateways and the addresses
// of the regions. delay is the additional round-trip time between gateways and regions.
func (r *suite) withCluster(
	dirs map[string]string, delay time.Duration, cache bool, f func(c *cluster, addresses map[string]string) error,
) (err error) {
	addresses, near := map[string]string{}, map[string]string{}
	var stops []func() error
	defer func() {
		for _, stop := range slices.Backward(stops) {
			err = errors.Join(err, stop())
		}
	}()
	for name, dir := range dirs {
		s, err := startRegion(dir, name)
		if err != nil {
			return err
		}
		stops = append(stops, s.Stop)
		near[name] = strings.TrimPrefix(s.URL, "http://")
		addresses[name] = near[name]
		if delay > 0 {
			far, stop, err := startDelayProxy(near[name], delay/2)
			if err != nil {
				return err
			}
			stops = append(stops, stop)
			addresses[name] = far
		}
	}
	var namespaces []string
	for _, ns := range synthetic.PlatformNamespaces() {
		for name := range dirs {
			namespaces = append(namespaces, ns+"-"+name)
		}
	}
	dir, err := os.MkdirTemp(r.Dir, "gateways-")
	if err != nil {
		return err
	}
	stops = append(stops, func() error { return os.RemoveAll(dir) })
	c, err := startGateways(dir, addresses, namespaces, cache)
	if err != nil {
		return err
	}
	stops = append(stops, c.Stop)
	return f(c, near)
}

// startDelayProxy forwards connections to an address with a delay in each direction. It returns the address to connect
// to, and a function that stops the proxy.
func startDelayProxy(address string, oneWay time.Duration) (string, func() error, error) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", nil, err
	}
	var wg sync.WaitGroup
	var mu sync.Mutex // guards open
	var open []net.Conn
	pipe := func(from, to net.Conn) {
		type chunk struct {
			at time.Time
			b  []byte
		}
		sent := make(chan chunk, 1024)
		wg.Go(func() {
			for c := range sent {
				time.Sleep(time.Until(c.at))
				if _, err := to.Write(c.b); err != nil {
					_ = from.Close()
				}
			}
			_ = to.Close()
		})
		buf := make([]byte, 64<<10)
		for {
			n, err := from.Read(buf)
			if n > 0 {
				sent <- chunk{time.Now().Add(oneWay), slices.Clone(buf[:n])}
			}
			if err != nil {
				close(sent)
				return
			}
		}
	}
	wg.Go(func() {
		for {
			near, err := ln.Accept()
			if err != nil {
				return
			}
			far, err := net.Dial("tcp", address)
			if err != nil {
				_ = near.Close()
				continue
			}
			mu.Lock()
			open = append(open, near, far)
			mu.Unlock()
			wg.Go(func() { pipe(near, far) })
			wg.Go(func() { pipe(far, near) })
		}
	})
	return ln.Addr().String(), func() error {
		err := ln.Close()
		mu.Lock()
		for _, c := range open {
			_ = c.Close() // it may be closed already
		}
		mu.Unlock()
		wg.Wait()
		return err
	}, nil
}
