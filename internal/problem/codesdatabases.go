package problem

// Database catalogs.
var (
	ObjectsNotRead = define("OBJECTS_NOT_READ", other,
		"its %s were not read: %s", NotRead, ListNotRead)
	ContainerNotRead = define("CONTAINER_NOT_READ", other,
		"the %s was not read: %s", NotRead)
	DatabaseNotRead = define("DATABASE_NOT_READ", other,
		"the database was not read: %s", NotRead, WholeDatabase)
	NoSchemaMatches = define("NO_SCHEMA_MATCHES", other,
		"no schema matches %s")
	ViewNeedsShowColumns = define("VIEW_NEEDS_SHOW_COLUMNS", other,
		"the definition of the view was not read: the user needs the SHOW COLUMNS privilege", NotRead)
	ArgumentsHidden = define("ARGUMENTS_HIDDEN", other,
		"ClickHouse hides the arguments of a function that encrypts, so it may use further columns")
	EngineSourceUnnamed = define("ENGINE_SOURCE_UNNAMED", other,
		"its definition does not name the source, as when a named collection or a macro has it")
	EngineSkipped = define("ENGINE_SKIPPED", unsupportedCode,
		"the source behind the engine %s is not analyzed")
	DictionaryKindSkipped = define("DICTIONARY_KIND_SKIPPED", unsupportedCode,
		"a source of the kind %s is not analyzed")
	TagsNotRead = define("TAGS_NOT_READ", other,
		"they were not read: %s; tags=false reads none", NotRead, ListNotRead)
	ViewHidden = define("VIEW_HIDDEN", other,
		"the definition of the view is hidden from the user")
	DefinitionHidden = define("DEFINITION_HIDDEN", other,
		"the definition of the %s is hidden from the user")
	MetricViewSkipped = define("METRIC_VIEW_SKIPPED", unsupportedCode,
		"the definition of a metric view is not read")
	ViewSchemaUncertain = define("VIEW_SCHEMA_UNCERTAIN", other,
		"it may have been made from another schema, so it is not known which table %s is")
	RestNotRead = define("REST_NOT_READ", other,
		"the rest was not read: %s; scan its databases or schemas as several sources", NotRead)
	ViewNotRead = define("VIEW_NOT_READ", other,
		"the definition of the view was not read: %s", NotRead)
	CategoryNotRead = define("CATEGORY_NOT_READ", other,
		"the %s were not read: %s", NotRead, ListNotRead)
	TableNotRead = define("TABLE_NOT_READ", other,
		"the table was not read: %s", NotRead)
	ColumnsNotRead = define("COLUMNS_NOT_READ", other,
		"the columns were not read: %s", NotRead, ListNotRead)
	PartitionsNotRead = define("PARTITIONS_NOT_READ", other,
		"the partitions were not read: %s", NotRead, ListNotRead)
	TrinoViewInMetastore = define("TRINO_VIEW_IN_METASTORE", other,
		"this Trino or Presto view uses catalogs that are unknown to the Metastore")
	MetastoreViewHidden = define("METASTORE_VIEW_HIDDEN", other,
		"the Metastore does not show the definition of the view")
	ViewNeedsShowView = define("VIEW_NEEDS_SHOW_VIEW", other,
		"the definition of the view was not read: the user needs the privileges SELECT and SHOW VIEW", NotRead)
	ViewInvalid = define("VIEW_INVALID", other,
		"the view is not valid: a table, column or function that it uses is missing, or its definer lacks a "+
			"privilege")
	DefinitionNotRead = define("DEFINITION_NOT_READ", other,
		"the definition of the %s was not read: %s", NotRead)
	TableColumnsNotRead = define("TABLE_COLUMNS_NOT_READ", other,
		"the columns of the table were not read: %s", NotRead, ListNotRead)
	RoutinesHidden = define("ROUTINES_HIDDEN", other,
		"the user can't see whether there are any, and needs the privilege SHOW_ROUTINE in MySQL, or SELECT on "+
			"mysql.proc in MariaDB")
	CatalogRoleMissing = define("CATALOG_ROLE_MISSING", other,
		"the user lacks SELECT_CATALOG_ROLE, so only the objects that it may use were read: %s")
	LinkWithoutSource = define("LINK_WITHOUT_SOURCE", other,
		"the linked server %s has no data source, so its name is used as its host")
	LinkHidden = define("LINK_HIDDEN", other,
		"the linked server %s is gone or hidden from the user, so its name is used as its host; a mapping of the "+
			"login shows it")
	ViewDropped = define("VIEW_DROPPED", other,
		"the view was dropped during the scan")
	DependentSkipped = define("DEPENDENT_SKIPPED", unsupportedCode,
		"PostgreSQL records that it uses the table, but its definition is not read")
	ColumnsDifferInCase = define("COLUMNS_DIFFER_IN_CASE", other,
		"the columns %s of %s differ only in case, so they are shown as one")
	ListCut = define("LIST_CUT", other,
		"only the first %s were read")
	StreamSourceHidden = define("STREAM_SOURCE_HIDDEN", other,
		"the stream's source is not a table that the database user can access")
	PredecessorsUnknown = define("PREDECESSORS_UNKNOWN", other,
		"its predecessors are not understood")
	FinalizedTasksHidden = define("FINALIZED_TASKS_HIDDEN", other,
		"it finalizes %s, whose tasks are hidden from the user")
	DatabaseOffline = define("DATABASE_OFFLINE", other,
		"the database is offline, or the user may not connect to it; a database in the URL is read alone")
	DatabaseDefinitionsHidden = define("DATABASE_DEFINITIONS_HIDDEN", other,
		"the user lacks VIEW DEFINITION on the database, so objects may be missing")
	DefinitionEncrypted = define("DEFINITION_ENCRYPTED", other,
		"the definition of the %s is encrypted, or hidden from the user")
	TableWithoutColumns = define("TABLE_WITHOUT_COLUMNS", other,
		"Trino lists no columns for it: it can't open the table, or the user may not read it")
	ViewWithoutDefinition = define("VIEW_WITHOUT_DEFINITION", other,
		"the definition of the view was not read")
	CatalogAddressUnknown = define("CATALOG_ADDRESS_UNKNOWN", other,
		"its database does not report an address, so its tables cannot be matched with other connected sources; "+
			"add ?%s=%s://… to the URL")
	ViewTableUnlisted = define("VIEW_TABLE_UNLISTED", other,
		"its table %s may be among those that could not be listed")
	ViewSchemaUnknown = define("VIEW_SCHEMA_UNKNOWN", other,
		"it was made from another schema, so it is not known which table %s is")
	UsesChildTable = define("USES_CHILD_TABLE", other,
		"it uses %s, which inherits from %s")
	UsesPartition = define("USES_PARTITION", other,
		"it uses %s, a partition of %s")
	GeneratedColumn = define("GENERATED_COLUMN", unsupportedCode,
		"this generated column depends on other columns in its table, and its expression is not analyzed")
	RoutineLanguage = define("ROUTINE_LANGUAGE", other,
		"it is written in %s, so the tables it reads and writes are unknown")
	DynamicStatementPart = define("DYNAMIC_STATEMENT_PART", runTime,
		"a part of a statement is only known when it runs")
)
