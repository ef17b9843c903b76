package sql

import (
	"slices"

	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// A mentionSet checks the lineage of a statement against its text: every name after FROM, JOIN, INTO and similar words
// must have been resolved as a table. The others are reported, so that syntax that neither the parser nor the resolver
// knows cannot lose a table without a warning.
type mentionSet struct {
	spans    []syntax.Span // in the order of the text
	resolved []bool        // parallel to spans
}

func newMentionSet(spans []syntax.Span) mentionSet {
	return mentionSet{spans, make([]bool, len(spans))}
}

// mark records that the name that starts at an offset was resolved.
func (m *mentionSet) mark(at int32) {
	i, ok := slices.BinarySearchFunc(m.spans, at, func(s syntax.Span, at int32) int { return int(s.Start - at) })
	if ok {
		m.resolved[i] = true
	}
}

// markAll records that the names in a part of the text were resolved.
func (m *mentionSet) markAll(in syntax.Span) {
	for i, s := range m.spans {
		if in.Start <= s.Start && s.End <= in.End {
			m.resolved[i] = true
		}
	}
}

// maxMentionWarnings is how many names of a statement are reported.
const maxMentionWarnings = 100

// warn adds a warning to s for each name that was not resolved, unless a warning covers it already. It is an error if the
// answer has no table at all.
func (m *mentionSet) warn(s *Statement, answered bool) {
	var added []syntax.Warning
	for i, at := range m.spans {
		covered := m.resolved[i] || slices.ContainsFunc(s.Warnings, func(w syntax.Warning) bool {
			return w.Start <= at.Start && at.End <= w.End
		})
		if !covered && len(added) < maxMentionWarnings {
			added = append(added, syntax.Warning{Span: at, Error: !answered}.Because(problem.TableNameSkipped.New()))
		}
	}
	if len(added) > 0 {
		s.Warnings = append(slices.Clip(s.Warnings), added...)
	}
}
