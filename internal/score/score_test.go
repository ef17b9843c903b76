package score

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// inputsDir returns the folder of the shared inputs. It skips the test if there is none.
func inputsDir(t testing.TB) string {
	if dir := os.Getenv("HEADWATER_INPUTS"); dir != "" {
		return filepath.Join(dir, "sql")
	}
	dir, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for {
		for _, at := range []string{"shared/inputs", "../shared/inputs"} {
			if p := filepath.Join(dir, at, "sql"); exists(p) {
				return p
			}
		}
		up := filepath.Dir(dir)
		if up == dir {
			t.Skip("skipped: no inputs")
		}
		dir = up
	}
}

// exists reports whether there is a file or folder.
func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// readCases reads a file of cases. It skips the test if the file does not exist.
func readCases(t testing.TB, name string) []*Case {
	f, err := os.Open(filepath.Join(inputsDir(t), name))
	if err != nil {
		t.Skip("skipped: no inputs: ", err)
	}
	defer f.Close()
	cases, err := Read(f)
	if err != nil {
		t.Fatal(err)
	}
	return cases
}

// logReport logs the tables of a report. If the environment variable env has a path, it writes the
// whole report there.
func logReport(t *testing.T, r *Report, env string) {
	if path := os.Getenv(env); path != "" {
		f, err := os.Create(path)
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		if err := r.WriteText(f, -1); err != nil {
			t.Fatal(err)
		}
	}
	short := *r
	short.Misses = nil
	var b strings.Builder
	if err := short.WriteText(&b, 0); err != nil {
		t.Fatal(err)
	}
	t.Log("\n" + b.String())
}

// checkAtLeast fails if fewer than want percent are correct.
func checkAtLeast(t *testing.T, what string, got Tally, want float64) {
	t.Helper()
	if got.Percent() < want {
		t.Errorf("%s: %s, want at least %.0f%%", what, got, want)
	}
}

// TestOracles checks the minimum accuracy, and that there is a reason for every miss.
func TestOracles(t *testing.T) {
	r := Run(readCases(t, "oracles.jsonl"))
	logReport(t, r, "SCORE_REPORT")
	checkAtLeast(t, "tables", r.All.Tables, 97)
	checkAtLeast(t, "columns", r.All.Columns, 93)
	for d, l := range r.ByDialect {
		if l.Columns.Total >= 20 {
			checkAtLeast(t, "columns of "+d, l.Columns, 88)
		}
	}
	for _, s := range []string{"openlineage-spark-transformations", "doris-lineage", "impala-lineage"} {
		checkAtLeast(t, "kinds of "+s, r.BySuite[s].Kinds, 93)
	}
	for _, m := range r.Misses {
		if acceptedMisses[m.ID] == "" {
			t.Errorf("%s (%s) differs, and acceptedMisses has no reason:\n%s\n  want %q\n  got  %q\n  notes %q",
				m.ID, m.What, m.SQL, m.Want, m.Got, m.Notes)
		}
	}
}

// TestTableSets checks the minimum accuracy for the set of all tables that a script names.
func TestTableSets(t *testing.T) {
	r := Run(readCases(t, "table_sets.jsonl"))
	logReport(t, r, "SCORE_SETS")
	checkAtLeast(t, "table sets", r.Sets, 97)
}

func TestSessions(t *testing.T) {
	f, err := os.Open(filepath.Join(inputsDir(t), "session_oracles.jsonl"))
	if err != nil {
		t.Skip("skipped: no inputs: ", err)
	}
	defer f.Close()
	tally, misses, err := RunSessions(f)
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range misses {
		t.Errorf("%s\n  want %q\n  got  %q", m.ID, m.Want, m.Got)
	}
	t.Logf("sessions: %s", tally)
}
