package problem

// Looker, Power BI and Tableau files.
var (
	LookMLOld = define("LOOKML_OLD", unsupportedCode,
		"it has the LookML of before 2017, which is YAML and is not read")
	ExtendedTilesSkipped = define("EXTENDED_TILES_SKIPPED", other,
		"the tiles of the dashboard that it extends are not read")
	ExploreMissing = define("EXPLORE_MISSING", other,
		"the explore %s is missing", LacksDefinition)
	ExploreLacksView = define("EXPLORE_LACKS_VIEW", other,
		"the explore %s has no view %s", LacksDefinition)
	BaseExploreMissing = define("BASE_EXPLORE_MISSING", other,
		"the explore %s, which %s extends, is missing", LacksDefinition)
	PreambleSkipped = define("PREAMBLE_SKIPPED", unsupportedCode,
		"the tables in the sql_preamble of %s are not analyzed")
	JoinViewMissing = define("JOIN_VIEW_MISSING", other,
		"the view for %s is missing", LacksDefinition)
	JoinSQLSkipped = define("JOIN_SQL_SKIPPED", unsupportedCode,
		"the tables in the SQL of the join %s are not analyzed")
	ViewLacksField = define("VIEW_LACKS_FIELD", other,
		"the view %s has no field %s", LacksDefinition)
	ViewFieldCycle = define("VIEW_FIELD_CYCLE", other,
		"the field %s.%s is computed from itself")
	FieldTypeUnknown = define("FIELD_TYPE_UNKNOWN", other,
		"the type %s of the field %s.%s is not understood")
	LiquidFieldColumn = define("LIQUID_FIELD_COLUMN", other,
		"Liquid decides which column %s.%s reads")
	BaseViewMissing = define("BASE_VIEW_MISSING", other,
		"the view %s, which %s extends, is missing", LacksDefinition)
	BlockParameterUnknown = define("BLOCK_PARAMETER_UNKNOWN", other,
		"the parameter %s of %s is not understood, and may use other data")
	TileParameterUnknown = define("TILE_PARAMETER_UNKNOWN", other,
		"the parameter %s of the tile is not understood, and names a further field")
	FileParameterUnknown = define("FILE_PARAMETER_UNKNOWN", other,
		"the parameter %s is not understood, and may use data")
	RefinedBlockMissing = define("REFINED_BLOCK_MISSING", other,
		"it refines the %s %s, which is not among the files", LacksDefinition)
	RefinementOrder = define("REFINEMENT_ORDER", other,
		"%s and %s both refine %s, and a wildcard includes them in no defined order")
	PublishedNameUnknown = define("PUBLISHED_NAME_UNKNOWN", other,
		"Looker publishes %s under a name that no file has, so its readers are not known")
	ViewCycle = define("VIEW_CYCLE", other,
		"the view %s is derived from itself")
	ViewCustomSQL = define("VIEW_CUSTOM_SQL", unsupportedCode,
		"the view %s is built by custom SQL statements, which are not analyzed")
	LiquidBranches = define("LIQUID_BRANCHES", other,
		"its Liquid has too many branches")
	LiquidTable = define("LIQUID_TABLE", other,
		"Liquid or a constant of another project decides which table %s reads")
	ViewMissing = define("VIEW_MISSING", other,
		"the view %s is missing", LacksDefinition)
	LiquidColumn = define("LIQUID_COLUMN", other,
		"Liquid decides which column of %s is read")
	FieldWithoutView = define("FIELD_WITHOUT_VIEW", other,
		"the field %s has no view", LacksDefinition)
	PowerBIOld = define("POWER_BI_OLD", other,
		"the model has its queries in the format of before 2020; save it again with Power BI Desktop")
	UnionByPosition = define("UNION_BY_POSITION", unsupportedCode,
		"UNION matches the columns of %s by position, which is not analyzed")
	SemanticModelLacksTable = define("SEMANTIC_MODEL_LACKS_TABLE", other,
		"the semantic model has no table %s", LacksDefinition)
	ColumnOrMeasureMissing = define("COLUMN_OR_MEASURE_MISSING", other,
		"there is no column or measure %s", LacksDefinition)
	DAXCallsOverLimit = define("DAX_CALLS_OVER_LIMIT", other,
		"its functions call each other too often to be followed")
	ExternalMeasure = define("EXTERNAL_MEASURE", unsupportedCode,
		"it is a measure of another semantic model, which is not analyzed")
	DAXFunctionUnknown = define("DAX_FUNCTION_UNKNOWN", unsupportedCode,
		"the definition of the function %s is missing or not understood", LacksDefinition)
	DAXAllDates = define("DAX_ALL_DATES", other,
		"%s takes its range from all dates in the model, which are not listed as its sources")
	DAXAllColumns = define("DAX_ALL_COLUMNS", other,
		"%s reads all columns in the model, which are not listed as its sources")
	DAXArgumentTable = define("DAX_ARGUMENT_TABLE", unsupportedCode,
		"%s uses the table of its argument, which is not analyzed")
	DAXNaturalJoin = define("DAX_NATURAL_JOIN", other,
		"%s joins by the common columns, which are not listed as its sources")
	DAXPrintsTable = define("DAX_PRINTS_TABLE", other,
		"TOCSV or TOJSON may print any column of %s")
	VariationSkipped = define("VARIATION_SKIPPED", unsupportedCode,
		"the variation of %s leads to another table, which is not analyzed")
	DetailRowsSkipped = define("DETAIL_ROWS_SKIPPED", unsupportedCode,
		"the detail rows of %s name no column, and are not analyzed")
	ParameterColumnSkipped = define("PARAMETER_COLUMN_SKIPPED", unsupportedCode,
		"the column that sets the parameter %s is not analyzed")
	ChangeQuerySkipped = define("CHANGE_QUERY_SKIPPED", unsupportedCode,
		"the query that detects changes of %s is not analyzed")
	ObjectPartUnknown = define("OBJECT_PART_UNKNOWN", other,
		"the %s of %s is not understood, and may use other data")
	ModelPartUnknown = define("MODEL_PART_UNKNOWN", other,
		"the %s is not understood, and may use data")
	TableWithoutPartition = define("TABLE_WITHOUT_PARTITION", other,
		"the table %s has no partition; the file may be cut off")
	PartitionMissing = define("PARTITION_MISSING", other,
		"the partition of %s is missing", LacksDefinition)
	TableQueryCut = define("TABLE_QUERY_CUT", other,
		"the query of the table %s ends early; the file may be cut off")
	QueryEndMissing = define("QUERY_END_MISSING", other,
		"the end of the query %s is missing", LacksDefinition)
	PartitionTypeUnknown = define("PARTITION_TYPE_UNKNOWN", unsupportedCode,
		"a partition of %s has the type %s, which is not analyzed")
	ModelTableLacksColumn = define("MODEL_TABLE_LACKS_COLUMN", columnMismatch,
		"the table %s has no column %s")
	FieldsTooDeep = define("FIELDS_TOO_DEEP", other,
		"its fields are nested too deeply")
	FormulaCycle = define("FORMULA_CYCLE", other,
		"%s is computed from itself")
	NoSemanticModel = define("NO_SEMANTIC_MODEL", other,
		"the file has no semantic model")
	NoTableInFile = define("NO_TABLE_IN_FILE", other,
		"the file is empty, or has something else than a table")
	InvalidTMDL = define("INVALID_TMDL", other,
		"the line is no TMDL")
	SemanticModelMissing = define("SEMANTIC_MODEL_MISSING", other,
		"the semantic model %s is not among the files", LacksDefinition)
	VisualLacksField = define("VISUAL_LACKS_FIELD", other,
		"a calculation uses %s, which the visual does not show")
	PowerQueryInvalid = define("POWER_QUERY_INVALID", other,
		"the query %s is not understood: %s")
	PowerQueryWithoutSource = define("POWER_QUERY_WITHOUT_SOURCE", other,
		"the query %s connects to no known source")
	PowerQueryCycle = define("POWER_QUERY_CYCLE", other,
		"a query depends on itself")
	PowerQueryMissing = define("POWER_QUERY_MISSING", other,
		"the query %s is missing", LacksDefinition)
	PowerQueryOverLimit = define("POWER_QUERY_OVER_LIMIT", other,
		"its query is too long or calls itself")
	PowerQueryScript = define("POWER_QUERY_SCRIPT", unsupportedCode,
		"a script in %s is not analyzed at the column level")
	NativeQuerySkipped = define("NATIVE_QUERY_SKIPPED", unsupportedCode,
		"a native query of a source that is no known database is not read")
	AddressFromData = define("ADDRESS_FROM_DATA", other,
		"the address of a source is computed from data")
	PowerQueryFunction = define("POWER_QUERY_FUNCTION", unsupportedCode,
		"%s is not analyzed at the column level")
	ConnectorQuerySkipped = define("CONNECTOR_QUERY_SKIPPED", unsupportedCode,
		"the query for the connector %s is not read")
	PowerQueryTableUnknown = define("POWER_QUERY_TABLE_UNKNOWN", other,
		"it is not known which table of the database the query takes")
	PowerQueryStep = define("POWER_QUERY_STEP", unsupportedCode,
		"Table.%s is not analyzed at the column level")
	DynamicRename = define("DYNAMIC_RENAME", runTime,
		"the new names of columns are computed when the query runs")
	RelatedTable = define("RELATED_TABLE", unsupportedCode,
		"%s may be a related table, whose columns are not analyzed")
	DynamicSourceName = define("DYNAMIC_SOURCE_NAME", runTime,
		"the name of a source is computed when the query runs")
	ParameterUnset = define("PARAMETER_UNSET", other,
		"the parameter %s has no value, and stays in the name of a source")
	JoinedColumnAmbiguous = define("JOINED_COLUMN_AMBIGUOUS", other,
		"it is not known which of two joined tables has the column %s")
	CustomSQLPartial = define("CUSTOM_SQL_PARTIAL", other,
		"the SQL%s was only partly analyzed: %s")
	NotAQuery = define("NOT_A_QUERY", other,
		"the SQL is not a query, so its columns are unknown")
	InitialSQLCode = define("INITIAL_SQL_CODE", unsupportedCode,
		"the initial SQL runs code that is not analyzed, and that may fill %s")
	InitialSQLWrites = define("INITIAL_SQL_WRITES", other,
		"its initial SQL fills the table")
	NotAnExpression = define("NOT_AN_EXPRESSION", other,
		"a field's SQL is not a single expression")
	TableNameEmpty = define("TABLE_NAME_EMPTY", other,
		"the name of a table is empty; a constant or a parameter may lack its value")
	ReportTableUnknown = define("REPORT_TABLE_UNKNOWN", other,
		"the table %s is not known")
	ReportColumnAmbiguous = define("REPORT_COLUMN_AMBIGUOUS", other,
		"cannot tell which table has the column %s; scan the database too")
	TableLacksColumn = define("TABLE_LACKS_COLUMN", columnMismatch,
		"%s has no column %s", ColumnsOnly)
	QueryLacksColumn = define("QUERY_LACKS_COLUMN", columnMismatch,
		"its query has no column %s")
	InitialSQLHidden = define("INITIAL_SQL_HIDDEN", other,
		"the initial SQL fills %s, which is not in the lineage of that table")
	ReportColumnMissing = define("REPORT_COLUMN_MISSING", other,
		"there is no column %s")
	CubeSkipped = define("CUBE_SKIPPED", unsupportedCode,
		"the data source %s is a cube, which is not read")
	DataSourceMissing = define("DATA_SOURCE_MISSING", other,
		"the data source %s is missing", LacksDefinition)
	FieldCycle = define("FIELD_CYCLE", other,
		"the field %s is computed from itself")
	DataSourceLacksField = define("DATA_SOURCE_LACKS_FIELD", other,
		"the data source %s has no field %s", LacksDefinition)
	PublishedSourceMissing = define("PUBLISHED_SOURCE_MISSING", other,
		"the published data source %s is not among the files", LacksDefinition)
	DataSourceLacksTable = define("DATA_SOURCE_LACKS_TABLE", other,
		"the data source %s has no table %s", LacksDefinition)
	CalculationClassUnknown = define("CALCULATION_CLASS_UNKNOWN", other,
		"a calculation of the class %s is not understood")
	SourceElementUnknown = define("SOURCE_ELEMENT_UNKNOWN", other,
		"the element %s of %s is not understood, and may use other data")
	AttributeSkipped = define("ATTRIBUTE_SKIPPED", unsupportedCode,
		"the attribute %s of %s names another field, and is not analyzed")
	SheetElementUnknown = define("SHEET_ELEMENT_UNKNOWN", other,
		"the element %s is not understood, so it is not known which sheets need its fields")
	TableauFunctionUnknown = define("TABLEAU_FUNCTION_UNKNOWN", unsupportedCode,
		"the function %s is not analyzed, and may use other data")
	CustomSQLSkipped = define("CUSTOM_SQL_SKIPPED", unsupportedCode,
		"the custom SQL for a connection of the class %s is not read")
	RelationTypeUnknown = define("RELATION_TYPE_UNKNOWN", unsupportedCode,
		"a relation of the type %s is not analyzed")
	OnlyExtract = define("ONLY_EXTRACT", other,
		"only an extract is left of %s, which does not say where its data are from")
	InitialSQLSkipped = define("INITIAL_SQL_SKIPPED", unsupportedCode,
		"the initial SQL for a connection of the class %s is not read")
	RawSQLComputed = define("RAW_SQL_COMPUTED", other,
		"the SQL of a RAWSQL function is no single string")
	RawSQLWithoutDatabase = define("RAW_SQL_WITHOUT_DATABASE", unsupportedCode,
		"RAWSQL is not read, since %s has no known database")
	NotAWorkbook = define("NOT_A_WORKBOOK", other,
		"the file is no workbook or data source of Tableau: %s")
)
