// Package modelstest runs the tests of readers of projects, which are files in the format of package datadriven.
package modelstest

import (
	"context"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"headwater/ingest/internal/models"
)

// Files returns the files with the given texts. As in a scan, installed packages and hidden files can be read but are not listed.
func Files(texts map[string]string) models.Files {
	paths := slices.DeleteFunc(slices.Sorted(maps.Keys(texts)), func(p string) bool { return p[0] == '.' || strings.HasPrefix(p, "node_modules/") })
	return models.Files{Paths: paths, Read: func(path string) (string, error) {
		if text, ok := texts[path]; ok {
			return text, nil
		}
		return "", fs.ErrNotExist
	}}
}

// Run runs the cases in the folder testdata. Each has a line "== path" before each file, and its arguments are variables. With the
// argument lines, each line of SQL is printed after that of its file. Rewrite the answers with -rewrite, and review the diff.
func Run(t *testing.T, read func(context.Context, models.Files, map[string]string) (*models.Project, []string)) {
	datadriven.Walk(t, "testdata", func(t *testing.T, file string) {
		datadriven.RunTest(t, file, func(t *testing.T, d *datadriven.TestData) string {
			texts, variables := map[string]string{}, map[string]string{}
			for _, part := range strings.Split("\n"+d.Input, "\n== ")[1:] {
				name, text, _ := strings.Cut(part, "\n")
				texts[name] = text + "\n"
			}
			for _, arg := range d.CmdArgs {
				if len(arg.Vals) > 0 {
					variables[arg.Key] = arg.Vals[0]
				}
			}
			p, _ := read(t.Context(), Files(texts), variables)
			return render(p, d.HasArg("lines"))
		})
	})
}

func render(p *models.Project, withLines bool) string {
	var b strings.Builder
	line := func(label string, parts ...string) {
		if words := strings.Fields(strings.Join(parts, " ")); len(words) > 0 {
			fmt.Fprintln(&b, label, strings.Join(words, " "))
		}
	}
	tags := func(all map[string]string) (text string) {
		for _, name := range slices.Sorted(maps.Keys(all)) {
			text += " #" + strings.TrimSuffix(name+"="+all[name], "=")
		}
		return text
	}
	line("project", p.Name, p.Dialect, p.Namespace, p.Database)
	for _, m := range p.Models {
		line("model", m.Table, string(m.Kind), m.Job, m.Dialect, m.Schedule, tags(m.Tags))
		line("  description", m.Description)
		line("  owners", m.Owners...)
		for _, c := range m.Columns {
			line(map[bool]string{true: "  column", false: "  documented"}[m.Complete], c.Name, c.Type, c.Description, tags(c.Tags))
		}
		line("  added", m.Added...)
		for _, test := range m.Tests {
			line("  test", test.Name, test.Kind, test.Column)
		}
		line("  parents", m.Parents...)
		line("  after", m.After...)
		if withLines {
			for i, text := range strings.Split(m.SQL, "\n") {
				line(fmt.Sprint("  ", m.Lines[i]), text)
			}
		} else {
			line("  sql", m.SQL)
		}
		for _, hook := range m.Hooks {
			line("  hook", hook.Name, hook.SQL)
		}
		line("  problem", m.Problem.String())
	}
	for _, problem := range p.Problems {
		line("problem", problem.Path+":", problem.Reason.String())
	}
	for _, guess := range p.Guesses {
		line("guess", guess)
	}
	return b.String()
}
