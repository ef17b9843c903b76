package dbcatalog

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"headwater/ingest/internal/httpsql"
	"headwater/ingest/querylog"
	"headwater/internal/problem"
)

// databricksQueries and databricksLineage select a page of their tables. Their verbs are a time in microseconds, an ID, a limit and a condition.
// A row of the second has all that a statement, or a run of something else, has written to one table or path.
const (
	databricksQueries = `SELECT unix_micros(end_time) AS ended, statement_id, unix_micros(start_time), executed_by, session_id, execution_status,
	execution_duration_ms, current_catalog(), current_schema(), statement_text, statement_type
FROM system.query.history
WHERE end_time >= timestamp_micros(%[1]d) AND (unix_micros(end_time) > %[1]d OR statement_id > %[2]s) AND compute.type = 'WAREHOUSE'
	AND NOT startswith(coalesce(statement_text, ''), '` + httpsql.Mark + `')
ORDER BY ended, statement_id LIMIT %[3]d`

	databricksLineage = `SELECT * FROM (
	SELECT unix_micros(max(event_time)) AS ended, concat_ws(' ', target_name, statement_id, entity_id, entity_run_id) AS id,
		statement_id, entity_run_id, concat_ws(' ', lower(entity_type), entity_id) AS job, target_name,
		to_json(array_sort(collect_set(array(target_column_name, source_name, source_column_name)))) AS flows
	FROM (SELECT *, coalesce(source_table_full_name, source_path) AS source_name, coalesce(target_table_full_name, target_path) AS target_name
		FROM system.access.column_lineage)
	WHERE event_date >= date_sub(to_date(timestamp_micros(%[1]d)), 2) AND target_name IS NOT NULL AND source_name IS NOT NULL
		AND %[4]s
	GROUP BY target_name, statement_id, entity_type, entity_id, entity_run_id)
WHERE ended > %[1]d OR ended = %[1]d AND id > %[2]s ORDER BY ended, id LIMIT %[3]d`
)

// databricksLag allows for late rows. Queries are typically there within an hour, but not with customer-managed keys or from a new
// workspace. Of lineage it is only said that it arrives throughout the day.
const databricksLag = 24 * time.Hour

// databricksWrites are the types of the statements whose hidden texts leave a gap in the lineage.
var databricksWrites = []string{"INSERT", "MERGE", "UPDATE", "COPY", "CREATE", "REPLACE"}

const hiddenTextsAdvice = "the user must be in the group databricks_pii_access, " +
	"with customer-managed keys the catalog system needs a key, and history=0 reads no queries"

// readDatabricksHistory reads the statements of SQL warehouses, and then Unity Catalog's lineage of these and of all else.
func readDatabricksHistory(ctx context.Context, u *url.URL, c *catalog, r *reading) error {
	s, err := openDatabricks(ctx, u, c)
	if err != nil {
		return err
	}
	defer s.Close()
	var readable, redacted, lacksWrites bool
	err = r.read(ctx, &s.engine, engineLog{name: "system.query.history", lag: databricksLag, mayStall: true, columns: 11,
		page: func(after time.Time, id string) string {
			return fmt.Sprintf(databricksQueries, after.UnixMicro(), id, historyPage)
		},
		queryOf: func(row []string) *querylog.Query {
			if text := strings.TrimSpace(row[9]); text == "" || strings.EqualFold(text, "<redacted>") {
				redacted = true
				lacksWrites = lacksWrites || row[5] == "FINISHED" && slices.Contains(databricksWrites, row[10])
				return nil
			}
			readable = true
			return s.queryOf(row)
		}})
	switch {
	case httpsql.IsRefusal(err):
		return fmt.Errorf("%w; the user needs SELECT on system.query.history, and history=0 reads no queries", err)
	case err == nil && redacted && !readable:
		return errors.New("their texts are hidden: " + hiddenTextsAdvice)
	case err == nil && lacksWrites:
		err = r.fault(problem.HistoryTextsHidden.New(hiddenTextsAdvice))
	}
	if err != nil || !s.wants(lineageOption) {
		return err
	}

	// The tables behind a view are left out, if the table has the column that tells them.
	condition := "direct_access IS NOT FALSE"
	if _, err := s.rows(ctx, "SELECT direct_access FROM system.access.column_lineage LIMIT 0", 1); httpsql.IsRefusal(err) {
		condition = "TRUE"
	}
	return r.readBeside(ctx, &s.engine, engineLog{name: "system.access.column_lineage", lag: databricksLag, mayStall: true, columns: 7, queryOf: s.lineageOf,
		page: func(after time.Time, id string) string {
			return fmt.Sprintf(databricksLineage, after.UnixMicro(), id, historyPage, condition)
		}},
		"lineage=false does without it")
}

// queryOf returns the query in a row of databricksQueries. The log lacks the catalog and the schema with which a session has begun.
func (s databricksWorkspace) queryOf(row []string) *querylog.Query {
	q := &querylog.Query{
		Namespace: s.namespace, ID: row[1], Time: timeOf(row[2]), User: row[3], Session: row[4], Database: row[7], Schema: row[8], Statement: row[9],
		Cost: s.price * numberOf(row[6]) / float64(time.Hour.Milliseconds()), AssumedDatabase: true, AssumedSchema: true,
	}
	if len(s.only) > 0 {
		q.Database = strings.ToLower(s.only[0])
	}
	if len(s.only) > 1 {
		q.Schema = strings.ToLower(s.only[1])
	}
	if row[5] != "FINISHED" {
		q.State, q.Error = querylog.Failed, row[5]
	}
	return q
}

// lineageOf returns the flows in a row of databricksLineage.
func (s databricksWorkspace) lineageOf(row []string) *querylog.Query {
	var flows [][3]string
	if json.Unmarshal([]byte(row[6]), &flows) != nil || len(flows) == 0 {
		return nil
	}
	q := &querylog.Query{Namespace: s.namespace, Time: timeOf(row[0]), ID: cmp.Or(row[2], row[3]), Job: cmp.Or(row[4], "a client")}
	for _, f := range flows {
		if to := (querylog.Column{Table: row[5], Column: f[0]}); len(q.Flows) == 0 || q.Flows[len(q.Flows)-1].To != to {
			q.Flows = append(q.Flows, querylog.Flow{To: to})
		}
		last := &q.Flows[len(q.Flows)-1]
		last.From = append(last.From, querylog.Column{Table: f[1], Column: f[2]})
	}
	if row[2] != "" { // its statement is a job already
		q.Job = ""
	}
	return q
}
