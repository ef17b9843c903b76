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
	enough, loggedDays := max(1, int(end.Sub(a.From.Truncate(day))/day)), map[string]int{}
	for _, c := range a.Covered {
		loggedDays[c.Namespace] = max(loggedDays[c.Namespace], c.Days)
	}

	// Find the tables with the tag, and how many days of the period their logs have.
	name, value, hasValue := strings.Cut(question.Tag, "=")
	isAsked := func(m tags.Mark) bool {
		return strings.EqualFold(m.Name, name) && (!hasValue || strings.EqualFold(m.Value, value))
	}
	var tagged, unlogged, partlyLogged []graph.ID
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
		days := loggedDays[n.Name.Namespace]
		for _, alias := range n.Aliases {
			days = max(days, loggedDays[alias.Namespace])
		}
		switch {
		case n.Deleted != 0 || !report.IsStorage(n.Facts.Kind):
		case days == 0:
			unlogged = append(unlogged, n.ID)
		case days < enough:
			partlyLogged = append(partlyLogged, n.ID)
		}
		return nil
	})
	b.gaps = append(b.gaps, gaps...)
	addDoubt := func(tables []graph.ID, why problem.Value) {
		if len(tables) > 0 {
			b.own = append(b.own, doubt.OfProblem(doubt.NoLog, tables[:min(len(tables), maxUnloggedNamed)], why))
		}
	}
	addDoubt(unlogged, problem.TagUnlogged.New(len(unlogged)))
	addDoubt(partlyLogged, problem.TagPartlyLogged.New(len(partlyLogged)))
	return b, err
}
