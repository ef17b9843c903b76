package rollout

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"time"

	"headwater/internal/kube"
)

// A state is what a Set looks like at one moment.
type state struct {
	Set
	live kube.StatefulSet
	// pods has an element for each ordinal of the live StatefulSet.
	pods []pod
}

// A pod is one of a Set. It may not exist.
type pod struct {
	name, uid string
	ordinal   int
	// outdated is set if it does not have the newest template, and stopping while it is being deleted.
	outdated, stopping bool
	// address is empty if it has none yet.
	address string
	// readyFor is how long it has been ready, if it is.
	ready    bool
	readyFor time.Duration
	// trouble says why it does not run, if waiting is unlikely to help.
	trouble string
	answer
}

// works reports whether the pod serves clients, together with the pods that get the new template.
func (p pod) works() bool { return p.ready && !p.otherToken }

// isStarting reports whether the pod does not work yet, and nothing is known to keep it from working.
func (p pod) isStarting() bool { return !p.works() && p.trouble == "" }

// observe returns the state of a Set, or nil if it has no StatefulSet.
func (j *job) observe(ctx context.Context, set Set) (*state, error) {
	s := &state{Set: set}
	err := j.api.Get(ctx, j.path("statefulsets", set.Name), &s.live)
	if kube.HasCode(err, http.StatusNotFound) {
		return nil, nil
	} else if err != nil {
		return nil, fmt.Errorf("read the StatefulSet %s: %w", set.Name, err)
	}

	for ordinal := range s.live.Spec.Replicas {
		var object kube.Pod
		p := pod{trouble: "it has not been created; see kubectl describe statefulset " + set.Name}
		switch err := j.api.Get(ctx, j.path("pods", set.podName(ordinal)), &object); {
		case err == nil:
			p = podOf(&object, s.live.Status.UpdateRevision, time.Now())
		case !kube.HasCode(err, http.StatusNotFound):
			return nil, fmt.Errorf("read the pod %s: %w", set.podName(ordinal), err)
		}
		p.name, p.ordinal = set.podName(ordinal), ordinal
		if p.ready && set.isClustered() {
			p.answer = j.members.ask(ctx, p.address)
		}
		s.pods = append(s.pods, p)
	}
	return s, nil
}

func (s Set) isClustered() bool {
	return s.Component == regionComponent || s.Component == gatewayComponent
}

// podOf returns what Kubernetes knows about a pod. newest is the revision that it should have.
func podOf(object *kube.Pod, newest string, now time.Time) pod {
	deadline, ready := object.Metadata.DeletionTimestamp, object.Condition("Ready")
	p := pod{uid: object.Metadata.UID, outdated: object.Revision() != newest, stopping: !deadline.IsZero()}
	p.ready, p.readyFor = ready.Status == "True" && !p.stopping, now.Sub(ready.LastTransitionTime)
	if object.Status.PodIP != "" {
		p.address = addressOf(object.Status.PodIP)
	}
	switch scheduled := object.Condition("PodScheduled"); {
	case p.ready:
	case p.stopping && now.After(deadline):
		p.trouble = "it does not stop, so its node is probably down"
	case p.stopping:
	case scheduled.Status == "False":
		p.trouble = "it fits on no node: " + scheduled.Message
	case len(object.Status.ContainerStatuses) > 0:
		p.trouble = troubleOf(object.Status.ContainerStatuses[0])
	}
	return p
}

// troubleOf returns why a container that is not ready does not run, or an empty string if it is just starting.
func troubleOf(c kube.ContainerStatus) string {
	ended := c.State.Terminated
	if ended == nil {
		ended = c.LastState.Terminated
	}
	switch waiting := c.State.Waiting; {
	case waiting == nil && c.State.Terminated == nil:
		return ""
	case ended != nil:
		// The message is the end of the log, and the last line has the error.
		lines := strings.Split(strings.TrimSpace(ended.Message), "\n")
		text := fmt.Sprintf("it exits with code %d (%s): %s", ended.ExitCode, ended.Reason, lines[len(lines)-1])
		return strings.TrimSuffix(text, ": ")
	default:
		return strings.TrimSuffix(waiting.Reason+": "+waiting.Message, ": ")
	}
}

// count returns how many pods have a property.
func (s *state) count(has func(pod) bool) (n int) {
	for _, p := range s.pods {
		if has(p) {
			n++
		}
	}
	return n
}

// describe says why a pod that does not work does not.
func (p pod) describe() string {
	switch {
	case p.trouble != "":
		return p.name + " is not running: " + p.trouble
	case p.otherToken:
		return p.name + " has another cluster token"
	}
	return p.name + " is not ready; see kubectl logs " + p.name
}
