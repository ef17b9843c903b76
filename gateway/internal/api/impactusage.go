package api

import (
	"context"
	"slices"

	"golang.org/x/sync/errgroup"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/usage"
)

// loadUsage asks the regions how often the first entries are read.
func (m *impact) loadUsage(ctx context.Context, s *session, v *sharedView, ids []graph.ID) ([]view.Gap, error) {
	names := make([][]graph.Name, len(ids))
	unnamed, err := v.Nodes(ctx, ids, 0, func(n view.Node) error {
		if i := slices.Index(ids, n.ID); i >= 0 && n.ID.Kind() == graph.DataStoreKind {
			names[i] = append([]graph.Name{n.Name}, n.Aliases...)
		}
		return nil
	})
	if err != nil || len(ids) == 0 {
		return nil, err
	}
	count := func(ctx context.Context, s *session, _ *sharedView) (readCounts, error) {
		return s.countReads(ctx, names)
	}
	counts, err := memoize(ctx, s, v, len(ids)*nameSize, count)
	m.usages = counts.Usages
	return append(unnamed, slices.Concat(counts.Gaps...)...), err
}

// readCounts has an element in both lists for each of some data stores.
type readCounts struct {
	Usages []*AffectedUsage
	Gaps   [][]view.Gap
}

// countReads returns the usage of data stores, each of which is given by all of its names.
func (s *session) countReads(ctx context.Context, stores [][]graph.Name) (readCounts, error) {
	c := readCounts{make([]*AffectedUsage, len(stores)), make([][]view.Gap, len(stores))}
	period, err := lastDays(ctx, usage.Counts, usageDays)
	if err != nil {
		return c, err
	}
	ask, mayHaveLogs := s.usageSource(ctx, usage.Counts)
	if !mayHaveLogs {
		return c, nil
	}

	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(usageRequests)
	for i, names := range stores {
		if names == nil {
			continue
		}
		g.Go(func() error {
			question := period
			question.Names = names
			answer, gaps, err := ask(ctx, question)
			c.Gaps[i] = gaps
			if err != nil || len(answer.Days) == 0 {
				return err
			}
			var all usage.Count
			for _, day := range answer.Days {
				all.Add(day)
			}
			c.Usages[i] = &AffectedUsage{Reads: all.Reads, Users: all.Users()}
			return nil
		})
	}
	return c, g.Wait()
}
