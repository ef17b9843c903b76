package plan

import (
	"slices"

	"headwater/graph"
)

// What is derived from SQL changes when a schema does, although the job has not run. Such a revision is a run that starts an instant
// after the one that it revises: it must not count as a later write, which would bring back a dropped table, or outrank the
// schemas of other writers. Its Since hides it from views of earlier times.

// isRevised reports whether a run of the record is hidden from views of a time.
func (r *Record) isRevised(at int64) bool {
	for i := range r.Runs {
		if r.Runs[i].Since > at {
			return true
		}
	}
	return false
}

// knownAt returns the contribution without the runs that are hidden from views of a time. It shares its parts with c.
func (c *Contribution) knownAt(at int64) *Contribution {
	if c.history.areOf(&c.Record) && c.history.revised <= at || !c.Record.isRevised(at) {
		return c
	}
	known := *c
	known.Record.Runs = slices.DeleteFunc(slices.Clone(c.Record.Runs), func(run Run) bool { return run.Since > at })
	return &known
}

// afterRevisions returns the start of the last revision of a derived run that starts exactly at a time, and otherwise
// that time. A view of the moment at which a job ran must not show a draft of its lineage.
func (r *Record) afterRevisions(at int64) int64 {
	if _, isDerived := graph.SourceOrigin(r.Origin); !isDerived {
		return at
	}
	for i := r.firstFrom(at); i+1 < len(r.Runs); i++ {
		if r.Runs[i].Start != at || r.Runs[i+1].Start != at+1 {
			break
		}
		at++
	}
	return at
}

// keepRevised adds to the runs that are kept each revision since horizon, with the runs beside it: views of earlier times show these.
func (r *Record) keepRevised(kept []bool, horizon int64) {
	for i := range r.Runs {
		if r.Runs[i].Since != 0 && r.Runs[i].Since > horizon {
			kept[max(i-1, 0)], kept[i], kept[min(i+1, len(kept)-1)] = true, true, true
		}
	}
}

// A Period is a time in which a contribution reports the same.
type Period struct {
	// The period is [From, To). From is 0 before the first report.
	From, To int64
	// Content is nil if nothing is reported. Bindings are not applied to it.
	Content *graph.Content
	// Runs are the contents that add up to Content, one for each run. Newest is the index of the last of them.
	Runs   []*graph.Content
	Newest int
	// Without is nil unless Runs are variants. It then has the part of each that does not count.
	Without []graph.Stores
	// NoRun is set if the period began with the end of a variant, and not with a run.
	NoRun bool
	// RunID is that of the run which began the period.
	RunID string
	// Provisional is set if no run has completed yet.
	Provisional bool
	// Written is Version.From. It is before From if the period is a revision.
	Written int64
	// Pieces are only set by OutlineAt, in place of Runs.
	Pieces []Piece
}

// PeriodAt returns the period that has a time, [Forever] being now. Its parts must have been loaded. A nil contribution has
// never reported anything.
func (c *Contribution) PeriodAt(at int64) (p Period, err error) { return c.periodAt(at, true) }

// OutlineAt is PeriodAt without the cost of adding up variants or pieces. Content is then only one of them.
func (c *Contribution) OutlineAt(at int64) (Period, error) { return c.periodAt(at, false) }

func (c *Contribution) periodAt(at int64, addsUp bool) (p Period, err error) {
	p.To = Forever
	if c == nil {
		return p, nil
	}
	known := c.knownAt(at)
	for i := 0; known != c && i < len(c.Record.Runs); i++ {
		if since := c.Record.Runs[i].Since; since > at {
			p.To = min(p.To, since)
		}
	}
	c = known
	segs, err := c.segments()
	if err != nil || len(segs) == 0 {
		return p, err
	}
	s := SegmentAt(segs, min(at, Forever-1))
	if s == nil {
		p.To = min(p.To, segs[0].From)
		return p, nil
	}
	run := &c.Record.Runs[s.run]
	p.From, p.To = max(s.From, run.Since), min(p.To, s.To)
	if s.Deletes {
		return p, nil
	}
	p.RunID, p.Provisional, p.Written = run.ID, s.Provisional, s.From
	if !addsUp && run.isInPieces() {
		p.Pieces, err = c.piecesOf(run)
		p.Content = p.Pieces[0].Content
		return p, err
	}
	if !addsUp && s.varies {
		p.Content, err = c.fold(s.newestParts)
	} else {
		p.Content, err = c.content(s)
	}
	switch {
	case err != nil:
	case s.varies:
		err = c.addVariants(&p, s)
	default:
		p.Runs, p.Newest, err = c.contents(s)
	}
	return p, err
}

// Begins returns the time from which a report counts that has been added to the record, and whether it is late: what another
// run reports counts from a later time.
func (r *Record) Begins(d *graph.Delta) (from int64, late bool) {
	from = max(d.Time, d.Since)
	if i := slices.IndexFunc(r.Runs, func(run Run) bool { return run.ID == d.Run }); i >= 0 && d.Run != "" && !r.Runs[i].Streaming {
		from = max(r.Runs[i].Start, d.Since)
	}
	return from, slices.ContainsFunc(r.Runs, func(run Run) bool { return run.effective() && max(run.Start, run.Since) > from })
}

// LastChange returns the time from which views show what the contribution reports now, or 0. It needs no parts unless a run streams.
func (c *Contribution) LastChange() (last int64, err error) {
	if c == nil {
		return 0, nil
	}
	_, last, err = c.Changed()
	for i := range c.Record.Runs {
		last = max(last, c.Record.Runs[i].Since)
	}
	if a := c.Record.Archived; a.Until > a.Cut {
		last = max(last, a.Until)
	}
	return last, err
}

// NextRun returns the first time after at from which views show another run, or [Forever].
func (c *Contribution) NextRun(at int64) int64 {
	next := int64(Forever)
	if c == nil {
		return next
	}
	first := 0
	if c.history.areOf(&c.Record) && c.history.revised <= at {
		first = c.Record.firstFrom(at)
	}
	for i := first; i < len(c.Record.Runs) && c.Record.Runs[i].Start < next; i++ {
		if from := max(c.Record.Runs[i].Start, c.Record.Runs[i].Since); from > at {
			next = min(next, from)
		}
	}
	return next
}
