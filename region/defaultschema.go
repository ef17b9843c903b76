package region

import (
	"context"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/naming"
)

// joinDefaultSchemas schedules aliases for tables that are known by both names, with the default schema of their database
// and without it (see graph.Name.DefaultSchemaNames), once the second name is new in a change. Rules of the configuration
// take precedence.
func (n *Node) joinDefaultSchemas(ctx context.Context, c *plan.Change) error {
	x := &n.derivations
	x.init()
	for i := range c.Names {
		short, full, ok := c.Names[i].DefaultSchemaNames()
		if !ok || naming.Typed(short) != short || n.rules.all.Load().applyTo(n.options.Region, short) {
			continue
		}
		other := short.ID()
		if c.Names[i].ID() == other {
			other = full.ID()
		}
		x.newTables[c.Names[i].ID()] = true
		known := x.newTables[other]
		if !known {
			if _, err := n.resolve(ctx, other); err != nil { // opens the view
				return err
			}
			if _, err := x.view.Nodes(ctx, []graph.ID{other}, 0, func(view.Node) error {
				known = true
				return nil
			}); err != nil {
				return err
			}
		}
		if known {
			x.schedule(aliasDelta(short, full, ruleTime))
		}
	}
	return nil
}
