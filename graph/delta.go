package graph

import (
	"slices"
	"strings"
	"sync"
	"time"
)

// A Key identifies a contribution: what one origin reports about one subject.
type Key struct {
	Subject ID
	Origin  string
}

// System returns the source system of an origin, which is the part before the first slash. The rest separates reports
// that one system makes in several ways, so that they do not replace each other.
func System(origin string) string {
	system, _, _ := strings.Cut(origin, "/")
	return system
}

// DerivedOrigin returns the origin of the lineage that headwater derives from the SQL reported under origin. The two
// are separate contributions, so that either can be replaced on its own.
func DerivedOrigin(origin string) string { return origin + bySQL }

const bySQL = "/sql"

// SourceOrigin returns the origin whose SQL a derived origin was derived from. It returns false if origin is not a
// derived one.
func SourceOrigin(origin string) (string, bool) { return strings.CutSuffix(origin, bySQL) }

// Compare orders keys by subject, then origin.
func (k Key) Compare(o Key) int {
	if c := k.Subject.Compare(o.Subject); c != 0 {
		return c
	}
	switch {
	case k.Origin < o.Origin:
		return -1
	case k.Origin > o.Origin:
		return 1
	}
	return 0
}

// A RunState is the state of a run that an event reports.
type RunState uint8

// The run states. Declared is the state of reports that belong to no run; they take effect at once.
const (
	Declared RunState = iota
	Started
	Running
	Completed
	Failed
	Aborted
	// Deleting removes what the origin reports about the subject, until something newer is reported.
	Deleting
)

var runStateNames = [...]string{"DECLARED", "START", "RUNNING", "COMPLETE", "FAIL", "ABORT", "DELETE"}

func (s RunState) String() string {
	if int(s) < len(runStateNames) {
		return runStateNames[s]
	}
	return "UNKNOWN"
}

// A Task is what a region does with a delta.
type Task uint8

// The tasks. Producers send reports; a region appends the others to its own log, so that they are carried out in order with
// the reports, and survive a crash.
const (
	// Report applies what a producer reports.
	Report Task = iota
	// Expire removes versions that ended by Time.
	Expire
	// Rederive recomputes the lineage that is derived from the SQL which Origin reports for Subject, from Time on. If
	// that is 0, it replaces only what is derived now.
	Rederive
	// RederiveUsers schedules a Rederive with its Time for each process whose derived lineage involves the data store Node.
	RederiveUsers
	// Rebind replaces the bindings of what Origin reports for Subject by Bindings.
	Rebind
	// SetRemovals replaces the removals of what Origin reports for Subject by Removals.
	SetRemovals
	// Retire makes what Origin reports for Subject history from Time on, because other reports have overtaken it. It replaces an
	// earlier Retire, and only takes that back if Time is 0.
	Retire
	// SetVariants replaces the variation of what Origin reports for Subject by Variation. Time is that of the first difference
	// between their spans, or 0.
	SetVariants
	// SetActivity gives what Origin reports for Subject an Activity, from Time on. Active with a Time of 0 revokes
	// the last conclusion.
	SetActivity
	// Explain replaces the explanations of what Origin reports for Subject by Explanations.
	Explain
	// Forget removes the partitions of Node that were created by Time, and all else of it if nothing uses it any more.
	Forget
	// Retract applies Retraction to what Origin reports for Subject, and derives its lineage again from Time on.
	Retract
	// Observe stores Observed, without a run. Unobserve removes those of Observed that are stored with Time.
	Observe
	Unobserve
)

