package plan

import (
	"fmt"
	"testing"

	"headwater/graph"
)

func TestShapeIgnoresWhatDiffersFromRunToRun(t *testing.T) {
	const usual = "select a from t1_20260101 where d in ('x') and n > 1"
	for sql, same := range map[string]bool{
		"/* it's run 7 */ SELECT a\nFROM t1_20260102 where d in ('y', 'z') and n > 25 -- done": true,
		"select b from t1_20260101 where d in ('x') and n > 1":                                 false,
		"select a from t2_20260101 where d in ('x') and n > 1":                                 false,
	} {
		if got := string(appendStatements(nil, sql)) == string(appendStatements(nil, usual)); got != same {
			t.Errorf("%q is the same: %v", sql, got)
		}
	}
}

func TestRunsOfEarlierReleasesGetShapesAndDays(t *testing.T) {
	record, parts := Record{Subject: silentJob, Origin: "test"}, map[uint64][]byte{}
	for i, sql := range []string{"select 1 from a", "select 2 from b", "select 3 from a"} {
		d, at := graph.Delta{Content: graph.Content{SQL: sql}}, int64(i+1)*1e14
		encoded, hash := d.Seal()
		run := Run{ID: fmt.Sprint(i), Start: at, End: at, Complete: at, ContentHash: hash}
		run.Parts = []Part{{hash, at, at}}
		record.Runs, parts[hash] = append(record.Runs, run), encoded
	}
	runs, contents, err := NewContribution(record, parts).Shapes()
	if err != nil || !record.MayVary() || len(contents) != 2 || runs[0].Shape != runs[2].Shape {
		t.Errorf("got %+v, %v", runs, err)
	}
	if days := record.RunDays().Count(0, 9); days != 3 {
		t.Errorf("got %d days", days)
	}
}

func TestRunThatNamesOnlyTablesAddsOnlyUnexplainedInputs(t *testing.T) {
	table := func(name string) graph.Dataset {
		return graph.Dataset{Name: graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: name}}
	}
	exact := &graph.Content{SQL: "…", Reads: []graph.Dataset{table("a")}, Writes: []graph.Dataset{table("t")}}
	exact.Writes[0].Lineage = &graph.Lineage{Complete: true, BySQL: true}
	plain := &graph.Content{Reads: []graph.Dataset{table("a"), table("b")}, Writes: []graph.Dataset{table("t")}}

	got := graph.Sum(withoutBlur([]*graph.Content{exact, plain})...).Writes[0].Lineage
	if !got.BySQL || len(got.Inputs) != 1 || got.Inputs[0].Name.Name != "b" {
		t.Errorf("got %+v", got)
	}
	if plain.Writes[0].Lineage != nil {
		t.Error("the content of the run was modified")
	}
}
