package audit

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/temporary"
	"headwater/internal/identity/dated"
)

// definingModes are those of the statements that define a whole table.
var definingModes = []string{"CREATE", "VIEW", "MATERIALIZED VIEW"}

// processOf returns the name of the process for a statement, given the first table that it writes.
func (t *turn) processOf(e *execution, s *statement, table graph.Name, script string, temporaries []string) graph.Name {
	var ruled []string
	for _, r := range s.reads {
		if t.options.Temporary(r.table) {
			ruled, temporaries = append(ruled, r.table.Name), append(temporaries, temporary.ShortName(r.table))
		}
	}
	// A statement that defines a whole table replaces the one that did before, unless it reads that table. Others are
	// distinguished by their text.
	replaces := slices.Contains(definingModes, s.mode) && !(s.mode == "CREATE" && s.readsTable(table))
	nameOf := func(table graph.Name, hasDates bool) string {
		name := cmp.Or(s.mode, "WRITE") + " " + table.Name
		if table.IsZero() {
			name = "STATEMENT"
		}
		if !replaces {
			text := temporary.Anonymize(script, temporaries) + e.database().Schema + fmt.Sprint(e.Flows)
			text = strings.ToLower(text)
			if hasDates {
				text, _, _ = dated.Replace(text)
			}
			name += fmt.Sprintf(" %08x", crc32.ChecksumIEEE([]byte(text)))
			if len(ruled) > 0 { // package temporary tells it from others by their sources
				name += " from " + strings.Join(ruled[:min(len(ruled), maxNamed)], ", ")
			}
		}
		return name
	}

	// The statements for all dates of a data store are one process.
	awaitsSeries := false
	isDated := func(n graph.Name) bool {
		_, _, hasDate := dated.Split(n)
		if !hasDate || t.options.Dated == nil || t.options.Temporary(n) {
			return false
		}
		inSeries := t.options.Dated(n)
		awaitsSeries = awaitsSeries || !inSeries
		return inSeries
	}
	name, hasDates, suffix := nameOf(table, false), isDated(table), ""
	if hasDates {
		table, _, _ = dated.Split(table)
	}
	if hasDates && replaces { // a new date does not replace an earlier one that has other sources
		suffix = t.checksumOfSources(s)
	}
	for _, r := range s.reads {
		hasDates = isDated(r.table) || hasDates
	}
	hasDates = hasDates || slices.ContainsFunc(s.changes, t.leavesSeries)
	if hasDates || awaitsSeries {
		name = t.firstName(e, name, nameOf(table, hasDates)+suffix, awaitsSeries)
	}
	return graph.Name{Kind: graph.ProcessKind, Region: t.options.Region, Namespace: e.Namespace, Name: name}
}

// checksumOfSources returns a suffix for the name of a process that identifies the lasting tables which a statement
// reads, whatever their dates.
func (t *turn) checksumOfSources(s *statement) string {
	var names []string
	for _, r := range s.reads {
		if !t.options.Temporary(r.table) {
			name, _, _ := dated.Replace(strings.ToLower(r.table.Name))
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return fmt.Sprintf(" %08x", crc32.ChecksumIEEE([]byte(strings.Join(slices.Compact(names), " "))))
}

// leavesSeries reports whether a change renames one date of a data store that has many to a name without a date.
func (t *turn) leavesSeries(change graph.Dataset) bool {
	_, _, hadDate := dated.Split(change.RenamedFrom)
	if !hadDate || t.options.Dated == nil || change.Lifecycle == graph.LifecycleDrop {
		return false
	}
	_, _, hasDate := dated.Split(change.Name)
	return !hasDate && !t.options.Temporary(change.RenamedFrom) && t.options.Dated(change.RenamedFrom)
}

// maxNamed is how many temporary tables the name of a process has.
const maxNamed = 3
