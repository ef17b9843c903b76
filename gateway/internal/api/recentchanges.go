package api

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"headwater/analysis/change"
	"headwater/graph"
	"headwater/graph/view"
)

// A recentChange implements the GraphQL type RecentChange.
type recentChange struct {
	Node   node
	Time   Time
	Kind   ChangeKind
	Others int
}

// Limits of the nodes that are examined for changes of meaning. Each needs views of its own.
const examinedPerChange, maxExaminedChanges = 5, 500

// RecentChanges implements the GraphQL field Query.recentChanges.
func (q *query) RecentChanges(ctx context.Context, first int, meaningful bool) (*RecentChanges, error) {
	if _, err := checkFirst(&first, 0); err != nil {
		return nil, err
	}
	s := sessionOf(ctx)
	v, err := s.view(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	readCtx, cancel := s.readContext(ctx)
	defer cancel()
	examined := first
	if meaningful {
		examined = min(examinedPerChange*first, maxExaminedChanges)
	}
	changes, gaps, err := v.Changes(readCtx, examined)
	if err == nil && len(s.denied) == 0 { // the past is read without the policy
		err = markEdited(readCtx, s.untracked().Reader, v, changes)
	}
	others := make([]int, len(changes))
	if err == nil && meaningful {
		var more []view.Gap
		if len(s.denied) == 0 { // the past is read without the policy
			changes, more, err = change.Meaningful(readCtx, s.untracked().Reader, changes)
		}
		changes, others = change.Together(changes)
		changes, gaps = changes[:min(len(changes), first)], append(gaps, more...)
	}
	if err != nil {
		return nil, fmt.Errorf("recent changes: %w", err)
	}
	ids := make([]graph.ID, len(changes))
	for i, c := range changes {
		ids[i] = c.Node
	}
	list, more, err := newNodeList(readCtx, s, v, selected(ctx).at("changes").at("node"), ids)
	if err != nil {
		return nil, fmt.Errorf("recent changes: %w", err)
	}
	answer := &RecentChanges{Changes: []*recentChange{}, Gaps: s.gapPointers(v.gaps, gaps, more)}
	for i, c := range changes {
		answer.Changes = append(answer.Changes, &recentChange{list.typed(c.Node), Time(c.Time), changeKind(c.Kind), others[i]})
	}
	answer.Complete = len(answer.Gaps) == 0
	answer.Doubts, answer.Certain, err = s.doubts(ctx, v, basis{complete: answer.Complete, gaps: gapValues(answer.Gaps)})
	return answer, err
}

// markEdited changes additions to modifications where the first report about a data store is a declaration, although
// the data store existed before. That is so if only the jobs that read or write it had mentioned it.
func markEdited(ctx context.Context, reader view.Reader, v view.View, changes []view.Change) error {
	added := map[graph.ID]*view.Change{}
	for i, c := range changes {
		if c.Kind == view.ChangeAdded && c.Node.Kind() == graph.DataStoreKind {
			added[c.Node] = &changes[i]
		}
	}
	var declared []*view.Change
	_, err := v.Nodes(ctx, slices.Collect(maps.Keys(added)), 0, func(n view.Node) error {
		if c := added[n.ID]; c != nil && len(n.Declared) > 0 {
			declared = append(declared, c)
		}
		return nil
	})
	if err != nil {
		return err
	}
	for _, c := range declared {
		before, err := reader.View(ctx, view.At{AsOf: time.Unix(0, c.Time-1)})
		if err != nil {
			return err
		}
		_, err = before.Nodes(ctx, []graph.ID{c.Node}, 0, func(view.Node) error {
			c.Kind = view.ChangeModified
			return nil
		})
		if err := errors.Join(err, before.Close()); err != nil {
			return err
		}
	}
	return nil
}

func changeKind(k view.ChangeKind) ChangeKind {
	switch k {
	case view.ChangeAdded:
		return ChangeKindAdded
	case view.ChangeDeleted:
		return ChangeKindDeleted
	}
	return ChangeKindModified
}
