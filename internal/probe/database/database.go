// Package database reads the rows of a test database, in PostgreSQL, MySQL or MariaDB.
//
// It sends only SELECT and SET, in read-only transactions. Each read has a limit on its rows, on the length of a value
// and on its time. No error quotes the password or a value.
package database

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"headwater/internal/dbconn"
)

// MaxValue is the number of characters of a value that are read.
const MaxValue = 16_000

// statementTimeout is the time limit of reading one table.
const statementTimeout = 2 * time.Minute

// A DB is a connection to one database.
type DB struct {
	// Name is that of the database, and Address that with its server, without a user.
	Name, Address string
	Tables        []*Table

	db      *sql.DB
	dialect *dialect
}

// A Table is a table or a view.
type Table struct {
	// Name is the full name, such as shop.public.orders.
	Name    string
	Columns []Column

	db     *DB
	schema string
	table  string
	// lacksXmin is set if PostgreSQL does not tell the user which transaction has written a row.
	lacksXmin bool
}

// A Column is one of a table.
type Column struct {
	Name, Type string
	// IsReadable is set if the user may select it, and it is not binary.
	IsReadable bool

	isKey bool
}

// A dialect has what differs between the engines.
type dialect struct {
	connect func(*url.URL) (db *sql.DB, name string, err error)
	explain func(error) error
	// reason explains the failure of a query for rows, without the server's message, or returns "" for other errors.
	reason func(error) string
	// catalog selects schema, table, column, type, whether it is readable, whether it is a key, and lacksXmin.
	catalog string
	// settings begin each transaction.
	settings []string
	quote    string
	// text returns the expression for a quoted column as text, and newest the order of a table's rows or "".
	text   func(quoted, typ string) string
	newest func(*Table) string
}

var dialects = map[string]*dialect{"postgres": postgres, "postgresql": postgres, "mysql": mysql, "mariadb": mysql}

// Open connects to the database at a URL, and lists its tables.
func Open(ctx context.Context, address string) (*DB, error) {
	u, err := url.Parse(strings.TrimPrefix(address, "jdbc:"))
	if err != nil || strings.Contains(u.EscapedPath()+u.RawQuery, "@") || strings.Contains(address, "#") {
		return nil, errors.New("the URL of the database is not valid: it must be like postgres://user:password@host/" +
			"database, with @ / ? # % in a password written as %40 %2F %3F %23 %25")
	}
	d := &DB{dialect: dialects[u.Scheme]}
	if d.dialect == nil {
		return nil, errors.New("the URL of the database must begin with postgres://, mysql:// or mariadb://")
	}
	d.Address = u.Scheme + "://" + u.Host + u.Path
	d.db, d.Name, err = d.dialect.connect(u)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", d.Address, err)
	}
	d.db.SetMaxOpenConns(1)
	if err := d.listTables(ctx); err != nil {
		d.Close()
		return nil, fmt.Errorf("%s: %w", d.Address, err)
	}
	return d, nil
}

// Close closes the connection.
func (d *DB) Close() { _ = d.db.Close() } // nothing has been written

func (d *DB) listTables(ctx context.Context) error {
	if d.Name == "" {
		return errors.New("the URL must end with the name of the database")
	}
	connecting, cancel := context.WithTimeout(ctx, dbconn.ConnectTimeout)
	defer cancel()
	if err := d.db.PingContext(connecting); err != nil {
		return d.dialect.explain(err)
	}
	return d.dialect.explain(d.query(ctx, d.dialect.catalog, func(row []sql.RawBytes) {
		schema, table := string(row[0]), string(row[1])
		last := len(d.Tables) - 1
		if last < 0 || d.Tables[last].schema != schema || d.Tables[last].table != table {
			t := &Table{Name: d.Name + "." + table, db: d, schema: schema, table: table}
			t.lacksXmin = string(row[6]) == "1"
			if d.dialect == postgres {
				t.Name = d.Name + "." + schema + "." + table
			}
			d.Tables, last = append(d.Tables, t), last+1
		}
		d.Tables[last].Columns = append(d.Tables[last].Columns, Column{
			Name: string(row[2]), Type: string(row[3]), IsReadable: string(row[4]) == "1", isKey: string(row[5]) == "1",
		})
	}))
}

// query runs a statement in a read-only transaction. A row is only valid until each returns.
func (d *DB) query(ctx context.Context, statement string, each func(row []sql.RawBytes)) error {
	ctx, cancel := context.WithTimeout(ctx, statementTimeout)
	defer cancel()
	tx, err := d.db.BeginTx(ctx, &sql.TxOptions{ReadOnly: true})
	if err != nil {
		return err
	}
	defer func() { _ = tx.Rollback() }()
	for _, setting := range d.dialect.settings {
		if _, err := tx.ExecContext(ctx, setting); err != nil {
			return err
		}
	}
	rows, err := tx.QueryContext(ctx, statement)
	if err != nil {
		return err
	}
	defer func() { _ = rows.Close() }()
	names, err := rows.Columns()
	row, targets := make([]sql.RawBytes, len(names)), make([]any, len(names))
	for i := range row {
		targets[i] = &row[i]
	}
	for err == nil && rows.Next() {
		if err = rows.Scan(targets...); err == nil {
			each(row)
		}
	}
	return errors.Join(err, rows.Err())
}

// Column returns the column with a name in any case, or nil.
func (t *Table) Column(name string) *Column {
	at := slices.IndexFunc(t.Columns, func(c Column) bool { return c.Name == name })
	if at < 0 {
		at = slices.IndexFunc(t.Columns, func(c Column) bool { return strings.EqualFold(c.Name, name) })
	}
	if at < 0 {
		return nil
	}
	return &t.Columns[at]
}

// A Refusal is the error for a table that the server does not return. Other tables can still be read.
type Refusal struct{ Reason string }

func (r *Refusal) Error() string { return r.Reason }

// Read calls each with the values of some readable columns in up to limit rows. NULL is empty. If newest is set, it
// begins with the rows that were written last, as far as the table shows that.
func (t *Table) Read(ctx context.Context, columns []*Column, limit int, newest bool, each func([]string)) error {
	d := t.db.dialect
	var list []string
	for _, c := range columns {
		list = append(list, d.text(d.quoted(c.Name), c.Type))
	}
	statement := fmt.Sprintf("SELECT %s FROM %s.%s", strings.Join(list, ", "), d.quoted(t.schema), d.quoted(t.table))
	if order := d.newest(t); newest && order != "" {
		statement += " ORDER BY " + order
	}
	values := make([]string, len(columns))
	err := t.db.query(ctx, fmt.Sprintf("%s LIMIT %d", statement, limit), func(row []sql.RawBytes) {
		for i, v := range row {
			values[i] = string(v)
		}
		each(values)
	})
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case errors.Is(err, context.DeadlineExceeded):
		return &Refusal{tooSlow}
	case d.reason(err) != "":
		return &Refusal{d.reason(err)}
	}
	return fmt.Errorf("read %s: the connection to %s was lost", t.Name, t.db.Address)
}

// The reasons of refusals.
const (
	tooSlow    = "reading it takes too long, or another session has locked it"
	notAllowed = "the user may not read all its rows"
)

func (d *dialect) quoted(name string) string {
	return d.quote + strings.ReplaceAll(name, d.quote, d.quote+d.quote) + d.quote
}
