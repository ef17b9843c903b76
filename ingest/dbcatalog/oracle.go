package dbcatalog

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"

	oracle "github.com/sijms/go-ora/v2"
	"github.com/sijms/go-ora/v2/network"

	"headwater/ingest/internal/httpsql"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
	"headwater/ingest/task"
	"headwater/internal/dbconn"
	"headwater/internal/problem"
)

// An oracleDatabase reads the schemas behind one service.
type oracleDatabase struct {
	*catalog
	engine
	service string
	// views begins the names of those of the dictionary: dba, or all if the user may not read these.
	views string
	// exists has the names of the tables, views and synonyms that have been read, and public the targets of public synonyms.
	exists map[string]bool
	public map[string]string
	// privateLinks has a name of its own for each that differs from another link of its name, by its owner and that name.
	privateLinks map[[2]string]string
}

// readOracle reads a database, with seven queries for each schema.
func readOracle(ctx context.Context, u *url.URL, c *catalog) error {
	if err := checkOptions(u, []string{"tls", "wallet"}); err != nil {
		return err
	}
	options, ok := map[string]url.Values{
		"": {}, "false": {}, "true": {"SSL": {"true"}}, "skip-verify": {"SSL": {"true"}, "SSL VERIFY": {"false"}},
	}[u.Query().Get("tls")]
	service := strings.Trim(u.Path, "/")
	switch {
	case !ok:
		return errTLSOption
	case service == "":
		return errors.New("the URL must end with the name of a service, like oracle://user@host:1521/shop")
	case u.Query().Has("wallet"):
		options.Set("WALLET", u.Query().Get("wallet"))
	}
	options.Set("PREFETCH_ROWS", "1000")
	options.Set("TIMEOUT", fmt.Sprint(requestTimeout.Seconds())) // the driver reads on after a context has ended
	user, password := credentialsOf(u)
	if err := dbconn.CheckPassword(u, password, "tls=false"); err != nil {
		return err
	}
	address := url.URL{Scheme: "oracle", User: url.UserPassword(user, password), Host: dbconn.HostAndPort(u, "1521"), Path: "/" + service, RawQuery: options.Encode()}
	c.setServer("oracle", address.Host)
	d := &oracleDatabase{catalog: c, service: strings.ToUpper(service)}
	var err error
	d.engine, err = driverClient{sql.OpenDB(oracle.NewConnector(address.String())), password, func(err error) (string, bool) {
		_, ok := errors.AsType[*network.OracleError](err)
		return err.Error(), ok
	}}.connect(ctx)
	defer d.Close()
	if err != nil {
		return err
	}
	return d.read(ctx)
}

// query is each for a statement that has ?_ before the names of the dictionary's views, and :owner for a schema.
func (d *oracleDatabase) query(ctx context.Context, statement, schema string, columns int, f func(row []string)) error {
	return d.each(ctx, strings.NewReplacer("?_", d.views+"_", ":owner", httpsql.Quote(schema)).Replace(statement), columns, f)
}

func (d *oracleDatabase) read(ctx context.Context) error {
	var schemas []string
	listUsers := func(views string) error {
		d.views = views
		return d.query(ctx, "SELECT username, oracle_maintained FROM ?_users", "", 2, func(row []string) {
			if d.selectsInAnyCase(row[0], row[1] == "Y") {
				schemas, d.matched = append(schemas, row[0]), true
			}
		})
	}
	err := listUsers("dba")
	if httpsql.IsRefusal(err) {
		d.partial = true
		d.unread(d.service, problem.CatalogRoleMissing.New(err))
		err = listUsers("all")
	}
	if err != nil {
		return err
	}

	if err := d.readLinks(ctx); err != nil {
		return err
	}
	d.exists, d.public = map[string]bool{}, map[string]string{}
	if err := d.query(ctx, oracleSynonyms+" AND (db_link IS NOT NULL OR table_owner IN (SELECT username FROM ?_users WHERE oracle_maintained = 'N'))", "PUBLIC", 4,
		func(row []string) {
			d.public[strings.ToLower(row[0])] = strings.TrimSuffix(strings.TrimPrefix(doubleQuoted(row[1], row[2]), `"".`)+"@"+row[3], "@")
		}); err != nil {
		return err
	}
	err = d.readSchemas(d.service, schemas, func(schema string) error { return d.readSchema(ctx, schema) })

	// A name without a schema is in that of the object, or else a public synonym.
	d.completeTasks(0, func(schema, table string) string {
		if d.exists[strings.ToLower(schema+"."+table)] {
			return ""
		}
		return d.public[table]
	})
	d.renamePrivateLinks()
	return err
}

