package dbcatalog

import (
	"strings"
	"testing"

	"headwater/ingest/metadata"
)

// ClickHouse has printed this statement, and refuses to drop any column but def and free.
func TestPartsOfAMergeTreeNeedTheirColumns(t *testing.T) {
	const statement = "CREATE TABLE d.t (`k` Int32, `p` Date, `v` Int32, `i` Int32, `pr` Int32, `ttl` Date, " +
		"`c` Int32, `def` Int32 DEFAULT base + 1, `base` Int32, `free` Int32, INDEX ix i TYPE minmax GRANULARITY 1, " +
		"CONSTRAINT ck CHECK c > 0, PROJECTION pj (SELECT pr, count() GROUP BY pr)) ENGINE = ReplacingMergeTree(v) " +
		"PARTITION BY toYYYYMM(p) ORDER BY k TTL ttl + toIntervalYear(100) SETTINGS index_granularity = 8192"
	var table metadata.DataStore
	for name := range strings.FieldsSeq("k p v i pr ttl c def base free") {
		table.Columns = append(table.Columns, metadata.Column{Name: name})
	}
	addMergeTreeParts(&table, statement)
	var got []string
	for _, d := range table.Dependents {
		got = append(got, d.Name+": "+strings.Join(d.Columns, " "))
	}
	const want = "the default of def: base, index ix: i, constraint ck: c, projection pj: pr, " +
		"the keys of its engine: v p k, the TTL: ttl"
	if strings.Join(got, ", ") != want {
		t.Errorf("got %q", got)
	}
}
