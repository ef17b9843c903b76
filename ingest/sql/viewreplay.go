package sql

import "slices"

// A viewReplay keeps the contents of transient views up to date while the events are replayed. A view shows the rows
// that its tables have when it is read, and a script may fill these after it has defined the view.
type viewReplay struct {
	r *resolver
	// fills counts the writes to transient tables so far.
	fills int
	// namings counts how often a name has passed to another table or view.
	namings   int
	evaluated map[*object]evaluation
	// lasting has the definitions of the views that outlive the script. examined are those that show has looked at for
	// the current write.
	lasting  map[*object]event
	examined map[*object]bool
}

func newViewReplay(r *resolver) *viewReplay {
	return &viewReplay{
		r: r, evaluated: map[*object]evaluation{}, lasting: map[*object]event{}, examined: map[*object]bool{},
	}
}

// An evaluation says when the contents of a view were last computed.
type evaluation struct {
	definition event
	fills      int
	namings    int
}

// follow is called before an event is replayed.
func (v *viewReplay) follow(e event) {
	if e.verb == eventNaming {
		v.namings++
	}
	if e.verb != eventWrite {
		return
	}
	v.refresh(e.target, e.readAt, 0)
	if !v.r.viewpointOf(e).isView {
		v.show(e.target, e.readAt, 0)
	}
	switch {
	case !v.r.isTransient(e.object) && e.object.query == e.target:
		v.lasting[e.object] = e
	case !v.r.isTransient(e.object):
	case e.object.query == e.target:
		v.evaluated[e.object] = evaluation{e, v.fills, v.namings}
	default:
		v.fills++
	}
}

// maxViewDepth is through how many views of each other a later write is followed.
const maxViewDepth = 100

// refresh computes the contents of the views again that a write reads at a position.
func (v *viewReplay) refresh(t *Target, at int32, depth int) {
	r := v.r
	for _, in := range t.Inputs {
		o := r.objectAt(in.id, at)
		last, isView := v.evaluated[o]
		if !isView || r.infos[in.id].contents == nil {
			continue
		}

		// A temporary view of a program may be a computed result, which stays as it is when its names get new meanings.
		followsNames := r.rules.bindsViews || !r.tables[o.first].Temporary
		if last.fills == v.fills && (last.namings == v.namings || !followsNames) {
			continue
		}
		query := last.definition
		v.evaluated[o] = evaluation{query, v.fills, v.namings}
		isRebound := slices.ContainsFunc(query.target.Inputs, func(base *Table) bool {
			return r.objectAt(base.id, query.readAt) != r.objectAt(base.id, at)
		})
		from := viewpoint{at: query.readAt}
		if isRebound && followsNames && v.findsSameTables(query, at) {
			isRebound, from.at = false, at
		}
		work := len(query.target.Outputs) + len(query.target.Inputs)
		if isRebound || depth == maxViewDepth || !r.allowContraction(work) {
			continue
		}
		v.refresh(query.target, at, depth+1)
		f := r.contractTarget(query.target, from)
		f.Table = in
		for i := range f.Outputs {
			f.Outputs[i].Name, _ = r.finalPath(o, f.Outputs[i].Name, query.readAt)
		}
		r.addContents(f)
	}
}

// show sets object.shown for the lasting views that a write reads at a position, if they have other tables behind them
// when the script ends. It reports whether that holds for any input, or whether one is such a table itself.
func (v *viewReplay) show(t *Target, at int32, depth int) (isOutdated bool) {
	r := v.r
	if len(v.lasting) == 0 || depth == maxViewDepth || !r.allowContraction(len(t.Inputs)) {
		return false
	}
	for _, in := range t.Inputs {
		o := r.objectAt(in.id, at)
		if o == nil {
			continue
		}
		if definition, ok := v.lasting[o]; ok && !v.examined[o] {
			v.examined[o] = true
			if v.findsSameTables(definition, at) && v.show(definition.target, at, depth+1) {
				o.shown = v.rowsOf(o, definition, at)
			}
		}
		losesColumn := o.followsColumns() && o.edits[len(o.edits)-1].at > at
		hasLostName := !r.rules.bindsViews && (o.name != in.id || losesColumn)
		if o.shown != nil || r.isTransient(o) || hasLostName {
			isOutdated = true
		}
	}
	return isOutdated
}

// findsSameTables reports whether the names in a view's query lead to its tables at a position.
func (v *viewReplay) findsSameTables(definition event, at int32) bool {
	r := v.r
	return !r.rules.bindsViews || !slices.ContainsFunc(definition.target.Inputs, func(base *Table) bool {
		o, now := r.objectAt(base.id, definition.readAt), r.objectAt(base.id, at)
		for o != now && o != nil && r.allowContraction(1) {
			o = o.successor
		}
		return o != now || now == nil && r.objectAt(base.id, definition.readAt) != nil
	})
}

// rowsOf returns the contents of a lasting view at a position.
func (v *viewReplay) rowsOf(view *object, definition event, at int32) *tableContents {
	v.refresh(definition.target, at, 0)
	f := v.r.contractTarget(definition.target, viewpoint{at: at})
	for i := range f.Outputs {
		f.Outputs[i].Name, _ = v.r.finalPath(view, f.Outputs[i].Name, definition.readAt)
	}
	return contentsFrom(f)
}

// hide takes back what show has done for a write.
func (v *viewReplay) hide() {
	for o := range v.examined {
		o.shown = nil
	}
	clear(v.examined)
}
