package problem

// Tasks of any type.
var (
	SeveralTasks = define("SEVERAL_TASKS", other,
		"the configuration defines several tasks: send each on its own, or read the file with headwater scan")
	TaskOverLimit = define("TASK_OVER_LIMIT", other,
		"the task %s")
	LineageCut = define("LINEAGE_CUT", other,
		"lineage is missing: %s")
	TaskDatabaseUnset = define("TASK_DATABASE_UNSET", other,
		"no database is specified, so lineage is recorded only for tables that are already known or match a rule")
)

// Azkaban flows.
var (
	TimeZoneUnknown = define("TIME_ZONE_UNKNOWN", other,
		"the time zone %s is not known")
	FlowNodeUnnamed = define("FLOW_NODE_UNNAMED", other,
		"a node has no name")
	FlowNodeMissing = define("FLOW_NODE_MISSING", other,
		"the flow has no node %s")
	FlowJobMissing = define("FLOW_JOB_MISSING", missingFile,
		"the job %s was not found")
	FlowJobUnsupported = define("FLOW_JOB_UNSUPPORTED", other,
		"the job %s is of type %q, so its lineage cannot be derived from the flow file")
)

// Change data capture.
var (
	CapturedTablesUnknown = define("CAPTURED_TABLES_UNKNOWN", other,
		"it captures changes from %s, but the tables there are unknown")
	CapturedTablesInferred = define("CAPTURED_TABLES_INFERRED", other,
		"the tables of %s are unknown, so they were inferred from the tasks that consume its changes")
	CanalMode = define("CANAL_MODE", unsupportedCode,
		"the Canal mode %s is not analyzed")
	CanalFieldFilter = define("CANAL_FIELD_FILTER", unsupportedCode,
		"the filter of fields is not read, so the topics may lack some columns", ColumnsOnly)
	HashedTableName = define("HASHED_TABLE_NAME", other,
		"Snowflake adds a hash to the name of the table for the topic %s: name it in snowflake.topic2table.map")
)

// DataX jobs.
var (
	InvalidConfiguration = define("INVALID_CONFIGURATION", other,
		"not valid %s: %s")
	JobWithoutContent = define("JOB_WITHOUT_CONTENT", other,
		"the job has no content")
	PluginWithoutPath = define("PLUGIN_WITHOUT_PATH", other,
		"%s has no path")
	PluginWithoutTable = define("PLUGIN_WITHOUT_TABLE", other,
		"%s has no table")
	PluginUnsupported = define("PLUGIN_UNSUPPORTED", other,
		"the plugin %q is not supported")
)

// DolphinScheduler workflows.
var (
	AwaitedTaskMissing = define("AWAITED_TASK_MISSING", missingFile,
		"%s waits for the workflow or task with the code %s, which was not found", SoundText)
	ExportedTaskUnsupported = define("EXPORTED_TASK_UNSUPPORTED", other,
		"%s is of type %s, so its lineage cannot be derived from the export")
)

// Flink CDC, Flume, Kafka Connect and Maxwell.
var (
	PipelineWithoutSource = define("PIPELINE_WITHOUT_SOURCE", other,
		"the pipeline has no source")
	PipelineSourceIncomplete = define("PIPELINE_SOURCE_INCOMPLETE", other,
		"the source needs a type and tables")
	SinkUnknown = define("SINK_UNKNOWN", other,
		"the sink %q is not known")
	FlumeSourceUnknown = define("FLUME_SOURCE_UNKNOWN", other,
		"cannot tell where the Flume source %s gets its events")
	FlumeSinkUnknown = define("FLUME_SINK_UNKNOWN", other,
		"cannot tell where the Flume sink %s sends its events")
	FlumeHeaderAssumed = define("FLUME_HEADER_ASSUMED", other,
		"the header %s is assumed to hold the table name, and the directories were inferred from the jobs that "+
			"load them")
	ConnectorClassMissing = define("CONNECTOR_CLASS_MISSING", other,
		"there is no connector.class")
	DynamicTopic = define("DYNAMIC_TOPIC", runTime,
		"the transform %s chooses the topic at run time")
	ConnectTransformUnsupported = define("CONNECT_TRANSFORM_UNSUPPORTED", other,
		"the transform %s is not supported, so its output columns are unknown")
	MaxwellProducer = define("MAXWELL_PRODUCER", unsupportedCode,
		"the Maxwell producer %s is not analyzed")
	MaxwellScript = define("MAXWELL_SCRIPT", unsupportedCode,
		"the JavaScript filter is not analyzed, but it may change rows and topics")
	TopicByChangeType = define("TOPIC_BY_CHANGE_TYPE", other,
		"the topic %s depends on the type of each change")
	MaxwellFilterInvalid = define("MAXWELL_FILTER_INVALID", other,
		"the filter is not understood from %q on")
)

