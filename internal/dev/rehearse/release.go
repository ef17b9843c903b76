package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"time"

	"headwater/internal/kube"
	"headwater/internal/retry"
)

// A release is one installation of the chart, in a namespace with its name, under load. Its methods are the steps of a
// scenario. Once one has failed, the others do nothing.
type release struct {
	ctx   context.Context
	name  string
	chart string
	node  *node
	load  *load
	// values are the arguments that all calls of Helm get.
	values []string
	err    error
}

// An expectation is what a change may do to the clients.
type expectation int

const (
	// unnoticed means that no event is rejected, and that no StatefulSet has two pods down at once.
	unnoticed expectation = iota
	// oneAtATime means only the second.
	oneAtATime
	// downtime allows anything but the loss of an acknowledged event.
	downtime
)

// convergenceTime is how long a release may take to work, after Helm has returned.
const convergenceTime = 4 * time.Minute

// step runs and logs one step.
func (r *release) step(what string, do func() error) {
	if r.err != nil {
		return
	}
	began := time.Now()
	r.load.takeOutcome()
	if err := do(); err != nil {
		r.err = fmt.Errorf("%s: %s: %w", r.name, what, err)
		log.Print("FAILED ", r.err)
		return
	}
	log.Printf("ok     %s: %s (%s)", r.name, what, time.Since(began).Round(time.Second))
}

// helm runs Helm on the release, and returns what it prints.
func (r *release) helm(verb string, args ...string) (string, error) {
	cmd := exec.CommandContext(r.ctx, "helm", verb, r.name, "--namespace", r.name)
	if verb != "rollback" {
		cmd.Args = append(append(cmd.Args, r.chart), r.values...)
	}
	cmd.Args = append(cmd.Args, args...)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+r.node.api.kubeconfig)
	out, err := cmd.CombinedOutput()
	if err != nil {
		err = fmt.Errorf("helm %s: %w\n%s", verb, err, out)
	}
	return string(out), err
}

// set adds values to all later calls of Helm.
func (r *release) set(values string) { r.values = append(r.values, "--set", values) }

// converges runs Helm, and expects the release to work afterwards, with every acknowledged event.
func (r *release) converges(what string, expected expectation, verb string, args ...string) {
	r.settles(what, expected, func() error {
		_, err := r.helm(verb, append(args, "--wait")...)
		return err
	})
}

// settles is converges for any change.
func (r *release) settles(what string, expected expectation, change func() error) {
	r.step(what, func() error {
		stopWatching := r.watchPods()
		err := change()
		if err == nil {
			err = awaitFor(r.ctx, convergenceTime, r.checkConverged)
		}
		twoDown, o := stopWatching(), r.load.takeOutcome()
		if err != nil {
			return err
		}
		events, err := r.load.verify(r.ctx)
		log.Printf("       %s: %s: found %d acknowledged events%s", r.name, what, events, o)
		switch {
		case err != nil:
			return err
		case expected == unnoticed && o.events.failed > 0:
			return errors.New("events were rejected")
		case expected != downtime:
			return twoDown
		}
		return nil
	})
}

// fails runs Helm, and expects an error with some words. At most one pod of each kind may be down meanwhile.
func (r *release) fails(what, words, verb string, args ...string) {
	r.step(what, func() error {
		stopWatching := r.watchPods()
		out, err := r.helm(verb, args...)
		twoDown := stopWatching()
		log.Printf("       %s: %s: Helm says:\n%s", r.name, what, strings.TrimSpace(out))
		if err == nil || !strings.Contains(out, words) {
			return fmt.Errorf("there is no error with %q", words)
		}
		if verb == "install" {
			return nil
		}
		return twoDown
	})
}

// isRefused is fails for an upgrade that must not change anything.
func (r *release) isRefused(what, words string, args ...string) {
	before, err := r.statefulSets()
	r.fails(what, words, "upgrade", args...)
	r.step("nothing has changed", func() error {
		after, afterErr := r.statefulSets()
		for i := range min(len(before), len(after)) {
			if before[i].Metadata.Generation != after[i].Metadata.Generation {
				return fmt.Errorf("%s has changed", after[i].Metadata.Name)
			}
		}
		return errors.Join(err, afterErr)
	})
}

