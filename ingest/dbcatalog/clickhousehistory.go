package dbcatalog

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"headwater/ingest/internal/httpsql"
	"headwater/ingest/querylog"
	"headwater/internal/problem"
)

const (
	// clickHouseLag is after how long a query that has ended is in the log of each replica. They write it every 7.5 s by default.
	clickHouseLag = time.Minute
	// clickHouseCut is the default of log_queries_cut_to_length. Older versions cut a statement there without a mark.
	clickHouseCut = 100_000
	// clickHouseLogs also has the tables to which the server renames its log when the structure changes, as in an upgrade.
	clickHouseLogs = "merge('system', '^query_log(_[0-9]+)?$')"
	// temporaryDatabase is among those of a query that uses a temporary table.
	temporaryDatabase = "_temporary_and_external_tables"
)

var (
	clickHouseCutMark = regexp.MustCompile(`\.\.\. \(truncated \d+ characters\)$`)
	// changesTemporary matches the statements that may make, alter or drop a temporary table. The log has it in the current database then.
	changesTemporary = regexp.MustCompile(`(?i)\b(?:temporary|alter|drop)\s+(?:table|view)\b`)
)

// clickHouseQueries selects a page of a log after a time of ending and an ID. Its conditions on the day and the second use the table's key.
const clickHouseQueries = `SELECT toUnixTimestamp64Micro(event_time_microseconds) AS ended, query_id,
	toUnixTimestamp64Micro(query_start_time_microseconds), user, current_database, concat(toString(address), ':', toString(port)),
	if(exception_code = 0, '', errorCodeToName(exception_code)), arrayStringConcat(databases, '\n'), query, toUInt8(interface)
FROM %[1]s
WHERE event_date >= toDate(toDateTime(%[2]d)) AND event_time >= toDateTime(%[2]d) AND (ended, query_id) > (%[3]d, %[4]s)
	AND type != 'QueryStart' AND is_initial_query AND http_user_agent != '` + httpsql.Agent + `'
ORDER BY ended, query_id LIMIT %[5]d`

// readClickHouseHistory reads system.query_log, on all replicas.
func readClickHouseHistory(ctx context.Context, u *url.URL, c *catalog, r *reading) error {
	s, err := openClickHouse(u, c)
	if err != nil {
		return err
	}
	defer s.Close()
	if err := s.checkOverflow(ctx); err != nil {
		return err
	}
	var table string
	if table, r.now, err = s.findLog(ctx, u.Query().Get("cluster")); err != nil {
		return err
	}
	log := engineLog{name: "query_log", lag: clickHouseLag, columns: 10, queryOf: s.queryOf, page: func(after time.Time, id string) string {
		return fmt.Sprintf(clickHouseQueries, table, after.Unix(), after.UnixMicro(), id, historyPage)
	}}
	since := r.cursors[log.name]
	if err := r.read(ctx, &s.engine, log); err != nil {
		return explainLogError(err)
	}
	if since.IsZero() {
		return nil
	}

	// A log that has rows, but none from before the last reading, has been renamed out of the user's sight, or emptied.
	const beginsLater = "SELECT 1 FROM %[1]s WHERE (SELECT count() FROM (SELECT 1 FROM %[1]s WHERE event_time <= toDateTime(%[2]d) LIMIT 1)) = 0 LIMIT 1"
	rows, err := s.rows(ctx, fmt.Sprintf(beginsLater, table, since.Add(clickHouseLag).Unix()), 1)
	if len(rows) == 0 {
		return err
	}
	return r.fault(problem.HistoryBeginsLate.New())
}

// findLog returns the table with the queries of all replicas, and the time of the server. Without the name of a cluster, it takes the
// largest that the server is a part of.
func (s *clickHouseServer) findLog(ctx context.Context, cluster string) (table string, now time.Time, err error) {
	if err := s.each(ctx, "SELECT toUnixTimestamp(now())", 1, func(row []string) {
		now = time.Unix(int64(numberOf(row[0])), 0)
	}); err != nil {
		return "", now, err
	}
	if cluster == "" {
		const largest = "SELECT cluster FROM system.clusters GROUP BY cluster HAVING max(is_local) = 1 AND uniqExact(host_name, port) > 1 " +
			"AND NOT startsWith(cluster, 'test_') ORDER BY uniqExact(host_name, port) DESC, cluster LIMIT 1"
		if err := s.each(ctx, largest, 1, func(row []string) { cluster = row[0] }); err != nil {
			return "", now, explainLogError(err)
		}
	}
	onReplicas := func(table string) string {
		if cluster == "" || cluster == "none" {
			return table
		}
		return "clusterAllReplicas(" + httpsql.QuoteEscaped(cluster) + ", " + table + ")"
	}

	// The user may lack the right to the function, or the columns of old logs may not fit.
	_, err = s.rows(ctx, fmt.Sprintf(clickHouseQueries, onReplicas(clickHouseLogs), now.Unix(), now.UnixMicro(), "''", 1), anyColumns)
	if httpsql.IsRefusal(err) {
		return onReplicas("system.query_log"), now, nil
	}
	return onReplicas(clickHouseLogs), now, err
}

// explainLogError adds what to do to an error of the server.
func explainLogError(err error) error {
	switch text := err.Error(); {
	case strings.Contains(text, "UNKNOWN_TABLE"):
		return errors.New("the server has no system.query_log: it needs <query_log> in its configuration, and log_queries = 1; history=0 reads none")
	case strings.Contains(text, "ACCESS_DENIED"):
		return fmt.Errorf("%w; cluster=none reads only the log of this node, and history=0 none", err)
	}
	return err
}

// queryOf returns the query in a row of clickHouseQueries, or nil if it uses only databases that are not read.
func (s *clickHouseServer) queryOf(row []string) *querylog.Query {
	isRead := func(database string) bool {
		return database == "" || database == temporaryDatabase || s.reads(database)
	}
	if !slices.ContainsFunc(strings.Split(row[7], "\n"), isRead) || strings.TrimSpace(row[8]) == "" {
		return nil
	}
	q := &querylog.Query{
		Namespace: s.namespace, Time: timeOf(row[2]), ID: row[1], User: row[3], Database: row[4], Session: row[5], Error: row[6], Statement: row[8],
	}
	if q.Error != "" {
		q.State = querylog.Failed
	}
	if whole := clickHouseCutMark.ReplaceAllString(q.Statement, ""); whole != q.Statement || len(whole) == clickHouseCut {
		q.Statement, q.Truncated = whole, "ClickHouse has cut it at log_queries_cut_to_length"
	}

	// The log has no sessions, and only temporary tables need them. That of the native protocol is its socket. One of HTTP may use
	// any socket of its client.
	const native = "1"
	switch {
	case !strings.Contains(row[7], temporaryDatabase) && !changesTemporary.MatchString(q.Statement):
		q.Scope = q.ID
	case row[9] == native:
		q.Scope = q.User + "@" + q.Session
	default:
		q.Scope = q.User + "@" + q.Session[:max(0, strings.LastIndexByte(q.Session, ':'))]
	}
	return q
}
