package problem

// SQL analysis.
var (
	DynamicStatement = define("DYNAMIC_STATEMENT", runTime,
		"the statement is only known when the script runs")
	CatalogTypeUnknown = define("CATALOG_TYPE_UNKNOWN", other,
		"catalogs of the type %q are not known")
	CatalogWithoutURL = define("CATALOG_WITHOUT_URL", other,
		"the catalog has no URL that names a database")
	ConnectorWithoutPath = define("CONNECTOR_WITHOUT_PATH", other,
		"the connector %s has no path")
	ConnectorUnsupported = define("CONNECTOR_UNSUPPORTED", other,
		"the connector %s is not supported")
	ConnectorWithoutURL = define("CONNECTOR_WITHOUT_URL", other,
		"the connector %s has no URL that names a database")
	PatternAsName = define("PATTERN_AS_NAME", other,
		"all that matches %s is called %s")
	ConnectorWithoutTable = define("CONNECTOR_WITHOUT_TABLE", other,
		"the options of the connector %s name no topic or table")
	SparkSourceUnsupported = define("SPARK_SOURCE_UNSUPPORTED", other,
		"the data source %s is not supported")
	SparkSourceWithoutTable = define("SPARK_SOURCE_WITHOUT_TABLE", other,
		"the options of the data source %s do not name one table")
	ThroughParameters = define("THROUGH_PARAMETERS", throughRoutines,
		"values of %s may reach %s through %s(), but lineage through parameters is not analyzed")
	ThroughFunction = define("THROUGH_FUNCTION", throughRoutines,
		"%s depends on data read by %s, but lineage through function calls is not analyzed")
	ThroughCursor = define("THROUGH_CURSOR", other,
		"%s depends on the cursor %s, whose query is not known")
	AnalysisTimedOut = define("ANALYSIS_TIMED_OUT", other,
		"the analysis ran out of time; the lineage of the rest is missing")
	AnalyzerFailed = define("ANALYZER_FAILED", other,
		"internal error of the analyzer; please report it with the statement")
	ForeignQuery = define("FOREIGN_QUERY", other,
		"it reads another system, or tables that it does not name", OtherSystem)
	FlinkCatalogUnresolved = define("FLINK_CATALOG_UNRESOLVED", other,
		"%s, so the tables of %s keep their names in Flink")
	FlinkTableUnresolved = define("FLINK_TABLE_UNRESOLVED", other,
		"%s, so %s keeps its name in Flink")
	AlterSkipped = define("ALTER_SKIPPED", unsupportedCode,
		"the change of %s is not analyzed")
	ColumnNotInTable = define("COLUMN_NOT_IN_TABLE", columnMismatch,
		"the known schema of the table has no such column")
	ColumnsByPattern = define("COLUMNS_BY_PATTERN", other,
		"the expression makes a column for each match; they are shown as one")
	TooManyTemporaries = define("TOO_MANY_TEMPORARIES", other,
		"too many temporary or renamed tables; not all flows are followed through them")
	StructFieldsUnknown = define("STRUCT_FIELDS_UNKNOWN", other,
		"the fields of the struct are not known")
	ArrayFieldAmbiguous = define("ARRAY_FIELD_AMBIGUOUS", other,
		"several arrays may have this field, and their types are not known")
	ArgumentMayBeTable = define("ARGUMENT_MAY_BE_TABLE", other,
		"no table has this column; it may be a table that %s reads")
	FunctionInputsUnknown = define("FUNCTION_INPUTS_UNKNOWN", other,
		"it is not known what the function reads")
	SessionDependentName = define("SESSION_DEPENDENT_NAME", sessionSetting,
		"it may be in another schema or database because of %s")
	CommonColumnsUnknown = define("COMMON_COLUMNS_UNKNOWN", other,
		"the common columns are not known, because the schema of %s is not")
	AnalysisTooDeep = define("ANALYSIS_TOO_DEEP", other,
		"nested too deeply")
	TooManyExpressions = define("TOO_MANY_EXPRESSIONS", other,
		"too many expressions")
	SQLOverLimit = define("SQL_OVER_LIMIT", other,
		"the script %s")
	SQLCutAtLimit = define("SQL_CUT_AT_LIMIT", other,
		"the script %s; the lineage of the rest is missing")
	TooManySources = define("TOO_MANY_SOURCES", other,
		"too many sources; only some of them are listed")
	TableNameSkipped = define("TABLE_NAME_SKIPPED", syntax,
		"this name of a table was not understood")
	AssignedColumnAmbiguous = define("ASSIGNED_COLUMN_AMBIGUOUS", other,
		"it is not known to which table the assigned column belongs")
	FieldsOverLimit = define("FIELDS_OVER_LIMIT", other,
		"the script %s; further fields are not told apart")
	CursorUnknown = define("CURSOR_UNKNOWN", other,
		"the query of the cursor is not known")
	FunctionColumnsUnknown = define("FUNCTION_COLUMNS_UNKNOWN", other,
		"the columns that the function returns are not known")
	PivotColumns = define("PIVOT_COLUMNS", other,
		"the columns of PIVOT are named after values in the data")
	RecordFieldsUnknown = define("RECORD_FIELDS_UNKNOWN", other,
		"the fields of the record are not known")
	ColumnTableUnknown = define("COLUMN_TABLE_UNKNOWN", other,
		"several tables may have this column, and their schemas are not known")
	ColumnNotInScope = define("COLUMN_NOT_IN_SCOPE", columnMismatch,
		"no table in scope has this column")
	SchemaUnknown = define("SCHEMA_UNKNOWN", other,
		"the schema of %s is not known")
	StarEmpty = define("STAR_EMPTY", other,
		"it selects no column")
	TypeOverLimit = define("TYPE_OVER_LIMIT", other,
		"the type of %s %s")
	ColumnAmbiguous = define("COLUMN_AMBIGUOUS", other,
		"several tables have this column")
	QualifierNotInScope = define("QUALIFIER_NOT_IN_SCOPE", other,
		"no table in scope is named %s")
	RowLacksField = define("ROW_LACKS_FIELD", other,
		"the row has no field of this name")
	RecordTooWide = define("RECORD_TOO_WIDE", other,
		"the record has too many fields")
	TooManyAssignments = define("TOO_MANY_ASSIGNMENTS", other,
		"the variable is set in too many places")
)
