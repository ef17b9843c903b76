package lookml

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/internal/bi"
	"headwater/internal/problem"
)

// definitionOf returns that of a field or of the group that makes it, or nil.
func (v *view) definitionOf(name string) *node {
	for i := 0; v.definitions[name] == nil && i < len(name); i++ {
		for _, group := range []string{name[:i], name[i+1:]} {
			if d := v.definitions[group]; name[i] == '_' && d != nil && d.key == "dimension_group" {
				return d
			}
		}
	}
	return v.definitions[name]
}

// find is the scope of the view's fields.
func (v *view) find(name string) *view {
	if v.explore != nil && v.explore.views[name] != nil {
		return v.explore.views[name]
	}
	return v.viewNear(name, v)
}

// field returns the value of a field, or of one that a group makes: created_date, days_waiting.
func (v *view) field(name string) bi.Value {
	if v.definitions[name] == nil {
		if group := v.definitionOf(name); group != nil {
			var value bi.Value
			value.Add(v.field(group.text), graph.Transformation)
			return value
		}
		for _, d := range v.block.children {
			if slices.Contains(d.list("alias"), name) && v.definitions[d.text] != nil {
				return v.field(d.text)
			}
		}
		return bi.Unknown(problem.ViewLacksField.New(v.name, name))
	}
	if v.values[name] == nil {
		v.values[name] = new(bi.Unknown(problem.ViewFieldCycle.New(v.name, name)))
		if v.nesting++; v.nesting < maxNesting {
			v.values[name] = new(v.resolve(v.definitions[name]))
		}
		v.nesting--
	}
	return *v.values[name]
}

// aggregating are the types of measures that aggregate their SQL. Those of the others have aggregates or measures in
// it.
var aggregating = regexp.MustCompile(`^(sum|average|min|max|median|percentile|count|list)(_distinct)?$`)

// ownColumn matches the SQL of a dimension that only shows a column.
var ownColumn = regexp.MustCompile("^\\$\\{TABLE\\}\\.[\"`\\[]?[\\w .]+[\"`\\]]?$")

// resolve returns the value of a definition, and adds its metric if it computes anything.
func (v *view) resolve(d *node) bi.Value {
	if d.key == "parameter" || d.key == "filter" && d.get("sql") == nil {
		return bi.Value{}
	}
	kind, formula := d.value("type"), d.value("sql")
	evaluate := func(text string) bi.Value {
		return evaluate(v.withAllowedValues(text), v, v.database.At(cmp.Or(d.get("sql"), d).place()), v.find, v.project)
	}
	value := doubtsOf(d, v)
	parts := d.get("case").all("when")
	for _, key := range []string{"sql_start", "sql_end", "sql_latitude", "sql_longitude"} {
		if text := d.value(key); text != "" {
			parts = append(parts, &node{children: []*node{{key: "sql", text: text}}})
		}
	}
	for _, part := range parts {
		value.Add(evaluate(part.value("sql")), graph.Transformation)
		formula = strings.TrimPrefix(formula+"; "+part.value("sql"), "; ")
	}
	for _, p := range fieldParameters {
		if name := d.value(p.key); name != "" {
			value.Add(evaluate("${"+name+"}"), p.how)
		}
	}
	for _, reference := range substitution.FindAllString(d.value("expression"), -1) {
		value.Add(evaluate(reference), graph.Transformation)
	}
	if d.get("sql") == nil && !isKnownType(kind) {
		value.Doubt(problem.FieldTypeUnknown.New(kind, v.name, d.text))
	}
	if v.isComputedName(formula) {
		value.Doubt(problem.LiquidFieldColumn.New(v.name, d.text))
	}

	// Without SQL or anything in its place, a field has the name of its column.
	isImplicit := d.get("sql") == nil && d.get("expression") == nil &&
		len(value.Sources)+len(value.Problems)+len(parts) == 0
	switch {
	case kind == "count" && d.key == "measure":
		value.Add(v.counted().Counted(), graph.Aggregation)
		formula = "count(*)"
	case isImplicit && v.block.missingBase != "":
		return bi.Unknown(problem.BaseViewMissing.New(v.block.missingBase, v.name))
	case isImplicit && d.key == "measure" && aggregating.MatchString(kind):
		value.Add(v.table().Column(d.text), graph.Aggregation)
		formula = kind + "(" + d.text + ")"
	case isImplicit:
		return v.table().Column(d.text)
	case d.get("sql") == nil:
	case d.key == "measure" && kind == "count_distinct":
		value.Add(evaluate(formula).Counted(), graph.Aggregation)
		formula = kind + "(" + formula + ")"
	case d.key == "measure" && aggregating.MatchString(kind):
		value.Add(evaluate(formula), graph.Aggregation)
		formula = kind + "(" + formula + ")"
	case d.key != "measure" && ownColumn.MatchString(formula) && kind != "tier" && kind != "bin":
		value.Add(evaluate(formula), graph.Identity)
		return value
	case kind == "tier", kind == "bin", kind == "yesno", d.key == "measure" && kind != "number" && kind != "string":
		value.Add(evaluate(formula), graph.Transformation)
	default:
		value.Add(evaluate(formula), graph.Identity)
	}
	if key := d.value("sql_distinct_key"); key != "" {
		value.Add(evaluate(key), graph.Conditional)
	}
	for _, name := range filtered(d) {
		value.Add(evaluate("${"+name+"}"), graph.Conditional)
	}
	return bi.OfMetric(v.metric(d, bi.Column{Name: d.text, Formula: formula, Value: value}))
}

