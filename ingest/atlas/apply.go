package atlas

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
	"headwater/internal/arrival"
)

const (
	// sequenceKey has the number of messages, modulo the nanoseconds of a millisecond.
	sequenceKey = "atlas/sequence"
	// processPrefix has, by day, the names of the processes that are named by their data, so that they can be deleted.
	processPrefix = "atlas/process/"
	// processDays is for how long after its last run that is possible.
	processDays = 7
	// droppedViewPrefix has when each view was dropped, until another data store takes its name.
	droppedViewPrefix = "atlas/dropped-view/"

	millisecond = int64(time.Millisecond)
)

// An applier turns a notification into deltas, within a transaction.
//
//  1. Reports have the time of their message, so a message that is late or repeated does not undo a newer one. It changes no
//     description.
//  2. Messages of the same millisecond, and those without a time, count in the order of their arrival.
//  3. The inputs of a process are described under inputOrigin, without the state. A token that may not change them has these deltas
//     left out rather than the transaction refused, and what it has sent must not surface with a later report.
type applier struct {
	*notification
	state ingest.State
	// sequence is added to the milliseconds of the message.
	sequence int64
	result   ingest.Decoded
}

// apply is the ingest.Decoded.Resume of a notification.
func (n *notification) apply(s ingest.State) ingest.Decoded {
	a := &applier{notification: n, state: s}
	load(s, sequenceKey, &a.sequence)
	a.sequence = (a.sequence + 1) % millisecond
	store(s, sequenceKey, a.sequence)

	written := map[graph.ID]bool{}
	for _, r := range n.runs {
		for _, w := range r.content.Writes {
			written[w.Name.ID()] = true
		}
	}
	for i := range n.changes {
		switch c := &n.changes[i]; {
		case c.action == drop:
			a.drop(c)
		case c.action == dropDatabase:
			a.dropDatabase(c)
		case c.action == expectMove:
			a.expectMove(c)
		case c.temporary: // the processes that use it report it
		case len(n.runs) > 0 && !written[c.name.ID()]:
			a.describeInput(c)
		default:
			a.describe(c)
		}
	}
	for _, r := range n.runs {
		a.report(r)
	}
	for _, e := range n.deletedProcesses {
		a.deleteProcess(e)
	}
	return a.result
}

// timeOf returns the time of a report in nanoseconds, given that of its entity in milliseconds, if it has one.
func (a *applier) timeOf(entity int64) int64 {
	ms := cmp.Or(entity, a.created)
	if a.imported {
		ms = max(ms, 1) // before all that hooks report
	}
	if ms == 0 {
		return a.received.UnixNano()
	}
	t, wrong := graph.ClampTime(time.UnixMilli(ms).Add(time.Duration(a.sequence)), a.received)
	if wrong {
		a.result.Clamped = 1
	}
	return t.UnixNano()
}

func (a *applier) timeOfChange(c *change) int64 {
	if a.imported {
		return a.timeOf(c.updated)
	}
	return a.timeOf(0)
}

// order returns the time of a change that follows a description, or false if it comes before it.
func (a *applier) order(c *change, d *description) (t int64, follows bool) {
	t = a.timeOfChange(c)
	byArrival := !a.imported && (d.Undated || a.created == 0)
	if t/millisecond < d.Time/millisecond && !byArrival {
		return t, false
	}
	return max(t, d.Time+1), true
}

func (a *applier) keeps(n graph.Name) bool {
	return a.Transient == nil || !a.Transient(naming.Typed(n))
}

func (a *applier) description(n graph.Name) (d *description, known bool) {
	d = &description{}
	return d, load(a.state, tableKey(n), d)
}

func (a *applier) save(n graph.Name, d *description) {
	if a.keeps(n) {
		store(a.state, tableKey(n), d)
	}
}

func (a *applier) emit(subject graph.Name, origin string, t int64, w graph.Dataset) {
	c := graph.Content{Writes: []graph.Dataset{w}}
	a.result.Deltas = append(a.result.Deltas, graph.Delta{Subject: subject, Origin: origin, Time: t, Content: c})
}

func (a *applier) retract(subject graph.Name, origin string, t int64) {
	a.result.Deltas = append(a.result.Deltas, graph.Delta{Subject: subject, Origin: origin, Time: t, State: graph.Deleting})
}

