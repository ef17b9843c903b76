package program

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
)

// TestCases runs testdata/cases. Each command is the name of a file, and prints what the program in it does. go test
// -rewrite fills in the results.
func TestCases(t *testing.T) {
	datadriven.RunTest(t, "testdata/cases", func(t *testing.T, d *datadriven.TestData) string {
		result := repositoryOf(nil).Read(loneEnv{}, Program{Path: d.Cmd, Text: d.Input})
		lines := describeWork(&result.Work)
		for _, task := range result.Tasks {
			lines = append(append(lines, "task "+task.ID), describeWork(&task.Work)...)
		}
		return strings.Join(lines, "\n")
	})
}

func describeWork(w *Work) (lines []string) {
	for _, step := range w.Scripts {
		lines = append(lines, "sql "+strings.Join(strings.Fields(step.SQL), " "))
	}
	for _, transfer := range w.Transfers {
		for _, from := range transfer.From {
			source := cmp.Or(from.SQL, from.Table.Name)
			lines = append(lines, fmt.Sprintf("rows from %q to %q", source, transfer.To.Name))
		}
	}
	for _, c := range w.Commands {
		lines = append(lines, "command "+cmp.Or(c.Text, c.File))
	}
	for _, p := range w.Problems {
		lines = append(lines, "problem "+p.Reason)
	}
	return lines
}
