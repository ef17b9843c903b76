package sqlproject

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

type generator struct{ random *rand.Rand }

// shapes is the number of cases in generator.model.
const shapes = 19

// model returns a model of a shape that reads a, and for some shapes b as well.
func (g *generator) model(name string, shape int, a, b Model) Model {
	m := Model{Name: name, Kind: []Kind{View, Table, Table}[g.random.IntN(3)], Inputs: []string{a.Name}}
	own := name + "_n"
	m.Columns = append(keys(), Column{own, "BIGINT"})
	number, text := g.column(a, "BIGINT", "id"), g.column(a, "VARCHAR", "country")
	words := strings.NewReplacer("$a", a.Name, "$b", b.Name, "$n", number, "$t", text, "$m", g.column(b, "BIGINT", "id"),
		"$own", own, "$filter", g.filter(), "$ds", RunDate)
	var query string
	switch shape % shapes {
	case 0:
		query, m.Columns = "SELECT * FROM $a", a.Columns
	case 1:
		query, m.Columns = "SELECT * FROM $a WHERE $filter", a.Columns
	case 2:
		query = "SELECT id, country, dt, $n * 2 + 1 AS $own, upper($t) AS $own_label\nFROM $a\nWHERE $filter"
		m.Columns = append(m.Columns, Column{own + "_label", "VARCHAR"})
	case 3: // a column that is only in a filter
		query = "SELECT id, country, dt, id AS $own FROM $a WHERE $n % 2 = 0"
	case 4:
		query = "SELECT x.id, x.country, x.dt, x.$n + y.$m AS $own\nFROM $a AS x\nJOIN $b AS y ON y.id = x.id"
	case 5:
		query = "SELECT min(id) AS id, country, dt, sum($n)::BIGINT AS $own FROM $a GROUP BY country, dt"
	case 6: // the filter does not restrict what the window reads
		query = "SELECT * FROM (SELECT id, country, dt, (sum($n) OVER (PARTITION BY dt))::BIGINT AS $own FROM $a) AS w WHERE $filter"
	case 7:
		query = "WITH base AS (SELECT * FROM $a) -- all columns\nSELECT id, country, dt, $n AS $own FROM base WHERE $filter"
	case 8: // a column that is named, but flows nowhere
		query = "WITH base AS (SELECT id, country, dt, $n AS unused FROM $a)\nSELECT id, country, dt, id + 1 AS $own FROM base"
	case 9:
		query, m.Columns = "SELECT * FROM $a WHERE country = 'US'\nUNION ALL\nSELECT * FROM $a WHERE country = 'DE'", a.Columns
	case 10:
		query, m.Columns, m.Kind = "SELECT * FROM $a", a.Columns, Insert
	case 11:
		query, m.Kind = "SELECT id, country, dt, $n - 1 FROM $a WHERE $filter", Insert
	case 12:
		query, m.Kind = "SELECT id, country, dt, $n + 3 FROM $a WHERE dt = '$ds'", Daily
	case 13:
		query, m.Kind = fmt.Sprintf("SELECT min(id), country, DATE '$ds', sum($n) FROM $a\n"+
			"WHERE dt >= DATE '$ds' - INTERVAL %d DAY AND dt <= '$ds' GROUP BY country", 1+g.random.IntN(2)), Daily
	case 14:
		query = "SELECT id, country, dt, id AS $own FROM $a AS x\nWHERE EXISTS (SELECT 1 FROM $b AS y WHERE y.id = x.id + 1 AND y.$m % 3 > 0)"
	case 15: // the filter does not restrict what the limit reads
		query = "SELECT * FROM (SELECT id, country, dt, $n AS $own FROM $a ORDER BY 4, 1, 2, 3 LIMIT 40) AS top WHERE $filter"
	case 16:
		query = "SELECT x.*, y.$m AS $own FROM $a AS x LEFT JOIN $b AS y ON y.id = x.id + 3 AND y.country = 'US'"
		m.Columns = append(slices.Clone(a.Columns), Column{own, "BIGINT"})
	case 17: // a running total, which reads its own last day
		query, m.Kind = "SELECT min(id), country, DATE '$ds', sum(n) FROM (\n"+
			"  SELECT id, country, $n AS n FROM $a WHERE dt = '$ds'\n"+
			"  UNION ALL SELECT id, country, $own FROM "+name+" WHERE dt = DATE '$ds' - 1) AS both_days GROUP BY country", Daily
	case 18: // a star that must have as many columns as the other branch
		values := []string{"0", "'FR'", "DATE '2026-03-01'"}
		for range a.Columns[len(values):] {
			values = append(values, "NULL")
		}
		query, m.Columns = "SELECT * FROM $a UNION ALL SELECT "+strings.Join(values, ", "), a.Columns
	}
	if strings.Contains(query, "$b") && b.Name != a.Name {
		m.Inputs = append(m.Inputs, b.Name)
	}
	m.SQL = words.Replace(fmt.Sprintf(map[Kind]string{
		View:   "CREATE OR REPLACE VIEW %[1]s AS\n%[2]s",
		Table:  "CREATE OR REPLACE TABLE %[1]s AS\n%[2]s",
		Insert: "DELETE FROM %[1]s;\nINSERT INTO %[1]s\n%[2]s",
		Daily:  "DELETE FROM %[1]s WHERE dt = '$ds';\nINSERT INTO %[1]s\n%[2]s",
	}[m.Kind], name, query))
	return m
}

// column returns one of a model's columns of a type, other than the keys, or else the fallback.
func (g *generator) column(m Model, typ, fallback string) string {
	var names []string
	for _, c := range m.Columns[len(keys()):] {
		if c.Type == typ {
			names = append(names, c.Name)
		}
	}
	if len(names) == 0 {
		return fallback
	}
	return names[g.random.IntN(len(names))]
}

func (g *generator) filter() string {
	filters := []string{
		"country = 'US'", "country IN ('US', 'DE')", "country <> 'JP'", "country IN ('JP', 'US')", "dt >= '2026-03-04'",
		"dt BETWEEN DATE '2026-03-01' AND DATE '2026-03-05'", "(country = 'DE' OR id % 2 = 0)", "lower(country) <> 'de'",
	}
	return filters[g.random.IntN(len(filters))]
}
