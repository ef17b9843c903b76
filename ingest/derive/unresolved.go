package derive

import (
	"strings"

	"headwater/graph"
	"headwater/ingest/sql"
	"headwater/internal/mention"
)

// noteUnresolved records the sources of a flow that belong to no known table or have unknown fields, and the
// outputs that they go to.
func (m *contentBuilder) noteUnresolved(f *sql.Target) {
	note := func(sources []sql.Source) (found bool) {
		for i := range sources {
			if s := &sources[i]; (s.Table == nil || s.Undivided) && s.Column != "" {
				m.unresolved, found = append(m.unresolved, strings.ToLower(s.Column)), true
			}
		}
		return found
	}
	note(f.Dependencies)

	// A logged statement has succeeded. If it has too many values, the known schema lacks columns, and any position may be wrong.
	isShifted := f.Surplus > 0 && m.reported != nil && m.reported.Facts.Kind == "QUERY"
	for i := range f.Outputs {
		for j := 0; isShifted && j < len(f.Outputs[i].Sources); j++ {
			m.unresolved = append(m.unresolved, strings.ToLower(f.Outputs[i].Sources[j].Column))
		}
		if out := &f.Outputs[i]; (note(out.Sources) || isShifted) && out.Name != "" && !out.Unnamed {
			m.unresolved = append(m.unresolved, strings.ToLower(out.Name))
		}
	}
}

// tagUnresolved adds the tag for what noteUnresolved has recorded, if that is anything.
func (m *contentBuilder) tagUnresolved() {
	if len(m.unresolved) > 0 {
		m.result.Facts.Tags = append(m.result.Facts.Tags, graph.Tag{Name: mention.UnresolvedTag, Value: mention.JoinUnresolved(m.unresolved)})
	}
}
