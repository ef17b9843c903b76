package sql

import (
	"strings"
	"testing"
)

// A question mark follows the sources whose parts are in doubt.
func TestCollectionsOfUnknownType(t *testing.T) {
	schema := Schema{
		"t": {"id", "m", "i", "legs", "legs.stop", "legs.fare"}, "pairs": {"id", "k", "v"}, "items": {"id", "item"},
	}
	for text, want := range map[string]string{
		"INSERT INTO pairs SELECT id, explode(m) FROM t":                 "id=id k=m v=m",
		"INSERT INTO o (k, v) SELECT explode(m) FROM t":                  "k=m v=m",
		"INSERT INTO items SELECT id, explode(m) FROM t":                 "id=id item=m",
		"CREATE TABLE o AS SELECT explode(m) FROM t":                     "col=m?",
		"CREATE TABLE o AS SELECT col FROM (SELECT explode(m) FROM t)":   "col=m",
		"CREATE TABLE o AS SELECT value FROM (SELECT explode(m) FROM t)": "value=m",
		"CREATE TABLE o AS SELECT explode(legs) FROM t":                  "col=legs",
		"CREATE TABLE o AS SELECT legs[i].fare AS f FROM t":              "f=legs.fare",
		"CREATE TABLE o AS SELECT m[i].fare AS f FROM t":                 "f=m?",
		"CREATE TABLE o AS SELECT m[i] AS f FROM t":                      "f=m",
	} {
		var got []string
		for _, out := range Analyze(text, Options{Dialect: "spark", Catalog: schema}).Flows[0].Outputs {
			for _, s := range out.Sources {
				if s.Column != "i" {
					got = append(got, out.Name+"="+s.Column+map[bool]string{true: "?"}[s.Undivided])
				}
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %q, want %s", text, got, want)
		}
	}
}
