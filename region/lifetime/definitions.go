package lifetime

// One job can give a table different sources in turn. In a query log, all statements that define the table are one job,
// and a view shows other rows once a table behind it is replaced. This file keeps the former lineage for the snapshots
// that have used it, in an earlier table. That table is itself a snapshot of its sources.

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/ingest/sql"
	"headwater/internal/identity/earlier"
)

// definitionOrigin begins the origins of the reports with the lineage of former definitions. The time at which
// the definition has read its sources follows.
const definitionOrigin = Origin + "/definition/"

// maxRevisions is how often such a report can change. Each takes a nanosecond, and all precede the table's drop.
const maxRevisions = 1000

// A definition is a statement with which a job has created the table in one or more runs in a row.
type definition struct {
	// use is the last of these runs.
	use
	by   *user
	text string
	// from is the start of the first, and until that of the next definition.
	from, until int64
	// losesSource is set if it defines a view, and ends because a table behind that is replaced.
	losesSource bool
}

func (d definition) covers(at int64) bool { return d.from < at && at < d.until }

// A formerDefinition is one with sources that the present table lacks.
type formerDefinition struct {
	definition
	// output is its table, with the lineage.
	output graph.Dataset
}

// addDefinition records that a run has created the table with some SQL.
func (u *user) addDefinition(x use, text string) {
	last := len(u.definitions) - 1
	if last >= 0 && u.definitions[last].text == text {
		u.definitions[last].use = x
		return
	}
	if last >= 0 {
		u.definitions[last].until = x.start
	}
	u.definitions = append(u.definitions, definition{use: x, by: u, text: text, from: x.start, until: plan.Forever})
}

// splitDefinitions ends those of a view wherever a table behind it was replaced.
func (u *user) splitDefinitions() {
	for _, b := range u.contributions[0].Record.Bindings {
		i := slices.IndexFunc(u.definitions, func(d definition) bool { return d.covers(b.Since) })
		if i >= 0 && b.MarksReplacement() {
			rest := u.definitions[i]
			rest.from, u.definitions[i].until, u.definitions[i].losesSource = b.Since, b.Since, true
			u.definitions = slices.Insert(u.definitions, i+1, rest)
		}
	}
}

// definedAt returns the time in the origin of a former definition's report, or false for any other origin.
func definedAt(origin string) (int64, bool) {
	text, ok := strings.CutPrefix(origin, definitionOrigin)
	at, _ := strconv.ParseInt(text, 10, 64)
	return at, ok
}

// outdatedDefinitions returns those of a job that have had sources which its last one lacks.
func (t *timeline) outdatedDefinitions(u *user) (outdated []definition, err error) {
	u.splitDefinitions()
	var present map[flow]bool
	lacksSource := false // of a view, now or later
	for i, d := range slices.Backward(u.definitions) {
		if i == len(u.definitions)-1 {
			continue
		}
		if present == nil {
			present = flowsInto(u.definitions[len(u.definitions)-1].datasets)
		}
		if d.datasets, err = t.datasetsBefore(u, d.use, d.until); err != nil {
			return nil, err
		}
		lacksSource = lacksSource || d.losesSource
		isOutdated := lacksSource
		for flow := range flowsInto(d.datasets) {
			isOutdated = isOutdated || u.isLogged() && !present[flow]
		}
		if isOutdated {
			outdated = append(outdated, d)
		}
	}
	return outdated, nil
}

// formerDefinitionOf returns the outdated definition that a snapshot has read or added to, or nil.
func (t *timeline) formerDefinitionOf(u *user) *formerDefinition {
	uses := slices.Concat(u.reads, u.writes)
	isCopy := u.isSnapshot() && u.current && !u.view
	if !isCopy || len(uses) == 0 {
		return nil
	}
	at := uses[0].end
	i := slices.IndexFunc(t.outdated, func(d definition) bool {
		return d.covers(at) && d.by != u && t.table(t.at(d.end)) == t.table(t.at(at))
	})
	if i < 0 {
		return nil
	}
	d := t.outdated[i]
	if t.former[d.from] == nil {
		t.former[d.from] = &formerDefinition{d, t.tableOf(d)}
	}
	return t.former[d.from]
}

