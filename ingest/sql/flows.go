package sql

import (
	"maps"
	"slices"
	"strings"

	"headwater/internal/problem"
)

// An event changes the contents or the name of a table. The order of events is that of the script.
type event struct {
	verb   eventVerb // what happened to table
	table  int32
	to     int32   // the second table of eventRename and eventSwap, or a label
	target *Target // the write of eventWrite
}

// An eventVerb is the type of an event.
type eventVerb uint8

const (
	eventWrite eventVerb = iota
	eventRename
	eventSwap
	eventDrop
	eventEmpty
	// These have no table; see control.go.
	eventJump
	eventMayJump
	eventLabel
)

// tableContents are the contents of a temporary table, expressed in terms of tables that are not
// temporary. They are immutable.
type tableContents struct {
	names  []string
	sets   []depSet  // dependencies of each column in names
	deps   depSet    // dependencies of the rows
	inputs []*Table  // tables that the rows come from
	via    []*Table  // temporary tables that the rows passed through
	steps  []*Target // the writes that produced the rows
}

// recordWrite adds an eventWrite for a target.
func (r *resolver) recordWrite(t *Target) {
	r.recordEvent(event{verb: eventWrite, table: t.Table.id, target: t})
}

// recordEmptying adds an eventEmpty for a table that loses all of its rows.
func (r *resolver) recordEmptying(table int32) {
	r.recordEvent(event{verb: eventEmpty, table: table})
}

// recordEvent adds an event, unless the statement is only explained.
func (r *resolver) recordEvent(e event) {
	if r.dryRun {
		return
	}
	if e.losesRows() && r.control.handler != 0 { // an error may come first
		r.recordControl(eventMayJump, r.control.handler)
	}
	r.events = append(r.events, e)
}

// losesRows reports whether the table of an event has none of its earlier rows afterwards.
func (e event) losesRows() bool {
	return e.verb == eventDrop || e.verb == eventEmpty || e.verb == eventWrite && e.target.replacesRows()
}

func (t *Target) replacesRows() bool {
	return t.Mode == "OVERWRITE" && len(t.Partitions) == 0 || t.Mode == "CREATE" || t.Mode == "VIEW"
}

// contractFlows sets Analysis.Flows. It replaces columns of temporary tables by what they contain,
// and follows renamed tables.
func (r *resolver) contractFlows() {
	transient := r.transientTables()
	hasRenames := false
	for _, e := range r.events {
		hasRenames = hasRenames || e.verb == eventRename || e.verb == eventSwap
	}
	if len(transient) == 0 && !hasRenames {
		r.analysis.Flows = r.analysis.Targets
		return
	}

	// A loop may read what its previous round has written, so the events are replayed until that adds nothing.
	p := paths{r: r, atLabel: map[int32]map[int32]*tableContents{}}
	const start = 0
	p.jump(start)
	fields := r.nestedFields
	for range maxPasses {
		p.passed, p.grown, p.unreachable = map[int32]bool{}, false, true
		p.arrive(start)
		r.nestedFields = fields
		r.analysis.Flows = r.replayEvents(&p, maps.Clone(transient))
		if !p.grown || !r.allowContraction(0) {
			break
		}
	}
	if p.grown || !r.allowContraction(0) {
		r.limitReported = false
		r.reportLimit(nil, problem.TooManyTemporaries.New())
	}
}

// replayEvents returns the flows of one pass over the events. It changes transient.
func (r *resolver) replayEvents(p *paths, transient map[int32]bool) []*Target {
	if !r.analysis.TimedOut {
		r.flowBytes = 0 // these flows replace those of the targets
	}
	var flows []*Target
	created := make(map[*Table]bool)
	rebuilt := r.rebuiltTables()
	for i, e := range r.events {
		p.follow(e)
		switch e.verb {
		case eventWrite:
			if e.target.Mode == "CREATE" || e.target.Mode == "CLONE" {
				created[e.target.Table] = true
			}
			if r.expired(e.target.Statement) || !r.allowContraction(1) {
				flows = append(flows, e.target) // temporary tables are now listed like others
				continue
			}
			f := r.contractTarget(e.target, transient)
			if transient[e.table] {
				r.addContents(f)
			} else {
				flows = append(flows, f)
			}
		case eventRename:
			r.infos[e.to].contents, r.infos[e.table].contents = r.infos[e.table].contents, nil
			flows = r.renameInFlows(flows, e, created)
		case eventSwap:
			a, b := &r.infos[e.table], &r.infos[e.to]
			a.contents, b.contents = b.contents, a.contents
			flows = r.renameInFlows(flows, e, created)
		case eventEmpty:
			if info := &r.infos[e.table]; info.contents != nil {
				info.contents = &tableContents{}
			}
		case eventDrop:
			r.infos[e.table].contents = nil
			if at, ok := rebuilt[e.table]; ok && at == i {
				delete(transient, e.table)
			}
		}
	}
	return flows
}

