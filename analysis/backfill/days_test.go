package backfill

import (
	"fmt"
	"testing"

	"headwater/ingest/sql/syntax"
)

func TestParseDate(t *testing.T) {
	for expression, want := range map[string]string{
		"'${ds}'":                                  "ds+0",
		"date_sub('{{ ds_nodash }}', 7)":           "ds-7",
		"date_add('${day}', -3)":                   "day-3",
		"date_add('day', -1, DATE '${ds}')":        "ds-1",
		"dateadd(day, 2, '{{ yesterday_ds }}')":    "ds+1",
		"date_sub(${ds}, INTERVAL 2 WEEK)":         "ds-14",
		"cast('${ds}' AS date) - interval '7' day": "ds-7",
		"current_date - interval '30 days'":        "()-30",
		"'{{ macros.ds_add(ds, -6) }}'":            "ds-6",
		"'$[yyyyMMdd-1]'":                          "yyyymmdd-1",
		"'19700111'":                               "+10",
		"'${ds}' - interval '1' month":             "",
		"dateadd(month, -1, '${ds}')":              "",
		"date_sub('${ds}', ${n})":                  "",
		"trunc('${ds}', 'MM')":                     "",
	} {
		text := "SELECT " + expression
		query := syntax.Parse(text, syntax.Lookup("spark")).Statements[0].Body.(*syntax.QueryStatement).Query
		got := ""
		if d, ok := parseDate(text, query.Body.(*syntax.Select).Items[0].Expr); ok {
			got = fmt.Sprintf("%s%+d", d.base, d.offset)
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", expression, got, want)
		}
	}
}
