package tagging

import (
	"context"
	"errors"

	"headwater/analysis/tags"
	"headwater/gateway/catalog"
	"headwater/gateway/feed"
	"headwater/graph"
	"headwater/graph/view"
)

// A Match is a column or data store that a rule would tag.
type Match struct {
	Node graph.ID
	Rule *tags.Rule
}

// A DryRun is what some rules would tag first.
type DryRun struct {
	// Matches are the first of Total matches, in the order in which they were found.
	Matches []Match
	Total   int
	// Examined is the number of data stores that were compared. TimedOut is set if there are others.
	Examined int
	TimedOut bool
	Gaps     []view.Gap
}

// DryRun compares valid rules with the data stores that exist, until ctx reaches its deadline. It keeps at most limit matches.
func (t *Tracker) DryRun(ctx context.Context, rules []catalog.TagRule, limit int) (run DryRun, err error) {
	matcher := tags.Matcher{Rules: compile(rules)}
	err = t.options.Feed.Scan(ctx, feed.Selection{Columns: true}, func(events []feed.Event) error {
		for _, e := range events {
			if e.Type == feed.Gap {
				run.Gaps = append(run.Gaps, view.Gap{Region: e.Region, Reason: e.Reason})
			}
			if e.Type != feed.NodeSet || !e.Node.Deleted.IsZero() || graph.ID(e.Node.ID).Kind() != graph.DataStoreKind {
				continue
			}
			run.Examined++
			n := e.Node.View()
			for _, m := range matcher.Matches(n) {
				if run.Total++; len(run.Matches) == limit {
					continue
				}
				id := n.ID
				if m.Column != "" {
					id = id.Column(m.Column)
				}
				run.Matches = append(run.Matches, Match{id, m.Rule})
			}
		}
		return nil
	})
	if run.TimedOut = err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded); run.TimedOut {
		return run, nil
	}
	return run, err
}
