package plan

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"headwater/graph"
	"headwater/internal/jobs/calendar"
)

// A Record lists the runs of one contribution. It is a join semilattice: adding the same deltas in any order, any
// number of times, gives the same record. [Record.Segments] computes the history.
//
// Its size is bounded: the newest maxRuns runs are kept, and of the older ones only the first and last of each content. So
// re-running an unchanged task does not make it grow, and an event that arrives more than maxRuns runs late is still
// sorted in between the contents that are known.
type Record struct {
	Subject graph.Name
	Origin  string
	Runs    []Run // sorted by (Start, ID)
	// Bindings are the region's own, and apply to all runs. Few records have any.
	Bindings []graph.Binding
	// Removals are the region's own too.
	Removals []graph.Removal `json:",omitempty"`
	// Explanations are the region's own too.
	Explanations []graph.Explanation `json:",omitempty"`
	// Days are those of all runs, also of the ones that are no longer kept. Read them with RunDays.
	Days calendar.Days `json:"-"`
	// Variation, Activity and InactiveSince are conclusions of the region. Variation is nil while the runs are alike.
	Variation     *graph.Variation `json:",omitempty"`
	Activity      graph.Activity   `json:",omitzero"`
	InactiveSince int64            `json:",omitzero"`
	// Pauses are the earlier times in which the job was not active, the oldest first.
	Pauses []Pause `json:",omitempty"`
	// Archived is set if this is only the head of a long record (see head.go). Views return whole records.
	Archived Archived `json:"-"`
}

const (
	maxRuns  = 16
	maxParts = 64
)

// Forever is the end time of what has not ended.
const Forever = math.MaxInt64

// A Run is one run of a subject. A report that belongs to no run is a Run with an empty ID. Times are in nanoseconds
// since 1970; 0 means none.
type Run struct {
	ID string
	// Parent is the hash of Delta.ParentRun, or 0. Runs with the same parent add up (see siblings).
	Parent uint64
	// Start and End are the earliest and the latest event time.
	Start, End int64
	// Complete and Failed are the times of the latest events that reported completion and failure. FailState is Failed
	// or Aborted.
	Complete, Failed int64
	FailState        graph.RunState
	Streaming        bool
	// Deletes is set for a run that deletes the contribution.
	Deletes bool
	Parts   []Part // sorted by (Last, Hash)
	// ContentHash is the hash of the content that the parts fold to, 0 for an empty one. It is set once the run is
	// effective, or would be if it were not muted.
	ContentHash uint64
	// Shape is a hash of what the run reads and writes, and how. It ignores schemas, and the literals in SQL. It is 0 for a run
	// that can't be one of a variant, and may be for those of earlier releases.
	Shape uint64 `json:"-"`
	Scope Scope  `json:",omitempty"`
	// Muted is set if the run does not count because of its scope and that of an earlier one.
	Muted bool `json:",omitempty"`
	// Since, unless 0, hides the run from views of earlier times (see revised.go).
	Since int64 `json:",omitempty"`
}

// A Part is a content that events of the run reported, identified by its hash, with the times of the first and the last
// such event.
type Part struct {
	Hash        uint64
	First, Last int64
}

// Key returns the key of the contribution.
func (r *Record) Key() graph.Key { return graph.Key{Subject: r.Subject.ID(), Origin: r.Origin} }

// LastEvents returns the time of the newest event, and that of the newest event of a run that the graph shows, or 0.
func (r *Record) LastEvents() (last, effective int64) {
	for i := range r.Runs {
		run := &r.Runs[i]
		if last = max(last, run.End); run.effective() {
			effective = max(effective, run.End)
		}
	}
	return last, effective
}

// HasOnlyFailed reports whether the last run has failed, and no other counts or is still open with a content.
func (r *Record) HasOnlyFailed() bool {
	if len(r.Runs) == 0 || r.Runs[len(r.Runs)-1].Failed == 0 {
		return false
	}
	_, effective := r.LastEvents()
	return effective == 0 && r.provisional() == nil
}

// State returns the state of the run.
func (r *Run) State() graph.RunState {
	switch {
	case r.Deletes:
		return graph.Deleting
	case r.ID == "":
		return graph.Declared
	case r.Complete > 0 && r.Complete >= r.Failed:
		return graph.Completed
	case r.Failed > 0:
		return r.FailState
	case len(r.Parts) > 0 || r.End > r.Start:
		return graph.Running
	}
	return graph.Started
}

// effective reports whether the graph shows what the run reports.
func (r *Run) effective() bool { return r.ready() && !r.Muted }

// ready reports whether a run has got far enough to count: a batch run once it is complete, a streaming run at once.
func (r *Run) ready() bool {
	return r.Deletes || r.ID == "" || r.Streaming || r.Complete > 0 && r.Complete >= r.Failed
}

