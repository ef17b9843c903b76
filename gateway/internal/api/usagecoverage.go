package api

import (
	"context"
	"slices"
	"strings"
	"time"

	"headwater/analysis/report"
	"headwater/analysis/tags"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/usage"
	"headwater/internal/doubt"
	"headwater/internal/problem"
)

// maxUnloggedNamed is how many of the tables without a log a doubt names.
const maxUnloggedNamed = 20

// basisOfReadsOfTag returns what the reads of all tables with a tag rest on: that each of these has a query log.
func (q *query) basisOfReadsOfTag(ctx context.Context, a *usageAnswer, question usage.Question) (basis, error) {
	s, b := sessionOf(ctx), a.basis(problem.Value{})
	index := s.allTags(ctx)
	if index == nil || len(a.gaps) > 0 { // the logs may be in the missing region
		return b, nil
	}

	// The log of the last day may not have been sent yet.
	const day = 24 * time.Hour
	end := slices.MinFunc([]time.Time{question.To, s.now()}, time.Time.Compare)
	enough, logged := max(1, int(end.Sub(a.From.Truncate(day))/day)), map[string]bool{}
	for _, c := range a.Covered {
		logged[c.Namespace] = logged[c.Namespace] || c.Days >= enough
	}

	name, value, hasValue := strings.Cut(question.Tag, "=")
	isAsked := func(m tags.Mark) bool {
		return strings.EqualFold(m.Name, name) && (!hasValue || strings.EqualFold(m.Value, value))
	}
	var tagged, unlogged []graph.ID
	for id, marks := range index.All() {
		if id.Kind() == graph.DataStoreKind && slices.ContainsFunc(marks, isAsked) {
			tagged = append(tagged, id.Base())
		}
	}
	v, err := s.view(ctx, view.At{})
	if err != nil {
		return b, err
	}
	ctx, cancel := s.readContext(ctx)
	defer cancel()
	gaps, err := v.Nodes(ctx, graph.SortedSet(tagged), view.WantBrief, func(n view.Node) error {
		isLogged := func(n graph.Name) bool { return logged[n.Namespace] }
		hasLog := isLogged(n.Name) || slices.ContainsFunc(n.Aliases, isLogged)
		if n.Deleted == 0 && report.IsStorage(n.Facts.Kind) && !hasLog {
			unlogged = append(unlogged, n.ID)
		}
		return nil
	})
	b.gaps = append(b.gaps, gaps...)
	if count := len(unlogged); count > 0 {
		named := unlogged[:min(count, maxUnloggedNamed)]
		b.own = append(b.own, doubt.OfProblem(doubt.NoLog, named, problem.TagUnlogged.New(count)))
	}
	return b, err
}
