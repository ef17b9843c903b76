package derivation

import (
	"slices"

	"headwater/graph"
	"headwater/internal/identity/dated"
)

// deriveFolded analyzes SQL like Deriver.Content, but treats dated tables such as log_20260301 and log_20260302 as the
// one table (a series) into which the region has grouped them. It also returns the table names that were not found.
// refine, unless nil, may change the result while it still has the dates. It gets a function that analyzes other SQL.
func (x *Engine) deriveFolded(
	deriver Deriver, subject graph.Name, c *graph.Content, columns func(graph.Name) ([]string, bool),
	find func([]string) (graph.Name, bool), refine func(*graph.Content, analyzeFunc),
) (*graph.Content, [][]string) {
	if !x.Names.FoldDates || !dated.InSQL(c.SQL) {
		return deriver.Content(subject, c, columns, find)
	}

	// The analyzer asks about a dated table, and gets the columns or the name of its series.
	seriesOf := x.Names.CachedSeriesOf()
	columnsOfSeries := func(name graph.Name) ([]string, bool) { return columns(seriesOf(name)) }
	findSeries := func(table []string) (graph.Name, bool) {
		pattern := make([]string, len(table))
		for i := range table {
			pattern[i], _, _ = dated.Replace(table[i])
		}
		if name, ok := find(table); ok || slices.Equal(pattern, table) {
			return name, ok
		}
		return find(pattern)
	}
	derived, unresolved := deriver.Content(subject, c, columnsOfSeries, findSeries)
	if derived == nil {
		return nil, unresolved
	}

	if refine != nil {
		refine(derived, func(subject graph.Name, c *graph.Content) *graph.Content {
			other, _ := x.Deriver.Content(subject, c, columnsOfSeries, findSeries)
			return other
		})
	}

	// Replace the dated names that remain in the result.
	folded := dated.Fold(graph.Delta{Content: *derived}, seriesOf).Content
	if len(folded.Reads)+len(folded.Writes)+len(folded.Facts.Tags) == 0 {
		return nil, unresolved
	}
	return &folded, unresolved
}
