package federation

import (
	"cmp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
)

// versionsOf returns a data store as each region has it, without the other members of its global table. The first is that of
// the region whose name it has, if parts are in the order of describe.
func (v *federatedView) versionsOf(base *nodeEntry, parts []*regionNode) (versions []*view.Node) {
	for _, p := range parts {
		if n := p.details.Node; n != nil && v.nodeID(n.ID) == base.id {
			versions = append(versions, n)
		}
	}
	return versions
}

// areContested reports whether regions disagree about a data store.
func areContested(versions []*view.Node) bool {
	if len(versions) > 1 && versions[0].ID.Kind() == graph.ProcessKind {
		return true // which of a job's facts count depends on their sources
	}
	for i, a := range versions {
		if slices.ContainsFunc(versions[:i], func(b *view.Node) bool { return view.Disagree(a, b) }) {
			return true
		}
	}
	return false
}

// haveReports reports whether there are several versions of a data store, each with the reports behind it.
func haveReports(versions []*view.Node) bool {
	return len(versions) > 1 && !slices.ContainsFunc(versions, func(n *view.Node) bool { return n.Reports == nil })
}

// settle returns what regions have found of a node, with the facts that one store would give its versions. Other members of a
// global table follow as they are.
func (v *federatedView) settle(node *nodeEntry, versions, found []*view.Node, want view.Want) []*view.Node {
	var reports []*view.Reports
	for _, n := range versions {
		reports = append(reports, n.Reports)
	}
	base := v.mergeNodes(node.base.id, versions)
	others := slices.DeleteFunc(slices.Clone(found), func(n *view.Node) bool { return v.nodeID(n.ID) == node.id })
	n, ok := view.MergeReports(base, reports, node.id, want&^view.WantReports)
	if !ok {
		return others
	}
	if node == node.base {
		n.Observed, n.Partitions, n.Irregular = base.Observed, base.Partitions, base.Irregular
	}
	return append([]*view.Node{&n}, others...)
}

// isOnlyNamed reports whether a column is in no schema, and only flows refer to it.
func isOnlyNamed(c graph.Field) bool { return c == graph.Field{Path: c.Path} }

// mergeColumns returns the columns of a node and those that others have besides. As in one store, schemas come first, and then
// by their paths the columns that only flows refer to.
func mergeColumns(n *view.Node, others []*view.Node) []graph.Field {
	all := slices.Clone(n.Facts.Columns)
	for _, o := range others {
		all = append(all, o.Facts.Columns...)
	}
	slices.SortStableFunc(all, func(a, b graph.Field) int {
		if isOnlyNamed(a) && isOnlyNamed(b) {
			return cmp.Or(graph.CompareBools(a.Path == "*", b.Path == "*"), strings.Compare(a.Path, b.Path))
		}
		return graph.CompareBools(isOnlyNamed(a), isOnlyNamed(b))
	})
	return distinctColumns(all)
}

// mergeFields returns the declared fields of a node and those that others have besides.
func mergeFields(n *view.Node, others []*view.Node) []graph.Field {
	all := slices.Clip(n.Fields)
	for _, o := range others {
		all = append(all, o.Fields...)
	}
	return distinctColumns(all)
}

// distinctColumns returns the first column with each path.
func distinctColumns(all []graph.Field) (columns []graph.Field) {
	seen := make(map[string]bool, len(all))
	for _, c := range all {
		if path := strings.ToLower(c.Path); !seen[path] {
			seen[path], columns = true, append(columns, c)
		}
	}
	return columns
}
