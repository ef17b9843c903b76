package namescope

import (
	"strings"
	"testing"
)

func TestWhichNamesAreUncertain(t *testing.T) {
	for _, c := range []struct {
		dialect, script string
		// parts is the number of parts up to which a name is uncertain.
		parts int
	}{
		{"hive", "set hive.exec.dynamic.partition=true", 0},
		{"snowflake", "use warehouse big", 0},
		{"snowflake", "use schema identifier($target)", 1},
		{"snowflake", "use schema identifier($target);use schema sales", 0},
		{"snowflake", "use database identifier($target);use schema sales", 2},
		{"duckdb", "use a.main;set search_path='b.main'", 2},
		{"duckdb", "set search_path='a,b'", 1},
		{"tsql", "execute as user = 'etl'", 1},
		{"tsql", "execute as user = 'etl';revert", 0},
		{"postgres", "set work_mem = '1GB'", 0},
		{"postgres", "set frobnicate = on", 2},
	} {
		var d Doubts
		for statement := range strings.SplitSeq(c.script, ";") {
			d.Apply(EffectOf(c.dialect, statement))
		}
		for written := 1; written <= 3; written++ {
			if cause := d.Cause(c.dialect, written); (cause != "") != (written <= c.parts) {
				t.Errorf("after %q, a name of %d parts has the doubt %q", c.script, written, cause)
			}
		}
	}
}
