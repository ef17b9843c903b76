package rollout

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"headwater/internal/kube"
	"headwater/internal/retry"
)

// roll is the job that runs after Helm has changed the StatefulSets.
func (j *job) roll(ctx context.Context) error {
	errs := make([]error, len(j.Sets))
	var rolling sync.WaitGroup
	for i, set := range j.Sets {
		rolling.Go(func() { errs[i] = j.rollSet(ctx, set) })
	}
	rolling.Wait()
	if err := errors.Join(errs...); err != nil {
		// Helm quotes the log, so one line reads best.
		return fmt.Errorf("the rollout has stopped: %s. The pods that work keep running. "+
			"Correct the cause and run helm upgrade again, or run helm rollback", strings.ReplaceAll(err.Error(), "\n",
			"; "))
	}
	return nil
}

// A step is what a rollout does next. If nothing is set, the rollout is complete.
type step struct {
	replace []pod
	// awaits says what it waits for, and stuck is set if that is unlikely to happen.
	awaits string
	stuck  bool
}

// next returns the step for the pods of a Set.
func (s *state) next(allAtOnce bool) step {
	if s.live.Status.ObservedGeneration < s.live.Metadata.Generation {
		return step{awaits: "Kubernetes has not seen the change of " + s.Name, stuck: true}
	}

	// Pods that do not work can't get worse, and the new template may repair them. A region's only copy also stops
	// working when its standbys are removed.
	var outdated, broken []pod
	for _, p := range slices.Backward(s.pods) {
		if p.outdated && !p.stopping {
			outdated = append(outdated, p)
			if !p.works() || allAtOnce {
				broken = append(broken, p)
			}
		}
	}
	if len(broken) > 0 {
		return step{replace: broken}
	}

	// A change that needs no new pods does not depend on a minority that is down.
	unchanged := len(outdated) == 0 && s.live.Status.CurrentRevision == s.live.Status.UpdateRevision
	if unchanged && s.count(pod.isStarting) == 0 && s.count(pod.works) > len(s.pods)/2 {
		return step{}
	}
	if i := slices.IndexFunc(s.pods, func(p pod) bool { return p.trouble != "" }); i >= 0 {
		return step{awaits: s.pods[i].describe(), stuck: true}
	}
	if i := slices.IndexFunc(s.pods, pod.isStarting); i >= 0 {
		return step{awaits: s.pods[i].describe()}
	}
	if len(outdated) == 0 {
		return step{}
	}

	// The others must have found a pod at its new address before the next one stops. Kubernetes before 1.34 does not
	// wait for that.
	for _, p := range s.pods {
		if p.readyFor < time.Duration(s.live.Spec.MinReadySeconds)*time.Second {
			return step{awaits: p.name + " has only just got ready"}
		}
	}

	// The primary goes last, so that the region is handed over only once.
	i := max(0, slices.IndexFunc(outdated, func(p pod) bool { return !p.primary }))
	return step{replace: outdated[i : i+1]}
}

// isSafeToResume reports whether Kubernetes would stop no pod that works. It goes from the last pod to the first, and
// waits at one that is up to date but not ready.
func (s *state) isSafeToResume() bool {
	for _, p := range slices.Backward(s.pods) {
		if p.outdated || !p.ready {
			return !p.outdated
		}
	}
	return true
}

// rollSet takes steps until a Set is as planned.
func (j *job) rollSet(ctx context.Context, set Set) error {
	r := setRollout{job: j, set: set, patience: newPatience(time.Now())}
	for ; ; retry.Sleep(ctx, pollInterval) {
		next, err := r.advance(ctx)
		if err != nil { // the API server and the gateways may fail for a moment
			next = step{awaits: err.Error(), stuck: true}
		}
		if len(next.replace) == 0 && next.awaits == "" {
			j.log.Printf("%s is up to date", set.Name)
			return nil
		}
		now := time.Now()
		if !r.patience.lasts(next, now) {
			return errors.Join(errors.New(next.awaits), r.abandon(ctx))
		}
		if r.patience.isWorthLogging(next, now) {
			j.log.Print("waiting: ", next.awaits)
		}
	}
}

