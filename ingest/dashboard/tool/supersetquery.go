package tool

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/dashboard"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

// The parameters of Superset's types of charts that name columns, and those that name metrics. A mixed chart has them again with _b.
var (
	dimensionParameters = strings.Fields(`x_axis groupby groupbyRows groupbyColumns columns series entity column source target
		source_category target_category id parent name all_columns_x all_columns_y dimension line_column geojson js_columns
		start_time end_time y_axis tooltip_columns mapbox_label spatial start_spatial end_spatial`)
	metricParameters = strings.Fields(`metric metrics metric_2 secondary_metric percent_metrics tooltip_metrics x y size point_radius_fixed`)
	sortParameters   = strings.Fields(`timeseries_limit_metric series_limit_metric orderby`)
)

// timeSeries matches the types of charts that group by the time column unless they have an x axis.
var timeSeries = regexp.MustCompile(`^(echarts_(timeseries.*|area)|mixed_timeseries|big_number|line|area|bar|dual_line|compare|horizon|` +
	`rose|cal_heatmap|time_table|time_pivot|paired_ttest)$`)

// A supersetQuery is a query of a data set.
type supersetQuery struct {
	query
	*superset
	item    *dashboard.Item
	dataset document
	// names are those of the items.
	names []string
}

// newQuery returns the query of an item, whose database it sets.
func (s *superset) newQuery(it *dashboard.Item, dataset document) *supersetQuery {
	database := s.databases[dataset.Text("database_uuid", "database.id")]
	name := cmp.Or(database.Text("database_name"), dataset.Text("database.database_name", "database_uuid"))
	c := parseConnection(cmp.Or(database.Text("sqlalchemy_uri"), dataset.Text("database.backend")))
	if catalog := dataset.Text("catalog"); catalog != "" && c.HasCatalogs() && !strings.HasPrefix(c.Path+".", catalog+".") {
		c.Path = catalog
	}
	s.connect(it, name, c)
	it.Schema = dataset.Text("schema")
	q := &supersetQuery{superset: s, item: it, dataset: dataset}
	if q.from = q.source(dataset, 0); dataset.Text("sql") != "" {
		q.from += " AS virtual_table"
	}
	return q
}

// source returns the table or the subquery of a data set.
func (q *supersetQuery) source(dataset document, depth int) string {
	if sql := dataset.Text("sql"); sql != "" {
		return enclosed(q.expand(sql, depth))
	}
	if dataset != q.dataset {
		return tableName(q.item.Dialect, q.stored(dataset.Text("schema")), q.stored(dataset.Text("table_name")))
	}
	return tableName(q.item.Dialect, q.stored(dataset.Text("table_name")))
}

// stored returns a name as the database has it. In SQLAlchemy, one in lower case has no quotes.
func (q *supersetQuery) stored(name string) string {
	if foldsToUpper(q.item.Dialect) && name == strings.ToLower(name) {
		return strings.ToUpper(name)
	}
	return name
}

// supersetMacro matches the calls in Jinja that insert a data set or a metric.
var supersetMacro = regexp.MustCompile(`\{\{-?\s*(?:dataset\(\s*(\d+)|metric\(\s*['"]([^'"]+)['"])[^}]*\}\}`)

// maxDepth is how deeply queries may refer to each other.
const maxDepth = 10

// expand replaces the calls of dataset and metric in SQL. The SQL parser copes with the rest of Jinja.
func (q *supersetQuery) expand(sql string, depth int) string {
	size := len(sql)
	return closed(supersetMacro.ReplaceAllStringFunc(sql, func(call string) (text string) {
		m := supersetMacro.FindStringSubmatch(call)
		dataset, metric := q.datasets[m[1]], named(q.dataset.Get("metrics"), "metric_name", m[2])
		switch {
		case depth >= maxDepth || size > maxSQL || dataset.Value == nil && metric == nil:
			q.item.Report(problem.CallNotExpanded.New(call))
			return call
		case metric != nil:
			text = enclosed(q.expand(metric.Text("expression"), depth+1))
		default:
			items := []string{"*"}
			for _, c := range dataset.Get("columns").Items() {
				if expression := c.Text("expression"); expression != "" {
					items = append(items, aliased(q.item.Dialect, closed(expression), c.Text("column_name")))
				}
			}
			text = "(SELECT " + strings.Join(items, ", ") + " FROM " + q.source(dataset, depth+1) + " AS source) AS dataset_" + m[1]
		}
		size += len(text)
		return text
	}))
}

