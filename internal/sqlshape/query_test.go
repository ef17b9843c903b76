package sqlshape

import (
	"strings"
	"testing"
)

func TestIsQuery(t *testing.T) {
	for text, want := range map[string]bool{
		"select 1": true, "( (\nWITH a AS (select 1) select * from a))": true, "select*from t": true,
		"-- note\n# note\n/* note */ select 1": true, "select${columns} from t": true, "values (1)": true,
		"/* select */ drop table t": false, "selection": false, "select.cpu.load": false, "select": false,
		"'select' 1": false, "from t": false, "(": false, "": false,
	} {
		for padding := range 300 {
			if padded := "/*" + strings.Repeat("x", padding) + "*/" + text; IsQuery(padded, "VALUES") != want {
				t.Fatalf("%q: want %t", padded, want)
			}
		}
	}
}
