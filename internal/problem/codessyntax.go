package problem

// SQL syntax.
var (
	UnknownAlterAction = define("UNKNOWN_ALTER_ACTION", other,
		"unknown action of ALTER")
	AssignmentWithoutEquals = define("ASSIGNMENT_WITHOUT_EQUALS", syntax,
		"assignment without =")
	BlockWithoutEnd = define("BLOCK_WITHOUT_END", syntax,
		"block without END", NeverClosed)
	ChangeFeedWithoutInto = define("CHANGE_FEED_WITHOUT_INTO", syntax,
		"change feed without INTO")
	ClientLoadsFile = define("CLIENT_LOADS_FILE", unsupportedCode,
		"the client loads a file, which is missing from the lineage")
	UnknownColumnOption = define("UNKNOWN_COLUMN_OPTION", syntax,
		"unknown column option; skipped")
	BetweenWithoutAnd = define("BETWEEN_WITHOUT_AND", syntax,
		"BETWEEN without AND")
	LoopWithoutEnd = define("LOOP_WITHOUT_END", syntax,
		"loop without END")
	IfWithoutThen = define("IF_WITHOUT_THEN", syntax,
		"IF without THEN")
	IfWithoutEnd = define("IF_WITHOUT_END", syntax,
		"IF without END")
	DatabaseCopied = define("DATABASE_COPIED", other,
		"the tables of a database are copied, but not listed")
	CopyWithoutDirection = define("COPY_WITHOUT_DIRECTION", syntax,
		"COPY without FROM or TO")
	LoadSeveralTables = define("LOAD_SEVERAL_TABLES", other,
		"LOAD with more than one table")
	LoadWithoutTable = define("LOAD_WITHOUT_TABLE", syntax,
		"LOAD without a table")
	ViewWithoutQuery = define("VIEW_WITHOUT_QUERY", syntax,
		"view without a query")
	ProcedureNotSQL = define("PROCEDURE_NOT_SQL", other,
		"the procedure is not SQL; what it reads and writes is not known")
	DictionarySource = define("DICTIONARY_SOURCE", unsupportedCode,
		"the source of the dictionary is in another system, and is not analyzed", OtherSystem)
	UseWithoutName = define("USE_WITHOUT_NAME", syntax,
		"USE without a name")
	StringWithoutQuery = define("STRING_WITHOUT_QUERY", other,
		"string does not contain a query")
	FromWithoutTable = define("FROM_WITHOUT_TABLE", syntax,
		"missing table after FROM", Unfinished)
	TableExpected = define("TABLE_EXPECTED", syntax,
		"unexpected text instead of a table")
	InsertSubqueryWithoutTable = define("INSERT_SUBQUERY_WITHOUT_TABLE", other,
		"the subquery to insert into has no table")
	InsertWithoutRows = define("INSERT_WITHOUT_ROWS", syntax,
		"INSERT without a query or values")
	InsertAllWithoutQuery = define("INSERT_ALL_WITHOUT_QUERY", syntax,
		"INSERT ALL without a query")
	TooManyJoins = define("TOO_MANY_JOINS", other,
		"more than 5000 joins")
	LateralWithoutFunction = define("LATERAL_WITHOUT_FUNCTION", syntax,
		"LATERAL VIEW without a function")
	CastWithoutType = define("CAST_WITHOUT_TYPE", syntax,
		"CAST without a type")
	WhenWithoutThen = define("WHEN_WITHOUT_THEN", syntax,
		"WHEN without THEN")
	CaseWithoutEnd = define("CASE_WITHOUT_END", syntax,
		"CASE without END")
	UnclosedQuote = define("UNCLOSED_QUOTE", syntax,
		"unclosed quote")
	UnclosedTemplate = define("UNCLOSED_TEMPLATE", syntax,
		"unclosed template expression")
	UnclosedComment = define("UNCLOSED_COMMENT", syntax,
		"unclosed comment", NeverClosed)
	MetricViewOverLimit = define("METRIC_VIEW_OVER_LIMIT", other,
		"the metric view %s")
	MetricViewInvalid = define("METRIC_VIEW_INVALID", other,
		"the metric view is not valid YAML")
	MetricViewWithoutSource = define("METRIC_VIEW_WITHOUT_SOURCE", syntax,
		"metric view without a source")
	MetricViewPartial = define("METRIC_VIEW_PARTIAL", syntax,
		"a part of the metric view was not understood")
	ModelRuleInvalid = define("MODEL_RULE_INVALID", syntax,
		"cannot parse a rule of MODEL; skipped")
	TooManyOperators = define("TOO_MANY_OPERATORS", other,
		"expression with more than 5000 operators")
	TextTooLong = define("TEXT_TOO_LONG", other,
		"the text is longer than 16 MiB")
	TextOverLimit = define("TEXT_OVER_LIMIT", other,
		"the text %s")
	ParserFailed = define("PARSER_FAILED", other,
		"internal error of the parser")
	DelimiterExpected = define("DELIMITER_EXPECTED", syntax,
		"missing delimiter before this statement", Unfinished)
	TextAfterStatement = define("TEXT_AFTER_STATEMENT", syntax,
		"unexpected text at the end of the statement; skipped")
	TooManyWarnings = define("TOO_MANY_WARNINGS", other,
		"too many warnings; the others are omitted")
	TextBeforeBracket = define("TEXT_BEFORE_BRACKET", syntax,
		"unexpected text before the closing bracket; skipped")
	UnclosedBracket = define("UNCLOSED_BRACKET", syntax,
		"unclosed bracket")
	UnexpectedComma = define("UNEXPECTED_COMMA", syntax,
		"unexpected comma; skipped")
	Skipped = define("SKIPPED", syntax,
		"%s; skipped")
	SyntaxTooDeep = define("SYNTAX_TOO_DEEP", other,
		"nested deeper than 1000 levels")
	UnknownPipeStep = define("UNKNOWN_PIPE_STEP", other,
		"unknown pipe step")
	TooManyAccesses = define("TOO_MANY_ACCESSES", other,
		"expression with more than 5000 field accesses")
	ApplySkipped = define("APPLY_SKIPPED", unsupportedCode,
		"the function of APPLY is not analyzed")
	ExpressionExpected = define("EXPRESSION_EXPECTED", syntax,
		"missing expression", Unfinished)
	TextInExpression = define("TEXT_IN_EXPRESSION", syntax,
		"unexpected text in an expression; skipped")
	TooManySetOperators = define("TOO_MANY_SET_OPERATORS", other,
		"more than 20000 set operators")
	QueryExpected = define("QUERY_EXPECTED", syntax,
		"missing query", Unfinished)
	DuplicateClause = define("DUPLICATE_CLAUSE", other,
		"duplicate %s")
	GroupWithoutBy = define("GROUP_WITHOUT_BY", syntax,
		"GROUP without BY")
	UnexpectedText = define("UNEXPECTED_TEXT", syntax,
		"unexpected text")
	AsWithoutName = define("AS_WITHOUT_NAME", syntax,
		"AS without a name")
	UnknownStatement = define("UNKNOWN_STATEMENT", syntax,
		"unknown statement")
	WithIgnored = define("WITH_IGNORED", other,
		"WITH is ignored before this kind of CREATE")
	UnknownTableOption = define("UNKNOWN_TABLE_OPTION", syntax,
		"unknown option of a table or view; skipped")
	DuplicateQuery = define("DUPLICATE_QUERY", other,
		"duplicate query")
	ColumnDefinitionInvalid = define("COLUMN_DEFINITION_INVALID", syntax,
		"cannot parse a column definition; skipped")
	TableNameExpected = define("TABLE_NAME_EXPECTED", syntax,
		"missing table name", Unfinished)
	DynamicIdentifier = define("DYNAMIC_IDENTIFIER", runTime,
		"the name of the table is only known when the statement runs")
	UnclosedType = define("UNCLOSED_TYPE", syntax,
		"unclosed < of a type")
	UpdateWithoutSet = define("UPDATE_WITHOUT_SET", syntax,
		"UPDATE without SET")
	DeleteWithoutTable = define("DELETE_WITHOUT_TABLE", syntax,
		"missing table after DELETE FROM", Unfinished)
	MergeWithoutUsing = define("MERGE_WITHOUT_USING", syntax,
		"MERGE without USING")
	UnknownMergeAction = define("UNKNOWN_MERGE_ACTION", other,
		"unknown action of MERGE")
)
