package api

import (
	"context"
	"fmt"
	"slices"

	"headwater/analysis/change"
	"headwater/graph"
	"headwater/graph/view"
)

// A recentChange implements the GraphQL type RecentChange.
type recentChange struct {
	Node     node
	Time     Time
	Kind     ChangeKind
	Cosmetic *bool
	Others   int

	id graph.ID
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
	markCosmetic := selected(ctx).at("changes").has("cosmetic")
	changes, gaps, err := listChanges(readCtx, s, v, first, meaningful, markCosmetic)
	if err != nil {
		return nil, fmt.Errorf("recent changes: %w", err)
	}
	ids := make([]graph.ID, len(changes))
	for i, c := range changes {
		ids[i] = c.id
	}
	list, more, err := newNodeList(readCtx, s, v, selected(ctx).at("changes").at("node"), ids)
	if err != nil {
		return nil, fmt.Errorf("recent changes: %w", err)
	}
	for _, c := range changes {
		c.Node = list.typed(c.id)
	}
	answer := &RecentChanges{Changes: changes, Gaps: s.gapPointers(v.gaps, gaps, more)}
	answer.Complete = len(answer.Gaps) == 0
	answer.Doubts, answer.Certain, err = s.doubts(ctx, v, basis{complete: answer.Complete, gaps: gapValues(answer.Gaps)})
	return answer, err
}

// listChanges returns the recent changes without their nodes. Cosmetic ones are left out if meaningful is set, and
// otherwise marked if markCosmetic is.
func listChanges(
	ctx context.Context, s *session, v view.View, first int, meaningful, markCosmetic bool,
) ([]*recentChange, []view.Gap, error) {
	// A restricted reader's view withholds SQL and columns, so a change of these would look cosmetic.
	canCompare := len(s.denied) == 0
	count, marked := first, 0
	if meaningful {
		count = min(examinedPerChange*first, maxExaminedChanges)
	} else if markCosmetic && canCompare {
		marked = maxExaminedChanges
	}
	changes, gaps, err := v.Changes(ctx, count)
	if err != nil {
		return nil, nil, err
	}
	classes, more, err := change.Classify(ctx, s.past(), v, changes, marked)
	if err != nil {
		return nil, nil, err
	}
	gaps = append(gaps, more...)
	changes = slices.Clone(changes)
	for i := range changes {
		changes[i].Kind = classes[i].Kind
	}

	others := make([]int, len(changes))
	if meaningful {
		if canCompare {
			if changes, more, err = change.Meaningful(ctx, s.past(), changes); err != nil {
				return nil, nil, err
			}
			gaps = append(gaps, more...)
		}
		changes, others = change.Together(changes)
		changes = changes[:min(len(changes), first)]
	}

	list := make([]*recentChange, len(changes))
	for i, c := range changes {
		list[i] = &recentChange{id: c.Node, Time: Time(c.Time), Kind: changeKind(c.Kind), Others: others[i]}
		switch {
		case c.Kind != view.ChangeModified, meaningful && canCompare && len(gaps) == 0:
			list[i].Cosmetic = new(false)
		case !meaningful && canCompare:
			list[i].Cosmetic = classes[i].Cosmetic
		}
	}
	return list, gaps, nil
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
