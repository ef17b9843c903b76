package lifetime

// This file gives a renamed table the lineage and the columns that it had under its former name.

import (
	"slices"
	"strings"

	"headwater/graph"
)

// carriedOrigin is in the origins of the reports that carry makes, followed by the ID of the new name.
const carriedOrigin = "/renamed/"

// IsCarried reports whether an origin is that of a write which has followed its table to a new name.
func IsCarried(origin string) bool { return strings.Contains(origin, carriedOrigin) }

// datasetsBefore returns those of a write as they were before a time. Its SQL may since have been analyzed with the
// columns of the next table that has the name.
func (t *timeline) datasetsBefore(u *user, w use, at int64) ([]graph.Dataset, error) {
	if len(u.contributions) == 1 {
		return w.datasets, nil
	}
	// A rename ends the table just after its run, and the name may already have another schema at the time of that run.
	derived, err := u.contributions[1].PeriodAt(max(at-2, min(w.end, at-1)))
	if err != nil {
		return nil, err
	}
	then := use{datasets: slices.Clone(w.datasets[:w.reported])}
	for i := 0; derived.Content != nil && i < len(derived.Content.Writes); i++ {
		if d := derived.Content.Writes[i]; t.is(d.Name) && !d.Drops() {
			t.addOutput(&then, derived.Content, d)
		}
	}
	if len(then.datasets) == w.reported {
		return w.datasets, nil
	}
	return then.datasets, nil
}

// withOwnColumnsIn returns a content in which the columns that the table takes from itself have its new name.
func (t *timeline) withOwnColumnsIn(to graph.Name, c *graph.Content) *graph.Content {
	return (&graph.Rewriter{Name: func(n graph.Name) graph.Name {
		if n.Column != "" && t.is(n) {
			return to.Of(n.Column)
		}
		return n
	}}).Content(c)
}

// carry returns reports that each writer or creator of a renamed table has written it under its new name. There is one
// for each rename, so that it does not matter whether the name was examined between two.
func (t *timeline) carry() (reports []graph.Delta, _ error) {
	// A logged statement is retired as soon as the name that it wrote is dropped, which may be before this has run.
	for _, u := range slices.Concat(t.users, t.retired) {
		done := map[int64]bool{}
		for _, w := range slices.Backward(u.contents()) {
			end := t.endOf(t.at(w.end))
			wasRetired := u.retiredAt != 0 && u.retiredAt <= end.at
			if !end.renamed() || done[end.at] || wasRetired {
				continue
			}
			done[end.at] = true
			var contents []*graph.Content
			altered, err := t.alteredBetween(w.end, end.at)
			if err != nil {
				return nil, err
			}
			datasets, err := t.datasetsBefore(u, w, end.at)
			if err != nil {
				return nil, err
			}
			for _, d := range datasets {
				output := graph.Dataset{Name: end.to, Lineage: d.Lineage, Facts: graph.Facts{Columns: d.Facts.Columns}}
				if altered != nil {
					output.Facts.Columns = altered
				}
				content := &graph.Content{Writes: []graph.Dataset{output}}
				contents = append(contents, t.withOwnColumnsIn(end.to, content))
			}
			r := u.contributions[0].Record
			origin := graph.System(r.Origin) + carriedOrigin + end.to.ID().String()
			report := graph.Delta{Subject: r.Subject, Origin: origin, Time: end.at, Content: *graph.Sum(contents...)}
			reports = append(reports, report)
		}
	}
	slices.Reverse(reports) // the oldest of each writer comes first
	return reports, nil
}
