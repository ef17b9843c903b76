package drift

import (
	"fmt"
	"slices"
	"strings"

	"headwater/analysis/report"
	"headwater/graph"
	"headwater/graph/snapshot"
)

// isOfEngine reports whether an account is only the lineage that an engine tells of a statement in its log.
func (a *account) isOfEngine() bool {
	return a.authority == graph.ByObservation && a.Content.SQL == "" &&
		slices.ContainsFunc(a.Content.Writes, func(w graph.Dataset) bool { return w.Overruled != nil })
}

// checkEngine compares such lineage with that of the statement's SQL, and returns the other accounts.
func (v *summarizer) checkEngine(process snapshot.Node, accounts []account) []account {
	var columns []string
	for _, engine := range accounts {
		if !engine.isOfEngine() {
			continue
		}
		// The engine is hours behind, so it may tell of an earlier text.
		i := slices.IndexFunc(accounts, func(a account) bool {
			return a.Content.SQL != "" && a.ReportedName() == engine.ReportedName() && a.From <= engine.Record.LastRun().End
		})
		if i >= 0 {
			columns = append(columns, differingColumns(v, &accounts[i], engine)...)
		}
	}
	if columns = slices.Compact(slices.Sorted(slices.Values(columns))); len(columns) > 0 {
		v.note(otherLineage, func(e *report.Explanation) string {
			return fmt.Sprintf("The engine and the SQL disagree about the lineage of %s of %s.", report.Enumerate(columns), e.Mention(v.snapshot, v.snapshot.Writes(process)...))
		})
	}
	return slices.DeleteFunc(accounts, func(a account) bool { return a.isOfEngine() })
}

// differingColumns returns those to which the engine gives a source that the SQL does not use for them, or not one whose values they get.
// An engine may leave out conditions.
func differingColumns(v *summarizer, sql *account, engine account) (columns []string) {
	type flow struct {
		to, from outputColumn
	}
	flowsOf := func(a *account) map[flow]graph.Kinds {
		all := map[flow]graph.Kinds{}
		a.eachSource(v, func(to snapshot.Node, column string, from snapshot.Node, in *graph.Source) {
			name, _, _ := strings.Cut(strings.ToLower(in.Name.Column), ".") // an engine names no fields of a column
			column, _, _ = strings.Cut(column, ".")
			all[flow{outputColumn{to, column}, outputColumn{from, name}}] |= in.Kinds
		})
		return all
	}
	told := &graph.Content{}
	for _, w := range engine.Content.Writes {
		told.Writes = append(told.Writes, graph.Dataset{Name: w.Name, Lineage: w.Overruled})
	}
	engine.contents = []*graph.Content{told}
	ours, theirs, listed := flowsOf(sql), flowsOf(&engine), map[outputColumn]bool{}
	for f := range theirs {
		listed[f.to] = true
		whole := outputColumn{table: f.to.table}
		isKnown := func(other flow) bool { _, ok := ours[other]; return ok }
		if !slices.ContainsFunc([]flow{f, {whole, f.from}, {whole, outputColumn{table: f.from.table}}}, isKnown) {
			columns = append(columns, f.to.name)
		}
	}
	for f, kinds := range ours {
		if _, ok := theirs[f]; !ok && listed[f.to] && f.from.name != "" && kinds&graph.DirectKinds != 0 {
			columns = append(columns, f.to.name)
		}
	}
	return columns
}