// column returns the SQL for a column of the data set, which may be calculated.
func (q *supersetQuery) column(name string) string {
	c := named(q.dataset.Get("columns"), "column_name", name)
	if expression := c.Text("expression"); expression != "" {
		return enclosed(q.expand(expression, 0))
	}
	if c == nil && len(q.dataset.Get("columns").Items()) > 0 {
		q.item.Report(problem.DatasetLacksColumn.New(q.dataset.Text("table_name"), name))
	}
	return dashboard.Quote(q.item.Dialect, name)
}

// show adds an item, unless there is one with its name.
func (q *supersetQuery) show(expression, name string) bool {
	if slices.Contains(q.names, name) {
		return false
	}
	q.names, q.items = append(q.names, name), append(q.items, aliased(q.item.Dialect, expression, name))
	return true
}

// dimension returns the SQL and the name for a column, or for an expression that a chart defines.
func (q *supersetQuery) dimension(v *config.Value) (expression, name string) {
	if name := cmp.Or(v.String(), v.Text("column_name")); name != "" {
		return q.column(name), name
	}
	expression, name = v.Text("sqlExpression"), v.Text("label", "sqlExpression")
	if named(q.dataset.Get("columns"), "column_name", expression) != nil {
		return q.column(expression), name
	}
	return q.expand(expression, 0), name
}

// metric returns the SQL and the name for a metric, and its definition if it is one of the data set. The SQL is empty if the value
// is no metric.
func (q *supersetQuery) metric(v *config.Value) (expression, name string, saved *config.Value) {
	if v.Text("type") == "metric" { // a size is a metric or a number
		v = v.Get("value")
	}
	switch column := v.Text("column.column_name"); {
	case v.String() != "":
		if saved = named(q.dataset.Get("metrics"), "metric_name", v.String()); saved == nil {
			q.item.Report(problem.DatasetLacksMetric.New(q.dataset.Text("table_name"), v.String()))
		}
		return q.expand(saved.Text("expression"), 0), v.String(), saved
	case v.Text("expressionType") == "SQL":
		return q.expand(v.Text("sqlExpression"), 0), v.Text("label", "sqlExpression"), nil
	case column == "":
		return "", "", nil
	case v.Text("aggregate") == "COUNT_DISTINCT":
		expression = "COUNT(DISTINCT " + q.column(column) + ")"
	default:
		expression = v.Text("aggregate") + "(" + q.column(column) + ")"
	}
	return expression, cmp.Or(v.Text("label"), expression), nil
}

// both returns the elements of parameters, for both queries of a mixed chart.
func both(params *config.Value, names ...string) (list []*config.Value) {
	for _, name := range names {
		list = append(append(list, params.Get(name).Items()...), params.Get(name+"_b").Items()...)
	}
	return list
}

