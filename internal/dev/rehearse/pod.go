package main

import (
	"cmp"
	"context"
	"errors"
	"log"
	"net/http"
	"os"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"headwater/internal/kube"
	"headwater/internal/retry"
)

// A pod runs one container as the kubelet would, and reports its status.
type pod struct {
	podObject
	node *node
	c    container
	// alive ends when the pod is being deleted.
	alive     context.Context
	terminate context.CancelFunc
	// process is that of the container while it runs. If broken is set, the container no longer starts in this pod.
	process atomic.Pointer[os.Process]
	broken  atomic.Bool
	// ip is set once the pod has an address.
	ip atomic.Pointer[string]

	// Only the goroutine that runs the pod, or else its readiness probe, uses these fields.
	restarts   int
	lastState  kube.Object
	ready      bool
	readySince time.Time
}

func newPod(ctx context.Context, n *node, o podObject) *pod {
	p := &pod{podObject: o, node: n, readySince: time.Now()}
	p.c.name = o.Metadata.Name + time.Now().Format("-150405")
	p.c.host = podHost(cmp.Or(o.Spec.Hostname, o.Metadata.Name), o.Spec.Subdomain, o.Metadata.Namespace)
	p.alive, p.terminate = context.WithCancel(ctx)
	return p
}

func seconds(n int) time.Duration { return time.Duration(n) * time.Second }

// output returns what the container has printed.
func (p *pod) output() []byte {
	text, _ := os.ReadFile(p.node.network.dir + "/" + p.c.name + ".log") // it may not have started
	return text
}

// crash kills the container, if it runs.
func (p *pod) crash() {
	if process := p.process.Load(); process != nil {
		_ = process.Kill() // it may just have ended
	}
}

// run runs the pod until it is deleted, and then removes its object.
func (p *pod) run(ctx context.Context) {
	var err error
	if p.mountVolumes(ctx) {
		err = errors.Join(p.runContainer(ctx), p.node.network.detach(&p.c))
	}
	<-p.alive.Done()
	now := kube.Object{"gracePeriodSeconds": 0, "preconditions": kube.Object{"uid": p.Metadata.UID}}
	_ = p.node.api.Do(ctx, http.MethodDelete, p.path(), now, nil) // a finished pod is gone already
	if err != nil && ctx.Err() == nil {
		log.Printf("%s: %v", p.Metadata.Name, err)
	}
}

func (p *pod) path() string { return kube.Path(p.Metadata.Namespace, "pods", p.Metadata.Name) }

// mountVolumes waits for the pod's volumes, and gives it an address. It returns false if the pod is deleted first.
func (p *pod) mountVolumes(ctx context.Context) bool {
	p.report(ctx, "Pending", waiting("ContainerCreating", ""))
	var claims map[string]string
	if await(p.alive, func() (err error) {
		if p.node.isLost(p.Metadata.Name) {
			return errors.New("its volume can't be attached")
		}
		claims, err = p.fillFiles(ctx, p.node.api, &p.c)
		return err
	}) != nil {
		return false
	}
	err := p.node.network.attach(&p.c)
	for at, claim := range claims {
		err = errors.Join(err,
			shell("mkdir -p "+p.c.root+at, "mount --bind "+p.node.volumes.path(claim)+" "+p.c.root+at))
	}
	if err != nil {
		log.Fatalf("%s: %v", p.Metadata.Name, err)
	}
	p.ip.Store(&p.c.ip)
	return true
}

func waiting(reason, message string) kube.Object {
	return kube.Object{"waiting": kube.Object{"reason": reason, "message": message}}
}

// The kubelet restarts a container at once the first time, and then waits twice as long each time.
const (
	firstBackoff = 10 * time.Second
	maxBackoff   = 5 * time.Minute
)

func longer(backoff time.Duration) time.Duration {
	return min(max(2*backoff, firstBackoff), maxBackoff)
}

// runContainer starts the container, and again whenever it ends if the pod asks for that.
func (p *pod) runContainer(ctx context.Context) error {
	image := p.Spec.Containers[0].Image
	program, found := p.node.images[image]
	if !found {
		p.report(ctx, "Pending", waiting("ImagePullBackOff", "Back-off pulling image "+image))
		<-p.alive.Done()
		return nil
	}
	for backoff := time.Duration(0); retry.Sleep(p.alive, backoff); backoff = longer(backoff) {
		if p.broken.Load() {
			continue
		}
		if err := p.fillCommand(ctx, p.node.api, &p.c); err != nil {
			p.report(ctx, "Pending", waiting("CreateContainerConfigError", err.Error()))
			continue
		}
		if err := p.c.start(program); err != nil {
			return err
		}
		code := p.supervise(ctx)

		// Report how it has ended.
		ended := kube.Object{"exitCode": code, "reason": "Error"}
		if p.Spec.Containers[0].TerminationMessagePolicy == "FallbackToLogsOnError" && code != 0 {
			const maxMessage = 2048
			text := p.output()
			ended["message"] = string(text[max(0, len(text)-maxMessage):])
		}
		p.setReady(false)
		if p.Spec.RestartPolicy == "Never" || p.alive.Err() != nil {
			phase := map[bool]string{true: "Succeeded", false: "Failed"}[code == 0]
			p.report(ctx, phase, kube.Object{"terminated": ended})
			return nil
		}
		p.restarts, p.lastState = p.restarts+1, kube.Object{"terminated": ended}
		p.report(ctx, "Running", waiting("CrashLoopBackOff", "back-off restarting failed container"))
	}
	return nil
}

