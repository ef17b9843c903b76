package scan

// This file finds the strings of a Python program that only drop tables. They move no data, so they hide no lineage
// whether or not they run.

import (
	"slices"
	"strings"

	"headwater/ingest/internal/program"
	"headwater/ingest/sql/syntax"
)

// withoutDropConstants empties the lines that only assign such a string to a variable.
func withoutDropConstants(file, code string) string {
	if !hasExtension(file, ".py") || !strings.Contains(strings.ToLower(code), "drop") {
		return code
	}
	lines := strings.Split(code, "\n")
	for _, c := range program.StringAssignments(code) {
		if onlyDrops(c.Text) {
			clear(lines[c.First-1 : min(c.Last, len(lines))])
		}
	}
	return strings.Join(lines, "\n")
}

// onlyDrops reports whether a text is SQL that does nothing but drop tables or views.
func onlyDrops(text string) bool {
	if !strings.HasPrefix(strings.ToLower(strings.TrimSpace(text)), "drop") {
		return false
	}
	return !slices.ContainsFunc(syntax.Parse(text, nil).Statements, func(s *syntax.Statement) bool {
		_, isDrop := s.Body.(*syntax.Drop)
		return !isDrop || len(s.Warnings) > 0
	})
}
