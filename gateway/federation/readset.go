package federation

import (
	"context"
	"encoding/binary"
	"slices"

	"headwater/gateway/border"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// A readTracker notes in a view.ReadSet what is read of a view, so that an answer can be cached for as long as
// StillValid holds: the first 8 bytes of each id that was sent or asked for, the revision of each region, and the
// position of the border index.
type readTracker struct {
	*view.ReadSet
	seen map[uint64]bool
}

// A readSource identifies what the positions and revisions of a ReadSet belong to.
type readSource struct {
	index   border.Identity
	changes []ChangeTracker // of each region
}

// borderIndexRead is the name, in ReadSet.Regions, under which the position of the border index is noted. No region is
// called so.
const borderIndexRead = ""

func (t *readTracker) add(ids ...graph.ID) {
	for i := range ids {
		prefix := binary.BigEndian.Uint64(ids[i][:])
		if !t.seen[prefix] {
			t.seen[prefix] = true
			t.Nodes = append(t.Nodes, prefix)
		}
	}
}

// addWalk adds all IDs in a partial walk.
func (t *readTracker) addWalk(requested []graph.ID, partial *walk.PartialWalk) {
	t.Incomplete = t.Incomplete || partial.TimedOut
	t.add(requested...)
	t.add(partial.IDs...)
	t.add(partial.Resolved...)
	for i := range partial.Keys {
		t.add(partial.Keys[i].Subject)
	}
	for i := range partial.Nodes {
		t.add(partial.Nodes[i].ID)
	}
}

// Track implements view.TrackingView. It has to be called before anything is read; otherwise, and where a part of the
// graph can't be tracked, t is marked as untracked.
func (v *federatedView) Track(t *view.ReadSet) view.View {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.received || len(v.commonGaps) > 0 || !v.at.AsOf.IsZero() {
		t.Incomplete = true
		return v
	}
	source := &readSource{index: v.index.Identity()}
	for _, r := range v.regions {
		source.changes = append(source.changes, r.Changes)
	}
	t.Source = source
	v.reads = &readTracker{t, map[uint64]bool{}}
	t.Regions = append(t.Regions, view.RegionRead{Name: borderIndexRead, Revision: v.indexPosition})
	return v
}

// markUntracked notes that something is read whose changes the regions' streams don't report.
func (v *federatedView) markUntracked() {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.reads != nil {
		v.reads.Incomplete = true
	}
}

// observer returns the observer for a read that needs one, or nil. Without one, the read is untracked.
func (v *federatedView) observer() view.ReadObserver {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.reads == nil {
		return nil
	}
	v.reads.Incomplete = v.reads.Incomplete || v.reads.Observer == nil
	return v.reads.Observer
}

// hasGaps reports whether a region is known to be missing or incomplete.
func (v *federatedView) hasGaps() bool {
	isGap := func(r *region) bool { return r.failure != "" || len(r.reportedGaps) > 0 }
	return len(v.commonGaps) > 0 || slices.ContainsFunc(v.regions, isGap)
}

// Pin fixes the state of all regions, so that Marks is final and StillValid knows of all changes up to there.
func (v *federatedView) Pin(ctx context.Context) error { return v.pin(ctx, v.regions) }

func (v *federatedView) pin(ctx context.Context, regions []*region) error {
	open := func(ctx context.Context, _ *region, opened walk.PartialWalker) error {
		_, err := opened.Nodes(ctx, nil, 0, func(view.Node) error { return nil })
		return err
	}
	_, err := v.askRegions(ctx, regionDeadline(ctx), regions, open)
	return err
}

// trackRegion notes which state of a region is read.
func (v *federatedView) trackRegion(r *region) {
	if v.reads == nil {
		return
	}
	for _, read := range v.reads.Regions {
		if read.Name == r.Name {
			return
		}
	}
	if r.Changes == nil {
		v.reads.Incomplete = true
		return
	}
	read := view.RegionRead{Name: r.Name, Generation: r.generation, Revision: r.view.Marks()[r.Name].Revision}
	v.reads.Regions = append(v.reads.Regions, read)
}

// StillValid implements view.TrackingView. An answer is still valid if no region is missing, the catalog names nodes
// as before, and none of the nodes that were read has changed in a region or got another name in the border index.
func (v *federatedView) StillValid(t *view.ReadSet) bool {
	v.mu.Lock()
	hasGaps := v.hasGaps()
	v.mu.Unlock()
	source, ok := t.Source.(*readSource)
	if !ok || hasGaps || source.index != v.index.Identity() ||
		!slices.EqualFunc(source.changes, v.regions, func(c ChangeTracker, r *region) bool { return c == r.Changes }) {
		return false
	}
	for _, read := range t.Regions {
		if read.Name == borderIndexRead {
			if !v.index.UnchangedSince(read.Revision, t.Nodes) {
				return false
			}
			continue
		}
		r := v.knownRegion(read.Name)
		if r == nil || r.Changes == nil || !r.Changes.UnchangedSince(read.Generation, read.Revision, t.Nodes) {
			return false
		}
	}
	return true
}
