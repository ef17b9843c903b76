package plan

import (
	"cmp"
	"encoding/binary"
	"hash/crc64"
	"slices"

	"headwater/graph"
	"headwater/internal/jobs/variation"
)

// The content of a contribution with variants is a sum: that of its latest run, and for each span of its
// graph.Variation that of the latest run with the span's shape. The region concludes the spans (package
// region/internal/variants); this file only applies them. A run that repeats a variant leaves the sum as it is, and so
// begins no segment.

// Variants returns those that the job has now, if it has several.
func (r *Record) Variants() []graph.Variant {
	if r.Variation == nil {
		return nil
	}
	return r.Variation.Variants
}

// spans returns those of the record's variation.
func (r *Record) spans() []graph.VariantSpan {
	if r.Variation == nil {
		return nil
	}
	return r.Variation.Spans
}

// hasSpans reports whether the record or its archive has any.
func (r *Record) hasSpans() bool { return len(r.spans()) > 0 || r.Archived.HasSpans }

// variationAfter returns the variation that a task graph.SetVariants leaves.
func (r *Record) variationAfter(d *graph.Delta) *graph.Variation {
	if d.KeepSpans == 0 {
		return d.Variation
	}
	kept, _ := variation.Split(r.Variation, d.KeepSpans)
	return variation.Join(kept, d.Variation)
}

// term returns what a content, without some of its stores, adds to the hash of a sum.
func term(content uint64, without graph.Stores) uint64 {
	for i, ids := range [...][]graph.ID{without.Reads, without.Writes} {
		for _, id := range ids {
			content = crc64.Update(content+uint64(i), shapeTable, id[:])
		}
	}
	return content
}

// A runningSum has the hash of the variants that count at a time, as that time advances.
type runningSum struct {
	spans map[uint64]*graph.VariantSpan
	// contents has the content hash of the latest run of each shape, and terms what each shape adds to hash.
	contents, terms map[uint64]uint64
	hash            uint64
}

// update follows a change of the span or the content of a shape.
func (s *runningSum) update(shape uint64) {
	var next uint64
	if span := s.spans[shape]; span != nil && s.contents[shape] != 0 {
		next = term(s.contents[shape], span.Without)
	}
	s.hash ^= s.terms[shape] ^ next
	s.terms[shape] = next
}

// A spanEdge is the time at which the span of a shape begins, or ends if span is nil.
type spanEdge struct {
	at    int64
	shape uint64
	span  *graph.VariantSpan
}

func (r *Record) spanEdges() (edges []spanEdge) {
	for i := range r.spans() {
		s := &r.Variation.Spans[i]
		if r.IsHead() && s.To <= r.Archived.Cut {
			continue
		}
		edges = append(edges, spanEdge{s.From, s.Shape, s}, spanEdge{s.To, s.Shape, nil})
	}
	slices.SortStableFunc(edges, func(a, b spanEdge) int { return cmp.Compare(a.at, b.at) })
	return append(edges, spanEdge{at: Forever})
}

// withVariants turns the segments of the runs alone into those of the sums.
func (r *Record) withVariants(alone []Segment) (segs []Segment) {
	if !r.hasSpans() {
		return alone
	}
	total := runningSum{
		spans: map[uint64]*graph.VariantSpan{}, contents: map[uint64]uint64{}, terms: map[uint64]uint64{},
	}
	edges, next, siblings := r.spanEdges(), 0, map[uint64]sum{}
	var own []uint64
	segs = make([]Segment, 0, len(alone)+len(edges))
	for _, s := range alone {
		for ; next <= s.newest; next++ {
			if run := &r.Runs[next]; run.Shape != 0 && run.effective() {
				total.contents[run.Shape] = run.ContentHash
				total.update(run.Shape)
				if run.addsUp() {
					together := siblings[run.Parent]
					together.add(next, run.ContentHash)
					siblings[run.Parent] = together
				}
			}
		}
		newest := &r.Runs[s.newest]
		if newest.Shape == 0 || s.Provisional {
			segs = append(segs, s)
			continue
		}

		// The segment's own runs count whole, whatever the spans of their shapes say.
		own = append(own[:0], newest.Shape)
		for _, i := range siblings[newest.Parent].runs {
			own = append(own, r.Runs[i].Shape)
		}
		own = sortUnique(own, cmp.Compare[uint64])

		// Split it where spans begin or end, and join each piece to the one before if their sums are equal.
		for from := s.From; from < s.To; from = edges[0].at {
			for ; edges[0].at <= from; edges = edges[1:] {
				total.spans[edges[0].shape] = edges[0].span
				total.update(edges[0].shape)
			}
			piece := s
			piece.From, piece.To, piece.varies = from, min(s.To, edges[0].at), true
			piece.contentHash ^= total.hash
			for _, shape := range own {
				piece.contentHash ^= total.terms[shape]
			}
			if last := Current(segs); last != nil && last.varies && last.contentHash == piece.contentHash {
				last.To, last.newest, last.newestParts = piece.To, piece.newest, piece.newestParts
			} else {
				segs = append(segs, piece)
			}
		}
	}
	return segs
}

