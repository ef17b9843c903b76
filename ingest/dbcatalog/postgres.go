package dbcatalog

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"headwater/ingest/metadata"
	"headwater/internal/dbconn"
	"headwater/internal/problem"
)

// readPostgres reads the database of a URL, or all databases if neither the URL nor the environment names one.
func readPostgres(ctx context.Context, u *url.URL, c *catalog) error {
	config, err := dbconn.PostgresConfig(u, "")
	if err != nil {
		return err
	}
	host := config.Host
	if strings.HasPrefix(host, "/") { // the folder of a socket
		host = "localhost"
	}
	c.setServer("postgres", net.JoinHostPort(host, strconv.Itoa(int(config.Port))))
	names := []string{config.Database}
	if config.Database == "" {
		err = inPostgres(ctx, u, "postgres", func(tx pgx.Tx) error {
			// The others are those of cloud providers, which no customer may connect to.
			rows, _ := tx.Query(ctx, `SELECT datname FROM pg_catalog.pg_database WHERE datallowconn AND NOT datistemplate
				AND datname NOT IN ('rdsadmin', 'cloudsqladmin', 'azure_maintenance', 'azure_sys')`)
			names, err = pgx.CollectRows(rows, pgx.RowTo[string])
			return err
		})
		if err != nil {
			return err
		}
	}
	return c.readDatabases(names, func(database string) error {
		return inPostgres(ctx, u, database, func(tx pgx.Tx) error {
			return (&postgresDatabase{catalog: c, tx: tx, database: database}).read(ctx)
		})
	})
}

// inPostgres calls read in a read-only transaction.
func inPostgres(ctx context.Context, u *url.URL, database string, read func(pgx.Tx) error) error {
	config, err := dbconn.PostgresConfig(u, database)
	if err != nil {
		return err
	}
	conn, err := pgx.ConnectConfig(ctx, config)
	if err != nil {
		return dbconn.PostgresError(err)
	}
	defer conn.Close(ctx)
	tx, err := conn.BeginTx(ctx, pgx.TxOptions{IsoLevel: pgx.RepeatableRead, AccessMode: pgx.ReadOnly})
	if err == nil {
		_, err = tx.Exec(ctx, fmt.Sprintf("SET LOCAL statement_timeout = %d; SET LOCAL lock_timeout = '1s'", requestTimeout.Milliseconds()))
	}
	if err == nil {
		err = read(tx)
	}
	return dbconn.PostgresError(err)
}

// A postgresDatabase reads one database. It queries pg_catalog, which unlike information_schema shows all to every user.
type postgresDatabase struct {
	*catalog
	tx       pgx.Tx
	database string
	// schemas are those to read, and searchPath is the one that sessions start with.
	schemas, searchPath []string
	// relations are the tables and views by their OID.
	relations map[uint32]*metadata.DataStore
	// quotedSchemas has for each relation of the database its schema, as SQL writes it.
	quotedSchemas map[relationName]string
	// unreadViews are those whose definition the server has refused.
	unreadViews []uint32
}

// each runs a query with one argument, and calls row after it has scanned each row into values.
func (d *postgresDatabase) each(ctx context.Context, query string, argument any, values []any, row func()) error {
	rows, _ := d.tx.Query(ctx, query, argument)
	_, err := pgx.ForEachRow(rows, values, func() error { row(); return nil })
	return err
}

func (d *postgresDatabase) read(ctx context.Context) error {
	if err := d.tx.QueryRow(ctx, "SELECT pg_catalog.current_schemas(false)::pg_catalog.text[]").Scan(&d.searchPath); err != nil {
		return err
	}
	if err := d.readSearchPaths(ctx); err != nil {
		return err
	}
	// With this path, the server qualifies every name in the definitions that it prints.
	if _, err := d.tx.Exec(ctx, "SET LOCAL search_path = pg_catalog"); err != nil {
		return err
	}
	var schema string
	var system bool
	err := d.each(ctx, `SELECT nspname, nspname ~ $1 FROM pg_namespace`, `^(pg_|information_schema$|_?timescaledb_)`,
		[]any{&schema, &system}, func() {
			if d.selects(schema, system) {
				d.schemas, d.matched = append(d.schemas, schema), true
			}
		})
	if err != nil {
		return err
	}
	for _, read := range []func(context.Context) error{
		d.readRelations, d.readForeignTables, d.readColumns, d.readPartitions, d.readNames, d.readRoutines, d.readTriggers, d.readParents, d.readDependents,
		d.readForeignKeys, d.readRowUsers, d.readPartitionKeys, d.readUniqueKeys,
	} {
		if err := read(ctx); err != nil {
			return err
		}
	}
	return nil
}

// notOfExtension is a condition that excludes the objects of extensions, given a catalog and the OID of a row in it.
func notOfExtension(catalog, oid string) string {
	return "NOT EXISTS (SELECT FROM pg_depend e WHERE e.classid = '" + catalog + "'::regclass AND e.objid = " + oid + " AND e.deptype = 'e')"
}

