package pebble

import (
	"context"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

var _ view.Prefetcher = (*stateView)(nil)

// Remote implements view.Prefetcher.
func (v *stateView) Remote() bool { return v.remote != nil }

// Prefetch implements view.Prefetcher.
func (v *stateView) Prefetch(ctx context.Context, r view.PrefetchRequest) (view.RowReader, error) {
	a := &prefetched{
		RowReader:    v,
		names:        map[graph.ID]*graph.Name{},
		facts:        map[graph.ID][]view.ReportedFacts{},
		columns:      map[graph.ID][]plan.ColumnRow{},
		contributors: map[graph.ID][]graph.Key{},
		records:      map[graph.ID][]*plan.Record{},
		observed:     map[graph.ID]map[string][]byte{},
		partitions:   map[graph.ID][]view.Partition{},
	}
	if err := a.readNames(ctx, v, &r); err != nil {
		return nil, err
	}
	return a, a.readObserved(ctx, v.remote, &r)
}

// A prefetched RowReader answers from rows that were read in advance, and passes other requests on.
type prefetched struct {
	view.RowReader
	names        map[graph.ID]*graph.Name // nil for names that do not exist
	facts        map[graph.ID][]view.ReportedFacts
	columns      map[graph.ID][]plan.ColumnRow
	contributors map[graph.ID][]graph.Key
	records      map[graph.ID][]*plan.Record
	observed     map[graph.ID]map[string][]byte
	partitions   map[graph.ID][]view.Partition
}

// readNames reads the names, current facts and records of the requested nodes.
func (a *prefetched) readNames(ctx context.Context, v *stateView, r *view.PrefetchRequest) error {
	if len(r.Names) == 0 {
		return nil
	}
	for _, id := range r.Names {
		a.names[id] = nil
	}
	names := r.Names
	if !r.Historical {
		err := a.readColumns(ctx, &v.rows, names)
		if err != nil {
			return err
		}
		if names, err = a.readCopies(v, names); err != nil || len(names) == 0 {
			return err
		}
	}
	if err := v.Names(ctx, names, func(id graph.ID, n graph.Name) error {
		a.names[id] = &n
		return nil
	}); err != nil {
		return err
	}
	if !r.Historical {
		if err := a.readFacts(ctx, &v.rows, names); err != nil {
			return err
		}
	}
	if err := a.readRecords(ctx, v, names); err != nil {
		return err
	}
	if !r.Historical {
		v.store.keepCopies(v.mark, a.newCopies(names))
	}
	return nil
}

// readRecords reads the records of the processes among names, and of the other names of their jobs. A job is deleted
// only if it is under all its names, and a local copy does not tell whether its name keeps the job alive.
func (a *prefetched) readRecords(ctx context.Context, v *stateView, names []graph.ID) error {
	resolver, seen := view.NewResolver(v, plan.Forever), map[graph.ID]bool{}
	var subjects []graph.Key
	for _, id := range names {
		if id.Kind() != graph.ProcessKind || seen[id] {
			continue
		}
		job, err := resolver.Node(id)
		if err != nil {
			return err
		}
		members, err := resolver.NamesOf(job)
		if err != nil {
			return err
		}
		for _, member := range members {
			subjects = append(subjects, graph.Key{Subject: member})
			seen[member], a.records[member] = true, nil
		}
	}
	return v.remoteRecords(ctx, subjects, func(record *plan.Record) error {
		id := record.Subject.ID()
		a.records[id] = append(a.records[id], record)
		return nil
	})
}

// readColumns reads the columns of the data stores among names. They are remote until the store is converted.
func (a *prefetched) readColumns(ctx context.Context, r *rows, names []graph.ID) error {
	var bases []graph.ID
	for _, id := range names {
		if id.Kind() == graph.DataStoreKind && r.unpacked != nil {
			a.columns[id], bases = nil, append(bases, id)
		}
	}
	return r.columns(ctx, bases, func(id graph.ID, row plan.ColumnRow) error {
		a.columns[id] = append(a.columns[id], row)
		return nil
	})
}

// readFacts reads the current facts of names, and the contributors of names without facts.
func (a *prefetched) readFacts(ctx context.Context, r *rows, names []graph.ID) error {
	for _, id := range names {
		a.facts[id] = nil
	}
	if err := r.Facts(ctx, names, func(id graph.ID, p view.ReportedFacts) error {
		a.facts[id] = append(a.facts[id], p)
		return nil
	}); err != nil {
		return err
	}
	var unreported []graph.ID
	for _, id := range names {
		if len(a.facts[id]) == 0 {
			unreported = append(unreported, id)
			a.contributors[id] = nil
		}
	}
	if len(unreported) == 0 {
		return nil
	}
	return r.Contributors(ctx, unreported, func(id graph.ID, k graph.Key) error {
		a.contributors[id] = append(a.contributors[id], k)
		return nil
	})
}

// readObserved reads observed facets and partitions, as far as they are wanted.
func (a *prefetched) readObserved(ctx context.Context, snapshot RemoteSnapshot, r *view.PrefetchRequest) error {
	all := append(append([]graph.ID(nil), r.Names...), r.Extras...)
	if len(all) == 0 {
		return nil
	}
	if r.Want&view.WantObserved != 0 {
		for _, id := range all {
			a.observed[id] = map[string][]byte{}
		}
		if err := snapshot.Observed(ctx, all, func(id graph.ID, facet string, json []byte) error {
			a.observed[id][facet] = json
			return nil
		}); err != nil {
			return err
		}
	}
	if r.Want&view.WantPartitions == 0 {
		return nil
	}
	for _, id := range all {
		a.partitions[id] = nil
	}
	return snapshot.Partitions(ctx, all, func(id graph.ID, p view.Partition) error {
		a.partitions[id] = append(a.partitions[id], p)
		return nil
	})
}

// hasAll reports whether m has all ids.
func hasAll[V any](m map[graph.ID]V, ids []graph.ID) bool {
	for _, id := range ids {
		if _, ok := m[id]; !ok {
			return false
		}
	}
	return true
}

// emitAll emits the values that m has for ids.
func emitAll[V any](m map[graph.ID][]V, ids []graph.ID, emit func(graph.ID, V) error) error {
	for _, id := range ids {
		for _, v := range m[id] {
			if err := emit(id, v); err != nil {
				return err
			}
		}
	}
	return nil
}

// The methods below implement view.RowReader.

func (a *prefetched) Names(ctx context.Context, ids []graph.ID, emit func(graph.ID, graph.Name) error) error {
	if !hasAll(a.names, ids) {
		return a.RowReader.Names(ctx, ids, emit)
	}
	for _, id := range ids {
		if n := a.names[id]; n != nil {
			if err := emit(id, *n); err != nil {
				return err
			}
		}
	}
	return nil
}

func (a *prefetched) Facts(ctx context.Context, ids []graph.ID, emit func(graph.ID, view.ReportedFacts) error) error {
	if !hasAll(a.facts, ids) {
		return a.RowReader.Facts(ctx, ids, emit)
	}
	return emitAll(a.facts, ids, emit)
}

func (a *prefetched) Columns(ctx context.Context, base graph.ID, emit func(plan.ColumnRow) error) error {
	ids := []graph.ID{base}
	if !hasAll(a.columns, ids) {
		return a.RowReader.Columns(ctx, base, emit)
	}
	return emitAll(a.columns, ids, func(_ graph.ID, row plan.ColumnRow) error { return emit(row) })
}

func (a *prefetched) Contributors(ctx context.Context, ids []graph.ID, emit func(graph.ID, graph.Key) error) error {
	if !hasAll(a.contributors, ids) {
		return a.RowReader.Contributors(ctx, ids, emit)
	}
	return emitAll(a.contributors, ids, emit)
}

func (a *prefetched) Records(ctx context.Context, subject graph.ID, emit func(*plan.Record) error) error {
	ids := []graph.ID{subject}
	if !hasAll(a.records, ids) {
		return a.RowReader.Records(ctx, subject, emit)
	}
	return emitAll(a.records, ids, func(_ graph.ID, record *plan.Record) error { return emit(record) })
}

func (a *prefetched) Observed(ctx context.Context, name graph.ID) (map[string][]byte, error) {
	if observed, ok := a.observed[name]; ok {
		return observed, nil
	}
	return a.RowReader.Observed(ctx, name)
}

func (a *prefetched) Partitions(ctx context.Context, name graph.ID, emit func(view.Partition) error) error {
	ids := []graph.ID{name}
	if !hasAll(a.partitions, ids) {
		return a.RowReader.Partitions(ctx, name, emit)
	}
	return emitAll(a.partitions, ids, func(_ graph.ID, p view.Partition) error { return emit(p) })
}
