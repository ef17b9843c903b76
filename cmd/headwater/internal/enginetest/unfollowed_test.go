//go:build unix

package enginetest

import (
	"slices"
	"strings"
	"testing"
)

func TestUnfollowedStatementHasADoubtOnEveryRoute(t *testing.T) {
	e := &engine{t: t, dialect: "snowflake", namespace: "snowflake://org-shop", database: "shop"}
	p := startProduct(t, e, "", nil)
	for i, r := range routes {
		s := newScript(uint64(i))
		table := s.prefix + "work.fees"
		s.statements = []statement{
			{text: "CREATE TABLE " + table + " AS SELECT amount FROM " + s.rawSchema() + ".orders"},
			{text: "UNDROP TABLE " + table},
		}
		for _, pieces := range r.rounds([]*script{s}, true) {
			r.send(p, pieces)
		}
		_, doubts := p.sourcesOf(column{table, "amount"})
		if !slices.ContainsFunc(doubts, func(text string) bool { return strings.Contains(text, "UNDROP TABLE") }) {
			t.Errorf("as a %s, the doubts are %q", r.name, doubts)
		}
	}
}
