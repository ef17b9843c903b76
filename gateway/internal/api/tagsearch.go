package api

import (
	"context"
	"slices"
	"strings"

	"headwater/analysis/tags"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// A taggedView searches among the nodes that have a tag in an index, and the data stores of such columns.
type taggedView struct {
	view.View
	tags *tags.Index
	gaps []view.Gap
}

// withPropagatedTags returns the view in which to search for a tag, which may be empty.
func (s *session) withPropagatedTags(ctx context.Context, v *sharedView, tag string) view.View {
	if tag == "" || !s.governsTags(ctx) {
		return v
	}
	if v.restricted != nil && strings.Contains(tag, "=") { // such a client sees no values of propagated tags
		return v
	}
	x, gaps := s.awaitTags(ctx, v)
	return taggedView{v, x, gaps}
}

func (v taggedView) Search(ctx context.Context, q view.SearchQuery) (page view.SearchPage, err error) {
	tag, text := view.FoldText(q.Tag), view.FoldText(q.Text)
	if v.tags == nil {
		page, err = v.View.Search(ctx, q)
		page.Gaps = append(page.Gaps, v.gaps...)
		return page, err
	}
	if !v.isDefined(tag) {
		return v.View.Search(ctx, q)
	}
	after, err := view.ParseRank(q.After)
	if err != nil {
		return page, err
	}
	var ids []graph.ID
	for id := range v.tags.All() {
		if v.find(id, tag) != nil {
			ids = append(ids, id, id.Base())
		}
	}
	ids = graph.SortedSet(slices.DeleteFunc(ids, func(id graph.ID) bool { return !q.Includes(id) }))
	q.Tag = ""
	gaps, err := v.Nodes(ctx, ids, 0, func(n view.Node) error {
		rank := view.RankName(view.SearchText(n.Name), text, n.ID)
		for i := 0; i < len(n.Aliases) && rank.Class == view.NoMatch && !n.ID.IsColumn(); i++ {
			rank = view.RankName(view.SearchText(n.Aliases[i]), text, n.ID)
		}
		if text == "" && !v.hasForCertain(n.ID, tag) {
			rank.Class = view.MatchAnywhere // all match equally well, so these can come last
		}
		if rank.Class != view.NoMatch && rank.Compare(after) > 0 && q.Selects(&n) {
			page.Ranks = append(page.Ranks, rank)
		}
		return ctx.Err()
	})
	if slices.SortFunc(page.Ranks, view.Rank.Compare); len(page.Ranks) > q.Limit {
		page.Ranks, page.Next = page.Ranks[:q.Limit], page.Ranks[q.Limit-1].String()
	}
	for _, r := range page.Ranks {
		page.IDs = append(page.IDs, r.ID)
	}
	page.Gaps = slices.Concat(v.gaps, gaps)
	return page, err
}

// hasForCertain reports whether a node, or one of its columns, has a tag that is more than possible.
func (v taggedView) hasForCertain(id graph.ID, tag string) bool {
	return v.anyPart(id, func(id graph.ID) bool {
		m := v.find(id, tag)
		return m != nil && !m.Possible
	})
}

// isDefined reports whether a folded NAME or NAME=VALUE is that of a tag that propagates.
func (v taggedView) isDefined(tag string) bool {
	name, _, _ := strings.Cut(tag, "=")
	_, defined := v.tags.Config.Definition(name)
	return defined
}

// find returns the mark of a node for a folded NAME or NAME=VALUE, or nil.
func (v taggedView) find(id graph.ID, tag string) *tags.Mark {
	name, value, hasValue := strings.Cut(tag, "=")
	m := v.tags.Find(id, name)
	if m != nil && hasValue && view.FoldText(m.Value) != value {
		return nil
	}
	return m
}

// anyPart reports whether a node, or one of its columns with tags, passes a test.
func (v taggedView) anyPart(id graph.ID, test func(graph.ID) bool) bool {
	return test(id) || !id.IsColumn() && slices.ContainsFunc(v.tags.Columns(id), test)
}

// hasTag returns a function that reports whether a node, or one of its columns, has a tag. It returns nil unless the tag is defined.
func (v taggedView) hasTag(tag string) func(graph.ID) bool {
	if tag = view.FoldText(tag); v.tags == nil {
		return nil
	}
	if !v.isDefined(tag) {
		return nil
	}
	has := func(id graph.ID) bool { return v.find(id, tag) != nil }
	return func(id graph.ID) bool { return v.anyPart(id, has) }
}

// markedTags returns the propagated tags of a node and its columns, for the filter of a walk. It returns nil if there are
// none, and if the filter has no tags.
func (s *session) markedTags(ctx context.Context, v *sharedView, filter *walk.NodeFilter) func(graph.ID) []graph.Tag {
	if len(filter.Tags) == 0 {
		return nil
	}
	x := s.allTags(ctx)
	if x == nil {
		return nil
	}
	return func(id graph.ID) (list []graph.Tag) {
		for _, node := range append([]graph.ID{id}, x.Columns(id)...) {
			for _, m := range x.Of(node) {
				if !v.showsMark(node, &m) {
					m.Value = ""
				}
				list = append(list, graph.Tag{Name: m.Name, Value: m.Value})
			}
		}
		return list
	}
}
