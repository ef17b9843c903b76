package score

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestScoreFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "cases.jsonl")
	cases := `{"id": "a", "dialect": "spark", "sql": "insert into t select x + 1 as y from s", "expected_tables": {"in": ["s"], "out": ["t"]}, "expected_columns": [["s.x", "t.y"]]}
{"id": "b", "dialect": "spark", "sql": "insert into t select coalesce(x, y) as z, x as y from s", "expected_columns": [["s.x", "t.y"], ["s.y", "t.y"]]}
`
	if err := os.WriteFile(file, []byte(cases), 0o644); err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	if err := File(&out, file, false, 20); err != nil {
		t.Fatal(err)
	}
	if !regexp.MustCompile(`(?m)^ +all +1/1 100.0% +1/2 50.0%`).Match(out.Bytes()) {
		t.Errorf("got\n%s", &out)
	}
	if err := os.WriteFile(file, []byte("CREATE TABLE x.copy AS SELECT * FROM ods.orders\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := File(&out, file, false, 20); err == nil || !strings.HasPrefix(err.Error(), file+": ") {
		t.Errorf("a file without cases: %v", err)
	}
}
