package dbt

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/dashboard"
	"headwater/ingest/metadata"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

// A Definition is a metric or a semantic model, as a manifest or a file of YAML has it. Their members differ between versions of dbt.
type Definition struct {
	value *config.Value
	// file is the one that Compile has found it in.
	file string
	// withinModel is set for a metric that Compile has found in the properties of a model, and does not read.
	withinModel bool
}

// UnmarshalJSON implements json.Unmarshaler.
func (d *Definition) UnmarshalJSON(b []byte) (err error) {
	d.value, err = config.JSON(string(b))
	return err
}

// addDefinitions adds the metrics and the semantic models in a file of YAML, with the IDs that dbt gives them.
func (p *project) addDefinitions(file, text string) {
	if !strings.Contains(text, "metrics") && !strings.Contains(text, "semantic_models") {
		return
	}
	root, _ := config.YAML(text) // readProperties reports it
	add := func(kind string, to map[string]Definition, v *config.Value) {
		if v.Text("config.enabled") != "false" {
			to[join(kind, p.own.name, v.Text("name"))] = Definition{value: v, file: file}
		}
	}
	for _, v := range root.Get("semantic_models").Items() {
		add("semantic_model", p.Manifest.SemanticModels, v)
		for _, measure := range v.Get("measures").Items() {
			if id := join("metric", p.own.name, measure.Text("name")); measure.Text("create_metric") == "true" && p.Manifest.Metrics[id].value == nil {
				add("metric", p.Manifest.Metrics, measure)
			}
		}
	}
	for _, v := range root.Get("metrics").Items() {
		add("metric", p.Manifest.Metrics, v)
	}
	for _, model := range root.Get("models").Items() {
		for _, v := range model.Get("metrics").Items() {
			p.Manifest.Metrics[join("metric", p.own.name, v.Text("name"))] = Definition{value: v, file: file, withinModel: true}
		}
	}
}

// placeDefinitions adds the metrics and the semantic models of a manifest of dbt that Compile does not read: those of packages,
// and those within models.
func (m *Manifest) placeDefinitions(compiled *Manifest) {
	for id, d := range compiled.Metrics {
		if m.Metrics != nil && (m.Metrics[id].withinModel || d.value.Text("package_name") != m.Metadata.ProjectName) {
			m.Metrics[id] = d
		}
	}
	for id, d := range compiled.SemanticModels {
		if m.SemanticModels != nil && m.SemanticModels[id].value == nil {
			m.SemanticModels[id] = d
		}
	}
}

// A Metric is one of the semantic layer.
type Metric struct {
	dashboard.Item
	// File is below the root folder of the project.
	File string
}

// MetricStore returns the data store of the metric with an ID, or false if there is no such metric.
func (m *Manifest) MetricStore(id string) (metadata.Ref, bool) {
	if m.Metrics[id].value == nil {
		return metadata.Ref{}, false
	}
	it := m.metricReference(m.Metrics[id].value)
	return it.Store(dashboard.Metric), true
}

// metricReference returns the reference to a metric. It has one column, with its name.
func (m *Manifest) metricReference(v *config.Value) dashboard.Item {
	name := v.Text("name")
	namespace := "dbt://" + cmp.Or(v.Text("package_name"), m.Metadata.ProjectName)
	return dashboard.Item{Namespace: namespace, ID: name, Title: v.Text("label"), Columns: []string{name}}
}

// ListMetrics returns the metrics. namespace is that of the tables. A metric that aggregates a measure gets the SQL for it, and one
// that is computed from other metrics refers to them.
func (m *Manifest) ListMetrics(namespace, dialect string) (list []Metric) {
	layer := semanticLayer{Manifest: m, metrics: map[string]*config.Value{}}
	for _, id := range slices.Sorted(maps.Keys(m.SemanticModels)) {
		layer.models = append(layer.models, m.SemanticModels[id].value)
	}
	for _, d := range m.Metrics {
		layer.metrics[d.value.Text("name")] = d.value
	}
	for _, id := range slices.Sorted(maps.Keys(m.Metrics)) {
		v := m.Metrics[id].value
		b := metricBuilder{semanticLayer: &layer, item: m.metricReference(v)}
		it := &b.item
		it.Columns, it.Description, it.Database, it.Dialect = nil, v.Text("description"), namespace, dialect
		if !strings.Contains(namespace, "://") {
			it.Database += "://"
		}
		it.Owners, it.Tags = v.Get("config.meta.owner", "meta.owner").Strings(), map[string]string{}
		if group := v.Text("group", "config.group"); len(it.Owners) == 0 {
			it.Owners = m.Owners(&Node{Group: group})
		}
		for _, tag := range v.Get("tags", "config.tags").Strings() {
			it.Tags[tag] = ""
		}
		if m.Metrics[id].withinModel {
			b.item.Report(problem.MetricNeedsManifest.New())
		} else {
			b.addMetric(v, nil, 0)
		}
		it.SQL = strings.Join(b.queries, "\nUNION ALL\n")
		list = append(list, Metric{*it, cmp.Or(m.Metrics[id].file, v.Text("original_file_path"))})
	}
	return list
}

