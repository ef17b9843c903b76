package sql

import (
	"headwater/ingest/sql/syntax"
	"headwater/internal/columntype"
	"headwater/internal/problem"
)

// maxTypeText is the length at which a type without fields is cut, such as a long ENUM.
const maxTypeText = 1000

// typeText returns the declared type of a column on one line. A nested type is kept whole, since it declares fields.
// Of one that exceeds a limit only the name is kept, with a warning.
func (r *resolver) typeText(column string, t *syntax.Type) string {
	text := t.Span.In(r.text)
	if !columntype.IsNested(text) {
		return oneLine(text, maxTypeText)
	}
	if err := columntype.Check(column, text); err != nil {
		r.warn(t.Span, problem.TypeOverLimit.New(column, err))
		return t.Name
	}
	return columntype.OneLine(text)
}