// fieldParameters are those that name another field from which one is computed.
var fieldParameters = []struct {
	key string
	how graph.Kinds
}{
	{"start_location_field", graph.Transformation}, {"end_location_field", graph.Transformation},
	{"list_field", graph.Aggregation},
	{"based_on", graph.Transformation}, {"based_on_time", graph.Conditional},
}

type fieldKey struct {
	view *node
	name string
}

// metric returns that of a field. If a model or an explore gives the field other sources than it has so far, that is a
// further one.
func (v *view) metric(d *node, c bi.Column) *bi.Metric {
	if v.explore != nil {
		v.viewOf(v.declared).field(d.text) // the view's own comes first, and has the plain name
	}
	key, id := fieldKey{v.declared, d.text}, v.name+"."+d.text
	for _, m := range v.metrics[key] {
		if slices.Equal(m.Sources, c.Sources) && slices.Equal(m.Problems, c.Problems) {
			return m
		}
	}
	if v.explore != nil {
		id = v.explore.block.text + "/" + v.alias + "." + d.text
	} else if v.metrics[key] != nil {
		id = v.title + "/" + id
	}
	m := &bi.Metric{About: bi.About{ID: v.id(id), File: d.file, Description: d.value("description")}, Column: c}
	v.metrics[key], v.result.Metrics = append(v.metrics[key], m), append(v.result.Metrics, m)
	return m
}

// parameterTag matches Liquid that puts in the value of a parameter.
var parameterTag = regexp.MustCompile(`\{%-?\s*parameter\s+([\w.]+)\s*-?%\}|\{\{\s*([\w.]+)\._parameter_value\s*\}\}`)

// unquoted returns the parameter in a tag if its value is put in without quotes, so that it can be a name. Otherwise it
// returns nil.
func (v *view) unquoted(tag string) *node {
	m := parameterTag.FindStringSubmatch(tag)
	name := m[1] + m[2]
	if of, field, isQualified := strings.Cut(name, "."); isQualified {
		v, name = v.find(of), field
	}
	if v == nil || v.definitions[name].value("type") != "unquoted" {
		return nil
	}
	return v.definitions[name]
}

// withAllowedValues returns SQL with a branch for each value of such parameters. Other Liquid may rule some out, so
// that SQL stays.
func (v *view) withAllowedValues(text string) string {
	if !strings.Contains(text, "parameter") || strings.Contains(parameterTag.ReplaceAllString(text, ""), "{%") {
		return text
	}
	return parameterTag.ReplaceAllStringFunc(text, func(tag string) string {
		var values []string
		for _, allowed := range v.unquoted(tag).all("allowed_value") {
			values = append(values, allowed.value("value"))
		}
		if values == nil {
			return tag
		}
		return "{% if %}" + strings.Join(values, "{% else %}") + "{% endif %}"
	})
}

// isComputedName reports whether SQL is only such a parameter, whose values are not listed.
func (v *view) isComputedName(text string) bool {
	return text != "" && parameterTag.FindString(text) == text &&
		v.unquoted(text) != nil && v.unquoted(text).get("allowed_value") == nil
}

// filtered returns the fields in the parameters filters of a block, in the old notation or in the new one.
func filtered(block *node) (names []string) {
	for _, filters := range block.all("filters") {
		if name := filters.value("field"); name != "" && filters.get("value") != nil {
			names = append(names, name)
			continue
		}
		for _, item := range filters.children {
			names = append(names, cmp.Or(item.key, item.value("field")))
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "" })
}

// counted returns what a count of rows counts: the primary key, or else the tables as a whole.
func (v *view) counted() bi.Value {
	for _, d := range v.block.all("dimension") {
		if d.value("primary_key") == "yes" {
			return v.field(d.text)
		}
	}
	return v.table().Tables()
}
