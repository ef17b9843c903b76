package api

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2/ast"

	"headwater/gateway/search"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/identity/dated"
)

// isShortName reports whether a NodeRef has a name without a namespace. That of a mutation is never read as one: what a short
// name refers to changes with the graph.
func isShortName(ctx context.Context, ref NodeRef) bool {
	return ref.ID == nil && ref.Namespace == nil && ref.Name != nil && onlyReads(ctx)
}

// onlyReads reports whether the operation is a query or a subscription.
func onlyReads(ctx context.Context) bool {
	return graphql.HasOperationContext(ctx) && graphql.GetOperationContext(ctx).Operation.Operation != ast.Mutation
}

const (
	// maxShortName is the length of the longest short name, in bytes.
	maxShortName = 2000
	// maxSplits is at how many places a short name is tried as a namespace and a name, or as a name and a column.
	maxSplits = 4
	// maxEndings is how many names are read that contain a short name, and maxChoices how many an error lists.
	maxEndings = 1000
	maxChoices = 20
	// maxNear is how many similar names it lists.
	maxNear = 10
)

// A shortName finds the nodes that a name without a namespace can refer to.
type shortName struct {
	view    view.View
	regions []string
	// ref has the region and the kind, if any.
	ref  NodeRef
	gaps []view.Gap
	// cut is set if not all names were read that end in the text.
	cut bool
}

// findShortName is findNode for a short name.
func (s *session) findShortName(ctx context.Context, v view.View, arg string, ref NodeRef, want view.Want) (*view.Node, []view.Gap, error) {
	text := strings.TrimSpace(*ref.Name)
	if text == "" || len(text) > maxShortName {
		return nil, nil, badInput("%s.name: must have 1 to %d bytes", arg, maxShortName)
	}
	if ref.Column != nil {
		text += "#" + *ref.Column
	}
	readCtx, cancel := s.readContext(ctx)
	defer cancel()
	n := shortName{view: v, regions: slices.Sorted(maps.Keys(v.Marks())), ref: ref}
	if ref.Region != nil && !slices.Contains(n.regions, *ref.Region) {
		return nil, nil, badInput("%s.region: there is no region %q, only %s", arg, truncate(*ref.Region), strings.Join(n.regions, ", "))
	}
	matches, err := s.matchShortName(readCtx, n, text)
	found := matches.nodes
	n.gaps, n.cut = matches.Gaps, matches.Cut
	switch {
	case err != nil:
		return nil, nil, fmt.Errorf("find %q: %w", truncate(text), err)
	case len(found) == 1 && !n.cut:
		node, gaps, err := s.findNode(ctx, v, arg, NodeRef{ID: new(found[0].ID.String())}, want)
		return node, append(gaps, n.gaps...), err
	case len(found) > 0:
		problem := fmt.Sprintf("%q matches %d nodes", truncate(text), len(found))
		if n.cut {
			problem += " or more"
		}
		for _, g := range n.gaps {
			problem += fmt.Sprintf("; region %q is missing, and may have others", g.Region)
		}
		return nil, nil, withChoices(codeAmbiguous, arg, problem, found)
	case len(n.gaps) > 0:
		return nil, nil, gapError(fmt.Sprintf("%s: nothing is named %q, but not all regions responded", arg, truncate(text)), n.gaps)
	}
	if found, err = s.nearNames(readCtx, v, text); err != nil {
		return nil, nil, fmt.Errorf("find names near %q: %w", truncate(text), err)
	}
	problem := fmt.Sprintf("nothing is named %q", truncate(text))
	if table, _, isColumn := strings.Cut(text, "#"); isColumn {
		// The note is only an aid, so errors leave it out.
		if stores, err := n.find(readCtx, table); err == nil && len(stores) == 1 && stores[0].ID.Kind() == graph.DataStoreKind {
			if stores, _, err = resolveNodes(readCtx, v, []graph.ID{stores[0].ID}, view.WantColumns); err == nil && len(stores) == 1 {
				problem += unknownSchemaNote(&stores[0])
			}
		}
	}
	if len(found) > 0 {
		problem += "; the closest matches are"
	}
	return nil, nil, withChoices(codeNotFound, arg, problem, found)
}

// shortMatches are the nodes that a short name refers to. Gaps and Cut are those of the shortName.
type shortMatches struct {
	nodes []view.Node
	IDs   []graph.ID
	Gaps  []view.Gap
	Cut   bool
}