// addChart sets the SQL and the metrics of a chart. timeFiltered is set if a dashboard gives it a time range.
func (q *supersetQuery) addChart(params *config.Value, vizType string, timeFiltered bool) {
	// A table keeps the parameters of the mode that it is not in.
	mode := params.Text("query_mode")
	raw := mode == "raw" || mode == "" && len(params.Get("all_columns").Items()) > 0 && vizType == "table"
	dimensions := both(params, dimensionParameters...)
	if raw {
		dimensions = both(params, "all_columns")
	} else if mode == "" {
		dimensions = append(dimensions, both(params, "all_columns")...)
	}
	time := params.Get("granularity_sqla")
	if params.Text("include_time") == "true" || timeSeries.MatchString(vizType) && len(both(params, "x_axis")) == 0 {
		dimensions = append(time.Items(), dimensions...)
	}
	var keys []string
	for _, d := range dimensions {
		parts := []*config.Value{d}
		if d.IsObject() && d.Text("sqlExpression", "column_name") == "" { // a place on a map
			parts = both(d, "lonCol", "latCol", "lonlatCol", "geohashCol")
		}
		for _, part := range parts {
			if expression, name := q.dimension(part); expression != "" && q.show(expression, name) {
				keys = append(keys, expression)
			}
		}
	}
	if !raw && q.addMetrics(params) {
		q.groupBy = keys
	}
	for _, order := range params.Get("order_by_cols").Items() {
		if pair, _ := order.Embedded(); raw && len(pair.Items()) > 0 {
			q.orderBy = append(q.orderBy, q.column(pair.Items()[0].String()))
		}
	}
	if time.String() != "" && (timeFiltered || cmp.Or(params.Text("time_range"), noTimeRange) != noTimeRange) {
		q.where = append(q.where, q.column(time.String())+" BETWEEN :since AND :until")
	}
	q.addFilters(params.Get("adhoc_filters"), timeFiltered)
	q.addFilters(params.Get("adhoc_filters_b"), timeFiltered)
	switch {
	case len(q.items) > 0:
	case len(q.item.Metrics) == 0:
		q.item.Report(problem.ChartTypeUnknown.New(vizType))
		q.items = []string{"*"}
	case len(q.where)+len(q.having)+len(q.orderBy) == 0: // all of its data comes through its metrics
		return
	default:
		q.show("NULL /* a metric */", q.item.Metrics[0].As)
	}
	q.item.SQL = q.String()
}

// addMetrics adds the metrics of a chart, and reports whether it has any. Those of the data set are nodes of their own.
func (q *supersetQuery) addMetrics(params *config.Value) (found bool) {
	for _, v := range both(params, metricParameters...) {
		expression, name, saved := q.metric(v)
		switch found = found || expression != ""; {
		case saved != nil && !isRowCount(saved):
			ref := q.listMetric(q.dataset, saved)
			ref.As = name
			q.item.Metrics = append(q.item.Metrics, ref)
		case expression != "":
			q.show(expression, name)
		}
	}
	for _, v := range both(params, sortParameters...) {
		if expression, _, _ := q.metric(v); expression != "" {
			q.orderBy = append(q.orderBy, expression)
		}
	}
	return found
}

const noTimeRange = "No filter"

// addFilters adds conditions. What a column is compared with does not matter for lineage, and is left out.
func (q *supersetQuery) addFilters(filters *config.Value, timeFiltered bool) {
	for _, f := range filters.Items() {
		var condition string
		switch saved := named(q.dataset.Get("metrics"), "metric_name", f.Text("subject")); {
		case f.Text("expressionType") == "SQL" && f.Text("sqlExpression") != "":
			condition = enclosed(q.expand(f.Text("sqlExpression"), 0))
		case len(f.Get("subject").Items()) == 0:
			continue
		case f.Text("operator") == "TEMPORAL_RANGE" && f.Text("comparator") == noTimeRange && !timeFiltered:
			continue
		case saved != nil && f.Text("clause") == "HAVING":
			condition = q.expand(saved.Text("expression"), 0) + comparison(f.Text("operator"))
		default:
			condition, _ = q.dimension(f.Get("subject"))
			condition += comparison(f.Text("operator"))
		}
		if f.Text("clause") == "HAVING" {
			q.having = append(q.having, condition)
		} else {
			q.where = append(q.where, condition)
		}
	}
}

// comparison returns what follows the column in a condition with an operator.
func comparison(operator string) string {
	switch operator {
	case "TEMPORAL_RANGE":
		return " BETWEEN :since AND :until"
	case "IN", "NOT IN":
		return " " + operator + " (:value)"
	case "IS NULL", "IS NOT NULL":
		return " " + operator
	case "!=", "<", "<=", ">", ">=", "LIKE", "NOT LIKE":
		return " " + operator + " :value"
	}
	return " = :value"
}
