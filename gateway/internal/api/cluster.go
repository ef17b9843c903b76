package api

import (
	"context"

	"headwater/gateway/catalog"
)

// A replicated catalog is that of a gateway, as opposed to a server that runs alone.
type replicated interface {
	Cluster() catalog.Cluster
	Recover(ctx context.Context, who, name string, without []string) error
	DismissKept(who string) (int, error)
}

var errNoCluster = &clientError{code: codeBadInput, message: "this server runs alone, and has no gateways"}

// A cluster implements the GraphQL type Cluster.
type cluster struct{ catalog.Cluster }

// Cluster implements the GraphQL field Catalog.cluster.
func (c *catalogState) Cluster() *cluster {
	if r, ok := c.catalog.(replicated); ok {
		return &cluster{r.Cluster()}
	}
	return nil
}

// KeptChanges implements the GraphQL field Cluster.keptChanges.
func (c *cluster) KeptChanges() (list []*auditEntry) {
	for _, e := range c.Kept {
		list = append(list, &auditEntry{e})
	}
	return list
}

// RecoverGateway implements the GraphQL field Mutation.recoverGateway.
func (m *mutation) RecoverGateway(ctx context.Context, name string, without []string) (*GatewaysChange, error) {
	r, ok := m.options.Catalog.(replicated)
	return m.changeGateways(ctx,
		func([]catalog.Peer) bool { return false },
		func(ctx context.Context, who string) error {
			if !ok {
				return errNoCluster
			}
			return r.Recover(ctx, who, name, without)
		})
}

// DismissKeptChanges implements the GraphQL field Mutation.dismissKeptChanges.
func (m *mutation) DismissKeptChanges(ctx context.Context) (*GatewaysChange, error) {
	who, err := m.who(ctx)
	if err != nil {
		return nil, err
	}
	r, ok := m.options.Catalog.(replicated)
	if !ok {
		return nil, errNoCluster
	}
	n, err := r.DismissKept(who)
	if err != nil {
		return nil, err
	}
	state, _ := m.options.Catalog.Now()
	return &GatewaysChange{Version: int(state.Version()), Changed: n > 0}, nil
}
