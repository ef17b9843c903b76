// Package dbcatalog reads the catalog of a database: its tables become descriptions of data stores, and its views, routines and
// triggers become tasks. It reads no rows of any table, and writes nothing. docs/reference/database-scans.md is the manual.
package dbcatalog

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"path"
	"slices"
	"strings"
	"time"

	"headwater/ingest"
	"headwater/ingest/internal/address"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
	"headwater/internal/dbconn"
	"headwater/internal/problem"
)

// The time limits of connecting, of one request, and of a scan.
const (
	connectTimeout = dbconn.ConnectTimeout
	requestTimeout = 2 * time.Minute
	scanTimeout    = 30 * time.Minute
)

// Options control a scan.
type Options struct {
	// Namespace replaces the one that follows from the URL, for a database that is reached through a tunnel.
	Namespace string
	// Schemas are patterns (see path.Match) of the schemas to read, which MySQL and Hive call databases. By default these are
	// all but the system's own, or the one that the URL names.
	Schemas []string
}

// readers read a catalog, by the scheme of its URL.
var readers = map[string]func(context.Context, *url.URL, *catalog) error{
	"postgres": readPostgres, "postgresql": readPostgres,
	"mysql": readMySQL, "mariadb": readMySQL, "doris": readMySQL, "starrocks": readMySQL,
	"hive": readHive, "thrift": readHive,
	"clickhouse": readClickHouse, "trino": readTrino, "snowflake": readSnowflake, "bigquery": readBigQuery, "databricks": readDatabricks,
	"sqlserver": readSQLServer, "mssql": readSQLServer, "oracle": readOracle,
}

// Schemes returns those of the URLs that Scan reads, sorted.
func Schemes() []string { return slices.Sorted(maps.Keys(readers)) }

// IsURL reports whether s begins like the URL of a database that Scan reads. It may be invalid otherwise.
func IsURL(s string) bool {
	scheme, _, ok := strings.Cut(strings.TrimPrefix(s, "jdbc:"), "://")
	return ok && readers[strings.ToLower(scheme)] != nil
}

// Scan lists the data stores of a database, and then its tasks. Equal catalogs give equal listings. Neither they nor errors
// contain the password.
func Scan(ctx context.Context, url string, o Options) (ingest.Listing, error) {
	u, err := parseURL(url)
	if err != nil {
		return ingest.Listing{}, err
	}
	if err := o.check(); err != nil {
		return ingest.Listing{}, err
	}
	c := &catalog{patterns: o.Schemas}
	c.namespace, _ = naming.Namespace(redact.Address(o.Namespace))
	if err := c.readInTime(ctx, func(ctx context.Context) error { return readers[u.Scheme](ctx, u, c) }); err != nil {
		return ingest.Listing{}, fmt.Errorf("%s://%s%s: %w", u.Scheme, u.Host, u.Path, err)
	}
	return c.listing(), nil
}

// readInTime calls read with the time limit of a scan. The databases and schemas that are complete by then make a partial listing.
func (c *catalog) readInTime(ctx context.Context, read func(context.Context) error) error {
	limited, cancel := context.WithTimeoutCause(ctx, scanTimeout, fmt.Errorf("the scan took more than %v", scanTimeout))
	defer cancel()
	err := read(limited)
	switch {
	case limited.Err() == nil:
		return err
	case ctx.Err() != nil, err != nil, len(c.tables) == 0:
		return context.Cause(limited)
	}
	c.partial = true
	c.unread("", problem.RestNotRead.New(context.Cause(limited)))
	return nil
}

func (o *Options) check() error {
	for _, pattern := range o.Schemas {
		if _, err := path.Match(pattern, ""); err != nil {
			return fmt.Errorf("schemas: %q: %w", pattern, err)
		}
	}
	return nil
}

// parseURL is url.Parse, but its errors do not quote the URL.
func parseURL(s string) (*url.URL, error) {
	if !IsURL(s) {
		return nil, errors.New("the URL of a database must begin with postgres://, mysql://, mariadb://, doris://, starrocks://, hive://, " +
			"clickhouse://, trino://, snowflake://, bigquery://, databricks://, sqlserver:// or oracle://")
	}
	u, err := address.ParseURL(strings.TrimPrefix(s, "jdbc:"))
	// After a slash or a question mark in a password, its parts would be taken for the port and the database.
	if err != nil || strings.Contains(u.EscapedPath()+u.RawQuery, "@") || strings.Contains(s, "#") || strings.Contains(u.Path, "=") {
		return nil, errors.New("the URL of the database is not valid: it must be like scheme://user:password@host:port/database?option=value, " +
			"with @ / ? # % in a password or an option written as %40 %2F %3F %23 %25")
	}
	return u, nil
}

// selects reports whether a schema is to be read. A schema of the system is only read if a pattern spells out its name.
func (c *catalog) selects(schema string, system bool) bool {
	if system {
		return slices.Contains(c.patterns, schema)
	}
	return len(c.patterns) == 0 || slices.ContainsFunc(c.patterns, func(pattern string) bool {
		ok, _ := path.Match(pattern, schema)
		return ok || pattern == schema
	})
}

// selectsInAnyCase is selects for an engine whose users rarely write names as it stores them.
func (c *catalog) selectsInAnyCase(schema string, system bool) bool {
	folded := catalog{}
	for _, pattern := range c.patterns {
		folded.patterns = append(folded.patterns, strings.ToLower(pattern))
	}
	return folded.selects(strings.ToLower(schema), system)
}
