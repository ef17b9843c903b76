package scan

import "testing"

func TestItemsOfEachHaveTheirOwnDoubts(t *testing.T) {
	const rules = `dialect: postgres
rules:
  - {function: kit.copy_all, each: $1, reads: "${item.from}", writes: "${item.to}"}
  - {files: "jobs/*.yml", each: $steps, sql: "${item.sql}", writes: "${item.table}"}`
	const (
		copies = `import kit
kit.copy_all([{"from": "raw.a", "to": "mart.a"}, `
		steps = "steps:\n- {sql: select x from raw.a, table: mart.a}\n"
	)
	for _, c := range []struct {
		file, text string
		whole      int
	}{
		{"job.py", copies + `{"from": kit.newest(), "to": "mart.b"}])`, 1},
		{"job.py", copies + `{"from": "raw.b", "to": kit.newest()}])`, 0}, // it may be mart.a
		{"jobs/j.yml", steps + `- {sql: "select x from raw.b {{ more }}", table: mart.b}`, 1},
		{"jobs/j.yml", steps + "- {sql: missing.sql, table: mart.b}", 1},
	} {
		files := map[string]string{SettingsFile: rules, c.file: c.text}
		l, err := Folder(t.Context(), writeFiles(t, files), Options{})
		if err != nil {
			t.Fatal(err)
		}
		if len(l.Problems) == 0 || l.Counts.Whole != c.whole {
			t.Errorf("%s: %d fully traced, want %d; problems: %v", c.text, l.Counts.Whole, c.whole, l.Problems)
		}
	}
}
