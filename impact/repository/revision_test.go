package repository

import (
	"maps"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"headwater/impact"
	"headwater/ingest/sql"
)

// The command files sets up a repository, with a line "== path" before each file. edit reports what replacing some of them
// does, and replace what replacing all does. Rewrite the answers with -rewrite, and review the diff.
func TestEdits(t *testing.T) { runEdits(t, "testdata/edits.txt") }

func TestTools(t *testing.T) { runEdits(t, "testdata/tools.txt") }

func TestPrograms(t *testing.T) { runEdits(t, "testdata/programs.txt") }

func TestMaterializations(t *testing.T) { runEdits(t, "testdata/materializations.txt") }

func TestMigrations(t *testing.T) { runEdits(t, "testdata/migrations.txt") }

func TestCheck(t *testing.T) { runEdits(t, "testdata/check.txt") }

func TestApplications(t *testing.T) { runEdits(t, "testdata/applications.txt") }

func TestModels(t *testing.T) { runEdits(t, "testdata/models.txt") }

func TestDatabases(t *testing.T) { runEdits(t, "testdata/databases.txt") }

func TestRepairs(t *testing.T) { runEdits(t, "testdata/repairs.txt") }

func runEdits(t *testing.T, file string) {
	var before map[string]string
	var dialect string
	datadriven.RunTest(t, file, func(t *testing.T, d *datadriven.TestData) string {
		files := map[string]string{}
		if d.Cmd == "edit" {
			files = maps.Clone(before)
		}
		for _, part := range strings.Split("\n"+d.Input, "\n== ")[1:] {
			name, text, _ := strings.Cut(part, "\n")
			if from, to, moves := strings.Cut(name, " -> "); moves {
				files[to] = files[from]
				delete(files, from)
			} else if wanted(name) {
				files[name] = text
			}
		}
		if d.Cmd == "files" {
			before = files
			d.ScanArgs(t, "dialect", &dialect)
			return ""
		}
		read := func(files, other map[string]string) *Revision {
			r, err := (&Git{Folder: t.TempDir()}).readRevision(t.Context(), files, other, Options{SQL: sql.Options{Dialect: dialect}})
			if err != nil {
				t.Fatal(err)
			}
			return r
		}
		var out strings.Builder
		was, now := read(before, files), read(files, before)
		align(was, now)
		report := impact.Compare(&was.Revision, &now.Revision)
		if d.HasArg("doubts") {
			if err := now.AddDoubts(t.Context(), report, Options{}); err != nil {
				t.Fatal(err)
			}
		}
		if d.HasArg("verdict") {
			report.Judge(impact.Policy{FailOn: "breaking"})
			out.WriteString(string(report.Check.Verdict) + ": ")
		}
		if d.HasArg("markdown") {
			_ = report.WriteMarkdown(&out, "https://git.example")
		} else {
			_ = report.WriteText(&out)
		}
		return strings.ReplaceAll(out.String(), "\n\n", "\n")
	})
}
