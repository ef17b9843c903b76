package doubt

import (
	"context"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/mention"
	"headwater/internal/phrase"
	"headwater/internal/problem"
)

// A Backlog is the work that a region has yet to do because of its events, such as joining jobs.
type Backlog struct {
	Region string
	Quiet  Quiet
	// Deriving is set while it has appended entries itself that it has not applied. Mostly they derive lineage again.
	Deriving bool
	// Defined is a position since which no job has got another priority or deadline. It is 0 for older releases.
	Defined uint64
	// Find asks the region. It is not encoded, so a gateway sets its own.
	Find func(context.Context, PendingQuery) (PendingNodes, error)
}

// Quiet has the positions of a region's log, From up to and including Through, at which nothing was pending.
type Quiet struct{ From, Through uint64 }

// Has reports whether a position is among them.
func (q Quiet) Has(position uint64) bool { return q.From <= position && position <= q.Through }

// A PendingQuery asks a region whether pending work concerns an answer.
type PendingQuery struct {
	// Position is that of the answer's view. The rest is its Scope, by the region's own names and without columns.
	Position         uint64
	Readers, Writers []graph.ID
	Everything       bool
}

// PendingNodes are some of the nodes of a question that pending work concerns. All is set if it may concern any.
type PendingNodes struct {
	Nodes []graph.ID
	All   bool
	// Stalled, unless empty, is why the work does not advance.
	Stalled string
}

// Any reports whether the answer is concerned.
func (p PendingNodes) Any() bool { return p.All || len(p.Nodes) > 0 }

// Unshared returns those of some nodes, or of all if there are none, about which the regions have yet to learn from
// each other. marks are those of the answer's view.
type Unshared func(ctx context.Context, marks map[string]graph.Mark, nodes []graph.ID) PendingNodes

// A Stale has what has changed since a Part was computed. Its lists are sorted.
type Stale struct {
	// Version differs whenever the lists do, and Message is that of the doubt.
	Version uint64
	Message string
	Nodes   []graph.ID
	// Tables has the last parts of the names of new data stores: others with such a name may have got a twin.
	Tables []mention.Word
	// Detail has the code and the arguments of Message, if they are known.
	Detail problem.Value
}

// busyBacklogs returns the backlogs that may have had work at the positions of a view.
func (k *Knowledge) busyBacklogs(v view.View) (busy []Backlog) {
	if len(k.Backlogs) == 0 {
		return nil
	}
	marks := v.Marks()
	for _, b := range k.Backlogs {
		if b.Find != nil && !b.Quiet.Has(marks[b.Region].Position) {
			busy = append(busy, b)
		}
	}
	return busy
}

// IsSettled reports whether no work at all was pending in a view. It asks no region.
func (k *Knowledge) IsSettled(ctx context.Context, v view.View) bool {
	return k == nil || len(k.busyBacklogs(v)) == 0 && (k.Unshared == nil || !k.Unshared(ctx, v.Marks(), nil).Any())
}

// HalfStored returns the doubt for a source whose changes become visible bit by bit.
func HalfStored() Doubt {
	return OfProblem(Pending, nil, problem.ScanPending.New())
}

// Unsettled returns a doubt that ends once the graph has settled. nodes may be nil.
func Unsettled(nodes []graph.ID, message problem.Value) Doubt {
	d := OfProblem(Pending, graph.SortedSet(nodes), message)
	d.setRemedy(waitRemedy)
	return d
}

var waitRemedy = phrase.New("AWAIT_SETTLED",
	"Ask again in a moment, or wait with headwater ready --settled or /graphql?wait=settled.")
