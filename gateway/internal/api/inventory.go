package api

import (
	"context"
	"errors"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
	"headwater/internal/doubt"
	"headwater/internal/problem"
	"headwater/internal/service/inventory"
)

// An extent says how much of the graph the lists behind an answer have had.
type extent struct {
	// pending is set while the names are being read for the first time.
	pending bool
	// age is 0 unless the lists may lack the changes of that much time.
	age  time.Duration
	gaps []view.Gap
}

// snapshot returns the snapshot that the reports share, and adds what it lacks to all. It returns nil while the first
// one is being built.
func (a *runAnalysis) snapshot(ctx context.Context, all *extent) (*snapshot.Snapshot, error) {
	if a.untracked().Reports == nil {
		return nil, badInput("this server can't list all of its nodes")
	}
	ctx, cancel := a.readContextFor(ctx, reportShare)
	defer cancel()
	s, gaps, err := a.untracked().Reports.SnapshotAndGaps(ctx)
	if s == nil {
		all.pending = true
		return nil, err
	}
	if !graph.SameRevisions(s.Marks, a.view.Marks()) {
		all.age = max(all.age, time.Since(s.Time))
	}
	all.gaps = append(all.gaps, gaps...)
	return s, nil
}

// listNodes lists the nodes that a query selects and the client may see, and adds what the list lacks to all.
func (a *runAnalysis) listNodes(ctx context.Context, all *extent, q inventory.Query) (*inventory.Listing, error) {
	return a.listFiltered(ctx, all, q, a.visibleNodes(ctx, q.Kind))
}

// listWithPlaceholders is listNodes with the hidden nodes too, of which it tells only the placeholder and the region.
func (a *runAnalysis) listWithPlaceholders(
	ctx context.Context, all *extent, q inventory.Query,
) ([]inventory.Node, error) {
	l, err := a.listFiltered(ctx, all, q, nil)
	if err != nil {
		return nil, err
	} else if a.view.restricted == nil {
		return l.Nodes, nil
	}
	if err := a.learnHidden(ctx, q.Kind, l.Nodes); err != nil {
		return nil, err
	}
	nodes := slices.Clone(l.Nodes)
	for i, n := range nodes {
		if shown, _ := a.view.restricted.ConcealNow(n.ID); shown != n.ID {
			nodes[i] = inventory.Node{ID: shown, Name: graph.Name{Kind: q.Kind, Region: n.Name.Region}}
		}
	}
	return nodes, nil
}

// listFiltered lists the nodes that a query selects and that pass a filter, which may be nil.
func (a *runAnalysis) listFiltered(
	ctx context.Context, all *extent, q inventory.Query, visible inventory.Filter,
) (*inventory.Listing, error) {
	waiting, cancel := a.readContextFor(ctx, reportShare)
	defer cancel()
	until, _ := waiting.Deadline()
	l, err := a.untracked().Inventory.List(ctx, q, visible, until)
	if errors.Is(err, call.ErrUnknown) {
		s, err := a.snapshot(ctx, all)
		if s == nil {
			return &inventory.Listing{}, err
		}
		return inventory.Of(s, q, visible)
	}
	if err == nil {
		*all = extent{all.pending || l.Pending, max(all.age, l.Age), append(all.gaps, l.Gaps...)}
	}
	return l, err
}

// visibleNodes returns the filter for the nodes that the client may see, or nil if it may see all.
func (a *runAnalysis) visibleNodes(ctx context.Context, kind graph.Kind) inventory.Filter {
	if a.view.restricted == nil {
		return nil
	}
	return func(nodes []inventory.Node) ([]inventory.Node, error) {
		if err := a.learnHidden(ctx, kind, nodes); err != nil {
			return nil, err
		}
		return slices.DeleteFunc(nodes, func(n inventory.Node) bool {
			shown, _ := a.view.restricted.ConcealNow(n.ID)
			return shown != n.ID
		}), nil
	}
}

// learnHidden reads what ConcealNow needs. Only its name tells whether a process without flows is hidden.
func (a *runAnalysis) learnHidden(ctx context.Context, kind graph.Kind, nodes []inventory.Node) (err error) {
	if kind == graph.ProcessKind {
		_, err = a.view.restricted.Conceal(ctx, listedIDs(nodes)...)
	}
	return err
}

func listedIDs(nodes []inventory.Node) []graph.ID {
	ids := make([]graph.ID, len(nodes))
	for i := range nodes {
		ids[i] = nodes[i].ID
	}
	return ids
}

// A coverage has the fields with which a list of the whole graph says what it lacks.
type coverage struct {
	Complete, Certain bool
	Doubts            []*Doubt
	Gaps              []*view.Gap
}

// maxInventoryAge is from which age on an answer says that its inventory lacks the latest changes.
const maxInventoryAge = 10 * time.Second

// coverageOf returns that of a list that was made from an inventory. The list is not complete if b.cut is set.
func (a *runAnalysis) coverageOf(ctx context.Context, all extent, b basis) (c coverage, err error) {
	if all.pending {
		b.own = append(b.own, doubt.OfProblem(doubt.Pending, nil, problem.NamesPending.New()))
		b.complete = true // it is not cut
		c.Doubts, c.Certain, err = a.doubts(ctx, a.view, b)
		return c, err
	}
	if age := all.age; age > maxInventoryAge {
		b.own = append(b.own, doubt.OfProblem(doubt.Pending, nil, problem.NamesStale.New(age.Round(time.Second))))
	}
	c.Complete, _, c.Gaps = a.completeness(!b.cut.IsZero(), all.gaps)
	b.complete, b.gaps = c.Complete, gapValues(c.Gaps)
	c.Doubts, c.Certain, err = a.doubts(ctx, a.view, b)
	return c, err
}
