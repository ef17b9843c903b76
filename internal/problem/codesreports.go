package problem

// Parts of events, logs and spans that were not understood.
var (
	StatusUnknown = define("STATUS_UNKNOWN", other,
		"the status %s is not known, so it is unclear what has run and succeeded",
		"ステータス {0} が不明なため、何が実行されて成功したかわかりません",
		"状态 {0} 未知，因此不清楚哪些内容已成功运行")
	ReportPartInvalid = define("REPORT_PART_INVALID", other,
		"%s in its report is not valid and was ignored; correct it",
		"報告内の {0} は無効なため無視されました。修正してください",
		"其报告中的 {0} 无效，已被忽略；请予以更正")
	StreamInputOmitted = define("STREAM_INPUT_OMITTED", other,
		"Spark did not report the input of this streaming query",
		"Spark はこのストリーミングクエリの入力を報告しませんでした",
		"Spark 未报告此流式查询的输入")
	TraceSQLUnparsed = define("TRACE_SQL_UNPARSED", other,
		"some of the SQL in its spans could not be parsed",
		"スパン内の SQL の一部を解析できませんでした",
		"无法解析其 span 中的部分 SQL")
	LoggedQueryCut = define("LOGGED_QUERY_CUT", other,
		"the log lacks the end of the statement",
		"ログに文の末尾がありません",
		"日志中缺少该语句的结尾")
	LogRecordUnreadable = define("LOG_RECORD_UNREADABLE", other,
		"a record of the query log is torn or invalid; load the whole record",
		"クエリログのレコードが途切れているか無効です。レコード全体を読み込んでください",
		"查询日志中的一条记录不完整或无效；请加载完整的记录")
	LoggedDefinitionUnparsed = define("LOGGED_DEFINITION_UNPARSED", other,
		"a logged statement that defines the table could not be parsed; scan the database",
		"テーブルを定義するログ内の文を解析できませんでした。データベースをスキャンしてください",
		"无法解析日志中定义该表的语句；请扫描数据库")
	ProcedureNotScanned = define("PROCEDURE_NOT_SCANNED", other,
		"the query log does not show what procedures such as %s read and write; scan the database",
		"クエリログには {0} などのプロシージャが読み書きする対象が記録されません。データベースをスキャンしてください",
		"查询日志不显示 {0} 等存储过程读写的内容；请扫描数据库")
	MessageRejected = define("MESSAGE_REJECTED", other,
		"it was rejected as invalid; correct it and send it again",
		"無効なため拒否されました。修正して再送してください",
		"该消息因无效而被拒绝；请更正后重新发送")
	ContainerSkipped = define("CONTAINER_SKIPPED", other,
		"the tables and views of %s are not read, since it has no information schema",
		"{0} には information schema がないため、そのテーブルとビューは読み込まれません",
		"{0} 没有 information schema，因此不会读取其中的表和视图")
	RemoteWriteSkipped = define("REMOTE_WRITE_SKIPPED", other,
		"what other jobs write to the foreign table %s is not followed to the remote table",
		"他のジョブが外部テーブル {0} に書き込んだデータは、リモートのテーブルまで追跡されません",
		"其他作业写入外部表 {0} 的数据不会被追踪到远程表")
	TaskOutdated = define("TASK_OUTDATED", other,
		"its definition arrived before the creation or a change of %s; send the definition again",
		"定義は {0} の作成または変更より前に届きました。定義を再送信してください",
		"其定义在 {0} 创建或变更之前到达；请重新发送该定义")
	LoggedDynamicSQL = define("LOGGED_DYNAMIC_SQL", other,
		"a logged statement runs the SQL in a string, which is not analyzed",
		"ログ内の文は文字列内の SQL を実行しますが、その SQL は解析されません",
		"日志中的语句执行字符串中的 SQL，而该 SQL 不会被分析")
	RolledBackLate = define("ROLLED_BACK_LATE", other,
		"a transaction was rolled back after its statements had been applied",
		"文が適用された後でトランザクションがロールバックされました",
		"事务在其语句已被应用之后才回滚")
)
