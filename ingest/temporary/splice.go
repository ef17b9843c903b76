// Package temporary takes temporary tables out of events before they are stored, so that a platform which makes new ones in every
// run has a graph of constant size.
//
// The sources of a temporary table are remembered in the state of the region for some days. A process that reads the table is
// stored with these sources instead. These invariants hold:
//
//  1. No temporary table of a run reaches the log, except to delete what was stored before its rule.
//  2. A report that has lost sources, because no write of a table was known, is tagged as incomplete. It is reported again without
//     the tag when a write arrives, so the order of events does not matter.
//  3. Runs that differ only in the names of their temporary tables report the same content, and runs with other sources stay apart.
//  4. A reader gets the sources that the table had at its time, so pipelines may share a name.
//
// Tasks are definitions: they have each name once, and no time at which they ran. Their temporary tables are stored, but marked as
// deleted, so that lineage passes through them.
package temporary

import (
	"context"
	"maps"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest"
	"headwater/ingest/derive"
	"headwater/ingest/task"
)

// A Splicer implements region.Splicer. All fields but Rules and Announced are required.
type Splicer struct {
	Rules   Rules
	Graph   view.Store
	Deriver *derive.Deriver
	// FindTable returns the data store of a graph that a job means by the name of a table in its SQL.
	FindTable func(ctx context.Context, v view.View, job graph.Name, dialect string, table []string) (graph.Name, bool, error)
	// Announced returns the columns that earlier messages gave a table, which may not have reached the graph yet.
	Announced func(ingest.State, graph.Name) []string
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
		x.add(d)
	}
	return x.result
}

// A splicing is the work on one event.
type splicing struct {
	*Splicer
	memory
	result []graph.Delta
}

// add adds what is left of a delta to the result.
func (x *splicing) add(d graph.Delta) {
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
	if graph.System(d.Origin) == task.Origin && x.passesAll(&d) {
		x.result = append(append(x.result, original), x.Rules.deletions(&d.Content, d.Time+instant)...)
		return
	}
	x.splice(d, false)
}

// passesAll reports whether no table of a report is to be ignored.
func (x *splicing) passesAll(d *graph.Delta) bool {
	for _, t := range x.Rules.tablesOf(&d.Content) {
		if t.treatment == ignore {
			return false
		}
	}
	return true
}

// dropOf returns a report that a data store is gone.
func dropOf(name graph.Name, origin string, at int64) graph.Delta {
	gone := graph.Content{Writes: []graph.Dataset{{Name: name, Lifecycle: graph.LifecycleDrop}}}
	return graph.Delta{Subject: name, Origin: origin, Time: at, Content: gone}
}

// deletions returns the deltas that mark the temporary tables of a content as deleted. One that is renamed is one node with the
// table of its other name, and stays.
func (rules Rules) deletions(c *graph.Content, at int64) (deltas []graph.Delta) {
	for _, t := range rules.tablesOf(c) {
		if !slices.ContainsFunc(c.Writes, func(w graph.Dataset) bool { return w.RenamedFrom == t.key }) {
			deltas = append(deltas, dropOf(t.key, Origin, at))
		}
	}
	return deltas
}

// addTable handles a delta about a temporary table itself.
func (x *splicing) addTable(d graph.Delta) {
	drops := slices.ContainsFunc(d.Content.Writes, func(w graph.Dataset) bool { return w.Lifecycle == graph.LifecycleDrop })
	if (drops || d.State == graph.Deleting) && x.isStored(d.Subject) {
		x.result = append(x.result, d)
	}
	if d.State != graph.Deleting && !x.repeatsRename(&d) {
		x.splice(unsealed(d), false)
	}
}

// repeatsRename reports whether a temporary table has been given its name already. Hive reports that as an update and as DDL.
func (x *splicing) repeatsRename(d *graph.Delta) bool {
	return slices.ContainsFunc(d.Content.Writes, func(w graph.Dataset) bool {
		if w.RenamedFrom.IsZero() {
			return false
		}
		from, to := x.table(w.RenamedFrom), x.table(w.Name)
		return len(from.at(d.Time+instant)) == 0 && slices.ContainsFunc(to.at(d.Time), func(old graph.Delta) bool { return old.Key() == d.Key() })
	})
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

// splice remembers what an explicit report does to temporary tables, and adds the rest of it to the result. again is set if it
// has been stored as incomplete.
func (x *splicing) splice(d graph.Delta, again bool) {
	tables := x.Rules.tablesOf(&d.Content)
	if tables == nil {
		if !x.Rules.Match(d.Subject) {
			x.result = append(x.result, d)
		}
		return
	}
	c := composer{memory: &x.memory, tables: maps.Clone(tables), time: d.Time, resolved: map[graph.ID]*graph.Lineage{}}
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
	for _, writer := range c.writers { // to run the process again, these must run before it
		flow := graph.ProcessFlow{From: writer, To: d.Subject, Kinds: graph.Identity}
		if writer != d.Subject && d.Subject.Kind == graph.ProcessKind && !slices.Contains(next.Content.Processes, flow) {
			next.Content.Processes = append(slices.Clip(next.Content.Processes), flow)
		}
	}
	x.finish(d, next, tables, &c, again)
	if again {
		return // its writes were recorded the first time
	}
	for _, w := range d.Content.Writes {
		if from := tables[w.RenamedFrom.ID()]; from.treatment == pass {
			x.remember(&d, graph.Dataset{Name: w.RenamedFrom, Lifecycle: graph.LifecycleDrop}, &c)
		}
	}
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
		if !slices.ContainsFunc(d.Content.Writes, func(other graph.Dataset) bool { return other.Name.ID() == w.RenamedFrom.ID() }) {
			x.result = append(x.result, dropOf(w.RenamedFrom, d.Origin, d.Time))
		}
		carried.Inputs = []graph.Source{{Name: w.RenamedFrom}}
	case pass:
		if carried.Inputs = []graph.Source{{Name: from.name}}; c.lineageOf(from.name) != nil {
			carried = c.lineageOf(from.name)
		}
	}
	if w.Lineage != nil {
		carried = joined(w.Lineage, carried)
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
