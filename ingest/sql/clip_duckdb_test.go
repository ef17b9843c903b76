package sql

import (
	"fmt"
	"math/rand/v2"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"headwater/internal/testkit/longtest"
)

// TestClipsRunOnDuckDB runs the queries of TPC-H and TPC-DS and all their clips on DuckDB with random data. Every clip must
// run, and its column must have the values that the query has.
func TestClipsRunOnDuckDB(t *testing.T) {
	duckdb, err := exec.LookPath("duckdb")
	if err != nil {
		t.Skip("skipped: duckdb is not installed")
	}
	clips, compared, values := 0, 0, 0
	for i, q := range benchmarkQueries(t, "tpch", "tpcds") {
		if !longtest.Includes(i, 12) {
			continue
		}
		o := Options{Dialect: q.Dialect, Catalog: q.columns}
		a := Analyze(q.SQL, o)
		script := duckdbData(&q)
		var names []string
		for i, out := range a.Targets[0].Outputs {
			clip := a.Clip(a.Targets[0], i, o)
			at := slices.IndexFunc(Analyze(clip.Text, o).Targets[0].Outputs, func(x Output) bool {
				return strings.EqualFold(x.Name, out.Name)
			})
			script += valuesOf(q.SQL, i) + valuesOf(clip.Text, max(at, 0))
			if len(clip.Assumptions) > 0 {
				out.Name = "" // the assumption may not hold for this data
			}
			names = append(names, out.Name)
		}
		run := exec.Command(duckdb, "-bail", "-csv", "-noheader", ":memory:")
		run.Stdin = strings.NewReader(script)
		var problems strings.Builder
		run.Stderr = &problems
		result, err := run.Output()
		if err != nil || problems.Len() > 0 {
			t.Errorf("%s: %v: %s", q.ID, err, problems.String())
			continue
		}
		lines := strings.Fields(string(result))
		if len(lines) != 2*len(names) {
			t.Fatalf("%s: %d results for %d columns", q.ID, len(lines), len(names))
		}
		for i, name := range names {
			clips++
			if name == "" {
				continue
			}
			compared++
			if !strings.HasPrefix(lines[2*i], "0,") {
				values++
			}
			if lines[2*i] != lines[2*i+1] {
				t.Errorf("%s, column %s: the values of the clip differ:\n%s", q.ID, name, a.Clip(a.Targets[0], i, o).Text)
			}
		}
	}
	if values < compared/2 {
		t.Errorf("only %d of %d columns have values: the data does not suit the queries", values, compared)
	}
	t.Logf("%d clips, %d compared, %d with values", clips, compared, values)
}

var finalLimit = regexp.MustCompile(`(?i)\blimit\s+\d+\s*;?\s*$`)

// valuesOf returns a statement that prints the number of rows of a query, and a checksum of the values of column i. It leaves
// out a LIMIT at the end, which may choose between rows that are equal for ORDER BY.
func valuesOf(query string, i int) string {
	column := fmt.Sprintf("#%d", i+1)
	return "SELECT count(*), coalesce(md5(string_agg(v, ',' ORDER BY v)), '-') FROM (SELECT coalesce(CASE WHEN typeof(" + column +
		") = 'DOUBLE' THEN printf('%.9g', try_cast(" + column + " AS DOUBLE)) ELSE " + column + "::VARCHAR END, 'NULL') AS v FROM (" +
		finalLimit.ReplaceAllString(strings.TrimSpace(query), "") + "\n));\n"
}

// Names of columns in TPC-H and TPC-DS, without their prefix, by type. The others are texts.
var (
	dateColumn    = regexp.MustCompile(`date$`)
	integerColumn = regexp.MustCompile(`(sk|key|seq|year|month|moy|dom|qoy|dow|quantity|qty|size|hour|minute|second|count|number|employees|space|_id_i|` +
		`class_id|brand_id|category_id|manufact_id|manager_id|market_id|company_id|division_id|shippriority|bound|time|hand)$`)
	decimalColumn = regexp.MustCompile(`price|cost|amt|amount|discount|tax|profit|paid|loss|fee|offset|charge|credit|cash|coupon|bal$|ship$`)
	numberText    = regexp.MustCompile(`\b\d{1,6}\b`)
)

// duckdbData returns statements that create the tables of a query. They have few distinct keys, so that joins find matches,
// and the strings, numbers and dates that occur in the query.
func duckdbData(q *benchmarkQuery) string {
	r := rand.New(rand.NewPCG(1, 1))
	texts, dates := []string{"other"}, []string{}
	for _, m := range quotedText.FindAllStringSubmatch(q.SQL, -1) {
		texts = append(texts, strings.ReplaceAll(m[1], "%", "x"))
		if datePattern.MatchString(m[1]) {
			dates = append(dates, m[1])
		}
	}
	if len(dates) == 0 {
		dates = append(dates, "2000-01-15")
	}
	numbers := append(numberText.FindAllString(quotedText.ReplaceAllString(q.SQL, ""), -1), "1", "2", "3")
	var b strings.Builder
	b.WriteString("SET threads = 1; SET scalar_subquery_error_on_multiple_rows = false;\n")
	tables := make([]string, 0, len(q.columns))
	for name := range q.columns {
		tables = append(tables, name)
	}
	slices.Sort(tables)
	for _, table := range tables {
		types := make([]string, len(q.columns[table]))
		for i, c := range q.columns[table] {
			_, what, _ := strings.Cut(c, "_")
			switch {
			case dateColumn.MatchString(what):
				types[i] = "DATE"
			case integerColumn.MatchString(what):
				types[i] = "INTEGER"
			case decimalColumn.MatchString(what):
				types[i] = "DECIMAL(12,2)"
			default:
				types[i] = "VARCHAR"
			}
		}
		fmt.Fprintf(&b, "CREATE TABLE %s (", table)
		for i, c := range q.columns[table] {
			fmt.Fprintf(&b, "%s%s %s", comma(i), c, types[i])
		}
		b.WriteString(");\nINSERT INTO " + table + " VALUES ")
		for row := range 40 {
			b.WriteString(comma(row) + "(")
			for i, c := range q.columns[table] {
				b.WriteString(comma(i))
				key := strings.HasSuffix(c, "sk") || strings.HasSuffix(c, "key")
				switch {
				case i > 0 && r.IntN(30) == 0:
					b.WriteString("NULL")
				case key && i == 0:
					fmt.Fprint(&b, row%12+1)
				case key:
					fmt.Fprint(&b, r.IntN(12)+1)
				case types[i] == "DATE":
					fmt.Fprintf(&b, "DATE '%s' + %d", dates[r.IntN(len(dates))], r.IntN(45)-5)
				case types[i] == "VARCHAR":
					fmt.Fprintf(&b, "'%s'", texts[r.IntN(len(texts))])
				case types[i] == "INTEGER":
					fmt.Fprintf(&b, "%s + %d", numbers[r.IntN(len(numbers))], r.IntN(4)/3)
				default:
					fmt.Fprintf(&b, "%d.%02d", r.IntN(200), r.IntN(100))
				}
			}
			b.WriteString(")")
		}
		b.WriteString(";\n")
	}
	return b.String()
}

// comma returns the separator before item i of a list.
func comma(i int) string {
	if i == 0 {
		return ""
	}
	return ", "
}
