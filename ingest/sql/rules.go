package sql

import (
	"slices"
	"strings"
)

// dialectRules are the differences between dialects that matter for resolving names.
type dialectRules struct {
	name string
	// Names are folded to upper case if foldUpper is set, else to lower case. Quoted names are not
	// folded if exactQuoted is set.
	foldUpper, exactQuoted bool
	// caseSensitive is set if unquoted table names are case-sensitive, too.
	caseSensitive bool
	// structFields is set if a.b may be a field of column a.
	structFields bool
	// methods is set if a.f() may call a method of the value a. DuckDB's a.f() is the function call f(a) instead.
	methods bool
	// Clauses where names may refer to aliases of the select list. lateralAlias is for later items
	// of the list itself.
	lateralAlias, whereAlias, groupAlias, havingAlias bool
	// aliasFirst is set if an alias takes precedence over a column of the same name.
	aliasFirst bool
	// arrayPaths is set if FROM t, t.arr reads the elements of an array.
	arrayPaths bool
	// implicitLateral is set if derived tables see the references before them without LATERAL, and
	// if FROM may name an array of a table (nested types of Impala).
	implicitLateral bool
	// partitionColumns is set if PARTITION (a) of an INSERT names a column, whose values come last
	// in each row, rather than a partition.
	partitionColumns bool
	// unnamedStyle says how the engine names an expression without an alias at index i: "_c" and
	// "_col" are prefixes of i, "func" is the name of the function (PostgreSQL), and "" the text of
	// the expression.
	unnamedStyle string
	// runtimePaths is set if a path into a value is evaluated at run time, and never listed in a
	// schema.
	runtimePaths bool
	// fieldsByName is set if casts, unions and inserts match the fields of structs by name, not by position.
	fieldsByName bool
	// unnestsFields is set if UNNEST in FROM makes a column of each field of the elements.
	unnestsFields bool
	// databaseHasSchemas is set if a database contains schemas, and USE names a database.
	databaseHasSchemas bool
	// barePseudoColumns is set if SYSDATE, USER and similar functions need no parentheses.
	barePseudoColumns bool
	// defaultSchema is the schema of db..t.
	defaultSchema string
	// dollarVariables is set if SET x = … defines a variable without DECLARE, which is read as $x or by GETVARIABLE.
	dollarVariables bool
	// implicitRecursive is set if recursive CTEs need no RECURSIVE.
	implicitRecursive bool
	// forwardCTEs is set if a CTE can read later ones without RECURSIVE.
	forwardCTEs bool
	// mergesInPlace is set if a star has the common columns of a USING join where the left side has them, not first.
	mergesInPlace bool
	// bindsViews is set if a view stays with its tables when they are renamed, instead of looking for their names.
	bindsViews bool
	// transactionalDDL is set if ROLLBACK undoes CREATE, ALTER and DROP. Otherwise these commit the transaction.
	transactionalDDL bool
	// temporaryInTransaction is set if CREATE TEMPORARY TABLE does not commit, although other definitions do.
	temporaryInTransaction bool
	// separateTemporaries is set if temporary tables are in no schema, so that a qualified name means a lasting one.
	separateTemporaries bool
	// nestedTransactions is set if each BEGIN needs its own COMMIT, and ROLLBACK may name the outermost transaction.
	nestedTransactions bool
	// readsLakes is set if t$files may be a metadata table, and dottedSelectors if db.t.files may be one too.
	readsLakes, dottedSelectors bool
}

