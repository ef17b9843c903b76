package plan

import (
	"slices"
	"sort"

	"headwater/graph"
)

// A Segment is a period during which a contribution reported the same content.
type Segment struct {
	// The period is [From, To).
	From, To int64
	// Parts fold to the content, in this order.
	Parts []uint64
	// newestParts are the parts of the last run that reported the content, and newest its index. contentHash is that of
	// its run and its siblings, unless partial is set: then Parts are only some of a run's parts.
	newestParts []uint64
	newest      int
	contentHash uint64
	partial     bool
	// Provisional is set if no run has completed yet: this is the content of the newest run.
	Provisional bool
	// Deletes is set if the subject is deleted.
	Deletes bool
	// varies is set if earlier runs may count as variants. contentHash then includes theirs.
	varies bool
	// run is the index of the run that began the segment.
	run int
}

// cachedSegments are the segments of some runs and variants. A record replaces these rather than modifying them, so
// their identity shows whether the segments are still valid.
type cachedSegments struct {
	runs      []Run
	variation *graph.Variation
	segments  []Segment
	// revised is the latest Run.Since.
	revised int64
	// index is built when the members of a sum are first needed.
	index *runIndex
}

func (c *cachedSegments) areOf(r *Record) bool {
	return len(r.Runs) > 0 && len(c.runs) == len(r.Runs) && &c.runs[0] == &r.Runs[0] && c.variation == r.Variation
}

// Segments returns the history of the runs, without variants. Runs are ordered by (Start, ID), and each content is valid until a
// run with another content begins. Segments calls same to compare the contents of two lists of parts if hashes do not
// decide it.
func (r *Record) Segments(same func(a, b []uint64) bool) []Segment {
	effective, contents := make([]int, 0, len(r.Runs)), 0
	parts := 0
	for i := range r.Runs {
		if r.Runs[i].effective() {
			parts += len(r.Runs[i].Parts)
			if i == 0 || r.Runs[i].ContentHash != r.Runs[i-1].ContentHash {
				contents++
			}
			effective = append(effective, i)
		}
	}
	if len(effective) == 0 {
		return r.provisional()
	}
	segs := make([]Segment, 0, contents)
	hashes := make([]uint64, 0, parts) // the parts of all runs share it
	add := func(s Segment) {
		if n := len(segs); n > 0 {
			last := &segs[n-1]
			equal := last.contentHash == s.contentHash
			if last.partial || s.partial {
				equal = same(last.Parts, s.Parts)
			}
			if last.Deletes == s.Deletes && equal {
				last.newestParts, last.newest = s.Parts, s.run
				return
			}
			last.To = s.From
		}
		s.newestParts, s.newest = s.Parts, s.run
		segs = append(segs, s)
	}
	sums := map[uint64]*sum{}
	for n, i := range effective {
		run := &r.Runs[i]
		until := int64(Forever)
		if n+1 < len(effective) {
			until = r.Runs[effective[n+1]].Start
		}
		if !run.Streaming || len(run.Parts) == 0 {
			hash := run.ContentHash
			if run.addsUp() {
				if sums[run.Parent] == nil {
					sums[run.Parent] = new(sum)
				}
				hash = sums[run.Parent].add(i, hash)
			}
			first := len(hashes)
			for _, p := range run.Parts {
				hashes = append(hashes, p.Hash)
			}
			add(Segment{From: run.Start, To: Forever, Parts: slices.Clip(hashes[first:]), contentHash: hash, Deletes: run.Deletes, run: i})
			continue
		}
		var firsts []int64
		for _, p := range run.Parts {
			firsts = append(firsts, p.First)
		}
		slices.Sort(firsts)
		for _, at := range slices.Compact(firsts) {
			if at < until || at == run.Start {
				add(Segment{From: at, To: Forever, Parts: run.hashes(at), partial: true, run: i})
			}
		}
	}
	// Of versions that began in the same nanosecond, the last one remains.
	return slices.DeleteFunc(segs, func(s Segment) bool { return s.From >= s.To })
}

// provisional returns a segment with the content of the newest open run that reported any.
func (r *Record) provisional() []Segment {
	for i := len(r.Runs) - 1; i >= 0; i-- {
		if run := &r.Runs[i]; run.Failed == 0 && len(run.Parts) > 0 {
			hashes := run.hashes(Forever)
			return []Segment{{From: run.Start, To: Forever, Parts: hashes, newestParts: hashes, newest: i, Provisional: true, run: i}}
		}
	}
	return nil
}

// Current returns the segment that is valid now, or nil.
func Current(segs []Segment) *Segment {
	if len(segs) == 0 {
		return nil
	}
	return &segs[len(segs)-1]
}

// SegmentAt returns the segment that is valid at a time, or nil.
func SegmentAt(segs []Segment, at int64) *Segment {
	i := sort.Search(len(segs), func(i int) bool { return at < segs[i].To })
	if i < len(segs) && segs[i].From <= at {
		return &segs[i]
	}
	return nil
}
