package region

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/redact"
	"headwater/internal/identity/dated"
)

// A Deriver derives lineage from what a process reports, such as its SQL.
type Deriver interface {
	// Covers marks the outputs of a content for which Content returns more than the content itself reports, whatever
	// the schemas are (see graph.Lineage.BySQL).
	Covers(subject graph.Name, c *graph.Content)
	// Content returns what can be derived from a content, or nil, and the tables for which no data store was found. columns
	// returns the columns of a data store in order, or false if its schema is unknown. find returns the data store that a
	// table of the SQL is, or false if it is not known. Content does nothing but call them.
	Content(subject graph.Name, c *graph.Content, columns func(graph.Name) ([]string, bool),
		find func(table []string) (graph.Name, bool)) (derived *graph.Content, unresolved [][]string)
}

// derivations track what derived lineage depends on: the schemas and aliases of the data stores that the SQL mentions.
// If one of them changes, a RederiveUsers task is appended to the log. It is there before the change is applied, so
// that a crash cannot lose it, and is carried out once the change has been written.
type derivations struct {
	active bool // active is set once anything has been derived.
	// sources are the data stores that derived lineage has depended on since the node started. Earlier ones are found
	// in the store.
	sources map[graph.ID]bool
	// changedSchemas are data stores whose schema changes in a batch that has not been written yet, in a way that
	// schemas does not cover.
	changedSchemas map[graph.ID]bool
	// consulted are the data stores whose columns such a batch has read.
	consulted map[graph.ID]bool
	// subjects has the names of the jobs that such a batch has scheduled to be derived again, by derived contribution.
	subjects map[graph.Key]graph.Name
	// newNames has the last parts of the names of data stores that a batch adds which has not been written yet.
	newNames map[string]bool
	// newTables are the tables that such a batch adds and that may have two names (see joinDefaultSchemas).
	newTables map[graph.ID]bool
	// scheduled are tasks to be appended to the log before the batch is written.
	scheduled []scheduledTask
	// cause is that of the entry which is being planned; see package reconcile.
	cause uint64
	view  view.View // view shows what has been written; it is opened when needed.
	// schemas has those of view, with what the planned batches add. It is nil while view is.
	schemas *plannedSchemas
	// ahead analyzes the SQL of the batch that is being planned. It may be nil.
	ahead *lookahead
	// histories caches past schemas, written what the contributions have reported that they were read from, and ids
	// the IDs of the names in these.
	histories map[graph.ID][]pastSchema
	written   map[graph.Key]*writerHistory
	ids       graph.IDCache
	clock     schemaClock
}

// A scheduledTask is a delta that an entry makes necessary, with the cause of that entry.
type scheduledTask struct {
	graph.Delta
	cause uint64
}

func (d *derivations) schedule(task graph.Delta) {
	d.scheduled = append(d.scheduled, scheduledTask{task, d.cause})
}

func (d *derivations) init() {
	if d.sources == nil {
		d.sources, d.changedSchemas = map[graph.ID]bool{}, map[graph.ID]bool{}
		d.consulted, d.subjects = map[graph.ID]bool{}, map[graph.Key]graph.Name{}
		d.newNames, d.newTables, d.histories = map[string]bool{}, map[graph.ID]bool{}, map[graph.ID][]pastSchema{}
	}
}

// batchesWritten resets what was only valid until all batches were written.
func (d *derivations) batchesWritten() error {
	clear(d.changedSchemas)
	clear(d.consulted)
	clear(d.subjects)
	clear(d.newNames)
	clear(d.newTables)
	return d.release()
}

// release closes the view.
func (d *derivations) release() (err error) {
	if d.view != nil {
		err = d.view.Close()
	}
	d.view, d.schemas, d.written, d.ids = nil, nil, nil, graph.IDCache{}
	clear(d.histories)
	return err
}

