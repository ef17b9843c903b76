package federation

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// An entryPoint is a node of a region from which a walk goes on in one direction.
type entryPoint struct {
	*regionNode
	dir graph.Direction
}

// A miss is what a walk needed at an entryPoint and the region has not sent yet: flow lists, or if there are none, what
// the name resolves to or its details.
type miss struct {
	distance int // from the root of the walk, the least at which it was needed
	lists    []walk.ListRequest
}

type misses map[entryPoint]*miss

// add returns the miss at a node, for the caller to add lists to it.
func (m misses) add(n *regionNode, dir graph.Direction, distance int) *miss {
	at := entryPoint{n, dir}
	missed := m[at]
	if missed == nil {
		missed = &miss{distance: distance}
		m[at] = missed
	}
	missed.distance = min(missed.distance, distance)
	return missed
}

// A remoteWalk is the view that one walk runs over. Flows that have not been fetched seem not to exist, and become
// misses. The walker then calls Fetch, which sends each region one request for all that was missed, and starts again.
type remoteWalk struct {
	*federatedView
	request walk.PartialRequest
	misses  misses
	// entered has the points from which regions have been asked to walk.
	entered map[entryPoint]bool
	// resolvedIDs are the names that Resolve was called with.
	resolvedIDs map[graph.ID]bool
	deadline    time.Time // for all requests to regions
	// answerSkipped is set if NeedsFetch reported true, so that the walker made no answer yet.
	answerSkipped bool
	// walkEpoch is the view's epoch when the walker last started.
	walkEpoch int
	handles   *walkHandles
}

// StartWalk implements walk.RemoteView.
func (v *federatedView) StartWalk(req walk.PartialRequest) walk.RemoteWalk {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.newWalk(req, len(v.entries))
}

// newWalk returns a walk with room for some number of nodes.
func (v *federatedView) newWalk(req walk.PartialRequest, nodes int) *remoteWalk {
	if v.expectedWalk != nil {
		req.Details, req.Want = v.expectedWalk.Details, v.expectedWalk.Want
	}
	w := &remoteWalk{
		federatedView: v, request: req, walkEpoch: v.epoch,
		misses: misses{}, entered: map[entryPoint]bool{}, resolvedIDs: map[graph.ID]bool{},
	}
	w.handles = newWalkHandles(w, nodes)
	return w
}

// Handles implements view.HandleView.
func (w *remoteWalk) Handles() view.HandleGraph { return w.handles }

// NeedsFetch implements walk.RemoteWalk.
func (w *remoteWalk) NeedsFetch(ctx context.Context) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.answerSkipped = len(w.misses) > 0 && ctx.Err() == nil
	return w.answerSkipped
}

// Fetch implements walk.RemoteWalk: it runs one round of requests. It returns false, and the walk is finished, if
// nothing was missed and the epoch is still that in which the walker started. Otherwise another walk over the view, or the
// border index, has learned in the meantime what a name resolves to, and this one may have seen a part of the graph with
// and a part without that.
func (w *remoteWalk) Fetch(ctx context.Context) (bool, error) {
	again := w.answerSkipped
	w.answerSkipped = false
	if ctx.Err() != nil {
		return again, nil // the walker answers with what there is, and reports the gap
	}
	w.mu.Lock()
	if len(w.misses) == 0 {
		defer w.mu.Unlock()
		if position := w.index.Position(); position != w.epochIndexPosition {
			w.epochIndexPosition = position
			w.startEpoch()
		}
		changed := w.walkEpoch != w.epoch
		w.walkEpoch = w.epoch
		return changed, nil
	}
	requests := w.buildRequests()
	w.mu.Unlock()
	if w.deadline.IsZero() {
		w.deadline = regionDeadline(ctx)
	}
	if err := w.fetchRound(ctx, w.deadline, requests); err != nil && ctx.Err() == nil {
		return false, err
	}
	w.mu.Lock()
	w.walkEpoch = w.epoch
	w.mu.Unlock()
	return true, nil // if ctx has ended the walker notices
}

// maxHopsWithDetails is the size from which a walk no longer has details sent with the flows. That saves a round trip,
// but in a large walk, regions would send the same nodes in each round, and many that the answer has no room for.
const maxHopsWithDetails = 2000

// buildRequests turns the misses into one request for each region, and clears them. Where a walk enters a region it is
// asked to walk on from there; only if it did that before, and had no need of a list, the list is requested by name.
func (w *remoteWalk) buildRequests() map[*region]*walk.PartialRequest {
	w.request.Details = w.request.Details && w.receivedHops < maxHopsWithDetails
	requests := map[*region]*walk.PartialRequest{}
	of := func(r *region) *walk.PartialRequest {
		req := requests[r]
		if req == nil {
			req = new(w.request)
			req.Root, req.Seeds = graph.ID{}, nil
			requests[r] = req
		}
		return req
	}
	roots := w.rootsByRegion()
	for at, missed := range w.misses {
		if w.isSatisfied(at, missed) {
			continue
		}
		req := of(at.region)
		root, hasRoot := roots[at.region]
		id := at.entry.id
		switch {
		case hasRoot && missed.distance == 0 && id.Base() == root.Base() && !w.entered[at]:
			w.entered[at] = true
			req.Root = root // the whole walk starts here, in each of its directions
		case len(missed.lists) > 0 && (missed.distance >= w.request.Depth || w.entered[at]):
			req.Lists = append(req.Lists, missed.lists...)
		default:
			w.entered[at] = true
			req.Seeds = append(req.Seeds, walk.Entry{ID: id, Distance: missed.distance, Dir: at.dir})
		}
	}
	clear(w.misses)
	for _, req := range requests { // requests don't depend on the order of maps
		slices.SortFunc(req.Lists, func(a, b walk.ListRequest) int {
			return cmp.Or(a.ID.Compare(b.ID), cmp.Compare(a.Layer, b.Layer),
				graph.CompareBools(a.IncludeColumns, b.IncludeColumns), graph.CompareBools(a.CoarseOnly, b.CoarseOnly))
		})
		slices.SortFunc(req.Seeds, func(a, b walk.Entry) int {
			return cmp.Or(a.ID.Compare(b.ID), cmp.Compare(a.Dir, b.Dir))
		})
	}
	return requests
}

