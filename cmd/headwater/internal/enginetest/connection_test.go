//go:build unix

package enginetest

import (
	"database/sql"
	"strings"
	"testing"
)

// A connection is a session of an engine.
type connection interface {
	// query runs any statement, and returns its rows. NULL is the empty string.
	query(text string, args ...any) ([][]string, error)
	close()
}

func (e *engine) connect() connection {
	if e.open != nil {
		return e.open()
	}
	e.db.SetMaxIdleConns(0)
	conn, err := e.db.Conn(e.t.Context())
	check(e.t, err)
	return driverConnection{e.t, conn}
}

type driverConnection struct {
	t    *testing.T
	conn *sql.Conn
}

func (c driverConnection) close() { check(c.t, c.conn.Close()) }

func (c driverConnection) query(text string, args ...any) (all [][]string, err error) {
	// PostgreSQL logs a statement in the usual form only if it is not prepared.
	if !strings.HasPrefix(text, "SELECT") || strings.Contains(text, " INTO ") || strings.Contains(text, "set_config") {
		_, err := c.conn.ExecContext(c.t.Context(), text)
		return nil, err
	}
	rows, err := c.conn.QueryContext(c.t.Context(), text, args...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	names, err := rows.Columns()
	check(c.t, err)
	for rows.Next() {
		values, targets := make([]sql.NullString, len(names)), make([]any, len(names))
		for i := range values {
			targets[i] = &values[i]
		}
		check(c.t, rows.Scan(targets...))
		var row []string
		for _, v := range values {
			row = append(row, v.String)
		}
		all = append(all, row)
	}
	return all, rows.Err()
}
