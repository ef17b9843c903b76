package undo

import (
	"context"

	"headwater/graph"
)

// KafkaSource precedes the topic in the name of a source.
const KafkaSource = "kafka:"

// Inputs are Sources together with the other inputs that remember messages. The retractions that they get have both of
// their times.
type Inputs interface {
	Sources
	Summarizer
	// Forget removes the retracted messages from what the inputs remember. It may be called again.
	Forget(ctx context.Context, q *Retraction, outcome *Outcome) error
}

// A Summarizer reports summaries: events that add up the messages of all senders so far, as those of traces do. The
// first report of a summary is its head. No summary may be reported during a retraction.
type Summarizer interface {
	// Role returns the role of a report, whose content and facets may be missing.
	Role(d *graph.Delta) Role
	// Summaries returns the keys of the heads whose summaries include selected messages. It adds caveats to a result,
	// and counts the selected messages that no summary has yet.
	Summaries(q *Retraction, result *Result) map[graph.Key]bool
	// Revise returns the reports of a summary that differ without the selected messages, or false if nothing is left.
	Revise(ctx context.Context, q *Retraction, head *graph.Delta) (revised []graph.Delta, remains bool, err error)
}

// A Role is what a report is to a Summarizer.
type Role uint8

// A report belongs to no summary, begins one, or continues the one before it in the same write, if there is any.
const (
	NoSummary Role = iota
	Head
	Tail
)

// An Outcome is what a retraction leaves.
type Outcome struct {
	// Remains has the contributions that have lost reports.
	Remains map[graph.Key]Remainder
	// Runs has true for the runs that have lost all their reports.
	Runs map[Run]bool
}

// A Remainder is the newest report of a contribution. Content is nil if there is none.
type Remainder struct {
	Subject graph.Name
	Content *graph.Content
	Time    int64
}

// A Run identifies a run, whichever name its job has been given.
type Run struct {
	Origin string
	graph.RunKey
}
