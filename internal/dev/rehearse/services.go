package main

import (
	"cmp"
	"context"
	"errors"
	"io"
	"maps"
	"math/rand/v2"
	"net"
	"sync"

	"headwater/internal/kube"
)

// services does the work of kube-proxy and of cluster DNS, from Kubernetes' EndpointSlices. All use port 8080.
type services struct {
	mu sync.Mutex // guards the fields below
	// ready has the addresses of the ready pods behind each cluster IP that is listened on.
	ready map[string][]string
	// ips has the cluster IP of each Service.
	ips map[string]string
}

type endpointSlice struct {
	Metadata  kube.Metadata
	Endpoints []struct {
		Addresses  [1]string
		Hostname   string
		Conditions struct{ Ready bool }
	}
}

type serviceObject struct {
	Metadata kube.Metadata
	Spec     struct{ ClusterIP string }
}

func (s *services) sync(ctx context.Context, api *controlPlane, n *network) error {
	const ours = "?labelSelector=app.kubernetes.io/name=headwater"
	objects, servicesErr := list[serviceObject](ctx, api, "/api/v1/services"+ours)
	slices, err := list[endpointSlice](ctx, api, "/apis/discovery.k8s.io/v1/endpointslices"+ours)
	if err := cmp.Or(servicesErr, err); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()

	// Listen at the addresses of new Services.
	ips, ready := map[string]string{}, map[string][]string{}
	for _, o := range objects {
		if ip := o.Spec.ClusterIP; ip != "None" {
			ips[o.Metadata.Name], ready[ip] = ip, nil
			if _, known := s.ready[ip]; !known {
				err = errors.Join(err, s.listen(ip))
			}
		}
	}

	// A Service with an address leads to its ready pods, and one without gives each of them a name.
	hosts := maps.Clone(ips)
	for _, slice := range slices {
		name := slice.Metadata.Labels["kubernetes.io/service-name"]
		for _, e := range slice.Endpoints {
			switch ip, hasIP := ips[name]; {
			case !e.Conditions.Ready:
			case hasIP:
				ready[ip] = append(ready[ip], e.Addresses[0])
			default:
				hosts[podHost(e.Hostname, name, slice.Metadata.Namespace)] = e.Addresses[0]
			}
		}
	}
	s.ips, s.ready = ips, ready
	return errors.Join(err, n.publish(func(published map[string]string) {
		clear(published)
		maps.Copy(published, hosts)
	}))
}

func podHost(hostname, subdomain, namespace string) string {
	return hostname + "." + subdomain + "." + namespace + ".svc.cluster.local"
}

// url returns that of a Service.
func (s *services) url(name string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return "http://" + cmp.Or(s.ips[name], hub) + ":8080" // nothing listens at the hub
}

func (s *services) listen(ip string) error {
	if err := shell("ip addr add " + ip + "/32 dev hub"); err != nil {
		return err
	}
	listener, err := net.Listen("tcp", ip+":8080")
	if err != nil {
		return err
	}
	go func() { // it ends with the process
		for client, err := listener.Accept(); err == nil; client, err = listener.Accept() {
			go s.connect(client, ip)
		}
	}()
	return nil
}

// connect joins a client to a ready pod. Like kube-proxy, it tries no second one, and keeps the connection when the pod
// stops being ready.
func (s *services) connect(client net.Conn, ip string) {
	defer client.Close()
	s.mu.Lock()
	ready := s.ready[ip]
	s.mu.Unlock()
	if len(ready) == 0 {
		return
	}
	server, err := net.Dial("tcp", ready[rand.IntN(len(ready))]+":8080")
	if err != nil {
		return
	}
	go func() {
		defer server.Close()
		_, _ = io.Copy(server, client) // the client notices errors
	}()
	_, _ = io.Copy(client, server)
}
