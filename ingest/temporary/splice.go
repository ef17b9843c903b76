// Package temporary takes temporary tables out of events before they are stored, so that a platform which makes new ones in every
// run has a graph of constant size.
//
// The sources of a temporary table are remembered in the state of the region for some days. A process that reads the table is
// stored with these sources instead. These invariants hold:
//
//  1. No name of a temporary table reaches the log, except to delete what was stored before its rule.
//  2. A report that has lost sources, because no write of a table was known, is tagged as incomplete. It is reported again without
//     the tag when a write arrives, so the order of events does not matter.
//  3. Runs that differ only in the names of their temporary tables report the same content.
package temporary

import (
	"context"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest"
	"headwater/ingest/derive"
	"headwater/ingest/task"
)

// A Splicer implements region.Splicer. All fields but Rules are required.
type Splicer struct {
	Rules   Rules
	Graph   view.Store
	Deriver *derive.Deriver
	// FindTable returns the data store of a graph that a job means by the name of a table in its SQL.
	FindTable func(ctx context.Context, v view.View, job graph.Name, dialect string, table []string) (graph.Name, bool, error)
}

// Concerns implements region.Splicer.
func (s *Splicer) Concerns(deltas []graph.Delta) bool {
	return slices.ContainsFunc(deltas, func(d graph.Delta) bool {
		return isReport(&d) && (s.Rules.tablesOf(&d.Content) != nil || s.Rules.Match(d.Subject) || s.continuesRun(&d) || s.isInSQL(&d))
	})
}

// isReport reports whether a delta comes from a producer, and not from a person or the region.
func isReport(d *graph.Delta) bool {
	system := graph.System(d.Origin)
	return d.Task == graph.Report && system != "declared" && system != Origin
}

// continuesRun reports whether an event may leave temporary tables to an earlier one of its run.
func (s *Splicer) continuesRun(d *graph.Delta) bool {
	return len(s.Rules) > 0 && d.Run != "" && (len(d.Content.Reads) == 0 || len(d.Content.Writes) == 0)
}

// isInSQL reports whether the SQL of a delta has temporary tables. An engine that reports its outputs reports all tables.
func (s *Splicer) isInSQL(d *graph.Delta) bool {
	c := &d.Content
	if len(s.Rules) == 0 || c.SQL == "" || derive.IsEngine(c.Facts.Kind) && len(c.Writes) > 0 {
		return false
	}
	a, names := s.Deriver.Analyze(d.Subject, c, nil)
	for _, t := range a.Tables {
		if name, ok := names.DataStore(t); ok && s.Rules.Match(name) {
			return true
		}
	}
	return false
}

// Splice implements region.Splicer.
func (s *Splicer) Splice(state ingest.State, deltas []graph.Delta) []graph.Delta {
	x := splicing{Splicer: s, memory: newMemory(state, time.Now())}
	for _, d := range deltas {
		x.add(d, d.Run != "")
	}
	return x.result
}

// A splicing is the work on one event.
type splicing struct {
	*Splicer
	memory
	result []graph.Delta
}

// add adds what is left of a delta to the result. ofRun is set unless it is a definition.
func (x *splicing) add(d graph.Delta, ofRun bool) {
	if !isReport(&d) {
		x.result = append(x.result, d)
		return
	}
	tables, original := x.Rules.tablesOf(&d.Content), d
	if d.Subject.Kind == graph.DataStoreKind && (tables[d.Subject.ID()].treatment != keep || x.Rules.Match(d.Subject)) {
		x.addTable(d)
		return
	}
	runKey := "r" + d.Subject.ID().String() + d.Run
	var earlier []byte
	if d.Run != "" && (tables != nil || x.continuesRun(&d)) {
		earlier = x.get(runKey)
	}
	if d = unsealed(d); earlier != nil {
		if content, err := graph.DecodeContent(earlier); err == nil {
			d.Content = *graph.Fold(&content, &d.Content)
			d.Content.Facts.Deleted = []string{graph.FactTags} // an earlier event may have been incomplete
		}
		x.set(runKey, nil)
	} else if tables == nil && !x.isInSQL(&d) {
		x.result = append(x.result, original)
		return
	}
	if d.State == graph.Started || d.State == graph.Running {
		x.set(runKey, graph.AppendContent(nil, &d.Content))
	}
	x.makeExplicit(&d)
	x.splice(d, ofRun)
}

// addTable handles a delta about a temporary table itself.
func (x *splicing) addTable(d graph.Delta) {
	drops := d.State == graph.Deleting || slices.ContainsFunc(d.Content.Writes, func(w graph.Dataset) bool { return w.Lifecycle == graph.LifecycleDrop })
	if drops && x.isStored(d.Subject) {
		x.result = append(x.result, d)
	}
	if d.State != graph.Deleting {
		x.splice(unsealed(d), false)
	}
}

