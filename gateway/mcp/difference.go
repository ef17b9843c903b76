package mcp

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"headwater/internal/apiclient"
)

// listDifference answers with the flows that a lineage has gained, lost or changed since a time.
func listDifference(ctx context.Context, c *call, root node, v apiclient.GraphQuery, since time.Time) error {
	if !since.Before(c.time) {
		return fmt.Errorf("since: must be before %s", formatTime(c.time))
	}
	now, err := c.readGraph(ctx, apiclient.NodesAndEdges, v, maxWhole, "")
	if err != nil {
		return err
	}
	v.Of.ID, _, _ = strings.Cut(v.Of.ID, "@") // the ID of a node of the past ends in its time
	present := v.AsOf.IsZero()
	v.AsOf = since
	then, err := c.readGraph(ctx, apiclient.NodesAndEdges, v, maxWhole, "")
	if apiclient.HasCode(err, apiclient.NotFound) {
		then.Complete = true
	} else if err != nil {
		return err
	}
	c.doubt(now.Doubts)

	// What is missing at one of the times would look like a change.
	if !now.Complete || !then.Complete {
		c.cover(now.Complete, now.Gaps, now.Truncated)
		c.cover(then.Complete, then.Gaps, then.Truncated)
		c.result = "The lineage of " + typed(root) + " could not be read completely, so it was not compared. Set a depth or a direction to narrow it."
		return nil
	}
	has, had := now.flows(), then.flows()
	if len(had) == 0 && len(has) > 0 {
		c.note("It had no lineage at that time, or the server's history does not go back that far.")
	}
	all := maps.Clone(has)
	maps.Copy(all, had)
	lists := map[string][]string{}
	for _, flow := range slices.Sorted(maps.Keys(all)) {
		is, exists := has[flow]
		switch was, existed := had[flow]; {
		case !existed:
			lists["New"] = append(lists["New"], sentences(flow, is))
		case !exists:
			lists["Gone"] = append(lists["Gone"], sentences(flow, was))
		case is != was:
			lists["Changed"] = append(lists["Changed"], flow+"; was: "+was+"; is: "+is)
		}
	}
	for _, section := range []string{"Gone", "Changed", "New"} {
		for _, text := range lists[section] {
			c.add(section, text)
		}
	}
	c.result = fmt.Sprintf("Edges in the lineage of %s since %s: %d gone, %d changed, %d new.", typed(root), formatTime(since),
		len(lists["Gone"]), len(lists["Changed"]), len(lists["New"]))

	// A flow has only the outermost expression, so it stays the same if a filter or a formula in a subquery changes.
	if v.Direction == "DOWNSTREAM" || !present {
		c.note("Filters, and formulas in subqueries, are not compared.")
		return nil
	}
	flows := len(c.items)
	err = addEdits(ctx, c, v.Of, since)
	if edits := len(c.items) - flows; edits > 0 {
		c.result += " " + plural(edits, "change") + " to SQL or schemas, at any depth, can affect its data."
	}
	return err
}

// flows returns how each flow comes about, by the names of its ends.
func (g *graph) flows() map[string]string {
	nodes, flows := g.byID(), map[string]string{}
	for _, e := range g.Edges {
		var expressions []string
		for _, s := range e.Sources {
			if s.Expression != "" {
				expressions = append(expressions, strings.Join(strings.Fields(s.Expression), " "))
			}
		}
		slices.Sort(expressions)
		flows[full(nodes[e.From].Node)+" → "+full(nodes[e.To].Node)] = sentences(words(strings.Join(e.Kinds, ", ")),
			strings.Join(slices.Compact(expressions), " | "), labelled("by", strings.Join(jobs([]edge{e}), ", ")))
	}
	return flows
}
