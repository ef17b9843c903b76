// Package graphtest has the tests and tools with which store engines and the packages above them are tested.
//
//	Suite           tests that every store engine must pass
//	Model           a simple store in memory, with which engines are compared
//	FederatedModel  a Model of the graph of several regions, for tests of the federation
//	Random          random deltas over a small set of names
//	History         a sequence of random batches, applied to a Model and to stores
//	Feeder, Feed    plan deltas and apply them to stores, as a region does
//	RandomQuery     a random query, with its results as text
//	Dump            everything that a view has about given nodes, as text
//	Packages        a graph of real package dependencies
//
// The stories in testdata/stories describe the behaviour of the graph in small examples.
package graphtest

import (
	"context"
	"iter"
	"maps"
	"slices"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// A Model is a store that keeps records and parts in maps, and derives all rows again for each view. Since it ignores
// the differences that Plan computes, it shows whether an engine that applies them ends in the same graph.
type Model struct {
	region string

	mu            sync.Mutex // guards the fields below
	mark          graph.Mark
	records       map[graph.Key]plan.Record
	parts         map[graph.Key]map[uint64][]byte
	names         map[graph.ID]graph.Name
	observed      map[graph.ID]map[string]observedFacet
	partitions    map[graph.ID]map[string]int64 // creation times
	stream        []plan.StreamEntry
	changed       []graph.ID // the subjects of visible changes
	rows          *modelRows // nil if they have to be derived
	contributions map[graph.Key]*lockedContribution
}

// An observedFacet is the JSON of a facet and the time when it was observed.
type observedFacet struct {
	at   int64
	json []byte
}

// NewModel returns an empty model of one region.
func NewModel(region string) *Model {
	return &Model{
		region:        region,
		records:       map[graph.Key]plan.Record{},
		parts:         map[graph.Key]map[uint64][]byte{},
		names:         map[graph.ID]graph.Name{},
		observed:      map[graph.ID]map[string]observedFacet{},
		partitions:    map[graph.ID]map[string]int64{},
		contributions: map[graph.Key]*lockedContribution{},
	}
}

// Load implements view.Store.
func (m *Model) Load(_ context.Context, n plan.Need, s *plan.State) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	rows, err := m.derive()
	if err != nil {
		return err
	}
	for _, k := range n.Contributions {
		r, ok := m.records[k]
		if !ok {
			s.PutContribution(k, nil, nil)
			continue
		}
		s.PutContribution(k, &r, m.parts[k])
	}
	for _, id := range n.Deletions {
		s.PutDeletions(id, rows.deletions[id])
	}
	for _, id := range n.Writers {
		var keys []graph.Key
		for k, writes := range rows.index[id] {
			if writes {
				keys = append(keys, k)
			}
		}
		s.PutWriters(id, keys)
	}
	return nil
}

// Apply implements view.Store.
func (m *Model) Apply(_ context.Context, b plan.Batch) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if b.Mark.Position <= m.mark.Position {
		return nil
	}
	m.mark, m.rows = b.Mark, nil
	m.stream = append(m.stream, b.Stream...)
	for i := range b.Changes {
		c := &b.Changes[i]
		delete(m.contributions, c.Key)
		if c.Visible() {
			m.changed = append(m.changed, c.Key.Subject)
		}
		if m.parts[c.Key] == nil {
			m.parts[c.Key] = map[uint64][]byte{}
		}
		m.parts[c.Key] = maps.Clone(m.parts[c.Key])
		maps.Copy(m.parts[c.Key], c.PutParts)
		for _, h := range c.DropParts {
			delete(m.parts[c.Key], h)
		}
		for _, n := range c.Names {
			if have, ok := m.names[n.ID()]; !ok || n.Compare(have) < 0 {
				m.names[n.ID()] = n
			}
		}
	}
	for _, t := range b.Refreshes {
		if t.Record != nil {
			delete(m.contributions, t.Key)
			if len(t.Record.Runs) == 0 {
				delete(m.records, t.Key)
			} else {
				m.records[t.Key] = *t.Record
			}
		}
		for _, s := range t.Observed {
			if err := m.observe(s, t.Time); err != nil {
				return err
			}
		}
	}
	return nil
}

// ForgetScopes leaves the runs as 25457b2 and earlier releases have stored them: without whether they have named datasets,
// their shapes and their days.
func (m *Model) ForgetScopes() {
	m.mu.Lock()
	defer m.mu.Unlock()
	for k, r := range m.records {
		r = plan.Record{Subject: r.Subject, Origin: r.Origin, Runs: slices.Clone(r.Runs), Bindings: r.Bindings, Removals: r.Removals}
		for i := range r.Runs {
			r.Runs[i].Scope, r.Runs[i].Muted, r.Runs[i].Shape = plan.ScopeUnknown, false, 0
		}
		m.records[k] = r
	}
	m.rows = nil
	clear(m.contributions)
}

// observe records observed facets and partitions.
func (m *Model) observe(s graph.Observation, at int64) error {
	id := s.Name.ID()
	facets, err := graph.SplitFacets(s.Facets)
	if err != nil {
		return err
	}
	if m.observed[id] == nil {
		m.observed[id] = map[string]observedFacet{}
	}
	for name, b := range facets {
		if have := m.observed[id][name]; have.json == nil || graph.Newer(at, b, have.at, have.json) {
			m.observed[id][name] = observedFacet{at, b}
		}
	}
	for _, p := range s.Partitions {
		if m.partitions[id] == nil {
			m.partitions[id] = map[string]int64{}
		}
		if have, ok := m.partitions[id][p]; !ok || at < have {
			m.partitions[id][p] = at
		}
	}
	return nil
}

// Applied implements view.Store.
func (m *Model) Applied(context.Context) (graph.Mark, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.mark, nil
}

// Contributions implements view.Store.
func (m *Model) Contributions(_ context.Context, after graph.Key) iter.Seq2[plan.Record, error] {
	m.mu.Lock()
	records := maps.Clone(m.records)
	m.mu.Unlock()
	return func(yield func(plan.Record, error) bool) {
		for _, k := range slices.SortedFunc(maps.Keys(records), graph.Key.Compare) {
			if k.Compare(after) > 0 && !yield(records[k], nil) {
				return
			}
		}
	}
}

// Names implements view.Store.
func (m *Model) Names(context.Context) iter.Seq2[graph.Name, error] {
	m.mu.Lock()
	names := slices.SortedFunc(maps.Values(m.names), graph.Name.Compare)
	m.mu.Unlock()
	return func(yield func(graph.Name, error) bool) {
		for _, n := range names {
			if n.Column == "" && !yield(n, nil) {
				return
			}
		}
	}
}

// Close implements view.Store.
func (m *Model) Close() error { return nil }

// View implements view.Store.
func (m *Model) View(_ context.Context, at view.At) (view.View, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	rows, err := m.derive()
	if err != nil {
		return nil, err
	}
	when := int64(plan.Forever)
	if !at.AsOf.IsZero() {
		when = at.AsOf.UnixNano()
	}
	return view.NewView(rows, when), nil
}
