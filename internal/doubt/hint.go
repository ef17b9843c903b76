package doubt

import (
	"cmp"
	"slices"
	"strings"

	"headwater/internal/mention"
)

// Hint lists the files that may use a table which is not in the graph, the most likely writer first and with its reason. With sure,
// words that merely look like a table do not count. It returns an empty string if there are none.
func (k *Knowledge) Hint(name string, sure bool) string {
	table := mention.Named(name, 0)
	var found []posting
	for i := 0; k != nil && i < len(k.Parts); i++ {
		for _, m := range k.Parts[i].indexed().byName[table.Name] {
			if m.Matches(table) && (m.Sure || !sure) && m.lead.File.Source != "" && m.lead.Kind != GuessedName {
				found = append(found, m)
			}
		}
	}
	rank := func(m posting) int { return slices.Index([]bool{m.Use&mention.Reads == 0, m.Sure, true}, true) }
	slices.SortStableFunc(found, func(a, b posting) int { return cmp.Compare(rank(a), rank(b)) })

	var paths, places []string
	for _, m := range found {
		if path := m.lead.File.Path; !slices.Contains(paths, path) && len(paths) < MaxNodes {
			paths, places = append(paths, path), append(places, File{Path: path, Line: int(m.Line)}.String())
		}
	}
	if len(places) > 0 {
		places[0] += " [" + strings.ReplaceAll(found[0].lead.Reason, ";", ",") + "]"
	}
	return strings.Join(places, ", ")
}
