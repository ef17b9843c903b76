package api

import (
	"context"
	"encoding/hex"
	"fmt"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/usage"
)

// storesPerQuestion is how many data stores one question about reads names.
const storesPerQuestion = 200

// askReadsByTag answers a question that has neither a user nor a data store. Regions index reads only by these two, so
// it asks about every data store that was read in the time range. Today's tags would miss those that have lost theirs.
func (q *query) askReadsByTag(ctx context.Context, question usage.Question) (usageAnswer, error) {
	read, err := q.askTotals(ctx, question)
	if err != nil {
		return read, err
	}
	stores, lacksNames, unresolved, err := namesOfTotals(ctx, read.Totals)
	if err != nil {
		return read, err
	}

	// The range begins where the counts do, since nothing leads to older reads.
	question.From = read.From
	all := usageAnswer{Answer: usage.Answer{From: read.From, Cut: lacksNames}}
	gaps := [][]view.Gap{gapValues(read.gaps), unresolved}
	for batch := range slices.Chunk(stores, storesPerQuestion) {
		question.Names = slices.Concat(batch...)
		a, err := q.askUsage(ctx, question, nil)
		if err != nil {
			return all, err
		}
		all.Add(a.Answer)
		all.Reads = all.Reads[:min(len(all.Reads), question.First+1)]
		gaps = append(gaps, gapValues(a.gaps))
	}
	all.gaps = sessionOf(ctx).gapPointers(gaps...)
	all.complete = len(all.gaps) == 0 && !all.Cut
	return all, nil
}

// askTotals returns all pages of the totals in the time range of a question.
func (q *query) askTotals(ctx context.Context, question usage.Question) (all usageAnswer, _ error) {
	question = usage.Question{Topic: usage.Totals, From: question.From, To: question.To}
	for {
		page, err := q.askUsage(ctx, question, nil)
		if err != nil {
			return all, err
		}
		all.From, all.Totals, all.gaps = page.From, append(all.Totals, page.Totals...), append(all.gaps, page.gaps...)
		if page.Next == "" {
			return all, nil
		}
		question.After = page.Next
	}
}

// namesOfTotals returns the names of each data store among totals. lacksNames is set if the graph does not have one of
// them, so that its reads cannot be looked up.
func namesOfTotals(ctx context.Context, totals []usage.Total) (
	stores [][]graph.Name, lacksNames bool, _ []view.Gap, _ error) {
	ids := make([]graph.ID, len(totals))
	for i, total := range totals {
		key, err := hex.DecodeString(total.ID)
		if err != nil {
			return nil, false, nil, fmt.Errorf("usage: the ID of a total: %w", err)
		}
		copy(ids[i][:], key)
	}
	s := sessionOf(ctx)
	v, err := s.view(ctx, view.At{})
	if err != nil {
		return nil, false, nil, err
	}
	ctx, cancel := s.readContext(ctx)
	defer cancel()
	found := map[graph.ID]bool{}
	gaps, err := v.Nodes(ctx, ids, 0, func(n view.Node) error {
		stores, found[n.ID] = append(stores, append([]graph.Name{n.Name}, n.Aliases...)), true
		return nil
	})
	for i := 0; i < len(ids) && err == nil && !lacksNames; i++ {
		if !found[ids[i]] {
			var node graph.ID
			node, err = v.Resolve(ctx, ids[i])
			lacksNames = !found[node]
		}
	}
	return stores, lacksNames && len(gaps) == 0, gaps, err
}
