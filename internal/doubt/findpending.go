package doubt

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// A scopeName is a name that a region has for a node that an answer depends on.
type scopeName struct {
	region string
	name   graph.ID
	// node is zero if it is not a part of the scope.
	node graph.ID
	use  mention.Use
}

// notePending records a name of a node of the scope, and whether it has changed since a part was computed.
func (f *finder) notePending(node, id graph.ID, name graph.Name, use mention.Use) {
	if len(f.busy) > 0 {
		f.names = append(f.names, scopeName{name.Region, id, node, use})
	}
	if f.tables != nil && id.Kind() == graph.DataStoreKind {
		*f.tables = append(*f.tables, mention.Named(name.Name, use).Name)
	}
	for _, s := range f.Stale {
		_, changed := slices.BinarySearchFunc(s.Nodes, id, graph.ID.Compare)
		if !changed && id.Kind() == graph.DataStoreKind {
			_, changed = slices.BinarySearch(s.Tables, mention.Named(name.Name, use).Name)
		}
		if changed {
			f.stale[s.Message] = append(f.stale[s.Message], node)
		}
	}
}

// describePending returns the doubts about work that has not been done yet.
func (f *finder) describePending(ctx context.Context) (doubts []Doubt, _ error) {
	for _, s := range f.Stale {
		if nodes := f.stale[s.Message]; len(nodes) > 0 || f.Everything {
			doubts = append(doubts, Unsettled(nodes, s.Detail.Worded(s.Message)))
		}
	}
	isSharing := f.Unshared != nil && f.Unshared(ctx, f.view.Marks(), nil).Any()
	if !isSharing && len(f.busy) == 0 {
		return doubts, nil
	}

	// A change of columns passes from table to table, so while one may be on its way, work further upstream counts too.
	var own, upstream []graph.ID
	everything := f.Everything
	if !everything {
		for _, id := range slices.Concat(f.Readers, f.Writers) {
			own = append(own, id.Base())
		}
		own = graph.SortedSet(own)
	}
	marks := f.view.Marks()
	isDeriving := func(b Backlog) bool { return b.Deriving || b.Quiet.From > marks[b.Region].Position }
	if !everything && (isSharing || slices.ContainsFunc(f.busy, isDeriving)) {
		var err error
		upstream, err = f.schemaSources(ctx, own)
		everything = errors.Is(err, errTooManySources)
		if err != nil && !everything {
			return nil, err
		}
	}

	if isSharing {
		found := PendingNodes{All: everything}
		if !everything {
			found = f.Unshared(ctx, f.view.Marks(), slices.Concat(own, upstream))
		}
		if found.Any() {
			message := problem.SharingPending.New()
			if found.Stalled != "" {
				message = problem.SharingStalled.New(found.Stalled)
			}
			isUpstream := func(id graph.ID) bool { return slices.Contains(upstream, id) }
			doubts = append(doubts, Unsettled(slices.DeleteFunc(found.Nodes, isUpstream), message))
		}
	}

	byRegion := make([][]Doubt, len(f.busy))
	var asking sync.WaitGroup
	for i, b := range f.busy {
		asking.Go(func() { byRegion[i] = f.ask(ctx, b, everything) })
	}
	asking.Wait()
	return append(doubts, slices.Concat(byRegion...)...), nil
}

// maxSchemaSources is how many data stores upstream of an answer are looked at. With more, any pending work counts.
const maxSchemaSources = 2000

var errTooManySources = errors.New("too many data stores upstream")

// schemaSources returns the further data stores from which some nodes may get their columns, by SQL over any number of
// hops. It adds their names to those that regions are asked about.
func (f *finder) schemaSources(ctx context.Context, nodes []graph.ID) (stores []graph.ID, _ error) {
	seen := map[graph.ID]bool{}
	for _, id := range nodes {
		seen[id] = true
	}
	query := view.FlowQuery{Layer: graph.UseLayer, Dir: graph.Upstream, FromDeleted: true}
	for frontier := nodes; len(frontier) > 0; {
		var next []graph.ID
		_, err := f.view.Flows(ctx, frontier, query, func(flows []view.Flow) error { // the answer has the gaps
			for _, flow := range flows {
				if _, isDerived := graph.SourceOrigin(flow.Contribution.Origin); isDerived && !seen[flow.To] {
					seen[flow.To], next = true, append(next, flow.To)
				}
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
		for _, id := range next {
			if id.Kind() == graph.DataStoreKind {
				stores = append(stores, id)
			}
		}
		if len(stores) > maxSchemaSources {
			return nil, errTooManySources
		}
		frontier = graph.SortedSet(next)
	}
	if len(stores) == 0 || len(f.busy) == 0 {
		return stores, nil
	}

	_, err := f.view.Nodes(ctx, graph.SortedSet(stores), view.WantBrief, func(n view.Node) error {
		f.names = append(f.names, scopeName{region: n.Name.Region, name: n.ID, use: mention.Writes})
		for _, alias := range n.Aliases {
			f.names = append(f.names, scopeName{region: alias.Region, name: alias.ID(), use: mention.Writes})
		}
		return nil
	})
	return stores, err
}

// ask returns the doubt about the backlog of a region, if that concerns the answer.
func (f *finder) ask(ctx context.Context, b Backlog, everything bool) []Doubt {
	q := PendingQuery{Position: f.view.Marks()[b.Region].Position, Everything: everything}
	nodeOf := map[graph.ID]graph.ID{}
	for _, n := range f.names {
		if n.region != b.Region || everything {
			continue
		}
		nodeOf[n.name] = n.node
		if n.use&mention.Reads != 0 {
			q.Readers = append(q.Readers, n.name)
		}
		if n.use&mention.Writes != 0 {
			q.Writers = append(q.Writers, n.name)
		}
	}
	if len(nodeOf) == 0 && !everything {
		return nil
	}

	found, err := b.Find(ctx, q)
	if err != nil {
		return []Doubt{Unsettled(nil, problem.RegionUnconfirmed.New(b.Region))}
	}
	if !found.Any() {
		return nil
	}
	nodes := map[graph.ID]bool{}
	for _, name := range found.Nodes {
		nodes[nodeOf[name]] = true
	}
	delete(nodes, graph.ID{})
	message := problem.RegionBusy.New(b.Region)
	return []Doubt{Unsettled(slices.Collect(maps.Keys(nodes)), message)}
}
