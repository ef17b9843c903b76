package problem

// Airflow DAGs.
var (
	DependencyUnknown = define("DEPENDENCY_UNKNOWN", other,
		"this line sets a dependency on an unknown task")
	ScriptMissing = define("SCRIPT_MISSING", missingFile,
		"runs %s, which was not found", SoundText)
	OperatorUnsupported = define("OPERATOR_UNSUPPORTED", other,
		"the task uses %s, whose lineage cannot be derived from the DAG file")
	CallableMissing = define("CALLABLE_MISSING", missingFile,
		"the task calls %s, which was not found", SoundText)
	DynamicTaskName = define("DYNAMIC_TASK_NAME", runTime,
		"the name of the task %s depends on a value that is only known at run time", SoundText)
	DynamicJobConfiguration = define("DYNAMIC_JOB_CONFIGURATION", runTime,
		"the configuration of the job is only known at run time", SoundText)
)

// Databricks bundles.
var (
	GuessedBundleTarget = define("GUESSED_BUNDLE_TARGET", other,
		"the bundle %s is assumed to use the target %s (override with --var DATABRICKS_BUNDLE_TARGET)")
	BundleMutators = define("BUNDLE_MUTATORS", other,
		"Python mutators are not evaluated and may change a job's parameters")
	BundleFileUnread = define("BUNDLE_FILE_UNREAD", other,
		"%s can't be read, and may change what a program gets")
	BundlePythonResources = define("BUNDLE_PYTHON_RESOURCES", other,
		"Python resources are not evaluated and may change a job's parameters")
	InBundle = define("IN_BUNDLE", other,
		"in the bundle %s, %s")
	BundleSetting = define("BUNDLE_SETTING", unsupportedCode,
		"the setting %s is not analyzed and may change a job's parameters")
	PipelineSchemaIgnored = define("PIPELINE_SCHEMA_IGNORED", other,
		"the catalog and the schema of the pipeline %s are not applied to SQL files")
	SubmitConfSkipped = define("SUBMIT_CONF_SKIPPED", unsupportedCode,
		"the --conf of a spark_submit_task is not analyzed")
)

// Library calls and notebook cells.
var (
	CollectedValue = define("COLLECTED_VALUE", unsupportedCode,
		"a value is extracted from query results by code that is not analyzed")
	ExecSkipped = define("EXEC_SKIPPED", unsupportedCode,
		"code passed to exec is not analyzed")
	AttachedServer = define("ATTACHED_SERVER", other,
		"tables on the attached server are treated as DuckDB tables")
	DynamicAssignments = define("DYNAMIC_ASSIGNMENTS", runTime,
		"the columns that are set are only known at run time", ColumnsOnly, SoundText)
	SinkClassSkipped = define("SINK_CLASS_SKIPPED", unsupportedCode,
		"the data is sent to %s, which is not analyzed")
	StreamStoresUnknown = define("STREAM_STORES_UNKNOWN", other,
		"the topics or tables of the %s are not known")
	SQLToUnknownClient = define("SQL_TO_UNKNOWN_CLIENT", other,
		"passes SQL to %s, which is not a recognized database client")
	CellLanguage = define("CELL_LANGUAGE", unsupportedCode,
		"the cell is not analyzed because its language differs from the notebook's")
	DataOriginUnknown = define("DATA_ORIGIN_UNKNOWN", unknownOrigin,
		"the data in %s comes from code that is not analyzed")
	FrameOriginSkipped = define("FRAME_ORIGIN_SKIPPED", unsupportedCode,
		"a DataFrame gets its data from %s, which is not analyzed")
	SQLAlchemySkipped = define("SQLALCHEMY_SKIPPED", unsupportedCode,
		"a statement built with SQLAlchemy is not analyzed")
	ColumnOriginUnknown = define("COLUMN_ORIGIN_UNKNOWN", unsupportedCode,
		"a column gets its value from code that is not analyzed")
	DynamicExpectation = define("DYNAMIC_EXPECTATION", runTime,
		"an expectation that drops rows is only known at run time", SoundText)
)