// A member is a run whose content is in a sum.
type member struct {
	run     *Run
	without graph.Stores
	// appeared is the index of the first run with its content.
	appeared int
}

// members returns the runs that add up in a segment that varies. They are in the order in which their contents first
// appeared, so the newest schema of a table wins, and a variant that returns changes nothing.
func (c *Contribution) members(s *Segment) (members []member) {
	r, index := &c.Record, c.runIndex()
	members = make([]member, 0, len(r.Variants())+1)
	add := func(i int, without graph.Stores) {
		members = append(members, member{&r.Runs[i], without, index.appeared[r.Runs[i].ContentHash]})
	}
	own := r.siblings(s.newest)
	if len(own) == 0 {
		own = []int{s.newest}
	}
	for _, i := range own {
		add(i, graph.Stores{})
	}
	for i := range r.spans() {
		span := &r.Variation.Spans[i]
		isOwn := func(i int) bool { return r.Runs[i].Shape == span.Shape }
		if s.To <= span.From || span.To < s.To || slices.ContainsFunc(own, isOwn) {
			continue
		}
		runs := index.ofShape[span.Shape]
		if n, _ := slices.BinarySearch(runs, s.newest+1); n > 0 {
			add(runs[n-1], span.Without)
		}
	}
	slices.SortFunc(members, func(a, b member) int { return cmp.Compare(a.appeared, b.appeared) })
	return members
}

// A runIndex has the indexes of the effective runs of a record: the first of each content, and all of each shape.
type runIndex struct {
	appeared map[uint64]int
	ofShape  map[uint64][]int
}

// runIndex returns that of the record, whose segments must have been computed.
func (c *Contribution) runIndex() *runIndex {
	if c.history.index != nil {
		return c.history.index
	}
	shapes := len(c.Record.Variants())
	x := &runIndex{appeared: make(map[uint64]int, shapes), ofShape: make(map[uint64][]int, shapes)}
	for i := range c.Record.Runs {
		if run := &c.Record.Runs[i]; run.effective() {
			if _, known := x.appeared[run.ContentHash]; !known {
				x.appeared[run.ContentHash] = i
			}
			x.ofShape[run.Shape] = append(x.ofShape[run.Shape], i)
		}
	}
	c.history.index = x
	return x
}

// A cachedSum is the content that some members add up to.
type cachedSum struct {
	key     string
	content *graph.Content
}

// sumKey identifies the sum of some members.
func sumKey(members []member) string {
	key := []byte("variants/")
	for _, m := range members {
		key = binary.BigEndian.AppendUint64(key, term(m.run.ContentHash, m.without))
	}
	return string(key)
}

// currentSumKey returns the key of the sum in the last of some segments, or "" if that does not vary.
func (c *Contribution) currentSumKey(segs []Segment) string {
	if s := Current(segs); s != nil && s.varies {
		return sumKey(c.members(s))
	}
	return ""
}

