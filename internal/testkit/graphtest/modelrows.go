package graphtest

import (
	"context"
	"maps"
	"slices"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// modelRows are all rows of a model. They are immutable.
type modelRows struct {
	marks         map[string]graph.Mark
	contributions map[graph.Key]*lockedContribution
	names         map[graph.ID]graph.Name
	flows         map[graph.Row]map[graph.Key][]graph.Target
	columns       map[graph.ID][]graph.ID // columns that have flows, by data store
	facts         map[graph.ID][]view.ReportedFacts
	columnRows    map[graph.ID][]plan.ColumnRow
	aliasTargets  map[graph.ID][]graph.ID
	aliasSources  map[graph.ID][]graph.ID
	index         map[graph.ID]map[graph.Key]bool
	deletions     map[graph.ID]plan.Deletions
	observed      map[graph.ID]map[string][]byte
	partitions    map[graph.ID]map[string]int64
	changed       []graph.ID
}

// A lockedContribution serialises the use of a contribution, which caches what it decodes.
type lockedContribution struct {
	sync.Mutex
	*plan.Contribution
}

// derive returns the rows for the current records. The caller must hold m.mu.
func (m *Model) derive() (*modelRows, error) {
	if m.rows != nil {
		return m.rows, nil
	}
	r := &modelRows{
		marks:         map[string]graph.Mark{m.region: m.mark},
		contributions: map[graph.Key]*lockedContribution{},
		names:         maps.Clone(m.names),
		flows:         map[graph.Row]map[graph.Key][]graph.Target{},
		columns:       map[graph.ID][]graph.ID{},
		facts:         map[graph.ID][]view.ReportedFacts{},
		columnRows:    map[graph.ID][]plan.ColumnRow{},
		aliasTargets:  map[graph.ID][]graph.ID{},
		aliasSources:  map[graph.ID][]graph.ID{},
		index:         map[graph.ID]map[graph.Key]bool{},
		deletions:     map[graph.ID]plan.Deletions{},
		observed:      map[graph.ID]map[string][]byte{},
		partitions:    map[graph.ID]map[string]int64{},
		changed:       m.changed,
	}
	for k, record := range m.records {
		if m.contributions[k] == nil {
			m.contributions[k] = &lockedContribution{Contribution: plan.NewContribution(record, m.parts[k])}
		}
		r.contributions[k] = m.contributions[k]
		c := r.contributions[k].Contribution
		version, err := c.At(plan.Forever)
		if err != nil {
			return nil, err
		}
		if version.Content != nil {
			r.add(k, &version)
		}
		if err := r.addIndex(k, c); err != nil {
			return nil, err
		}
	}
	writers := map[graph.ID][]*plan.Contribution{}
	for id, keys := range r.index {
		for k, writes := range keys {
			if writes {
				writers[id] = append(writers[id], r.contributions[k].Contribution)
			}
		}
	}
	for id, contributions := range writers {
		deletions, err := plan.DeletionsOf(id, contributions)
		if err != nil {
			return nil, err
		}
		if len(deletions) > 0 {
			r.deletions[id] = deletions
		}
		for _, p := range deletions {
			if !p.RenamedTo.IsZero() {
				r.aliasSources[p.RenamedTo.ID()] = append(r.aliasSources[p.RenamedTo.ID()], id)
			}
		}
	}
	for id, facets := range m.observed {
		r.observed[id] = map[string][]byte{}
		for name, s := range facets {
			r.observed[id][name] = s.json
		}
	}
	for id, ps := range m.partitions {
		r.partitions[id] = maps.Clone(ps)
	}
	m.rows = r
	return r, nil
}

// add adds the rows of a contribution's current version.
func (r *modelRows) add(k graph.Key, version *plan.Version) {
	rows := plan.Derive(version.Record.Subject, k.Origin, version.Content)
	for row, targets := range rows.Flows {
		if r.flows[row] == nil {
			r.flows[row] = map[graph.Key][]graph.Target{}
		}
		r.flows[row][k] = targets
		if base := row.Node.Base(); row.Node.IsColumn() && !slices.Contains(r.columns[base], row.Node) {
			r.columns[base] = append(r.columns[base], row.Node)
		}
	}
	for _, p := range rows.Facts {
		r.facts[p.Node] = append(r.facts[p.Node], view.ReportedFacts{Rank: p.Rank, From: version.From, Contribution: k,
			Facts: p.Facts})
	}
	for _, n := range rows.Columns {
		r.columnRows[n.Column.Base()] = append(r.columnRows[n.Column.Base()], n)
	}
	for _, a := range rows.Aliases {
		if !slices.Contains(r.aliasTargets[a[0]], a[1]) {
			r.aliasTargets[a[0]] = append(r.aliasTargets[a[0]], a[1])
			r.aliasSources[a[1]] = append(r.aliasSources[a[1]], a[0])
		}
	}
}

// addIndex records which nodes any version of a contribution reports, and which ones it writes.
func (r *modelRows) addIndex(k graph.Key, c *plan.Contribution) error {
	note := func(n graph.Name, writes bool) {
		base := n.ID().Base()
		if r.index[base] == nil {
			r.index[base] = map[graph.Key]bool{}
		}
		r.index[base][k] = r.index[base][k] || writes
	}
	note(c.Record.Subject, false)
	contents, err := c.Contents()
	for _, content := range contents {
		content.EachName(c.Record.Subject, note)
	}
	return err
}

// sorted returns the keys of m in order.
func sorted[V any](m map[graph.Key]V) []graph.Key {
	return slices.SortedFunc(maps.Keys(m), graph.Key.Compare)
}

// The methods below implement view.RowReader.

func (r *modelRows) Marks() map[string]graph.Mark { return r.marks }

func (r *modelRows) Close() error { return nil }

func (r *modelRows) AliasTargets(from graph.ID) ([]graph.ID, error) {
	return slices.SortedFunc(slices.Values(r.aliasTargets[from]), graph.ID.Compare), nil
}

func (r *modelRows) AliasSources(to graph.ID) ([]graph.ID, error) {
	return slices.SortedFunc(slices.Values(r.aliasSources[to]), graph.ID.Compare), nil
}

func (r *modelRows) Deletions(node graph.ID) (plan.Deletions, error) { return r.deletions[node], nil }

func (r *modelRows) Names(_ context.Context, ids []graph.ID, emit func(graph.ID, graph.Name) error) error {
	for _, id := range ids {
		if n, ok := r.names[id]; ok {
			if err := emit(id, n); err != nil {
				return err
			}
		}
	}
	return nil
}

func (r *modelRows) Flows(_ context.Context, f view.FlowQuery, names []graph.ID,
	emit func(graph.ID, graph.Key, []graph.Target) error) error {
	for _, name := range names {
		nodes := []graph.ID{name}
		if f.IncludeColumns {
			nodes = append(nodes, r.columns[name]...)
		}
		for _, node := range nodes {
			row := r.flows[graph.Row{Layer: f.Layer, Dir: f.Dir, Node: node}]
			for _, k := range sorted(row) {
				if err := emit(node, k, row[k]); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

func (r *modelRows) Facts(_ context.Context, names []graph.ID, emit func(graph.ID, view.ReportedFacts) error) error {
	for _, name := range names {
		for _, p := range r.facts[name] {
			if err := emit(name, p); err != nil {
				return err
			}
		}
	}
	return nil
}

func (r *modelRows) Columns(_ context.Context, base graph.ID, emit func(plan.ColumnRow) error) error {
	for _, n := range r.columnRows[base] {
		if err := emit(n); err != nil {
			return err
		}
	}
	return nil
}

func (r *modelRows) Observed(_ context.Context, name graph.ID) (map[string][]byte, error) {
	return r.observed[name], nil
}

func (r *modelRows) Partitions(_ context.Context, name graph.ID, emit func(view.Partition) error) error {
	for p, at := range r.partitions[name] {
		if err := emit(view.Partition{Name: p, Created: at}); err != nil {
			return err
		}
	}
	return nil
}

func (r *modelRows) Contributors(_ context.Context, names []graph.ID, emit func(graph.ID, graph.Key) error) error {
	for _, name := range names {
		for _, k := range sorted(r.index[name]) {
			if err := emit(name, k); err != nil {
				return err
			}
		}
	}
	return nil
}

func (r *modelRows) Contributions(_ context.Context, keys []graph.Key, emit func(*plan.Contribution) error) error {
	for _, want := range keys {
		for _, k := range sorted(r.contributions) {
			if k.Subject != want.Subject || want.Origin != "" && k.Origin != want.Origin {
				continue
			}
			c := r.contributions[k]
			c.Lock()
			err := emit(c.Contribution)
			c.Unlock()
			if err != nil {
				return err
			}
		}
	}
	return nil
}

func (r *modelRows) Records(ctx context.Context, subject graph.ID, emit func(*plan.Record) error) error {
	return r.Contributions(ctx, []graph.Key{{Subject: subject}},
		func(c *plan.Contribution) error { return emit(&c.Record) })
}

func (r *modelRows) Search(_ context.Context, text string, after view.Rank, emit func(view.Rank) (bool, error)) error {
	var ranks []view.Rank
	for id, n := range r.names {
		if rank := view.RankName(view.SearchText(n), text, id); rank.Class != view.NoMatch && rank.Compare(after) > 0 {
			ranks = append(ranks, rank)
		}
	}
	slices.SortFunc(ranks, view.Rank.Compare)
	for _, rank := range ranks {
		if more, err := emit(rank); err != nil || !more {
			return err
		}
	}
	return nil
}

func (r *modelRows) AliasedNames(_ context.Context, after graph.ID, emit func(graph.ID) (bool, error)) error {
	for _, id := range slices.SortedFunc(maps.Keys(r.aliasTargets), graph.ID.Compare) {
		if id.Compare(after) <= 0 {
			continue
		}
		if more, err := emit(id); err != nil || !more {
			return err
		}
	}
	return nil
}

func (r *modelRows) ChangedSubjects(_ context.Context, emit func(graph.ID) (bool, error)) error {
	for _, subject := range slices.Backward(r.changed) {
		if more, err := emit(subject); err != nil || !more {
			return err
		}
	}
	return nil
}
