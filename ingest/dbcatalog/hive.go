package dbcatalog

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/internal/dbconn"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// The IDs of fields in hive_metastore.thrift.
const (
	tableName, tableOwner, tableStorage, tablePartitionKeys          = 1, 3, 7, 8
	tableParameters, tableOriginalText, tableExpandedText, tableType = 9, 10, 11, 12
	storageColumns, storageLocation, storageSerDe                    = 1, 2, 7
	serDeParameters                                                  = 3
	columnName, columnType, columnComment                            = 1, 2, 3
)

// tablesPerCall is how many tables are requested at once.
const tablesPerCall = 100

// readHive reads a Hive Metastore.
func readHive(ctx context.Context, u *url.URL, c *catalog) error {
	if u.User != nil || u.RawQuery != "" {
		return errors.New("the URL of a Hive Metastore takes no user and no options: Kerberos, SASL and TLS are not supported")
	}
	address := dbconn.HostAndPort(u, "9083")
	c.setServer("hive", address)
	conn, err := (&net.Dialer{Timeout: connectTimeout}).DialContext(ctx, "tcp", address)
	if err != nil {
		return dbconn.Unreachable(err)
	}
	defer conn.Close()
	h := hiveReader{catalog: c, metastore: newMetastore(conn)}
	result, err := h.call(ctx, "get_all_databases", record{})
	if err != nil {
		return err
	}
	h.timeout = requestTimeout
	names := list[string](result, 0)
	if database := strings.ToLower(strings.Trim(u.Path, "/")); database != "" {
		if !slices.Contains(names, database) {
			return errors.New("the database does not exist")
		}
		if len(c.patterns) == 0 {
			c.patterns = []string{database}
		}
	}
	names = slices.DeleteFunc(names, func(name string) bool { return !c.selects(name, name == "sys" || name == "information_schema") })
	c.matched = len(names) > 0
	return c.readDatabases(names, func(database string) error { return h.read(ctx, database) })
}

type hiveReader struct {
	*catalog
	*metastore
	// old is set if the Metastore is older than Hive 2.3.
	old bool
}

func (h *hiveReader) read(ctx context.Context, database string) error {
	result, err := h.call(ctx, "get_all_tables", record{1: database})
	if err != nil {
		return err
	}
	for names := range slices.Chunk(field[[]any](result, 0), tablesPerCall) {
		if err := h.readTables(ctx, database, names); err != nil {
			return err
		}
	}
	return h.broken
}

// readTables adds tables. If the Metastore refuses them, each is requested on its own.
func (h *hiveReader) readTables(ctx context.Context, database string, names []any) error {
	tables, err := h.getTables(ctx, database, names)
	switch {
	case h.broken != nil || errors.Is(err, errUnknownMethod):
		return err
	case err != nil && len(names) == 1:
		name, _ := names[0].(string)
		h.unread(h.name(database, name), problem.TableNotRead.New(err))
	case err != nil:
		for name := range slices.Chunk(names, 1) {
			if err := h.readTables(ctx, database, name); err != nil {
				return err
			}
		}
	}
	for _, t := range tables {
		h.add(ctx, database, t)
	}
	return nil
}

func (h *hiveReader) getTables(ctx context.Context, database string, names []any) ([]record, error) {
	if !h.old {
		const insertOnlyTables int32 = 2 // Hive 3 refuses such tables to a client without this capability
		request := record{1: database, 2: names, 3: record{1: []any{insertOnlyTables}}}
		result, err := h.call(ctx, "get_table_objects_by_name_req", record{1: request})
		if h.old = errors.Is(err, errUnknownMethod); !h.old {
			return list[record](field[record](result, 0), 1), err
		}
	}
	result, err := h.call(ctx, "get_table_objects_by_name", record{1: database, 2: names})
	return list[record](result, 0), err
}

