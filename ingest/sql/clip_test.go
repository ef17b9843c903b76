package sql

import (
	"bufio"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"headwater/ingest/sql/syntax"
)

// A benchmarkQuery is a query of TPC-H or TPC-DS.
type benchmarkQuery struct {
	ID, Suite, Dialect, SQL string
	Schema                  map[string]json.RawMessage
	columns                 columnsByTable
}

// columnsByTable is a Catalog that only considers the last part of a name.
type columnsByTable map[string][]string

// Columns implements Catalog.
func (t columnsByTable) Columns(table []string) ([]string, bool) {
	c, ok := t[strings.ToLower(table[len(table)-1])]
	return c, ok
}

// benchmarkQueries returns the queries of some suites with their schemas.
func benchmarkQueries(t testing.TB, suites ...string) []benchmarkQuery {
	t.Helper()
	f, err := os.Open(filepath.Join(inputsDir(t), "oracles.jsonl"))
	if err != nil {
		t.Skip("skipped: no inputs")
	}
	defer func() { _ = f.Close() }()
	var all []benchmarkQuery
	s := bufio.NewScanner(f)
	s.Buffer(nil, 64<<20)
	for s.Scan() {
		var q benchmarkQuery
		if err := json.Unmarshal(s.Bytes(), &q); err != nil {
			t.Fatal(err)
		}
		if !slices.Contains(suites, q.Suite) {
			continue
		}
		q.columns = columnsByTable{}
		for table, raw := range q.Schema {
			var names []string
			if json.Unmarshal(raw, &names) != nil {
				var types map[string]string
				if err := json.Unmarshal(raw, &types); err != nil {
					t.Fatal(err)
				}
				for n := range types {
					names = append(names, n)
				}
				slices.Sort(names)
			}
			q.columns[strings.ToLower(table)] = names
		}
		all = append(all, q)
	}
	return all
}

// TestClipKeepsSources checks for every column of the TPC queries that its clip can be parsed, and
// computes the column from the same sources.
func TestClipKeepsSources(t *testing.T) {
	clips, smaller, before, after := 0, 0, 0, 0
	for _, q := range benchmarkQueries(t, "tpch", "tpcds") {
		o := Options{Dialect: q.Dialect, Catalog: q.columns}
		a := Analyze(q.SQL, o)
		for _, target := range a.Targets {
			for i := range target.Outputs {
				clip := a.Clip(target, i, o)
				clips++
				before, after = before+len(target.Statement.In(a.Text)), after+len(clip.Text)
				if !clip.Whole {
					smaller++
				}
				for _, s := range syntax.Parse(clip.Text, syntax.Lookup(q.Dialect)).Statements {
					if !s.Complete() {
						t.Errorf("%s, column %s: the clip has syntax errors: %v\n%s",
							q.ID, target.Outputs[i].Name, s.Warnings, clip.Text)
					}
				}
				again := Analyze(clip.Text, o)
				found := false
				for _, x := range again.Targets {
					for j := range x.Outputs {
						got, want := &x.Outputs[j], &target.Outputs[i]
						if strings.EqualFold(got.Name, want.Name) && equalSources(got.Sources, want.Sources) {
							found = true
						}
					}
				}
				if !found && target.Outputs[i].Name != "" {
					t.Errorf("%s: the clip has no column %s with the same sources:\n%s",
						q.ID, target.Outputs[i].Name, clip.Text)
				}
			}
		}
	}
	if clips == 0 {
		t.Fatal("there are no queries")
	}
	t.Logf("%d clips, %d smaller than their query; %d%% of the text is left", clips, smaller, 100*after/before)
}

// TestClipComputesSameValues runs the TPC-H queries and their clips on SQLite, with random data.
func TestClipComputesSameValues(t *testing.T) {
	queries := benchmarkQueries(t, "tpch")
	db := startSQLite(t)
	compared, rows := 0, 0
	for _, q := range queries {
		o := Options{Dialect: q.Dialect, Catalog: q.columns}
		a := Analyze(q.SQL, o)
		found := 0
		for seed := range uint64(3) {
			tpchData(db, &q, seed)
			whole := queryRows(db, q.SQL)
			found += len(whole)
			for i, out := range a.Targets[0].Outputs {
				clip := a.Clip(a.Targets[0], i, o)
				got := queryRows(db, clip.Text)
				names := Analyze(clip.Text, o).Targets[0].Outputs
				at := slices.IndexFunc(names, func(x Output) bool { return strings.EqualFold(x.Name, out.Name) })
				if len(clip.Assumptions) > 0 {
					continue // the assumption may not hold for this data
				}
				x, y := columnValues(whole, i), columnValues(got, max(at, 0))
				if !slices.Equal(x, y) {
					t.Errorf("%s, column %s, data %d: the clip returns %d values %.5q, the query %d values %.5q\n%s",
						q.ID, out.Name, seed, len(y), y, len(x), x, clip.Text)
				}
				compared++
				rows += len(x)
			}
		}
		if found == 0 {
			t.Errorf("%s finds nothing in the data: nothing is compared", q.ID)
		}
	}
	t.Logf("%d columns of %d queries compared, %d values", compared, len(queries), rows)
}

// columnValues returns the sorted values of one column.
func columnValues(rows [][]string, i int) []string {
	var values []string
	for _, r := range rows {
		values = append(values, r[i])
	}
	slices.Sort(values)
	return values
}

