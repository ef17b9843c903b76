package lookml

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/bi"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

// followed has the parameters of LookML's reference that are followed, by the key of their block. That of a file is
// empty.
var followed = map[string]map[string]bool{
	"":     bi.Words("connection include constant view explore datagroup persist_with"),
	"view": bi.Words("extends sql_table_name derived_table dimension dimension_group measure filter parameter set"),
	"explore": bi.Words(`
		extends from view_name sql_table_name join always_join sql_always_where sql_always_having sql_preamble
		always_filter conditionally_filter access_filter fields persist_with aggregate_table`),
	"join": bi.Words(`
		from sql sql_on sql_where sql_table_name foreign_key sql_foreign_key required_joins fields`),
	"derived_table": bi.Words(`
		sql explore_source sql_create create_process sql_trigger_value datagroup_trigger increment_key
		publish_as_db_view`),
	"explore_source": bi.Words("column derived_column filters bind_filters expression_custom_filter sort sorts"),
	"field": bi.Words(`
		sql case expression filters sql_start sql_end sql_latitude sql_longitude sql_distinct_key list_field
		start_location_field end_location_field based_on based_on_time order_by_field required_fields html link
		action alias`),
}

// harmless are the parameters that give no field a source. They describe, format, suggest, restrict, test, or say
// how a result is stored.
var harmless = bi.Words(`
	type label description group_label group_item_label view_label label_from_parameter tags synonyms hidden
	extension final drill_fields fields_hidden_by_default primary_key relationship outer_only symmetric_aggregates
	value_format value_format_name named_value_format style tiers bins units precision percentile direction period
	kind value_to_date timeframes intervals datatype convert_tz timezone allow_fill alpha_sort can_filter
	case_sensitive skip_drill_filter fanout_on map_layer map_layer_name default_value allowed_value suggestions
	suggestable suggest_dimension suggest_explore suggest_persist_for full_suggestions bypass_suggest_restrictions
	approximate approximate_threshold allow_approximate_optimization string_datatype access_grant
	required_access_grants cancel_grouping_fields query test persist_for
	interval_trigger increment_offset indexes sortkeys
	cluster_keys partition_keys distribution distribution_style materialized_view
	table_compression table_format limit dev_filters bind_all_filters week_start_day fiscal_month_offset
	project_name local_dependency remote_dependency localization_settings application visualization
	new_lookml_runtime`)

// fieldTypes are the types of fields whose sources are all in the parameters that are followed.
var fieldTypes = bi.Words(`
	string number int yesno tier bin zipcode location distance unquoted time duration date count count_distinct sum
	sum_distinct average average_distinct median median_distinct percentile percentile_distinct min max list
	running_total percent_of_total percent_of_previous period_over_period`)

// isKnownType also accepts those for one timeframe or interval: date_week, duration_day.
func isKnownType(kind string) bool {
	return kind == "" || fieldTypes[kind] || strings.HasPrefix(kind, "date_") || strings.HasPrefix(kind, "duration_")
}

var qualifiedName = regexp.MustCompile(`^[A-Za-z_]\w*(\.\w+)+$`)

// canNameData reports whether a parameter has SQL, a qualified name or a field of a view, which may be nil.
func canNameData(p *node, v *view) bool {
	isName := func(text string) bool {
		return qualifiedName.MatchString(text) || v != nil && v.definitionOf(text) != nil
	}
	return isCode(p.key) || strings.Contains(p.text, "${") || isName(p.text) || strings.Contains(p.key, ".") ||
		slices.ContainsFunc(p.children, func(child *node) bool { return canNameData(child, v) })
}

// unknownIn returns the keys of the parameters of a block that are on neither list and can name data.
func unknownIn(block *node, v *view) (keys []string) {
	known := followed[block.key]
	if slices.Contains(fieldKeys, block.key) {
		known = followed["field"]
	}
	for _, p := range block.children {
		if !known[p.key] && !harmless[p.key] && canNameData(p, v) {
			keys = append(keys, p.key)
		}
	}
	return keys
}

// doubtsOf returns a value with the problems of a block itself, which may be nil.
func doubtsOf(block *node, v *view) (value bi.Value) {
	if block == nil {
		return value
	}
	for _, key := range unknownIn(block, v) {
		value.Doubt(problem.BlockParameterUnknown.New(key, cmp.Or(block.text, block.key)))
	}
	value.Add(bi.Value{Problems: block.problems}, 0)
	return value
}

// tileKeys has the keys of a tile that are followed, and then those that only arrange its result. These often name
// fields that the tile has lost, as do all that begin with series_ or hidden_.
var tileKeys = bi.Words(`
	model explore fields dimensions measures pivots field filters listen filter_expression sorts dynamic_fields
	merged_queries

	name title title_text subtitle_text body_text note_text default_value fill_fields subtotals y_axes column_order
	join_fields pinned_columns conditional_formatting`)

var fieldInText = regexp.MustCompile(`(\w+)\.(\w+)`)

// doubtsOfTile returns a value with a problem for each other key of a query that names a field beside the used ones.
func (e *explore) doubtsOfTile(query *config.Value, used []string) (value bi.Value) {
	for _, m := range query.Members() {
		if tileKeys[m.Key] || strings.HasPrefix(m.Key, "series_") || strings.HasPrefix(m.Key, "hidden_") {
			continue
		}
		if e.namesOtherField(m, used) {
			value.Doubt(problem.TileParameterUnknown.New(m.Key))
		}
	}
	return value
}

// namesOtherField reports whether a text or a key within a value names a field of the explore beside the used ones.
func (e *explore) namesOtherField(v *config.Value, used []string) bool {
	text, children := v.String(), v.Members()
	for _, child := range children {
		text += " " + child.Key
	}
	if v.IsList() {
		children = v.Items()
	}
	for _, m := range fieldInText.FindAllStringSubmatch(text, -1) {
		if of := e.views[m[1]]; of != nil && of.definitionOf(m[2]) != nil && !slices.Contains(used, m[0]) {
			return true
		}
	}
	return slices.ContainsFunc(children, func(child *config.Value) bool { return e.namesOtherField(child, used) })
}