// markCovered marks what will be derived from the SQL of events. It is done before they are written to the log, because
// their content must not change afterwards.
func (n *Node) markCovered(events [][]graph.Delta) {
	if n.options.Derive == nil {
		return
	}
	for _, deltas := range events {
		for i := range deltas {
			if deltas[i].Content.SQL != "" {
				n.markOne(&deltas[i])
			}
		}
	}
}

func (n *Node) markOne(d *graph.Delta) {
	defer func() {
		if r := recover(); r != nil {
			n.logPanic("reading SQL", d, r)
		}
	}()
	n.options.Derive.Covers(d.Subject, &d.Content)
}

// derive plans the lineage derived from a delta that has been planned as p, and calls planned with it.
func (n *Node) derive(ctx context.Context, s *plan.State, d *graph.Delta, p plan.Planned, planned func(plan.Planned)) error {
	if n.options.Derive == nil {
		return nil
	}
	n.scheduleFreezing(d, p)
	if p.Change == nil {
		return nil
	}
	if err := n.trackSchemas(ctx, s, d, p.Change); err != nil {
		return err
	}
	for _, b := range d.Bindings { // the name now has another schema for the users of this table
		n.derivations.schedule(graph.Delta{Task: graph.RederiveUsers, Node: cmp.Or(b.To, b.Name).ID()})
	}
	if _, is := graph.SourceOrigin(d.Origin); is || !p.Change.History || d.Task == graph.SetActivity {
		return nil
	}
	if d.Task == graph.SetVariants && d.Time != 0 {
		return n.deriveVariants(ctx, s, d, planned)
	}
	if d.Task == graph.Retire {
		if err := n.retireDerived(ctx, s, d, planned); err != nil {
			return err
		}
	}
	return n.deriveFrom(ctx, s, d, planned)
}

// retireDerived applies a task graph.Retire to the derived lineage too. If that were deleted instead, and derived again when the task
// is taken back, it would count as a new write, and bring back a table that has been dropped since.
func (n *Node) retireDerived(ctx context.Context, s *plan.State, d *graph.Delta, planned func(plan.Planned)) error {
	next := graph.Delta{Task: graph.Retire, Subject: d.Subject, Origin: graph.DerivedOrigin(d.Origin), Time: d.Time}
	if err := n.loadWhole(ctx, s, next.Subject, next.Origin); err != nil {
		return err
	}
	c := s.Contribution(next.Key())
	if c == nil {
		return nil
	}
	for _, run := range c.Record.Runs {
		if next.Time != 0 && !run.Retires() {
			next.Time = max(next.Time, run.Start+1)
		}
	}
	return n.planDerived(ctx, s, &next, planned)
}

// planDerived plans a delta of derived lineage that has no new names.
func (n *Node) planDerived(ctx context.Context, s *plan.State, d *graph.Delta, planned func(plan.Planned)) error {
	p, err := n.plan(ctx, s, d)
	if err != nil {
		return err
	}
	if planned(p); p.Change == nil {
		return nil
	}
	return n.trackSchemas(ctx, s, d, p.Change)
}

// loadWhole loads a contribution with all its parts, so that its current content is known.
func (n *Node) loadWhole(ctx context.Context, s *plan.State, subject graph.Name, origin string) error {
	return plan.LoadContribution(ctx, n.store, s, graph.Key{Subject: subject.ID(), Origin: origin})
}

// loadSince loads enough of a delta's contribution to know what it has reported from a time on.
func (n *Node) loadSince(ctx context.Context, s *plan.State, d *graph.Delta, at int64) error {
	return plan.LoadSince(ctx, n.store, s, d.Key(), at)
}

