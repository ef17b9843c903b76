package namer

import (
	"testing"

	"headwater/graph"
)

func TestRulesInOtherSpellings(t *testing.T) {
	rules := Rules{Naming: []NamingRule{
		{Namespace: "postgresql://u:pw@replica/lib", ToNamespace: "postgresql://db"},
		{Namespace: "mariadb://m", ToNamespace: "mysql://m:3306", ToPrefix: "d."},
	}}
	for from, want := range map[[2]string]string{
		{"postgres://replica:5432", "lib.s.t"}: "postgres://db:5432 lib.s.t",
		{"postgres://replica:5432", "hr.s.t"}:  "postgres://replica:5432 hr.s.t",
		{"mysql://m:3306", "t"}:                "mysql://m:3306 d.t",
		{"mysql://m:3306", "d.t"}:              "mysql://m:3306 d.t",
		{"mysql://m:3306", "e.t"}:              "mysql://m:3306 e.t",
	} {
		if got, _ := rules.apply(graph.Name{Kind: graph.DataStoreKind, Namespace: from[0], Name: from[1]}); got.String() != want {
			t.Errorf("%s: got %s, want %s", from, got, want)
		}
	}
}
