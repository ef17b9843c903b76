package atlas

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/naming"
)

var (
	// versionedTable matches a table with its cluster and the time of its creation, in the qualified name of a process of Hive or
	// Impala: db.t@cluster:TIME for one that creates a table, or else OPERATION:db.a@cluster:TIME->:INSERT:db.t@cluster:TIME.
	versionedTable = regexp.MustCompile(`([^:@>]+)@([^:@]+):\d+`)
	operation      = regexp.MustCompile(`^\w+`)
	// session matches what Hive appends to the name of a temporary table.
	session = regexp.MustCompile(`_temp-[^.]+$`)
)

// process returns the name of a process, without a region. If that takes its inputs and outputs, ok is false; see processByData.
func (l Clusters) process(typeName, qualifiedName string) (n graph.Name, ok bool) {
	n = graph.Name{Kind: graph.ProcessKind, Namespace: typeScheme + typeName, Name: shorten(qualifiedName)}
	if r := types[typeName].role; r != process {
		return n, r == unknown && qualifiedName != ""
	}
	reads, writes, isQuery := strings.Cut(qualifiedName, "->")
	if !isQuery {
		reads, writes = "", qualifiedName
	}
	var cluster string
	tables := func(s string) (names []string) {
		for _, m := range versionedTable.FindAllStringSubmatch(s, -1) {
			names, cluster = append(names, strings.ToLower(m[1])), m[2]
		}
		return names
	}
	inputs, outputs := tables(reads), tables(writes)
	if len(outputs) == 0 || strings.Contains(qualifiedName, "/") {
		return n, false
	}
	n.Namespace, n.Name = l.namespace(hiveScheme, cluster), "create "+nameList(outputs)
	if isQuery {
		n.Name = flowName(operation.FindString(reads), inputs, outputs)
	}
	return n, true
}

// processByData names a process by its inputs and outputs. It is for qualified names that identify a run, as Spark's do, or that
// lack a part of what tells processes apart.
func (l Clusters) processByData(verb, cluster string, inputs, outputs []graph.Name) graph.Name {
	texts := func(names []graph.Name) (list []string) {
		for _, n := range names {
			n = naming.Typed(n).Normalized()
			s := n.Name
			if schemeOf(n.Namespace) != hiveScheme {
				s = n.Namespace + "/" + strings.TrimPrefix(n.Name, "/")
			}
			if n.Column != "" {
				s += "#" + n.Column
			}
			list = append(list, s)
		}
		return list
	}
	return graph.Name{
		Kind: graph.ProcessKind, Namespace: l.namespace(hiveScheme, cmp.Or(cluster, defaultCluster)),
		Name: flowName(verb, texts(inputs), texts(outputs)),
	}
}

// flowName returns a name like "query db.a, db.b -> db.t".
func flowName(verb string, inputs, outputs []string) string {
	words := []string{strings.ToLower(verb), nameList(inputs), "->", nameList(outputs)}
	return shorten(strings.Join(slices.DeleteFunc(words, func(s string) bool { return s == "" }), " "))
}

// nameList joins names, without their sessions.
func nameList(names []string) string {
	var list []string
	for _, name := range names {
		list = append(list, session.ReplaceAllString(name, ""))
	}
	slices.Sort(list)
	return strings.Join(slices.Compact(list), ", ")
}

// maxProcessName is the length beyond which the end of a name is replaced by a hash.
const maxProcessName = 1000

func shorten(name string) string {
	if len(name) <= maxProcessName {
		return name
	}
	return strings.ToValidUTF8(name[:maxProcessName], "") + "… " + digest(name)
}