// add adds a delta to the record and returns its run, whose ContentHash is not yet updated. part is the hash of the
// delta's content, 0 if it is empty.
func (r *Record) add(d *graph.Delta, part uint64) *Run {
	r.Runs = append(make([]Run, 0, len(r.Runs)+1), r.Runs...)
	deletes := d.State == graph.Deleting
	if d.Run != "" && !deletes && r.HasOwnRuns() {
		r.Days = r.RunDays().With(calendar.DayOf(d.Time))
	}
	is := func(run *Run) bool {
		return run.ID == d.Run && run.Deletes == deletes && (d.Run != "" || run.Start == d.Time)
	}
	i := 0
	for i < len(r.Runs) && !is(&r.Runs[i]) {
		i++
	}
	if i == len(r.Runs) {
		r.Runs = append(r.Runs, Run{ID: d.Run, Start: d.Time, End: d.Time, Deletes: deletes, Scope: scopeOf(d), Since: d.Since})
	}
	run := &r.Runs[i]
	run.Start, run.End = min(run.Start, d.Time), max(run.End, d.Time)
	run.Streaming = run.Streaming || d.Content.Streaming
	run.Parent = max(run.Parent, hashParent(d))
	if scopeOf(d) == ScopeLineage {
		run.Scope = ScopeLineage
	}
	switch d.State {
	case graph.Completed:
		run.Complete = max(run.Complete, d.Time)
	case graph.Failed, graph.Aborted:
		if d.Time > run.Failed || d.Time == run.Failed && d.State > run.FailState {
			run.Failed, run.FailState = d.Time, d.State
		}
	}
	if part != 0 {
		run.addPart(part, d.Time)
	}

	// A run's start can only have moved back.
	moved := *run
	at := sort.Search(i, func(j int) bool { return compareRuns(r.Runs[j], moved) > 0 })
	copy(r.Runs[at+1:], r.Runs[at:i])
	r.Runs[at] = moved
	r.mute()
	return &r.Runs[at]
}

// runWith returns the run with an ID, or nil.
func (r *Record) runWith(id string) *Run {
	for i := range r.Runs {
		if r.Runs[i].ID == id {
			return &r.Runs[i]
		}
	}
	return nil
}

// ignores reports whether a delta certainly leaves the record as it is: the record has it already, or it starts a run
// that is too old to be kept before it completes. part is the hash of its content.
func (r *Record) ignores(d *graph.Delta, part uint64) bool {
	if d.Task != graph.Report || d.Run == "" || !r.Days.Has(calendar.DayOf(d.Time)) {
		return false
	}
	i := r.firstFrom(d.Time+1) - 1
	if i < 0 || r.Runs[i].ID != d.Run || r.Runs[i].Shape == 0 {
		isOldStart := d.State == graph.Started && !d.Content.Streaming && i < len(r.Runs)-headRuns
		return isOldStart && r.runWith(d.Run) == nil && !r.isRevised(d.Since) && d.Since == 0
	}
	one := Record{Subject: r.Subject, Origin: r.Origin, Runs: r.Runs[i : i+1], Days: r.Days}
	next := one
	next.add(d, part)
	return next.equal(&one)
}

func compareRuns(a, b Run) int { return cmp.Or(cmp.Compare(a.Start, b.Start), cmp.Compare(a.ID, b.ID)) }

// Retires reports whether the run is the one that the task graph.Retire has added.
func (r *Run) Retires() bool { return r.Deletes && r.ID == graph.RetiredRun }

// RetiredAt returns the time of the last task graph.Retire, or 0. The subject may have been reported again since.
func (r *Record) RetiredAt() int64 {
	for i := range r.Runs {
		if r.Runs[i].Retires() {
			return r.Runs[i].Start
		}
	}
	return 0
}

// retire carries out the task graph.Retire.
func (r *Record) retire(at int64) {
	r.Runs = slices.DeleteFunc(slices.Clone(r.Runs), func(run Run) bool { return run.Retires() })
	if at != 0 && len(r.Runs) > 0 {
		r.Runs = append(r.Runs, Run{ID: graph.RetiredRun, Start: at, End: at, Deletes: true})
		slices.SortFunc(r.Runs, compareRuns)
	}
	r.mute()
}

