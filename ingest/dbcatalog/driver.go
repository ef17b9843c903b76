package dbcatalog

import (
	"context"
	"database/sql"
	"errors"
	"strings"

	"headwater/ingest/internal/httpsql"
	"headwater/internal/dbconn"
)

// A driverClient runs the statements of an engine with a driver of database/sql.
type driverClient struct {
	db     *sql.DB
	secret string
	// refusal returns the message of an error that the server has sent, or false for another one.
	refusal func(error) (string, bool)
}

// connect returns an engine once the server has accepted the user. The caller must close it in any case.
func (c driverClient) connect(ctx context.Context) (engine, error) {
	c.db.SetMaxOpenConns(1)
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	return engine{Client: c}, c.explain(c.db.PingContext(ctx))
}

func (c driverClient) Close() { _ = c.db.Close() } // nothing has been written

func (c driverClient) Query(ctx context.Context, statement string, each func([]string) error) error {
	rows, err := c.db.QueryContext(ctx, statement)
	if err != nil {
		return c.explain(err)
	}
	defer func() { _ = rows.Close() }()
	names, err := rows.Columns()
	values, targets, row := make([]sql.NullString, len(names)), make([]any, len(names)), make([]string, len(names))
	for i := range values {
		targets[i] = &values[i]
	}
	for err == nil && rows.Next() {
		if err = rows.Scan(targets...); err == nil {
			for i, v := range values {
				row[i] = v.String
			}
			err = each(row)
		}
	}
	return c.explain(errors.Join(err, rows.Err()))
}

// explain returns an error without the secret.
func (c driverClient) explain(err error) error {
	if err == nil {
		return nil
	}
	message, refused := c.refusal(err)
	if !refused {
		message = dbconn.Unreachable(err).Error()
	}
	if message = strings.TrimSpace(message); c.secret != "" {
		message = strings.ReplaceAll(message, c.secret, "…")
	}
	if refused {
		return &httpsql.Refusal{Message: message}
	}
	return errors.New(message)
}