// matchShortName finds the nodes for a text. The answer does not depend on new nodes whose names merely contain it.
func (s *session) matchShortName(ctx context.Context, n shortName, text string) (shortMatches, error) {
	regions, ref, base := n.regions, n.ref, n.view
	wider, withFormer := base.(viewWithFormer)
	if withFormer {
		base = wider.View
	}
	return memoize(ctx, s, &sharedView{View: base}, len(text), func(ctx context.Context, _ *session, v *sharedView) (shortMatches, error) {
		n := shortName{view: v.View, regions: regions, ref: ref}
		if withFormer {
			n.view = viewWithFormer{v.View}
		}
		found, err := n.find(ctx, text)
		if pattern, _, ok := dated.Replace(text); ok && err == nil && len(found) == 0 { // it may be a partition
			found, err = n.find(ctx, pattern)
			found = slices.DeleteFunc(found, func(node view.Node) bool { return !dated.IsPattern(node.Name) })
		}
		if job := dated.OfJob(text); job != text && err == nil && len(found) == 0 && n.wants(NodeKindProcess) {
			n.ref.Kind = new(NodeKindProcess)
			found, err = n.find(ctx, job)
		}
		matches := shortMatches{nodes: found, Gaps: mergeGaps(n.gaps), Cut: n.cut}
		for i := range found {
			matches.IDs = append(matches.IDs, found[i].ID)
		}
		return matches, err
	})
}

// withChoices returns an error that lists nodes: in its message, and in its extensions for clients that list them their own way.
func withChoices(code, arg, problem string, nodes []view.Node) error {
	candidates, names := []map[string]any{}, []string{}
	for i := range nodes[:min(len(nodes), maxChoices)] {
		n := &nodes[i]
		name := n.Name.Namespace + " " + n.Name.Name
		if n.ID.IsColumn() {
			name += "#" + n.Name.Column
		}
		candidates, names = append(candidates, candidateOf(n)), append(names, fmt.Sprintf("%q", name))
		if slices.ContainsFunc(nodes, func(o view.Node) bool {
			return o.Name.Region != n.Name.Region && o.Name.Namespace == n.Name.Namespace && o.Name.Name == n.Name.Name
		}) {
			names[i] += " in region " + n.Name.Region
		}
	}
	e := &clientError{code: code, message: arg + ": " + problem}
	e.extensions = map[string]any{"problem": problem, "candidates": candidates, "candidateCount": len(nodes)}
	if len(names) > 0 {
		e.message += ": " + strings.Join(names, ", ")
	}
	return e
}

// nearNames returns the nodes that a search offers for a text, the best first.
func (s *session) nearNames(ctx context.Context, v view.View, text string) ([]view.Node, error) {
	ids, err := memoize(ctx, s, &sharedView{View: v}, len(text), func(ctx context.Context, s *session, v *sharedView) ([]graph.ID, error) {
		f := searcher{session: s, view: v.View}
		page, err := f.byWords(ctx, search.NewSimilarQuery(text), search.Rank{}, maxNear)
		return page.IDs(), err
	})
	if err != nil {
		return nil, err
	}
	nodes, _, err := resolveNodes(ctx, v, ids, 0)
	slices.SortFunc(nodes, func(a, b view.Node) int { return cmp.Compare(slices.Index(ids, a.ID), slices.Index(ids, b.ID)) })
	return nodes, err
}

// find returns the nodes of the first of these readings that has any:
//
//  1. A namespace and a name.
//  2. A data store or one of its columns, by the whole name or its last parts, or a process by its whole name.
//  3. A process by the last parts of its name. Many are named after the table that they write.
//  4. A column of any data store.
//  5. A file of SQL without its extension, which is the name of a model whose table has another.
func (n *shortName) find(ctx context.Context, text string) (found []view.Node, err error) {
	if found, err = n.withNamespace(ctx, text); err != nil || len(found) > 0 {
		return found, err
	}
	named, err := n.endingIn(ctx, text, view.SearchQuery{DataStores: n.wants(NodeKindDatastore), Processes: n.wants(NodeKindProcess)})
	if err != nil {
		return nil, err
	}
	var processes []view.Node
	for _, node := range named {
		if node.ID.Kind() == graph.ProcessKind && !isNamed(&node, text) {
			processes = append(processes, node)
		} else {
			found = append(found, node)
		}
	}
	if len(found) == 0 || !isNamed(&found[0], text) {
		columns, err := n.columns(ctx, text)
		if err != nil {
			return nil, err
		}
		found = append(found, columns...)
	}
	if len(found) == 0 {
		found = processes
	}
	if len(found) == 0 {
		found, err = n.endingIn(ctx, text, view.SearchQuery{Columns: n.wants(NodeKindColumn)})
	}
	if len(found) == 0 && err == nil {
		return n.endingIn(ctx, text+".sql", view.SearchQuery{Processes: n.wants(NodeKindProcess)})
	}
	return found, err
}

func (n *shortName) wants(kind NodeKind) bool { return n.ref.Kind == nil || *n.ref.Kind == kind }

