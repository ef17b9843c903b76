package inventory

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"headwater/gateway/border"
	"headwater/gateway/federation"
	"headwater/gateway/feed"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
)

// listRegions collects the listings of all regions, in two rounds.
//
// Most nodes on the border are plain: their own region has them, and no region has an alias for them. Such a node is
// listed by its region, and skipped by the others. The first round brings the regions' names up to date, and finds the
// exceptions. In the second, regions send the parts of those for merging.
func listRegions(ctx context.Context, g *feed.Graph, c *collector, until time.Time) (*Listing, error) {
	onBorder, exceptions, err := c.prepare(ctx, g, until)
	if err != nil || c.Pending {
		return &Listing{Pending: true}, err
	}
	held := g.Index.Held(c.query.Kind)
	merged := map[graph.ID]bool{}
	for _, name := range slices.AppendSeq(append(exceptions, held...), g.Index.Members()) {
		merged[g.Index.Node(name)] = true
	}

	shared := &sharedNodes{graph: g}
	if err := c.eachRegion(g, func(region string) error {
		names, skipped := onBorder[region], []graph.ID(nil)
		if !c.query.Flat { // a flat listing needs the skipped names as aliases
			names, skipped = splitBorder(g.Index, names, merged)
		}
		names = append(names, held...)
		return c.addPages(func(r request) (*page, error) {
			r.Shared, r.Skipped = names, skipped
			var p page
			if err := g.AskRegion(ctx, region, func(ctx context.Context, client *call.Client) (err error) {
				p, err = listNames.Call(ctx, client, r)
				return err
			}); err != nil {
				return nil, c.fail(region, err)
			}
			shared.add(region, p.Shared)
			return &p, nil
		})
	}); err != nil {
		return nil, err
	}

	nodes, gaps, err := shared.merge(ctx, c.query.Kind)
	if err != nil {
		return nil, err
	}
	for _, gap := range gaps {
		c.addGap(gap)
	}
	_, err = c.add(&page{Nodes: slices.DeleteFunc(nodes, func(n Node) bool { return !c.query.inNamespace(n.Name) })})
	return c.finish(), err
}

// splitBorder returns those of a region's names whose nodes are merged at the gateway, and those that it must skip.
func splitBorder(index *border.Index, names []graph.ID, merged map[graph.ID]bool) (shared, skipped []graph.ID) {
	for _, name := range names {
		switch node := index.Node(name); {
		case merged[node] || index.Table(node) != nil:
			shared = append(shared, name)
		case node != name:
			skipped = append(skipped, name)
		}
	}
	return shared, skipped
}

// prepare is the first round. It returns the names on the border by region, and those among them that are not plain.
func (c *collector) prepare(
	ctx context.Context, g *feed.Graph, until time.Time,
) (onBorder map[string][]graph.ID, exceptions []graph.ID, _ error) {
	position := g.Index.Position()
	if c.query.Kind == graph.DataStoreKind {
		onBorder = g.Index.ByRegion()
	}
	unchecked := maps.Clone(onBorder)
	err := c.eachRegion(g, func(region string) error {
		s, err := awaitRegion(ctx, g, region, preparation{Kind: c.query.Kind, Names: onBorder[region]}, until)
		if err != nil {
			return c.fail(region, err)
		}
		c.mu.Lock()
		defer c.mu.Unlock()
		c.Pending, c.Age, exceptions = c.Pending || s.Pending, max(c.Age, s.Age), append(exceptions, s.Exceptions...)
		delete(unchecked, region)
		return nil
	})

	// The names of missing regions have not been checked, nor have those that have reached the border meanwhile.
	for _, names := range unchecked {
		exceptions = append(exceptions, names...)
	}
	if onBorder != nil && g.Index.Position() != position {
		onBorder = g.Index.ByRegion()
		for _, names := range onBorder {
			for _, name := range names {
				if !g.Index.UnchangedSince(position, []uint64{name.Prefix()}) {
					exceptions = append(exceptions, name)
				}
			}
		}
	}
	return onBorder, exceptions, err
}

// awaitRegion waits until the names of a region are current, or until a time, and then until the border index has them.
func awaitRegion(ctx context.Context, g *feed.Graph, region string, p preparation, until time.Time) (s state, _ error) {
	for began := time.Now(); ; {
		if err := g.AskRegion(ctx, region, func(ctx context.Context, client *call.Client) (err error) {
			p.Wait = time.Until(until)
			if limit, ok := ctx.Deadline(); ok { // the region must answer well before it
				p.Wait = min(p.Wait, time.Until(limit)/2)
			}
			s, err = prepareNames.Call(ctx, client, p)
			return err
		}); err != nil {
			return s, err
		}
		if s.Age <= time.Since(began) {
			s.Age = 0
		}
		if !s.Pending && s.Age == 0 || !time.Now().Before(until) {
			return s, g.Regions[region].Names.Wait(ctx, s.Revision)
		}
	}
}

// eachRegion calls f concurrently for the regions that are not gaps.
func (c *collector) eachRegion(g *feed.Graph, f func(region string) error) error {
	var asking errgroup.Group
	for _, region := range slices.DeleteFunc(slices.Collect(maps.Keys(g.Regions)), c.isGap) {
		asking.Go(func() error { return f(region) })
	}
	return asking.Wait()
}

// fail makes a region a gap because of an error. It returns the error only if that is call.ErrUnknown.
func (c *collector) fail(region string, err error) error {
	if errors.Is(err, call.ErrUnknown) {
		return err
	}
	c.addGap(view.Gap{Region: region, Reason: federation.GapReason(err)})
	return nil
}

func (c *collector) isGap(region string) bool {
	return slices.ContainsFunc(c.Gaps, func(g view.Gap) bool { return g.Region == region })
}

func (c *collector) addGap(gap view.Gap) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.isGap(gap.Region) {
		c.Gaps = append(c.Gaps, gap)
	}
}
