package affected

import (
	"strings"
	"testing"

	"headwater/graph"
)

func TestRetypeThroughWithheldSQL(t *testing.T) {
	const adds, copies = "CREATE VIEW v AS SELECT c + 1 n FROM t", "CREATE VIEW v AS SELECT c FROM t"
	for name, c := range map[string]struct {
		scripts, to string // the first script is withheld
		want        int
	}{
		"arithmetic":    {adds, "text", 1},
		"no_type":       {adds, "", 0},
		"filter":        {"CREATE VIEW v AS SELECT id FROM t WHERE c > 5", "text", 1},
		"other_column":  {"CREATE VIEW v AS SELECT id + 1 n FROM t", "text", 0},
		"last_copy":     {copies, "text", 0},
		"copy_is_read":  {copies + "|CREATE VIEW w AS SELECT c + 1 n FROM v", "text", 1},
		"breaks_anyway": {"CREATE VIEW w AS SELECT t.c + v.n m FROM t, v|" + adds, "text", 0},
	} {
		m := newModel(t, strings.Split(tables+"|"+c.scripts, "|")...)
		job := graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: "1"}
		m.versions[job.ID()][0].Content.SQL = graph.Withheld
		if got := m.analyze(t.Context(), t, "t#c", Options{Change: Retype, To: c.to}).Unchecked(); len(got) != c.want {
			t.Errorf("%s: %d jobs are unchecked, want %d", name, len(got), c.want)
		}
	}
}

func TestWriterWithWithheldSQL(t *testing.T) {
	m := newModel(t, tables, "INSERT INTO t (c) SELECT 1 FROM o")
	job := graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: "1"}
	m.versions[job.ID()][0].Content.SQL = graph.Withheld
	for change, want := range map[Change]int{Drop: 1, Rename: 1, Data: 0} {
		for _, root := range []string{"t", "t#c"} {
			if got := m.analyze(t.Context(), t, root, Options{Change: change}).Unchecked(); len(got) != want {
				t.Errorf("%v of %s: %d jobs are unchecked, want %d", change, root, len(got), want)
			}
		}
	}
}
