package problem

// SQL syntax.
var (
	UnknownAlterAction = define("UNKNOWN_ALTER_ACTION", other,
		"unknown action of ALTER",
		"ALTER の操作が不明です",
		"未知的 ALTER 操作")
	AssignmentWithoutEquals = define("ASSIGNMENT_WITHOUT_EQUALS", syntax,
		"assignment without =",
		"代入に = がありません",
		"赋值缺少 =")
	BlockWithoutEnd = define("BLOCK_WITHOUT_END", syntax,
		"block without END",
		"ブロックに END がありません",
		"块缺少 END", NeverClosed)
	ChangeFeedWithoutInto = define("CHANGE_FEED_WITHOUT_INTO", syntax,
		"change feed without INTO",
		"チェンジフィードに INTO がありません",
		"变更流缺少 INTO")
	ClientLoadsFile = define("CLIENT_LOADS_FILE", unsupportedCode,
		"the client loads a file, which is missing from the lineage",
		"クライアントがロードするファイルはリネージに含まれません",
		"客户端加载的文件未包含在血缘中")
	UnknownColumnOption = define("UNKNOWN_COLUMN_OPTION", syntax,
		"unknown column option; skipped",
		"不明なカラムオプションをスキップしました",
		"已跳过未知的列选项")
	BetweenWithoutAnd = define("BETWEEN_WITHOUT_AND", syntax,
		"BETWEEN without AND",
		"BETWEEN に AND がありません",
		"BETWEEN 缺少 AND")
	LoopWithoutEnd = define("LOOP_WITHOUT_END", syntax,
		"loop without END",
		"ループに END がありません",
		"循环缺少 END")
	IfWithoutThen = define("IF_WITHOUT_THEN", syntax,
		"IF without THEN",
		"IF に THEN がありません",
		"IF 缺少 THEN")
	IfWithoutEnd = define("IF_WITHOUT_END", syntax,
		"IF without END",
		"IF に END がありません",
		"IF 缺少 END")
	DatabaseCopied = define("DATABASE_COPIED", other,
		"the tables of a database are copied, but not listed",
		"データベースのテーブルがコピーされますが、その一覧がありません",
		"复制了数据库的表，但未列出这些表")
	CopyWithoutDirection = define("COPY_WITHOUT_DIRECTION", syntax,
		"COPY without FROM or TO",
		"COPY に FROM も TO もありません",
		"COPY 缺少 FROM 或 TO")
	LoadSeveralTables = define("LOAD_SEVERAL_TABLES", other,
		"LOAD with more than one table",
		"LOAD に複数のテーブルがあります",
		"LOAD 包含多张表")
	LoadWithoutTable = define("LOAD_WITHOUT_TABLE", syntax,
		"LOAD without a table",
		"LOAD にテーブルがありません",
		"LOAD 缺少表")
	ViewWithoutQuery = define("VIEW_WITHOUT_QUERY", syntax,
		"view without a query",
		"ビューにクエリがありません",
		"视图缺少查询")
	ProcedureNotSQL = define("PROCEDURE_NOT_SQL", other,
		"the procedure is not SQL; what it reads and writes is not known",
		"プロシージャが SQL ではないため、何を読み書きするか不明です",
		"存储过程不是 SQL，其读写内容未知")
	DictionarySource = define("DICTIONARY_SOURCE", unsupportedCode,
		"the source of the dictionary is in another system, and is not analyzed",
		"ディクショナリのソースは別のシステムにあり、解析されません",
		"字典的来源位于其他系统，未分析", OtherSystem)
	UseWithoutName = define("USE_WITHOUT_NAME", syntax,
		"USE without a name",
		"USE に名前がありません",
		"USE 缺少名称")
	StringWithoutQuery = define("STRING_WITHOUT_QUERY", other,
		"string does not contain a query",
		"文字列にクエリが含まれていません",
		"字符串不包含查询")
	FromWithoutTable = define("FROM_WITHOUT_TABLE", syntax,
		"missing table after FROM",
		"FROM の後にテーブルがありません",
		"FROM 后缺少表", Unfinished)
	TableExpected = define("TABLE_EXPECTED", syntax,
		"unexpected text instead of a table",
		"テーブルの位置に予期しないテキストがあります",
		"应为表的位置出现了意外文本")
	InsertSubqueryWithoutTable = define("INSERT_SUBQUERY_WITHOUT_TABLE", other,
		"the subquery to insert into has no table",
		"挿入先のサブクエリにテーブルがありません",
		"作为插入目标的子查询没有表")
	InsertWithoutRows = define("INSERT_WITHOUT_ROWS", syntax,
		"INSERT without a query or values",
		"INSERT にクエリも値もありません",
		"INSERT 缺少查询或值")
	InsertAllWithoutQuery = define("INSERT_ALL_WITHOUT_QUERY", syntax,
		"INSERT ALL without a query",
		"INSERT ALL にクエリがありません",
		"INSERT ALL 缺少查询")
	TooManyJoins = define("TOO_MANY_JOINS", other,
		"more than 5000 joins",
		"結合が 5000 個を超えています",
		"连接超过 5000 个")
	LateralWithoutFunction = define("LATERAL_WITHOUT_FUNCTION", syntax,
		"LATERAL VIEW without a function",
		"LATERAL VIEW に関数がありません",
		"LATERAL VIEW 缺少函数")
	CastWithoutType = define("CAST_WITHOUT_TYPE", syntax,
		"CAST without a type",
		"CAST に型がありません",
		"CAST 缺少类型")
	WhenWithoutThen = define("WHEN_WITHOUT_THEN", syntax,
		"WHEN without THEN",
		"WHEN に THEN がありません",
		"WHEN 缺少 THEN")
	CaseWithoutEnd = define("CASE_WITHOUT_END", syntax,
		"CASE without END",
		"CASE に END がありません",
		"CASE 缺少 END")
	UnclosedQuote = define("UNCLOSED_QUOTE", syntax,
		"unclosed quote",
		"引用符が閉じられていません",
		"引号未闭合")
	UnclosedTemplate = define("UNCLOSED_TEMPLATE", syntax,
		"unclosed template expression",
		"テンプレート式が閉じられていません",
		"模板表达式未闭合")
	UnclosedComment = define("UNCLOSED_COMMENT", syntax,
		"unclosed comment",
		"コメントが閉じられていません",
		"注释未闭合", NeverClosed)
	MetricViewOverLimit = define("METRIC_VIEW_OVER_LIMIT", other,
		"the metric view %s",
		"メトリクスビューが{0}",
		"指标视图{0}")
	MetricViewInvalid = define("METRIC_VIEW_INVALID", other,
		"the metric view is not valid YAML",
		"メトリクスビューが有効な YAML ではありません",
		"指标视图不是有效的 YAML")
	MetricViewWithoutSource = define("METRIC_VIEW_WITHOUT_SOURCE", syntax,
		"metric view without a source",
		"メトリクスビューにソースがありません",
		"指标视图缺少来源")
	MetricViewPartial = define("METRIC_VIEW_PARTIAL", syntax,
		"a part of the metric view was not understood",
		"メトリクスビューの一部を解釈できませんでした",
		"无法解析指标视图的一部分")
	ModelRuleInvalid = define("MODEL_RULE_INVALID", syntax,
		"cannot parse a rule of MODEL; skipped",
		"解析できない MODEL のルールをスキップしました",
		"已跳过无法解析的 MODEL 规则")
	TooManyOperators = define("TOO_MANY_OPERATORS", other,
		"expression with more than 5000 operators",
		"式の演算子が 5000 個を超えています",
		"表达式的运算符超过 5000 个")
	TextTooLong = define("TEXT_TOO_LONG", other,
		"the text is longer than 16 MiB",
		"テキストが 16 MiB を超えています",
		"文本超过 16 MiB")
	TextOverLimit = define("TEXT_OVER_LIMIT", other,
		"the text %s",
		"テキストが{0}",
		"文本{0}")
	ParserFailed = define("PARSER_FAILED", other,
		"internal error of the parser",
		"パーサーの内部エラーです",
		"解析器内部错误")
	DelimiterExpected = define("DELIMITER_EXPECTED", syntax,
		"missing delimiter before this statement",
		"この文の前に区切り文字がありません",
		"此语句前缺少分隔符", Unfinished)
	TextAfterStatement = define("TEXT_AFTER_STATEMENT", syntax,
		"unexpected text at the end of the statement; skipped",
		"文末の予期しないテキストをスキップしました",
		"已跳过语句末尾的意外文本")
	TooManyWarnings = define("TOO_MANY_WARNINGS", other,
		"too many warnings; the others are omitted",
		"警告が多すぎるため、残りは省略します",
		"警告过多，其余已省略")
	TextBeforeBracket = define("TEXT_BEFORE_BRACKET", syntax,
		"unexpected text before the closing bracket; skipped",
		"閉じ括弧の前の予期しないテキストをスキップしました",
		"已跳过右括号前的意外文本")
	UnclosedBracket = define("UNCLOSED_BRACKET", syntax,
		"unclosed bracket",
		"括弧が閉じられていません",
		"括号未闭合")
	UnexpectedComma = define("UNEXPECTED_COMMA", syntax,
		"unexpected comma; skipped",
		"予期しないカンマをスキップしました",
		"已跳过意外的逗号")
	Skipped = define("SKIPPED", syntax,
		"%s; skipped",
		"{0}。スキップしました",
		"{0}；已跳过")
	SyntaxTooDeep = define("SYNTAX_TOO_DEEP", other,
		"nested deeper than 1000 levels",
		"ネストが 1000 階層を超えています",
		"嵌套超过 1000 层")
	UnknownPipeStep = define("UNKNOWN_PIPE_STEP", other,
		"unknown pipe step",
		"パイプのステップが不明です",
		"未知的管道步骤")
	TooManyAccesses = define("TOO_MANY_ACCESSES", other,
		"expression with more than 5000 field accesses",
		"式のフィールド参照が 5000 個を超えています",
		"表达式的字段访问超过 5000 次")
	ApplySkipped = define("APPLY_SKIPPED", unsupportedCode,
		"the function of APPLY is not analyzed",
		"APPLY の関数は解析されません",
		"不分析 APPLY 的函数")
	ExpressionExpected = define("EXPRESSION_EXPECTED", syntax,
		"missing expression",
		"式がありません",
		"缺少表达式", Unfinished)
	TextInExpression = define("TEXT_IN_EXPRESSION", syntax,
		"unexpected text in an expression; skipped",
		"式の中の予期しないテキストをスキップしました",
		"已跳过表达式中的意外文本")
	TooManySetOperators = define("TOO_MANY_SET_OPERATORS", other,
		"more than 20000 set operators",
		"集合演算子が 20000 個を超えています",
		"集合运算符超过 20000 个")
	QueryExpected = define("QUERY_EXPECTED", syntax,
		"missing query",
		"クエリがありません",
		"缺少查询", Unfinished)
	DuplicateClause = define("DUPLICATE_CLAUSE", other,
		"duplicate %s",
		"{0} が重複しています",
		"{0} 重复")
	GroupWithoutBy = define("GROUP_WITHOUT_BY", syntax,
		"GROUP without BY",
		"GROUP に BY がありません",
		"GROUP 缺少 BY")
	UnexpectedText = define("UNEXPECTED_TEXT", syntax,
		"unexpected text",
		"予期しないテキストがあります",
		"意外的文本")
	AsWithoutName = define("AS_WITHOUT_NAME", syntax,
		"AS without a name",
		"AS に名前がありません",
		"AS 缺少名称")
	UnknownStatement = define("UNKNOWN_STATEMENT", syntax,
		"unknown statement",
		"不明な文です",
		"未知语句")
	WithIgnored = define("WITH_IGNORED", other,
		"WITH is ignored before this kind of CREATE",
		"この種類の CREATE の前の WITH は無視されます",
		"此类 CREATE 之前的 WITH 会被忽略")
	UnknownTableOption = define("UNKNOWN_TABLE_OPTION", syntax,
		"unknown option of a table or view; skipped",
		"テーブルまたはビューの不明なオプションをスキップしました",
		"已跳过未知的表或视图选项")
	DuplicateQuery = define("DUPLICATE_QUERY", other,
		"duplicate query",
		"クエリが重複しています",
		"查询重复")
	ColumnDefinitionInvalid = define("COLUMN_DEFINITION_INVALID", syntax,
		"cannot parse a column definition; skipped",
		"解析できないカラム定義をスキップしました",
		"已跳过无法解析的列定义")
	TableNameExpected = define("TABLE_NAME_EXPECTED", syntax,
		"missing table name",
		"テーブル名がありません",
		"缺少表名", Unfinished)
	DynamicIdentifier = define("DYNAMIC_IDENTIFIER", runTime,
		"the name of the table is only known when the statement runs",
		"テーブル名は文の実行時まで確定しません",
		"表名只有在语句运行时才能确定")
	UnclosedType = define("UNCLOSED_TYPE", syntax,
		"unclosed < of a type",
		"型の < が閉じられていません",
		"类型中的 < 未闭合")
	UpdateWithoutSet = define("UPDATE_WITHOUT_SET", syntax,
		"UPDATE without SET",
		"UPDATE に SET がありません",
		"UPDATE 缺少 SET")
	DeleteWithoutTable = define("DELETE_WITHOUT_TABLE", syntax,
		"missing table after DELETE FROM",
		"DELETE FROM の後にテーブルがありません",
		"DELETE FROM 后缺少表", Unfinished)
	MergeWithoutUsing = define("MERGE_WITHOUT_USING", syntax,
		"MERGE without USING",
		"MERGE に USING がありません",
		"MERGE 缺少 USING")
	UnknownMergeAction = define("UNKNOWN_MERGE_ACTION", other,
		"unknown action of MERGE",
		"MERGE の操作が不明です",
		"未知的 MERGE 操作")
)
