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
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// The shape of the catalog. Every tenth table is a view of the one before.
const tablesInSchema, columnsInTable = 500, 12

var schemaName = regexp.MustCompile(`\bS\d+\b`)

// catalog measures `headwater scan` of a simulated Snowflake account that answers at once, and a second scan of it.
// The account has as many tables as -tasks says, rounded down to whole schemas.
func (r *suite) catalog(ctx context.Context) error {
	data, schemas := r.path("catalog"), r.Tasks/tablesInSchema
	var statements atomic.Int64
	var responses sync.Map
	account := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		var body struct{ Statement string }
		_ = json.NewDecoder(request.Body).Decode(&body) // another request gets no rows
		statements.Add(1)
		// All schemas are alike. Encoding each response only once keeps the simulation out of the measured time.
		kind := schemaName.ReplaceAllString(body.Statement, "")
		response, ok := responses.Load(kind)
		if !ok {
			rows, columns := catalogRows(kind, schemas), []map[string]string{{"name": "name"}, {"name": "text"}}
			response, _ = json.Marshal(map[string]any{"statementHandle": "h", "data": rows,
				"resultSetMetaData": map[string]any{"numRows": len(rows), "rowType": columns}})
			responses.Store(kind, response)
		}
		_, _ = w.Write(response.([]byte)) // the scan reports a failure
	}))
	defer account.Close()

	err := r.withProcess(ctx, []string{"--data", data}, func(p *process) error {
		first, err := r.scanCatalog(ctx, "first scan", p, account.URL, schemas)
		if err != nil {
			return err
		}
		second, err := r.scanCatalog(ctx, "unchanged scan", p, account.URL, schemas)
		if err != nil {
			return err
		}
		ofScan, ofServer := max(first.peak, second.peak), peakOf(p.cmd.Process)
		r.check(max(ofScan, ofServer) <= 1024, "1 GiB",
			"%d tables with %d columns each, by %d statements: %.0f s; %.0f MiB at the scan, %.0f MiB at the server",
			schemas*tablesInSchema, columnsInTable, statements.Load()/2, first.seconds, ofScan, ofServer)
		r.check(first.revision == second.revision, "no change", "a second scan: %.1f s; the graph goes from %s to %s",
			second.seconds, first.revision, second.revision)
		heap, err := r.liveHeap(ctx, "catalog", p)
		r.report("the server's live heap afterwards: %.0f MiB", heap)
		return err
	})
	return errors.Join(err, os.RemoveAll(data))
}

// A catalogScan has the duration and the peak memory of the scan command, and the graph's revision after it.
type catalogScan struct {
	seconds, peak float64
	revision      string
}

// scanCatalog scans an account and waits until the server has settled. It reports the usage and the answers.
func (r *suite) scanCatalog(ctx context.Context, label string, p *process, account string, schemas int) (
	s catalogScan, err error) {
	tables, from := schemas*tablesInSchema, "snowflake://:token@acme-prod?history=0&endpoint="+account
	scan := exec.CommandContext(ctx, p.cmd.Path, "scan", "--server", p.url, from)
	var out bytes.Buffer
	scan.Stdout, scan.Stderr = &out, &out
	used, err := r.usageOf(ctx, label, func() (err error) {
		began := time.Now()
		s.peak, err = runWatched(scan)
		s.seconds = time.Since(began).Seconds()
		if err != nil || !strings.Contains(out.String(), fmt.Sprint(tables*11/10, " tasks and data stores stored")) {
			return fmt.Errorf("the scan is incomplete: %w", errors.Join(err, errors.New(out.String())))
		}
		_, err = settle(ctx, p)
		return err
	}, p)
	if err != nil {
		return s, err
	}
	r.reportUsage(label+", a table at the server", used, tables)
	r.report("%s: CPU %.1f s at the scan, %.1f s at the server; the server's peak so far is %.0f MiB", label,
		(scan.ProcessState.UserTime() + scan.ProcessState.SystemTime()).Seconds(), used.processor.Seconds(),
		peakOf(p.cmd.Process))

	// The digest covers one view of each schema, with the table that it reads.
	var answers []any
	for i := range schemas {
		var a struct {
			Lineage map[string]any
		}
		view := fmt.Sprintf("DW.S%d.T%d", i, (10*i+9)%tablesInSchema)
		if err := p.ask(ctx, catalogQuery, tableVariables("snowflake://acme-prod", view), &a); err != nil {
			return s, err
		}
		s.revision = fmt.Sprint(a.Lineage["revision"])
		delete(a.Lineage, "revision")
		answers = append(answers, a.Lineage)
	}
	r.reportAnswers(label, answers)
	return s, nil
}

const catalogQuery = `query($of: NodeRef!) { lineage(of: $of, direction: UPSTREAM, granularity: COLUMN) {
	revision complete edges { from to }
	nodes { node { id name ... on Column { path type ordinal dataStore { kind description owners deletedAt } } } }
} }`

// catalogRows returns those for a statement of the scan.
func catalogRows(statement string, schemas int) (rows [][]string) {
	switch {
	case strings.HasPrefix(statement, "SHOW DATABASES"):
		return [][]string{{"DW", ""}}
	case strings.Contains(statement, ".schemata"):
		for i := range schemas {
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
