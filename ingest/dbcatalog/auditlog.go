package dbcatalog

import (
	"context"
	"database/sql"
	"fmt"
	"strconv"

	"github.com/go-sql-driver/mysql"

	"headwater/ingest/naming"
	"headwater/ingest/querylog"
	"headwater/ingest/redact"
	"headwater/internal/dbconn"
)

// auditPage is how many rows of the audit log are asked for at a time.
const auditPage = 50_000

// Doris writes a row when its query has ended, in batches of a minute, but with the time at which the query began. So rows are read
// again if they have ended less than auditDelay seconds before the newest, unless they began more than longestQuery before it.
const (
	auditDelay   = 10 * 60
	longestQuery = 24 * 60 * 60
)

// auditQuery has all columns, which differ between versions. The first is the time without the server's zone.
const auditQuery = "SELECT UNIX_TIMESTAMP(a.time) AS time, a.* FROM __internal_schema.audit_log a " +
	"WHERE a.time >= FROM_UNIXTIME(?) AND UNIX_TIMESTAMP(a.time) + a.query_time / 1000 >= ? ORDER BY a.time, a.query_id LIMIT ? OFFSET ?"

// ReadAuditLog calls emit with the rows of Doris' audit log that may have been written since the time newest, in seconds since 1970.
// It returns the time of the newest row. Some rows come again in the next call. namespace may be empty, as in Options.
func ReadAuditLog(ctx context.Context, url, namespace string, newest int64, emit func(querylog.Record) error) (int64, error) {
	u, err := parseURL(url)
	if err != nil {
		return 0, err
	}
	address := dbconn.HostAndPort(u, "9030")
	c := &catalog{}
	c.namespace, _ = naming.Namespace(redact.Address(namespace))
	c.setServer("mysql", address)
	config, err := dbconn.MySQLConfig(u, address)
	if err != nil {
		return 0, err
	}
	config.Timeout = connectTimeout
	connector, err := mysql.NewConnector(config)
	if err != nil {
		return 0, err
	}
	r := auditReader{db: sql.OpenDB(connector), namespace: c.namespace, ended: newest - auditDelay, newest: newest}
	defer r.db.Close()
	for r.from = max(0, newest-longestQuery); ; {
		rows, err := r.readPage(ctx)
		if err != nil {
			return 0, fmt.Errorf("%s://%s: read the audit log: %w", u.Scheme, u.Host, dbconn.MySQLError(err))
		}
		for _, record := range r.records {
			if err := emit(record); err != nil {
				return 0, err
			}
		}
		if rows < auditPage {
			return r.newest, nil
		}
	}
}

// An auditReader reads the pages of an audit log.
type auditReader struct {
	db        *sql.DB
	namespace string
	// The next page has the rows from the second from on, but for the first skip, that have not ended before the second ended.
	from, skip, ended int64
	newest            int64
	// records are those of the last page. They are passed on when the query has ended, which the server does not wait for long.
	records []querylog.Record
}

// readPage reads a page, and returns how many rows it had.
func (r *auditReader) readPage(ctx context.Context) (count int, err error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	rows, err := r.db.QueryContext(ctx, auditQuery, r.from, r.ended, auditPage, r.skip)
	if err != nil {
		return 0, err
	}
	defer rows.Close()
	names, err := rows.Columns()
	if err != nil {
		return 0, err
	}
	r.records = r.records[:0]
	table, err := querylog.NewTable(querylog.Options{Format: "doris", Namespace: r.namespace}, names, func(record querylog.Record) error {
		r.records = append(r.records, record)
		return nil
	})
	if err != nil {
		return 0, err
	}
	cells, pointers, values := make([]sql.NullString, len(names)), make([]any, len(names)), make([]string, len(names))
	for i := range cells {
		pointers[i] = &cells[i]
	}
	for ; rows.Next(); count++ {
		if err := rows.Scan(pointers...); err != nil {
			return count, err
		}
		for i := range cells {
			values[i] = cells[i].String
		}
		seconds, _ := strconv.ParseFloat(values[0], 64) // the table reports an invalid one
		if r.skip++; int64(seconds) > r.from {
			r.from, r.skip, r.newest = int64(seconds), 1, max(r.newest, int64(seconds))
		}
		if err := table.Row(values); err != nil {
			return count, err
		}
	}
	return count, rows.Err()
}