// These select what one schema has. A column of the type LONG comes last.
const (
	oracleSynonyms = `SELECT synonym_name, table_owner, table_name, db_link FROM ?_synonyms WHERE owner = :owner`

	oracleColumns = `SELECT c.table_name, c.column_name, c.data_type, TO_CHAR(c.data_precision), TO_CHAR(c.data_scale), TO_CHAR(c.char_length), m.comments,
	COALESCE(v.comments, t.comments), TO_CHAR(c.column_id)
FROM ?_tab_columns c LEFT JOIN ?_col_comments m ON m.owner = c.owner AND m.table_name = c.table_name AND m.column_name = c.column_name
LEFT JOIN ?_tab_comments t ON t.owner = c.owner AND t.table_name = c.table_name
LEFT JOIN ?_mview_comments v ON v.owner = c.owner AND v.mview_name = c.table_name AND v.comments NOT LIKE 'snapshot table for snapshot %'
WHERE c.owner = :owner AND NOT REGEXP_LIKE(c.table_name, '^(BIN|MLOG|RUPD|DR)\$') ORDER BY c.table_name, c.column_id`

	// oracleKeys has the columns that foreign keys refer to. Those of the key itself are dropped together with it.
	oracleKeys = `SELECT c.table_name, c.column_name, k.constraint_name, k.owner, k.table_name FROM ?_constraints k
JOIN ?_cons_columns c ON c.owner = k.r_owner AND c.constraint_name = k.r_constraint_name
WHERE k.constraint_type = 'R' AND k.r_owner = :owner`

	// oracleObstacles has the other columns that cannot be dropped: those of a constraint on several, and partition keys.
	oracleObstacles = `SELECT table_name, 'constraint ' || constraint_name, column_name FROM (
	SELECT c.*, COUNT(*) OVER (PARTITION BY constraint_name) AS n FROM ?_cons_columns c WHERE owner = :owner) WHERE n > 1
UNION ALL SELECT name, NULL, column_name FROM ?_part_key_columns WHERE owner = :owner AND object_type = 'TABLE'
UNION ALL SELECT name, NULL, column_name FROM ?_subpart_key_columns WHERE owner = :owner AND object_type = 'TABLE'`

	oracleViews         = `SELECT view_name, text FROM ?_views WHERE owner = :owner`
	oracleMaterialized  = `SELECT mview_name, query FROM ?_mviews WHERE owner = :owner`
	oracleSourceOfUnits = `SELECT name, type, text FROM ?_source s WHERE owner = :owner AND name NOT LIKE 'BIN$%'
AND type IN ('PROCEDURE', 'FUNCTION', 'PACKAGE', 'PACKAGE BODY', 'TRIGGER')
AND NOT EXISTS (SELECT 1 FROM ?_triggers t WHERE s.type = 'TRIGGER' AND t.owner = s.owner AND t.trigger_name = s.name AND t.status = 'DISABLED')
ORDER BY name, type, line`
)