// A semanticLayer has the semantic models of a manifest, and its metrics by name.
type semanticLayer struct {
	*Manifest
	models  []*config.Value
	metrics map[string]*config.Value
}

// A metricBuilder collects the sources of a metric.
type metricBuilder struct {
	*semanticLayer
	item dashboard.Item
	// queries each compute one measure. steps counts the metrics that have been looked at.
	queries []string
	steps   int
}

// maxSteps ends the expansion of metrics that refer to themselves.
const maxSteps = 200

// addMetric adds the sources of a metric under some filters. depth is 0 for the item itself.
func (b *metricBuilder) addMetric(v *config.Value, filters []string, depth int) {
	if b.steps++; b.steps > maxSteps {
		b.item.Report(problem.MetricCycle.New())
		return
	}
	filters = slices.Concat(filters, filtersOf(v))
	p := v.Get("type_params")
	conversion := p.Get("conversion_type_params")
	measures := slices.Concat(p.Get("measure").Items(), conversion.Get("base_measure").Items(), conversion.Get("conversion_measure").Items())
	if v.Get("agg") != nil { // the measure itself, with create_metric
		measures = []*config.Value{v}
	}
	overTime := v.Text("type") == "cumulative" || conversion.IsObject()
	for _, ref := range measures {
		name := nameOf(ref)
		i := slices.IndexFunc(b.models, func(model *config.Value) bool { return element(model, name, "measures") != nil })
		if i < 0 {
			b.item.Report(problem.MeasureMissing.New(name))
			continue
		}
		b.addMeasure(b.models[i], element(b.models[i], name, "measures"), "", slices.Concat(filters, filtersOf(ref)), overTime)
	}
	own := p.Get("metric_aggregation_params") // in place of a measure
	if own.IsObject() {
		i := slices.IndexFunc(b.models, func(model *config.Value) bool { return model.Text("name") == own.Text("semantic_model") })
		if i < 0 {
			b.item.Report(problem.MetricSemanticModelMissing.New(own.Text("semantic_model")))
		} else {
			b.addMeasure(b.models[i], own, cmp.Or(p.Text("expr"), v.Text("name")), filters, overTime)
		}
	}
	inputs := slices.Concat(p.Get("numerator").Items(), p.Get("denominator").Items(), p.Get("metrics").Items(),
		p.Get("cumulative_type_params.metric").Items(), conversion.Get("base_metric").Items(), conversion.Get("conversion_metric").Items())
	for _, ref := range inputs {
		input := b.metrics[nameOf(ref)]
		if input == nil {
			b.item.Report(problem.MetricMissing.New(nameOf(ref)))
			continue
		}
		if depth == 0 {
			used := b.metricReference(input)
			used.As = b.item.ID
			b.item.Metrics = append(b.item.Metrics, used)
		}
		// A filter applies to the rows of the measures below, so these are read again with it.
		if all := slices.Concat(filters, filtersOf(ref)); len(all) > 0 {
			b.addMetric(input, all, depth+1)
		}
	}
	if len(measures)+len(inputs) == 0 && !own.IsObject() {
		b.item.Report(problem.MetricFormatOld.New())
	}
}

// nameOf returns the name in a reference, which may be written as the name alone.
func nameOf(ref *config.Value) string { return cmp.Or(ref.String(), ref.Text("name")) }

// element returns the element with a name in some lists of a semantic model, or nil.
func element(model *config.Value, name string, lists ...string) *config.Value {
	for _, list := range lists {
		for _, e := range model.Get(list).Items() {
			if strings.EqualFold(e.Text("name"), name) {
				return e
			}
		}
	}
	return nil
}

// filtersOf returns the templates of the conditions of a metric or a reference.
func filtersOf(v *config.Value) (templates []string) {
	filter := v.Get("filter")
	for _, f := range cmp.Or(filter.Get("where_filters"), filter).Items() {
		if text := cmp.Or(f.String(), f.Text("where_sql_template")); text != "" {
			templates = append(templates, text)
		}
	}
	return templates
}

