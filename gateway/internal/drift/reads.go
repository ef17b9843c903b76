package drift

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"headwater/analysis/report"
	"headwater/graph"
	"headwater/graph/snapshot"
)

// systemColumns are those that tables have although their catalogs do not list them.
var systemColumns = []string{"*", "ctid", "xmin", "xmax", "tableoid", "oid", "rowid", "_rowid"}

// checkReads adds the tables and columns that a job reads, and that the database lacks. accounts has either the job's
// definition, or the accounts of its runs.
func (v *summarizer) checkReads(accounts []account) {
	s, isDefined := v.snapshot, accounts[0].authority == graph.ByDefinition
	var tables []snapshot.Node
	columns := map[snapshot.Node][]string{}
	for i := range accounts {
		a := &accounts[i]
		a.eachSource(v, func(to snapshot.Node, _ string, from snapshot.Node, in *graph.Source) {
			name, _, _ := strings.Cut(strings.ToLower(in.Name.Column), ".")
			switch {
			case v.columns[from] == nil:
				isNew := v.isMissing(from) && !slices.Contains(tables, from)
				if isNew && (isDefined || v.changedSinceRun(a, from, to)) {
					tables = append(tables, from)
				}
			case name == "" || slices.Contains(systemColumns, name) || slices.Contains(columns[from], name):
			case v.lists(from, name) || v.lists(from, in.Name.Column):
			case isDefined || a.mayName(name) && v.changedSinceRun(a, from, to):
				columns[from] = append(columns[from], name)
			}
		})
	}
	v.noteMissing("reads", tables)
	for table, names := range columns {
		slices.Sort(names)
		v.note(missingColumn, func(e *report.Explanation) string {
			return fmt.Sprintf("The job reads %s of %s, which does not exist in the database.",
				report.Enumerate(names), e.Mention(s, table))
		})
	}
}

// checkView adds the tables that a view in the database still reads after they have been dropped. Other tables that
// the catalog lacks may just be hidden from its user.
func (v *summarizer) checkView(process snapshot.Node) {
	v.noteMissing("reads", slices.DeleteFunc(slices.Clone(v.snapshot.Reads(process)), func(n snapshot.Node) bool {
		return v.listedAt[n] == 0 || !v.lacksTarget(n)
	}))
}

// noteMissing adds a finding unless tables is empty.
func (v *summarizer) noteMissing(verb string, tables []snapshot.Node) {
	if len(tables) == 0 {
		return
	}
	does := "does"
	if len(tables) > 1 {
		does = "do"
	}
	v.note(missingTable, func(e *report.Explanation) string {
		names := e.Mention(v.snapshot, tables...)
		return fmt.Sprintf("The job %s %s, which %s not exist in the database.", verb, names, does)
	})
}

// lists reports whether the database catalog has a column of a table.
func (v *Survey) lists(table snapshot.Node, path string) bool {
	return slices.Contains(v.columns[table], graph.ID{}.Column(path).ColumnHash())
}

// mayName reports whether a run may have read a column by name, rather than with SELECT *.
func (a *account) mayName(column string) bool {
	isPartOfName := func(r rune) bool { return r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r) }
	parts := strings.Split(strings.ToLower(a.Content.SQL), column)
	for i := 1; i < len(parts); i++ {
		before, _ := utf8.DecodeLastRuneInString(parts[i-1])
		if after, _ := utf8.DecodeRuneInString(parts[i]); !isPartOfName(before) && !isPartOfName(after) {
			return true
		}
	}
	return a.Content.SQL == ""
}

// changedSinceRun reports whether an edge is active, and the database catalog's entry for its input has changed since
// the edge's last successful run. A later run has found all that it needed, so then the catalog is out of date.
func (v *summarizer) changedSinceRun(a *account, from, to snapshot.Node) bool {
	r := &a.Record
	if v.listedAt[from] == 0 || r.Activity != graph.Active || a.Provisional || a.authority == graph.ByState {
		return false
	}
	v.summary.usesListedAt = true

	// If the job has variants, only those with this edge count.
	has := func(names []graph.ID, table snapshot.Node) bool {
		return slices.ContainsFunc(names, func(id graph.ID) bool { return v.snapshot.Find(id) == table })
	}
	var last int64
	inVariant := false
	for _, variant := range r.Variants() {
		if !has(variant.Reads, from) || !has(variant.Writes, to) {
			continue
		}
		inVariant = true
		if variant.Activity == graph.Active {
			ran, _ := r.Recurrence(variant.Shape)
			last = max(last, ran)
		}
	}
	if !inVariant {
		_, last = r.LastEvents()
	}
	changed := last != 0 && last < v.listedAt[from]
	v.awaitsRun = v.awaitsRun || changed && a.authority == graph.ByRun
	return changed
}
