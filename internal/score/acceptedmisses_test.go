package score

import "strings"

// acceptedMisses are the cases whose result differs from the expected one, by ID, each with the reason.
var acceptedMisses = parseReasons(`
openlineage-sql/test_use/use_snowflake_with_single_id
	wrong expectation: in Snowflake, using a database also selects its schema PUBLIC
openlineage-sql/test_use/use_snowflake_with_database_keyword
	wrong expectation: in Snowflake, using a database also selects its schema PUBLIC
sqllineage/test_column_select_union/test_union_where_later_branch_introduces_new_output_columns
	wrong expectation: it matches the columns of UNION ALL by name instead of by position
sqllineage/test_other_with_lineage_dialect_specific/test_swapping_partitions
	wrong expectation: Vertica swaps the partitions, so rows move in both directions
datahub-goldens/test_dialect_specific_operators/test_dialect_specific_operators
	wrong expectation: the right side of MINUS is a FILTER, not a source of values
datahub-goldens/test_lateral_join/test_lateral_join
	wrong expectation: it treats a filter within LATERAL as a source of values
datahub-goldens/test_clickhouse_dictget/test_clickhouse_dictget_lineage
	wrong expectation: it treats the dictionary as a column of the table; it is a table with the attribute as a column
datahub-goldens/test_clickhouse_dictget_string_literal/test_clickhouse_dictget_string_literal
	wrong expectation: it omits the attribute of the dictionary
datahub-goldens/test_clickhouse_dictget_unqualified/test_clickhouse_dictget_unqualified
	wrong expectation: it treats the dictionary as a column of the table
datahub-goldens/test_clickhouse_dictget_in_materialized_view/test_clickhouse_dictget_in_materialized_view
	wrong expectation: it treats the dictionary as a column, and the columns of the view as those of a SELECT
impala-lineage/lineage/52c080b2
	incomplete case: without the types, it is not known whether the argument is an array (item) or a map (value)
hive-lineage/index_compact_2.q/8152b878
	not supported: tables that store indexes, which Hive 3 no longer has
hive-lineage/index_compact_3.q/9135b217
	not supported: tables that store indexes, which Hive 3 no longer has
hive-lineage/index_creation.q/89848c83
	not supported: tables that store indexes, which Hive 3 no longer has
hive-lineage/input30.q/3c603b25
	wrong expectation: it belongs to another statement (tst_dest30)
hive-lineage/input31.q/96f9a56d
	wrong expectation: it belongs to another statement (tst_dest31)
sqlglot-lineage/test_lineage/test_multiple_pivoted_sources
	wrong expectation: the tool finds no source behind two UNPIVOTs
`)

// parseReasons parses lines with IDs, each of which is followed by an indented line with the reason.
func parseReasons(text string) map[string]string {
	reasons := make(map[string]string)
	id := ""
	for line := range strings.Lines(strings.TrimSpace(text)) {
		if reason, ok := strings.CutPrefix(line, "\t"); ok {
			reasons[id] = strings.TrimSpace(reason)
		} else {
			id = strings.TrimSpace(line)
		}
	}
	return reasons
}
