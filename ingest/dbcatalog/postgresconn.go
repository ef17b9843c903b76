package dbcatalog

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
)

// A postgresConn runs queries whose arguments and results are texts, OIDs and booleans.
//
// It uses only the connection layer of pgx. The layer above, which converts all types of PostgreSQL, would add 1 MB of
// code to the binary. Those conversions are compiled all the same, since pgconn imports them for a constant.
type postgresConn struct{ *pgconn.PgConn }

// exec runs statements without arguments.
func (c postgresConn) exec(ctx context.Context, statements string) error {
	return c.Exec(ctx, statements).Close()
}

// each runs a query, and calls row after it has scanned each row into values. The statement has no name, since poolers
// do not keep named ones.
func (c postgresConn) each(ctx context.Context, query string, arguments, values []any, row func()) error {
	texts := make([][]byte, len(arguments))
	for i, argument := range arguments {
		text, err := postgresText(argument)
		if err != nil {
			return err
		}
		texts[i] = []byte(text)
	}

	// The result must be read to its end, also after an error, before the connection can be used again.
	result := c.ExecParams(ctx, query, texts, nil, nil, nil)
	var scanErr error
	for scanErr == nil && result.NextRow() {
		scanErr = scanPostgresRow(result.Values(), values)
		if scanErr == nil {
			row()
		}
	}
	if _, err := result.Close(); err != nil {
		return err
	}
	return scanErr
}

// column runs a query with one column of texts, and returns them.
func (c postgresConn) column(ctx context.Context, query string, arguments ...any) ([]string, error) {
	var texts []string
	var text string
	err := c.each(ctx, query, arguments, []any{&text}, func() { texts = append(texts, text) })
	return texts, err
}

// attempt calls try within a savepoint, so that the transaction goes on if the server refuses a statement.
func (c postgresConn) attempt(ctx context.Context, try func() error) error {
	if err := c.exec(ctx, "SAVEPOINT attempt"); err != nil {
		return err
	}
	if err := try(); err != nil {
		_ = c.exec(ctx, "ROLLBACK TO attempt; RELEASE attempt") // if this fails, so does the next statement
		return err
	}
	return c.exec(ctx, "RELEASE attempt")
}

// postgresText returns an argument in PostgreSQL's text format.
func postgresText(argument any) (string, error) {
	var elements []string
	switch v := argument.(type) {
	case string:
		return v, nil
	case []string:
		escape := strings.NewReplacer(`\`, `\\`, `"`, `\"`)
		for _, s := range v {
			elements = append(elements, `"`+escape.Replace(s)+`"`)
		}
	case []uint32:
		for _, oid := range v {
			elements = append(elements, strconv.FormatUint(uint64(oid), 10))
		}
	default:
		return "", fmt.Errorf("a %T cannot be the argument of a query", argument)
	}
	return "{" + strings.Join(elements, ",") + "}", nil
}

// scanPostgresRow stores a row in the text format in values, which point to strings, OIDs and booleans.
func scanPostgresRow(row [][]byte, values []any) error {
	if len(row) != len(values) {
		return fmt.Errorf("the server returned %d columns instead of %d", len(row), len(values))
	}
	for i, text := range row {
		var err error
		switch to := values[i].(type) {
		case *string:
			*to = string(text)
		case *bool:
			*to, err = strconv.ParseBool(string(text))
		case *uint32:
			var oid uint64
			oid, err = strconv.ParseUint(string(text), 10, 32)
			*to = uint32(oid)
		default:
			err = fmt.Errorf("it cannot be stored in a %T", to)
		}
		if text == nil {
			err = errors.New("it is NULL")
		}
		if err != nil {
			return fmt.Errorf("column %d of the server's answer: %w", i+1, err)
		}
	}
	return nil
}
