package program

import (
	"slices"
	"strings"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/task"
)

// A namedAsset is an inlet or an outlet with the namespace and the name that OpenLineage gives it.
type namedAsset struct{ namespace, name eval.Value }

func init() {
	register(library{calls: map[string]func(*reader, eval.Args) eval.Value{
		"openlineage.Dataset": func(_ *reader, a eval.Args) eval.Value {
			return &namedAsset{a.Get(0, "namespace"), a.Get(1, "name")}
		},
		"airflow.File": func(_ *reader, a eval.Args) eval.Value { return &asset{[]eval.Value{a.Get(0, "url")}} },
		"airflow.Table": func(r *reader, a eval.Args) eval.Value {
			return &namedAsset{a.Get(1, "cluster"), r.text(a.Get(0, "database")) + "." + r.text(a.Get(2, "name"))}
		},
	}})
}

// runWithAssets finds what the operator does, and adds its inlets and outlets. An outlet comes from all inlets, unless
// the operator's own work shows what it comes from.
func (o *operator) runWithAssets() {
	r := o.r
	inlets, outlets := r.read(r.assets(o.setting("inlets"))...), r.assets(o.setting("outlets"))
	for _, to := range outlets {
		r.write(to)
	}
	r.m.Try(o.run)
	for _, to := range outlets {
		if inlets.Rows != nil && to.Name != "" && !r.fills(to) {
			r.transfer(Transfer{To: to}, inlets)
		}
	}
}

// fills reports whether the current work writes a data store with SQL, or with rows whose source is known.
func (r *reader) fills(store task.Ref) bool {
	isIt := func(other task.Ref) bool {
		return other.Namespace == store.Namespace && strings.EqualFold(other.Name, store.Name)
	}
	for _, s := range r.work.Scripts {
		if slices.ContainsFunc(r.analyze(target{s.Database, s.Dialect}, s.SQL, false).Writes, isIt) {
			return true
		}
	}
	return slices.ContainsFunc(r.work.Transfers, func(t Transfer) bool { return len(t.From) > 0 && isIt(t.To) })
}