// rebuiltTables returns the tables that the script writes again after it has last dropped them, each with the index of that event.
// They outlive the script, although their earlier contents do not.
func (r *resolver) rebuiltTables() map[int32]int {
	dropped, rebuilt := map[int32]int{}, map[int32]int{}
	for i, e := range r.events {
		at, isDropped := dropped[e.table]
		switch {
		case e.verb == eventDrop:
			dropped[e.table] = i
			delete(rebuilt, e.table)
		case e.verb == eventWrite && isDropped && !r.tables[e.table].Temporary:
			rebuilt[e.table] = at
		}
	}
	return rebuilt
}

// transientTables returns the tables that do not outlive the script: temporary tables, and tables
// that it creates and drops.
func (r *resolver) transientTables() map[int32]bool {
	var transient map[int32]bool
	add := func(id int32) {
		if transient == nil {
			transient = make(map[int32]bool)
		}
		transient[id] = true
	}
	created := make(map[int32]bool)
	for _, e := range r.events {
		switch e.verb {
		case eventWrite:
			if e.target.Mode == "CREATE" || e.target.Mode == "CLONE" {
				created[e.table] = true
			}
		case eventRename, eventSwap:
			delete(created, e.table)
			delete(created, e.to)
		case eventDrop:
			if created[e.table] {
				add(e.table)
			}
		}
	}
	for i, t := range r.tables {
		if t != nil && t.Temporary && r.infos[i].inOutputs {
			add(int32(i))
		}
	}
	return transient
}

// contractTarget returns a copy of a target in which the contents of transient tables replace
// references to them.
func (r *resolver) contractTarget(t *Target, transient map[int32]bool) *Target {
	f := *t
	f.sets = make([]depSet, len(t.columns))
	f.Outputs = slices.Clone(t.Outputs)
	for i, c := range t.columns {
		if r.expired(t.Statement) {
			break
		}
		f.sets[i] = r.contractDeps(r.columns[c].deps, transient)
		if !r.allowFlows(t.Statement, &f.Outputs[i], f.sets[i]) {
			break
		}
		f.Outputs[i].Sources = r.sourcesOf(f.sets[i])
		if !f.Outputs[i].Star {
			f.Outputs[i].Fields = r.outputFields(nested{deps: f.sets[i], shape: r.columns[c].shape})
		}
	}
	f.deps = r.contractDeps(t.deps, transient)
	f.Inputs = nil
	for _, in := range t.Inputs {
		r.steps += len(f.Inputs) + len(f.deps)
		if r.expired(t.Statement) {
			break
		}
		contents := r.infos[in.id].contents
		if contents == nil || !transient[in.id] {
			f.Inputs = appendUnique(f.Inputs, in)
			continue
		}
		f.Via = appendUnique(f.Via, in)
		f.Steps = mergeUnique(r, f.Steps, contents.steps)
		f.Via = mergeUnique(r, f.Via, contents.via)
		f.Inputs = mergeUnique(r, f.Inputs, contents.inputs)
		f.deps = appendRowDeps(slices.Clone(f.deps), contents.deps, Identity)
	}
	f.Steps = append(f.Steps, t)
	f.deps = normalize(slices.Clone(f.deps))
	f.Dependencies = r.sourcesOf(f.deps)
	return &f
}

// appendUnique appends x to a list, unless it is there already.
func appendUnique[T comparable](to []T, x T) []T {
	if slices.Contains(to, x) {
		return to
	}
	return append(to, x)
}

// mergeUnique appends to a list what it does not have yet of another list without duplicates. It stops when the work
// limit for temporary tables is reached, which contractFlows reports.
func mergeUnique[T comparable](r *resolver, to, from []T) []T {
	if len(to) == 0 && r.allowContraction(len(from)) {
		return slices.Clip(from)
	}
	for _, x := range from {
		if !r.allowContraction(len(to)) {
			break
		}
		to = appendUnique(to, x)
	}
	return to
}

