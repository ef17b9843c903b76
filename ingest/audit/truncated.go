package audit

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/internal/problem"
)

// lastName matches the name at the end of a text, with the parts that qualify it.
var lastName = regexp.MustCompile("(?:[\\pL\\pN_$.]|`[^`]*`)+$")

// withoutCutName removes the name at the end of a folded statement if the log has cut the statement within it: ods.ref is no table.
func withoutCutName(folded, logged string) string {
	const longestName = 1000
	name := lastName.FindString(folded[max(0, len(folded)-longestName):])
	if strings.HasSuffix(logged, name) || strings.HasSuffix(name, ".") { // folding drops a part whose quote is open
		return strings.TrimSpace(strings.TrimSuffix(folded, name))
	}
	return folded
}

// truncated returns what a statement does whose end the log lacks. Any table that it reads may feed any column in the part that is
// lost, so all of them flow into its target as a whole, beside the columns that the beginning shows.
func (t *turn) truncated(e *execution, beginning *statement) *statement {
	s := *beginning
	s.problem = problem.LoggedQueryPartial.New(e.Truncated)
	if len(s.writes) > 0 {
		s.target = s.writes[0]
	}
	if s.target.IsZero() {
		return &s
	}

	sources := slices.Clone(s.viewed)
	s.reads = slices.Clone(s.reads)
	for i := range s.reads {
		s.reads[i].partial = true
		sources = append(sources, s.reads[i].table)
	}
	for _, name := range e.Reads {
		if table, ok := t.reportedTable(e, name); ok {
			sources = append(sources, table)
		}
	}
	lineage := &graph.Lineage{Complete: true, BySQL: true}
	for _, table := range sources {
		if table.ID() != s.target.ID() && !slices.Contains(lineage.Inputs, graph.Source{Name: table}) {
			lineage.Inputs = append(lineage.Inputs, graph.Source{Name: table})
		}
	}
	s.writes, s.mode = []graph.Name{s.target}, cmp.Or(s.mode, s.targetMode)
	s.coarse = []graph.Dataset{{Name: s.target, Lineage: lineage}}
	return &s
}
