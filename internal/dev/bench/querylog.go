package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"time"

	"headwater/ingest/querylog"
	"headwater/ingest/source"
)

// The shape of the log: its lines run some statements with changing values, of which every twentieth writes. Every tenth table has
// a tag.
const (
	logLines, logStatements, logTables, logColumns = 1_000_000, 20_000, 5000, 20
	logUsers, logSessions                          = 500, 5000
	logNamespace                                   = "postgres://db:5432"
)

// queryLog measures `headwater load --log` of a csvlog into a server that knows the tables, until all of it can be queried.
func (r *suite) queryLog(ctx context.Context) error {
	file := r.path("postgresql.csv")
	if err := writeQueryLog(file); err != nil {
		return err
	}
	var rates []float64
	for run := range r.Runs {
		dir := r.path(fmt.Sprint("querylog-", run))
		err := r.withServer(ctx, dir, func(s *benchServer, c *client) error {
			if err := c.post(ctx, "/api/v1/lineage/batch?wait=applied", logSchemas(), new(bytes.Buffer)); err != nil {
				return err
			}
			began := time.Now()
			o := source.LoadOptions{Server: s.URL, Wait: true}
			o.ReadLogs(querylog.Options{Format: "postgres", Namespace: logNamespace})
			p, err := source.Load(ctx, []string{file}, o)
			if err == nil && (p.Sent != logLines || p.Warned > 0) {
				err = fmt.Errorf("%d lines were accepted, %d with warnings", p.Sent, p.Warned)
			}
			rates = append(rates, logLines/time.Since(began).Seconds())
			return err
		})
		if err := errors.Join(err, os.RemoveAll(dir)); err != nil {
			return err
		}
	}
	r.report("%d lines with %d statements: %s lines a second", logLines, logStatements, spread(rates, "%.0f"))
	return nil
}

func logSchemas() []byte {
	var columns, tables []string
	for c := range logColumns {
		columns = append(columns, fmt.Sprintf(`{"name": "c%d"}`, c))
	}
	for t := range logTables {
		tags := map[bool]string{true: `"pii": ""`}[t%10 == 0]
		tables = append(tables, fmt.Sprintf(`{"dataStore": {"namespace": %q, "name": "shop.public.t%d", "tags": {%s}, "columns": [%s]}}`,
			logNamespace, t, tags, strings.Join(columns, ",")))
	}
	return []byte("[" + strings.Join(tables, ",") + "]")
}

func writeQueryLog(name string) error {
	f, err := os.Create(name)
	if err != nil {
		return err
	}
	out, random := bufio.NewWriter(f), rand.New(rand.NewPCG(1, 1))
	start := time.Now().UTC().Add(-24 * time.Hour)
	for i := range logLines {
		n, session := random.IntN(logStatements), random.IntN(logSessions)
		statement := fmt.Sprintf("SELECT a.c%d, b.c%d, sum(a.c%d) AS total FROM t%d a JOIN t%d b ON a.c0 = b.c0 "+
			"WHERE a.c1 >= '2026-03-%02d' AND b.c2 IN (%d, %d) GROUP BY 1, 2 ORDER BY total DESC LIMIT 100",
			n%logColumns, n/7%logColumns, n/11%logColumns, n%logTables, n*7919/4%logTables, 1+i%28, i, i+1)
		if n%20 == 0 {
			statement = fmt.Sprintf("INSERT INTO t%d (c0, c1, c2) %s", (n+1)%logTables, statement)
		}
		fmt.Fprintf(out, `%s,"user%d","shop",7,"10.0.0.1:5",69a4.%x,%d,"SELECT",2026-03-01 09:00:00 UTC,3/0,0,LOG,00000,`+
			`"duration: 1.204 ms  statement: %s",,,,,,,,,"app","client backend",,0`+"\n",
			start.Add(time.Duration(i)*80*time.Millisecond).Format("2006-01-02 15:04:05.000 UTC"), session%logUsers, session, i, statement)
	}
	return errors.Join(out.Flush(), f.Close())
}
