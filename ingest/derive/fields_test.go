package derive

import (
	"fmt"
	"strings"
	"testing"

	"headwater/graph"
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
