package columntype

import (
	"slices"
	"strings"

	"headwater/graph"
)

// Paths returns a schema as the analysis of SQL takes it: each column, followed by the fields that its type spells out.
// A column whose fields the schema lists gets no further ones, nor does one whose type exceeds a limit.
func Paths(columns []graph.Field) (paths []string) {
	for i, c := range columns {
		paths = append(paths, c.Path)
		isInside := func(other graph.Field) bool { return strings.HasPrefix(other.Path, c.Path+".") }
		if !IsNested(c.Type) || slices.ContainsFunc(columns, isInside) {
			continue
		}
		if fields, err := Fields(columns[i : i+1]); err == nil {
			for _, f := range fields {
				paths = append(paths, f.Path)
			}
		}
	}
	return paths
}
