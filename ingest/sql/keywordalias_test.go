package sql_test

import (
	"slices"
	"strings"
	"testing"

	"headwater/ingest/sql"
)

// These words begin a clause or a hint in some engine, and are reserved in few.
const unreservedWords = `model sample format option sort cluster distribute hint overwrite rows escape force ignore use pivot unpivot
	semi anti asof global changes version versions at before watermark indexed final log lock comment settings map reduce start connect
	data source target value type key first last local hash remote stream output`

// joinWords are a part of the join if one follows them, as in GLOBAL INNER JOIN.
var joinWords = strings.Fields("semi anti asof global local hash remote")

func TestKeywordsAsAliases(t *testing.T) {
	for _, dialect := range []string{"ansi", "trino", "postgres", "snowflake", "bigquery", "tsql", "oracle"} {
		for word := range strings.FieldsSeq(unreservedWords) {
			for _, query := range []string{
				"select W.a from t W",
				"select W.a from t W where W.b > 0",
				"select W.a from t W inner join u on W.b = u.b",
				"select W.a from u left join t W on W.b = u.b",
				"select W.a from (select a from t) W order by 1",
				"select q.a from (select W.a from t W) q",
			} {
				if strings.Contains(query, "W inner") && slices.Contains(joinWords, word) {
					continue
				}
				query = strings.ReplaceAll(query, "W", word)
				a := sql.Analyze(query, sql.Options{Dialect: dialect})
				if len(a.Targets) != 1 || len(a.Statements[0].Warnings)+len(a.Unresolved) > 0 {
					t.Errorf("%s: %s is not understood", dialect, query)
				} else if s := a.Targets[0].Outputs[0].Sources; len(s) != 1 || !strings.EqualFold(s[0].Table.String(), "t") {
					t.Errorf("%s: %s: the sources are %v", dialect, query, s)
				}
			}
		}
	}
}
