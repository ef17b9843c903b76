package problem

// Tableau files.
var (
	CubeSkipped = define("CUBE_SKIPPED", unsupportedCode,
		"the data source %s is a cube, which is not read",
		"データソース {0} はキューブのため、解析されません",
		"数据源 {0} 是多维数据集，未分析")
	DataSourceMissing = define("DATA_SOURCE_MISSING", other,
		"the data source %s is missing",
		"データソース {0} がありません",
		"缺少数据源 {0}", LacksDefinition)
	FieldCycle = define("FIELD_CYCLE", other,
		"the field %s is computed from itself",
		"フィールド {0} は自身から計算されています",
		"字段 {0} 由其自身计算得出")
	DataSourceLacksField = define("DATA_SOURCE_LACKS_FIELD", other,
		"the data source %s has no field %s",
		"データソース {0} にフィールド {1} がありません",
		"数据源 {0} 没有字段 {1}", LacksDefinition)
	PublishedSourceMissing = define("PUBLISHED_SOURCE_MISSING", other,
		"the published data source %s is not among the files",
		"パブリッシュ済みデータソース {0} がファイルにありません",
		"文件中没有已发布的数据源 {0}", LacksDefinition)
	DataSourceLacksTable = define("DATA_SOURCE_LACKS_TABLE", other,
		"the data source %s has no table %s",
		"データソース {0} にテーブル {1} がありません",
		"数据源 {0} 没有表 {1}", LacksDefinition)
	CalculationClassUnknown = define("CALCULATION_CLASS_UNKNOWN", other,
		"a calculation of the class %s is not understood",
		"クラス {0} の計算を解釈できません",
		"无法解析 {0} 类的计算")
	SourceElementUnknown = define("SOURCE_ELEMENT_UNKNOWN", other,
		"the element %s of %s is not understood, and may use other data",
		"{1} の要素 {0} を解釈できません。ほかのデータを使う可能性があります",
		"无法解析 {1} 的元素 {0}，它可能使用其他数据")
	AttributeSkipped = define("ATTRIBUTE_SKIPPED", unsupportedCode,
		"the attribute %s of %s names another field, and is not analyzed",
		"{1} の属性 {0} は別のフィールドを参照していますが、解析されません",
		"{1} 的属性 {0} 引用了另一个字段，未分析")
	SheetElementUnknown = define("SHEET_ELEMENT_UNKNOWN", other,
		"the element %s is not understood, so it is not known which sheets need its fields",
		"要素 {0} を解釈できないため、そのフィールドを使うシートは不明です",
		"无法解析元素 {0}，因此无法确定哪些工作表需要其字段")
	TableauFunctionUnknown = define("TABLEAU_FUNCTION_UNKNOWN", unsupportedCode,
		"the function %s is not analyzed, and may use other data",
		"関数 {0} は解析されません。ほかのデータを使う可能性があります",
		"不分析函数 {0}，它可能使用其他数据")
	CustomSQLSkipped = define("CUSTOM_SQL_SKIPPED", unsupportedCode,
		"the custom SQL for a connection of the class %s is not read",
		"クラス {0} の接続のカスタム SQL は解析されません",
		"不分析 {0} 类连接的自定义 SQL")
	RelationTypeUnknown = define("RELATION_TYPE_UNKNOWN", unsupportedCode,
		"a relation of the type %s is not analyzed",
		"種類が {0} のリレーションは解析されません",
		"不分析 {0} 类型的关系")
	OnlyExtract = define("ONLY_EXTRACT", other,
		"only an extract is left of %s, which does not say where its data are from",
		"{0} には抽出しか残っておらず、データの取得元がわかりません",
		"{0} 只剩下数据提取，其中未记录数据来源")
	InitialSQLSkipped = define("INITIAL_SQL_SKIPPED", unsupportedCode,
		"the initial SQL for a connection of the class %s is not read",
		"クラス {0} の接続の初期 SQL は解析されません",
		"不分析 {0} 类连接的初始 SQL")
	RawSQLComputed = define("RAW_SQL_COMPUTED", other,
		"the SQL of a RAWSQL function is no single string",
		"RAWSQL 関数の SQL が単一の文字列ではありません",
		"RAWSQL 函数的 SQL 不是单个字符串")
	RawSQLWithoutDatabase = define("RAW_SQL_WITHOUT_DATABASE", unsupportedCode,
		"RAWSQL is not read, since %s has no known database",
		"{0} のデータベースが不明なため、RAWSQL は解析されません",
		"{0} 的数据库未知，因此不分析 RAWSQL")
	NotAWorkbook = define("NOT_A_WORKBOOK", other,
		"the file is no workbook or data source of Tableau: %s",
		"ファイルは Tableau のワークブックでもデータソースでもありません: {0}",
		"文件不是 Tableau 工作簿或数据源：{0}")
)
