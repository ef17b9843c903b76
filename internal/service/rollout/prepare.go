package rollout

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"headwater/internal/cluster/membership"
	"headwater/internal/kube"
	"headwater/internal/retry"
	"headwater/region/term"
)

// prepare is the job that runs before Helm changes anything.
func (j *job) prepare(ctx context.Context) error {
	var states []*state
	for _, set := range j.Sets {
		s, err := j.observe(ctx, set)
		if err != nil {
			return err
		}
		if s != nil {
			states = append(states, s)
		}
	}

	// All checks come first, so that a refusal leaves everything as it is.
	for _, s := range states {
		if err := j.check(ctx, s); err != nil {
			return fmt.Errorf("%w. Nothing was changed", err)
		}
	}

	// A handover needs the gateways, so it comes before any of them leaves.
	for _, s := range states {
		if s.Component == regionComponent && s.Replicas < len(s.pods) {
			if err := j.movePrimary(ctx, s); err != nil {
				return fmt.Errorf("region.replicas: the primary would be removed, and cannot hand over: %w", err)
			}
		}
	}

	// A gateway that has left answers no queries, so it should stop first. But a minority could then not remove it.
	for _, s := range states {
		if s.Component == gatewayComponent && s.Replicas <= len(s.pods)/2 {
			if err := j.removeGateways(ctx, s); err != nil {
				return err
			}
		}
	}
	for _, s := range states {
		if err := j.setStrategy(ctx, s, kube.OnDelete); err != nil {
			return err
		}
	}
	return nil
}

// check returns an error if a Set can't be changed as planned.
func (j *job) check(ctx context.Context, s *state) error {
	if err := s.checkPods(j.AllowDowntime); err != nil {
		return err
	}
	if _, err := j.grow(ctx, s.Set, dryRun); err != nil {
		return err
	}
	switch {
	case !s.changesSize():
	case s.Component == gatewayComponent:
		if err := j.changeGateways(ctx, s, membership.Change{}); err != nil {
			return fmt.Errorf("gateway.replicas: %w", err)
		}
	case len(s.pods) == 1:
		// New standbys must know that they may not take over when the only copy restarts with the setting failover.
		a := j.members.copies().Ask(ctx, s.pods[0].address, term.Request{Region: j.Region})
		if a.Err != nil {
			return fmt.Errorf("region.replicas: ask %s for its term: %w", s.pods[0].name, a.Err)
		} else if !a.Roster.Unreplicated {
			return fmt.Errorf("region.replicas: %w", errEarlierRelease)
		}
	}
	return nil
}

var errOtherToken = errors.New("cluster-token: pods with the new value could not talk to those that are running. " +
	"Replace the token in three upgrades of all releases in the cluster: " +
	"first set it to 'OLD NEW', then to 'NEW OLD', and then to 'NEW'. " +
	"Or set rollout.allowDowntime=true for one upgrade, which restarts all pods at once")

// changesSize reports whether pods are added or removed. A StatefulSet that somebody has scaled to zero only resumes.
func (s *state) changesSize() bool { return len(s.pods) > 0 && s.Replicas != len(s.pods) }

// checkPods returns an error if the pods are in no state for the planned change.
func (s *state) checkPods(allowDowntime bool) error {
	// A single pod with another token was restarted after a change of the Secret. The rollout repairs it.
	strangers := s.count(func(p pod) bool { return p.otherToken })
	changesSize := s.changesSize()
	if strangers > s.count(pod.works) {
		if changesSize {
			return fmt.Errorf("%s.replicas: replace the cluster token in a separate upgrade", s.Component)
		} else if !allowDowntime {
			return errOtherToken
		}
	}

	// The pods that stay must be able to carry on. More copies are always safe for a region that has standbys.
	addsStandbys := s.Component == regionComponent && len(s.pods) > 1 && s.Replicas > len(s.pods)
	if !changesSize || addsStandbys {
		return nil
	}
	for _, p := range s.pods[:min(s.Replicas, len(s.pods))] {
		if !p.works() {
			return fmt.Errorf("%s.replicas: cannot change while %s. Keep %d replicas until that is repaired. "+
				"If the release has never worked, uninstall it and install it again",
				s.Component, p.describe(), len(s.pods))
		}
	}
	return nil
}

// handoverTime is how long the primary role may take to move.
const handoverTime = 2 * time.Minute

// movePrimary makes one of the copies that stay the primary. Kubernetes stops all others at once, and a standby can't
// take over by itself while another one is missing.
func (j *job) movePrimary(ctx context.Context, s *state) error {
	var request membership.Handover
	for ordinal := range s.Replicas {
		request.Successors = append(request.Successors, addressOf(s.host(ordinal)))
	}
	last := errors.New("the region has no primary")
	for began := time.Now(); time.Since(began) < handoverTime; retry.Sleep(ctx, pollInterval) {
		now, err := j.observe(ctx, s.Set)
		if err != nil || now == nil {
			return err
		}
		i := slices.IndexFunc(now.pods, func(p pod) bool { return p.primary })
		switch {
		case i < 0:
		case i < s.Replicas:
			// It has to accept events before the gateways that have granted its term may leave.
			if _, last = j.members.get(ctx, "http://"+now.pods[i].address+"/readyz"); last == nil {
				j.log.Printf("%s is the primary", now.pods[i].name)
				return nil
			}
		default:
			err := j.members.post(ctx, now.pods[i].address, membership.HandoverPath, request)
			if errors.Is(err, errEarlierRelease) {
				return err
			} else if err != nil {
				last = err
			}
		}
	}
	return last
}
