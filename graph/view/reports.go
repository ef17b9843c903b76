package view

import (
	"reflect"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
)

// Reports are what the facts of a data store in one store are merged from. With them, those of several stores can be merged
// as one store would.
type Reports struct {
	Facts []ReportedFacts
	// Named are the columns that flows refer to.
	Named []string
	// IsCurrent is set for a process that has a report here which is not deleted.
	IsCurrent bool
}

// maxReaderReports is how many different reports of readers are kept in Reports, the newest ones.
const maxReaderReports = 100

// reportsOf returns the reports about a data store, without those of readers that repeat another.
func reportsOf(pieces []ReportedFacts) *Reports {
	r, readers := &Reports{}, 0
	for _, p := range slices.SortedFunc(slices.Values(pieces), compareFacts) {
		if p.Rank == plan.RankReader {
			repeats := func(o ReportedFacts) bool { return reflect.DeepEqual(o.Facts, p.Facts) }
			if readers == maxReaderReports || slices.ContainsFunc(r.Facts[len(r.Facts)-readers:], repeats) {
				continue
			}
			readers++
		}
		r.Facts = append(r.Facts, p)
	}
	return r
}

// Disagree reports whether two stores have different values for a fact of a data store. Only their Reports then tell which counts.
func Disagree(a, b *Node) bool {
	differ := func(x, y string) bool { return x != y && x != "" && y != "" }
	f, g := &a.Facts, &b.Facts
	x, y := describedColumns(f.Columns), describedColumns(g.Columns)
	return differ(f.Kind, g.Kind) || differ(f.Platform, g.Platform) || differ(f.URL, g.URL) || differ(f.Description, g.Description) ||
		len(f.Owners) > 0 && len(g.Owners) > 0 && !slices.Equal(f.Owners, g.Owners) ||
		len(x) > 0 && len(y) > 0 && (!slices.Equal(x, y) || !slices.Equal(a.Fields, b.Fields))
}

// describedColumns returns a list of columns without those at its end that only flows refer to.
func describedColumns(columns []graph.Field) []graph.Field {
	if n := len(columns); n > 0 && columns[n-1].Path == "*" { // see WantDocumented
		return columns
	}
	for n := len(columns); n > 0 && columns[n-1] == (graph.Field{Path: columns[n-1].Path}); n-- {
		columns = columns[:n-1]
	}
	return columns
}

// MergeReports returns a data store, or a column of it, with the facts that the reports of several stores give. base is the data
// store with its name, and with the declarations in all stores. It returns false for a column that none of them has.
func MergeReports(base *Node, reports []*Reports, id graph.ID, want Want) (Node, bool) {
	var pieces []ReportedFacts
	var named []plan.ColumnRow
	for _, r := range reports {
		pieces = append(pieces, r.Facts...)
		for _, path := range r.Named {
			named = append(named, plan.ColumnRow{Column: base.ID.Column(path), Display: path})
		}
	}
	sortColumnRows(named)
	k := &nodeFacts{base: base.ID, name: base.Name, aliases: base.Aliases, declared: base.Declared, deleted: base.Deleted}
	k.facts, k.documented, k.fields, k.updated = mergeFacts(pieces)
	k.facts.Display = base.Facts.Display
	k.addDefaults()
	k.name = base.Name // its Display may be that of another store's name
	k.indexColumns(named)
	return k.node(id, want)
}
