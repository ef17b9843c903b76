package jobname

import "strings"

// isDefaultName reports whether Flink gives a name to any job without one. The tables of its default catalog are
// private to a job, so many jobs insert into one that is called sink.
func isDefaultName(name string) bool {
	return strings.HasPrefix(name, "insert-into_default_catalog.") || name == "Flink Streaming Job"
}

// nameByOutputs returns the name of a run with a default name. Runs belong to one job if they have an output in common.
// The first job keeps the name.
func (f *family) nameByOutputs(next *member) string {
	name := ""
	for _, m := range f.byName {
		isSame := overlap(m.writes, next.writes) || len(next.writes) == 0 && m.run == next.run
		if isSame && (name == "" || m.name < name) {
			name = m.name
		}
	}
	switch first := f.byName[next.reported]; {
	case name != "":
		return name
	case first == nil || first.work == "" || first.work == next.work || next.work == "":
		return next.reported
	case len(next.writes) == 0:
		return qualify(next.reported, "from "+next.reads[0].Name)
	}
	if name = qualify(next.reported, next.writes[0].Name); f.byName[name] != nil { // on another server
		return qualify(name, next.writes[0].Namespace)
	}
	return name
}
