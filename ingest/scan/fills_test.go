package scan

import "testing"

func TestFullyTracedTablesOfPrograms(t *testing.T) {
	const rules = `rules:
  - {function: kit.load, reads: [], writes: $1, connection: postgres}
  - {function: kit.store, writes: $1, connection: postgres}
  - {function: kit.digest, reads: $1, writes: $2, connection: postgres}`
	const query = `cur = psycopg2.connect("postgres://db/x").cursor()
cur.execute("select id, mail from raw.crew")
`
	const insert = `cur.executemany("insert into mart.crew (id, mail) values (%s, %s)", `
	for code, want := range map[string]int{
		`kit.load("raw.boats")`:                 1,
		`kit.store("raw.boats")`:                0,
		`kit.digest("raw.boats", "mart.boats")`: 1,
		query + insert + "cur.fetchall())":      1,
		query + "rows = [dict(zip(('id', 'mail'), r)) for r in cur.fetchall()]\n" +
			insert + "[(r['id'], r['mail']) for r in rows])": 0,
	} {
		files := map[string]string{SettingsFile: rules, "job.py": "import kit, psycopg2\n" + code + "\n"}
		l, err := Folder(t.Context(), writeFiles(t, files), Options{})
		if err != nil {
			t.Fatal(err)
		}
		if c := l.Counts; c.Written != 1 || c.Whole != want {
			t.Errorf("%s: %d of %d tables are fully traced, want %d of 1", code, c.Whole, c.Written, want)
		}
	}
}
