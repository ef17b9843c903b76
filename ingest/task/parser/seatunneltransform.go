package parser

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/task"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

// anyTable matches the name that a query may give to its input, which elsewhere means no table.
var anyTable = regexp.MustCompile(`(?i)(\bfrom\s+)dual\b`)

// seatunnelTransform applies a transform to one table.
func (r *reader) seatunnelTransform(p plugin, s stream) stream {
	o := p.Value
	rules := p.Get("table_transform").Items()
	if i := slices.IndexFunc(rules, func(rule *config.Value) bool { return rule.Text("table_path") == s.id }); i >= 0 {
		o = rules[i]
	} else if pattern := p.Text("table_match_regex"); pattern != "" && !r.wholeMatch(p.Line, pattern).MatchString(s.id) ||
		len(rules) > 0 && !slices.ContainsFunc(p.Members(), isTransformOption) {
		return s
	}
	switch p.kind {
	case "sql":
		s.rows = r.queryOver(o.LineOf("query"), "", anyTable.ReplaceAllString(o.Text("query"), "${1}t"), map[string]rows{"": s.rows})
	case "fieldmapper":
		var columns []task.Column
		for _, field := range o.Get("field_mapper").Members() {
			from := r.selected(field.Line, s.rows, []string{field.Key}).columns[0].From
			columns = append(columns, task.Column{Name: field.String(), From: from})
		}
		s.columns = columns
	case "filter":
		if names := o.Get("include_fields", "fields").Strings(); names != nil {
			s.rows = r.selected(o.Line, s.rows, names)
		}
		s.rows = s.without(o.Get("exclude_fields").Strings())
	case "copy":
		before := s.rows
		for _, field := range o.Get("fields").Members() {
			s.rows = s.with(field.Key, before.sourcesOf(field.String()))
		}
		if name := o.Text("dest_field"); name != "" {
			s.rows = s.with(name, before.sourcesOf(o.Text("src_field")))
		}
	case "replace":
		for _, name := range o.Get("replace_fields", "replace_field").Strings() {
			s.rows = s.with(name, s.computed(name, "Replace", false))
		}
	case "split":
		from := s.computed(o.Text("split_field"), "Split", false)
		for _, name := range o.Get("output_fields").Strings() {
			s.rows = s.with(name, from)
		}
	case "jsonpath":
		for _, c := range o.Get("columns").Items() {
			from := s.computed(c.Text("src_field"), "JsonPath "+c.Text("path"), false)
			for _, name := range c.Get("dest_field").Strings() {
				s.rows = s.with(name, from)
			}
		}
	case "fieldrename":
		s.rows = s.renamed(r.seatunnelRenamer(o))
	case "tablerename":
		s.id = strings.TrimSuffix(s.id, lastPart(s.id)) + r.seatunnelRenamer(o)(lastPart(s.id))
	case "tablemerge":
		s.id = strings.Join(strings.Fields(o.Text("database")+" "+o.Text("schema")+" "+o.Text("table")), ".")
	case "metadata":
		for _, field := range o.Get("metadata_fields").Members() {
			s.rows = s.with(field.String(), nil)
		}
	case "rowkindextractor":
		s.rows = s.with(cmp.Or(o.Text("custom_field_name"), "row_kind"), nil)
	case "filterrowkind":
	default:
		r.problem(p.Line, problem.TransformUnsupported.New(p.kind))
		s.rows = s.opaque()
	}
	return s
}

// isTransformOption reports whether a member of a transform says what to do, not to which tables.
func isTransformOption(v *config.Value) bool {
	common := []string{"plugin_name", "plugin_input", "plugin_output", "source_table_name", "result_table_name", "table_transform"}
	return !slices.Contains(common, v.Key)
}

// seatunnelRenamer returns the function of FieldRename or TableRename.
func (r *reader) seatunnelRenamer(o *config.Value) func(string) string {
	return func(name string) string {
		switch strings.ToUpper(o.Text("convert_case")) {
		case "UPPER":
			name = strings.ToUpper(name)
		case "LOWER":
			name = strings.ToLower(name)
		}
		for _, rule := range o.Get("replacements_with_regex").Items() {
			if re, err := regexp.Compile(rule.Text("replace_from")); err != nil {
				r.problem(rule.Line, problem.PatternInvalid.New(rule.Text("replace_from")))
			} else if len(name) < maxValue {
				name = replaceJava(re, name, rule.Text("replace_to"))
			}
		}
		return o.Text("prefix") + name + o.Text("suffix")
	}
}
