package program

import (
	"strings"

	"headwater/ingest/internal/program/eval"
)

// Hadoop's FileSystem is known by the paths that its methods get. PySpark reaches the same classes through the JVM.
func init() {
	register(library{
		words: "hadoop.fs",
		methods: map[string]func(*reader, *eval.Unknown, eval.Args) eval.Value{
			"rename": func(r *reader, _ *eval.Unknown, a eval.Args) eval.Value {
				from, to := r.hadoopPath(a.Get(0)), r.hadoopPath(a.Get(1))
				if from == nil || to == nil || !r.mentions("hadoop.fs") {
					return nil
				}
				source, target := r.onFileSystem(r.location(from)), r.onFileSystem(r.location(to))
				if source == target {
					return r.m.Derived()
				}
				if ref := r.file(target); ref.Name != "" {
					r.transfer(Transfer{To: ref, Unchanged: true, ByName: true, IsCopy: true}, r.load(source))
				}
				return r.m.Derived()
			},
		},
	})
}

// hadoopPath returns the text of a Path that is made from a string, or from a parent and a child. Otherwise it returns
// nil.
func (r *reader) hadoopPath(v eval.Value) eval.Value {
	u, ok := v.(*eval.Unknown)
	isPath := ok && u.Callee != nil && lastPart(u.Callee.QualifiedName()) == "Path"
	if !isPath || len(u.Args.List) == 0 {
		return nil
	}
	var parts []string
	for _, part := range u.Args.List {
		parts = append(parts, strings.TrimRight(r.m.Text(either(r.hadoopPath(part), part)), "/"))
	}
	return strings.Join(parts, "/")
}
