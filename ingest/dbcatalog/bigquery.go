package dbcatalog

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"headwater/ingest/internal/httpsql"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
	"headwater/ingest/querylog"
	"headwater/ingest/task"
	"headwater/internal/dbconn"
)

// A bigQueryProject reads the data sets of one.
type bigQueryProject struct {
	*cloud
	client *httpsql.BigQuery
	id     string
	// locations has that of each data set that is to be read.
	locations map[string]string
	// external has the data sets of other systems.
	external []string
}

// tebibytePrice is what a query on demand costs in the USA for a TiB, in dollars.
const tebibytePrice = 6.25

// openBigQuery returns the project of a URL with its data sets. The caller must close it.
func openBigQuery(ctx context.Context, u *url.URL, c *catalog) (*bigQueryProject, error) {
	project, server, err := openCloud(u, c, "bigquery.googleapis.com", tebibytePrice, "billing")
	if err != nil {
		return nil, err
	}
	if secret := strings.TrimSpace(server.Secret); secret == "" || secret[0] == '{' { // anything else is an access token
		if server.Tokens, err = httpsql.GoogleTokens(ctx, secret); err != nil {
			return nil, err
		}
	}
	server.User, c.namespace = "", cmp.Or(c.namespace, "bigquery")
	s := &bigQueryProject{cloud: project, client: httpsql.NewBigQuery(server, cmp.Or(project.options.Get("billing"), u.Host)), id: u.Host}
	s.Client, s.only = s.client, append([]string{s.id}, s.only...)
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	s.locations, s.external, err = s.client.Datasets(ctx, s.id)
	maps.DeleteFunc(s.locations, func(name, _ string) bool { return !s.readsSchema(s.id, name) })
	if err == nil && len(s.locations) == 0 && len(c.patterns) == 0 {
		err = errors.New("there is no such data set, or the user may not see it")
	}
	if err != nil {
		s.Close()
	}
	return s, dbconn.Unreachable(err)
}

// readBigQuery reads a project, with three queries for each data set.
func readBigQuery(ctx context.Context, u *url.URL, c *catalog) error {
	s, err := openBigQuery(ctx, u, c)
	if err != nil {
		return err
	}
	defer s.Close()
	for _, dataset := range s.external {
		if s.readsSchema(s.id, dataset) {
			s.noteSkipped(s.id + "." + dataset)
		}
	}
	return s.readSchemas(s.id, slices.Collect(maps.Keys(s.locations)), func(dataset string) error { return s.readDataset(ctx, dataset) })
}

// These select the tables, the columns and the routines of the INFORMATION_SCHEMA that is their verb.
const (
	bigQueryTables = `SELECT t.table_name, t.table_type, IF(t.table_type LIKE '%%VIEW', t.ddl, NULL), d.option_value, l.option_value FROM %[1]s.TABLES AS t
LEFT JOIN %[1]s.TABLE_OPTIONS AS d ON d.table_name = t.table_name AND d.option_name = 'description'
LEFT JOIN %[1]s.TABLE_OPTIONS AS l ON l.table_name = t.table_name AND l.option_name = 'labels' ORDER BY t.table_name DESC`

	bigQueryColumns = `SELECT c.table_name, c.column_name, c.data_type, p.description FROM %[1]s.COLUMNS AS c
LEFT JOIN %[1]s.COLUMN_FIELD_PATHS AS p ON p.table_name = c.table_name AND p.field_path = c.column_name
WHERE c.is_hidden = 'NO' ORDER BY c.table_name, c.ordinal_position`

	bigQueryRoutines = `SELECT routine_name, routine_type, external_language, ddl FROM %[1]s.ROUTINES`
)

// bigQueryLabel matches one in the value of the option labels.
var bigQueryLabel = regexp.MustCompile(`STRUCT\("([^"]*)", "([^"]*)"\)`)

func (s *bigQueryProject) readDataset(ctx context.Context, dataset string) error {
	s.client.Location = s.locations[dataset]
	views, schema := inBackquotes(s.id, dataset)+".INFORMATION_SCHEMA", s.id+"."+dataset

	// Tables with a day in their names are one, of which the newest comes first.
	tables, queries, seen := map[string]*metadata.DataStore{}, map[string]string{}, map[string]bool{}
	if err := s.each(ctx, fmt.Sprintf(bigQueryTables, views), 5, func(row []string) {
		name := naming.Shards(schema + "." + row[0])
		if seen[name] {
			return
		}
		description, err := strconv.Unquote(row[3])
		if err != nil {
			description = strings.Trim(row[3], `"`)
		}
		t := s.addTable(name, cmp.Or(map[string]string{"VIEW": viewKind, "MATERIALIZED VIEW": materializedViewKind}[row[1]], tableKind), description, "")
		t.Tags = map[string]string{}
		for _, label := range bigQueryLabel.FindAllStringSubmatch(row[4], -1) {
			t.Tags[label[1]] = label[2]
		}
		tables[row[0]], queries[row[0]], seen[name] = t, queryIn(row[2]), true
	}); err != nil {
		return err
	}
	if err := s.each(ctx, fmt.Sprintf(bigQueryColumns, views), 4, func(row []string) {
		if t := tables[row[0]]; t != nil {
			t.Columns = append(t.Columns, metadata.Column{Name: row[1], Type: row[2], Description: row[3]})
		}
	}); err != nil {
		return err
	}
	for name, t := range tables {
		if t.Kind != tableKind {
			s.addViewOf(t, []string{s.id, dataset, name}, queries[name], "bigquery", schema, inBackquotes)
		}
	}
	err := s.each(ctx, fmt.Sprintf(bigQueryRoutines, views), 4, func(row []string) {
		kind := map[bool]string{true: "procedure", false: "function"}[row[1] == "PROCEDURE"]
		t := task.Task{ID: schema + "." + row[0] + " (" + kind + ")", Type: kind}
		if row[2] == "" {
			t.SQL, t.Dialect = row[3], "bigquery"
			s.addTask(t, schema)
		} else if kind == "procedure" { // a function in another language can't read tables
			s.addForeignRoutine(t, row[2], row[3], schema)
		}
	})
	s.noteFailure(schema, "routines", err)
	return nil
}

