package tableau

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/internal/bi"
	"headwater/internal/problem"
)

// takingText has the functions of Tableau's reference for which a string is only a value, and the keywords that a
// parenthesis may follow. Workbooks can't define functions, so any other one can only name data in a string.
var takingText = bi.Words(`
	and or not if then else elseif case when in end iif ifnull isnull isdate zn min max attr sum avg count countd
	median abs round int float str date datetime dateadd datediff datename dateparse datepart datetrunc day week
	month quarter year isoweek isoweekday isoquarter isoyear makedate makedatetime maketime ascii char contains
	endswith startswith find findnth left right mid len lower upper proper ltrim rtrim trim replace space split
	regexp_extract regexp_extract_nth regexp_match regexp_replace rank rank_dense rank_modified rank_percentile
	rank_unique lookup previous_value total window_min window_max running_min running_max model_percentile
	model_quantile ismemberof isusername isfullname userattribute userattributeincludes area buffer distance length
	makepoint get_json_object parse_url parse_url_query xpath_boolean xpath_double xpath_float xpath_int xpath_long
	xpath_short xpath_string domain host tld group_concat ltrim_this rtrim_this`)

// calculationClasses are those of the calculations that are followed.
var calculationClasses = bi.Words("tableau bin categorical-bin")

// The elements of a data source that are followed, and those that only arrange or describe its fields.
var (
	followedElements = bi.Words(`
		connection column column-instance group filter extract object-graph default-sorts mapped-images actions`)
	harmlessElements = bi.Words(`
		repository-location aliases layout semantic-values date-options default-date-format
		drill-paths folder folders-common folders-parameters field-sort-info datasource-dependencies
		overridable-settings unlinked-server-hierarchies analytic-model default-calendar-type desc`)
)

// unknownElements returns a value with a problem for each other element of the data source that names a field or has a
// query.
func (s *dataSource) unknownElements() (v bi.Value) {
	for _, child := range s.element.children {
		if followedElements[child.name] || harmlessElements[child.name] {
			continue
		}
		for e := range child.within() {
			canName := reference.MatchString(e.text) || readsData.MatchString(e.text)
			for _, value := range e.attributes {
				canName = canName || reference.MatchString(value) || readsData.MatchString(value)
			}
			if canName {
				v.Doubt(problem.SourceElementUnknown.New(child.name, s.title))
			}
		}
	}
	return v
}

// knownAttributes are those in the definition of a field that are followed, and then those that only label or
// format it, or name a parameter.
var knownAttributes = bi.Words(`
	name column formula level expression field
	caption alias key value member default-format semantic-role aggregate-role-from size-parameter count`)

// withUnknownAttributes returns a field with a problem for each other attribute of its definition that names another
// field. An instance is left out, since its table calculation runs along fields that its sheet uses anyway.
func (s *dataSource) withUnknownAttributes(name string, f *field) *field {
	d := s.definitions[name]
	if d == nil || d.name == "column-instance" {
		return f
	}
	isOtherField := func(found string) bool {
		parts := partsOf(found)
		other := parts[len(parts)-1]
		return parts[0] != parameters && other != name && (s.definitions[other] != nil || s.columns[other] != nil)
	}
	for _, e := range append([]*element{d}, d.children...) {
		for _, key := range slices.Sorted(maps.Keys(e.attributes)) {
			named := reference.FindAllString(e.attributes[key], -1)
			if knownAttributes[key] || !slices.ContainsFunc(named, isOtherField) {
				continue
			}
			doubted := &field{}
			doubted.add(f, graph.Identity)
			doubted.Doubt(problem.AttributeSkipped.New(key, name))
			f = doubted
		}
	}
	return f
}

// knownInWorkbook are the elements of a workbook that are followed, and then those that only format or describe it.
var knownInWorkbook = bi.Words(`
	datasources datasource-relationships shared-views actions worksheets dashboards
	document-format-change-manifest repository-location preferences style-theme mapsources explain-data`)

// addUnknownElements adds a chart with a problem for each other element of the workbook that names fields with data.
func (w *workbook) addUnknownElements() {
	for _, e := range w.root.children {
		if w.isAlone || knownInWorkbook[e.name] {
			continue
		}
		r := sheetReader{w, &bi.Chart{Title: e.name, Type: "setting"}, map[string]*field{}, map[[2]string]bool{}}
		r.visit(e, graph.Conditional)
		hasData := false
		for _, f := range r.used {
			hasData = hasData || len(f.objects) > 0
		}
		if hasData {
			r.chart.About = bi.About{ID: w.project.UniqueID("chart", w.id+"/"+e.name), File: w.file}
			r.chart.Rows.Doubt(problem.SheetElementUnknown.New(e.name))
			w.project.Charts = append(w.project.Charts, r.chart)
		}
	}
}

// readsData matches code in SQL, R or Python that gets data by itself.
var readsData = regexp.MustCompile(
	`(?is)\bselect\s.*\bfrom\s|\b(read[\w.]*|open|load|source|\w*connect|\w*query)\s*\(|https?://`)

// addCalls adds what the functions in a formula use beside the fields among their arguments.
func (s *dataSource) addCalls(f *field, formula string) {
	var open []string
	tokens := formulaToken.FindAllStringIndex(formula, -1)
	for i, at := range tokens {
		switch token := formula[at[0]:at[1]]; {
		case token[0] == '[' || token[0] == '/':
		case token == ")":
			open = open[:max(0, len(open)-1)]
		case token[0] != '"' && token[0] != '\'':
			name := strings.ToUpper(strings.TrimRight(token, "( \t\r\n"))
			open = append(open, name)
			if strings.HasPrefix(name, "RAWSQL") {
				f.add(s.rawSQL(firstString(formula, tokens[i+1:])), graph.Transformation)
			}
		case len(open) > 0 && isArgument(formula, at):
			switch name := open[len(open)-1]; {
			case name == "" || takingText[strings.ToLower(name)] || strings.HasPrefix(name, "RAWSQL"):
			case !strings.HasPrefix(name, "SCRIPT_") || readsData.MatchString(token):
				f.Doubt(problem.TableauFunctionUnknown.New(name))
			}
		}
	}
}

// isArgument reports whether a token is a whole argument.
func isArgument(formula string, at []int) bool {
	before, after := strings.TrimSpace(formula[:at[0]]), strings.TrimSpace(formula[at[1]:])
	return strings.TrimRight(before, "(,") != before && strings.TrimLeft(after, ",)") != after
}

// firstString returns the value of the first of some tokens if that is a string and a whole argument, or else an empty
// string.
func firstString(formula string, tokens [][]int) string {
	if len(tokens) == 0 || !isArgument(formula, tokens[0]) {
		return ""
	}
	token := formula[tokens[0][0]:tokens[0][1]]
	if quote := token[:1]; quote == `"` || quote == "'" {
		return strings.ReplaceAll(token[1:len(token)-1], quote+quote, quote)
	}
	return ""
}