// isStored reports whether the graph has a data store. In doubt it has.
func (x *splicing) isStored(name graph.Name) (stored bool) {
	ctx := context.Background()
	v, err := x.Graph.View(ctx, view.At{})
	if err != nil {
		return true
	}
	defer func() { _ = v.Close() }() // it was only read
	_, err = v.Nodes(ctx, []graph.ID{name.ID()}, view.WantBrief, func(view.Node) error {
		stored = true
		return nil
	})
	return stored || err != nil
}

// splice remembers what an explicit report does to temporary tables, and adds the rest of it to the result.
func (x *splicing) splice(d graph.Delta, ofRun bool) {
	tables := x.Rules.tablesOf(&d.Content)
	if tables == nil {
		if !x.Rules.Match(d.Subject) {
			x.result = append(x.result, d)
		}
		return
	}
	shortNames := tables.shortNames()
	c := composer{memory: &x.memory, tables: tables, resolved: map[graph.ID]*graph.Lineage{}}
	next := d
	next.Content.Reads, next.Content.Writes = nil, nil
	var temporaries []graph.Dataset
	for _, w := range d.Content.Writes {
		if w = x.composeWrite(&d, w, &c); tables[w.Name.ID()].treatment == keep {
			next.Content.Writes = append(next.Content.Writes, w)
		} else {
			temporaries = append(temporaries, w)
		}
	}
	for _, r := range d.Content.Reads {
		if tables[r.Name.ID()].treatment == keep {
			next.Content.Reads = append(next.Content.Reads, r)
		} else if len(d.Content.Writes) == 0 {
			next.Content.Reads = withDatasets(next.Content.Reads, c.permanentSources(r.Name))
		}
	}
	x.finish(d, next, ofRun, &c, shortNames)
	for _, w := range temporaries {
		x.remember(&d, w, &c)
	}
}

// composeWrite returns an output with the sources behind temporary tables. A table that is renamed takes its sources along.
func (x *splicing) composeWrite(d *graph.Delta, w graph.Dataset, c *composer) graph.Dataset {
	if w.Lineage != nil {
		w.Lineage, w.Overruled = c.compose(w.Lineage), nil
	}
	from, to := c.tables[w.RenamedFrom.ID()], c.tables[w.Name.ID()]
	if w.RenamedFrom.IsZero() || from.treatment == keep && to.treatment == keep {
		return w
	}
	carried := &graph.Lineage{Complete: true}
	switch from.treatment {
	case keep: // as when the old version of a table is set aside
		gone := graph.Dataset{Name: w.RenamedFrom, Lifecycle: graph.LifecycleDrop}
		if !slices.ContainsFunc(d.Content.Writes, func(other graph.Dataset) bool { return other.Name.ID() == gone.Name.ID() }) {
			x.result = append(x.result, graph.Delta{Subject: gone.Name, Origin: d.Origin, Time: d.Time, Content: graph.Content{Writes: []graph.Dataset{gone}}})
		}
		carried.Inputs = []graph.Source{{Name: gone.Name}}
	case pass:
		if carried.Inputs = []graph.Source{{Name: from.name}}; c.lineageOf(from.name) != nil {
			carried = c.lineageOf(from.name)
		}
	}
	if w.Lineage != nil {
		carried = &graph.Lineage{Complete: true, Columns: slices.Concat(w.Lineage.Columns, carried.Columns), Inputs: slices.Concat(w.Lineage.Inputs, carried.Inputs)}
	}
	w.Lifecycle, w.RenamedFrom, w.Lineage = "CREATE", graph.Name{}, carried
	return w
}

// permanentSources returns the data stores behind a temporary table.
func (c *composer) permanentSources(name graph.Name) (datasets []graph.Dataset) {
	for _, s := range c.compose(&graph.Lineage{Inputs: []graph.Source{{Name: name}}}).Inputs {
		if table := s.Name.DataStore(); c.tables[table.ID()].treatment == keep {
			datasets = append(datasets, graph.Dataset{Name: table})
		}
	}
	return datasets
}

