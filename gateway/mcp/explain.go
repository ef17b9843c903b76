package mcp

import (
	"context"
	"fmt"
	"slices"
	"strings"
)

type explainArguments struct {
	Named
	Paging
}

const chainQuery = `query ($of: NodeRef!, $depth: Int!, $limit: Int!) { sqlChain(of: $of, depth: $depth, limit: $limit) {
  steps { process { namespace name } dataStore { namespace name } column distance sql assumes } ` + gapFields + `
} }`

// maxExplained is how many columns upstream are followed, also those that only may be.
const maxExplained = 5000

func explainColumn(ctx context.Context, c *call, in explainArguments) error {
	root, of, err := c.resolve(ctx, in.Named)
	if err != nil {
		return err
	}
	if root.Type != "Column" {
		return fmt.Errorf("%s is no column; write NAME#COLUMN, with one of the columns that describe lists", root.typed())
	}
	v := variables{"of": of, "direction": "UPSTREAM", "granularity": "COLUMN", "depth": allHops, "dependencies": valueKinds}
	g, err := c.readGraph(ctx, lineageQuery, v, maxExplained, "")
	if err != nil {
		return err
	}
	c.cover(g.coverage)
	if err := c.doubtUpstream(ctx, v); err != nil {
		return err
	}
	slices.SortStableFunc(g.Nodes, nearestFirst)
	nodes, inputs := g.byID(), map[string][]edge{}
	for _, e := range g.Edges {
		if !e.Coarse {
			inputs[e.To] = append(inputs[e.To], e)
		}
	}
	var sources, perhaps []string
	certain, certainNames, depth := g.certain(root, up), map[string]bool{}, 1
	for _, n := range g.Nodes {
		if certain[n.Node.ID] {
			certainNames[strings.ToLower(n.Node.String())], depth = true, max(depth, n.Upstream)
		}
		switch edges := inputs[n.Node.ID]; {
		case !certain[n.Node.ID]:
			perhaps = append(perhaps, n.Node.short())
		case len(edges) > 0:
			addStep(c, n.Node, edges, nodes)
		case n.Upstream > 0 && !g.cut():
			sources = append(sources, n.Node.short())
		}
	}
	if len(c.items) == 0 {
		c.result = "No column is known to flow into " + root.typed() + ": it is a source, a constant, or its job reports no columns."
	} else {
		slices.Sort(sources)
		c.result = sentences(fmt.Sprintf("%s is computed in %s", root.typed(), plural(len(c.items), "step")),
			labelled("its sources are", enumerate(slices.Compact(sources)))) + "."
	}
	if perhaps = slices.DeleteFunc(perhaps, func(name string) bool { return name == root.Name }); len(perhaps) > 0 {
		c.note("Some steps are only known by table. By way of these it may also depend on: %s.", enumerate(perhaps))
	}
	return addSQL(ctx, c, of, depth, certainNames)
}

// addStep adds how a node is computed from its inputs.
func addStep(c *call, n node, inputs []edge, nodes map[string]reached) {
	var from, expressions []string
	copied := true
	for _, e := range inputs {
		from = append(from, nodes[e.From].Node.short())
		copied = copied && slices.Equal(e.Kinds, []string{"IDENTITY"})
		for _, s := range e.Sources {
			if s.Expression != "" && !slices.Contains(expressions, s.Expression) {
				expressions = append(expressions, s.Expression)
			}
		}
	}
	slices.Sort(from)
	names, by := enumerate(slices.Compact(from)), labelled("by", enumerate(jobs(inputs)))
	const section = "Steps, from the column back to its sources"
	switch {
	case copied:
		c.add(section, sentences(n.String()+" is a copy of "+names, by))
	case len(expressions) == 0:
		c.add(section, sentences(n.String()+" is computed from "+names, by, "the expression is not known"))
	default:
		c.add(section, n.String()+" = "+strings.Join(expressions, " | "), sentences("from: "+names, by))
	}
}

// addSQL adds the reduced SQL of the steps, the nearest first. It looks as far as depth, for the columns with some names in lower case.
func addSQL(ctx context.Context, c *call, of variables, depth int, columns map[string]bool) error {
	type step struct {
		Process, DataStore node
		Column, SQL        string
		Distance           int
		Assumes            []string
	}
	var data struct {
		SQLChain struct {
			coverage
			Steps []step
		}
	}
	if err := c.query(ctx, chainQuery, variables{"of": of, "depth": depth, "limit": maxExplained}, &data); err != nil {
		return err
	}
	c.cover(data.SQLChain.coverage)
	steps := data.SQLChain.Steps
	slices.SortStableFunc(steps, func(a, b step) int { return a.Distance - b.Distance })
	seen := map[string]bool{}
	for _, s := range steps {
		if !columns[strings.ToLower(node{Namespace: s.DataStore.Namespace, Name: s.DataStore.Name, Path: s.Column}.String())] {
			continue
		}
		// Regions run the same job on tables with the same name.
		if title := s.DataStore.short() + "#" + s.Column + ", by " + s.Process.short(); !seen[title+s.SQL] {
			seen[title+s.SQL] = true
			c.add("SQL with filters and joins", sentences(title, labelled("assumes", strings.Join(s.Assumes, ", "))), sqlLines(s.SQL)...)
		}
	}
	return nil
}
