package temporary

import (
	"context"
	"errors"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/task"
)

// A Survey counts what a graph has of the tables that rules match.
type Survey struct {
	// Tables counts those that reports name, whether they have been dropped or not. Examples are the first of them.
	Tables   int      `json:"tables"`
	Examples []string `json:"examples"`
	// Writers counts the processes that write only such tables, and Others those that use them otherwise.
	Writers int `json:"writers"`
	Others  int `json:"others"`

	// reports has the contributions that name such a table.
	reports map[graph.Key]bool
}

const (
	maxExamples = 20
	// batchSize is how many contributions are read or replaced at a time.
	batchSize = 500
)

// Survey reads all of the graph. It changes nothing.
func (s *Splicer) Survey(ctx context.Context) (Survey, error) {
	survey := Survey{Examples: []string{}, reports: map[graph.Key]bool{}}
	tables, writesOthers := map[graph.ID]bool{}, map[graph.ID]bool{}
	visit := func(v plan.Version) {
		set := s.Rules.tablesOf(v.Content)
		if system := graph.System(v.Record.Origin); set == nil || !isReport(&graph.Delta{Origin: system}) || system == task.Origin || system == "lifetime" {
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
		if survey.reports[key] = true; key.Subject.Kind() == graph.ProcessKind {
			writesOthers[key.Subject] = writesOthers[key.Subject] || len(v.Content.Writes) == 0 ||
				slices.ContainsFunc(v.Content.Writes, func(w graph.Dataset) bool { return set[w.Name.ID()].treatment == keep })
		}
	}
	var subjects []graph.ID
	for record, err := range s.Graph.Contributions(ctx, graph.Key{}) {
		if err == nil && len(subjects) == batchSize {
			err, subjects = s.read(ctx, view.At{}, subjects, visit), nil
		}
		if err != nil {
			return survey, err
		}
		subjects = append(subjects, record.Subject.ID())
	}
	err := s.read(ctx, view.At{}, subjects, visit)
	for _, others := range writesOthers {
		if others {
			survey.Others++
		}
	}
	survey.Tables, survey.Writers = len(tables), len(writesOthers)-survey.Others
	slices.Sort(survey.Examples)
	return survey, err
}

// read calls f with the contributions of subjects that report anything, with the names that were reported.
func (s *Splicer) read(ctx context.Context, at view.At, subjects []graph.ID, f func(plan.Version)) error {
	v, err := s.Graph.View(ctx, at)
	if err != nil {
		return err
	}
	slices.SortFunc(subjects, graph.ID.Compare)
	_, err = v.Contributions(ctx, slices.Compact(subjects), func(version plan.Version) error {
		if version.Content == nil || at.AsOf.IsZero() && version.Record.DeletedAt() != 0 {
			return ctx.Err()
		}
		for _, b := range version.Record.Bindings {
			if !b.To.IsZero() && b.To.DataStore() != b.Name.DataStore() {
				version.Content = version.Content.Bound([]graph.Binding{{Name: b.To, To: b.Name}}, 0)
			}
		}
		f(version)
		return ctx.Err()
	})
	return errors.Join(err, v.Close())
}
