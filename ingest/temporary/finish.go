package temporary

import (
	"slices"

	"headwater/graph"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

// incomplete is the tag of a process that has lost sources.
var incomplete = graph.Tag{Name: task.IncompleteTag, Value: problem.TemporaryWriteUnknown.New().Key()}

// finish adds next, the permanent part of a report d with these tables, to the result, unless the process exists only for them.
func (x *splicing) finish(d, next graph.Delta, tables tableSet, c *composer, again bool) {
	content, varying := &next.Content, tables.varying(&d.Content)
	isTemporary := func(n graph.Name) bool { return c.tables[n.DataStore().ID()].treatment != keep }
	named := d.Subject.Kind == graph.ProcessKind && graph.System(d.Origin) != task.Origin && tables.names(d.Subject, varying)
	if len(content.Writes) == 0 {
		if named || d.Subject.Kind != graph.ProcessKind {
			return
		}
		content.SQL, content.Dialect, content.Database = "", "", graph.Database{} // the region would derive the tables from it
	}
	var unknown []graph.Name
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
	next.Observed = slices.DeleteFunc(slices.Clone(next.Observed), func(o graph.Observation) bool { return isTemporary(o.Name) })
	rewriter := graph.Rewriter{SQL: func(text string) string { return Anonymize(text, varying) }}
	switch {
	case len(unknown) > 0: // it keeps its name until its sources are known
		x.await(d, unknown)
		content.Facts.Tags = append(slices.Clip(content.Facts.Tags), incomplete)
		if named && willEnd(&d) {
			return // its end will be reported
		}
	case named:
		name := stableName(d.Subject.Name, varying, content)
		rewriter.Name = func(n graph.Name) graph.Name {
			if n == d.Subject {
				n.Name = name
			}
			return n
		}
		if again {
			x.result = append(x.result, graph.Delta{Subject: d.Subject, Origin: d.Origin, State: graph.Deleting, Time: d.Time})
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

// willEnd reports whether a later event will report the end of a run.
func willEnd(d *graph.Delta) bool {
	return (d.State == graph.Started || d.State == graph.Running) && !d.Content.Streaming
}

// await keeps a report until a write of one of the tables arrives.
func (x *splicing) await(d graph.Delta, tables []graph.Name) {
	if willEnd(&d) {
		return
	}
	d.Time++ // so that it counts after the incomplete one
	d.Content.Facts.Deleted, d.Observed = []string{graph.FactTags}, nil
	for _, name := range tables {
		t := x.table(name)
		t.waiting = append(slices.DeleteFunc(t.waiting, func(w graph.Delta) bool { return w.Key() == d.Key() && w.Time <= d.Time }), d)
		x.setTable(name, t)
	}
}

// remember records a write or a drop of a temporary table, and completes the reports that have waited for it.
func (x *splicing) remember(d *graph.Delta, w graph.Dataset, c *composer) {
	own := c.tables[w.Name.ID()]
	if own.treatment == ignore || w.Lineage == nil && w.Lifecycle != graph.LifecycleDrop {
		return
	}
	write := graph.Delta{Subject: d.Subject, Origin: d.Origin, Run: d.Run, ParentRun: d.ParentRun, State: d.State, Time: d.Time}
	write.Content.Writes = []graph.Dataset{{Name: own.name, Lifecycle: w.Lifecycle}}
	if w.Lifecycle != graph.LifecycleDrop {
		write.Content.Writes[0].Facts.Columns, write.Content.Writes[0].Lineage = w.Facts.Columns, w.Lineage
		if d.Subject.Kind == graph.ProcessKind && !c.tables.names(d.Subject, c.tables.varying(&d.Content)) { // it is stored under this name
			write.Content.Processes = []graph.ProcessFlow{{From: d.Subject}}
		}
		for _, name := range c.unknown {
			write.Content.Reads = append(write.Content.Reads, graph.Dataset{Name: name})
		}
	}
	t := x.table(own.name)
	t.add(write)
	var ready []graph.Delta
	t.waiting = slices.DeleteFunc(t.waiting, func(report graph.Delta) bool {
		known := d.State != graph.Started && len(t.at(report.Time)) > 0
		if known {
			ready = append(ready, report)
		}
		return known || report.Time < d.Time-2*maxLifetime
	})
	x.setTable(own.name, t)
	for _, report := range ready {
		x.splice(report, true)
	}
}
