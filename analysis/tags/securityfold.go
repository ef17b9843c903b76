package tags

import (
	"fmt"

	"headwater/analysis/report"
	"headwater/internal/traced"
)

// A describedRow is a row of the security report with the mark that it is about.
type describedRow struct {
	report.Row
	mark *Mark
}

// verb says what a node does with the values of its mark.
func (m *Mark) verb() string {
	switch exposure := m.Exposure(); {
	case exposure == Possible:
		return "may receive"
	case exposure == Loads && m.Verdict.IsUnseen():
		return "only loads"
	case exposure == Loads:
		return "loads"
	case exposure == Shows && m.Verdict == traced.Seen:
		return "shows"
	case exposure == Copies && m.Verdict == traced.Seen:
		return "has a copy of"
	}
	return "receives"
}

// foldUnseen returns the rows of a sorted list. If fold is set, the first row in which a probe has not seen the values
// replaces the others of its kind, tag and namespace.
func foldUnseen(sorted []describedRow, fold bool) (list report.List) {
	type key struct{ kind, tag, namespace string }
	first, others := map[key]int{}, map[int]int{}
	for _, row := range sorted {
		if fold && row.mark.Verdict.IsUnseen() {
			k := key{row.Kind, row.mark.Name, row.Namespace}
			if at, ok := first[k]; ok {
				others[at]++
				continue
			}
			first[k] = len(list)
		}
		list = append(list, row.Row)
	}
	for at, n := range others {
		list[at].Reason += fmt.Sprintf(" Probes have not seen the values in %s of this namespace either; "+
			"the option unseen=list lists them.", report.Plural(n, "other data store"))
	}
	return list
}
