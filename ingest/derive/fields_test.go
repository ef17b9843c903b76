package derive

import (
	"fmt"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/internal/mention"
)

func TestLineageOfFields(t *testing.T) {
	d := Deriver{Naming: Naming{{Tables: []TableRule{{Namespace: "db"}}}}}
	// Each flow has its ends, whether it keeps fields, and the column that its source implies.
	for expression, want := range map[string]string{
		"named_struct('x', a, 'y', f(b))": `a>out.x true "", b>out.y false ""`,
		"to_json(a)":                      `a>out true ""`,
		"get_json_object(a, '$.k')":       `a.k>out true "a"`,
		"`a.k`":                           `a.k>out true ""`,
	} {
		c := &graph.Content{SQL: "create table u as select " + expression + " as out from t", Dialect: "spark"}
		derived, _ := d.Content(graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: "j"}, c, nil, nil)
		var got []string
		for _, column := range derived.Writes[0].Lineage.Columns {
			for _, s := range column.Inputs {
				keeps := s.FlowKinds().KeepsFields()
				got = append(got, fmt.Sprintf("%s>%s %t %q", s.Name.Column, column.Column, keeps, s.ImpliedColumn()))
			}
		}
		if strings.Join(got, ", ") != want {
			t.Errorf("%s: got %s, want %s", expression, got, want)
		}
	}
}

func TestFieldsOfAnUnknownTypeAreUnresolved(t *testing.T) {
	d := Deriver{Naming: Naming{{Tables: []TableRule{{Namespace: "db"}}}}}
	columns := func(n graph.Name) ([]string, bool) {
		return []string{"id", "s", "typed", "typed._element", "typed._element.a", "typed._element.b"}, n.Name == "t"
	}
	for query, want := range map[string]string{
		"select id, s.* from t":                                     "*",
		"select id, x from t lateral view inline(s) i as x, y":      "s, x",
		"select id from t lateral view inline(s) i as x, y":         "",
		"select x from t lateral view inline(typed) i as x, y":      "",
		"select a from (select s.* from t)":                         "",
		"select s, s.a, k from t lateral view explode(s) e as k, v": "",
		"select * from unknown":                                     "",
	} {
		for _, script := range []string{
			"create table u as " + query,
			"create temporary view w as " + query + "; create table u as select * from w",
		} {
			job := graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: "j"}
			derived, _ := d.Content(job, &graph.Content{SQL: script, Dialect: "spark"}, columns, nil)
			got := ""
			for _, tag := range derived.Facts.Tags {
				if tag.Name == mention.UnresolvedTag {
					got = tag.Value
				}
			}
			if got != want {
				t.Errorf("%s: got %q, want %q", script, got, want)
			}
		}
	}
}

func TestTagsOfFieldsThatFlowsDoNotShow(t *testing.T) {
	d := Deriver{Naming: Naming{{Tables: []TableRule{{Namespace: "db"}}}}}
	var many string
	for i := range 32 {
		many += fmt.Sprintf(", '$.k%d'", i)
	}
	for script, want := range map[string]string{
		"insert into u select struct(a, struct(b) as n) s from t":                 "fields-by-position: s, s.n",
		"insert into u by name select struct(a) s from t":                         "",
		"insert into u select to_json(struct(a)) s from t":                        "",
		"create table u (s struct<x:int>); insert into u select struct(a) from t": "",
		"create table u as select json_remove(j, '$.A') k from t":                 "fields-removed: j.a > k.a",
		"create table u as select md5(json_remove(j, '$.a')) k from t":            "fields-removed: j.a > k",
		"create table u as select json_remove(j, '$.a[0].b') k from t":            "",
		"create table u as select struct(s.*) k from (select s from t)":           "",
		"create table u as select json_remove(j" + many + ") k from t":            "columns-unresolved: j, k",
		"update t set j = json_remove(j, '$.a')":                                  "",
	} {
		job := graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: "j"}
		derived, _ := d.Content(job, &graph.Content{SQL: script, Dialect: "spark"}, nil, nil)
		got := ""
		if tags := derived.Facts.Tags; len(tags) > 0 {
			got = tags[0].Name + ": " + tags[0].Value
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", script, got, want)
		}
	}
}
