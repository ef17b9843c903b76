// Package procedures reads what stored procedures and their scripts mean beyond their own text: the statements that they build from
// constants ([Fold]), and the names that they define and use ([Read]), which only the other files of a folder can resolve.
//
// A region derives the lineage of a task from its SQL alone. So what is found here goes back into the text, as [Edit] values that
// leave SQL with the same meaning, and every later analysis sees it without knowing of this package.
package procedures

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// An Edit replaces a part of a text.
type Edit struct {
	syntax.Span
	Text string
}

// Apply returns a text with edits, of which it skips those that overlap an earlier one. lines has the line of the file for each line
// of the text, or is nil if they are the same; the result has that for the new text. New lines belong to the line of their edit.
func Apply(text string, lines []int, edits []Edit) (string, []int) {
	if len(edits) == 0 {
		return text, lines
	}
	var out strings.Builder
	line := 0 // the index of the current line of text
	fileLine := func() int {
		if len(lines) == 0 {
			return line + 1
		}
		return lines[min(line, len(lines)-1)]
	}
	result := []int{fileLine()}
	keep := func(part string) {
		out.WriteString(part)
		for range strings.Count(part, "\n") {
			line++
			result = append(result, fileLine())
		}
	}

	done := int32(0)
	for _, e := range slices.SortedStableFunc(slices.Values(edits), func(a, b Edit) int { return cmp.Compare(a.Start, b.Start) }) {
		if e.Start < done {
			continue
		}
		keep(text[done:e.Start])
		out.WriteString(e.Text)
		for range strings.Count(e.Text, "\n") {
			result = append(result, fileLine())
		}
		line += strings.Count(e.In(text), "\n")
		done = e.End
	}
	keep(text[done:])
	return out.String(), result
}
