package api

import (
	"fmt"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/ingest/derive"
	"headwater/internal/testkit/graphtest"
)

func TestCachedOperatorsFollowSQLAndSchemas(t *testing.T) {
	deriver, source, target := &derive.Deriver{}, table(hive, "ods.src"), table(hive, "mart.dst")
	var history []graph.Delta
	warm := serve(t, Options{SQL: deriver}, sqlPlatform()...)
	for i, step := range []struct{ filter, columns string }{{"x > 1", "a b"}, {"x > 2", "a b"}, {"x > 2", "b a"}} {
		// Which branch feeds a column of the target depends on the order of its columns.
		reported := graph.Delta{Subject: job("fill"), Origin: "task", Time: day1 + int64(i), Content: graph.Content{
			Dialect: "spark", Reads: []graph.Dataset{{Name: source}}, Writes: []graph.Dataset{{Name: target}},
			SQL: "INSERT INTO mart.dst SELECT x, 0 FROM ods.src WHERE " + step.filter +
				" UNION ALL SELECT 0, x FROM ods.src WHERE x < 0",
		}}
		deriver.Covers(reported.Subject, &reported.Content)
		content, _ := deriver.Content(reported.Subject, &reported.Content, func(n graph.Name) ([]string, bool) {
			return strings.Fields(step.columns), n == target
		}, nil)
		derived, described := reported, graph.Dataset{Name: target}
		derived.Origin, derived.Content = graph.DerivedOrigin(reported.Origin), *content
		for n, path := range strings.Fields(step.columns) {
			described.Facts.Columns = append(described.Facts.Columns, graph.Field{Path: path, Ordinal: n + 1})
		}
		schema := graph.Delta{Subject: target, Origin: "metadata", Time: reported.Time}
		schema.Content.Writes = []graph.Dataset{described}
		history = append(history, schema, reported, derived)
		graphtest.Feed(t, warm.store, schema, reported, derived)

		const query = `query($of: NodeRef!) { lineage(of: $of, direction: UPSTREAM, granularity: COLUMN, depth: 1) {
			edges { to sources { operators { kind snippet } } } } }`
		for _, column := range []string{"a", "b", "a"} {
			of := ref(target.Of(column))
			want := fmt.Sprint(serve(t, Options{SQL: deriver}, history...).ask(query, "of", of).at("lineage"))
			got := fmt.Sprint(warm.ask(query, "of", of).at("lineage"))
			if got != want || !strings.Contains(got, "FILTER") {
				t.Errorf("step %d, column %s:\n got %s\nwant %s", i, column, got, want)
			}
		}
	}
}
