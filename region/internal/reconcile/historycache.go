package reconcile

import (
	"context"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/internal/lifetime"
)

// A historyCache has what has been read about the last few names in one view. Related names have mostly the same
// jobs, whose reports are then decoded and analyzed only once.
type historyCache struct {
	histories     map[graph.ID]view.NameHistory
	contributions map[graph.ID][]*plan.Contribution
	replaced      map[*graph.Content][]graph.Name
	// runs is the number of those in the counted contributions.
	counted map[*plan.Contribution]bool
	runs    int
}

// maxCachedRuns bounds the memory of a historyCache.
const maxCachedRuns = 5000

func (c *historyCache) historyOf(ctx context.Context, v view.View, name graph.ID) (view.NameHistory, error) {
	if h, ok := c.histories[name]; ok {
		return h, nil
	}
	if c.histories == nil || c.runs > maxCachedRuns {
		*c = historyCache{
			histories: map[graph.ID]view.NameHistory{}, contributions: map[graph.ID][]*plan.Contribution{},
			replaced: map[*graph.Content][]graph.Name{}, counted: map[*plan.Contribution]bool{},
		}
	}
	h, err := view.HistoryFrom(ctx, v, name, maxNameUsers, func(subject graph.ID) ([]*plan.Contribution, error) {
		if all, ok := c.contributions[subject]; ok {
			return all, nil
		}
		all, err := view.StoredExtents(ctx, v, subject, plan.DistinctRuns)
		if err == nil {
			c.contributions[subject] = all
		}
		return all, err
	})
	if err != nil {
		return h, err
	}
	for _, read := range h.Contributions {
		read.Abridge()
		if !c.counted[read] {
			c.counted[read], c.runs = true, c.runs+len(read.Record.Runs)
		}
	}
	c.histories[name] = h
	return h, nil
}

// replaces caches the results of a function for the contents in the histories.
func (c *historyCache) replaces(f lifetime.Replaces) lifetime.Replaces {
	return func(subject graph.Name, content *graph.Content) []graph.Name {
		names, ok := c.replaced[content]
		if !ok {
			names = f(subject, content)
			c.replaced[content] = names
		}
		return names
	}
}