// contractDeps replaces columns of transient tables by their contents.
func (r *resolver) contractDeps(s depSet, transient map[int32]bool) depSet {
	hit := false
	for _, d := range s {
		id := r.baseColumns[d.base].table
		hit = hit || transient[id] && r.infos[id].contents != nil
	}
	if !hit {
		return s
	}
	var out []dep
	for _, d := range s {
		b := r.baseColumns[d.base]
		contents := r.infos[b.table].contents
		if !transient[b.table] || contents == nil {
			out = append(out, d)
			continue
		}
		if deps := r.contentsOf(contents, b.path); r.allowContraction(len(deps)) {
			out = r.appendDepsInRoles(out, deps, d)
		}
	}
	return normalize(out)
}

// contentsOf returns the dependencies of a column of a temporary table. The path "*" means all
// columns.
func (r *resolver) contentsOf(c *tableContents, path string) depSet {
	if !r.allowContraction(len(c.names)) {
		return nil
	}
	var out []dep
	for i, n := range c.names {
		switch {
		case strings.EqualFold(n, path):
			out = append(out, c.sets[i]...)
		case path == "*":
			for _, d := range c.sets[i] {
				out = append(out, d.inRoles(d.kinds))
			}
		case n == "*":
			// A star of an unknown table or struct may have supplied the column, under the same name.
			out = append(out, r.fieldAt(nested{deps: c.sets[i]}, path).deps...)
		case isWithin(path, n):
			out = append(out, r.fieldAt(nested{deps: c.sets[i]}, path[len(n)+1:]).deps...)
		}
	}
	return normalize(out)
}

// isWithin reports whether a path leads to a field of a column.
func isWithin(path, column string) bool {
	return len(path) > len(column) && path[len(column)] == '.' && strings.EqualFold(path[:len(column)], column)
}

// addContents adds the rows that a flow writes to the contents of its table.
func (r *resolver) addContents(f *Target) {
	info := &r.infos[f.Table.id]
	if info.contents == nil || f.replacesRows() {
		info.contents = &tableContents{}
	}
	added := &tableContents{sets: f.sets, deps: f.deps, inputs: f.Inputs, via: f.Via, steps: f.Steps}
	for _, o := range f.Outputs {
		added.names = append(added.names, o.Name)
	}
	info.contents = r.unionOf(info.contents, added)
}

// renameInFlows applies a rename or swap to the flows before it. In a swap, sources that the script
// did not create keep their names, because that is the table that the rows were read from.
func (r *resolver) renameInFlows(flows []*Target, e event, created map[*Table]bool) []*Target {
	from, to := r.tables[e.table], r.tables[e.to]
	newTable := func(t *Table) *Table {
		switch {
		case t == from:
			return to
		case t == to && e.verb == eventSwap:
			return from
		}
		return t
	}
	newSource := func(t *Table) *Table {
		if e.verb == eventSwap && !created[t] {
			return t
		}
		return newTable(t)
	}
	for i, f := range flows {
		if !r.allowContraction(50 + len(f.Inputs) + len(f.Outputs)) {
			break
		}
		g := *f
		g.Table = newTable(f.Table)
		g.Inputs = slices.Clone(f.Inputs)
		for k, t := range g.Inputs {
			g.Inputs[k] = newSource(t)
		}
		g.Outputs = slices.Clone(f.Outputs)
		for k := range g.Outputs {
			g.Outputs[k].Sources = renameSources(g.Outputs[k].Sources, newSource)
			fields := slices.Clone(g.Outputs[k].Fields)
			r.contraction += len(fields)
			for n := range fields {
				fields[n].Sources = renameSources(fields[n].Sources, newSource)
			}
			g.Outputs[k].Fields = fields
		}
		g.Dependencies = renameSources(g.Dependencies, newSource)
		flows[i] = &g
	}
	return flows
}

// renameSources returns sources with renamed tables. It copies the slice only if a name changes.
func renameSources(sources []Source, newTable func(*Table) *Table) []Source {
	for i, s := range sources {
		if newTable(s.Table) != s.Table {
			sources = slices.Clone(sources)
			for k := i; k < len(sources); k++ {
				sources[k].Table = newTable(sources[k].Table)
			}
			return sources
		}
	}
	return sources
}
