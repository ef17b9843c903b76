package namer

import (
	"context"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
)

// spellingAliases adds aliases from stored names to their canonical ones, under which producers are now heard. ruled has
// the names that have an alias by a rule so far.
//
// A stored name may be an alias already, as a folder is of its table. A second target would make it ambiguous, so it and
// its canonical name become aliases of each other: both then lead to the table, whichever of them a producer has linked
// to it. The result has these names.
func (n *Namer) spellingAliases(
	ctx context.Context, v view.View, aliases map[graph.ID][2]graph.Name, ruled map[graph.ID]bool,
) (mutual map[graph.ID]bool, err error) {
	mutual = map[graph.ID]bool{}
	claimed := map[graph.ID]graph.ID{} // the node that a canonical name will lead to
	for name, err := range n.Store.Names(ctx) {
		if err != nil {
			return nil, err
		}
		canonical := naming.Typed(name)
		if name.Kind != graph.DataStoreKind || canonical == name || canonical.ID() == name.ID() {
			continue
		}
		id := name.ID()
		node, err := v.Resolve(ctx, id)
		if err != nil {
			return nil, err
		}
		var stored view.Node
		if _, err := v.Nodes(ctx, []graph.ID{node}, view.WantBrief, func(found view.Node) error {
			stored = found
			return nil
		}); err != nil {
			return nil, err
		}
		if naming.IsStorage(name.Namespace) && naming.PlatformOf(stored.Name.Namespace).Scheme == "awsathena" &&
			!naming.IsPart(name) && stored.Deleted == 0 && aliases[node][0].IsZero() {
			aliases[node] = [2]graph.Name{stored.Name, canonical} // a table of Athena resolves to its location
		} else if node != id && !ruled[id] {
			canonical = naming.Respell(redact.Name(name)) // the location of a table is no partition
			to := canonical.ID()
			other, err := v.Resolve(ctx, to)
			if err != nil {
				return nil, err
			}
			if first, ok := claimed[to]; to == id || other != node && other != to || ok && first != node {
				continue
			}
			mutual[id], claimed[to] = other != node, node
		}
		if stored.Deleted == 0 || ruled[id] { // an alias would bring it back
			aliases[id] = [2]graph.Name{name, canonical}
		}
	}
	return mutual, nil
}
