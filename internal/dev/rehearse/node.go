package main

import (
	"cmp"
	"context"
	"errors"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"time"

	"headwater/internal/kube"
	"headwater/internal/retry"
)

// A node stands in for the parts of Kubernetes that need a container runtime or a cloud: the kubelet, kube-proxy,
// cluster DNS and a volume driver. It decides nothing. It only does what the control plane's objects say.
type node struct {
	api     *controlPlane
	network *network
	// images has the binary for each image that can be pulled.
	images   map[string]string
	services services
	volumes  volumes

	mu sync.Mutex // guards the fields below
	// pods has the newest pod with each name. The names of releases differ, and so do those of their pods.
	pods map[string]*pod
	// lost has the names of pods whose volumes can't be attached.
	lost map[string]bool
}

// syncInterval is how often the node reads the objects.
const syncInterval = 500 * time.Millisecond

// startNode registers a node, and runs it until ctx ends.
func startNode(ctx context.Context, api *controlPlane, nw *network, images map[string]string) (*node, error) {
	n := &node{api: api, network: nw, images: images, pods: map[string]*pod{}, lost: map[string]bool{}}
	n.volumes = volumes{api, nw.dir + "/volumes"}

	// Helm prints the logs of a hook that has failed, which the API server gets from the kubelet.
	routes := http.NewServeMux()
	routes.HandleFunc("/containerLogs/{namespace}/{pod}/", func(w http.ResponseWriter, r *http.Request) {
		if p := n.pod(r.PathValue("pod")); p != nil {
			_, _ = w.Write(p.output()) // the reader notices errors
		}
	})
	kubelet := httptest.NewTLSServer(routes).Listener.Addr().(*net.TCPAddr)

	capacity := kube.Object{"cpu": "500", "memory": "1Ti", "pods": "500"}
	err := api.Do(ctx, http.MethodPost, "/api/v1/nodes", kube.Object{
		"metadata": kube.Object{"name": "node", "labels": kube.Object{"kubernetes.io/hostname": "node"}},
		"status": kube.Object{
			"capacity": capacity, "allocatable": capacity,
			"conditions":      []kube.Object{{"type": "Ready", "status": "True"}},
			"addresses":       []kube.Object{{"type": "InternalIP", "address": kubelet.IP.String()}},
			"daemonEndpoints": kube.Object{"kubeletEndpoint": kube.Object{"Port": kubelet.Port}},
		},
	}, nil)
	if err := cmp.Or(err, n.volumes.createClasses(ctx)); err != nil {
		return nil, err
	}
	go func() {
		for retry.Sleep(ctx, syncInterval) {
			err := errors.Join(n.volumes.sync(ctx), n.syncPods(ctx), n.services.sync(ctx, api, nw))
			if err != nil && ctx.Err() == nil {
				log.Print("node: ", err)
			}
		}
	}()
	return n, nil
}

// syncPods starts the pods that the scheduler has placed, and stops those that are being deleted.
func (n *node) syncPods(ctx context.Context) error {
	objects, err := list[podObject](ctx, n.api, "/api/v1/pods?fieldSelector=spec.nodeName=node")
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, o := range objects {
		p := n.pods[o.Metadata.Name]
		if p == nil || p.Metadata.UID != o.Metadata.UID {
			p = newPod(ctx, n, o)
			n.pods[o.Metadata.Name] = p
			go p.run(ctx)
		}
		if !o.Metadata.DeletionTimestamp.IsZero() {
			p.terminate()
		}
	}
	return err
}

// pod returns the newest pod with a name, or nil.
func (n *node) pod(name string) *pod {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.pods[name]
}

// setLost makes the pods with a name unable to start, or able again.
func (n *node) setLost(name string, lost bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.lost[name] = lost
}

func (n *node) isLost(name string) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.lost[name]
}