// isConnected is a condition for the relations c of extensions that have lineage: a view or a rule connects them with
// another, or they have a trigger.
const isConnected = `EXISTS (
	SELECT FROM pg_rewrite r JOIN pg_depend e ON e.classid = 'pg_rewrite'::regclass AND e.objid = r.oid
	WHERE e.refclassid = 'pg_class'::regclass AND e.refobjid <> r.ev_class AND c.oid IN (e.refobjid, r.ev_class))
	OR EXISTS (SELECT FROM pg_trigger t WHERE t.tgrelid = c.oid AND NOT t.tgisinternal)`

func (d *postgresDatabase) readRelations(ctx context.Context) error {
	d.relations = map[uint32]*metadata.DataStore{}
	var views []postgresView
	var oid uint32
	var schema, name, quoted, kind, comment, owner string
	err := d.each(ctx, `
		SELECT c.oid, n.nspname, c.relname, format('%I.%I', n.nspname, c.relname),
			CASE c.relkind WHEN 'v' THEN 'VIEW' WHEN 'm' THEN 'MATERIALIZED_VIEW' ELSE 'TABLE' END,
			coalesce(obj_description(c.oid, 'pg_class'), ''), pg_get_userbyid(c.relowner)
		FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
		WHERE n.nspname = ANY($1) AND c.relkind IN ('r', 'p', 'f', 'v', 'm') AND NOT c.relispartition
			AND (`+notOfExtension("pg_class", "c.oid")+` OR `+isConnected+`)`,
		d.schemas, []any{&oid, &schema, &name, &quoted, &kind, &comment, &owner}, func() {
			d.relations[oid] = d.addTable(d.name(d.database, schema, name), kind, comment, owner)
			if kind != tableKind {
				views = append(views, postgresView{oid, quoted})
			}
		})
	if err != nil {
		return err
	}
	return d.readViews(ctx, views)
}

type postgresView struct {
	oid    uint32
	quoted string
}

// readViews adds the tasks of views. Printing a definition waits for locks on its tables, so if that fails, each half of the
// views is read on its own.
func (d *postgresDatabase) readViews(ctx context.Context, views []postgresView) error {
	oids := make([]uint32, len(views))
	for i, v := range views {
		oids[i] = v.oid
	}
	var queries []string
	err := pgx.BeginFunc(ctx, d.tx, func(savepoint pgx.Tx) (err error) {
		rows, _ := savepoint.Query(ctx, `
			SELECT coalesce(pg_get_viewdef(oid, true), '') FROM unnest($1::oid[]) WITH ORDINALITY v(oid, n) ORDER BY n`, oids)
		queries, err = pgx.CollectRows(rows, pgx.RowTo[string])
		return err
	})
	switch _, refused := errors.AsType[*pgconn.PgError](err); {
	case refused && len(views) == 1:
		d.unread(d.relations[views[0].oid].Name, problem.ViewNotRead.New(dbconn.PostgresError(err)))
		d.unreadViews = append(d.unreadViews, views[0].oid)
		return nil
	case refused && len(views) > 1:
		if err := d.readViews(ctx, views[:len(views)/2]); err != nil {
			return err
		}
		return d.readViews(ctx, views[len(views)/2:])
	case err != nil:
		return err
	}
	for i, v := range views {
		if view := d.relations[v.oid]; queries[i] == "" {
			d.unread(view.Name, problem.ViewDropped.New())
		} else {
			d.addView(view, createView(view.Kind, v.quoted, queries[i]), "postgres", d.name(d.database, "pg_catalog"))
		}
	}
	return nil
}

func (d *postgresDatabase) readColumns(ctx context.Context) error {
	var oid uint32
	var column metadata.Column
	return d.each(ctx, `
		SELECT a.attrelid, a.attname, format_type(a.atttypid, a.atttypmod), coalesce(d.description, '')
		FROM pg_attribute a JOIN pg_class c ON c.oid = a.attrelid JOIN pg_namespace n ON n.oid = c.relnamespace
			LEFT JOIN pg_description d ON d.classoid = 'pg_class'::regclass AND d.objoid = c.oid AND d.objsubid = a.attnum
		WHERE n.nspname = ANY($1) AND c.relkind IN ('r', 'p', 'f', 'v', 'm') AND NOT c.relispartition
			AND a.attnum > 0 AND NOT a.attisdropped
		ORDER BY a.attrelid, a.attnum`,
		d.schemas, []any{&oid, &column.Name, &column.Type, &column.Description}, func() {
			if t := d.relations[oid]; t != nil {
				t.Columns = append(t.Columns, column)
			}
		})
}

// readPartitions lists with each partitioned table the partitions that hold its rows, at any depth and in any schema.
func (d *postgresDatabase) readPartitions(ctx context.Context) error {
	var root uint32
	var name string
	return d.each(ctx, `
		WITH RECURSIVE tree(root, oid) AS (
			SELECT c.oid, c.oid FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
			WHERE n.nspname = ANY($1) AND c.relkind = 'p' AND NOT c.relispartition
			UNION ALL
			SELECT tree.root, i.inhrelid FROM tree JOIN pg_inherits i ON i.inhparent = tree.oid)
		SELECT tree.root, c.relname FROM tree JOIN pg_class c ON c.oid = tree.oid WHERE c.relkind <> 'p'`,
		d.schemas, []any{&root, &name}, func() {
			if t := d.relations[root]; t != nil {
				t.Partitions = append(t.Partitions, name)
			}
		})
}
