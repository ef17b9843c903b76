package api

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/ingest/naming"
)

// The limits of one field: the nodes of Query.nodes, and the different short names, each of which takes a search.
const (
	maxLookups    = 5000
	maxShortNames = 100
)

// A nodeResults implements the GraphQL type NodeResults.
type nodeResults struct {
	Results []nodeResult
	Gaps    []view.Gap
}

// A nodeResult implements the GraphQL type NodeResult.
type nodeResult struct {
	Node  node
	Error *LookupFailure
}

// Nodes implements the GraphQL field Query.nodes.
func (q *query) Nodes(ctx context.Context, refs []*NodeRef, asOf, atLeast *string) (*nodeResults, error) {
	of := collect(slices.Values(refs))
	if len(of) > maxLookups {
		return nil, badInput("of: has %d nodes; the maximum is %d", len(of), maxLookups)
	}
	at, err := parseAt(asOf, atLeast, of...)
	if err != nil {
		return nil, err
	}
	s := sessionOf(ctx)
	v, err := s.view(ctx, at)
	if err != nil {
		return nil, err
	}
	sel := selected(ctx).at("results", "node")
	found, gaps, err := s.findNodes(ctx, v, of, elementOf, sel.want())
	if err != nil {
		return nil, err
	}

	// All nodes form one list, so that each selected field takes one read.
	readCtx, cancel := s.readContext(ctx)
	defer cancel()
	list, more, err := newNodeList(readCtx, s, v, sel, foundIDs(found))
	if err != nil {
		return nil, fmt.Errorf("details of %d nodes: %w", len(of), err)
	}
	answer := &nodeResults{Results: make([]nodeResult, len(of)), Gaps: s.allGaps(gaps, more)}
	for i, f := range found {
		if f.err != nil {
			answer.Results[i].Error = newLookupFailure(f.err)
		} else {
			answer.Results[i].Node = list.typed(f.node.ID)
		}
	}
	return answer, nil
}

// elementOf names an element of the argument "of" in error messages.
func elementOf(i int) string { return "of[" + strconv.Itoa(i) + "]" }

// newLookupFailure converts the error of one look-up.
func newLookupFailure(err error) *LookupFailure {
	e := &clientError{code: codeBadInput, message: err.Error()}
	errors.As(err, &e)
	failure := &LookupFailure{Code: e.code, Message: e.message}
	candidates, _ := e.extensions["candidates"].([]map[string]any)
	for _, c := range candidates {
		failure.Candidates = append(failure.Candidates, c["id"].(string))
	}
	return failure
}

// A foundNode is the node that a NodeRef names, or an error that is intended for the client.
type foundNode struct {
	node *view.Node
	err  error
}

// foundIDs returns the IDs of the nodes that were found, sorted and each once.
func foundIDs(found []foundNode) (ids []graph.ID) {
	for _, f := range found {
		if f.err == nil {
			ids = append(ids, f.node.ID)
		}
	}
	return graph.SortedSet(ids)
}