// table returns the SQL for the table of a semantic model.
func (b *metricBuilder) table(model *config.Value) string {
	r := model.Get("node_relation")
	parts := []string{r.Text("database"), r.Text("schema_name"), r.Text("alias")}
	if names := strings.FieldsFunc(model.Text("model"), func(c rune) bool { return !isNameRune(c) }); parts[2] == "" && len(names) > 1 {
		name := names[len(names)-1]
		n, ok := b.modelNamed(name)
		if parts = []string{n.Database, n.Schema, cmp.Or(n.Alias, name)}; !ok {
			b.item.Report(problem.MetricModelMissing.New(name))
		}
	}
	for i, part := range parts {
		if strings.ContainsFunc(part, func(c rune) bool { return !isNameRune(c) }) {
			parts[i] = dashboard.Quote(b.item.Dialect, part)
		}
	}
	return join(parts...)
}

// aggregations has the SQL of those that are not called by their name.
var aggregations = map[string]string{
	"count_distinct": "count(DISTINCT %s)", "average": "avg(%s)", "sum_boolean": "sum(CAST(%s AS INT))", "percentile": "approx_percentile(%s)",
}

// filterCall matches Dimension('order__status'), TimeDimension, Entity and Metric in the template of a condition.
var filterCall = regexp.MustCompile(`\{\{\s*(\w+)\(\s*['"](\w+)['"].*?\}\}`)

// addMeasure adds the query of a measure. expression is its SQL, unless it has some. overTime is set if its time orders the rows.
func (b *metricBuilder) addMeasure(model, measure *config.Value, expression string, filters []string, overTime bool) {
	agg := strings.ToLower(measure.Text("agg"))
	value := fmt.Sprintf(cmp.Or(aggregations[agg], agg+"(%s)"), cmp.Or(measure.Text("expr"), expression, measure.Text("name")))
	timeName := cmp.Or(measure.Text("agg_time_dimension"), model.Text("defaults.agg_time_dimension"))
	time := element(model, timeName, "dimensions").Text("expr", "name")
	if overTime && time != "" {
		value += " OVER (ORDER BY " + time + ")"
	}
	var conditions []string
	for _, template := range filters {
		conditions = append(conditions, "("+filterCall.ReplaceAllStringFunc(template, func(call string) string {
			m := filterCall.FindStringSubmatch(call)
			path := strings.Split(m[2], "__")
			text := b.dimension(model, path)
			if path[0] == "metric_time" {
				text = time
			}
			if m[1] == "Metric" || text == "" {
				b.item.Report(problem.MetricFilterUnknown.New(call))
				return "NULL"
			}
			return "(" + text + ")"
		})+")")
	}
	if name := measure.Text("non_additive_dimension.name"); name != "" {
		column := cmp.Or(element(model, name, "dimensions").Text("expr"), name)
		conditions = append(conditions, fmt.Sprintf("%s = (SELECT max(%[1]s) FROM %s)", column, b.table(model)))
	}
	query := "SELECT " + value + " AS " + dashboard.Quote(b.item.Dialect, b.item.ID) + " FROM " + b.table(model)
	if len(conditions) > 0 {
		query += "\nWHERE " + strings.Join(conditions, " AND ")
	}
	b.queries = append(b.queries, query)
}

// dimension returns the SQL for a path of entities that ends with a dimension or an entity, or an empty string. One of another
// semantic model is looked up by the entity that both have.
func (b *metricBuilder) dimension(model *config.Value, path []string) string {
	if len(path) == 1 {
		return element(model, path[0], "dimensions", "entities").Text("expr", "name")
	}
	entity := element(model, path[0], "entities")
	if model.Text("primary_entity") == path[0] || entity != nil && entity.Text("type") != "foreign" {
		if text := b.dimension(model, path[1:2]); text != "" && element(model, path[1], "dimensions") != nil || len(path) == 2 && text != "" {
			return text
		}
	}
	for _, other := range b.models {
		key := element(other, path[0], "entities")
		if other == model || entity == nil || key == nil || key.Text("type") == "foreign" {
			continue
		}
		text := b.dimension(other, path[1:2])
		if len(path) > 2 && element(other, path[1], "entities") != nil {
			text = b.dimension(other, path[1:])
		}
		if text != "" {
			return fmt.Sprintf("SELECT related.found FROM (SELECT %s AS found, %s AS entity FROM %s) related WHERE related.entity = (%s)",
				text, key.Text("expr", "name"), b.table(other), entity.Text("expr", "name"))
		}
	}
	return ""
}

func isNameRune(c rune) bool {
	return c == '_' || c >= '0' && c <= '9' || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= 0x80
}

// modelNamed returns the model of the project that ref finds by a name.
func (m *Manifest) modelNamed(name string) (Node, bool) {
	id := join("model", m.Metadata.ProjectName, name)
	for _, id := range []string{id, id + "." + strings.TrimPrefix(m.Latest[name], name+"_"), join("model", m.Metadata.ProjectName, m.Latest[name])} {
		if n, ok := m.Nodes[id]; ok {
			return n, true
		}
	}
	return Node{}, false
}
