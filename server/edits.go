package server

import (
	"context"
	"slices"

	"headwater/gateway/api"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/ingest/declared"
	"headwater/region"
	"headwater/region/rpc"
)

// openCatalog opens the catalog of a region that is served alone. It returns nil for one behind gateways, which have
// the catalog.
func (s *Region) openCatalog() (api.Catalog, error) {
	if s.config.ServeGateways {
		return nil, nil
	}
	local, err := catalog.OpenLocal(s.config.Region, s.Log)
	if err != nil {
		return nil, err
	}
	local.SetAlias = s.Node.SetAlias
	local.SetNaming = func(ctx context.Context, rules []catalog.NamingRule) error {
		if err := s.useNaming(rules); err != nil {
			return err
		}
		if err := s.Node.ApplyRules(ctx); err != nil {
			return err
		}
		defer s.Node.WaitExamined(ctx)
		return s.Node.WaitApplied(ctx, s.Node.Receipt())
	}
	state, _ := local.Now()
	return local, s.useNaming(slices.Collect(state.NamingRules()))
}

// useNaming gives the node the naming rules of its catalog.
func (s *Region) useNaming(rules []catalog.NamingRule) error {
	own := make([]region.NamingRule, len(rules))
	for i, r := range rules {
		own[i] = region.NamingRule{Namespace: r.Namespace, Prefix: r.Prefix, ToNamespace: r.ToNamespace, ToPrefix: r.ToPrefix}
	}
	return s.Node.UseNaming(own)
}

// write makes a change that a gateway has authorized and forwarded.
func (s *Region) write(ctx context.Context, w rpc.Write) (string, error) {
	if len(w.Declare) > 0 {
		return s.declare(ctx, w.Who, w.Declare)
	}
	receipt, err := s.Node.Delete(ctx, w.Delete)
	if err != nil {
		return "", err
	}
	s.logger.Info("deleted a node for a gateway", "node", w.Delete.ID(), "who", w.Who)
	return receipt.String(), nil
}

// deleteNode forwards a deletion to the region of the node.
func (s *Gateway) deleteNode(ctx context.Context, n graph.Name) (string, error) {
	who, err := author(ctx)
	if err != nil {
		return "", err
	}
	return s.Gateway.Delete(ctx, who, n)
}

// declare makes declarations in the name of an author.
func (s *Region) declare(ctx context.Context, who string, list []graph.Declaration) (string, error) {
	for i := range list {
		list[i].Who = who
	}
	receipt, err := s.Node.Declare(ctx, list)
	if err != nil {
		return "", err
	}
	s.logger.Info("changed declarations", "count", len(list), "who", who, "position", receipt.String())
	return receipt.String(), nil
}

// declareForClient makes the declarations of a client of the region itself.
func (s *Region) declareForClient(ctx context.Context, changes []declared.Change) (string, error) {
	who, err := author(ctx)
	if err != nil {
		return "", err
	}
	list := make([]graph.Declaration, len(changes))
	for i, c := range changes {
		list[i] = c.Declaration
	}
	return s.declare(ctx, who, list)
}

// declare forwards declarations to the regions of their nodes.
func (s *Gateway) declare(ctx context.Context, changes []declared.Change) (string, error) {
	who, err := author(ctx)
	if err != nil {
		return "", err
	}
	return s.Gateway.Declare(ctx, who, changes)
}
