package score

import "headwater/ingest/sql"

// Rules say what a suite of cases counts as lineage, so that the analyzer is compared on the same
// terms.
type Rules struct {
	// Direct are the kinds that count as sources in expected_columns.
	Direct sql.Kind
	// Tables selects the tables that count as inputs.
	Tables inputRule
	// UnknownTables is set if columns of unknown tables are listed, as ?.c. Otherwise they are
	// ignored.
	UnknownTables bool
	// EndsOnly is set if only the first sources and the last targets of a script count.
	EndsOnly bool
	// Self says when a table that a statement modifies in place counts as its input.
	Self selfRule
	// DeleteTargets is set if the target of a DELETE counts as an output.
	DeleteTargets bool
	// ChangedTables is set if tables that are dropped, truncated or swapped count as outputs.
	ChangedTables bool
	// ColumnsOnly is set if a path into a column counts as the column, and partition columns and
	// directories do not count as outputs.
	ColumnsOnly bool
	// ExpandsViews is set if the tables behind a view count instead of the view.
	ExpandsViews bool
	// IgnoreCreated is set if views that a script creates, and new names of tables, do not count as
	// tables that it names.
	IgnoreCreated bool
}

// An inputRule selects the tables that count as inputs.
type inputRule uint8

const (
	allRead     inputRule = iota // every table that is read
	columnsRead                  // tables that a column is read of
	valuesRead                   // at least the expected ones, and all that values are read from
)

// A selfRule says when a table that a statement modifies in place counts as its input.
type selfRule uint8

const (
	selfByValue selfRule = iota // if a value comes from it
	selfByName                  // if any of its columns is read
	selfNever                   // never, and its columns are not sources of themselves
	selfAlways                  // always, but its columns are not sources of themselves
)

// ignoresOwnColumns reports whether a column that a statement modifies in place does not depend on itself.
func (s selfRule) ignoresOwnColumns() bool { return s == selfNever || s == selfAlways }

// Combinations of kinds that suites count as direct sources.
const (
	values     = sql.Direct
	conditions = sql.Direct | sql.Conditional
	windows    = sql.Direct | sql.Conditional | sql.Window
)

// Suites maps the names of suites to their rules. The conditions of CASE, IF and COALESCE, and
// window keys, are direct sources in sqllineage, sqlglot, DataHub, Kyuubi and Flink, and in the
// results that were computed with sqlglot (TPC-H, TPC-DS, the pairs of Doris). Hive and the
// projections of Impala include conditions only, and OpenLineage neither. Kyuubi omits tables that
// are only used in predicates, Impala those of which no column is read, and DataHub sources whose
// table it does not know. Cases of other suites are compared on values and on all tables read.
var Suites = map[string]Rules{
	"sqllineage":      {Direct: windows, UnknownTables: true, EndsOnly: true, Self: selfNever},
	"om-sqllineage":   {Direct: windows, UnknownTables: true, EndsOnly: true, Self: selfNever},
	"datahub-goldens": {Direct: windows, Self: selfByName, DeleteTargets: true, ChangedTables: true},
	"openlineage-sql": {
		Direct: windows, UnknownTables: true, Self: selfNever, DeleteTargets: true, ChangedTables: true,
	},
	"impala-lineage":                    {Direct: conditions, Tables: columnsRead, ExpandsViews: true},
	"hive-lineage":                      {Direct: conditions, ColumnsOnly: true, ChangedTables: true},
	"kyuubi-lineage":                    {Direct: windows, Tables: valuesRead, Self: selfAlways, DeleteTargets: true},
	"openlineage-spark-transformations": {Direct: values},
	"doris-lineage":                     {Direct: windows},
	"flink-sql-lineage":                 {Direct: windows},
	"sqlglot-lineage":                   {Direct: windows},
	"druid-schemastat":                  {IgnoreCreated: true},
	"tpch":                              {Direct: windows},
	"tpcds":                             {Direct: windows},
}

// rules returns the rules of the case's suite.
func (c *Case) rules() Rules {
	if s, ok := Suites[c.Suite]; ok {
		return s
	}
	return Rules{Direct: values, UnknownTables: true, DeleteTargets: true}
}
