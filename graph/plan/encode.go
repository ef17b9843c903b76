package plan

import (
	"slices"

	"headwater/graph"
	"headwater/graph/codec"
	"headwater/internal/jobs/calendar"
)

// AppendRecord appends the binary form of r to dst.
func AppendRecord(dst []byte, r *Record) []byte { return graph.Encode(dst, r, codeRecord) }

// DecodeRecord decodes a record.
func DecodeRecord(b []byte) (Record, error) { return graph.Decode(b, "record", codeRecord) }

// AppendDeletions appends the binary form of l to dst.
func AppendDeletions(dst []byte, l Deletions) []byte { return graph.Encode(dst, &l, codeDeletions) }

// DecodeDeletions decodes the deletions of a data store.
func DecodeDeletions(b []byte) (Deletions, error) { return graph.Decode(b, "deletions", codeDeletions) }

func codeDeletions(c *codec.Coder, l *Deletions) {
	codec.List(c, (*[]Deletion)(l), 1, func(c *codec.Coder, p *Deletion) {
		c.Int64(&p.Dropped)
		c.Int64(&p.Revived)
		graph.CodeName(c, &p.RenamedTo)
	})
}

// Every run of every task rewrites its record with all the runs that are kept, so records are encoded densely: times as
// the distance from the run's start or end, run ids that are UUIDs in 16 bytes, and nothing that repeats the run
// before. These flags, the first byte of a run, say which of that applies.
const (
	runStreaming = 1 << iota
	runDeletes
	runCompleted
	runFailed
	runIsUUID
	runSameParts  // its parts have the hashes of those of the run before
	runSaidBefore // its content hash is that of the run before
	runSaidPart   // its content hash is that of its first part
	runHasParent
	runIsSilent
	runHasLineage
	runIsMuted
	runHasSince
	runHasOtherShape // than the run before
)

func codeRecord(c *codec.Coder, r *Record) {
	graph.CodeName(c, &r.Subject)
	c.String(&r.Origin)
	codeRuns(c, &r.Runs)

	// A record ends after the last of these sections that is not empty.
	continues := func(section int) bool { return r.sections() >= section || c.Decoding() && len(c.Buffer()) > 0 }
	coded := 0
	if continues(1) {
		graph.CodeBindings(c, &r.Bindings)
		coded++
	}
	if continues(2) {
		graph.CodeRemovals(c, &r.Removals)
		coded++
	}
	if continues(3) {
		calendar.Code(c, &r.Days)
		graph.CodeVariation(c, &r.Variation)
		codec.Small(c, &r.Activity)
		c.Int64(&r.InactiveSince)
		graph.CodeExplanations(c, &r.Explanations)
		coded++
	}
	if continues(4) {
		a := &r.Archived
		c.Int(&a.Pages)
		c.Int64(&a.Cut)
		c.Near(&a.Until, a.Cut)
		c.Near(&a.From, a.Cut)
		c.Near(&a.Began, a.From)
		coded++
	}
	if continues(5) {
		c.Bool(&r.Archived.HasSpans)
		coded++
	}
	if continues(6) {
		codec.List(c, &r.Pauses, 3, func(c *codec.Coder, p *Pause) {
			codec.Small(c, &p.Activity)
			c.Int64(&p.From)
			c.Near(&p.To, p.From)
		})
		coded++
	}
	if coded != r.sections() {
		c.Fail()
	}
}

// sections returns how many of the optional sections the binary form of the record has.
func (r *Record) sections() int {
	switch {
	case len(r.Pauses) > 0:
		return 6
	case r.IsHead() && r.Archived.HasSpans:
		return 5
	case r.IsHead():
		return 4
	case !r.Days.IsZero() || r.Variation != nil || r.Activity != graph.Active || len(r.Explanations) > 0:
		return 3
	case len(r.Removals) > 0:
		return 2
	}
	return min(len(r.Bindings), 1)
}

func codeRun(c *codec.Coder, r, before *Run) {
	var flags uint16
	var id [16]byte
	for _, f := range [...]struct {
		bit uint16
		is  bool
	}{{runStreaming, r.Streaming}, {runDeletes, r.Deletes}, {runCompleted, r.Complete != 0}, {runFailed, r.Failed != 0 || r.FailState != 0},
		{runIsUUID, codec.ParseUUID(&id, r.ID)}, {runSameParts, len(r.Parts) > 0 && samePartHashes(r.Parts, before.Parts)},
		{runSaidBefore, r.ContentHash == before.ContentHash}, {runSaidPart, len(r.Parts) > 0 && r.ContentHash == r.Parts[0].Hash},
		{runHasParent, r.Parent != 0}, {runIsSilent, r.Scope == ScopeSilent}, {runHasLineage, r.Scope == ScopeLineage},
		{runIsMuted, r.Muted}, {runHasSince, r.Since != 0}, {runHasOtherShape, r.Shape != before.Shape}} {
		if f.is {
			flags |= f.bit
		}
	}
	if codec.Small(c, &flags); c.Decoding() {
		r.Streaming, r.Deletes, r.Muted = flags&runStreaming != 0, flags&runDeletes != 0, flags&runIsMuted != 0
		if flags&runIsSilent != 0 {
			r.Scope = ScopeSilent
		} else if flags&runHasLineage != 0 {
			r.Scope = ScopeLineage
		}
	}
	if flags&runIsUUID != 0 {
		c.UUID(&r.ID)
	} else {
		c.String(&r.ID)
	}
	if flags&runHasParent != 0 {
		c.Uint(&r.Parent)
	}
	if flags&runHasOtherShape != 0 {
		c.Uint(&r.Shape)
	} else if c.Decoding() {
		r.Shape = before.Shape
	}
	c.Fixed(&r.Start) // not relative to anything, so that a record does not grow as it ages
	c.Near(&r.End, r.Start)
	if flags&runHasSince != 0 {
		c.Near(&r.Since, r.Start)
	}
	if flags&runCompleted != 0 {
		c.Near(&r.Complete, r.End)
	}
	if flags&runFailed != 0 {
		c.Near(&r.Failed, r.End)
		codec.Small(c, &r.FailState)
	}
	if flags&runSameParts == 0 {
		codec.List(c, &r.Parts, 1, func(c *codec.Coder, p *Part) { c.Uint(&p.Hash) })
	} else if c.Decoding() {
		r.Parts = slices.Clone(before.Parts)
	}
	for i := range r.Parts {
		p := &r.Parts[i]
		c.Near(&p.First, r.End)
		c.Near(&p.Last, p.First)
	}
	switch {
	case flags&(runSaidBefore|runSaidPart) == 0:
		c.Uint(&r.ContentHash)
	case c.Decoding() && flags&runSaidBefore != 0:
		r.ContentHash = before.ContentHash
	case c.Decoding() && len(r.Parts) > 0:
		r.ContentHash = r.Parts[0].Hash
	}
}

func samePartHashes(a, b []Part) bool {
	return slices.EqualFunc(a, b, func(x, y Part) bool { return x.Hash == y.Hash })
}