// rulesOf returns the rules of a dialect. Unknown dialects get the default rules.
func rulesOf(dialect string) *dialectRules {
	r := dialectRules{name: dialect, groupAlias: true, havingAlias: true, structFields: true, partitionColumns: true}
	switch dialect {
	case "hive":
		r.unnamedStyle = "_c"
	case "impala":
		r.arrayPaths, r.implicitLateral = true, true
	case "spark":
		r.lateralAlias = true
	case "flink":
		r.exactQuoted, r.caseSensitive = true, true
	case "trino":
		r.unnamedStyle = "_col"
		r.groupAlias, r.havingAlias = false, false
	case "mysql", "sqlite":
		r.structFields = false
	case "clickhouse":
		r.caseSensitive, r.exactQuoted = true, true
		r.lateralAlias, r.whereAlias, r.aliasFirst = true, true, true
	case "postgres":
		r.exactQuoted, r.unnamedStyle = true, "func"
		r.havingAlias = false
	case "redshift", "vertica":
		r.unnamedStyle, r.lateralAlias = "func", true
		r.arrayPaths = dialect == "redshift"
		r.whereAlias = true
	case "snowflake":
		r.foldUpper, r.exactQuoted, r.runtimePaths, r.defaultSchema = true, true, true, "PUBLIC"
		r.lateralAlias, r.whereAlias = true, true
	case "bigquery":
		r.arrayPaths = true
		r.caseSensitive = true
	case "duckdb":
		r.lateralAlias, r.whereAlias = true, true
	case "teradata":
		r.lateralAlias, r.whereAlias = true, true
		r.structFields = false
	case "oracle", "db2", "exasol":
		r.foldUpper, r.exactQuoted = true, true
		r.structFields = false
	case "tsql":
		r.structFields, r.defaultSchema = false, "dbo"
	case "h2":
		r.structFields = false
	}
	switch dialect {
	case "tsql", "oracle", "db2", "teradata", "snowflake", "exasol", "ansi", "sqlite":
		r.implicitRecursive = true
	}
	switch dialect {
	case "tsql", "oracle", "db2", "teradata", "ansi":
		r.methods = true
	}
	r.readsLakes = slices.Contains(lakeDialects, dialect)
	r.dottedSelectors = dialect == "spark" || dialect == "hive" || dialect == "impala"
	r.forwardCTEs = dialect == "hive" || dialect == "sqlite"
	r.mergesInPlace = dialect == "duckdb" || dialect == "sqlite"
	r.bindsViews = dialect == "postgres" || dialect == "redshift" || dialect == "sqlite"
	r.transactionalDDL = r.bindsViews || dialect == "tsql" || dialect == "duckdb"
	r.temporaryInTransaction, r.nestedTransactions = dialect == "mysql", dialect == "tsql"
	r.separateTemporaries = r.bindsViews || slices.Contains([]string{"spark", "clickhouse", "bigquery"}, dialect)
	r.fieldsByName = dialect == "snowflake" || dialect == "duckdb"
	r.unnestsFields = dialect != "duckdb" && dialect != "doris"
	r.dollarVariables = dialect == "snowflake" || dialect == "duckdb"
	switch dialect {
	case "doris", "mysql", "oracle", "clickhouse":
		r.partitionColumns = false
	}
	switch dialect {
	case "snowflake", "tsql", "ansi", "postgres", "redshift", "vertica":
		r.databaseHasSchemas = true
	}
	switch dialect {
	case "oracle", "db2", "teradata", "tsql", "postgres", "redshift", "vertica", "exasol", "h2", "ansi":
		r.barePseudoColumns = true
	}
	return &r
}

// fold returns the form of a name part under which names are compared.
func (r *dialectRules) fold(text string, quoted bool) string {
	if quoted && r.exactQuoted || r.caseSensitive {
		return text
	}
	if r.foldUpper {
		return strings.ToUpper(text)
	}
	return strings.ToLower(text)
}

// BindsViews reports whether the views of a dialect stay with their tables and columns when these are renamed.
func BindsViews(dialect string) bool { return rulesOf(dialect).bindsViews }

// PadsInserts reports whether an INSERT of a dialect may have fewer values than its table has columns. The last ones
// then get their defaults.
func PadsInserts(dialect string) bool { return dialect == "postgres" || dialect == "redshift" }

// Fold returns the form of a part of a table name under which names are compared in a dialect. Two
// parts name the same thing if their forms are equal.
func Fold(dialect, part string, quoted bool) string {
	return rulesOf(dialect).fold(part, quoted)
}
