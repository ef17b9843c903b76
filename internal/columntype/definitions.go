package columntype

import (
	"cmp"
	"strings"

	"headwater/graph"
)

// WithDefinitions returns the columns of an altered table with the types and descriptions that they have had. renamed
// has pairs of a new name and an old one.
func WithDefinitions(columns, before []graph.Field, renamed [][2]string) []graph.Field {
	old := ByLaterName(before, func(c graph.Field) string { return c.Path }, renamed)

	// A field that only a type spells out is no column.
	var all []graph.Field
	for _, c := range columns {
		was, existed := old[strings.ToLower(c.Path)]
		if existed || c.Type != "" || !strings.Contains(c.Path, ".") {
			c.Type, c.Description = cmp.Or(c.Type, was.Type), cmp.Or(c.Description, was.Description)
			c.Ordinal = len(all) + 1
			all = append(all, c)
		}
	}
	return all
}

// ByLaterName returns the columns of a table by their names in lower case. A renamed one is also under its new name.
func ByLaterName[C any](columns []C, nameOf func(C) string, renamed [][2]string) map[string]C {
	byName := make(map[string]C, len(columns))
	for _, c := range columns {
		byName[strings.ToLower(nameOf(c))] = c
	}
	for _, names := range renamed {
		if was, ok := byName[strings.ToLower(names[1])]; ok {
			byName[strings.ToLower(names[0])] = was
		}
	}
	return byName
}
