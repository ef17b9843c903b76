package plan

import (
	"slices"
	"sort"
)

// The record of a job whose runs all differ has thousands of them. It is therefore cut in two: the older runs go to an
// archive (archive.go), and most deltas are planned with the rest, which is called the head. These invariants hold:
//
//  1. The whole record has the archived runs, followed by the runs of the head from the cut on.
//  2. Before the cut, the head has copies of the few archived runs that the present depends on.
//  3. For any time after Archived.Until, the head shows the same as the whole record, and since the same time.
//  4. Planning with the head changes no run up to the cut. A delta that might is planned with the whole record.
//  5. The spans of variants that have ended by the cut are archived too.

// Archived describes the runs that the head of a record lacks. It is zero for a whole record.
type Archived struct {
	// Pages is the number of rows that hold these runs.
	Pages int
	// Cut is the start of the first run that is not archived. Until is the latest Start or Since up to that run.
	Cut, Until int64
	// From is when the segment at the cut began, and Began is the start of the run that began it.
	From, Began int64
	// HasSpans is set if the archive has spans of variants.
	HasSpans bool
}

const (
	// headRuns is the least number of runs after a cut. It leaves room for events that are somewhat late.
	headRuns = maxRuns + 8
	// cutRuns is the least number of runs that are archived at a time.
	cutRuns = 16
)

// IsHead reports whether the record lacks runs that have been archived.
func (r *Record) IsHead() bool { return r.Archived.Pages > 0 }

// isFixed reports whether a run of a head must stay as it is.
func (r *Record) isFixed(run *Run) bool { return r.IsHead() && run.Start <= r.Archived.Cut }

// firstFrom returns the index of the first run that starts at a time or later.
func (r *Record) firstFrom(at int64) int {
	return sort.Search(len(r.Runs), func(i int) bool { return r.Runs[i].Start >= at })
}

// copies returns how many of the first runs are copies of archived ones.
func (r *Record) copies() int {
	if !r.IsHead() {
		return 0
	}
	return r.firstFrom(r.Archived.Cut)
}

// fromCut drops the segments that a head cannot know, and gives the first of the others its true beginning.
func (r *Record) fromCut(segs []Segment) []Segment {
	if !r.IsHead() {
		return segs
	}
	for segs[0].To <= r.Archived.Cut {
		segs = segs[1:]
	}
	segs[0].From, segs[0].run = r.Archived.From, r.firstFrom(r.Archived.Began+1)-1
	return segs
}

// nextCut returns the index of the newest run at which the record can be cut, or 0 if that would gain too little.
func (r *Record) nextCut() int {
	first, last := r.copies()+cutRuns, len(r.Runs)-headRuns
	if last >= first && r.hasSpans() {
		last = r.firstFrom(r.firstDayToThin(last).Start()) - 1
	}
	if last < first {
		return 0
	}

	// Siblings stay together. eldest is the index of the oldest sibling of any run from i on.
	firstOfParent, eldest := map[uint64]int{}, len(r.Runs)
	for i := len(r.Runs) - 1; i >= 0; i-- {
		if parent := r.Runs[i].Parent; parent != 0 {
			firstOfParent[parent] = i
		}
	}
	for i := len(r.Runs) - 1; i >= first; i-- {
		if sibling, ok := firstOfParent[r.Runs[i].Parent]; ok {
			eldest = min(eldest, sibling)
		}
		if i <= last && eldest >= i && r.changesAt(i) {
			return i
		}
	}
	return 0
}

// changesAt reports whether the run at an index plainly replaces the content of the one before it.
func (r *Record) changesAt(i int) bool {
	before, run, after := &r.Runs[i-1], &r.Runs[i], &r.Runs[i+1]
	isPlain := func(run *Run) bool { return run.effective() && !run.Streaming && run.ContentHash != 0 }
	if !isPlain(before) || !isPlain(run) {
		return false
	}
	return before.ContentHash != run.ContentHash && before.Start < run.Start && run.Start < after.Start
}

// headAt returns the head that a cut at an index leaves, given the record's segments and the number of pages.
func (r *Record) headAt(cut int, segs []Segment, pages int) Record {
	head, start := *r, r.Runs[cut].Start
	s := SegmentAt(segs, start)
	head.Archived = Archived{
		Pages: pages, Cut: start, Until: max(start, r.Archived.Until), From: s.From, Began: r.Runs[s.run].Start,
	}
	for i := range r.Runs[:cut+1] {
		head.Archived.Until = max(head.Archived.Until, r.Runs[i].Since)
	}

	// The head must still show when the job was first seen, whether it was retired, and whether its runs vary.
	kept := make([]bool, len(r.Runs))
	for i := range kept {
		kept[i] = i >= cut-1 || r.Runs[i].Retires()
	}
	one, other := r.differingRuns()
	kept[0], kept[s.run], kept[one], kept[other] = true, true, true, true

	// A sum needs the latest run of each variant, and orders their contents by first appearance.
	if r.hasSpans() {
		r.eachCarried(start, func(i int) { kept[i] = true })
		contents := map[uint64]bool{}
		for i := range r.Runs {
			if kept[i] {
				contents[r.Runs[i].ContentHash] = true
			}
		}
		for i := range r.Runs[:cut] {
			if run := &r.Runs[i]; run.effective() && contents[run.ContentHash] {
				kept[i], contents[run.ContentHash] = true, false
			}
		}
	}

	head.Runs = nil
	for i := range r.Runs {
		if kept[i] {
			head.Runs = append(head.Runs, r.Runs[i])
		}
	}
	head.Runs = slices.Clip(head.Runs)
	return head
}