func (d *oracleDatabase) readSchema(ctx context.Context, schema string) error {
	tables, in := map[string]*metadata.DataStore{}, d.name(d.service, schema)
	if err := d.query(ctx, oracleColumns, schema, 9, func(row []string) {
		if tables[row[0]] == nil {
			tables[row[0]], d.exists[strings.ToLower(in+"."+row[0])] = d.addTable(d.name(d.service, schema, row[0]), tableKind, row[7], ""), true
		}
		if row[2] == "NUMBER" && row[3] != "" {
			row[2] += "(" + row[3] + "," + cmp.Or(row[4], "0") + ")"
		} else if strings.Contains(row[2], "CHAR") {
			row[2] += "(" + row[5] + ")"
		}
		isInvisible := row[8] == ""
		d.addColumn(tables[row[0]], metadata.Column{Name: row[1], Type: row[2], Description: row[6]}, isInvisible)
	}); err != nil {
		return err
	}
	for _, views := range [][2]string{{viewKind, oracleViews}, {materializedViewKind, oracleMaterialized}} {
		if err := d.query(ctx, views[1], schema, 2, func(row []string) {
			if t := tables[row[0]]; t != nil {
				t.Kind = views[0]
				d.addViewOf(t, []string{schema, row[0]}, strings.TrimRight(row[1], "\x00"), "oracle", in, doubleQuoted)
			}
		}); err != nil {
			return err
		}
	}
	if err := d.query(ctx, oracleSynonyms, schema, 4, func(row []string) {
		to := link{d.namespace, d.service, schema}
		if row[3] != "" {
			namespace, _ := naming.Namespace("oracle://" + d.linkName(schema, row[3]))
			to = cmp.Or(d.links[namespace], link{namespace: namespace})
		}
		d.exists[strings.ToLower(in+"."+row[0])] = true
		d.addAlias(d.ref(d.service, schema, row[0]), to.table(slices.DeleteFunc([]string{row[1], row[2]}, func(part string) bool { return part == "" })))
	}); err != nil {
		return err
	}
	d.noteFailure(in, "foreign keys", d.query(ctx, oracleKeys, schema, 5, func(row []string) {
		key := metadata.Dependent{Kind: foreignKeyKind, Name: row[2] + " on table " + d.name(d.service, row[3], row[4])}
		key.Own = row[3] == schema && row[4] == row[0]
		addDependent(tables[row[0]], key, row[1])
	}))
	d.noteFailure(in, "constraints", d.query(ctx, oracleObstacles, schema, 3, func(row []string) {
		if row[1] == "" {
			addKey(tables[row[0]], partitionKey, row[2])
		} else {
			addObstacle(tables[row[0]], row[1], row[2])
		}
	}))
	d.noteFailure(in, "routines", d.readUnits(ctx, schema))
	return nil
}

// readUnits adds a task for each procedure, function and trigger, and for each package with its body.
func (d *oracleDatabase) readUnits(ctx context.Context, schema string) error {
	texts, last := map[[2]string]*strings.Builder{}, ""
	if err := d.query(ctx, oracleSourceOfUnits, schema, 3, func(row []string) {
		key := [2]string{row[0], strings.ToLower(strings.TrimSuffix(row[1], " BODY"))}
		if texts[key] == nil {
			texts[key] = &strings.Builder{}
			texts[key].WriteString("CREATE ")
		} else if row[1] != last {
			texts[key].WriteString("\n/\nCREATE ")
		}
		texts[key].WriteString(row[2])
		last = row[1]
	}); err != nil {
		return err
	}
	for key, text := range texts {
		t := task.Task{ID: d.name(d.service, schema, key[0]) + " (" + key[1] + ")", Type: key[1]}
		if strings.Contains(text.String(), " wrapped \na000000") || strings.Contains(text.String(), " wrapped\na000000") {
			d.addForeignRoutine(t, "wrapped PL/SQL", "", d.name(d.service, schema))
			continue
		}
		t.SQL, t.Dialect = text.String(), "oracle"
		d.addTask(t, d.name(d.service, schema))
	}
	return nil
}
