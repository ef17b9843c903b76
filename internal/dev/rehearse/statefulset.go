package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"headwater/internal/retry"
)

// A statefulSet has pods behind a Service with its name.
type statefulSet struct {
	manifest
	network *network
	pods    []*pod
	url     string // of the Service
}

type pod struct {
	*container
	// endpoint is its address while the Service uses it, and otherwise nil.
	endpoint   atomic.Pointer[string]
	stopProbes func()
}

func seconds(n int) time.Duration { return time.Duration(n) * time.Second }

// startSet starts the Service and all pods at once.
func startSet(ctx context.Context, n *network, r release, name, program string) (*statefulSet, error) {
	ip, err := n.register(name, "")
	if err := cmp.Or(err, shell("ip addr add "+ip+"/32 dev hub")); err != nil {
		return nil, err
	}
	s := &statefulSet{manifest: r["StatefulSet"][name], network: n, url: "http://" + ip + ":8080"}
	for i := range s.Spec.Replicas {
		s.pods = append(s.pods, &pod{container: r.container(s.manifest, i)})
		if err := s.start(ctx, s.pods[i], program); err != nil {
			return nil, err
		}
	}
	listener, err := net.Listen("tcp", ip+":8080")
	if err != nil {
		return nil, err
	}
	go func() { // it ends with the process
		for client, err := listener.Accept(); err == nil; client, err = listener.Accept() {
			go s.connect(client)
		}
	}()
	return s, nil
}

// connect joins a client to a ready pod. Like kube-proxy, it tries no second one, and keeps the connection when the pod
// stops being ready.
func (s *statefulSet) connect(client net.Conn) {
	defer client.Close()
	var endpoint *string
	for _, i := range rand.Perm(len(s.pods)) {
		endpoint = cmp.Or(endpoint, s.pods[i].endpoint.Load())
	}
	if endpoint == nil {
		return
	}
	server, err := net.Dial("tcp", *endpoint)
	if err != nil {
		return
	}
	go func() {
		defer server.Close()
		_, _ = io.Copy(server, client) // the client notices errors
	}()
	_, _ = io.Copy(client, server)
}

// start starts a pod with its probes. One that Kubernetes would restart ends the rehearsal.
func (s *statefulSet) start(ctx context.Context, p *pod, program string) error {
	if err := s.network.start(p.container, program); err != nil {
		return err
	}
	spec, address := s.Spec.Template.Spec.Containers[0], p.ip+":8080"
	ctx, cancel := context.WithCancel(ctx)
	var probing sync.WaitGroup
	p.stopProbes = func() {
		cancel()
		probing.Wait()
		p.endpoint.Store(nil)
	}
	dead := func() { log.Fatalf("%s has failed its health check", p.host) }
	probing.Go(func() {
		starting, started := context.WithCancel(ctx)
		spec.StartupProbe.run(starting, address, started, dead)
		probing.Go(func() { spec.LivenessProbe.run(ctx, address, func() {}, dead) })
		spec.ReadinessProbe.run(ctx, address, func() { p.endpoint.Store(&address) }, func() { p.endpoint.Store(nil) })
	})
	return nil
}

// run probes until ctx ends, with Kubernetes' defaults.
func (p probe) run(ctx context.Context, address string, passed, failed func()) {
	client := http.Client{
		Timeout: seconds(cmp.Or(p.TimeoutSeconds, 1)), Transport: &http.Transport{DisableKeepAlives: true},
	}
	for failures := 0; ctx.Err() == nil; retry.Sleep(ctx, seconds(cmp.Or(p.PeriodSeconds, 10))) {
		failures++
		r, err := client.Get("http://" + address + p.HTTPGet.Path)
		if err == nil && r.Body.Close() == nil && r.StatusCode < http.StatusBadRequest {
			failures = 0
			passed()
		} else if failures >= cmp.Or(p.FailureThreshold, 3) {
			failed()
		}
	}
}

func (s *statefulSet) checkReady() error {
	for _, p := range s.pods {
		if p.endpoint.Load() == nil {
			return fmt.Errorf("%s is not ready", p.host)
		}
	}
	return nil
}

// roll replaces one pod after the other, beginning with the last.
func (s *statefulSet) roll(ctx context.Context, program string) error {
	spec := s.Spec.Template.Spec
	for _, p := range slices.Backward(s.pods) {
		p.stopProbes()
		preStop := seconds(spec.Containers[0].Lifecycle.PreStop.Sleep.Seconds)
		time.Sleep(preStop)
		if err := p.stop(seconds(spec.TerminationGracePeriodSeconds) - preStop); err != nil {
			return err
		}
		if err := s.start(ctx, p, program); err != nil {
			return err
		}
		if err := await(ctx, s.checkReady); err != nil {
			return err
		}
		log.Printf("%s is ready at %s", p.host, p.ip)
		time.Sleep(seconds(s.Spec.MinReadySeconds))
	}
	return nil
}