// bigQueryJobs selects a page of the jobs of a region. Its verbs are a time in microseconds, an ID, a limit, the view,
// and perhaps stillRunning. The view is partitioned by the time of creation, and a job ends within three days, of which
// it may wait for two. A continuous query counts when it starts, and being stopped is no failure of it. The statements
// of a script are child jobs, so it is left out itself.
const bigQueryJobs = `SELECT ended, job_id, UNIX_MICROS(start_time), user_email, COALESCE(session_info.session_id, parent_job_id, job_id),
	IF(continuous IS TRUE AND (error_result.reason = 'stopped' OR continuous_query_info.output_watermark IS NOT NULL), NULL, error_result.reason),
	total_bytes_billed, CONCAT(destination_table.project_id, '.', destination_table.dataset_id, '.', destination_table.table_id), query,
	(SELECT STRING_AGG(CONCAT(t.project_id, '.', t.dataset_id, '.', t.table_id), ',') FROM UNNEST(referenced_tables) AS t), query_dialect
FROM (SELECT *, UNIX_MICROS(IF(continuous IS TRUE, start_time, end_time)) AS ended FROM %[4]s
	WHERE creation_time >= TIMESTAMP_SUB(TIMESTAMP_MICROS(%[1]d), INTERVAL 3 DAY)%[5]s)
WHERE (ended > %[1]d OR ended = %[1]d AND job_id > %[2]s%[5]s)
	AND job_type = 'QUERY' AND (state = 'DONE' OR continuous IS TRUE) AND IFNULL(statement_type, '') != 'SCRIPT'
	AND NOT EXISTS (SELECT 1 FROM UNNEST(labels) AS l WHERE l.key = 'tool' AND l.value = '` + httpsql.Agent + `')
ORDER BY ended, job_id LIMIT %[3]d`

// stillRunning adds the continuous queries of any age. It scans the whole view, so only the very first page has it.
const stillRunning = " OR continuous IS TRUE AND state = 'RUNNING'"

// bigQueryLag allows for a view that is documented as near real time.
const bigQueryLag = 10 * time.Minute

// readBigQueryHistory reads the jobs of the project, in each location that has one of its data sets.
func readBigQueryHistory(ctx context.Context, u *url.URL, c *catalog, r *reading) error {
	s, err := openBigQuery(ctx, u, c)
	if err != nil {
		return err
	}
	defer s.Close()
	for _, location := range slices.Compact(slices.Sorted(maps.Values(s.locations))) {
		s.client.Location = location
		view := inBackquotes(s.id, "region-"+strings.ToLower(location)) + ".INFORMATION_SCHEMA.JOBS"
		name := "JOBS in " + location
		log := engineLog{name: name, lag: bigQueryLag, columns: 11, queryOf: s.queryOf}
		log.page = bigQueryPages(view, r.cursors[name].IsZero())
		if err := r.readBeside(ctx, &s.engine, log, "the user needs bigquery.jobs.listAll, and history=0 reads no queries"); err != nil {
			return err
		}
		if err := s.readTransfers(ctx, r, view); err != nil {
			return err
		}
	}
	return nil
}

// bigQueryPages returns the engineLog.page for a view of jobs. isFirst is set if it has never been read.
func bigQueryPages(view string, isFirst bool) func(after time.Time, id string) string {
	return func(after time.Time, id string) string {
		var older string
		if isFirst {
			older, isFirst = stillRunning, false
		}
		return fmt.Sprintf(bigQueryJobs, after.UnixMicro(), id, historyPage, view, older)
	}
}

// queryOf returns the query in a row of bigQueryJobs.
func (s *bigQueryProject) queryOf(row []string) *querylog.Query {
	const tebibyte = 1 << 40
	q := &querylog.Query{
		Namespace: s.namespace, ID: row[1], Time: timeOf(cmp.Or(row[2], row[0])), User: row[3], Database: s.id, Session: row[4], Error: row[5],
		Cost: s.price * numberOf(row[6]) / tebibyte, Destination: row[7], Statement: row[8],
		Tables: strings.FieldsFunc(row[9], func(r rune) bool { return r == ',' }), LegacySQL: strings.HasSuffix(row[10], "LEGACY_SQL"),
	}
	if q.Error != "" {
		q.State = querylog.Failed
	}
	if strings.TrimSpace(q.Statement) == "" {
		return nil
	}
	return q
}