// finish adds the permanent part of a report d to the result, unless the process exists only for temporary tables.
func (x *splicing) finish(d, next graph.Delta, ofRun bool, c *composer, shortNames []string) {
	content := &next.Content
	isTemporary := func(n graph.Name) bool { return c.tables[n.DataStore().ID()].treatment != keep }
	lowerName := strings.ToLower(d.Subject.Name)
	var own []string // the tables that the process is named after
	for _, short := range shortNames {
		if ofRun && short != "" && strings.Contains(lowerName, short) {
			own = append(own, short)
		}
	}
	if len(content.Writes) == 0 {
		if len(own) > 0 || d.Subject.Kind != graph.ProcessKind {
			return
		}
		content.SQL, content.Dialect, content.Database = "", "", graph.Database{} // the region would derive the tables from it
	}
	var unknown []graph.Name
	rewriter := graph.Rewriter{SQL: func(text string) string { return Anonymize(text, shortNames) }}
	for i := range content.Writes {
		if l := content.Writes[i].Lineage; l != nil {
			content.Writes[i].Lineage = without(l, func(s graph.Source) bool {
				if table := s.Name.DataStore(); isTemporary(table) && !slices.Contains(unknown, table) {
					unknown = append(unknown, table)
				}
				return isTemporary(s.Name)
			})
		}
	}
	if len(unknown) > 0 {
		x.await(d, unknown)
		content.Facts.Tags = append(slices.Clip(content.Facts.Tags), graph.Tag{Name: task.IncompleteTag, Value: "no write of a temporary table is known"})
	}
	next.Observed = slices.DeleteFunc(slices.Clone(next.Observed), func(o graph.Observation) bool { return isTemporary(o.Name) })
	slices.SortFunc(own, func(a, b string) int { return len(b) - len(a) })
	for _, short := range own {
		lowerName = strings.ReplaceAll(lowerName, short, "{temporary}")
	}
	if len(own) > 0 {
		rewriter.Name = func(n graph.Name) graph.Name {
			if n == d.Subject {
				n.Name = lowerName
			}
			return n
		}
	}
	x.result = append(x.result, carriedByProcess(rewriter.Delta(next), d)...)
}

// carriedByProcess returns a report, and a process with its lineage if that comes from renaming a data store: its next description
// replaces this one.
func carriedByProcess(next, reported graph.Delta) []graph.Delta {
	if next.Subject.Kind == graph.ProcessKind || len(reported.Content.Writes) != 1 || reported.Content.Writes[0].RenamedFrom.IsZero() {
		return []graph.Delta{next}
	}
	w := &next.Content.Writes[0]
	process := graph.Delta{Subject: w.Name, Origin: next.Origin, Time: next.Time}
	process.Subject.Kind, process.Subject.Name = graph.ProcessKind, "RENAME TO "+w.Name.Name
	process.Content.Facts = graph.Facts{Kind: "QUERY", Tags: next.Content.Facts.Tags}
	process.Content.Writes = []graph.Dataset{{Name: w.Name, Lineage: w.Lineage}}
	w.Lineage, next.Content.Facts = nil, reported.Content.Facts
	return []graph.Delta{next, process}
}

// without returns a copy of a lineage without some sources.
func without(l *graph.Lineage, remove func(graph.Source) bool) *graph.Lineage {
	rest := &graph.Lineage{Complete: l.Complete, Inputs: slices.DeleteFunc(slices.Clone(l.Inputs), remove)}
	for _, column := range l.Columns {
		rest.Columns = append(rest.Columns, graph.ColumnLineage{Column: column.Column, Inputs: slices.DeleteFunc(slices.Clone(column.Inputs), remove)})
	}
	return rest
}

// await keeps a report until a write of one of the tables arrives.
func (x *splicing) await(d graph.Delta, tables []graph.Name) {
	d.Time++ // so that it counts after the incomplete one
	d.Content.Facts.Deleted, d.Observed = []string{graph.FactTags}, nil
	for _, name := range tables {
		t := x.table(name)
		t.waiting = append(slices.DeleteFunc(t.waiting, func(w graph.Delta) bool { return w.Key() == d.Key() && w.Time <= d.Time }), d)
		x.setTable(name, t)
	}
}

// remember records a write of a temporary table, and completes the reports that have waited for it.
func (x *splicing) remember(d *graph.Delta, w graph.Dataset, c *composer) {
	own := c.tables[w.Name.ID()]
	if own.treatment == ignore || w.Lineage == nil && w.Lifecycle != graph.LifecycleDrop {
		return
	}
	t := x.table(own.name)
	if w.Lifecycle == graph.LifecycleDrop {
		if t.dropped = d.Time; len(t.writes) > 0 {
			x.setTable(own.name, t)
		}
		return
	}
	write := graph.Delta{Subject: d.Subject, Origin: d.Origin, Run: d.Run, ParentRun: d.ParentRun, State: d.State, Time: d.Time}
	write.Content.Writes = []graph.Dataset{{Name: own.name, Facts: graph.Facts{Columns: w.Facts.Columns}, Lifecycle: w.Lifecycle, Lineage: w.Lineage}}
	for _, name := range c.unknown {
		write.Content.Reads = append(write.Content.Reads, graph.Dataset{Name: name})
	}
	var waiting []graph.Delta
	if t.add(write); len(t.writes) > 0 && d.State != graph.Started {
		waiting, t.waiting = t.waiting, nil
	}
	x.setTable(own.name, t)
	for _, report := range waiting {
		x.splice(report, report.Run != "")
	}
}
