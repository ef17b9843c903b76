package mcp

import (
	"context"
	"slices"

	"headwater/internal/apiclient"
)

// doubt adds the doubts of a part of the answer, but for those of some kinds, which its text has in another way. Gaps and cuts are left to
// cover.
func (c *call) doubt(doubts []apiclient.Doubt, except ...string) {
	doubts, accepted := apiclient.MergeDoubts(doubts)
	c.hasAccepted = c.hasAccepted || accepted > 0
	for _, d := range doubts {
		if text := oneLine(d.Message); !d.IsIncomplete() && !slices.Contains(except, d.Kind) && !slices.Contains(c.doubts, text) {
			c.doubts = append(c.doubts, text)
		}
	}
}

// doubtNeighbours adds the doubts about what directly reads and writes a node.
func doubtNeighbours(ctx context.Context, c *call, of apiclient.NodeRef, granularity string) error {
	g, err := apiclient.ReadGraph(ctx, c.api, apiclient.Kinds, apiclient.GraphQuery{Of: of, Direction: "BOTH", Granularity: granularity, Depth: 1, Limit: smallLineage})
	c.doubt(g.Doubts, "DEPTH")
	return err
}
