package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"time"
)

// The shape of the catalog. Every tenth table is a view of the one before.
const catalogSchemas, tablesInSchema, columnsInTable = 200, 500, 12

// catalog measures `headwater scan` of a simulated account of Snowflake that answers at once, and a second scan of it.
func (r *suite) catalog(ctx context.Context) error {
	data := r.path("catalog")
	binary, err := r.program(ctx)
	if err != nil {
		return err
	}
	var statements atomic.Int64
	account := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		var body struct{ Statement string }
		_ = json.NewDecoder(request.Body).Decode(&body) // another request gets no rows
		statements.Add(1)
		rows := catalogRows(body.Statement)
		_ = json.NewEncoder(w).Encode(map[string]any{"statementHandle": "h", "data": rows, // the scan reports a failure
			"resultSetMetaData": map[string]any{"numRows": len(rows), "rowType": []map[string]string{{"name": "name"}, {"name": "text"}}}})
	}))
	defer account.Close()

	var seconds [2]float64
	var revisions [2]string
	var ofScan float64
	ofServer, _, err := r.serving(ctx, []string{"--data", data}, func(c *client) error {
		for i := range seconds {
			scan := exec.CommandContext(ctx, binary, "scan", "--server", c.url, "snowflake://:token@acme-prod?history=0&endpoint="+account.URL)
			var out bytes.Buffer
			scan.Stdout, scan.Stderr = &out, &out
			began := time.Now()
			peak, err := runWatched(scan)
			if err != nil || !strings.Contains(out.String(), fmt.Sprint(catalogSchemas*tablesInSchema*11/10, " tasks and data stores stored")) && i == 0 {
				return fmt.Errorf("the scan is incomplete: %s", errors.Join(err, errors.New(out.String())))
			}
			seconds[i], ofScan = time.Since(began).Seconds(), max(ofScan, peak)
			if revisions[i], err = settledRevision(ctx, c); err != nil {
				return err
			}
		}
		return nil
	})
	if err = errors.Join(err, os.RemoveAll(data)); err != nil {
		return err
	}
	r.check(seconds[0] <= 120 && max(ofScan, ofServer) <= 1024, "120 s and 1 GiB", "%d tables with %d columns each, by %d statements: %.0f s; %.0f MiB at the scan, %.0f MiB at the server",
		catalogSchemas*tablesInSchema, columnsInTable, statements.Load()/2, seconds[0], ofScan, ofServer)
	r.check(revisions[0] == revisions[1], "no change", "a second scan: %.0f s; the graph goes from %s to %s", seconds[1], revisions[0], revisions[1])
	return nil
}

// catalogRows returns those for a statement of the scan.
func catalogRows(statement string) (rows [][]string) {
	switch {
	case strings.HasPrefix(statement, "SHOW DATABASES"):
		return [][]string{{"DW", ""}}
	case strings.Contains(statement, ".schemata"):
		for i := range catalogSchemas {
			rows = append(rows, []string{fmt.Sprint("S", i)})
		}
		return rows
	}
	for i := range tablesInSchema {
		name, isView := fmt.Sprint("T", i), i%10 == 9
		switch {
		case strings.Contains(statement, ".tables"):
			rows = append(rows, []string{name, map[bool]string{true: "VIEW", false: "BASE TABLE"}[isView], "The table " + name, "SYSADMIN"})
		case strings.Contains(statement, ".columns"):
			for c := range columnsInTable {
				rows = append(rows, []string{name, fmt.Sprint("C", c), "NUMBER", "", "38", "0"})
			}
		case strings.HasPrefix(statement, "SHOW VIEWS") && isView:
			rows = append(rows, []string{name, fmt.Sprintf("create view %s as select * from T%d where C0 > 0", name, i-1)})
		}
	}
	return rows
}

// settledRevision returns the revision of the graph, once that has stayed the same for some seconds.
func settledRevision(ctx context.Context, c *client) (string, error) {
	const rest = 3 * time.Second
	body, err := requestBody(`{ lineage(of: {namespace: "snowflake://acme-prod", name: "DW.S0.T9"}, direction: UPSTREAM) { revision complete } }`, nil)
	for last := "none"; err == nil; time.Sleep(rest) {
		var raw bytes.Buffer
		var answer struct {
			Data struct{ Lineage struct{ Revision string } }
		}
		if err = c.post(ctx, "/graphql", body, &raw); err == nil {
			err = errors.Join(checkAnswer(raw.Bytes()), json.Unmarshal(raw.Bytes(), &answer))
		}
		if answer.Data.Lineage.Revision == last {
			return last, err
		}
		last = answer.Data.Lineage.Revision
	}
	return "", err
}
