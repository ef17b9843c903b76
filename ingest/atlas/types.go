package atlas

import "strings"

// A role is what the entities of a type are for lineage.
type role uint8

const (
	// unknown types are processes if they have inputs or outputs, and otherwise data stores.
	unknown role = iota
	table
	column
	storage
	path
	// database types contain tables.
	database
	process
	execution
	columnLineage
	ddl
	// irrelevant types have nothing that the graph could keep.
	irrelevant
)

// A typeInfo describes a type of entities.
type typeInfo struct {
	role role
	// scheme is that of the namespaces of tables, columns and databases, or the SQL dialect of processes.
	scheme string
	// parts is how many parts, separated by dots, the name of a column's table has.
	parts int
}

// The schemes of namespaces that the names of clusters stand for.
const (
	hiveScheme  = "hive"
	hbaseScheme = "hbase"
	kafkaScheme = "kafka"
	trinoScheme = "trino"
	hdfsScheme  = "hdfs"
	rdbmsScheme = "rdbms"
)

const sqoopStoreType = "sqoop_dbdatastore"

var types = func() map[string]typeInfo {
	m := map[string]typeInfo{}
	for names, info := range map[string]typeInfo{
		"hive_table spark_table iceberg_table":    {role: table, scheme: hiveScheme},
		"hive_column spark_column iceberg_column": {role: column, scheme: hiveScheme, parts: 2},
		"hive_db spark_db":                        {role: database, scheme: hiveScheme},
		"hive_storagedesc spark_storagedesc":      {role: storage, scheme: hiveScheme},
		"hive_table_ddl":                          {role: ddl},
		"hive_process":                            {role: process, scheme: "hive"},
		"impala_process":                          {role: process, scheme: "impala"},
		"spark_process":                           {role: process, scheme: "spark"},

		"hive_process_execution impala_process_execution":                {role: execution},
		"hive_column_lineage impala_column_lineage spark_column_lineage": {role: columnLineage},

		"kafka_topic":                {role: table, scheme: kafkaScheme},
		"hbase_table":                {role: table, scheme: hbaseScheme},
		"hbase_namespace":            {role: database, scheme: hbaseScheme},
		"trino_table":                {role: table, scheme: trinoScheme},
		"trino_column":               {role: column, scheme: trinoScheme, parts: 3},
		"trino_schema trino_catalog": {role: database, scheme: trinoScheme},
		"rdbms_table":                {role: table, scheme: rdbmsScheme},
		"rdbms_column":               {role: column, scheme: rdbmsScheme},
		"rdbms_db":                   {role: database, scheme: rdbmsScheme},
		sqoopStoreType:               {role: table},

		"hdfs_path fs_path aws_s3_pseudo_dir aws_s3_object aws_s3_v2_directory aws_s3_v2_object aws_s3_bucket": {role: path},
		"aws_s3_v2_bucket adls_gen2_container adls_gen2_directory adls_gen2_blob ozone_bucket ozone_key":       {role: path},
		"gcp_storage_bucket gcp_storage_virtual_directory gcp_storage_file":                                    {role: path},

		"hive_db_ddl spark_application hbase_column_family hbase_column trino_instance adls_gen2_account ozone_volume": {role: irrelevant},
		"rdbms_instance rdbms_index rdbms_foreign_key avro_schema avro_field AtlasServer":                              {role: irrelevant},
		"AtlasGlossary AtlasGlossaryTerm AtlasGlossaryCategory":                                                        {role: irrelevant},
	} {
		for name := range strings.FieldsSeq(names) {
			m[name] = info
		}
	}
	return m
}()

// role returns the role of an entity. Of an unknown type, it tells processes and columns by their attributes.
func (e *entity) role() role {
	switch r := types[e.typeName].role; {
	case r != unknown:
		return r
	case e.attributes["inputs"] != nil || e.attributes["outputs"] != nil:
		return process
	case e.attributes["table"] != nil && strings.Contains(strings.ToLower(e.typeName), "column"):
		return column
	}
	return unknown
}

// HasNodes reports whether entities of a type can be nodes of the graph. Databases, executions and the like are none.
func HasNodes(typeName string) bool {
	r := types[typeName].role
	return r == unknown || r == table || r == column || r == path || r == process
}
