package api

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/problem"
)

// A query has the resolvers of the fields of Query.
type query struct {
	options *settings
	walk    walkFunc
}

// A walkFunc finds the lineage of a node. It is walk.Lineage except in benchmarks, which prepare the answers.
type walkFunc func(context.Context, view.View, walk.LineageQuery) (*walk.Answer, error)

// Node implements the GraphQL field Query.node.
func (q *query) Node(ctx context.Context, of NodeRef) (node, error) {
	at, err := parseAt(nil, nil, of)
	if err != nil {
		return nil, err
	}
	s := sessionOf(ctx)
	v, err := s.view(ctx, at)
	if err != nil {
		return nil, err
	}
	found, gaps, err := s.findNode(ctx, v, "of", of, selected(ctx).want())
	if e, ok := err.(*clientError); ok && e.code == codeNotFound {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	list, err := s.loadNodes(ctx, v, selected(ctx), []graph.ID{found.ID}, gaps)
	if err != nil {
		return nil, fmt.Errorf("node %s: %w", found.Name, err)
	}
	return list.typed(found.ID), nil
}

// loadNodes loads the selected details of nodes. It reports gaps, and those that occur meanwhile, as an error next to
// the data.
func (s *session) loadNodes(ctx context.Context, v *sharedView, sel selection, ids []graph.ID,
	gaps []view.Gap) (*nodeList, error) {
	readCtx, cancel := s.readContext(ctx)
	defer cancel()
	list, more, err := newNodeList(readCtx, s, v, sel, ids)
	if err != nil {
		return nil, err
	}
	reportGaps(ctx, append(gaps, more...))
	return list, nil
}

// A paths implements the GraphQL type Paths.
type paths struct {
	Paths    [][]NodeID
	Nodes    []node
	Complete bool
	Doubts   []*Doubt
	Certain  bool
	Gaps     []view.Gap
}

// Paths implements the GraphQL field Query.paths.
func (q *query) Paths(ctx context.Context, from, to NodeRef, granularity graph.Granularity, dependencies []graph.Kinds,
	asOf *string, maxDepth, first int) (*paths, error) {
	if maxDepth < 0 {
		return nil, badInput("maxDepth: must be 0 or more, not %d", maxDepth)
	}
	if _, err := checkFirst(&first, 0); err != nil {
		return nil, err
	}
	kinds, err := parseKinds(dependencies, nil)
	if err != nil {
		return nil, err
	}
	at, err := parseAt(asOf, nil, from, to)
	if err != nil {
		return nil, err
	}
	s := sessionOf(ctx)
	v, err := s.view(ctx, at)
	if err != nil {
		return nil, err
	}
	walkQuery := walk.PathQuery{Granularity: granularity, Kinds: kinds, MaxDepth: maxDepth, First: first}
	var gaps []view.Gap
	for _, end := range []struct {
		arg string
		ref NodeRef
		id  *graph.ID
	}{{"from", from, &walkQuery.From}, {"to", to, &walkQuery.To}} {
		n, g, err := s.findNode(ctx, v, end.arg, end.ref, 0)
		if err != nil {
			return nil, err
		}
		switch isProcess := n.ID.Kind() == graph.ProcessKind; {
		case isProcess && granularity != graph.Processes:
			return nil, badInput("%s: is a PROCESS, which needs the granularity PROCESS", end.arg)
		case !isProcess && granularity == graph.Processes:
			return nil, badInput("%s: is a %s, but the granularity PROCESS has only paths between processes",
				end.arg, kindOf(n.ID))
		}
		*end.id, gaps = n.ID, append(gaps, g...)
	}
	walkCtx, cancel := s.readContextFor(ctx, walkShare)
	defer cancel()
	found, err := walk.GetPaths(walkCtx, v.View, walkQuery)
	if err != nil {
		return nil, fmt.Errorf("paths from %s to %s: %w", walkQuery.From, walkQuery.To, err)
	}
	readCtx, cancel := s.readContext(ctx)
	defer cancel()
	ids := found.IDs()
	list, more, err := newNodeList(readCtx, s, v, selected(ctx).at("nodes"), ids)
	if err != nil {
		return nil, fmt.Errorf("paths from %s to %s: %w", walkQuery.From, walkQuery.To, err)
	}
	p := &paths{Paths: make([][]NodeID, len(found.Paths)), Nodes: list.allTyped(ids), Gaps: s.allGaps(gaps, found.Gaps, more)}
	for i, path := range found.Paths {
		p.Paths[i] = make([]NodeID, len(path))
		for j, id := range path {
			p.Paths[i][j] = NodeID{id, v.asOf}
		}
	}
	p.Complete = found.Complete && len(p.Gaps) == 0
	if !wantsDoubts(ctx) {
		return p, nil
	}
	b, err := q.basisOfPaths(ctx, v, &walkQuery)
	if err != nil {
		return nil, fmt.Errorf("doubts about the paths from %s to %s: %w", walkQuery.From, walkQuery.To, err)
	}
	b.complete, b.gaps, b.cut = p.Complete, p.Gaps, problem.PathsCut.New()
	p.Doubts, p.Certain, err = s.doubts(ctx, v, b)
	return p, err
}

// basisOfPaths returns what a search for paths rests on. A further path would leave what is downstream of its beginning.
func (q *query) basisOfPaths(ctx context.Context, v *sharedView, p *walk.PathQuery) (basis, error) {
	s := sessionOf(ctx)
	down := walk.LineageQuery{
		Root: p.From, Direction: graph.Downstream, Granularity: p.Granularity, Depth: p.MaxDepth, Kinds: p.Kinds, Limit: q.options.MaxLimit,
		NodesOnly: true, ListPassed: true,
	}
	walkCtx, cancel := s.readContextFor(ctx, walkShare)
	defer cancel()
	answer, err := q.walk(walkCtx, v.View, down)
	if err != nil {
		return basis{}, err
	}
	b, err := s.basisOfWalk(ctx, v.View, &down, answer)
	b.Everything = !answer.Complete()
	if slices.ContainsFunc(answer.Nodes, func(n walk.AnswerNode) bool { return n.ID == p.To }) { // the shortest are within the depth
		b.own = nil
	}
	return b, err
}

// Regions implements the GraphQL field Query.regions.
func (q *query) Regions(ctx context.Context) ([]*Region, error) {
	s := sessionOf(ctx)
	var regions []*Region
	if s.untracked().Regions != nil {
		readCtx, cancel := s.readContext(ctx)
		defer cancel()
		for _, status := range s.untracked().Regions(readCtx) {
			r := newRegion(status.Name, graph.Mark{Position: status.Position, Revision: status.Revision})
			if r.Healthy = status.Problem == ""; !r.Healthy {
				r.Problem = &status.Problem
			}
			if status.Settled > 0 {
				r.Settled = new(fmt.Sprintf("%s@%d", status.Name, status.Settled))
			}
			if lag := status.Lag.Seconds(); status.Lag >= 0 {
				r.LagSeconds = &lag
			}
			if r.sources = status.Sources; len(s.denied) > 0 {
				r.withholdErrors()
			}
			regions = append(regions, r)
		}
		return regions, nil
	}
	v, err := s.view(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	marks := v.Marks()
	for _, name := range slices.Sorted(maps.Keys(marks)) {
		regions = append(regions, newRegion(name, marks[name]))
	}
	return regions, nil
}

func newRegion(name string, m graph.Mark) *Region {
	return &Region{Name: name, Healthy: true, Revision: fmt.Sprintf("%s#%d", name, m.Revision),
		Position: fmt.Sprintf("%s@%d", name, m.Position)}
}

// AliasConflicts implements the GraphQL field Query.aliasConflicts.
func (q *query) AliasConflicts(ctx context.Context, first *int, after *string) (*AliasConflictConnection, error) {
	n, err := checkFirst(first, 100)
	if err != nil {
		return nil, err
	}
	last, err := parseIDCursor(after)
	if err != nil {
		return nil, err
	}
	s := sessionOf(ctx)
	v, err := s.view(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	readCtx, cancel := s.readContext(ctx)
	defer cancel()
	found, gaps, err := v.Conflicts(readCtx, last, n+1)
	if err != nil {
		return nil, fmt.Errorf("alias conflicts: %w", err)
	}
	reportGaps(ctx, gaps)
	page := &AliasConflictConnection{hasPrevious: after != nil, hasNext: len(found) > n}
	page.cursor = func(i int) string { return page.Nodes[i].Name.ID }
	for _, c := range found[:min(n, len(found))] {
		conflict := &AliasConflict{Name: newReportedName(c.Name)}
		for _, t := range c.Targets {
			conflict.Targets = append(conflict.Targets, newReportedName(t))
		}
		page.Nodes = append(page.Nodes, conflict)
	}
	return page, nil
}

func newReportedName(n graph.Name) *ReportedName {
	return &ReportedName{ID: n.ID().String(), Region: optional(n.Region), Namespace: n.Namespace, Name: n.Name}
}