// A Delta is what one message reports about one subject, or a task of the region's own.
type Delta struct {
	Task Task `json:",omitzero"`
	// Node is set for RederiveUsers and Forget, in place of Subject and Origin.
	Node ID `json:",omitzero"`
	// Bindings are set for Rebind.
	Bindings []Binding `json:",omitempty"`
	// Removals are set for SetRemovals.
	Removals []Removal `json:",omitempty"`
	// Variation is set for SetVariants, unless there is none.
	Variation *Variation `json:",omitempty"`
	// KeepSpans, unless 0, makes SetVariants keep the spans that have ended by this time. Variation has only the others.
	KeepSpans int64 `json:",omitzero"`
	// Explanations are set for Explain.
	Explanations []Explanation `json:",omitempty"`
	// Retraction is set for Retract.
	Retraction *Retraction `json:",omitempty"`
	// Activity is set for SetActivity.
	Activity Activity `json:",omitzero"`

	Subject Name
	Origin  string // Origin is openlineage, declared …; empty together with Deleting, it means every origin.
	// Run is the run's ID, or empty if the report belongs to no run.
	Run string
	// ParentRun is the ID of the run that Run is a part of, if runs of the subject with the same ParentRun add up: one
	// application may append to a table several times, each time from another source. Otherwise a run replaces the last.
	ParentRun string
	State     RunState
	// Time is the event's time in nanoseconds since 1970, UTC.
	Time int64
	// Since, unless 0, hides the report from views of earlier times. Only lineage that a region derives has it, which is
	// never in a log, so it has no binary form.
	Since   int64 `json:",omitzero"`
	Content Content
	// Observed is what changes with every run, and so is kept without history.
	Observed []Observation

	// encoded is the binary form of Content and hash its hash; both are set once the delta is sealed.
	encoded []byte
	hash    uint64
}

// Seal brings the content into the normal form in which it is stored, and returns its binary form and hash; the hash is
// 0 if the content reports nothing. Planning needs both, and runs in log order on one goroutine, so callers seal deltas
// beforehand, in parallel. A sealed delta must not be modified.
//
// A content that lists one dataset twice is encoded as it is: only folding can merge them.
func (d *Delta) Seal() (encoded []byte, hash uint64) {
	if d.encoded != nil {
		return d.encoded, d.hash
	}
	if distinct(d.Content.Reads, Name.ID) && distinct(d.Content.Writes, Name.ID) {
		d.Content.normalize()
	}
	room := sealBuffers.Get().(*[]byte)
	defer sealBuffers.Put(room)
	*room = AppendContent((*room)[:0], &d.Content)
	d.encoded = slices.Clone(*room)
	d.hash = HashContent(d.encoded, &d.Content)
	return d.encoded, d.hash
}

// HashContent returns the hash of a content, given its binary form, or 0 if the content reports nothing.
func HashContent(encoded []byte, c *Content) uint64 {
	if len(encoded) > len(emptyContent) || c.Streaming {
		return hash64(encoded)
	}
	return 0
}

// emptyContent is the binary form of a content that reports nothing.
var emptyContent = AppendContent(nil, &Content{})

// sealBuffers holds buffers for encoding contents.
var sealBuffers = sync.Pool{New: func() any { return new([]byte) }}

// An Observation is what a run reports about a node that changes with every run. Only the latest is kept, and it does
// not count as a change of the graph.
type Observation struct {
	Name Name
	// Facets is a JSON object of facets as the producer sent them, or empty.
	Facets []byte
	// Partitions are the partitions that the run wrote.
	Partitions []string
}

// Key returns the key of the contribution that the delta belongs to.
func (d *Delta) Key() Key { return Key{Subject: d.Subject.ID(), Origin: d.Origin} }

// clockTolerance is how far the clock of a producer may be ahead without a remark.
const clockTolerance = time.Second

// ClampTime returns the time to use for an event that was received at received. An event can't happen after it was
// received, so the producer's clock is ahead then, and the time of arrival counts. Otherwise the event would hide later ones
// whose producers have the right time. wrong is set if the clock is ahead by more than a second.
func ClampTime(event, received time.Time) (t time.Time, wrong bool) {
	if event.After(received) {
		return received, event.Sub(received) > clockTolerance
	}
	return event, false
}
