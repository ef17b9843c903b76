package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"os/exec"
	"strings"

	"golang.org/x/sync/errgroup"
)

// render returns the manifests of the chart with some of its examples.
func render(examples ...string) (release, error) {
	cmd := exec.Command("helm", "template", "hw", ".", "--namespace", "default", "--kube-version", "1.30.0",
		"--set", "secret.data.token="+token+",secret.data.cluster-token="+clusterToken)
	for _, name := range examples {
		cmd.Args = append(cmd.Args, "-f", "examples/"+name+".yaml")
	}
	cmd.Dir, cmd.Stderr = "deploy/helm/headwater", os.Stderr
	text, err := cmd.Output()
	if err != nil {
		return nil, err
	}
	return parseRelease(string(text))
}

// rehearseChart installs a single server and a cluster, upgrades them unless from is empty, and then restarts them.
func rehearseChart(ctx context.Context, n *network, program, from string) error {
	alone, aloneErr := render("server")
	cluster, err := render("region", "gateways")
	if err := cmp.Or(aloneErr, err); err != nil {
		return err
	}
	first := cmp.Or(from, program)
	server, serverErr := startSet(ctx, n, alone, "hw-server", first)
	region, regionErr := startSet(ctx, n, cluster, "hw-region", first)
	gateway, err := startSet(ctx, n, cluster, "hw-gateway", first)
	if err := cmp.Or(serverErr, regionErr, err); err != nil {
		return err
	}
	job := cluster["Job"]["hw-catalog"]
	install := cluster.container(job, 0)
	if from != "" { // an earlier release may have no catalog files
		var copies []string
		for _, p := range region.pods {
			copies = append(copies, p.host+":8080")
		}
		install.args = []string{"admin", "region", "set", "eu", strings.Join(copies, ","), "--server", gateway.url}
	}
	if err := n.complete(install, first, job.Spec.BackoffLimit); err != nil {
		return err
	}
	ready := func() error { return errors.Join(server.checkReady(), region.checkReady(), gateway.checkReady()) }
	if err := await(ctx, ready); err != nil {
		return err
	}
	log.Print("the cluster has formed")

	steps := []string{"restart"}
	if from != "" {
		steps = []string{"upgrade", "restart"}
	}
	onServer := &load{events: server.url, queries: server.url}
	onCluster := &load{events: region.url, queries: gateway.url}
	for _, step := range steps {
		stopServer, stopCluster := onServer.start(ctx), onCluster.start(ctx)
		var rolling errgroup.Group
		for _, s := range []*statefulSet{server, region, gateway} {
			rolling.Go(func() error { return s.roll(ctx, program) })
		}
		err := errors.Join(rolling.Wait(), n.complete(cluster.container(job, 0), program, job.Spec.BackoffLimit))
		single, replicated := stopServer(), stopCluster()
		log.Printf("%s of the single server: %s", step, single)
		log.Printf("%s of the cluster: %s", step, replicated)
		if err := errors.Join(err, onServer.verify(), onCluster.verify()); err != nil {
			return fmt.Errorf("%s: %w", step, err)
		}
		log.Print("no acknowledged event is lost")
		if step == "restart" && replicated.events.failed > 0 {
			return errors.New("the cluster has rejected events, although its primary can hand over")
		}
	}
	return nil
}
