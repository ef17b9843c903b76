package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"headwater/analysis/rewrite"
	"headwater/internal/testkit/sqlproject"
)

// rewritten runs shadow or switch, which must leave nothing out. It returns a step for each day of each file, by role.
func (j judge) rewritten(t *testing.T, days []string, args ...string) (run, compare []sqlproject.Step) {
	t.Helper()
	folder := t.TempDir()
	code, out, log := runCommand(append(args, "--server", j.url, "--json", "--out", folder)...)
	var report rewriteReport
	if err := json.Unmarshal([]byte(out), &report); code != 0 || err != nil {
		t.Fatalf("%v: exit code %d: %s%s", args, code, log, out)
	}
	for _, f := range report.Files {
		text, err := os.ReadFile(filepath.Join(folder, f.Name))
		if err != nil {
			t.Fatal(err)
		}
		m := sqlproject.Model{SQL: string(text)}
		if strings.Contains(m.SQL, sqlproject.RunDate) {
			m.Kind = sqlproject.Daily
		}
		if step := (sqlproject.Step{Name: f.Name, SQL: m.Script(days)}); f.Role == rewrite.Compare {
			compare = append(compare, step)
		} else {
			run = append(run, step)
		}
	}
	return run, compare
}

// built returns the steps that run the project for some days in the database that the graph names.
func (j judge) built(days []string) []sqlproject.Step {
	steps := slices.Concat(sqlStep("ATTACH ':memory:' AS dw; USE dw"), j.Setup())
	for _, m := range j.Models {
		steps = append(steps, sqlproject.Step{Name: m.Name, SQL: m.Script(days)})
	}
	return steps
}

func withRows(r sqlproject.Result, steps []sqlproject.Step) (names []string) {
	for _, s := range steps {
		if r.Output[s.Name] != "" {
			names = append(names, s.Name)
		}
	}
	return names
}

func TestRewrittenSQLComparesEqual(t *testing.T) {
	j, days := newJudge(t), sqlproject.Days()[:3]
	t.Run("shadow", func(t *testing.T) {
		// The chains of the models that read only sources cover the whole project.
		var run, compare []sqlproject.Step
		covered := map[string]bool{}
		for i, m := range j.Models {
			if covered[m.Name] {
				continue
			}
			flags := [][]string{{"--suffix", "_of_" + m.Name}, {"--schema", "of_" + m.Name, "--empty"}}[i%2]
			steps, queries := j.rewritten(t, days, append([]string{"shadow", sqlproject.Jobs, m.Name}, flags...)...)
			for _, q := range queries {
				covered[strings.TrimSuffix(q.Name[strings.LastIndexByte(q.Name, '-')+1:], ".sql")] = true
			}
			run, compare = append(run, steps...), append(compare, queries...)
		}
		r := sqlproject.Run(t, j.built(days), j.Checksums("before "), run, compare, j.Checksums("after "))
		t.Logf("%d models, %d scripts, %d comparisons", len(covered), len(run), len(compare))
		if differ, changed := withRows(r, compare), j.differing(r, "before ", "after "); len(r.Errors)+len(differ)+len(changed) > 0 || len(covered) != len(j.Models) {
			t.Errorf("%d models have a shadow; errors: %v; differ: %v; changed in production: %v", len(covered), r.Errors, differ, changed)
		}
	})
	t.Run("shadow of a change", func(t *testing.T) {
		m, file := j.Models[0], filepath.Join(t.TempDir(), "new.sql")
		if err := os.WriteFile(file, []byte(m.SQL+" UNION ALL SELECT * FROM "+m.Inputs[0]), 0o600); err != nil {
			t.Fatal(err)
		}
		run, compare := j.rewritten(t, days, "shadow", sqlproject.Jobs, m.Name, "--sql", file)
		r := sqlproject.Run(t, j.built(days), j.Checksums("before "), run, compare, j.Checksums("after "))
		// The change only duplicates rows.
		if differ, changed := withRows(r, compare), j.differing(r, "before ", "after "); len(r.Errors)+len(changed) > 0 || len(differ) < 2 {
			t.Errorf("errors: %v; differ: %v; changed in production: %v", r.Errors, differ, changed)
		}
	})
	t.Run("switch", func(t *testing.T) {
		steps, all := slices.Concat(j.built(days), j.Checksums("before ")), []sqlproject.Step{}
		scripts := 0
		for _, m := range slices.Concat(j.Sources, j.Models[:12]) {
			// The new table has its columns in another order and one more, and two of them have swapped their names.
			args := []string{"switch", sqlproject.Namespace, sqlproject.Schema + "." + m.Name, m.Name + "_v2"}
			items := []string{"0 AS added"}
			for _, c := range slices.Backward(m.Columns) {
				name, ok := map[string]string{"id": "country", "country": "id", "dt": "dt"}[c.Name]
				if !ok {
					name = "new " + c.Name
				}
				args, items = append(args, "--column", c.Name+"="+name), append(items, c.Name+` AS "`+name+`"`)
			}
			run, compare := j.rewritten(t, days, args...)
			// The readers must work while the old table has another name.
			object := map[bool]string{true: "VIEW", false: "TABLE"}[m.Kind == sqlproject.View]
			steps = slices.Concat(steps, sqlStep("CREATE TABLE "+m.Name+"_v2 AS SELECT "+strings.Join(items, ", ")+" FROM "+m.Name), compare,
				sqlStep("ALTER "+object+" "+m.Name+" RENAME TO retired"), slices.DeleteFunc(slices.Clone(run), j.readsView),
				sqlStep("ALTER "+object+" retired RENAME TO "+m.Name), run)
			all, scripts = append(all, compare...), scripts+len(run)
		}
		r := sqlproject.Run(t, steps, j.Checksums("after "))
		t.Logf("%d scripts, %d comparisons", scripts, len(all))
		if differ, changed := withRows(r, all), j.differing(r, "before ", "after "); len(r.Errors)+len(differ)+len(changed) > 0 || scripts < 30 {
			t.Errorf("%d scripts; errors: %v; differ: %v; changed: %v", scripts, r.Errors, differ, changed)
		}
	})
}

// readsView reports whether a script names a view of the project as an input, through which it may read a table that is retired.
func (j judge) readsView(s sqlproject.Step) bool {
	return slices.ContainsFunc(j.Models, func(m sqlproject.Model) bool {
		return m.Kind == sqlproject.View && (strings.Contains(s.SQL, "FROM "+m.Name) || strings.Contains(s.SQL, "JOIN "+m.Name))
	})
}
