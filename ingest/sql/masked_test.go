package sql

import (
	"strings"
	"testing"
)

func TestSourcesAreMaskedOneByOne(t *testing.T) {
	for query, want := range map[string]string{
		"select sha2(lower(a), 256) from t":                                      "a",
		"select concat(md5(a), b) from t":                                        "a",
		"select concat(md5(a), a) from t":                                        "",
		"select count(distinct a) + sum(b) from t":                               "a",
		"select max(a) from t":                                                   "",
		"select case when a = '' then md5(a) else md5(b) end from t":             "a b",
		"select case when md5(a) = '' then a end from t":                         "",
		"select coalesce(md5(a), b) from t":                                      "a",
		"with c as (select md5(a) h, b from t) select upper(h) || b from c":      "a",
		"select md5(a) from t union all select a from t":                         "",
		"select md5(a) from t union all select md5(b) from t":                    "a b",
		"select count((select max(a) from t)) from t":                            "a",
		"create temp table x as select md5(a) h, b from t; select h || b from x": "a",
		"select pgp_sym_encrypt(a, 'k') from t":                                  "",
	} {
		flows := Analyze(query, Options{Dialect: "postgres"}).Flows
		var masked []string
		for _, s := range flows[len(flows)-1].Outputs[0].Sources {
			if s.Masked {
				masked = append(masked, s.Column)
			}
		}
		if got := strings.Join(masked, " "); got != want {
			t.Errorf("%s: masked are %q, want %q", query, got, want)
		}
	}
}

func TestWholeRowsAndMethodsAreSources(t *testing.T) {
	for dialect, query := range map[string]string{
		"snowflake": "select object_construct(*) from (select a from t)",
		"duckdb":    "select a.lower() || main.upper('x') from t",
	} {
		sources := Analyze(query, Options{Dialect: dialect}).Flows[0].Outputs[0].Sources
		if len(sources) != 1 || sources[0].Column != "a" || sources[0].Kinds != Transformation {
			t.Errorf("%s: got %+v", query, sources)
		}
	}
}