// withNamespace reads a text as "NAMESPACE NAME[#COLUMN]", or as a URL whose path is the name.
func (n *shortName) withNamespace(ctx context.Context, text string) ([]view.Node, error) {
	var pairs [][2]string
	for i := range len(text) {
		if text[i] == ' ' && len(pairs) < maxSplits {
			pairs = append(pairs, [2]string{text[:i], text[i+1:]})
		}
	}
	if scheme, rest, ok := strings.Cut(text, "://"); ok {
		if host, path, ok := strings.Cut(rest, "/"); ok {
			pairs = append(pairs, [2]string{scheme + "://" + host, "/" + path}, [2]string{scheme + "://" + host, path})
		}
	}
	for _, pair := range pairs {
		refs := []NodeRef{{Name: &pair[1]}}
		if name, column, ok := strings.Cut(pair[1], "#"); ok {
			refs = append(refs, NodeRef{Name: &name, Column: &column})
		}
		for _, ref := range refs {
			ref.Namespace, ref.Region, ref.Kind = &pair[0], n.ref.Region, n.ref.Kind
			r, err := parseRef("", ref, n.regions)
			if err != nil {
				continue // it is no name when it is divided here
			}
			found, gaps, err := r.resolve(ctx, n.view, 0)
			if n.gaps = append(n.gaps, gaps...); err != nil || len(found) > 0 {
				return found, err
			}
		}
	}
	return nil, nil
}

// columns reads a text as a data store and a column, divided by # or by a dot.
func (n *shortName) columns(ctx context.Context, text string) ([]view.Node, error) {
	divider := "."
	if strings.Contains(text, "#") {
		divider = "#"
	}
	var ids []graph.ID
	at, paths := len(text), map[graph.ID]string{}
	for range maxSplits {
		if at = strings.LastIndex(text[:at], divider); at <= 0 || !n.wants(NodeKindColumn) {
			break
		}
		stores, err := n.endingIn(ctx, text[:at], view.SearchQuery{DataStores: true})
		if err != nil {
			return nil, err
		}
		for i := 0; i < len(stores) && at+1 < len(text); i++ {
			ids = append(ids, stores[i].ID.Column(text[at+1:]))
			paths[ids[len(ids)-1]] = text[at+1:]
		}
	}
	found, gaps, err := resolveNodes(ctx, n.view, ids, 0)
	n.gaps = append(n.gaps, gaps...)
	if err == nil && len(found) == 0 {
		found, gaps, err = findImplied(ctx, n.view, paths, 0)
		n.gaps = append(n.gaps, gaps...)
	}
	return found, err
}

// endingIn returns the nodes of some kinds that have a text as their name, or as its last parts. A text of several parts that is
// a whole name means only that. The nodes whose whole name it is come first.
func (n *shortName) endingIn(ctx context.Context, text string, q view.SearchQuery) ([]view.Node, error) {
	if !q.DataStores && !q.Processes && !q.Columns {
		return nil, nil
	}
	ids, err := n.searchEnding(ctx, text, q)
	if route := graph.FoldPlaceholders(text); route != text && q.DataStores && err == nil {
		var endpoints []graph.ID // they are indexed without the names of their placeholders
		endpoints, err = n.searchEnding(ctx, route, view.SearchQuery{DataStores: true})
		ids = graph.SortedSet(append(ids, endpoints...))
	}
	if err != nil {
		return nil, err
	}
	nodes, gaps, err := resolveNodes(ctx, n.view, ids, 0)
	n.gaps = append(n.gaps, gaps...)
	var whole, partly []view.Node
	for _, node := range nodes {
		if isNamed(&node, text) {
			whole = append(whole, node)
		} else if isNamed(&node, text, ".", "/") {
			partly = append(partly, node)
		}
	}
	if len(whole) > 0 && (q.Columns || strings.ContainsAny(text, "./")) {
		return whole, err
	}
	return append(whole, partly...), err
}

// searchEnding returns the nodes whose indexed names end in a text.
func (n *shortName) searchEnding(ctx context.Context, text string, q view.SearchQuery) (ids []graph.ID, _ error) {
	q.Text, q.Region, q.Limit = view.FoldText(text), deref(n.ref.Region), maxEndings
	for {
		page, err := n.view.Search(ctx, q)
		if err != nil {
			return nil, err
		}
		n.gaps = append(n.gaps, page.Gaps...)
		for i, r := range page.Ranks {
			if strings.HasSuffix(r.Text, q.Text) {
				ids = append(ids, page.IDs[i])
			}
		}
		if page.Next == "" {
			return ids, nil
		}
		// In each class the names that end in the text come first, so the rest of one can be left out.
		last := page.Ranks[len(page.Ranks)-1]
		if n.cut = n.cut || last.Text == q.Text; last.Class >= view.MatchWord {
			return ids, nil
		}
		q.After = view.Rank{Class: view.MatchWord}.String()
	}
}

// isNamed reports whether a text is the name of a node or one of its aliases, or the end of one after any of some dividers.
func isNamed(n *view.Node, text string, dividers ...string) bool {
	text = view.FoldText(text)
	return slices.ContainsFunc(append([]graph.Name{n.Name}, n.Aliases...), func(name graph.Name) bool {
		own, text := view.SearchText(name), text
		if name.Column == "" && strings.HasPrefix(name.Namespace, graph.ServiceScheme) {
			own, text = graph.FoldPlaceholders(own), graph.FoldPlaceholders(text)
		}
		rest, ok := strings.CutSuffix(own, text)
		return ok && (rest == "" || slices.ContainsFunc(dividers, func(d string) bool { return strings.HasSuffix(rest, d) || strings.HasPrefix(text, d) }))
	})
}
