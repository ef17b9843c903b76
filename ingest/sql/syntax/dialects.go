package syntax

// dialects has all dialects, the generic one first. An entry lists only what
// differs from the shared grammar.
var dialects = prepare([]*Dialect{
	{
		Name: "ansi", Aliases: []string{"generic", "sql", "ansisql", "standard", "dremio", "informix", "phoenix"},
		DollarQuotes: true, SlashLines: true, GoLines: true, DigitWords: true, HashWords: true, HashComments: true,
		MySQLSyntax: true, Brackets: BracketsMaybe,
		Lambda: true, ColonPath: true, LateralAlias: true,
	},
	{
		Name: "hive", Aliases: []string{"odps", "maxcompute", "hql", "hiveql", "sparksql-hive", "inceptor"},
		MapReduce: true, DeclareStatement: true,
		Fold: FoldLower, DoubleQuotedStrings: true, BackslashEscapes: true, DigitWords: true, Lambda: true,
	},
	{
		Name: "spark", Aliases: []string{"databricks", "sparksql", "spark_sql", "spark3", "delta", "kyuubi"},
		MapReduce: true, DeclareStatement: true,
		Fold: FoldLower, DoubleQuotedStrings: true, BackslashEscapes: true, DigitWords: true,
		DollarQuotes: true, NestedComments: true, Lambda: true, ColonPath: true, LateralAlias: true, GroupByAlias: true,
	},
	{Name: "flink", Aliases: []string{"flinksql", "flink_sql"}, IntegerDivision: true},
	{
		Name: "trino", Aliases: []string{"presto", "athena", "prestosql", "prestodb", "starburst"},
		Fold: FoldLower, DollarQuotes: true, Lambda: true, IntegerDivision: true,
	},
	{
		Name: "doris", Aliases: []string{"starrocks", "selectdb"},
		DeclareStatement:    true,
		DoubleQuotedStrings: true, BackslashEscapes: true, DigitWords: true, MySQLSyntax: true, HashComments: true,
		Lambda: true, DoubleAmpersandIsAnd: true, CaretIsXor: true, GroupByAlias: true,
	},
	{
		Name: "mysql", Aliases: []string{"mariadb", "tidb", "oceanbase", "polardb", "aurora", "singlestore", "memsql"},
		DeclareStatement:    true,
		DoubleQuotedStrings: true, BackslashEscapes: true, DigitWords: true, HashComments: true,
		MySQLSyntax: true, DoubleAmpersandIsAnd: true, CaretIsXor: true,
		GroupByAlias: true,
	},
	{
		Name: "clickhouse", Aliases: []string{"ch"},
		BackslashEscapes: true, HashComments: true, NestedComments: true, DollarQuotes: true,
		Lambda: true, LateralAlias: true, GroupByAlias: true,
		ClickHouseSyntax: true, DigitWords: true,
		Reserved: "FINAL SAMPLE PREWHERE SETTINGS FORMAT ARRAY",
	},
	{
		Name: "postgres", Aliases: []string{"postgresql", "pg", "greenplum", "materialize", "cockroachdb", "cockroach",
			"hologres", "gaussdb", "opengauss", "risingwave", "yugabyte", "timescaledb"},
		Fold: FoldLower, DollarQuotes: true, NestedComments: true, PostgresSyntax: true, IntegerDivision: true,
	},
	{
		Name: "redshift", Fold: FoldLower, BackslashEscapes: true, DollarQuotes: true, NestedComments: true, PostgresSyntax: true,
		LateralAlias: true, IntegerDivision: true, HashWords: true,
	},
	{
		Name: "snowflake", Aliases: []string{"snow"},
		Fold: FoldUpper, BackslashEscapes: true, DollarQuotes: true, SlashComments: true, Stages: true,
		Lambda: true, ColonPath: true, DollarColumn: true, LateralAlias: true, GroupByAlias: true,
		Reserved: "SAMPLE",
	},
	{
		Name: "bigquery", Aliases: []string{"bq", "googlesql", "zetasql", "spanner"},
		DeclareStatement:    true,
		DoubleQuotedStrings: true, BackslashEscapes: true, TripleQuotes: true, HashComments: true,
		DashNames: true, SplitQuotedNames: true, Lambda: true, GroupByAlias: true,
	},
	{
		Name: "duckdb", Aliases: []string{"duck", "motherduck"},
		LeadingAlias: ':',
		DollarQuotes: true, PostgresSyntax: true, Lambda: true, LateralAlias: true, GroupByAlias: true,
		Reserved: "ASOF POSITIONAL SAMPLE",
	},
	{
		Name: "tsql", Aliases: []string{"mssql", "sqlserver", "transactsql", "synapse", "fabric", "azuresql"},
		DeclareStatement: true, LeadingAlias: '=',
		Brackets: BracketsAlways, NestedComments: true, HashWords: true, GoLines: true,
		TSQLSyntax: true, CaretIsXor: true, IntegerDivision: true, Reserved: "OPTION",
	},
	{
		Name: "oracle", Aliases: []string{"plsql", "dm", "dameng", "kingbase"},
		Fold: FoldUpper, SlashLines: true, HashWords: true, Reserved: "SAMPLE",
	},
	{Name: "db2", DeclareStatement: true, Fold: FoldUpper, HashWords: true, LabeledDurations: true,
		IntegerDivision: true},
	{Name: "teradata", Fold: FoldUpper, TeradataSyntax: true, IntegerDivision: true,
		LateralAlias: true, Reserved: "SAMPLE"},
	{Name: "vertica", Fold: FoldLower, DollarQuotes: true, IntegerDivision: true},
	{Name: "h2", Fold: FoldUpper, IntegerDivision: true},
	{Name: "sqlite", Brackets: BracketsAlways, IntegerDivision: true, GroupByAlias: true},
	{Name: "exasol", Fold: FoldUpper, LateralAlias: true},
	{
		Name: "impala", Fold: FoldLower, DoubleQuotedStrings: true, BackslashEscapes: true, Reserved: "SORT",
	},
})