// A setRollout is the rollout of one Set.
type setRollout struct {
	*job
	set      Set
	patience patience
	// last is the state that was observed last.
	last *state
	// trimmed is set once the cluster has no gateways that are not planned.
	trimmed bool
}

// advance takes one step, and returns it.
func (r *setRollout) advance(ctx context.Context) (step, error) {
	s, err := r.observe(ctx, r.set)
	if err != nil || s == nil {
		return step{}, cmp.Or(err, errors.New("there is no StatefulSet "+r.set.Name))
	}
	r.last = s

	// A pod may need space or its membership to get ready, but a failure here must not keep others from being repaired.
	small, failure := r.grow(ctx, s.Set, forReal)
	if s.Component == gatewayComponent {
		failure = errors.Join(failure, r.addGateways(ctx, s))

		// While removed gateways still count, the others have no quorum to spare.
		if !r.trimmed && s.count(pod.works) == len(s.pods) {
			if name := r.surplusPod(ctx); name != "" { // once it has left, it would fail the queries that it still gets
				return step{awaits: name + " is stopping"}, nil
			}
			if err := r.removeGateways(ctx, s); err != nil && !errors.Is(err, errEarlierRelease) {
				return step{}, err
			}
			r.trimmed = true
		}
	}
	next := s.next(r.AllowDowntime)
	switch {
	case len(next.replace) > 0:
		if err := r.checkHandover(ctx, s, next.replace); err != nil {
			return step{awaits: err.Error()}, nil
		}
		return next, r.replace(ctx, next.replace)
	case failure != nil, next.awaits != "":
		return next, failure
	case len(small) > 0:
		return step{awaits: describeClaim(small[0]), stuck: true}, nil
	}
	return next, r.setStrategy(ctx, s, kube.RollingUpdate)
}

// surplusPod returns the name of a pod that is not planned and is still within its grace period, or an empty string.
func (r *setRollout) surplusPod(ctx context.Context) string {
	for ordinal := r.set.Replicas; ordinal < maxReplicas; ordinal++ {
		var p kube.Pod
		err := r.api.Get(ctx, r.path("pods", r.set.podName(ordinal)), &p)
		if deadline := p.Metadata.DeletionTimestamp; err == nil && (deadline.IsZero() || time.Now().Before(deadline)) {
			return p.Metadata.Name
		}
	}
	return ""
}

// checkHandover returns an error if a primary is about to stop that could hand over a little later. Without gateways it
// never can. It then stops anyway, and is the primary again when it returns.
func (r *setRollout) checkHandover(ctx context.Context, s *state, pods []pod) error {
	p := pods[0]
	if needless := r.AllowDowntime || len(s.pods) == 1; needless || !p.primary {
		return nil
	}
	err := r.members.checkFailover(ctx, p.address)
	if err == nil || !r.patience.keepsPrimary(time.Now()) {
		return nil
	}
	return fmt.Errorf("%s cannot hand over yet: %w", p.name, err)
}

func (r *setRollout) replace(ctx context.Context, pods []pod) error {
	for _, p := range pods {
		r.log.Print("replacing ", p.name)
		same := kube.Object{"preconditions": kube.Object{"uid": p.uid}}
		if err := r.api.Do(ctx, http.MethodDelete, r.path("pods", p.name), same, nil); err != nil {
			return fmt.Errorf("delete the pod %s: %w", p.name, err)
		}
	}
	return nil
}

// abandon lets Kubernetes continue if that does no harm, since an earlier chart that is rolled back to relies on it.
func (r *setRollout) abandon(ctx context.Context) error {
	if r.last == nil || !r.last.isSafeToResume() {
		return nil
	}
	return r.setStrategy(ctx, r.last, kube.RollingUpdate)
}
