package mention

import (
	"regexp"
	"strings"
)

// LookupsTag marks a task whose lineage would differ with other schemas, but cannot be derived again, since its
// configuration is not stored. It has no value. LookupsFacet is then the facet with its Lookups.
const (
	LookupsTag   = "depends-on-schemas"
	LookupsFacet = "headwater_lookups"
)

// A Lookup has what was known of the columns of a table, or of the tables that fit a pattern, when a task was analyzed.
type Lookup struct {
	Namespace string `json:"namespace"`
	// Name is that of the table, or the beginning of the names whose rest must match Pattern.
	Name    string `json:"name,omitempty"`
	Pattern string `json:"pattern,omitempty"`
	// Found has the outermost columns in order, or the whole names of the tables.
	Found []Word `json:"found,omitempty"`
	// ByPosition is set if the order of the columns matters.
	ByPosition bool `json:"byPosition,omitzero"`
}

// Selects reports whether the name of a table in the namespace fits. pattern is the compiled Pattern.
func (l *Lookup) Selects(pattern *regexp.Regexp, name string) bool {
	prefix := len(l.Name)
	return len(name) > prefix && strings.EqualFold(name[:prefix], l.Name) && pattern.MatchString(name[prefix:])
}

// Missed returns those of today's names that the task does not account for: the new ones, and those that have moved.
func (l *Lookup) Missed(names []string) (missed []string) {
	found := map[Word]bool{}
	for _, word := range l.Found {
		found[word] = true
	}
	for i, name := range names {
		hasMoved := l.ByPosition && (i >= len(l.Found) || l.Found[i] != Hash(name))
		if hasMoved || !found[Hash(name)] {
			missed = append(missed, name)
		}
	}
	return missed
}
