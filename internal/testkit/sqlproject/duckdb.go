package sqlproject

import (
	"bytes"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"testing"
)

// A Step is a script with a name, under which its error or its output is returned.
type Step struct{ Name, SQL string }

// Setup returns the steps that create the sources, and the empty tables that tasks insert into. Their names begin with "setup ".
func (p *Project) Setup() (steps []Step) {
	for _, m := range p.Sources {
		steps = append(steps, Step{"setup " + m.Name, m.SQL})
	}
	for _, m := range p.Models {
		if m.Kind == Insert || m.Kind == Daily {
			var columns []string
			for _, c := range m.Columns {
				columns = append(columns, c.Name+" "+c.Type)
			}
			steps = append(steps, Step{"setup " + m.Name, fmt.Sprintf("CREATE TABLE %s (%s)", m.Name, strings.Join(columns, ", "))})
		}
	}
	return steps
}

// Build returns the steps that run all models for all days. Each has the name of its model.
func (p *Project) Build() (steps []Step) {
	for _, m := range p.Models {
		steps = append(steps, Step{m.Name, m.Script(Days())})
	}
	return steps
}

// Checksums returns a step for each model, whose output identifies its rows in any order. Its name is the prefix and that of
// the model.
func (p *Project) Checksums(prefix string) (steps []Step) {
	for _, m := range p.Models {
		steps = append(steps, Step{prefix + m.Name, "SELECT count(*), sum(hash(t)) FROM " + m.Name + " AS t"})
	}
	return steps
}

// A Result has what the steps of a run have printed, as CSV without a header, and the messages of those that failed.
type Result struct{ Output, Errors map[string]string }

// marker precedes the name of a step in both streams of DuckDB.
const marker = "@@step "

// end is the name of a last, empty step. What DuckDB prints after it, such as hints, belongs to no step.
const end = "@end"

// Require skips the test unless duckdb is on the PATH.
func Require(t testing.TB) {
	t.Helper()
	if _, err := exec.LookPath("duckdb"); err != nil {
		t.Skip("duckdb is not on the PATH")
	}
}

// Run runs steps in a new database in memory. It continues after a statement that fails.
func Run(t testing.TB, steps ...[]Step) Result {
	t.Helper()
	Require(t)
	var script strings.Builder
	script.WriteString(".bail off\nSET threads = 1; SET autoinstall_known_extensions = false;\n")
	for _, s := range append(slices.Concat(steps...), Step{Name: end}) {
		fmt.Fprintf(&script, ".print %s%s\nSELECT error('%[1]s%[2]s');\n%s\n;\n", marker, s.Name, s.SQL)
	}
	var out, errs bytes.Buffer
	cmd := exec.CommandContext(t.Context(), "duckdb", "-batch", "-csv", "-noheader")
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(script.String()), &out, &errs
	// The markers are errors, so the exit code tells nothing.
	if err := cmd.Run(); !strings.Contains(out.String(), marker+end) {
		t.Fatalf("duckdb stopped early: %v\n%s", err, &errs)
	}
	return Result{Output: splitSteps(out.String()), Errors: splitSteps(errs.String())}
}

// splitSteps returns the text after each marker, unless it is empty.
func splitSteps(stream string) map[string]string {
	texts := map[string]string{}
	step := ""
	for line := range strings.Lines(stream) {
		if _, name, ok := strings.Cut(line, marker); ok {
			step = strings.TrimSpace(name)
		} else if line = strings.TrimSpace(line); line != "" && step != end {
			texts[step] = strings.TrimPrefix(texts[step]+"\n"+line, "\n")
		}
	}
	return texts
}