// add adds a table, and its task if it is a view.
func (h *hiveReader) add(ctx context.Context, database string, r record) {
	name, storage := field[string](r, tableName), field[record](r, tableStorage)
	parameters := field[map[string]string](r, tableParameters)
	kind := cmp.Or(map[string]string{"VIRTUAL_VIEW": viewKind, "MATERIALIZED_VIEW": materializedViewKind}[field[string](r, tableType)], tableKind)
	t := h.addTable(h.name(database, name), kind, parameters["comment"], field[string](r, tableOwner))

	columns, keys := sparkColumns(parameters), hiveColumns(list[record](r, tablePartitionKeys))
	if columns == nil {
		columns = hiveColumns(list[record](storage, storageColumns))
		if len(columns) == 0 { // the schema of an Avro table is in a file, which the Metastore reads
			result, err := h.call(ctx, "get_fields", record{1: database, 2: name})
			if columns = hiveColumns(list[record](result, 0)); err != nil {
				h.unread(t.Name, problem.ColumnsNotRead.New(err))
				h.tables = h.tables[:len(h.tables)-1]
				return
			}
		}
		columns = append(columns, keys...)
	}
	for _, c := range columns {
		t.Columns = appendNested(t.Columns, c)
	}
	if kind != viewKind {
		// Spark puts a placeholder into the location of a table that Hive cannot read.
		t.Location = cmp.Or(field[map[string]string](field[record](storage, storageSerDe), serDeParameters)["path"],
			field[string](storage, storageLocation))
	}
	for _, key := range keys {
		addKey(t, partitionKey, key.Name)
	}
	if len(keys) > 0 {
		const all int16 = -1
		result, err := h.call(ctx, "get_partition_names", record{1: database, 2: name, 3: all})
		if t.Partitions = list[string](result, 0); err != nil {
			h.unread(t.Name, problem.PartitionsNotRead.New(err))
		}
	}
	if kind != tableKind {
		h.addHiveView(t, database, r, columns)
	}
}

func hiveColumns(fields []record) (columns []metadata.Column) {
	for _, f := range fields {
		c := metadata.Column{Name: field[string](f, columnName), Type: field[string](f, columnType)}
		if comment := field[string](f, columnComment); comment != "from deserializer" {
			c.Description = comment
		}
		columns = append(columns, c)
	}
	return columns
}

func (h *hiveReader) addHiveView(view *metadata.DataStore, database string, r record, columns []metadata.Column) {
	parameters := field[map[string]string](r, tableParameters)
	query := cmp.Or(field[string](r, tableExpandedText), field[string](r, tableOriginalText))
	switch {
	case parameters["presto_view"] == "true":
		reason := problem.TrinoViewInMetastore.New()
		h.addView(view, "", "", database, reason)
		u := unreadOfText(view.Name, ingest.Problem{}.
			Because(reason), trinoQuery(field[string](r, tableOriginalText)), mention.Program)
		u.Mentions.Add(mention.Named(view.Name, mention.Writes))
		h.unreadParts = append(h.unreadParts, u)
		return
	case query == "":
		h.unread(view.Name, problem.MetastoreViewHidden.New())
		return
	}
	// Spark stores the query as it was written, with the database that was current.
	dialect, current := "hive", database
	if parameters["spark.sql.create.version"] != "" {
		parts, _ := strconv.Atoi(parameters["view.catalogAndNamespace.numParts"])
		dialect = "spark"
		current = cmp.Or(parameters["view.catalogAndNamespace.part."+strconv.Itoa(parts-1)], parameters["view.default.database"], database)
		query = sparkCatalog.ReplaceAllString(query, "$1")
	}
	names := make([]string, len(columns))
	for i, c := range columns {
		names[i] = c.Name
	}
	head := backquoted(".", database, field[string](r, tableName)) + " (" + backquoted(", ", names...) + ")"
	h.addView(view, createView(view.Kind, head, query), dialect, current)
}

// trinoQuery returns the SQL of a view of Trino or Presto, which they store as JSON in Base64 within a comment, or an empty string.
func trinoQuery(stored string) string {
	_, encoded, _ := strings.Cut(strings.TrimSuffix(stored, "*/"), ":")
	text, err := base64.StdEncoding.DecodeString(strings.TrimSpace(encoded))
	var view struct {
		SQL string `json:"originalSql"`
	}
	if err != nil || json.Unmarshal(text, &view) != nil {
		return ""
	}
	return view.SQL
}
