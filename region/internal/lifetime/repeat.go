package lifetime

// Mostly, the writers of a version have been moved to its node. Where they have not, because they have since written
// another version or have been retired, reports repeat their lineage. These are snapshots of their own sources.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
)

// definitionOrigin begins the origins of the reports that repeat the lineage of a version. The time at which it has
// read its sources follows, and then the end of the version.
const definitionOrigin = Origin + "/definition/"

// IsRepeated reports whether an origin is that of a report which repeats what a job has written.
func IsRepeated(origin string) bool {
	return IsCarried(origin) || strings.HasPrefix(origin, definitionOrigin)
}

// definedAt returns the first time in such an origin, or false for any other.
func definedAt(origin string) (int64, bool) {
	text, ok := strings.CutPrefix(origin, definitionOrigin)
	text, _, _ = strings.Cut(text, "/")
	at, _ := strconv.ParseInt(text, 10, 64)
	return at, ok
}

// repeatFills returns the reports for the superseded fills and for the versions that snapshots have read, by their
// origins.
func (t *timeline) repeatFills() map[string]graph.Delta {
	reports := map[string]graph.Delta{}
	add := func(f fill, node graph.Name, readAt, until int64) {
		d := graph.Delta{Subject: t.name, Origin: fmt.Sprint(definitionOrigin, readAt, "/", until)}
		d.Time, d.Content = until-maxRevisions, reports[d.Origin].Content
		for _, output := range f.datasets {
			d.Content = *graph.Sum(&d.Content, t.repeated(f, output, node))
		}
		reports[d.Origin] = d
	}
	for _, f := range t.supersededFills() {
		add(f, t.name, f.readAt, f.supersededAt)
	}

	// A version can only have read earlier ones, so one pass from the last finds all that are read.
	for first := len(t.ends); first >= 0; first-- {
		v := t.former[first]
		if v == nil || !v.isRead || !v.isRepeated {
			continue
		}
		type statementOf struct {
			by     *user
			number int
		}
		last := map[statementOf]bool{}
		for _, f := range slices.Backward(v.fills) {
			statement := statementOf{f.by, f.statement}
			if last[statement] || f.by.movedTo == v.node && t.isShownBy(f) {
				continue
			}
			last[statement] = true
			readAt := f.readAt
			if f.by.view && (!t.bindsViews() || f.replacements > 0) {
				readAt = f.end
			}
			add(f, v.node, readAt, v.until)
		}
	}
	return reports
}

// repeated returns an output of a fill as one of a node.
func (t *timeline) repeated(f fill, output graph.Dataset, node graph.Name) *graph.Content {
	content := &graph.Content{Writes: []graph.Dataset{t.moved(f, output, node, t.retaken)}}
	return graph.Fold((&graph.Rewriter{Name: func(n graph.Name) graph.Name {
		if t.is(n) {
			return t.sourceAt(n, f.readAt)
		}
		return n
	}}).Content(content))
}

// reportVersions returns the reports that give the versions in use their lineage, and take back the others.
func (t *timeline) reportVersions(contributions []*plan.Contribution) (reports []graph.Delta, _ error) {
	wanted := t.repeatFills()
	for _, c := range contributions {
		r := &c.Record
		if !t.isOwnDefinition(r) {
			continue
		}
		stored, err := c.PeriodAt(plan.Forever)
		if err != nil {
			return nil, err
		}
		last, _ := r.LastEvents()
		d, isWanted := wanted[r.Origin]
		delete(wanted, r.Origin)
		switch {
		case !isWanted && stored.Content != nil:
			d = graph.Delta{Subject: r.Subject, Origin: r.Origin, State: graph.Deleting}
		case !isWanted, last >= d.Time+maxRevisions-1, stored.Content != nil && stored.Content.Equal(&d.Content):
			continue
		}
		d.Time = last + 1
		reports = append(reports, d)
	}
	reports = slices.AppendSeq(reports, maps.Values(wanted))
	slices.SortFunc(reports, func(a, b graph.Delta) int { return cmp.Compare(a.Origin, b.Origin) })
	return reports, nil
}

// isOwnDefinition reports whether a record repeats the lineage of a version of this name.
func (t *timeline) isOwnDefinition(r *plan.Record) bool {
	return strings.HasPrefix(r.Origin, definitionOrigin) && t.is(r.Subject)
}
