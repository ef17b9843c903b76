package fresh

import (
	"context"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/bus"
)

// A Step is a batch that a region has applied, with the part of its change stream that describes it.
type Step struct {
	From, To bus.Cursor
	Batch    *plan.Batch
	Names    *Names
}

// A Follower takes what a step does to the nodes of the graph.
type Follower interface {
	// Add gets the node of a fresh name, which is only valid during the call.
	Add(*view.Node)
	// Refer gets another name of which a contribution only says that it exists, and has some columns.
	Refer(name graph.ID, columns []plan.ColumnEdit)
	// Change gets the other names whose nodes may have changed.
	Change(name graph.ID)
	// Relink gets the names whose aliases or deletions have changed, which may also affect the names linked with them.
	Relink(name graph.ID)
}

// Tell tells a follower what the step does. It may only be called once.
func (s Step) Tell(ctx context.Context, f Follower) error {
	for i := range s.Batch.Changes {
		if c := &s.Batch.Changes[i]; c.Visible() {
			s.Names.collect(c, f)
		}
	}
	for i := range s.Batch.Refreshes {
		refresh := &s.Batch.Refreshes[i]
		if r := s.Names.find(refresh.Key.Subject); r != nil && refresh.Record != nil {
			r.addRecord(refresh.Record)
		}
	}
	return s.Names.nodes(ctx, f.Add)
}

// collect keeps the rows of a change that belong to fresh names, and tells a follower about the others.
func (n *Names) collect(c *plan.Change, f Follower) {
	if !n.Has(c.Key.Subject) {
		f.Change(c.Key.Subject)
	}
	for i := range c.Facts {
		if r := n.find(c.Facts[i].Node); r != nil {
			r.facts = append(r.facts, reportedFacts{&c.Facts[i], &c.Key})
		} else {
			f.Change(c.Facts[i].Node)
		}
	}
	for edits := c.Columns; len(edits) > 0; {
		store, count, onlyAdds := edits[0].Column.Base(), 0, true
		for ; count < len(edits) && edits[count].Column.Base() == store; count++ {
			onlyAdds = onlyAdds && edits[count].Put
		}
		switch r := n.find(store); {
		case r != nil:
			r.columns = append(r.columns, edits[:count])
		case onlyAdds:
			f.Refer(store, edits[:count])
		default:
			f.Change(store)
		}
		edits = edits[count:]
	}
	for _, e := range c.Index {
		switch r := n.find(e.Node); {
		case !e.Put:
			f.Change(e.Node)
		case e.Writes: // it is also mentioned
		case r != nil:
			r.by = append(r.by, c.Key)
		default:
			f.Refer(e.Node, nil)
		}
	}
	for _, e := range c.Aliases {
		f.Relink(e.From)
		f.Relink(e.To)
	}
	for _, e := range c.Deletions {
		f.Relink(e.Node)
	}
}

// maxQueued limits the changes that wait in a Queue. They take a few kilobytes each.
const maxQueued = 20_000

// A Queue passes steps from a region to one follower, and never makes the region wait. If it is full it drops steps,
// which the follower then finds in the change stream. It is safe for concurrent use.
type Queue struct {
	added chan struct{}

	mu      sync.Mutex // guards the fields below
	steps   []Step
	changes int
}

// NewQueue returns an empty queue.
func NewQueue() *Queue { return &Queue{added: make(chan struct{}, 1)} }

// Add adds a step. The batch must not be modified afterwards.
func (q *Queue) Add(s Step) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.changes < maxQueued {
		q.steps, q.changes = append(q.steps, s), q.changes+len(s.Batch.Changes)
	}
	select {
	case q.added <- struct{}{}:
	default:
	}
}

// Added returns a channel that has a value if there may be steps.
func (q *Queue) Added() <-chan struct{} { return q.added }

// Take removes all steps and returns them, the oldest first.
func (q *Queue) Take() []Step {
	q.mu.Lock()
	defer q.mu.Unlock()
	steps := q.steps
	q.steps, q.changes = nil, 0
	return steps
}