// describe creates, updates or renames a data store.
func (a *applier) describe(c *change) {
	d, _ := a.description(c.name)
	renamed := !c.from.IsZero() && a.rename(c, d)
	if c.partial && !renamed && !a.keeps(c.name) {
		return // it would replace the whole description
	}
	t, follows := a.order(c, d)
	made := t
	if !follows && c.partial && !renamed {
		if rest := d.remainderOf(c, t); rest != nil {
			c, t, follows = rest, d.Time+1, true
		}
	}
	switch {
	case follows:
		before := d.placement
		if a.imported && !c.partial { // unlike a hook, an export has all classifications
			d.Facts.Tags = nil
		}
		d.merge(c)
		if w := d.dataset(c.name); c.partial && d.Time == 0 && !renamed && w.Facts.IsZero() && w.Aliases == nil && w.Lineage == nil {
			return
		}
		a.place(c, d, before)
		d.noteChange(c, made)
		d.Undated = a.created == 0 && !a.imported || d.Undated && t > a.timeOfChange(c)
	case a.imported:
		// Hooks have been faster than the export, but they know nothing of what people have added in Atlas.
		d.addTags(slices.DeleteFunc(slices.Clone(c.tags), func(t graph.Tag) bool {
			has := func(f graph.Field) bool { return strings.EqualFold(f.Path, t.Column) }
			return t.Column != "" && len(d.Facts.Columns) > 0 && !slices.ContainsFunc(d.Facts.Columns, has)
		}))
		if d.Facts.Description == "" && c.description != nil {
			d.Facts.Description = redact.Text(*c.description)
		}
		t = d.Time + 1
	default:
		if !c.partial { // it is history
			earlier := description{}
			earlier.merge(c)
			a.emit(c.name, Origin, t, earlier.dataset(c.name))
		}
		return
	}
	d.Time = t
	a.save(c.name, d)
	a.emit(c.name, Origin, t, d.dataset(c.name))
	a.replaceView(c)
}

func droppedViewKey(n graph.Name) string {
	return droppedViewPrefix + strings.TrimPrefix(tableKey(n), tablePrefix)
}

// replaceView ends the definition of a dropped view once a table has its name. The end has the time of the drop, so it
// spares the process that creates the table, which has the same name.
func (a *applier) replaceView(c *change) {
	var dropped int64
	if c.kind == "" || !load(a.state, droppedViewKey(c.name), &dropped) || a.timeOfChange(c) < dropped {
		return
	}
	a.state.Set(droppedViewKey(c.name), nil)
	if c.kind == "TABLE" {
		a.retract(viewProcess(c.name), viewOrigin, dropped)
		a.retract(viewProcess(c.name), Origin, dropped)
	}
}

// rename reports a rename, and moves the description of the former name to d. It returns false if d stays as it is.
func (a *applier) rename(c *change, d *description) bool {
	from := tableKey(c.from)
	old, _ := a.description(c.from)
	report := func(t int64) {
		a.retract(c.from, Origin, t)
		a.emit(c.from, renameOrigin, t, graph.Dataset{Name: c.name, Lifecycle: graph.LifecycleRename, RenamedFrom: c.from})
	}
	if d.From == from && old.Time == 0 { // HiveServer2 and the metastore both report it
		if kind, mark := arrival.In(a.state).Note(d.RenamedBy, Origin, ""); kind != arrival.Repeated && d.Renamed != 0 {
			d.RenamedBy = mark
			report(d.Renamed)
		}
		return false
	}
	t, follows := a.order(c, old)
	report(t)
	if !follows {
		return false
	}
	a.state.Set(from, nil)
	if _, follows := a.order(c, d); !follows {
		// A message about the new name has overtaken the rename. It lacks only the classifications.
		d.addTags(old.Facts.Tags)
		d.Time++
		a.save(c.name, d)
		a.emit(c.name, Origin, d.Time, d.dataset(c.name))
		a.leave(c.from, old.placement, t)
		return false
	}
	old.From, old.Time, old.Input = from, max(d.Time, t-1), d.Input
	old.Renamed, old.Moving = t, true
	a.state.Set(locationKey(old.Location, c.from), nil)
	_, old.RenamedBy = arrival.In(a.state).Note(nil, Origin, "")
	*d = *old
	return true
}