// sumOfVariants is Contribution.content for a segment that varies.
func (c *Contribution) sumOfVariants(s *Segment) (*graph.Content, error) {
	members := c.members(s)
	if len(members) == 1 {
		return c.fold(members[0].run.hashes(Forever))
	}
	key := sumKey(members)
	for _, cached := range c.sums {
		if cached.key == key {
			return cached.content, nil
		}
	}
	var contents []*graph.Content
	texts := map[*Run]*graph.Content{}
	for _, m := range members {
		content, err := c.fold(m.run.hashes(Forever))
		if err != nil {
			return nil, err
		}
		contents, texts[m.run] = append(contents, content.Without(m.without)), &graph.Content{SQL: content.SQL}
	}
	whole := graph.Sum(withoutBlur(contents)...)

	// The statements keep their order although each run has other dates in them.
	slices.SortStableFunc(members, func(a, b member) int { return cmp.Compare(a.run.Shape, b.run.Shape) })
	for i, m := range members {
		contents[i] = texts[m.run]
	}
	whole.SQL = graph.Sum(contents...).SQL

	c.sums = [...]cachedSum{{key, whole}, c.sums[0]}
	return whole, nil
}

// withoutBlur returns the contents of some runs. In one that names only tables, an output loses the inputs for which
// another run has its exact lineage.
func withoutBlur(contents []*graph.Content) []*graph.Content {
	explained := map[graph.Name][]graph.Dataset{}
	for _, c := range contents {
		for i := range c.Writes {
			if w := &c.Writes[i]; w.Lineage != nil && (w.Lineage.BySQL || len(w.Lineage.Columns) > 0) {
				explained[w.Name] = append(explained[w.Name], c.Reads...)
			}
		}
	}
	contents = slices.Clone(contents)
	for n, c := range contents {
		for i := range c.Writes {
			known := explained[c.Writes[i].Name]
			if len(known) == 0 || c.Writes[i].Lineage != nil || c.SQL != "" {
				continue
			}
			lineage := c.InputsOf(&c.Writes[i])
			lineage.Inputs = slices.DeleteFunc(lineage.Inputs, func(s graph.Source) bool {
				return slices.ContainsFunc(known, func(d graph.Dataset) bool { return d.Name == s.Name })
			})
			if contents[n] == c {
				contents[n] = new(*c)
				contents[n].Writes = slices.Clone(c.Writes)
			}
			contents[n].Writes[i].Lineage = lineage
		}
	}
	return contents
}

// addVariants sets the runs of the period of a segment that varies.
func (c *Contribution) addVariants(p *Period, s *Segment) error {
	began := &c.Record.Runs[s.run]
	members := c.members(s)
	p.Runs, p.Without = make([]*graph.Content, 0, len(members)), make([]graph.Stores, 0, len(members))
	for i, m := range members {
		content, err := c.fold(m.run.hashes(Forever))
		if err != nil {
			return err
		}
		p.Runs, p.Without = append(p.Runs, content), append(p.Without, m.without)
		if m.run.ContentHash == began.ContentHash {
			p.Newest = i
		}
	}
	p.NoRun = began.Start != s.From
	return nil
}

// eachCarried calls f with the latest run, up to a time, of each shape that has a span after that time.
func (r *Record) eachCarried(at int64, f func(i int)) {
	if !r.hasSpans() || len(r.Runs) == 0 || at < r.Runs[0].Start {
		return
	}
	wanted := map[uint64]bool{}
	for _, span := range r.spans() {
		if span.To > at {
			wanted[span.Shape] = true
		}
	}
	for i := len(r.Runs) - 1; i >= 0 && len(wanted) > 0; i-- {
		if run := &r.Runs[i]; run.Start <= at && run.effective() && wanted[run.Shape] {
			delete(wanted, run.Shape)
			f(i)
		}
	}
}

// expireVariants drops the spans that have ended by a time.
func (r *Record) expireVariants(horizon int64) {
	if r.Variation == nil || horizon <= r.Variation.Horizon {
		return
	}
	v := *r.Variation
	v.Horizon, v.Remembered = horizon, v.Rhythms
	v.Spans = slices.DeleteFunc(slices.Clone(v.Spans), func(s graph.VariantSpan) bool { return s.To <= horizon })
	r.Variation = &v
}
