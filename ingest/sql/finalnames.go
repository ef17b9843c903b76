package sql

// This file says what the tables and columns that a statement names are called when the script ends.

import (
	"cmp"
	"strconv"
	"strings"
)

// isTransient reports whether an object is gone when the script ends. Lineage passes through it without listing it.
func (r *resolver) isTransient(o *object) bool { return o.isDropped || r.tables[o.first].Temporary }

// A viewpoint is the place in the script from which a write sees its sources.
type viewpoint struct {
	at int32
	// isView is set for the query of a view that outlives the script. It runs whenever somebody reads the view.
	isView bool
	// starOf, unless nil, is the write whose star is being looked at.
	starOf *Target
}

// viewpointOf returns that of a write.
func (r *resolver) viewpointOf(e event) viewpoint {
	isView := e.target.Mode == "VIEW" && !r.isTransient(e.object)
	if isView && !r.rules.bindsViews {
		return viewpoint{at: r.position(), isView: true}
	}
	return viewpoint{at: e.readAt, isView: isView}
}

// A reading is a table as one write sees it.
type reading struct {
	// object is nil if the script does nothing to the table. table is the ID of its last name.
	object *object
	table  int32
	// contents is what the script has written to it so far, if that replaces the table or some of its columns.
	contents *tableContents
	// isTransient is set if contents replaces all columns, and isListed if the table is a source itself.
	isTransient, isListed bool
}

// read returns what a name means from a viewpoint.
func (r *resolver) read(name int32, from viewpoint) reading {
	o, contents := r.objectAt(name, from.at), r.infos[name].contents
	if o == nil { // in a Session, another script may have filled it
		return reading{table: name, contents: contents, isTransient: contents != nil, isListed: contents == nil}
	}
	if o.shown != nil && !from.isView {
		return reading{object: o, table: o.name, contents: o.shown, isTransient: true}
	}
	for from.isView && o.successor != nil && r.allowContraction(1) { // CREATE OR REPLACE VIEW keeps the views over it
		o = o.successor
	}
	if r.sequence.isOpen && o.isCreated && o.location == "" { // what others have written is gone with the table
		contents = cmp.Or(contents, &tableContents{})
	}
	x := reading{object: o, table: o.name, isTransient: contents != nil && r.isTransient(o)}
	if x.isTransient || o.dropsColumns {
		x.contents = contents
	}
	x.isListed = !x.isTransient || !o.isCreated && !r.tables[o.first].Temporary

	// The rows that a live table had before a swap came from its own name, and will in the next run. After the only
	// run, they are in the table that has left that name.
	if !o.isCreated && o.swappedAt >= from.at && !r.hasRunOnce(name) {
		x.table = name
	}
	return x
}

// A TurnCatalog is a Catalog that knows the runs of the script's job.
type TurnCatalog interface {
	// HasRunOnce reports whether the job has used a table in its only run.
	HasRunOnce(table []string) bool
}

func (r *resolver) hasRunOnce(table int32) (once bool) {
	if catalog, ok := r.schemas.(TurnCatalog); ok {
		r.stopwatch.ask(func() { once = catalog.HasRunOnce(r.tables[table].Parts) })
	}
	return once
}

// droppedMark separates the name of a dropped column from the position of the drop. No other column has such a path.
const droppedMark = "\x00"

// finalPath returns the path that a column or a field has at the end, given the one that it has at a position.
func (r *resolver) finalPath(o *object, path string, at int32) (_ string, isDropped bool) {
	if o == nil || !o.followsColumns() {
		return path, false
	}
	return r.currentPath(o, path, at)
}

// currentPath applies the changes of an object's columns from a position on to a path.
func (r *resolver) currentPath(o *object, path string, at int32) (_ string, isDropped bool) {
	if !r.allowContraction(len(o.edits)) {
		return path, false
	}
	for _, e := range o.edits {
		if e.at < at || !strings.EqualFold(path, e.from) && !isWithin(path, e.from) {
			continue
		}
		field := path[len(e.from):]
		if e.to == "" {
			return e.from + droppedMark + strconv.Itoa(int(e.at)) + field, true
		}
		path = e.to + field
	}
	return path, false
}
