package derive

import (
	"cmp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/sql"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// withUnparsedTag marks derived lineage, which may be nil, as incomplete if the parser has skipped some of the SQL.
func withUnparsedTag(derived, reported *graph.Content, a *sql.Analysis) *graph.Content {
	// An engine lists all its tables, so nothing is missing. The reader of a query log decides for itself.
	listsTables := IsEngine(reported.Facts.Kind) && len(reported.Reads)+len(reported.Writes) > 0
	if listsTables || reported.Facts.Kind == "QUERY" {
		return derived
	}
	i := slices.IndexFunc(a.Statements, func(s *sql.Statement) bool { return len(s.Warnings) > 0 })
	if i < 0 || isIncomplete(reported) || isIncomplete(derived) {
		return derived
	}

	// Derived lineage has no facet for a code, so the tag has the key, which problem.OfTag decodes.
	start := min(int(a.Statements[i].Warnings[0].Start), len(a.Text))
	why := problem.JobSQLUnparsed.New(1 + strings.Count(a.Text[:start], "\n"))
	derived = cmp.Or(derived, &graph.Content{})
	derived.Facts.Tags = append(derived.Facts.Tags, graph.Tag{Name: mention.IncompleteTag, Value: why.Key()})
	return derived
}

func isIncomplete(c *graph.Content) bool {
	return c != nil && slices.ContainsFunc(c.Facts.Tags, func(t graph.Tag) bool {
		return t.Name == mention.IncompleteTag
	})
}
