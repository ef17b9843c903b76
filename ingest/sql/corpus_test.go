package sql

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"headwater/internal/problem"
)

// TestCorpusHasNoInternalErrors analyzes every statement of the shared inputs.
func TestCorpusHasNoInternalErrors(t *testing.T) {
	n := 0
	check := func(name, q, dialect string) {
		n++
		for _, u := range Analyze(q, Options{Dialect: dialect}).Unresolved {
			if u.Detail.Code() == problem.AnalyzerFailed {
				t.Errorf("%s: %s", name, u.Name)
			}
		}
	}
	for _, file := range []string{"corpus.jsonl", "oracles.jsonl", "table_sets.jsonl"} {
		for _, l := range readCases(t, file) {
			check(file+" "+l.ID, l.SQL, l.Dialect)
		}
	}
	dialects := map[string]string{"bq": "bigquery", "ch": "clickhouse", "pg": "postgres", "snow": "snowflake"}
	scripts, err := filepath.Glob(filepath.Join(inputsDir(t), "hard", "*.sql"))
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range scripts {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		d, _, _ := strings.Cut(filepath.Base(path), "_")
		check(path, string(text), dialects[d])
	}
	t.Logf("%d texts", n)
}

// TestChainLeadsFromScanToWrite checks that every source of every output has a chain of operators.
func TestChainLeadsFromScanToWrite(t *testing.T) {
	n := 0
	for _, l := range readCases(t, "oracles.jsonl") {
		known := testCatalog{}
		for table, raw := range l.Schema {
			var columns []string
			if json.Unmarshal(raw, &columns) == nil {
				known[strings.ToLower(table)] = columns
			}
		}
		a := Analyze(l.SQL, Options{Dialect: l.Dialect, Catalog: known})
		for _, x := range a.Targets {
			for i, o := range x.Outputs {
				for _, s := range o.Sources {
					if s.Table == nil || s.Kinds&Direct == 0 || s.Table == x.Table {
						continue
					}
					n++
					chain := a.Chain(x, i, s)
					if len(chain) < 2 || chain[0].Op != OpScan || chain[0].Table != s.Table ||
						chain[len(chain)-1].Op != OpWrite {
						t.Errorf("%s: %s of %s: chain %v", l.ID, s, o.Name, opsOf(chain))
					}
				}
			}
		}
	}
	t.Logf("%d sources", n)
}

// opsOf returns the types of operators.
func opsOf(chain []PlanNode) []Op {
	var ops []Op
	for _, p := range chain {
		ops = append(ops, p.Op)
	}
	return ops
}
