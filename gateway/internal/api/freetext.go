package api

import (
	"context"
	"encoding/json"
	"strings"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2/ast"

	"headwater/graph"
	"headwater/graph/view"
)

// freeText has the fields with text that people write and that does not come from a view of the graph. They are
// filtered as they are written to the response of a restricted reader. testdata/text-fields.txt accounts for all other
// text fields.
var freeText = func() map[fieldName]bool {
	fields := map[fieldName]bool{}
	for object, names := range map[string]string{
		"Announcement":     "text",
		"CatalogFilter":    "name reason",
		"CatalogNotice":    "name text",
		"CatalogPattern":   "name",
		"Deadline":         "name why",
		"DoubtAcceptance":  "reason source",
		"DoubtFile":        "source path",
		"FlowFlag":         "why note",
		"Incident":         "assignee",
		"IncidentAction":   "note assignee",
		"NotificationRule": "name",
		"Source":           "name",
		"Tag":              "why",
		"TagDefinition":    "why",
	} {
		for name := range strings.FieldsSeq(names) {
			fields[fieldName{object, name}] = true
		}
	}
	return fields
}()

// filtersText reports whether the value of a field must pass shownText.
func filtersText(ctx context.Context, f *ast.Field) bool {
	return f.ObjectDefinition != nil && freeText[fieldName{f.ObjectDefinition.Name, f.Name}] &&
		len(sessionOf(ctx).denied) > 0
}

// shownText returns what a restricted reader gets for a text.
func shownText(ctx context.Context, text string) string {
	v, err := sessionOf(ctx).view(ctx, view.At{})
	if err != nil { // it is not known what is hidden
		return graph.Withheld
	}
	return v.restricted.Text(text)
}

// filterFreeText is a field middleware that filters the values that the executor writes.
func filterFreeText(ctx context.Context, next graphql.Resolver) (any, error) {
	value, err := next(ctx)
	if err != nil || !filtersText(ctx, graphql.GetFieldContext(ctx).Field.Field) {
		return value, err
	}
	switch text := value.(type) {
	case string:
		return shownText(ctx, text), nil
	case *string:
		if text != nil {
			return new(shownText(ctx, *text)), nil
		}
	}
	return nil, nil
}

// withTextFilter does the same for an object writer.
func withTextFilter[T any](ctx context.Context, f *ast.Field, write fieldWriter[T]) fieldWriter[T] {
	if !filtersText(ctx, f) {
		return write
	}
	return func(w *jsonWriter, object T) {
		start := len(w.buf)
		write(w, object)
		var text *string
		if json.Unmarshal(w.buf[start:], &text) == nil && text != nil {
			w.buf = w.buf[:start]
			w.string(shownText(ctx, *text))
		}
	}
}
