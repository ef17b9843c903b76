package scan

import "headwater/ingest/internal/program/syntax"

// ComparePython reports whether an edit of a Python program can neither change the names and the kinds of the columns
// that it reads and returns, nor make it fail for lack of one. If so, it also reports whether their values may change.
func ComparePython(before, after string) (keepsColumns, changesValues bool) {
	edit := syntax.ComparePython(before, after)
	return edit != syntax.OtherCode, edit == syntax.OtherValues
}
