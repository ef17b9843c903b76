package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"golang.org/x/sync/errgroup"

	"headwater/internal/kube"
)

// selectScenarios returns the scenarios with some names, or all if there are none.
func selectScenarios(o options, names []string) ([]scenario, error) {
	all := scenarios
	if o.from != "" {
		all = append([]scenario{{name: "former", run: upgradeFrom(cmp.Or(o.fromChart, o.chart))}}, all...)
	}
	var known []string
	for _, s := range all {
		known = append(known, s.name)
	}
	for _, name := range names {
		if !slices.Contains(known, name) {
			return nil, fmt.Errorf("there is no scenario %q, only %v", name, known)
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(s scenario) bool {
		return len(names) > 0 && !slices.Contains(names, s.name)
	}), nil
}

// rehearseChart runs scenarios in one Kubernetes cluster.
func rehearseChart(ctx context.Context, nw *network, o options, names []string) error {
	selected, err := selectScenarios(o, names)
	if err != nil {
		return err
	}
	api, err := startControlPlane(ctx, nw.dir+"/kubernetes")
	if err != nil {
		return err
	}
	n, err := startNode(ctx, api, nw, map[string]string{
		"headwater:" + formerImage: o.from, "headwater:" + currentImage: o.program, "headwater:" + nextImage: o.program,
	})
	if err != nil {
		return err
	}

	var running errgroup.Group
	running.SetLimit(o.parallel)
	errs := make([]error, len(selected))
	for i, s := range selected {
		running.Go(func() error {
			errs[i] = s.runOn(ctx, n, o.chart)
			return nil
		})
	}
	return errors.Join(running.Wait(), errors.Join(errs...))
}

// runOn runs a scenario in a namespace that admits only restricted pods, and deletes that afterwards.
func (s scenario) runOn(ctx context.Context, n *node, chart string) error {
	labels := kube.Object{"pod-security.kubernetes.io/enforce": "restricted"}
	namespace := kube.Object{"metadata": kube.Object{"name": s.name, "labels": labels}}
	if err := n.api.Do(ctx, http.MethodPost, "/api/v1/namespaces", namespace, nil); err != nil {
		return err
	}

	service := func(component string) func() string {
		return func() string { return n.services.url(s.name + "-" + component) }
	}
	r := &release{ctx: ctx, name: s.name, chart: chart, node: n}
	r.set("image.tag=" + currentImage)
	if s.single {
		r.values = append(r.values, "-f", chart+"/examples/server.yaml")
		r.load = &load{events: service("server"), queries: service("server"), token: token}
	} else {
		r.values = append(r.values, "-f", chart+"/examples/region.yaml", "-f", chart+"/examples/gateways.yaml")
		r.load = &load{events: service("region"), queries: service("gateway"), token: token}
	}
	if !s.ownSecret {
		r.set("secret.data.token=" + token + ",secret.data.cluster-token=" + clusterToken)
	}

	loading, stopLoad := context.WithCancel(ctx)
	r.load.start(loading)
	s.run(r)
	stopLoad()
	return errors.Join(r.err, n.api.Do(ctx, http.MethodDelete, "/api/v1/namespaces/"+s.name, nil, nil))
}
