package columntype

import (
	"strings"

	"headwater/graph"
)

// Paths returns a schema as the analysis of SQL takes it: each column, followed by the fields that its type spells out,
// unless that exceeds a limit. If the schema also lists these fields, the order in the type counts.
func Paths(columns []graph.Field) (paths []string) {
	spelled := map[string]bool{}
	for i, c := range columns {
		if len(spelled) > 0 && spelled[strings.ToLower(c.Path)] {
			continue
		}
		paths = append(paths, c.Path)
		if !IsNested(c.Type) {
			continue
		}
		if fields, err := Fields(columns[i : i+1]); err == nil {
			for _, f := range fields {
				paths, spelled[strings.ToLower(f.Path)] = append(paths, f.Path), true
			}
		}
	}
	return paths
}