// isSatisfied reports whether what a walk missed has been fetched since, by another request.
func (w *remoteWalk) isSatisfied(at entryPoint, missed *miss) bool {
	for i := range missed.lists {
		if _, ok := w.findList(at.regionNode, keyOf(&missed.lists[i])); !ok {
			return false
		}
	}
	return len(missed.lists) > 0 || w.baseNode(at.regionNode).resolved && !w.wantsDetails(at.regionNode, at.dir)
}

// rootsByRegion returns the id of the walk's root in each region that has it.
func (w *remoteWalk) rootsByRegion() map[*region]graph.ID {
	if w.request.Root.IsZero() {
		return nil
	}
	roots := map[*region]graph.ID{}
	node := w.nodeOf(w.entry(w.request.Root))
	for _, n := range w.regionNodes(node) {
		roots[n.region] = w.columnNode(n, node).entry.id
	}
	return roots
}

// wantsDetails reports whether the walk wants details of a node that its region has not been asked for.
func (w *remoteWalk) wantsDetails(n *regionNode, dir graph.Direction) bool {
	return w.request.Details && !n.expectsDetails(w.request.Want) && !w.entered[entryPoint{n, dir}]
}

// Resolve implements view.View. Regions that have not reported yet what the name resolves to are asked in the next
// round.
func (w *remoteWalk) Resolve(_ context.Context, id graph.ID) (graph.ID, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.resolvedIDs[id] = true
	node := w.nodeOf(w.entry(id))
	for _, n := range w.regionNodes(node) {
		if _, failed := n.region.gap(); failed || n.resolved {
			continue
		}
		w.misses.add(w.columnNode(n, node), graph.Downstream, w.request.Depth) // no flows are needed
	}
	for _, n := range w.undecided(node) {
		w.misses.add(n, graph.Downstream, w.request.Depth)
	}
	return node.id, nil
}

// RootGaps implements walk.RemoteWalk.
func (w *remoteWalk) RootGaps() (gaps []view.Gap) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for id := range w.resolvedIDs {
		for _, n := range w.regionNodes(w.nodeOf(w.entry(id))) {
			gaps = mergeGaps(gaps, n.region.reportedGaps)
			if gap, failed := n.region.gap(); failed && !n.resolved {
				gaps = mergeGaps(gaps, []view.Gap{gap})
			}
		}
	}
	slices.SortFunc(gaps, func(a, b view.Gap) int {
		return cmp.Or(strings.Compare(a.Region, b.Region), strings.Compare(a.Reason, b.Reason))
	})
	return gaps
}

// Flows implements view.View with the flows that have been fetched.
func (w *remoteWalk) Flows(
	ctx context.Context, frontier []graph.ID, query view.FlowQuery, emit func([]view.Flow) error,
) ([]view.Gap, error) {
	if query.FollowsFields() {
		return w.fieldFlows(ctx, frontier, query, emit)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	handles := w.handles
	e := handles.newExpander(&query)
	gaps := w.commonGaps
	var flows []view.Flow
	for _, id := range frontier {
		e.expand(id)
		gaps = mergeGaps(gaps, e.gaps)
		flows = flows[:0]
		for i := range e.hops {
			hop := &e.hops[i]
			flows = append(flows, view.Flow{
				From: handles.ID(hop.From), To: handles.ID(hop.To), Kinds: hop.Kinds, Coarse: hop.Coarse, ToDeleted: hop.ToDeleted,
				Contribution: handles.Contribution(hop.Contribution), Via: handles.Via(hop.Contribution),
			})
		}
		if len(flows) > 0 {
			if err := emit(flows); err != nil {
				return gaps, err
			}
		}
	}
	return gaps, ctx.Err()
}

// Flows implements view.View. It fetches what has not been sent yet.
func (v *federatedView) Flows(
	ctx context.Context, frontier []graph.ID, query view.FlowQuery, emit func([]view.Flow) error,
) ([]view.Gap, error) {
	query.Level = 0
	v.mu.Lock()
	w := v.newWalk(walk.PartialRequest{}, len(frontier))
	v.mu.Unlock()
	for {
		var batches [][]view.Flow // emit may use the view, which w.Flows locks
		gaps, err := w.Flows(ctx, frontier, query, func(flows []view.Flow) error {
			batches = append(batches, slices.Clone(flows))
			return nil
		})
		if err != nil {
			return nil, err
		}
		if more, err := w.Fetch(ctx); err != nil {
			return nil, err
		} else if more {
			continue
		}
		for _, flows := range batches {
			if err := emit(flows); err != nil {
				return gaps, err
			}
		}
		return gaps, nil
	}
}
