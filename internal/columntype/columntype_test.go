package columntype

import "testing"

func TestDiffer(t *testing.T) {
	for _, c := range []struct {
		platform, a, b string
		want           bool
	}{
		{"postgres", "int", "INTEGER", false},
		{"postgres", "serial", "int4", false},
		{"postgres", "_int4", "integer[]", false},
		{"postgres", "varchar(20)", "character varying (20)", false},
		{"postgres", "numeric(10, 2)", "numeric", false},
		{"postgres", "decimal(10)", "numeric(10,0)", false},
		{"postgres", "timestamp(3) with time zone", "timestamptz(3)", false},
		{"postgres", "float8", "double precision", false},
		{"mysql", "bool", "tinyint(1)", false},
		{"snowflake", "integer", "NUMBER(38,0)", false},
		{"bigquery", "ARRAY<INTEGER>", "array<int64>", false},
		{"hive", "struct<a: long>", "struct<a:bigint>", false},
		{"kafka", "", "string", false},

		{"postgres", "int", "bigint", true},
		{"postgres", "varchar(20)", "character varying(10)", true},
		{"postgres", "numeric(10,2)", "numeric(10)", true},
		{"postgres", "timestamp", "timestamp with time zone", true},
		{"postgres", "text", "varchar", true},
		{"postgres", "int", "int[]", true},
		{"clickhouse", "Int8", "bigint", true},
		{"mysql", "int", "int unsigned", true},
		{"hive", "float", "double", true},
	} {
		if Differ(c.platform, c.a, c.b) != c.want || Differ(c.platform, c.b, c.a) != c.want {
			t.Errorf("%s: %q and %q, that is %q and %q: want %t", c.platform, c.a, c.b, Canonical(c.platform, c.a), Canonical(c.platform, c.b), c.want)
		}
	}
}
