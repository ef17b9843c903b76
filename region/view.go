package region

import (
	"context"
	"errors"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest"
	"headwater/region/log"
)

// View implements view.Reader. It waits until at.AtLeast has been applied, but at most half the time until ctx's
// deadline. If the node is still behind then, the view reports a gap.
func (n *Node) View(ctx context.Context, at view.At) (view.View, error) {
	n.lastQuery.Store(time.Now().UnixNano())
	var gaps []view.Gap
	for region, position := range at.AtLeast {
		if region != n.options.Region {
			gaps = append(gaps, view.Gap{Region: region, Reason: "this node does not serve the region"})
			continue
		}
		wait := ctx
		if deadline, ok := ctx.Deadline(); ok {
			var cancel context.CancelFunc
			wait, cancel = context.WithDeadline(ctx, time.Now().Add(time.Until(deadline)/2))
			defer cancel()
		}
		if err := n.WaitApplied(wait, ingest.Receipt{Region: region, LogPosition: position}); err != nil {
			if ctx.Err() != nil {
				return nil, ctx.Err()
			}
			reason := err.Error()
			if !errors.Is(err, log.ErrOtherHistory) {
				reason = "behind: " + reason
			}
			gaps = append(gaps, view.Gap{Region: region, Reason: reason})
		}
	}
	v, err := n.store.View(ctx, at)
	v = view.Annotate(view.JoinJobs(v), n.names.Annotate)
	if err == nil && n.redactViews {
		v = redactedView{v}
	}
	if err != nil || len(gaps) == 0 {
		return v, err
	}
	return viewWithGaps{v, gaps}, nil
}

// viewWithGaps is a view that is behind what was asked for. It adds gaps to every answer.
type viewWithGaps struct {
	view.View
	gaps []view.Gap
}

func (g viewWithGaps) Flows(ctx context.Context, frontier []graph.ID, f view.FlowQuery, emit func([]view.Flow) error) ([]view.Gap, error) {
	gaps, err := g.View.Flows(ctx, frontier, f, emit)
	return append(gaps, g.gaps...), err
}

func (g viewWithGaps) Nodes(ctx context.Context, ids []graph.ID, want view.Want, emit func(view.Node) error) ([]view.Gap, error) {
	gaps, err := g.View.Nodes(ctx, ids, want, emit)
	return append(gaps, g.gaps...), err
}

func (g viewWithGaps) Search(ctx context.Context, q view.SearchQuery) (view.SearchPage, error) {
	p, err := g.View.Search(ctx, q)
	p.Gaps = append(p.Gaps, g.gaps...)
	return p, err
}

func (g viewWithGaps) Conflicts(ctx context.Context, after graph.ID, limit int) ([]view.Conflict, []view.Gap, error) {
	conflicts, gaps, err := g.View.Conflicts(ctx, after, limit)
	return conflicts, append(gaps, g.gaps...), err
}

func (g viewWithGaps) Changes(ctx context.Context, limit int) ([]view.Change, []view.Gap, error) {
	changes, gaps, err := g.View.Changes(ctx, limit)
	return changes, append(gaps, g.gaps...), err
}

func (g viewWithGaps) Overview(ctx context.Context) (*view.Overview, error) {
	o, err := g.View.Overview(ctx)
	if err != nil {
		return nil, err
	}
	behind := *o
	behind.Gaps = slices.Concat(o.Gaps, g.gaps)
	return &behind, nil
}

// prepareOverview reads the names that overviews need, so that the first client need not wait for it. An error is left to
// that client's query.
func (n *Node) prepareOverview(ctx context.Context) {
	v, err := n.store.View(ctx, view.At{})
	if err != nil {
		return
	}
	_, _ = v.Overview(ctx)
	_ = v.Close()
}