// Reading a task, and the patterns and programs in it.
var (
	TaskCutAtLimit = define("TASK_CUT_AT_LIMIT", other,
		"the task was only partly read because it %s")
	TaskTypeUnknown = define("TASK_TYPE_UNKNOWN", other,
		"there is no parser for the type %q")
	TaskParserFailed = define("TASK_PARSER_FAILED", other,
		"the parser for %s failed: %s")
	DynamicScriptName = define("DYNAMIC_SCRIPT_NAME", runTime,
		"runs %s, whose name is only known at run time", SoundText)
	AllTablesUnknown = define("ALL_TABLES_UNKNOWN", other,
		"reads all tables of %s, which are not known")
	PatternInvalid = define("PATTERN_INVALID", other,
		"the pattern %s is not understood")
	PatternUnmatched = define("PATTERN_UNMATCHED", other,
		"no known name in %s matches the pattern %s")
	DataOriginUncertain = define("DATA_ORIGIN_UNCERTAIN", other,
		"cannot tell whether the data in %s comes from %s, which the program reads")
	ProgramSkipped = define("PROGRAM_SKIPPED", other,
		"%s runs a program whose lineage cannot be derived from this script")
)

// The queries and rows of tasks that copy data.
var (
	QueryServerUnknown = define("QUERY_SERVER_UNKNOWN", other,
		"the server of the query is not known")
	QuerySyntax = define("QUERY_SYNTAX", syntax,
		"the query was not understood: %s")
	QueryColumnUnknown = define("QUERY_COLUMN_UNKNOWN", other,
		"no table of the query has the column %s", ColumnsOnly)
	QueryInvalid = define("QUERY_INVALID", syntax,
		"the query was not understood")
	PathUnset = define("PATH_UNSET", other,
		"no path is given")
	TableUnset = define("TABLE_UNSET", other,
		"no table is given")
	TableServerUnknown = define("TABLE_SERVER_UNKNOWN", other,
		"the server of the table %s is not known")
	ColumnIndexTooHigh = define("COLUMN_INDEX_TOO_HIGH", other,
		"%s has %s columns, and none with the index %s", ColumnsOnly)
	RowsLackColumn = define("ROWS_LACK_COLUMN", other,
		"the rows have no column %s", ColumnsOnly)
	ColumnCountsDiffer = define("COLUMN_COUNTS_DIFFER", columnMismatch,
		"%s columns are read, but %s gets %s", ColumnsOnly)
)

// SeaTunnel jobs.
var (
	SourceOrSinkMissing = define("SOURCE_OR_SINK_MISSING", other,
		"the job needs a source and a sink")
	TooManyStreams = define("TOO_MANY_STREAMS", other,
		"more than %s tables pass one plugin")
	PluginOutputMissing = define("PLUGIN_OUTPUT_MISSING", other,
		"no plugin has the output %s")
	SinkLacksTable = define("SINK_LACKS_TABLE", other,
		"the sink has no table for %s")
	SinkStatementInvalid = define("SINK_STATEMENT_INVALID", other,
		"the statement of the sink is not understood")
	TransformUnsupported = define("TRANSFORM_UNSUPPORTED", other,
		"the transform %q is not supported, so its output columns are unknown")
)

// Commands and the files that they read.
var (
	ConditionalSetting = define("CONDITIONAL_SETTING", sessionSetting,
		"a setting depends on \\if, so the tables after it may be in another schema")
	ConnectTargetUnknown = define("CONNECT_TARGET_UNKNOWN", sessionSetting,
		"the target of \\connect is not known, so the tables after it may be in another database")
	Gexec = define("GEXEC", runTime,
		"\\gexec runs SQL that is only known at run time", SoundText)
	FileToUnknownClient = define("FILE_TO_UNKNOWN_CLIENT", other,
		"passes %s to %s, which is not a recognized database client")
	SnowplowInvalid = define("SNOWPLOW_INVALID", other,
		"the definitions of Snowplow are not valid: %s")
	SourcedFileMissing = define("SOURCED_FILE_MISSING", missingFile,
		"sources %s, which was not found, so statements are left out")
	SourcedFileNeeded = define("SOURCED_FILE_NEEDED", missingFile,
		"needs %s, which %s sources, and which was not found", SoundText)
	SavedJob = define("SAVED_JOB", other,
		"runs the saved job %s, which is defined in Sqoop's metastore")
	DataToUnknownProgram = define("DATA_TO_UNKNOWN_PROGRAM", unsupportedCode,
		"passes data to another program, which is not analyzed")
	StandardInputUnknown = define("STANDARD_INPUT_UNKNOWN", other,
		"%s is loaded from the standard input, whose source is not known")
	TemporaryLoadSkipped = define("TEMPORARY_LOAD_SKIPPED", unsupportedCode,
		"the data loaded into the temporary table %s is not analyzed")
	FieldOriginUnknown = define("FIELD_ORIGIN_UNKNOWN", unsupportedCode,
		"Headwater could not determine where field %s of the data for %s comes from")
	LoadTableInvalid = define("LOAD_TABLE_INVALID", other,
		"the table %s is not understood")
)

// Tracking plans.
var (
	EventIncomplete = define("EVENT_INCOMPLETE", other,
		"the event %q needs a name, and a topic or tables")
	TrackingPlanOverLimit = define("TRACKING_PLAN_OVER_LIMIT", other,
		"the tracking plan %s")
	TrackingPlanInvalid = define("TRACKING_PLAN_INVALID", other,
		"the tracking plan is not valid: %s")
)

// Shell syntax.
var (
	ShellOverLimit = define("SHELL_OVER_LIMIT", other,
		"the script was only partly read because it %s")
	ShellSyntax = define("SHELL_SYNTAX", syntax,
		"syntax error: %s")
	ShellUnclosed = define("SHELL_UNCLOSED", syntax,
		"syntax error: %s", NeverClosed)
)