// deriveContent calls the deriver with the schemas of a moment, and records which data stores the result depends on.
func (n *Node) deriveContent(ctx context.Context, d *graph.Delta, content *graph.Content, bindings []graph.Binding,
	m *moment) (derived *graph.Content, unresolved [][]string, err error) {
	x := &n.derivations
	x.init()
	var failed error
	fresh := !x.active // nothing was tracked before the first derivation
	var usesUnwritten, hasSought bool
	over := func(name graph.Name) (graph.ID, error) {
		id := x.ids.ID(name)
		node, err := n.resolve(ctx, id)
		x.sources[id], x.sources[node] = true, true
		fresh = fresh || x.changedSchemas[id] || x.changedSchemas[node]
		if err == nil && x.schemas.isAdded(node) {
			// Past schemas are read from the store.
			usesUnwritten, fresh = true, fresh || x.clock.mayHaveChanged(node, m.seenAt()) || x.clock.mayHaveChanged(id, m.seenAt())
		}
		return node, err
	}
	defer func() {
		if r := recover(); r != nil {
			n.logPanic("deriving", d, r)
			derived, unresolved, err = nil, nil, nil
		}
	}()
	find := func(table []string) (graph.Name, bool) {
		hasSought = true
		if err := n.openView(ctx); err != nil {
			failed = errors.Join(failed, err)
			return graph.Name{}, false
		}
		name, ok, err := FindTable(ctx, x.view, d.Subject, content.Dialect, table)
		failed = errors.Join(failed, err)
		return name, ok
	}
	columns := func(name graph.Name) ([]string, bool) {
		if i := slices.IndexFunc(bindings, func(b graph.Binding) bool { return b.Name == name }); i >= 0 {
			name = cmp.Or(bindings[i].To, name)
		}
		id, err := over(name)
		if err != nil {
			failed = errors.Join(failed, err)
			return nil, false
		}
		x.consulted[id] = true
		columns, until, err := n.columnsAt(ctx, name, id, m.seenAt())
		if err != nil {
			failed = errors.Join(failed, err)
			return nil, false
		}
		m.until = min(m.until, until)
		return columns, len(columns) > 0
	}
	if early := x.ahead.take(d, content, columns); early != nil {
		derived, unresolved, hasSought = early.derived, early.unresolved, early.hasSought
	} else {
		derived, unresolved = n.deriveFolded(d.Subject, content, columns, find)
	}
	if failed != nil {
		return nil, nil, fmt.Errorf("read schemas: %w", failed)
	}
	derived = redact.Content(confine(derived, content.Writable)) // the SQL may be that of an earlier version
	for _, table := range unresolved {
		if x.newNames[lastPart(table[len(table)-1])] {
			x.schedule(graph.Delta{Subject: d.Subject, Origin: d.Origin, Task: graph.Rederive, Time: m.from})
			break
		}
	}
	if derived != nil {
		if err := n.activateDerivations(); err != nil {
			return nil, nil, err
		}
		for _, list := range [...][]graph.Dataset{derived.Reads, derived.Writes} {
			for i := range list {
				node, err := over(list[i].Name)
				if err != nil {
					return nil, nil, err
				}
				if hasSought {
					x.consulted[node] = true
				}
			}
		}
	}
	if (fresh || usesUnwritten && hasSought) && derived != nil { // a search finds only what is written
		x.schedule(graph.Delta{Subject: d.Subject, Origin: d.Origin, Task: graph.Rederive, Time: m.from})
	}
	return derived, unresolved, nil
}

// RefusedTag marks a process whose SQL changes a data store that its producer may not change. Its value is one of them.
const RefusedTag = "sql-not-allowed"

// confine removes what a derived content, which may be nil, does to data stores outside a set, unless that is empty.
func confine(derived *graph.Content, writable graph.StoreSet) *graph.Content {
	if derived == nil || len(writable) == 0 {
		return derived
	}
	derived.Writes = slices.DeleteFunc(derived.Writes, func(w graph.Dataset) bool {
		name, outside := dated.Outside(writable, &w)
		if outside {
			derived.Facts.Tags = append(derived.Facts.Tags, graph.Tag{Name: RefusedTag, Value: name.Name})
		}
		return outside
	})
	return derived
}

// activateDerivations records durably that lineage has been derived. Until then there is no need to look for
// dependents.
func (n *Node) activateDerivations() error {
	if n.derivations.active {
		return nil
	}
	n.derivations.active = true
	return n.log.SetMeta(derivesKey, []byte{1})
}

const derivesKey = "derives"
