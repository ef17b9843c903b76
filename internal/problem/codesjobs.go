package problem

// Reported jobs and query logs.
var (
	OnlyFailed = define("ONLY_FAILED", failedJob,
		"all of its runs have failed, so it has no lineage")
	ManyColumnsUnresolved = define("MANY_COLUMNS_UNRESOLVED", missingColumns,
		"the sources of many columns are not known")
	FieldRemoved = define("FIELD_REMOVED", other,
		"it removes or sets %s, but this result still includes the field's earlier lineage")
	FieldsByPosition = define("FIELDS_BY_POSITION", other,
		"it fills the fields of %s by position, and a downstream job uses different field names")
	GuessedTraceSchema = define("GUESSED_TRACE_SCHEMA", other,
		"its traces do not include a search path, so the schema was guessed for %s")
	ColumnsUnresolved = define("COLUMNS_UNRESOLVED", missingColumns,
		"the sources of %s are not known")
	StarWithoutDefinition = define("STAR_WITHOUT_DEFINITION", missingColumns,
		"no table definition was found for a table that SELECT * reads", OnlyLacksColumnList)
	TraceUseUnclear = define("TRACE_USE_UNCLEAR", other,
		"its traces do not show exactly what it reads and writes in %s")
	DataStoresUnknown = define("DATA_STORES_UNKNOWN", other,
		"no data store is known for %s")
	ProducerIncomplete = define("PRODUCER_INCOMPLETE", other,
		"its producer says so")
	SQLTooLarge = define("SQL_TOO_LARGE", other,
		"its SQL is too large to be analyzed")
	WriteRefused = define("WRITE_REFUSED", other,
		"its producer may not report that it changes %s")
	NamesInCycle = define("NAMES_IN_CYCLE", other,
		"the symlinks, renames or copies of its tables form a cycle, so its lineage is one of several possible "+
			"ones")
	TooManyVariants = define("TOO_MANY_VARIANTS", other,
		"its runs differ in too many ways, so older ones are left out (at most %s variants, and %s that have run "+
			"once)")
	GuessedLogSchema = define("GUESSED_LOG_SCHEMA", other,
		"%s is a guess: %s schemas have %s, and the log has no search path")
	LoggedQueryOverLimit = define("LOGGED_QUERY_OVER_LIMIT", other,
		"its analysis took too long, or exceeds a limit on its columns or flows")
	TableFunctionSkipped = define("TABLE_FUNCTION_SKIPPED", unsupportedCode,
		"a table function reads files or another server, which is not analyzed")
	LoggedQueryPartial = define("LOGGED_QUERY_PARTIAL", other,
		"%s")
)
