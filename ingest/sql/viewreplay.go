package sql

import "slices"

// A viewReplay keeps the contents of transient views up to date while the events are replayed. A view shows the rows
// that its tables have when it is read, and a script may fill these after it has defined the view.
type viewReplay struct {
	r *resolver
	// fills counts the writes to transient tables so far.
	fills     int
	evaluated map[*object]evaluation
}

// An evaluation says when the contents of a view were last computed.
type evaluation struct {
	definition event
	fills      int
}

// follow is called before an event is replayed.
func (v *viewReplay) follow(e event) {
	if e.verb != eventWrite {
		return
	}
	v.refresh(e.target, e.readAt, 0)
	switch {
	case !v.r.isTransient(e.object):
	case e.object.query == e.target:
		v.evaluated[e.object] = evaluation{e, v.fills}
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
		if !isView || last.fills == v.fills || r.infos[in.id].contents == nil {
			continue
		}
		query := last.definition
		v.evaluated[o] = evaluation{query, v.fills}

		// If a name in its query now means something else, the view keeps what it has shown so far.
		isRebound := slices.ContainsFunc(query.target.Inputs, func(base *Table) bool {
			return r.objectAt(base.id, query.readAt) != r.objectAt(base.id, at)
		})
		work := len(query.target.Outputs) + len(query.target.Inputs)
		if isRebound || depth == maxViewDepth || !r.allowContraction(work) {
			continue
		}
		v.refresh(query.target, at, depth+1)
		f := r.contractTarget(query.target, viewpoint{at: query.readAt})
		f.Table = in
		for i := range f.Outputs {
			f.Outputs[i].Name, _ = r.finalPath(o, f.Outputs[i].Name, query.readAt)
		}
		r.addContents(f)
	}
}
