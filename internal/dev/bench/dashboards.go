package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"time"

	"headwater/ingest/dashboard"
	"headwater/ingest/metadata"
	"headwater/ingest/source"
)

// The shape of the reports: charts on dashboards, over tables of facts and of dimensions.
const (
	reportCharts, chartsPerDashboard = 85_000, 10
	factTables, dimensionTables      = 2000, 200
	measuresPerTable                 = 20
	reportDatabase                   = "postgres://warehouse:5432"
)

// chartQueries have the table of facts as %[1]s, that of a dimension as %[2]s, two measures as %[3]s and %[4]s, and a number that
// makes each text unique. Columns of joins are not qualified, so only the schemas tell their tables.
var chartQueries = []string{
	`SELECT date_trunc('week', day) AS week, channel, sum(%[3]s) AS total, avg(%[4]s) AS mean FROM %[1]s
WHERE day >= current_date - %[5]d AND status IN ('paid', 'shipped') GROUP BY 1, 2 ORDER BY 1 LIMIT 10000 -- by %[2]s`,
	`SELECT region, segment, sum(%[3]s - %[4]s) AS net, count(DISTINCT customer_id) AS customers
FROM %[1]s f JOIN %[2]s d ON d.id = f.dimension_id WHERE day BETWEEN {{ since }} AND {{ until }} AND region <> 'r%[5]d'
GROUP BY region, segment HAVING sum(%[3]s) > 0 ORDER BY net DESC LIMIT 100`,
	`WITH daily AS (SELECT day, dimension_id, sum(%[3]s) AS total, sum(CASE WHEN status = 'returned' THEN %[4]s ELSE 0 END) AS returned
  FROM %[1]s WHERE customer_id <> %[5]d GROUP BY day, dimension_id)
SELECT day, label, total, returned / nullif(total, 0) AS rate, sum(total) OVER (PARTITION BY label ORDER BY day) AS running
FROM daily LEFT JOIN %[2]s ON id = dimension_id ORDER BY day`,
	`SELECT label, max(%[3]s) AS highest, min(%[4]s) AS lowest
FROM (SELECT * FROM %[1]s JOIN %[2]s ON id = dimension_id) AS virtual_table WHERE channel = 'c%[5]d' GROUP BY label`,
}

// dashboards measures `headwater load` for the messages of many charts, until the lineage of their columns can be queried.
func (r *suite) dashboards(ctx context.Context) error {
	tables, reports, expected := generateReports()
	var times []float64
	for run := range r.Runs {
		dir := r.path(fmt.Sprint("dashboards-", run))
		err := r.withServer(ctx, dir, func(s *benchServer, c *client) error {
			if err := loadAll(ctx, s, tables); err != nil {
				return err
			}
			began := time.Now()
			if err := loadAll(ctx, s, reports); err != nil {
				return err
			}
			for s.Pending() > 0 && ctx.Err() == nil { // SQL is analyzed again if its tables have changed meanwhile
				time.Sleep(10 * time.Millisecond)
			}
			found, err := dashboardsOfColumn(ctx, c)
			if times = append(times, time.Since(began).Seconds()); err == nil && found != expected {
				err = fmt.Errorf("a column leads to %d dashboards, but %d use it", found, expected)
			}
			return err
		})
		if err = errors.Join(err, os.RemoveAll(dir)); err != nil {
			return err
		}
	}
	r.report("%d charts on %d dashboards: %s s",
		reportCharts, reportCharts/chartsPerDashboard, spread(times, "%.1f"))
	return nil
}

// loadAll sends messages, and fails unless all are accepted without a warning.
func loadAll(ctx context.Context, s *benchServer, messages []byte) error {
	p, err := source.Load(ctx, []string{source.Stdin}, source.LoadOptions{Server: s.URL, Wait: true, Stdin: bytes.NewReader(messages)})
	if err == nil && p.Failed+p.Warned > 0 {
		err = fmt.Errorf("%d messages were rejected, and %d had warnings", p.Failed, p.Warned)
	}
	return err
}

// dashboardsOfColumn counts the dashboards downstream of the first measure of the first table.
func dashboardsOfColumn(ctx context.Context, c *client) (int, error) {
	body, err := requestBody(`{ lineage(of: {namespace: "`+reportDatabase+`", name: "dw.public.fact_0", column: "m0"}, granularity: COLUMN,
		direction: DOWNSTREAM, depth: 3) { nodes { node { ... on Column { dataStore { name kind } } } } complete } }`, nil)
	var raw bytes.Buffer
	if err == nil {
		err = c.post(ctx, "/graphql", body, &raw)
	}
	var answer struct {
		Data struct {
			Lineage struct {
				Nodes []struct {
					Node struct{ DataStore struct{ Name, Kind string } }
				}
			}
		}
	}
	if err == nil {
		err = errors.Join(checkAnswer(raw.Bytes()), json.Unmarshal(raw.Bytes(), &answer))
	}
	names := map[string]bool{}
	for _, n := range answer.Data.Lineage.Nodes {
		if n.Node.DataStore.Kind == "DASHBOARD" {
			names[n.Node.DataStore.Name] = true
		}
	}
	return len(names), err
}

// generateReports returns the messages of the tables and of the dashboards, and how many of these use the column that
// dashboardsOfColumn asks about.
func generateReports() (tables, reports []byte, users int) {
	describe := func(name string, columns ...string) {
		s := metadata.DataStore{Ref: metadata.Ref{Namespace: reportDatabase, Name: "dw.public." + name}}
		for _, c := range columns {
			s.Columns = append(s.Columns, metadata.Column{Name: c})
		}
		tables = append(append(tables, s.Message()...), '\n')
	}
	columns := []string{"day", "dimension_id", "customer_id", "channel", "status"}
	for m := range measuresPerTable {
		columns = append(columns, fmt.Sprint("m", m))
	}
	for i := range factTables {
		describe(fmt.Sprint("fact_", i), columns...)
	}
	for i := range dimensionTables {
		describe(fmt.Sprint("dimension_", i), "id", "label", "region", "segment")
	}
	random := rand.New(rand.NewPCG(1, 1))
	for d := range reportCharts / chartsPerDashboard {
		board := dashboard.Item{Namespace: "bi://reports", ID: fmt.Sprint(d), Title: fmt.Sprint("Report ", d), Database: reportDatabase + "/dw"}
		board.URL, board.Owners = fmt.Sprint("https://reports.example/d/", d), []string{fmt.Sprint("team-", d%300)}
		uses := false
		for c := range chartsPerDashboard {
			// Some tables are far more popular than others.
			fact, a, b := random.IntN(1+random.IntN(factTables)), random.IntN(measuresPerTable), random.IntN(measuresPerTable)
			id := d*chartsPerDashboard + c
			sql := fmt.Sprintf(chartQueries[c%len(chartQueries)], fmt.Sprint("fact_", fact), fmt.Sprint("dimension_", fact%dimensionTables),
				fmt.Sprint("m", a), fmt.Sprint("m", b), id)
			board.Charts = append(board.Charts, dashboard.Item{ID: fmt.Sprint(id), Title: fmt.Sprint("Chart ", id), SQL: sql})
			uses = uses || fact == 0 && (a == 0 || b == 0)
		}
		if uses {
			users++
		}
		reports = append(append(reports, board.Message(dashboard.Dashboard)...), '\n')
	}
	return tables, reports, users
}
