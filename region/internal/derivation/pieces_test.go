package derivation

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/ingest/derive"
)

const testNamespace = "postgres://db:5432"

var testDeriver = &derive.Deriver{
	Naming: derive.Naming{{Dialect: "spark", Tables: []derive.TableRule{{Namespace: testNamespace}}}},
}

func sqlRun(sql string) graph.Delta {
	return graph.Delta{
		Subject: graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "jobs", Name: sql},
		Origin:  "openlineage", Run: "1", State: graph.Completed, Content: graph.Content{SQL: sql, Dialect: "spark"},
	}
}

func TestPiecesFoldToTheSum(t *testing.T) {
	rnd, state := rand.New(rand.NewPCG(1, 2)), plan.NewState()
	var sum piecewiseSum
	var all []*graph.Content
	for range 100 {
		sql := []string{
			"create table t%d as select a, b from t%d", "insert into t%d select *, a + 1 as c from t%d",
			"drop table t%d; insert into t%d select a from s", "alter table t%d rename to t%d",
		}[rnd.IntN(4)]
		d := sqlRun(fmt.Sprintf(sql, rnd.IntN(30), 30+rnd.IntN(9)))
		derived, _ := testDeriver.Content(d.Subject, &d.Content,
			func(graph.Name) ([]string, bool) { return nil, false },
			func([]string) (graph.Name, bool) { return graph.Name{}, false })
		all = append(all[max(len(all)-20, 0):], derived)
		if len(all) == 1 {
			continue
		}
		got, want := graph.Fold(piecesBeyond(sum.of(state, all), nil)...), graph.Fold(sumOf(all))
		if !got.Equal(want) {
			t.Fatalf("after %s:\ngot  %+v\nwant %+v", d.Content.SQL, got, want)
		}
	}
}
