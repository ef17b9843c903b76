package script

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"headwater/analysis/internal/jobtest"
	"headwater/graph"
)

var (
	job    = jobtest.Job("job").ID()
	source = jobtest.Table("src").ID()
	target = jobtest.Table("dst").ID()
)

// load returns a loader that has loaded one job, and the script of that job.
func load(t *testing.T, sql string) (*Loader, *Script) {
	t.Helper()
	g := jobtest.New(t)
	g.Define("ddl", "CREATE TABLE src (id INT, amount INT, dt STRING)")
	g.Define("job", sql)
	l := NewLoader(g.Now(), g.Deriver)
	s, err := l.Script(t.Context(), job)
	if s == nil || err != nil {
		t.Fatalf("%s: got %v, %v", sql, s, err)
	}
	return l, s
}

func TestLoader(t *testing.T) {
	const sql = "INSERT INTO dst SELECT * FROM src"
	l, s := load(t, sql)
	if l.Text(job) != sql || l.Dialect(job) != "spark" || l.IsService(job) || l.IsReport(job) {
		t.Errorf("the job has the text %q in %q, or is taken for a service or a report", l.Text(job), l.Dialect(job))
	}
	if !s.Reads(source) || s.Reads(target) || len(s.Writes(source)) != 0 || len(s.Writes(target)) != 1 {
		t.Errorf("it reads %v and writes %v", s.Inputs, s.Written)
	}
	if got := s.Schema(source); !slices.Equal(got, []string{"id", "amount", "dt"}) {
		t.Errorf("its source has the columns %q", got)
	}
	if again, err := l.Script(t.Context(), job); again != s || err != nil {
		t.Errorf("the script was analyzed twice: %v", err)
	}
	if none, err := l.Script(t.Context(), source); none != nil || err != nil {
		t.Errorf("a table has the script %v, %v", none, err)
	}
}

func TestCanceledAnalysisIsNotCached(t *testing.T) {
	g := jobtest.New(t)
	g.Define("job", "INSERT INTO dst SELECT id FROM src")
	l := NewLoader(g.Now(), g.Deriver)
	if err := l.Load(t.Context(), []graph.ID{job}); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := l.Script(ctx, job); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v with a context that has ended", err)
	}
	if s, err := l.Script(t.Context(), job); s == nil || err != nil {
		t.Errorf("got %v, %v afterwards", s, err)
	}
}

func TestHowATableIsWritten(t *testing.T) {
	const merge = "MERGE INTO dst USING src ON dst.id = src.id "
	for sql, want := range map[string]string{
		"CREATE TABLE dst AS SELECT id FROM src":                           "rebuilds",
		"CREATE VIEW dst AS SELECT id FROM src":                            "rebuilds",
		"INSERT INTO dst SELECT id FROM src":                               "",
		"TRUNCATE TABLE dst; INSERT INTO dst SELECT id FROM src":           "truncates",
		"UPDATE dst SET amount = (SELECT max(amount) FROM src)":            "in-place updates",
		"UPDATE dst SET id = (SELECT max(id) FROM src)":                    "in-place",
		merge + "WHEN MATCHED THEN UPDATE SET *":                           "in-place updates",
		merge + "WHEN NOT MATCHED THEN INSERT *":                           "in-place",
		"INSERT INTO dst PARTITION (dt = '2026-03-01') SELECT id FROM src": "rendered",
		"INSERT INTO dst PARTITION (dt = '${ds}') SELECT id FROM src":      "",
	} {
		_, s := load(t, sql)
		write := s.Writes(target)[0]
		var got []string
		for name, is := range map[string]bool{
			"rebuilds": s.Rebuilds(target), "truncates": s.Has("TRUNCATE", target), "in-place": InPlace(write),
			"updates": s.Updates(target, "AMOUNT"), "rendered": s.IsRendered(write),
		} {
			if is {
				got = append(got, name)
			}
		}
		slices.Sort(got)
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %q, want %q", sql, got, want)
		}
	}
}

func TestColumnsThatCopyADay(t *testing.T) {
	for query, want := range map[string]string{
		"SELECT id, dt AS day FROM src":                               "day",
		"SELECT dt, sum(amount) AS total FROM src GROUP BY dt":        "dt",
		"SELECT dt FROM src UNION ALL SELECT dt FROM other":           "dt",
		"SELECT substr(dt, 1, 7) AS month FROM src":                   "",
		"SELECT dt FROM src LIMIT 5":                                  "",
		"SELECT dt, rank() OVER (ORDER BY amount) AS place FROM src":  "",
		"SELECT a.dt FROM src a JOIN src b ON a.id = b.id":            "",
		"WITH s AS (SELECT * FROM src) SELECT a.dt FROM s a JOIN s b": "",
	} {
		_, s := load(t, "CREATE TABLE dst AS "+query)
		if got := strings.Join(s.Copies(s.Writes(target)[0], source, "dt"), " "); got != want {
			t.Errorf("%s: got %q, want %q", query, got, want)
		}
	}
}

func conditionsOf(scans ...Scan) (texts []string) {
	for _, scan := range scans {
		for _, c := range scan.Conditions {
			texts = append(texts, c.Column+": "+c.Text)
		}
	}
	slices.Sort(texts)
	return texts
}

func TestConditionsOnOneColumn(t *testing.T) {
	_, s := load(t, "INSERT INTO dst SELECT id FROM src WHERE dt = '${ds}' AND amount > 0 AND id < amount")
	got := conditionsOf(s.Scans(s.Writes(target)[0], source)...)
	if want := []string{"amount: amount > 0", "dt: dt = '${ds}'"}; !slices.Equal(got, want) {
		t.Errorf("the source is read with %q, want %q", got, want)
	}

	_, s = load(t, "UPDATE dst SET amount = (SELECT max(amount) FROM src) WHERE dt >\n '${ds}' AND id = 1")
	got = conditionsOf(s.TargetScan(s.Writes(target)[0], "dt"))
	if want := []string{"dt: dt > '${ds}'"}; !slices.Equal(got, want) {
		t.Errorf("the target is read with %q, want %q", got, want)
	}
}

func TestVariablesThatMayHideColumns(t *testing.T) {
	for query, want := range map[string]string{
		"SELECT id FROM src WHERE dt = ${ds}":           "",
		"SELECT id, ${ds} FROM src WHERE dt = ${ds}":    "",
		"SELECT id, '${source}' FROM src":               "",
		"SELECT id, ${extra} FROM src":                  "the variable ${extra} may name any column",
		"SELECT id FROM src WHERE id > 0 AND ${filter}": "the variable ${filter} may name any column",
	} {
		l, s := load(t, "INSERT INTO dst "+query)
		cached, err := l.Opaque(t.Context(), job)
		if got := s.Opaque(); got != want || cached != want || err != nil {
			t.Errorf("%s: got %q, and from the loader %q, %v; want %q", query, got, cached, err, want)
		}
	}
}