// addPart records that an event at a time reported a part.
func (r *Run) addPart(hash uint64, at int64) {
	r.Parts = slices.Clone(r.Parts)
	i := slices.IndexFunc(r.Parts, func(p Part) bool { return p.Hash == hash })
	if i < 0 {
		r.Parts = append(r.Parts, Part{Hash: hash, First: at, Last: at})
	} else {
		p := &r.Parts[i]
		p.First, p.Last = min(p.First, at), max(p.Last, at)
	}
	slices.SortFunc(r.Parts, func(a, b Part) int {
		return cmp.Or(cmp.Compare(a.Last, b.Last), cmp.Compare(a.Hash, b.Hash))
	})
	if n := len(r.Parts) - maxParts; n > 0 {
		r.Parts = r.Parts[n:]
	}
}

// hashes returns the parts that were first reported by a time.
func (r *Run) hashes(until int64) []uint64 {
	var hs []uint64
	for _, p := range r.Parts {
		if p.First <= until {
			hs = append(hs, p.Hash)
		}
	}
	return hs
}

// prune drops runs that are no longer needed: those beyond the newest maxRuns that began no segment, and those whose
// segment ended by horizon. Siblings of a run are needed as long as the run is.
func (r *Record) prune(segs []Segment, horizon int64) {
	begins := make([]bool, len(r.Runs))
	parents := map[uint64]bool{}
	for _, s := range segs {
		if s.To > horizon {
			begins[s.run] = true
			if parent := r.Runs[s.run].Parent; parent != 0 {
				parents[parent] = true
			}
			if s.To != Forever && r.Runs[s.newest].Shape != 0 { // it shows when a variant was last seen
				begins[s.newest] = true
			}
		}
	}
	r.eachCarried(horizon, func(i int) { begins[i] = true })
	r.eachSibling(parents, func(i int) { begins[i] = true })
	if c := Current(segs); c != nil && c.Deletes && c.From <= horizon && !r.isRevised(horizon) {
		*r = Record{Subject: r.Subject, Origin: r.Origin, Bindings: r.Bindings, Removals: r.Removals}
		return
	}
	floor := len(r.Runs) - maxRuns
	kept := make([]bool, len(r.Runs))
	for i := range r.Runs {
		expired := r.Runs[i].End <= horizon && i != len(r.Runs)-1
		kept[i] = begins[i] || i >= floor && !expired
	}
	r.thinVariants(kept)
	r.keepMuting(kept)
	r.keepRevised(kept, horizon)
	for i := 0; i < len(kept) && r.isFixed(&r.Runs[i]); i++ {
		kept[i] = true
	}
	if !slices.Contains(kept, false) {
		return
	}
	runs := make([]Run, 0, len(r.Runs))
	for i := range r.Runs {
		if kept[i] {
			runs = append(runs, r.Runs[i])
		}
	}
	r.expireVariants(horizon)
	r.Runs = runs
	r.mute()
}

// LastRun returns the newest run that has an ID, or nil.
func (r *Record) LastRun() *Run {
	for i := len(r.Runs) - 1; i >= 0; i-- {
		if r.Runs[i].ID != "" && !r.Runs[i].Deletes {
			return &r.Runs[i]
		}
	}
	return nil
}

// equal reports whether two records have the same runs and variants.
func (r *Record) equal(o *Record) bool {
	return r.Days == o.Days && r.Variation.Equal(o.Variation) && sameRuns(r.Runs, o.Runs)
}

func sameRuns(a, b []Run) bool {
	return slices.EqualFunc(a, b, func(a, b Run) bool {
		return a.ID == b.ID && a.Start == b.Start && a.End == b.End && a.Complete == b.Complete && a.Failed == b.Failed &&
			a.FailState == b.FailState && a.Streaming == b.Streaming && a.Parent == b.Parent && a.Deletes == b.Deletes && a.ContentHash == b.ContentHash &&
			a.Shape == b.Shape && a.Scope == b.Scope && a.Muted == b.Muted && a.Since == b.Since && slices.Equal(a.Parts, b.Parts)
	})
}

// Expires reports whether a task graph.Expire with a horizon may remove runs of the record.
func (r *Record) Expires(horizon int64) bool {
	if len(r.Runs) == 0 || r.Runs[0].End > horizon {
		return false
	}
	pruned := *r
	pruned.prune(r.Segments(slices.Equal), horizon)
	return len(pruned.Runs) < len(r.Runs)
}

// effectiveBefore returns the last effective run before index i, or nil.
func (r *Record) effectiveBefore(i int) *Run {
	for i--; i >= 0; i-- {
		if r.Runs[i].effective() {
			return &r.Runs[i]
		}
	}
	return nil
}

// DeletedAt returns when the subject was deleted, or 0 if something was reported since.
func (r *Record) DeletedAt() int64 {
	for i := len(r.Runs) - 1; i >= 0; i-- {
		if r.Runs[i].effective() {
			if r.Runs[i].Deletes {
				return r.Runs[i].Start
			}
			return 0
		}
	}
	return 0
}
