package notify

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"headwater/analysis/health"
	"headwater/analysis/tags"
	"headwater/gateway/catalog"
	"headwater/gateway/internal/pattern"
	"headwater/graph"
	"headwater/graph/view"
)

// A tagState identifies a propagated tag whose path last changed at some time.
type tagState struct {
	node  graph.ID
	tag   string
	since int64
}

// spread finds the nodes that a tag has newly reached. A rule with a tag watches all places of that tag, and any other rule
// watches its own nodes for all tags.
func (e *detection) spread(ctx context.Context, s *scope) error {
	if !s.asksFor(catalog.TagSpread) || !e.Tags.Governs() {
		return nil
	}
	x := e.Tags.Current()
	if x == nil {
		return nil // the window still has what happens meanwhile
	}
	e.note(s.Name, x.Cut, x.Gaps)
	own := map[graph.ID]bool{}
	for _, id := range s.roots {
		own[id] = true
	}
	from := max(e.From.UnixNano(), s.Since)
	pending := map[int64][]tagState{}
	for id, marks := range x.All() {
		for _, m := range marks {
			watched := strings.EqualFold(m.Name, s.Match.Tag) || s.Match.Tag == "" && own[id.Base()]
			if watched && m.Propagated() && !m.Stale && m.Since >= from {
				pending[m.Since] = append(pending[m.Since], tagState{id, m.Name, m.Since})
			}
		}
	}
	// A path can change without bringing anything new. So each tag is followed back to the change before which it was absent.
	for propagations := 0; len(pending) > 0; {
		at := slices.Max(slices.Collect(maps.Keys(pending)))
		states := pending[at]
		delete(pending, at)
		if !e.recallTags(states) {
			if propagations++; propagations > maxUpdates {
				e.note(s.Name, true, nil)
				return nil // the next evaluation continues
			}
			if err := e.readPastTags(ctx, s.Name, states); err != nil {
				return err
			}
		}
		var arrived []tagState
		for _, state := range states {
			switch before, known := e.used.tags[state]; {
			case known && before == absent:
				arrived = append(arrived, state)
			case known && before >= from && before < at:
				pending[before] = append(pending[before], tagState{state.node, state.tag, before})
			}
		}
		if at <= e.Through.UnixNano() {
			if err := e.addArrivals(ctx, s, x, arrived); err != nil {
				return err
			}
		}
	}
	return nil
}

// absent is the value in cache.tags of a tag that a node did not have before.
const absent = -1

// recallTags reports whether the cache knows what preceded all states.
func (e *detection) recallTags(states []tagState) bool {
	all := true
	for _, state := range states {
		if before, ok := e.earlier.tags[state]; ok {
			e.used.tags[state] = before
		}
		_, ok := e.used.tags[state]
		all = all && ok
	}
	return all
}

// readPastTags adds to the cache what preceded some states of the same time, unless a region is missing.
func (e *detection) readPastTags(ctx context.Context, rule string, states []tagState) error {
	past, err := e.Tags.Past(ctx, time.Unix(0, states[0].since-1))
	if err != nil || past == nil {
		return err
	}
	if e.note(rule, past.Cut, past.Gaps); past.Cut || len(past.Gaps) > 0 {
		return nil
	}
	for _, state := range states {
		e.used.tags[state] = absent
		if m := past.Find(state.node, state.tag); m != nil {
			e.used.tags[state] = m.Since
		}
	}
	return nil
}

// addArrivals adds a finding for the tags that one change has brought, with a fact for each data store and tag.
func (e *detection) addArrivals(ctx context.Context, s *scope, x *tags.Index, arrived []tagState) error {
	if len(arrived) == 0 {
		return nil
	}
	mark := func(a tagState) *tags.Mark { return x.Find(a.node, a.tag) }
	slices.SortFunc(arrived, func(a, b tagState) int {
		return cmp.Or(cmp.Compare(mark(a).Hops, mark(b).Hops), a.node.Compare(b.node), strings.Compare(a.tag, b.tag))
	})
	var ids []graph.ID
	for _, a := range arrived {
		ids = append(ids, a.node, a.node.Base(), mark(a).Source)
	}
	list, gaps, err := health.Load(ctx, e.sources.View, ids)
	if e.note(s.Name, false, gaps); err != nil {
		return err
	}
	nodes := map[graph.ID]*view.Node{}
	for _, n := range list {
		nodes[n.ID] = n
	}
	selects := view.SearchQuery{Owner: s.Owner}
	names := pattern.NewSet(pattern.Pattern{Namespace: s.Match.Namespace, Name: s.Match.Name})
	seen := map[tagState]bool{}
	f := Finding{Rule: s.Name}
	for _, a := range arrived {
		m, key := mark(a), tagState{a.node.Base(), a.tag, 0}
		n, source := nodes[a.node], nodes[m.Source]
		store := cmp.Or(nodes[a.node.Base()], n)
		if n == nil || source == nil || seen[key] || !selects.Selects(n) || len(names.OfNode(store, nil)) == 0 {
			continue
		}
		seen[key] = true
		verb, at := "receives", time.Unix(0, a.since)
		if m.Possible {
			verb = "may receive"
		}
		f.Facts = append(f.Facts, Fact{
			Event: catalog.TagSpread, Node: n.Name.DataStore(), Detail: a.tag, Since: at, Until: at, Summary: "now " + verb + " " + a.tag,
			Evidence: fmt.Sprintf("%s %s %s from %s, %s upstream", cmp.Or(n.Name.Column, "it"), verb, a.tag, source.Name, hops(int(m.Hops))),
		})
	}
	if len(f.Facts) > 0 {
		f.Cause, f.Watched = f.Facts[0], f.Facts[0].Node
		e.found.List = append(e.found.List, f)
	}
	return nil
}
