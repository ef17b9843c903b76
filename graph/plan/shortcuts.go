package plan

import (
	"slices"

	"headwater/graph"
)

// Most deltas repeat the run before them, or at least follow it. They are planned with few parts, or none.

// position returns the index of d's run, or len(r.Runs) if it is new. plain is false if d or an existing run is a
// special case: a deletion, streaming, muted, or not part of a run.
func (r *Record) position(d *graph.Delta) (at int, plain bool) {
	if len(r.Runs) == 0 || d.Run == "" || d.State == graph.Deleting || d.Task != graph.Report || d.Content.Streaming {
		return 0, false
	}
	at = len(r.Runs)
	for i := range r.Runs {
		run := &r.Runs[i]
		if run.Streaming || run.Deletes || run.Muted {
			return 0, false
		}
		if run.ID == d.Run {
			at = i
		}
	}
	return at, !r.mayMute(d, at)
}

// repeats reports whether d, whose content has the hash part, changes nothing but the record: its run is the newest,
// and so far reports the same as the run before it, or a part of that. dropRun is the index of the run that prune would
// then drop, or -1. It looks at no parts; where they would be needed to decide, it returns false.
func (r *Record) repeats(d *graph.Delta, part uint64) (drop int, ok bool) {
	n := len(r.Runs)
	at, ok := r.position(d)
	if !ok || r.isRevised(max(d.Time, d.Since)) {
		return 0, false
	}
	before := r.effectiveBefore(at)
	switch {
	case !r.isAlone(d.Run, hashParent(d)), before != nil && !r.isAlone(before.ID, before.Parent):
		return 0, false
	case at < n-1, at == n && d.Time <= r.Runs[n-1].Start:
		return 0, false // it may not be the newest
	case at == n-1:
		run := &r.Runs[at]
		if d.Time < run.Start || run.Failed > 0 || d.State == graph.Failed || d.State == graph.Aborted ||
			len(run.Parts) > 1 || len(run.Parts) == 1 && run.Parts[0].Hash != part {
			return 0, false
		}
		if run.effective() {
			return -1, len(run.Parts) == 1 || part == 0
		}
	}
	switch {
	case before == nil, before.Shape == 0 && r.HasOwnRuns():
		return 0, false
	case d.State == graph.Completed && part == 0:
		ok = len(before.Parts) == 0
	case d.State == graph.Completed:
		ok = len(before.Parts) == 1 && before.Parts[0].Hash == part
	default:
		ok = part == 0 || slices.ContainsFunc(before.Parts, func(p Part) bool { return p.Hash == part })
	}
	if !ok {
		return 0, false
	}
	// The oldest of the newest maxRuns runs is no longer one of them.
	old := n - maxRuns
	if at < n || old < 0 {
		return -1, true
	}
	run := &r.Runs[old]
	began := r.effectiveBefore(old)
	if !r.isAlone(run.ID, run.Parent) || began != nil && !r.isAlone(began.ID, began.Parent) {
		return 0, false
	}
	switch {
	case !run.effective():
		return old, len(run.Parts) == 0
	case began == nil:
		return -1, old+1 == n || r.Runs[old+1].Start > run.Start
	default:
		after := &r.Runs[old+1]
		isLast := !after.effective() || after.ContentHash != run.ContentHash
		return old, !isLast && samePartHashes(began.Parts, run.Parts)
	}
}

// appends reports whether d adds to a run that comes after all effective runs. Planning it then requires only the parts
// that [Record.NewestParts] lists.
func (r *Record) appends(d *graph.Delta) bool {
	n := len(r.Runs)
	at, ok := r.position(d)
	if !ok {
		return false
	}
	before := r.effectiveBefore(at)
	if before == nil || before.Parent != hashParent(d) && !r.isAlone(d.Run, hashParent(d)) {
		return false
	}
	last := &r.Runs[n-1]
	return at == n && d.Time > last.Start || at == n-1 && d.Time >= last.Start && !last.effective()
}

// NewestParts returns the parts of the newest run and of the newest effective ones with their siblings and variants:
// what planning a delta that appends needs.
func (r *Record) NewestParts() []uint64 {
	n := len(r.Runs)
	if n == 0 {
		return nil
	}
	hashes := r.Runs[n-1].hashes(Forever)
	for _, at := range [...]int{n, n - 1} {
		if run := r.effectiveBefore(at); run != nil {
			hashes = append(hashes, run.hashes(Forever)...)
			hashes = append(hashes, slices.Concat(r.siblingParts(run)...)...)
			r.eachCarried(run.Start, func(i int) { hashes = append(hashes, r.Runs[i].hashes(Forever)...) })
		}
	}
	slices.Sort(hashes)
	return slices.Compact(hashes)
}

// onlyGains reports whether the record keeps all its versions when d is added: d's run does not count yet, and cannot
// mute or hide another.
func (r *Record) onlyGains(d *graph.Delta) bool {
	if d.Task != graph.Report || d.Run == "" || d.State == graph.Deleting {
		return false
	}
	counts := false
	for i := range r.Runs {
		run := &r.Runs[i]
		if run.ready() && (run.ID == d.Run || run.Scope == ScopeSilent || run.Start == d.Time) {
			return false
		}
		counts = counts || run.effective()
	}
	return counts
}