// describeInput describes a data store that the processes of the message do not write.
func (a *applier) describeInput(c *change) {
	if c.partial {
		return
	}
	t, alone := a.timeOfChange(c), description{}
	alone.merge(c)
	a.emit(c.name, inputOrigin, t, alone.dataset(c.name))
	if d, _ := a.description(c.name); !d.Input {
		d.Input, d.Seen = true, cmp.Or(d.Seen, t)
		a.save(c.name, d)
	}
}

func (a *applier) drop(c *change) {
	d, known := a.description(c.name)
	if c.orProcess != nil && !known && a.keeps(c.name) {
		a.deleteProcess(c.orProcess)
		return
	}
	t, follows := a.order(c, d)
	w := graph.Dataset{Name: c.name, Lifecycle: graph.LifecycleDrop}
	if c.temporary {
		w.Facts.Kind = ingest.TemporaryKind
	}
	a.emit(c.name, Origin, t, w)
	if d.Input {
		a.retract(c.name, inputOrigin, t)
	}
	if follows && strings.HasSuffix(d.Facts.Kind, "VIEW") {
		store(a.state, droppedViewKey(c.name), t)
	}
	if known && follows {
		a.state.Set(tableKey(c.name), nil)
		a.leave(c.name, d.placement, t)
	}
}

// dropDatabase drops the tables of a database that the state has.
func (a *applier) dropDatabase(c *change) {
	database, separator := c.name, "."
	if schemeOf(database.Namespace) == hbaseScheme {
		separator = ":"
	}
	prefix := tableKey(database) + separator
	var tables []graph.Name
	a.state.Scan(prefix, prefix+"\xff", func(key string, _ []byte) bool {
		n := database
		n.Namespace, n.Name, _ = strings.Cut(strings.TrimPrefix(key, tablePrefix), "\x00")
		tables = append(tables, n)
		return true
	})
	for _, n := range tables {
		// If the message is late, the table may belong to a later database of this name.
		if d, _ := a.description(n); d.Time != 0 || d.Seen/millisecond <= a.timeOf(0)/millisecond || a.created == 0 {
			a.drop(&change{name: n})
		}
	}
}

func (a *applier) report(r run) {
	d := graph.Delta{Subject: r.name, Origin: r.origin, Run: r.id, Time: a.timeOf(r.ended), Content: r.content}
	d.Content.Reads = a.withoutOwnLocation(&r)
	if a.created == 0 && !a.imported {
		d.Time = a.timeOf(0) // the tables of the message have this time, too
	}
	if r.id != "" {
		d.State = graph.Completed
	}
	a.result.Deltas = append(a.result.Deltas, d)
	if r.definesView {
		a.retract(r.name, viewOrigin, d.Time)
	}
	for _, n := range r.live { // so that they are deleted with their database
		if a.state.Get(tableKey(n)) == nil {
			a.save(n, &description{Seen: min(d.Time, a.timeOf(0))})
		}
	}
	if r.reportedAs != "" {
		name := redact.Name(r.name)
		store(a.state, ingest.DayKey(processPrefix, a.received)+r.reportedAs+"/"+digest(name.String()), name)
	}
}

func (a *applier) deleteProcess(e *entity) {
	name, ok := a.Clusters.process(e.typeName, e.qualifiedName())
	name.Region = a.region
	names := a.processesOf(e)
	if ok && len(names) == 0 {
		names = []graph.Name{name}
	}
	if len(names) == 0 && e.role() != columnLineage {
		reason := e.String() + " can't be deleted: it has not been reported in the last days"
		a.result.Rejected = append(a.result.Rejected, ingest.Rejected{Path: "$", Reason: reason})
	}
	for _, n := range names {
		if n.Check() == nil {
			a.retract(n, Origin, a.timeOf(0))
		}
	}
}

// processesOf returns the processes that an entity has been reported as.
func (a *applier) processesOf(e *entity) (names []graph.Name) {
	var keys []string
	for day := range processDays + 1 {
		prefix := ingest.DayKey(processPrefix, a.received.AddDate(0, 0, -day)) + processIdentity(e) + "/"
		a.state.Scan(prefix, ingest.PrefixEnd(prefix), func(key string, _ []byte) bool {
			keys = append(keys, key)
			return true
		})
	}
	for _, key := range keys {
		var n graph.Name
		if load(a.state, key, &n) && !slices.Contains(names, n) {
			names = append(names, n)
		}
	}
	return names
}