// sqliteRewrites replace syntax of TPC-H that SQLite does not support.
var sqliteRewrites = []struct {
	from *regexp.Regexp
	to   string
}{
	{regexp.MustCompile(`(?i)date\s+'([0-9-]+)'\s*([+-])\s*interval\s+'(\d+)'\s*(\w+)`), `date('$1', '$2$3 $4')`},
	{regexp.MustCompile(`(?i)date\s+'([0-9-]+)'`), `'$1'`},
	{regexp.MustCompile(`(?i)extract\(\s*year\s+from\s+`), `strftime('%Y', `},
	{regexp.MustCompile(`(?i)cast\((\w+) as date\)`), `date($1)`},
	{regexp.MustCompile(`(?i)cast\((\w+) as string\)`), `$1`},
	{regexp.MustCompile(`(?i)\bsubstring\(`), `substr(`},
}

// queryRows runs a query and returns the values of all rows as text.
func queryRows(db *sqlite, text string) [][]string {
	db.t.Helper()
	for _, r := range sqliteRewrites {
		text = r.from.ReplaceAllString(text, r.to)
	}
	return db.run(text)
}

var (
	quotedText  = regexp.MustCompile(`'([^']*)'`)
	datePattern = regexp.MustCompile(`^\d{4}-\d{2}-\d{2}$`)
)

// tpchData replaces the tables of a query. The data has few distinct keys, so that joins find matches,
// and uses the strings and dates that occur in the query.
func tpchData(db *sqlite, q *benchmarkQuery, seed uint64) {
	db.t.Helper()
	r := rand.New(rand.NewPCG(seed, 1))
	texts, dates := []string{"other"}, []string{"1995-06-17", "1998-09-02"}
	for _, m := range quotedText.FindAllStringSubmatch(q.SQL, -1) {
		switch {
		case datePattern.MatchString(m[1]):
			for day := range 28 {
				dates = append(dates, fmt.Sprintf("%s-%02d", m[1][:7], day+1))
			}
		case m[1] != "":
			texts = append(texts, strings.ReplaceAll(m[1], "%", "x"))
		}
	}
	tables := make([]string, 0, len(q.columns))
	for name := range q.columns {
		tables = append(tables, name)
	}
	slices.Sort(tables)
	for _, name := range tables {
		columns := q.columns[name]
		db.run("DROP TABLE IF EXISTS " + name)
		db.run("CREATE TABLE " + name + " (" + strings.Join(columns, ", ") + ")")
		var rows []string
		var all []any
		key := 0
		for row := range 120 {
			values := make([]any, len(columns))
			for i, c := range columns {
				switch _, what, _ := strings.Cut(c, "_"); {
				case i == 0 && name != "lineitem" && name != "partsupp":
					key++
					values[i] = key
				case strings.HasSuffix(what, "key"):
					values[i] = 1 + r.IntN(12)
				case strings.Contains(what, "date"):
					values[i] = dates[r.IntN(len(dates))]
				case strings.Contains(what, "discount"):
					values[i] = float64(r.IntN(10)) / 100
				case strings.Contains(what, "price"), strings.Contains(what, "bal"), strings.Contains(what, "cost"):
					values[i] = float64(r.IntN(10_000_000))/100 - 100
				case what == "quantity", what == "size", what == "availqty", what == "tax", what == "shippriority",
					strings.Contains(what, "number"):
					values[i] = 1 + r.IntN(50)
				case what == "phone":
					values[i] = fmt.Sprintf("%s-%04d", texts[r.IntN(len(texts))], row)
				default:
					values[i] = texts[r.IntN(len(texts))]
				}
			}
			marks := strings.TrimSuffix(strings.Repeat("?,", len(values)), ",")
			rows, all = append(rows, "("+marks+")"), append(all, values...)
			if key >= 12 && name != "lineitem" && name != "orders" && name != "customer" {
				break
			}
		}
		db.run("INSERT INTO "+name+" VALUES "+strings.Join(rows, ", "), all...)
	}
}

// TestClip compares the clips of testdata/clip.txt. The arguments of a command are the dialect and
// the column, and its input is the script. The command steps uses ClipSteps. Rewrite the file with
// -rewrite, and review the diff.
func TestClip(t *testing.T) {
	datadriven.RunTest(t, "testdata/clip.txt", func(t *testing.T, d *datadriven.TestData) string {
		var dialect, name string
		d.ScanArgs(t, "dialect", &dialect)
		d.ScanArgs(t, "column", &name)
		o := Options{Dialect: dialect, Catalog: columnsByTable{
			"orders": {"id", "shop_id", "amount", "paid_at"},
			"shops":  {"id", "city", "region"},
		}}
		a := Analyze(d.Input, o)
		var b strings.Builder
		for _, target := range a.Flows {
			for i := range target.Outputs {
				if !strings.EqualFold(target.Outputs[i].Name, name) {
					continue
				}
				clips := []Clip{a.Clip(target, i, o)}
				if d.Cmd == "steps" {
					clips = a.ClipSteps(target, i, o)
				}
				for _, clip := range clips {
					if d.Cmd == "steps" {
						fmt.Fprintf(&b, "-- %s: %s\n", clip.Target.Table, strings.Join(clip.Columns, ", "))
					}
					for _, assumed := range clip.Assumptions {
						fmt.Fprintf(&b, "-- if %s\n", assumed)
					}
					if clip.Whole {
						b.WriteString("-- whole\n")
					}
					b.WriteString(clip.Text + "\n")
				}
			}
		}
		return b.String()
	})
}