// findNodes is findNode for many nodes. Apart from short names, the number of its reads does not depend on how many
// there are. argument names the NodeRef at an index in error messages. The gaps include those of the view.
func (s *session) findNodes(
	ctx context.Context, v *sharedView, refs []NodeRef, argument func(int) string, want view.Want,
) ([]foundNode, []view.Gap, error) {
	found := make([]foundNode, len(refs))
	gaps, err := s.findShortNames(ctx, v, refs, argument, want, found)
	if err != nil {
		return nil, nil, err
	}
	regions := slices.Sorted(maps.Keys(v.Marks()))
	var pending []*pendingRef
	for i, ref := range refs {
		if isShortName(ctx, ref) {
			continue
		}
		r, err := parseRef(argument(i), ref, regions)
		if err != nil {
			found[i].err = err
			continue
		}
		pending = append(pending, newPendingRef(r, &found[i]))
	}

	// Each round tries the next spelling of the names that have not been found yet.
	ctx, cancel := s.readContext(ctx)
	defer cancel()
	for round := range 2 * spellingsOfName {
		if round == spellingsOfName { // all are tried again if some of the rest are implied fields
			wanted := map[graph.ID]string{}
			for _, p := range pending {
				p.addColumns(wanted)
			}
			implied, more, err := findImplied(ctx, v, wanted, want)
			if err != nil {
				return nil, nil, fmt.Errorf("find %d fields: %w", len(wanted), err)
			}
			gaps = append(gaps, more...)
			if len(implied) == 0 {
				break
			}
		}
		more, err := trySpelling(ctx, v, pending, round%spellingsOfName, want)
		if err != nil {
			return nil, nil, fmt.Errorf("find %d nodes: %w", len(refs), err)
		}
		gaps = append(gaps, more...)
		pending = slices.DeleteFunc(pending, func(p *pendingRef) bool { return *p.result != foundNode{} })
	}
	for _, p := range pending {
		p.result.err = &clientError{code: codeNotFound, message: p.arg + ": " + p.notFoundMessage()}
	}

	// A region that is missing or behind may have what was not found.
	gaps = mergeGaps(v.gaps, gaps)
	for i := range found {
		if e, ok := found[i].err.(*clientError); ok && e.code == codeNotFound && len(gaps) > 0 {
			found[i].err = gapError(e.message+", but not all regions responded", gaps)
		}
	}
	return found, gaps, nil
}

// findShortNames sets the elements of found whose NodeRef is a short name.
func (s *session) findShortNames(
	ctx context.Context, v *sharedView, refs []NodeRef, argument func(int) string, want view.Want, found []foundNode,
) (gaps []view.Gap, _ error) {
	indexes := map[[4]string][]int{}
	for i, ref := range refs {
		if !isShortName(ctx, ref) {
			continue
		}
		key := [4]string{*ref.Name, deref(ref.Column), deref(ref.Region), deref((*string)(ref.Kind))}
		indexes[key] = append(indexes[key], i)
		if len(indexes) > maxShortNames {
			return nil, badInput("%s: more than %d nodes have short names; give their namespaces or IDs",
				argument(i), maxShortNames)
		}
	}
	for _, same := range indexes {
		n, more, err := s.findShortName(ctx, v, argument(same[0]), refs[same[0]], want)
		if _, ok := err.(*clientError); !ok && err != nil {
			return nil, err
		}
		gaps = append(gaps, more...)
		for _, i := range same {
			found[i] = foundNode{n, err}
		}
	}
	return gaps, nil
}

// spellingsOfName is the number of spellings that naming.Candidates returns.
const spellingsOfName = 4

// A pendingRef is a NodeRef whose node has not been found yet.
type pendingRef struct {
	parsedRef
	// spellings has those of each of names.
	spellings []*[spellingsOfName]graph.Name
	result    *foundNode
}

func newPendingRef(r parsedRef, result *foundNode) *pendingRef {
	p := &pendingRef{r, make([]*[spellingsOfName]graph.Name, len(r.names)), result}
	for i, n := range r.names {
		if i > 0 && n.Kind == r.names[i-1].Kind { // all regions spell a name alike
			p.spellings[i] = p.spellings[i-1]
		} else {
			p.spellings[i] = new(naming.Candidates(n))
		}
	}
	return p
}

// ids returns the IDs that the node may have in one spelling, and adds them to byRegion if their region is known. It
// returns nil if the spelling equals an earlier one.
func (p *pendingRef) ids(spelling int, byRegion map[string][]graph.ID) []graph.ID {
	if p.names == nil && spelling == 0 {
		return []graph.ID{p.id}
	}
	if p.names == nil || slices.Contains(p.spellings[0][:spelling], p.spellings[0][spelling]) {
		return nil
	}
	ids := make([]graph.ID, len(p.names))
	for i := range p.names {
		n := p.spellings[i][spelling]
		n.Region = p.names[i].Region
		ids[i] = n.ID()
		byRegion[n.Region] = append(byRegion[n.Region], ids[i])
	}
	return ids
}

