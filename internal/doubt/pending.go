package doubt

import (
	"context"
	"maps"
	"slices"
	"sync"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/mention"
)

// A Backlog is the work that a region has yet to do because of its events, such as joining jobs.
type Backlog struct {
	Region string
	Quiet  Quiet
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
}

// A scopeName is a name that a region has for a node of a scope.
type scopeName struct {
	region     string
	name, node graph.ID
	use        mention.Use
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

// notePending records a name of a node of the scope, and whether it has changed since a part was computed.
func (f *finder) notePending(node, id graph.ID, name graph.Name, use mention.Use) {
	if len(f.busy) > 0 {
		f.names = append(f.names, scopeName{name.Region, id, node, use})
	}
	for _, s := range f.Stale {
		_, changed := slices.BinarySearchFunc(s.Nodes, id, graph.ID.Compare)
		if !changed && id.Kind() == graph.DataStoreKind {
			_, changed = slices.BinarySearch(s.Tables, mention.Named(name.Name, use).Name)
		}
		if changed {
			f.stale[s.Message] = append(f.stale[s.Message], node)
		}
	}
}

// describePending returns the doubts about work that has not been done yet.
func (f *finder) describePending(ctx context.Context) (doubts []Doubt) {
	for _, s := range f.Stale {
		if nodes := f.stale[s.Message]; len(nodes) > 0 || f.Everything {
			doubts = append(doubts, Unsettled(nodes, s.Message))
		}
	}

	if f.Unshared != nil {
		var nodes []graph.ID
		for i := 0; i < len(f.Readers) && !f.Everything; i++ {
			nodes = append(nodes, f.Readers[i].Base())
		}
		for i := 0; i < len(f.Writers) && !f.Everything; i++ {
			nodes = append(nodes, f.Writers[i].Base())
		}
		if found := f.Unshared(ctx, f.view.Marks(), nodes); found.Any() {
			const message = "regions are still learning from each other about the tables that they share"
			doubts = append(doubts, Unsettled(found.Nodes, message))
		}
	}

	byRegion := make([][]Doubt, len(f.busy))
	var asking sync.WaitGroup
	for i, b := range f.busy {
		asking.Go(func() { byRegion[i] = f.ask(ctx, b) })
	}
	asking.Wait()
	return append(doubts, slices.Concat(byRegion...)...)
}

// ask returns the doubt about the backlog of a region, if that concerns the scope.
func (f *finder) ask(ctx context.Context, b Backlog) []Doubt {
	q := PendingQuery{Position: f.view.Marks()[b.Region].Position, Everything: f.Everything}
	nodeOf := map[graph.ID]graph.ID{}
	for _, n := range f.names {
		if n.region != b.Region {
			continue
		}
		nodeOf[n.name] = n.node
		if n.use&mention.Reads != 0 {
			q.Readers = append(q.Readers, n.name)
		}
		if n.use&mention.Writes != 0 {
			q.Writers = append(q.Writers, n.name)
		}
	}
	if len(nodeOf) == 0 && !q.Everything {
		return nil
	}

	found, err := b.Find(ctx, q)
	if err != nil {
		return []Doubt{Unsettled(nil, "region "+b.Region+" has not said whether it has worked out all of its reports")}
	}
	if !found.Any() {
		return nil
	}
	nodes := map[graph.ID]bool{}
	for _, name := range found.Nodes {
		nodes[nodeOf[name]] = true
	}
	message := "region " + b.Region + " is still working out what follows from recent reports"
	return []Doubt{Unsettled(slices.Collect(maps.Keys(nodes)), message)}
}

// HalfStored returns the doubt for a source whose changes become visible bit by bit.
func HalfStored() Doubt {
	return New(Pending, nil, "a scan is being stored, and only a part of it may be here yet")
}

// Unsettled returns a doubt that ends once the graph has settled. nodes may be nil.
func Unsettled(nodes []graph.ID, message string) Doubt {
	d := New(Pending, graph.SortedSet(nodes), "%s", message)
	d.Remedy = waitRemedy
	return d
}

const waitRemedy = "Ask again in a moment, or wait with headwater ready --settled or /graphql?wait=settled."
