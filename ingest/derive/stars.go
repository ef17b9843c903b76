package derive

import (
	"slices"

	"headwater/graph"
)

// markStars marks the tables whose unknown columns a SELECT * copies, if the query also names some of their columns.
// Without the mark, a column in a WHERE clause would make the lineage between the two tables seem complete.
func (m *contentBuilder) markStars() {
	for i := range m.result.Writes {
		w := &m.result.Writes[i]
		if !m.stars[w.Name] || w.Lineage == nil || m.hasReportedLineage(w.Name) {
			continue
		}

		// A table-level edge also leads to the named columns. These kinds get a doubt about the other columns
		// instead, from a scan or from doubt.OfStars.
		if len(w.Lineage.Columns) > 0 && slices.Contains(definedKinds, m.names.kind) {
			continue
		}
		hasNamedColumn := map[graph.Name]bool{}
		w.Lineage.EachSource(func(s *graph.Source) {
			if s.Name.Column != "" {
				hasNamedColumn[s.Name.DataStore()] = true
			}
		})
		for j := range w.Lineage.Inputs {
			if s := &w.Lineage.Inputs[j]; hasNamedColumn[s.Name] && s.Kinds&graph.Identity != 0 && !s.Masking {
				s.KeepsFields = true
			}
		}
	}
}