// tableOf returns the earlier table for a definition.
func (t *timeline) tableOf(d definition) graph.Dataset {
	// Snapshots take their own writes along. Jobs that recur stay with the name, so their lineage is copied.
	datasets := d.datasets
	for _, u := range t.users {
		i := slices.IndexFunc(u.writes, func(w use) bool { return d.covers(w.end) })
		if i >= 0 && u != d.by && !u.isSnapshot() {
			datasets = slices.Concat(datasets, u.writes[i].datasets)
		}
	}
	name := t.name
	name.Name = earlier.Definition(name.Name, d.by.contributions[0].Record.Subject, time.Unix(0, d.until))
	var contents []*graph.Content
	for _, w := range datasets {
		output := graph.Dataset{Name: name, Lineage: w.Lineage, Facts: graph.Facts{Columns: w.Facts.Columns}}
		contents = append(contents, t.withOwnColumnsIn(name, &graph.Content{Writes: []graph.Dataset{output}}))
	}
	return graph.Sum(contents...).Writes[0]
}

// readAt returns the time at which the names in a definition have meant the tables that its snapshots got rows from.
func (t *timeline) readAt(d definition) int64 {
	if d.by.view && !t.bindsViews() {
		return d.until - 1
	}
	return d.from
}

func (t *timeline) bindsViews() bool {
	scheme, _, _ := strings.Cut(t.name.Namespace, ":")
	return sql.BindsViews(scheme)
}

// markReplacements tells the views over the name when it has lost some sources. replaced has the ends of the earlier
// tables that other jobs have written.
func (c *Conclusion) markReplacements(t *timeline, replaced []int64) {
	for _, d := range t.outdated {
		replaced = append(replaced, d.until)
	}
	slices.Sort(replaced)
	replaced = slices.Compact(replaced)
	for _, u := range t.users {
		k := u.contributions[0].Record.Key()
		_, isBound := c.Bindings[k]
		if isBound || !u.isViewOver() {
			continue
		}
		for _, at := range replaced {
			if at > u.reads[0].end {
				c.Bindings[k] = append(c.Bindings[k], graph.Binding{Name: u.names[0], Since: at})
			}
		}
	}
}

// A flow is a source of a column, or a table that is a source of any kind.
type flow struct {
	column string
	source graph.ID
}

func flowsInto(datasets []graph.Dataset) map[flow]bool {
	flows := map[flow]bool{}
	for _, d := range datasets {
		d.Lineage.EachSource(func(s *graph.Source) { flows[flow{"", s.Name.DataStore().ID()}] = true })
		for _, c := range d.Lineage.Columns {
			for _, s := range c.Inputs {
				flows[flow{strings.ToLower(c.Column), s.Name.ID()}] = true
			}
		}
	}
	return flows
}

// reportDefinitions returns the reports that give the former definitions in use their lineage, and take back others.
func (t *timeline) reportDefinitions(contributions []*plan.Contribution) (reports []graph.Delta, _ error) {
	wanted := map[string]graph.Delta{}
	for _, f := range t.former {
		d := graph.Delta{Subject: t.name, Time: f.until - maxRevisions}
		d.Origin = fmt.Sprint(definitionOrigin, t.readAt(f.definition))
		d.Content = *graph.Fold(&graph.Content{Writes: []graph.Dataset{f.output}})
		wanted[d.Origin] = d
	}

	// Compare them with what is stored.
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
	for _, d := range wanted {
		reports = append(reports, d)
	}
	slices.SortFunc(reports, func(a, b graph.Delta) int { return cmp.Compare(a.Origin, b.Origin) })
	return reports, nil
}

// isOwnDefinition reports whether a record has the lineage of a former definition of this name.
func (t *timeline) isOwnDefinition(r *plan.Record) bool {
	return strings.HasPrefix(r.Origin, definitionOrigin) && t.is(r.Subject)
}
