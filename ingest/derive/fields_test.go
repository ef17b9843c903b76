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
