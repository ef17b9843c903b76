package catalog

import "testing"

func TestRulesInOtherSpellings(t *testing.T) {
	s := New()
	s.namespaces = withRow(s.namespaces, "a", NamespaceRule{Namespace: "postgresql://u:pw@db/lib", Region: "us"})
	s.aliases = withRow(s.aliases, "a", &Alias{From: Name{"eu", "s3a://b", "/t"}, To: Name{"us", "mariadb://m", "d.t"}})
	s.naming = withRow(withRow(s.naming, "a", NamingRule{Namespace: "snowflake://o-a", Prefix: "lib.", ToNamespace: "sqlserver://s", ToPrefix: "L."}),
		"b", NamingRule{Namespace: "mariadb://m", ToNamespace: "mysql://m:3306", ToPrefix: "d."})
	for from, want := range map[Name]Name{
		{"eu", "postgres://db:5432", "lib.s.t"}: {"us", "postgres://db:5432", "lib.s.t"},
		{"eu", "postgres://db:5432", "hr.s.t"}:  {"eu", "postgres://db:5432", "hr.s.t"},
		{"eu", "s3://b", "t"}:                   {"us", "mysql://m:3306", "d.t"},
		{"eu", "mysql://m:3306", "t"}:           {"eu", "mysql://m:3306", "d.t"},
		{"eu", "snowflake://o-a", "LIB.S.T"}:    {"eu", "mssql://s:1433", "l.s.t"},
	} {
		if got := s.Resolver().Resolve(from.Graph()); got != want.Graph() {
			t.Errorf("%s: got %s, want %s", from, got, want)
		}
	}
	for p, want := range map[Pattern]bool{
		{Namespace: "sqlserver://*"}: true, {Namespace: "sqlserver://s", Name: "*.Tmp_*"}: true, {Name: "L.*"}: true,
		{Namespace: "sqlserver://s:1500"}: false, {Namespace: "sqlserver://s/hr"}: false,
	} {
		if p.Matches(Name{"eu", "mssql://s:1433", "l.dbo.tmp_a"}.Graph(), nil) != want {
			t.Errorf("%+v: want %t", p, want)
		}
	}
}
