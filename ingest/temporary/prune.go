package temporary

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest"
)

// Origin is that of the reports which mark pruned tables as deleted.
const Origin = "temporary"

// A Survey counts what a graph has of the tables that rules match.
type Survey struct {
	// Tables counts those that reports name, whether they have been dropped or not. Examples are the first of them.
	Tables   int      `json:"tables"`
	Examples []string `json:"examples"`
	// Writers counts the processes that write only such tables, and Others those that use them otherwise.
	Writers int `json:"writers"`
	Others  int `json:"others"`

	// reports has the time of the last event of each contribution that names such a table.
	reports map[graph.Key]int64
}

const (
	maxExamples = 20
	// pruneBatch is how many contributions are read or replaced at a time.
	pruneBatch = 500
)

// Survey reads all of the graph. It changes nothing.
func (s *Splicer) Survey(ctx context.Context) (Survey, error) {
	survey := Survey{Examples: []string{}, reports: map[graph.Key]int64{}}
	tables, writesOthers := map[graph.ID]bool{}, map[graph.ID]bool{}
	visit := func(v plan.Version) {
		set := s.Rules.tablesOf(v.Content)
		if set == nil || !isReport(&graph.Delta{Origin: v.Record.Origin}) {
			return
		}
		for _, t := range set {
			if id := t.name.ID(); !tables[id] {
				if tables[id] = true; len(survey.Examples) < maxExamples {
					survey.Examples = append(survey.Examples, t.name.Namespace+" "+t.name.Name)
				}
			}
		}
		key := v.Record.Key()
		key.Origin, _ = graph.SourceOrigin(key.Origin) // what is derived goes with what it is derived from
		last, _ := v.Record.LastEvents()
		if survey.reports[key] = max(survey.reports[key], last); key.Subject.Kind() == graph.ProcessKind {
			writesOthers[key.Subject] = writesOthers[key.Subject] || len(v.Content.Writes) == 0 ||
				slices.ContainsFunc(v.Content.Writes, func(w graph.Dataset) bool { return set[w.Name.ID()].treatment == keep })
		}
	}
	var subjects []graph.ID
	for record, err := range s.Graph.Contributions(ctx, graph.Key{}) {
		if err == nil && len(subjects) == pruneBatch {
			err, subjects = s.read(ctx, subjects, visit), nil
		}
		if err != nil {
			return survey, err
		}
		subjects = append(subjects, record.Subject.ID())
	}
	err := s.read(ctx, subjects, visit)
	for _, others := range writesOthers {
		if others {
			survey.Others++
		}
	}
	survey.Tables, survey.Writers = len(tables), len(writesOthers)-survey.Others
	slices.Sort(survey.Examples)
	return survey, err
}

// read calls f with the contributions of subjects that report anything.
func (s *Splicer) read(ctx context.Context, subjects []graph.ID, f func(plan.Version)) error {
	v, err := s.Graph.View(ctx, view.At{})
	if err != nil {
		return err
	}
	slices.SortFunc(subjects, graph.ID.Compare)
	_, err = v.Contributions(ctx, slices.Compact(subjects), func(version plan.Version) error {
		if version.Content != nil && version.Record.DeletedAt() == 0 {
			f(version)
		}
		return ctx.Err()
	})
	return errors.Join(err, v.Close())
}

// A Sink is the region whose graph is pruned.
type Sink interface {
	ingest.Sink
	ingest.StateSink
}

// Prune replaces what is stored about temporary tables by what would have been stored under the rules, in the order in which it was
// reported. It returns what there was. After an interruption it can be called again, while the tables are still remembered.
func (s *Splicer) Prune(ctx context.Context, sink Sink) (Survey, error) {
	survey, err := s.Survey(ctx)
	if err != nil {
		return survey, err
	}
	keys := slices.SortedFunc(maps.Keys(survey.reports), func(a, b graph.Key) int {
		return cmp.Or(cmp.Compare(survey.reports[a], survey.reports[b]), a.Compare(b))
	})
	for batch := range slices.Chunk(keys, pruneBatch) {
		if err := s.prune(ctx, sink, batch); err != nil {
			return survey, err
		}
	}
	return survey, nil
}

func (s *Splicer) prune(ctx context.Context, sink Sink, keys []graph.Key) error {
	subjects := make([]graph.ID, len(keys))
	for i, key := range keys {
		subjects[i] = key.Subject
	}
	stored := map[graph.Key]plan.Version{}
	if err := s.read(ctx, subjects, func(v plan.Version) { stored[v.Record.Key()] = v }); err != nil {
		return err
	}
	receipt, err := sink.Update(ctx, func(state ingest.State) (d ingest.Delivery, _ error) {
		for _, key := range keys {
			if v, ok := stored[key]; ok {
				derived := stored[graph.Key{Subject: key.Subject, Origin: graph.DerivedOrigin(key.Origin)}]
				d.Events = append(d.Events, slices.Concat(s.replacement(state, v), s.deletions(v), s.deletions(derived)))
			}
		}
		return d, nil
	})
	if err != nil {
		return err
	}
	return sink.WaitApplied(ctx, receipt)
}

// replacement returns the deltas that replace a contribution, from right after its last event on.
func (s *Splicer) replacement(state ingest.State, v plan.Version) []graph.Delta {
	last, _ := v.Record.LastEvents()
	d := graph.Delta{Subject: v.Record.Subject, Origin: v.Record.Origin, Time: last + 1, Content: *v.Content}
	x := splicing{Splicer: s, memory: newMemory(state, time.Now())}
	x.add(d, slices.ContainsFunc(v.Record.Runs, func(r plan.Run) bool { return r.ID != "" }))
	if s.Rules.Match(d.Subject) {
		x.result = slices.DeleteFunc(x.result, func(r graph.Delta) bool { return r.Key() == d.Key() })
	}
	if !slices.ContainsFunc(x.result, func(r graph.Delta) bool { return r.Key() == d.Key() }) {
		x.result = append(x.result, graph.Delta{Subject: d.Subject, Origin: d.Origin, State: graph.Deleting, Time: d.Time})
	}
	return x.result
}

// deletions returns the deltas that mark the temporary tables of a contribution as deleted: a name that was reported once stays a
// node. v may be zero.
func (s *Splicer) deletions(v plan.Version) (deltas []graph.Delta) {
	if v.Content == nil {
		return nil
	}
	last, _ := v.Record.LastEvents()
	for _, t := range s.Rules.tablesOf(v.Content) {
		gone := graph.Content{Writes: []graph.Dataset{{Name: t.key, Lifecycle: graph.LifecycleDrop}}}
		deltas = append(deltas, graph.Delta{Subject: t.key, Origin: Origin, Time: last + 1, Content: gone})
	}
	return deltas
}
