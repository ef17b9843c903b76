package affected

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
)

// TestCases runs testdata/cases. The command jobs takes one script for each line. The others make a change to a table
// or column (of=t#c), and print what it affects. go test -rewrite fills in the results.
func TestCases(t *testing.T) {
	changes := map[string]Change{"data": Data, "drop": Drop, "rename": Rename, "retype": Retype}
	var m *model
	datadriven.RunTest(t, "testdata/cases", func(t *testing.T, d *datadriven.TestData) string {
		if d.Cmd == "jobs" {
			m = newModel(t, strings.Split(d.Input, "\n")...)
			return ""
		}
		change, ok := changes[d.Cmd]
		if !ok {
			d.Fatalf(t, "unknown command %q", d.Cmd)
		}
		o, root := Options{Change: change}, ""
		d.ScanArgs(t, "of", &root)
		d.MaybeScanArgs(t, "to", &o.To)

		var lines []string
		for _, e := range m.analyze(t.Context(), t, root, o).Entries {
			line := fmt.Sprint(e.Effect, " ", e.Name.Name, ": ", e.Reason())
			if e.Doubt() != "" {
				line += " (in doubt: " + e.Doubt() + ")"
			}
			lines = append(lines, line)
		}
		slices.Sort(lines)
		return strings.Join(lines, "\n")
	})
}
