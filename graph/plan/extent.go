package plan

// An Extent says how much of a long record a reader needs. Such a record is stored as a head with its newest runs, and
// an archive with the older ones.
type Extent uint8

const (
	// DistinctRuns omits the older runs that have the shape of their neighbors: they differ only in literals and dates.
	DistinctRuns Extent = iota
	// NewestRuns may omit the whole archive.
	NewestRuns
)

// ReadExtent returns the contribution of a head. With NewestRuns, each part is read when it is first needed, so the
// store must stay open and unchanged while the contribution is in use.
func ReadExtent(head Record, store ArchiveReader, extent Extent) (c *Contribution, err error) {
	c = NewContribution(head, nil)
	c.archive = &archive{key: head.Key(), store: store, rows: map[uint64][]byte{}}
	if extent == NewestRuns {
		return c, nil
	}
	if head.hasOneShape() { // none of the archived runs would remain
		c.Record.Archived = Archived{}
	}
	err = c.ReadArchive()
	c.Abridge()
	for hash := range c.Record.partSet() {
		if err == nil {
			_, err = c.part(hash)
		}
	}
	c.archive = nil
	return c, err
}

// ReadArchive adds the archived runs to a result of ReadExtent. It leaves a whole record as it is.
func (c *Contribution) ReadArchive() (err error) {
	if c.Record.IsHead() {
		c.Record, err = c.Record.Whole(c.archive.read)
	}
	return err
}

// hasOneShape reports whether all runs of a head, and those in its archive, have the same shape.
func (r *Record) hasOneShape() bool {
	for i := range r.Runs {
		if run := &r.Runs[i]; run.effective() && run.Shape == 0 {
			return false
		}
	}
	return !r.MayVary()
}

// Abridge leaves out the older runs that have the same shape as the runs around them. A job with a timestamp in its SQL
// then looks like a job without one, whose record has never kept such runs. The result must not be stored.
func (c *Contribution) Abridge() {
	runs := c.Record.Runs
	if len(runs) <= headRuns {
		return
	}
	repeats := func(i int) bool {
		before, run, after := &runs[i-1], &runs[i], &runs[i+1]
		isSibling := run.Parent != 0 && run.Parent == after.Parent
		isAlike := before.Shape == run.Shape && run.Shape == after.Shape
		return run.Shape != 0 && isAlike && !isSibling
	}
	var kept []Run
	for i := range runs {
		if i == 0 || i >= len(runs)-headRuns || !repeats(i) {
			kept = append(kept, runs[i])
		}
	}
	c.Record.Runs = kept
}
