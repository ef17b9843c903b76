package gateway

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"headwater/gateway/border"
	"headwater/graph"
	"headwater/ingest/declared"
	"headwater/region/rpc"
)

// Declare forwards declarations to the regions of their nodes, and returns the receipts, separated by commas. Each region makes
// its part atomically; after an error, the call may be repeated. The caller has authorized who.
func (g *Gateway) Declare(ctx context.Context, who string, changes []declared.Change) (receipts string, err error) {
	byRegion := map[string][]graph.Declaration{}
	for i, c := range changes {
		local := localize(g.BorderIndex(), c)
		if len(local) == 0 {
			return "", &graph.BadInputError{What: fmt.Sprintf("changes[%d].from: no region has names for both %s and %s; "+
				"first set a namespace rule or an alias that connects their regions", i, c.From, c.Of)}
		}
		for j, d := range local {
			// Any region may report a flow that is to be removed. All else is stored once, and replaces what others have.
			if j > 0 && !d.RemovesFlow() {
				d.Action = graph.Withdraw
			}
			byRegion[d.Of.Region] = append(byRegion[d.Of.Region], d)
		}
	}
	var all []string
	for _, region := range slices.Sorted(maps.Keys(byRegion)) {
		receipt, err := g.write(ctx, region, rpc.Write{Who: who, Declare: byRegion[region]})
		if err != nil {
			return "", fmt.Errorf("region %q: %w", region, err)
		}
		all = append(all, receipt)
	}
	if slices.ContainsFunc(changes, func(c declared.Change) bool { return c.Kind == graph.JobDeclaration }) {
		ctx, cancel := context.WithTimeout(ctx, g.o.Lease)
		defer cancel()
		g.WaitSettled(ctx) // the declarations hold even if their consequences come later
	}
	return strings.Join(all, ","), nil
}

// localize returns a declaration in the names of each region that has a name for one of its nodes and can name the other. The
// region of the node that it is about comes first.
func localize(index *border.Index, c declared.Change) (local []graph.Declaration) {
	if c.Kind == graph.JobDeclaration { // it is about the names themselves
		return []graph.Declaration{c.Declaration}
	}
	of := append([]graph.Name{c.Of.DataStore()}, c.OfAliases...)
	from := append([]graph.Name{c.From.DataStore()}, c.FromAliases...)
	tried := map[string]bool{"": true} // a global table has no region
	for _, n := range slices.Concat(of, from) {
		if tried[n.Region] {
			continue
		}
		tried[n.Region] = true
		d := c.Declaration
		target, ok := nameIn(index, n.Region, of)
		d.Of = target.Of(c.Of.Column)
		if ok && !c.From.IsZero() {
			d.From, ok = nameIn(index, n.Region, from)
			d.From.Column = c.From.Column
		}
		if ok {
			local = append(local, d)
		}
	}
	return local
}

// nameIn returns the name in a region of the node with some names: one of these, or one that the catalog resolves to the same.
func nameIn(index *border.Index, region string, names []graph.Name) (graph.Name, bool) {
	if i := slices.IndexFunc(names, func(n graph.Name) bool { return n.Region == region }); i >= 0 {
		return names[i], true
	}
	for _, n := range names {
		local := n
		if local.Region = region; index.Resolve(local).ID() == index.Resolve(n).ID() {
			return local, true
		}
	}
	return graph.Name{}, false
}
