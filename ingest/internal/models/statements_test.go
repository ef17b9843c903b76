package models

import "testing"

func TestStatements(t *testing.T) {
	for _, c := range []struct {
		statement       string
		declares, moves bool
	}{
		{"", false, false},
		{"-- the first day\nDECLARE since DATE", true, false},
		{"CREATE OR REPLACE TEMP TABLE paid AS SELECT fee FROM d.loans", true, false},
		{"CREATE TABLE d.paid AS SELECT fee FROM d.loans", false, true},
		{"INSERT INTO d.log VALUES (1)", false, false},
		{"DELETE FROM d.log WHERE day < 1", false, false},
		{"DELETE FROM d.log WHERE day IN (SELECT day FROM d.loans)", false, true},
		{"UPDATE d.loans SET total = fee * 2 WHERE TRUE", false, true},
		{"CREATE OR REPLACE TABLE d.loans AS SELECT fee FROM d.loans", false, false},
		{"SELECT fee FROM d.loans", false, false},
		{"EXECUTE IMMEDIATE query", false, true},
		{"CALL `d.refresh`()", false, true},
	} {
		if declares, moves := Declares(c.statement), MovesData(c.statement, "bigquery"); declares != c.declares || moves != c.moves {
			t.Errorf("%q: declares is %v, and moves %v", c.statement, declares, moves)
		}
	}
}
