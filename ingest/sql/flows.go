package sql

import (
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
	// object is the one that the write fills. It has found its sources under the names that they had at readAt.
	object *object
	readAt int32
}

// An eventVerb is the type of an event.
type eventVerb uint8

const (
	eventWrite eventVerb = iota
	eventRename
	eventSwap
	eventDrop
	eventEmpty
	// eventNaming only marks the position from which a name means something else.
	eventNaming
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
func (r *resolver) recordWrite(t *Target, readAt int32) {
	r.recordEvent(event{verb: eventWrite, table: t.Table.id, target: t, object: r.written(t), readAt: readAt})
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
	return t.Mode == "OVERWRITE" && len(t.Partitions) == 0 || t.Mode == "CREATE" || t.Mode == "CLONE" ||
		strings.HasSuffix(t.Mode, "VIEW")
}

// contractFlows sets Analysis.Flows. It replaces columns of temporary tables by what they contain,
// and follows renamed tables.
func (r *resolver) contractFlows() {
	if !r.hasUndone && !r.sequence.isOpen && !slices.ContainsFunc(r.events, r.changesFlows) {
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
		r.analysis.Flows = r.replayEvents(&p)
		if !p.grown || !r.allowContraction(0) {
			break
		}
	}
	if p.grown || !r.allowContraction(0) {
		r.limitReported = false
		r.reportLimit(nil, problem.TooManyTemporaries.New())
	}
}

// changesFlows reports whether an event makes the flows differ from the targets.
func (r *resolver) changesFlows(e event) bool {
	if e.verb == eventWrite {
		return r.isTransient(e.object) || e.object.followsColumns() || e.hasEditedStar()
	}
	return e.verb == eventRename || e.verb == eventSwap
}

// replayEvents returns the flows of one pass over the events.
func (r *resolver) replayEvents(p *paths) []*Target {
	if !r.analysis.TimedOut {
		r.flowBytes = 0 // these flows replace those of the targets
	}
	var flows []*Target
	views := newViewReplay(r)
	for i, e := range r.events {
		p.follow(e)
		views.follow(e)
		switch e.verb {
		case eventWrite:
			if r.expired(e.target.Statement) || !r.allowContraction(1) {
				flows = append(flows, e.target) // temporary tables are now listed like others
			} else if f := r.replayWrite(e, int32(i)); f != nil {
				flows = append(flows, f)
			}
			views.hide()
		case eventRename:
			r.infos[e.to].contents, r.infos[e.table].contents = r.infos[e.table].contents, nil
		case eventSwap:
			a, b := &r.infos[e.table], &r.infos[e.to]
			a.contents, b.contents = b.contents, a.contents
		case eventEmpty:
			if info := &r.infos[e.table]; info.contents != nil {
				info.contents = &tableContents{}
			}
		case eventDrop:
			r.infos[e.table].contents = nil
		}
	}
	return flows
}

// replayWrite returns the flow of the write at a position, or nil if its table does not outlive the script.
func (r *resolver) replayWrite(e event, at int32) *Target {
	f, o := r.contractTarget(e.target, r.viewpointOf(e)), e.object
	isDropped := make([]bool, len(f.Outputs))
	for i := range f.Outputs {
		f.Outputs[i].Name, isDropped[i] = r.finalPath(o, f.Outputs[i].Name, at)
		if f.Outputs[i].Star && len(o.edits)+len(o.additions) > 0 {
			f.sets[i] = r.finalStar(f.sets[i], o, at)
			f.Outputs[i].Sources = r.sourcesOf(f.sets[i])
		}
	}
	if r.isTransient(o) || o.dropsColumns {
		r.addContents(f)
	}
	if r.isTransient(o) {
		return nil
	}

	// What was written to a column that is dropped later has only reached those who read it before.
	f.Table = r.tables[o.name]
	if slices.Contains(isDropped, true) {
		all := *f
		f.Outputs, f.columns, f.sets = nil, nil, nil
		for i, out := range all.Outputs {
			if !isDropped[i] {
				f.Outputs, f.columns = append(f.Outputs, out), append(f.columns, all.columns[i])
				f.sets = append(f.sets, all.sets[i])
			}
		}
	}
	r.keepRowSources(f, e, slices.Contains(isDropped, true))
	return f
}

// keepRowSources makes the inputs whose values have all been dropped, or left in a transient table, dependencies of a
// flow's rows. Without that, they would be taken for tables whose columns are not known.
func (r *resolver) keepRowSources(f *Target, e event, hasLostOutputs bool) {
	from := r.viewpointOf(e)
	hasLostSources := slices.ContainsFunc(slices.Concat(e.target.Inputs, f.Via), func(in *Table) bool {
		o := r.objectAt(in.id, from.at)
		return o != nil && o.dropsColumns
	})
	hasLost := hasLostOutputs || hasLostSources
	if !hasLost && len(f.Via) == 0 {
		return
	}
	isNamed := map[int32]bool{}
	for _, set := range append(slices.Clip(f.sets), f.deps) {
		r.steps += len(set)
		for _, d := range set {
			isNamed[r.baseColumns[d.base].table] = true
		}
	}
	for _, in := range f.Inputs {
		if isNamed[in.id] || in == f.Table {
			continue
		}
		if hasLost || r.copiesValuesOf(f.Steps, in) {
			f.deps = append(slices.Clip(f.deps), dep{base: r.internColumn(in.id, "*"), kinds: Join})
		}
	}
	f.deps = normalize(f.deps)
	f.Dependencies = r.sourcesOf(f.deps)
}

// copiesValuesOf reports whether one of some writes has a column from the table that has a name at the end.
func (r *resolver) copiesValuesOf(writes []*Target, table *Table) bool {
	isFromTable := func(d dep) bool {
		name := r.baseColumns[d.base].table
		isRenamed := func(t tenure) bool { return t.object != nil && t.object.name == table.id }
		return name == table.id || slices.ContainsFunc(r.infos[name].tenures, isRenamed)
	}
	for _, w := range writes {
		for _, c := range w.columns {
			if r.allowContraction(len(r.columns[c].deps)) && slices.ContainsFunc(r.columns[c].deps, isFromTable) {
				return true
			}
		}
	}
	return false
}