// trySpelling sets the results of those NodeRefs that match any node in one of their spellings.
func trySpelling(
	ctx context.Context, v *sharedView, refs []*pendingRef, spelling int, want view.Want,
) ([]view.Gap, error) {
	ids, byRegion := make([][]graph.ID, len(refs)), map[string][]graph.ID{}
	for i, p := range refs {
		ids[i] = p.ids(spelling, byRegion)
	}
	whole, _ := v.unrestricted()
	if remote, ok := whole.(interface{ Locate(string, []graph.ID) }); ok {
		for region, names := range byRegion {
			remote.Locate(region, names) // otherwise each region is asked for the names of all
		}
	}
	nodes, gaps, err := readNodes(ctx, v, slices.Concat(ids...), want)
	if err != nil {
		return nil, err
	}

	// A gateway learns of aliases with the nodes, so only now can it tell which name belongs to which.
	for i, p := range refs {
		var matches []*view.Node
		for _, id := range ids[i] {
			resolved, err := v.Resolve(ctx, id)
			if err != nil {
				return nil, err
			}
			if n := nodes[resolved]; n != nil && !slices.Contains(matches, n) {
				matches = append(matches, n)
			}
		}
		if len(matches) == 1 {
			p.result.node = matches[0]
		} else if len(matches) > 1 {
			p.result.err = p.ambiguous(sortedByName(matches))
		}
	}
	return gaps, nil
}

func sortedByName(nodes []*view.Node) (sorted []view.Node) {
	for _, n := range nodes {
		sorted = append(sorted, *n)
	}
	slices.SortFunc(sorted, func(a, b view.Node) int { return cmp.Or(a.Name.Compare(b.Name), a.ID.Compare(b.ID)) })
	return sorted
}

// readNodes returns the existing nodes that some names belong to, by their own IDs. It may change ids.
func readNodes(
	ctx context.Context, v *sharedView, ids []graph.ID, want view.Want,
) (nodes map[graph.ID]*view.Node, gaps []view.Gap, err error) {
	if len(ids) == 0 {
		return nil, nil, nil
	}
	if v.restricted != nil {
		// The view of a restricted reader reads data stores and processes as it resolves them, one at a time.
		whole, bases := v.unrestricted(basesOf(ids)...)
		if _, remote := whole.(walk.RemoteView); remote {
			if _, err := whole.Nodes(ctx, bases, view.WantColumns, func(view.Node) error { return nil }); err != nil {
				return nil, nil, err
			}
		}
		for i, id := range ids {
			if ids[i], err = v.Resolve(ctx, id); err != nil {
				return nil, nil, err
			}
		}
	}
	nodes = map[graph.ID]*view.Node{}
	gaps, err = v.Nodes(ctx, graph.SortedSet(ids), want, func(n view.Node) error {
		if !n.ID.IsHub() { // hubs are internal and not part of the schema
			nodes[n.ID] = &n
		}
		return nil
	})
	return nodes, gaps, err
}

// basesOf returns the data stores and processes that some nodes are or belong to, sorted and each once.
func basesOf(ids []graph.ID) []graph.ID {
	bases := make([]graph.ID, len(ids))
	for i, id := range ids {
		bases[i] = id.Base()
	}
	return graph.SortedSet(bases)
}

// unrestricted returns the view without the client's restrictions, and the IDs that some nodes have in it. No name or
// ID that is read from it may reach the client.
func (v *sharedView) unrestricted(ids ...graph.ID) (view.View, []graph.ID) {
	if v.restricted == nil {
		return v.View, ids
	}
	return v.restricted.Unrestricted(ids...)
}