// supervise probes a container that has started, stops it if the pod is deleted, and returns its exit code.
func (p *pod) supervise(ctx context.Context) int {
	spec, process := p.Spec.Containers[0], p.c.cmd.Process
	p.process.Store(process)
	defer p.process.Store(nil)
	running := kube.Object{"running": kube.Object{}}
	p.report(ctx, "Running", running)

	exited, exit := context.WithCancel(ctx)
	var watching sync.WaitGroup
	watching.Go(func() {
		starting, started := context.WithCancel(exited)
		spec.StartupProbe.run(starting, p.c.ip, started, p.crash)
		watching.Go(func() { spec.LivenessProbe.run(exited, p.c.ip, func() {}, p.crash) })
		set := func(ready bool) {
			if p.setReady(ready) {
				p.report(ctx, "Running", running)
			}
		}
		spec.ReadinessProbe.run(exited, p.c.ip, func() { set(true) }, func() { set(false) })
	})
	watching.Go(func() {
		select {
		case <-exited.Done():
			return
		case <-p.alive.Done():
		}
		preStop := seconds(spec.Lifecycle.PreStop.Sleep.Seconds)
		retry.Sleep(exited, preStop)
		_ = process.Signal(syscall.SIGTERM) // it may just have ended
		if retry.Sleep(exited, seconds(p.Spec.TerminationGracePeriodSeconds)-preStop) {
			log.Printf("%s has not stopped within its grace period", p.Metadata.Name)
			p.crash()
		}
	})
	_ = p.c.cmd.Wait() // the exit code says it all
	exit()
	watching.Wait()
	if code := p.c.cmd.ProcessState.ExitCode(); code >= 0 {
		return code
	}
	return 128 + int(syscall.SIGKILL)
}

func (p *pod) setReady(ready bool) (changed bool) {
	if changed = p.ready != ready; changed {
		p.ready, p.readySince = ready, time.Now()
	}
	return changed
}

// report writes the status of the pod.
func (p *pod) report(ctx context.Context, phase string, state kube.Object) {
	spec, ready := p.Spec.Containers[0], map[bool]string{true: "True", false: "False"}[p.ready]
	status := kube.Object{
		"phase": phase, "hostIP": hub,
		"conditions": []kube.Object{
			{"type": "PodScheduled", "status": "True"},
			{"type": "Ready", "status": ready, "lastTransitionTime": p.readySince.Format(time.RFC3339)},
		},
		"containerStatuses": []kube.Object{{
			"name": spec.Name, "image": spec.Image, "ready": p.ready, "restartCount": p.restarts,
			"state": state, "lastState": p.lastState,
		}},
	}
	if p.c.ip != "" {
		status["podIP"], status["podIPs"] = p.c.ip, []kube.Object{{"ip": p.c.ip}}
	}
	patch := kube.Object{"metadata": kube.Object{"uid": p.Metadata.UID}, "status": status}
	err := p.node.api.Do(ctx, http.MethodPatch, p.path()+"/status", patch, nil)
	if err != nil && p.alive.Err() == nil {
		log.Printf("%s: %v", p.Metadata.Name, err)
	}
}

type probe struct {
	HTTPGet                                         struct{ Path string }
	PeriodSeconds, TimeoutSeconds, FailureThreshold int
}

// run probes until ctx ends. A probe that is nil passes once.
func (p *probe) run(ctx context.Context, ip string, passed, failed func()) {
	if p == nil {
		passed()
		return
	}
	client := http.Client{Timeout: seconds(p.TimeoutSeconds), Transport: &http.Transport{DisableKeepAlives: true}}
	for failures := 0; ctx.Err() == nil; retry.Sleep(ctx, seconds(p.PeriodSeconds)) {
		failures++
		r, err := client.Get("http://" + ip + ":8080" + p.HTTPGet.Path)
		if err == nil && r.Body.Close() == nil && r.StatusCode < http.StatusBadRequest {
			failures = 0
			passed()
		} else if failures >= p.FailureThreshold {
			failed()
		}
	}
}
