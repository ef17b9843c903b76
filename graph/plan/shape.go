package plan

import (
	"hash/crc64"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/internal/identity/dated"
)

// HasOwnRuns reports whether the runs of the record are those of a job. What the region derives from them only borrows
// their IDs, and traces have a retention of their own.
func (r *Record) HasOwnRuns() bool {
	_, isDerived := graph.SourceOrigin(r.Origin)
	system := graph.System(r.Origin)
	return r.Subject.Kind == graph.ProcessKind && !isDerived && system != "trace" && system != "probe" &&
		!strings.Contains(r.Origin, "/renamed/")
}

// hasShape reports whether a run of the record may be one of a variant.
func (r *Record) hasShape(run *Run) bool {
	return run.ID != "" && !run.Deletes && !run.Streaming && run.ready() && r.HasOwnRuns()
}

// MayVary reports whether the runs of the record may have several shapes, or have had.
func (r *Record) MayVary() bool {
	if r.Variation != nil {
		return true
	}
	_, other := r.differingRuns()
	return other > 0 && r.HasOwnRuns()
}

// differingRuns returns the indexes of the first run that counts, and of the first that may have another shape, or 0.
func (r *Record) differingRuns() (one, other int) {
	var first *Run
	for i := range r.Runs {
		run := &r.Runs[i]
		switch {
		case run.ID == "" || run.Deletes || !run.effective():
		case first == nil:
			first, one = run, i
		case run.ContentHash != first.ContentHash && (run.Shape != first.Shape || run.Shape == 0):
			return one, i
		}
	}
	return one, 0
}

// keepsVariants returns Refresh.SameVariants for a delta that has turned one record into the next.
func keepsVariants(old, next *Record, d *graph.Delta) bool {
	v := next.Variation
	if !old.appends(d) || v != nil && old.Days != next.Days {
		return false
	}
	n := len(next.Runs) - 1
	run, before := &next.Runs[n], next.effectiveBefore(n)
	if !run.effective() {
		return true
	}

	// A run like the last one only matters while something waits for its end.
	if before == nil || run.Shape == 0 || run.Shape != before.Shape {
		return false
	}
	isOpen := func(s graph.VariantSpan) bool { return s.To > before.Start }
	if v != nil && (v.Cut || len(v.Lapsed) > 0 || slices.ContainsFunc(v.Spans, isOpen)) {
		return false
	}
	return next.isAlone(run.ID, run.Parent) && next.isAlone(before.ID, before.Parent)
}

// keepsRuns returns Refresh.KeepsRuns for two states of a record.
func keepsRuns(old, next []Run) bool {
	for i := range old {
		if !old[i].effective() {
			continue
		}
		for len(next) > 0 && !next[0].effective() {
			next = next[1:]
		}
		if len(next) == 0 || !sameRuns(old[i:i+1], next[:1]) {
			return false
		}
		next = next[1:]
	}
	return true
}

// Shapes returns the runs that count, and the newest content of each of their shapes. A run without a shape replaces
// all before it: it is a definition, a stream, or a deletion of the job or its lineage.
// All parts must have been loaded.
func (c *Contribution) Shapes() (runs []Run, contents map[uint64]*graph.Content, err error) {
	return c.ShapesAfter(nil)
}

// ShapesAfter is Shapes for the runs that follow one, or for all if that is nil.
func (c *Contribution) ShapesAfter(last *Run) (runs []Run, contents map[uint64]*graph.Content, err error) {
	runs, err = c.runsWithShapes()
	runs = slices.DeleteFunc(runs, func(run Run) bool {
		return !run.effective() || run.Retires() || last != nil && compareRuns(run, *last) <= 0
	})
	contents = map[uint64]*graph.Content{}
	for _, run := range slices.Backward(runs) {
		if run.Shape != 0 && contents[run.Shape] == nil && err == nil {
			contents[run.Shape], err = c.fold(run.hashes(Forever))
		}
	}
	return runs, contents, err
}

// runsWithShapes returns a copy of the runs, with the shapes that earlier releases have not stored.
func (c *Contribution) runsWithShapes() (runs []Run, err error) {
	runs = slices.Clone(c.Record.Runs)
	for i := 0; i < len(runs) && err == nil; i++ {
		if runs[i].Shape == 0 {
			runs[i].Shape, err = c.shape(&runs[i])
		}
	}
	return runs, err
}

var shapeTable = crc64.MakeTable(crc64.ECMA)

// shape returns Run.Shape for a run whose parts have been loaded. Shapes are stored: after a change of the hash,
// the next run of each variant looks like a change of its job.
func (c *Contribution) shape(run *Run) (uint64, error) {
	if !c.Record.hasShape(run) {
		return 0, nil
	}
	for _, p := range run.Parts {
		if part, err := c.part(p.Hash); err != nil || endsLineage(part) {
			return 0, err
		}
	}
	content, err := c.fold(run.hashes(Forever))
	if err != nil {
		return 0, err
	}

	b := appendStatements(c.memory.shape[:0], content.SQL)
	add := func(mark byte, texts ...string) {
		for _, text := range texts {
			b = append(append(b, mark), text...)
		}
	}
	for i := range content.Reads {
		add('<', content.Reads[i].Name.Region, content.Reads[i].Name.Namespace, content.Reads[i].Name.Name)
	}
	for i := range content.Writes {
		w := &content.Writes[i]
		add('>', w.Name.Region, w.Name.Namespace, w.Name.Name)
		if w.Drops() {
			add('-', w.Lifecycle)
		}
		w.Lineage.EachSource(func(s *graph.Source) { add('#', s.Name.Name, s.Name.Column) })
	}
	c.memory.shape = b
	return max(crc64.Checksum(b, shapeTable), 1), nil
}

// endsLineage reports whether an event states that lineage or SQL is gone.
func endsLineage(c *graph.Content) bool {
	ends := func(w graph.Dataset) bool { return slices.Contains(w.Facts.Deleted, graph.FactLineage) }
	return slices.Contains(c.Facts.Deleted, graph.FactLineage) || slices.Contains(c.Facts.Deleted, graph.FactSQL) ||
		slices.ContainsFunc(c.Writes, ends)
}

// appendStatements appends the words of SQL without what differs from run to run: literals, comments and dates.
func appendStatements(b []byte, sql string) []byte {
	sql, _, _ = dated.Replace(sql)
	inWord := false
	for sql != "" {
		c, rest := sql[0], sql[1:]
		wasInWord := inWord
		inWord = false
		switch {
		case c == '\'':
			_, rest, _ = strings.Cut(rest, "'")
		case strings.HasPrefix(sql, "--"):
			_, rest, _ = strings.Cut(rest, "\n")
		case strings.HasPrefix(sql, "/*"):
			_, rest, _ = strings.Cut(rest, "*/")
		case '0' <= c && c <= '9':
			if wasInWord {
				b, inWord = append(b, c), true
			}
		case 'a' <= c|0x20 && c|0x20 <= 'z':
			b, inWord = append(b, c|0x20), true
		case c == '_' || c >= 0x80:
			b, inWord = append(b, c), true
		case c == '*':
			b = append(b, c)
		}
		sql = rest
	}
	return b
}
