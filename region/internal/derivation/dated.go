package derivation

import (
	"slices"

	"headwater/graph"
	"headwater/internal/identity/dated"
)

// deriveFolded is Deriver.Content with series in place of their dated names.
func (x *Engine) deriveFolded(subject graph.Name, c *graph.Content, columns func(graph.Name) ([]string, bool),
	find func([]string) (graph.Name, bool)) (*graph.Content, [][]string) {
	if !x.Names.FoldDates || !dated.InSQL(c.SQL) {
		return x.Deriver.Content(subject, c, columns, find)
	}
	whole := x.Names.CachedSeriesOf()
	columnsOfSeries := func(name graph.Name) ([]string, bool) { return columns(whole(name)) }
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
	derived, unresolved := x.Deriver.Content(subject, c, columnsOfSeries, findSeries)
	if derived == nil {
		return nil, unresolved
	}
	folded := dated.Fold(graph.Delta{Content: *derived}, whole).Content
	if len(folded.Reads)+len(folded.Writes) == 0 {
		return nil, unresolved
	}
	return &folded, unresolved
}
