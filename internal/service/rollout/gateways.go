package rollout

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"

	"headwater/internal/cluster/membership"
)

// changeGateways sends a change to the first gateway that works.
func (j *job) changeGateways(ctx context.Context, s *state, change membership.Change) error {
	i := slices.IndexFunc(s.pods, pod.works)
	if i < 0 {
		return errors.New("no gateway is ready")
	}
	change.Who = "helm"
	return j.members.post(ctx, s.pods[i].address, membership.GatewaysPath, change)
}

// maxReplicas is the most that the chart allows.
const maxReplicas = 5

// removeGateways removes the gateways from the cluster that are not planned.
func (j *job) removeGateways(ctx context.Context, s *state) error {
	// Those that are down go first, because each removal needs a majority of the rest.
	for _, working := range []bool{false, true} {
		for ordinal := maxReplicas - 1; ordinal >= s.Replicas; ordinal-- {
			if working != (ordinal < len(s.pods) && s.pods[ordinal].works()) {
				continue
			}
			if err := j.changeGateways(ctx, s, membership.Change{Leave: s.podName(ordinal)}); err != nil {
				return fmt.Errorf("gateway.replicas: %w", err)
			}
		}
	}
	return nil
}

// addGateways adds the gateways to the cluster that run, but are no members. They are not ready until then.
func (j *job) addGateways(ctx context.Context, s *state) error {
	if s.count(pod.works) == 0 {
		return nil // they found a cluster by themselves
	}
	for _, p := range s.pods {
		if !p.isStarting() || p.stopping || p.address == "" {
			continue
		}
		host := s.host(p.ordinal)
		joining := membership.Gateway{
			Name: p.name, Raft: net.JoinHostPort(host, raftPort), URL: "http://" + addressOf(host),
		}
		err := j.changeGateways(ctx, s, membership.Change{Join: joining})

		// The check before the upgrade has made sure that gateways of an earlier release need not add any.
		if err != nil && !errors.Is(err, errEarlierRelease) {
			return err
		}
	}
	return nil
}
