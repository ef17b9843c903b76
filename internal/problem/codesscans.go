package problem

// Scans.
var (
	SheetColumnUnknown = define("SHEET_COLUMN_UNKNOWN", other,
		"the column %q is none of %s, and is ignored")
	SheetRowUnnamed = define("SHEET_ROW_UNNAMED", other,
		"the row needs a namespace and a name")
	SheetRowTooLong = define("SHEET_ROW_TOO_LONG", other,
		"the row has more cells than the header; quote the text")
	SubmoduleSkipped = define("SUBMODULE_SKIPPED", other,
		"submodules are not fetched; add this one as a source of its own")
	SchemaHidden = define("SCHEMA_HIDDEN", other,
		"this schema is no longer visible: either it was dropped, or the database user lost access. Its objects "+
			"are kept until %s")
	SchemaReferenceMissing = define("SCHEMA_REFERENCE_MISSING", other,
		"the schema refers to %s, which is not among its references; the fields there are missing")
	WordsInUnsupportedFile = define("WORDS_IN_UNSUPPORTED_FILE", unsupportedFile,
		"a string in the file looks like a table name, but Headwater does not analyze this file type")
	DisabledBySettings = define("DISABLED_BY_SETTINGS", other,
		"the project's settings disable this model")
	ActionDisabled = define("ACTION_DISABLED", other,
		"the action is disabled, so its upstream tables are omitted")
	TableAsArgument = define("TABLE_AS_ARGUMENT", unsupportedCode,
		"the script passes a table name to a command that is not analyzed")
	SQLInUnsupportedFile = define("SQL_IN_UNSUPPORTED_FILE", unsupportedFile,
		"the file contains SQL, but Headwater does not analyze this file type")
	UnusedSQLInCode = define("UNUSED_SQL_IN_CODE", unsupportedCode,
		"the code contains SQL or a table name, but Headwater could not determine how it is used")
	TablesInUnsupportedFile = define("TABLES_IN_UNSUPPORTED_FILE", unsupportedFile,
		"the file mentions tables, but Headwater does not analyze this file type")
	SQLInString = define("SQL_IN_STRING", runTime,
		"some SQL could not be analyzed because it is built at run time or sent to another server")
	TableInDynamicCall = define("TABLE_IN_DYNAMIC_CALL", runTime,
		"a table name may be used in SQL that is built at run time and could not be analyzed")
	RemoteSQL = define("REMOTE_SQL", other,
		"the SQL reads from another system or from an unknown query", OtherSystem)
	DestinationUnknown = define("DESTINATION_UNKNOWN", unknownTarget,
		"the query's destination table is unknown")
	DefinitionLacksColumn = define("DEFINITION_LACKS_COLUMN", columnMismatch,
		"%s has no column %s in %s:%s", ColumnsOnly)
	TooManyValues = define("TOO_MANY_VALUES", columnMismatch,
		"the statement has %s too many for %s")
	TooFewValues = define("TOO_FEW_VALUES", columnMismatch,
		"the statement has %s too few for %s")
	TargetWithoutDefinition = define("TARGET_WITHOUT_DEFINITION", missingColumns,
		"no table definition was found for %s, so its column names are inferred from the "+
			"query", OnlyLacksColumnList)
	DefinitionsConflict = define("DEFINITIONS_CONFLICT", columnMismatch,
		"%s is also defined with different columns at %s:%s, and that definition is used")
	ContractInvalid = define("CONTRACT_INVALID", other,
		"the contract could not be read: %s")
	ContractWithoutServer = define("CONTRACT_WITHOUT_SERVER", other,
		"the contract does not specify a database or Kafka server; add one, or scan with --namespace")
	GuessedEncoding = define("GUESSED_ENCODING", other,
		"the file is not valid UTF-8, so it was read as %s")
	ArchiveUnreadable = define("ARCHIVE_UNREADABLE", other,
		"the archive can't be read: %s")
	ArchiveCorrupt = define("ARCHIVE_CORRUPT", other,
		"the archive is corrupt: %s")
	GuessedDatabase = define("GUESSED_DATABASE", other,
		"the SQL in %s is assumed to run in database %s, %s (to override, set schema: DATABASE.dbo in %s)")
	GuessedDbtSchema = define("GUESSED_DBT_SCHEMA", other,
		"no profile sets a schema for the dbt project %s, so the schema is assumed to be %s (to override, set "+
			"schema in %s)")
	OfMetric = define("OF_METRIC", other,
		"the metric %s: %s")
	FileBinary = define("FILE_BINARY", other,
		"the file is binary")
	FileSpecial = define("FILE_SPECIAL", unsupportedCode,
		"it is a named pipe, a socket or a device, and is not read")
	FileTooLarge = define("FILE_TOO_LARGE", other,
		"the file is larger than %s MiB")
	FileUnreadable = define("FILE_UNREADABLE", other,
		"the file can't be read: %s")
	FolderUnreadable = define("FOLDER_UNREADABLE", other,
		"the folder can't be read: %s")
	SymlinkBroken = define("SYMLINK_BROKEN", other,
		"the symbolic link is broken")
	SymlinkLoop = define("SYMLINK_LOOP", other,
		"the symbolic link forms a loop")
	SymlinkOutside = define("SYMLINK_OUTSIDE", unsupportedCode,
		"the symbolic link points outside the scanned directory, so it is not analyzed")
	FileSystemUnknown = define("FILE_SYSTEM_UNKNOWN", other,
		"%s may be an HDFS path, but the program does not set fs.defaultFS")
	GuessedDefaultSchema = define("GUESSED_DEFAULT_SCHEMA", other,
		"unqualified tables in %s are assumed to be in schema %s, although other files create some of them in "+
			"another schema (to override, set schema in %s)")
	NamedWithoutRef = define("NAMED_WITHOUT_REF", other,
		"tables referenced without ref() are treated as separate from same-named models in the dbt project %s, "+
			"whose database or schema is unknown (add a profiles.yml or a manifest to provide it)")
	GuessedSeparateServer = define("GUESSED_SEPARATE_SERVER", other,
		"the connection %s is assumed to be a separate server, because a table is copied from it to a table with "+
			"the same name (set AIRFLOW_CONN_… to provide its address)")
	GuessedSharedServer = define("GUESSED_SHARED_SERVER", other,
		"the connections %s are assumed to share a server, so same-named tables are merged (set AIRFLOW_CONN_… to"+
			" override)")
	GuessedVariable = define("GUESSED_VARIABLE", other,
		"${%s} is assumed to be %s in standalone SQL files, because scripts pass that value to other files "+
			"(override with --var)")
	WordsInCode = define("WORDS_IN_CODE", unsupportedCode,
		"a string in the code looks like a table name, but Headwater could not determine how it is used")
	InvalidJSONLines = define("INVALID_JSON_LINES", other,
		"invalid JSON at or after this line: %s")
	InvalidJSON = define("INVALID_JSON", other,
		"invalid JSON: %s")
	TruncatedJSON = define("TRUNCATED_JSON", other,
		"invalid JSON: the file is truncated")
	GuessedOwner = define("GUESSED_OWNER", other,
		"unqualified tables in %s are assumed to be in schema %s, based on qualified references to many of them "+
			"(to override, set schema in %s)")
	TransformationUnknown = define("TRANSFORMATION_UNKNOWN", unsupportedCode,
		"Headwater could not determine how the code transforms the columns")
	TemporaryNotCreated = define("TEMPORARY_NOT_CREATED", other,
		"neither this file nor its callers create %s")
	GuessedCurrentSchema = define("GUESSED_CURRENT_SCHEMA", other,
		"unqualified tables in %s are assumed to be in schema %s, based on how other files refer to them (to "+
			"override, set schema in %s)")
	SwapAcrossFiles = define("SWAP_ACROSS_FILES", unsupportedCode,
		"%s is replaced by %s through a rename, which is not analyzed across files")
	TargetFromComment = define("TARGET_FROM_COMMENT", other,
		"each query is assumed to write to the table named in its comments or in a nearby config file")
	GuessedTarget = define("GUESSED_TARGET", other,
		"%s (to override, set queries in .headwater.yml)")
	TargetFromPath = define("TARGET_FROM_PATH", other,
		"each query in %s is assumed to write to the table named in its file path")
	NeedVariable = define("NEED_VARIABLE", other,
		"the variable %s")
	TemplateNeedsVariable = define("TEMPLATE_NEEDS_VARIABLE", template,
		"the template needs %s; set it with --var", SoundText, TemplateInput)
	FileTruncated = define("FILE_TRUNCATED", syntax,
		"the file appears to be truncated, so statements are probably missing from it")
	ValuesFromFile = define("VALUES_FROM_FILE", other,
		"values for SQL variables were taken from %s (override with --var)")
	ValuesFromComments = define("VALUES_FROM_COMMENTS", other,
		"values for SQL variables were taken from usage examples in the files' comments (override with --var)")
	ValuesFromCode = define("VALUES_FROM_CODE", other,
		"values for SQL variables were taken from code or nearby config files (override with --var)")
	SettingsFromFiles = define("SETTINGS_FROM_FILES", other,
		"values for program settings were taken from other files (override with --var)")
	ItemsWithheld = define("ITEMS_WITHHELD", other,
		"some items were not updated because they may depend on definitions in %s")
)
