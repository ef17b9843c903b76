package problem

// Dashboards and charts.
var (
	ChartDatabaseUnset = define("CHART_DATABASE_UNSET", unsupportedCode,
		"the SQL is not read, because there is no database like postgres://db:5432/shop")
	ChartSQLPartial = define("CHART_SQL_PARTIAL", other,
		"the SQL was only partly analyzed: %s")
	TableFromTemplate = define("TABLE_FROM_TEMPLATE", other,
		"a template decides which table is read: %s")
	NotSingleQuery = define("NOT_SINGLE_QUERY", other,
		"the SQL is not a single query, so it has no column-level lineage")
	OfItem = define("OF_ITEM", other,
		"the %s %q: %s")
	RepeatedForItems = define("REPEATED_FOR_ITEMS", other,
		"%s (and so for %s more)")
	DashboardTooLarge = define("DASHBOARD_TOO_LARGE", other,
		"the dashboard is too large")
	DashboardDuplicate = define("DASHBOARD_DUPLICATE", other,
		"the dashboard has the same uid as that in %s, which counts")
	LibraryPanelMissing = define("LIBRARY_PANEL_MISSING", other,
		"the library panel %s is missing")
	DataSourceFromVariable = define("DATA_SOURCE_FROM_VARIABLE", other,
		"the variable %s chooses the data source; it is taken to be %s")
	QueriesNotSQL = define("QUERIES_NOT_SQL", other,
		"queries of the data source %s that are not SQL are not read, so their charts depend on all of it")
	NameFromVariable = define("NAME_FROM_VARIABLE", other,
		"the variable %s chooses a table or a column; it is taken to be %s")
	ConnectionServerUnknown = define("CONNECTION_SERVER_UNKNOWN", other,
		"the server of the database %s is not known, so it is called %s (--namespace)")
	ItemPartUnread = define("ITEM_PART_UNREAD", other,
		"the %s %q needs a %s that could not be read")
	CardMissing = define("CARD_MISSING", other,
		"the card %s is missing")
	FilterPartUnread = define("FILTER_PART_UNREAD", other,
		"the filter %q needs a %s that could not be read")
	CardListFailed = define("CARD_LIST_FAILED", other,
		"%s; the cards of collections and dashboards were read one by one")
	QuestionCycle = define("QUESTION_CYCLE", other,
		"it refers to itself, or to too many other questions")
	QuestionEmpty = define("QUESTION_EMPTY", other,
		"it has no query")
	QuestionTableMissing = define("QUESTION_TABLE_MISSING", other,
		"the table %s is missing")
	QuestionTooLong = define("QUESTION_TOO_LONG", other,
		"the SQL is too long with all that it refers to")
	SnippetMissing = define("SNIPPET_MISSING", other,
		"the snippet %s is missing")
	FilterFieldMissing = define("FILTER_FIELD_MISSING", other,
		"the field of the filter %s is missing")
	QuestionFieldMissing = define("QUESTION_FIELD_MISSING", other,
		"the field %s is missing, so it may be any column")
	ForeignKeyUnknown = define("FOREIGN_KEY_UNKNOWN", other,
		"the column that the foreign key %s leads to is not known")
	QuestionPartMissing = define("QUESTION_PART_MISSING", other,
		"the %s %s is missing")
	UUIDMissing = define("UUID_MISSING", other,
		"the file has no uuid")
	ChartDatasetMissing = define("CHART_DATASET_MISSING", other,
		"the data set of the chart %q is missing")
	ChartMissing = define("CHART_MISSING", other,
		"the chart %s is missing")
	FilterDatasetUnread = define("FILTER_DATASET_UNREAD", other,
		"filters of the dashboard %q may need a data set that could not be read")
	FilterDatasetMissing = define("FILTER_DATASET_MISSING", other,
		"the data set of the filter %q is missing")
	CallNotExpanded = define("CALL_NOT_EXPANDED", other,
		"%s could not be expanded")
	DatasetLacksColumn = define("DATASET_LACKS_COLUMN", columnMismatch,
		"the data set %s has no column %s")
	DatasetLacksMetric = define("DATASET_LACKS_METRIC", other,
		"the data set %s has no metric %s")
	ChartTypeUnknown = define("CHART_TYPE_UNKNOWN", other,
		"the columns of a chart of the type %s are not known")
	FileBroken = define("FILE_BROKEN", other,
		"the file is broken: %s")
)