func (r *release) statefulSets() ([]kube.StatefulSet, error) {
	return list[kube.StatefulSet](r.ctx, r.node.api, kube.Path(r.name, "statefulsets", ""))
}

func (r *release) podName(component string, ordinal int) string {
	return fmt.Sprintf("%s-%s-%d", r.name, component, ordinal)
}

// watchPods looks at the containers until stop is called, which returns an error if two of the first three pods
// of a StatefulSet were down at once.
func (r *release) watchPods() (stop func() error) {
	ctx, cancel := context.WithCancel(r.ctx)
	result := make(chan error, 1)
	go func() {
		var err error
		for err == nil && retry.Sleep(ctx, 100*time.Millisecond) {
			for _, component := range []string{"region", "gateway"} {
				var down []string
				for ordinal := range 3 {
					if p := r.node.pod(r.podName(component, ordinal)); p != nil && p.process.Load() == nil {
						down = append(down, p.Metadata.Name)
					}
				}
				if len(down) > 1 {
					err = fmt.Errorf("%s were down at once", strings.Join(down, " and "))
				}
			}
		}
		result <- err
	}()
	return func() error {
		cancel()
		return <-result
	}
}

// checkConverged returns nil if all pods have the newest template, and the servers work together.
func (r *release) checkConverged() error {
	sets, err := r.statefulSets()
	if err != nil {
		return err
	}
	c := newClient()
	defer c.CloseIdleConnections()
	for _, s := range sets {
		name, replicas := s.Metadata.Name, s.Spec.Replicas
		switch {
		case s.Status.ObservedGeneration < s.Metadata.Generation, s.Spec.UpdateStrategy.Type != kube.RollingUpdate:
			return fmt.Errorf("%s is not rolling", name)
		case s.Status.ReadyReplicas != replicas || s.Status.UpdatedReplicas != replicas:
			return fmt.Errorf("%s has %d ready and %d updated pods of %d",
				name, s.Status.ReadyReplicas, s.Status.UpdatedReplicas, replicas)
		case strings.HasSuffix(name, "-region") && replicas > 1:
			if _, err := r.load.send(c, r.load.events()+"/readyz?for=failover", ""); err != nil {
				return err
			}
		case strings.HasSuffix(name, "-gateway"):
			answer, err := r.load.query(c, "{ catalog { gateways { raft } cluster { problems { message } } } }")
			if strings.Count(answer, `"raft"`) != replicas || strings.Contains(answer, `"message"`) {
				return errors.Join(err, fmt.Errorf("the cluster should have %d gateways: %s", replicas, answer))
			}
		}
	}
	return r.load.produce(c)
}

// movePrimary crashes the region's primary until its successor has at least some number.
func (r *release) movePrimary(atLeast, copies int) {
	r.settles(fmt.Sprint("crashes, until the primary is at least pod ", atLeast), downtime, func() error {
		const maxCrashes = 12
		for range maxCrashes {
			if err := awaitFor(r.ctx, convergenceTime, r.checkConverged); err != nil {
				return err
			}
			for ordinal := range copies {
				p := r.node.pod(r.podName("region", ordinal))
				asPrimary := "http://" + *p.ip.Load() + ":8080/readyz?role=primary"
				if _, err := r.load.send(newClient(), asPrimary, ""); err != nil {
					continue
				}
				if ordinal >= atLeast {
					return nil
				}

				// The container restarts so quickly that it has to be held up for a failover.
				p.broken.Store(true)
				p.crash()
				retry.Sleep(r.ctx, 5*time.Second)
				p.broken.Store(false)
			}
		}
		return errors.New("it never was")
	})
}

// writeSecret creates or changes the Secret, as somebody would who does not leave that to the chart.
func (r *release) writeSecret(keys kube.Object) error {
	secret := kube.Object{"metadata": kube.Object{"name": "headwater"}, "stringData": keys}
	err := r.node.api.Do(r.ctx, http.MethodPost, kube.Path(r.name, "secrets", ""), secret, nil)
	if kube.HasCode(err, http.StatusConflict) {
		return r.node.api.Do(r.ctx, http.MethodPatch, kube.Path(r.name, "secrets", "headwater"), secret, nil)
	}
	return err
}