// Evaluating a program.
var (
	TooManyBranches = define("TOO_MANY_BRANCHES", other,
		"the program has too many branches to analyze them all")
	ProgramOverLimit = define("PROGRAM_OVER_LIMIT", other,
		"the program was only partly read because it %s")
	ProgramSyntax = define("PROGRAM_SYNTAX", syntax,
		"the statement was not understood: %s")
	DynamicName = define("DYNAMIC_NAME", runTime,
		"the %s %s depends on a value that is only known at run time", SoundText)
	VariableInName = define("VARIABLE_IN_NAME", missingValue,
		"%s has no value, so it is left unresolved in the table name %s")
	DynamicSQL = define("DYNAMIC_SQL", runTime,
		"the SQL comes from %s, which is only known at run time", SoundText)
	DynamicSQLPart = define("DYNAMIC_SQL_PART", runTime,
		"a part of the SQL%s is %s, which is only known at run time", SoundText)
	DynamicTableColumns = define("DYNAMIC_TABLE_COLUMNS", runTime,
		"the columns of %s%s are only known at run time", SoundText)
)

// DataFrames and files.
var (
	TableFromFiles = define("TABLE_FROM_FILES", unsupportedCode,
		"%s creates a table from files, which is not analyzed")
	ColumnFunctionSkipped = define("COLUMN_FUNCTION_SKIPPED", unsupportedCode,
		"a column is computed by %s, which is not analyzed")
	DynamicWindow = define("DYNAMIC_WINDOW", runTime,
		"a window is only known at run time", SoundText)
	SelectionByType = define("SELECTION_BY_TYPE", unsupportedCode,
		"column types are not analyzed, so a selection by type may include any column", ColumnsOnly)
	DynamicOperands = define("DYNAMIC_OPERANDS", runTime,
		"the columns that %s gets are only known at run time", SoundText)
	FrameColumnsUnknown = define("FRAME_COLUMNS_UNKNOWN", unsupportedCode,
		"the columns of a DataFrame are computed by code that is not analyzed")
	FrameOriginUnknown = define("FRAME_ORIGIN_UNKNOWN", unsupportedCode,
		"Headwater could not determine where %s comes from")
	DynamicSourceTable = define("DYNAMIC_SOURCE_TABLE", runTime,
		"the table of the data source %s is only known at run time", SoundText)
	DynamicSourceQuery = define("DYNAMIC_SOURCE_QUERY", runTime,
		"the query of the data source is only known at run time", SoundText)
	SinkFunctionSkipped = define("SINK_FUNCTION_SKIPPED", unsupportedCode,
		"the data is sent to a function, which is not analyzed")
	DynamicDownload = define("DYNAMIC_DOWNLOAD", runTime,
		"downloads %s, which is only known at run time", SoundText)
)

// Templates in the arguments of tasks.
var (
	TaskTemplateFailed = define("TASK_TEMPLATE_FAILED", template,
		"the template%s could not be rendered: %s")
	NeedFilter = define("NEED_FILTER", other,
		"the result of the filter %s")
	TaskTemplateNeeds = define("TASK_TEMPLATE_NEEDS", template,
		"the template needs %s%s, which is only known at run time", SoundText, TemplateInput)
	IncludeMissing = define("INCLUDE_MISSING", missingFile,
		"%s was not found")
)

// Code that is not analyzed.
var (
	ForTable = define("FOR_TABLE", other,
		"for %s, %s")
	MayChangeData = define("MAY_CHANGE_DATA", unsupportedCode,
		"%s could not be analyzed and may change the data")
	CheckMayChangeData = define("CHECK_MAY_CHANGE_DATA", unsupportedCode,
		"%s could not be analyzed and may change the data")
	MayChangeSQL = define("MAY_CHANGE_SQL", unsupportedCode,
		"%s could not be analyzed and may change the SQL")
	DataToUnknownCode = define("DATA_TO_UNKNOWN_CODE", unsupportedCode,
		"passes data to %s, which is not analyzed")
)
