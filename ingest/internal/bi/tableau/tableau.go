// Package tableau reads workbooks and data sources of Tableau.
//
// A data source maps its fields to the columns of relations (datasource.go, relations.go). A field is resolved when it is first
// used: one with a formula becomes a metric. A sheet becomes a chart with the fields on its shelves, and with its filters and the
// joins that these fields need.
package tableau

import (
	"cmp"
	"encoding/xml"
	"errors"
	"maps"
	"path"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/internal/bi"
	"headwater/internal/problem"
)

// parameters is the name of the data source that has them.
const parameters = "Parameters"

// A workbook is a file. That of a data source has only this one.
type workbook struct {
	project   *bi.Project
	databases bi.Databases
	root      *element
	// id is the path of the file or its archive, without the extension.
	id, file string
	isAlone  bool
	sources  map[string]*dataSource
	// nesting is the number of fields that are being resolved.
	nesting int
}

// Read returns what some files with the extensions .twb and .tds define.
func Read(files []bi.File, databases bi.Databases) *bi.Project {
	project := &bi.Project{}
	var workbooks []*workbook
	published := map[string]*dataSource{}
	for _, f := range files {
		root, err := parse(f.Text)
		if e, ok := errors.AsType[*xml.SyntaxError](err); ok {
			project.Unread(f.Path, e.Line, problem.FileBroken.New(e.Msg))
			continue
		} else if err != nil || root.name != "workbook" && root.name != "datasource" {
			project.Unread(f.Path, 0, problem.NotAWorkbook.New(cmp.Or(err, errors.New("its root is another"))))
			continue
		}
		w := &workbook{project: project, databases: databases, root: root, file: f.Path, sources: map[string]*dataSource{}}
		w.id, w.isAlone = w.project.UniqueID("file", idOf(f.Path)), root.name == "datasource"
		workbooks = append(workbooks, w)
		for _, e := range root.all("datasources", "datasource") {
			w.sources[e.get("name")] = w.newDataSource(e)
		}
		if w.isAlone {
			s := w.newDataSource(root)
			w.sources[""], s.title = s, cmp.Or(root.get("caption"), path.Base(w.id))
			if s.connection.get("class") != "sqlproxy" {
				published[publishedName(s.title)], published[publishedName(root.first("repository-location").get("id"))] = s, s
			}
		}
	}
	delete(published, "")
	for _, w := range workbooks {
		for _, s := range w.sources {
			if s.connection.get("class") == "sqlproxy" {
				s.published = cmp.Or(published[publishedName(s.connection.get("dbname"))], published[publishedName(s.title)])
			}
		}
	}
	for _, w := range workbooks {
		w.read()
	}
	return project
}

// idOf returns the path of a file, or of the archive that has it, without the extension.
func idOf(file string) string {
	for _, archive := range []string{".twbx/", ".tdsx/"} {
		if at := strings.Index(strings.ToLower(file), archive); at >= 0 {
			return file[:at]
		}
	}
	return strings.TrimSuffix(file, path.Ext(file))
}

// publishedName returns a name as a server has it in addresses.
func publishedName(name string) string {
	return strings.ToLower(strings.Map(func(r rune) rune {
		if strings.ContainsRune(" ()[]+.,&", r) {
			return -1
		}
		return r
	}, name))
}

func (w *workbook) read() {
	sheets := w.root.all("worksheets", "worksheet")
	for _, sheet := range sheets {
		for _, dependencies := range sheet.all("table", "view", "datasource-dependencies") {
			if s := w.sources[dependencies.get("datasource")]; s != nil {
				s.define(dependencies)
			}
		}
	}
	for _, key := range slices.Sorted(maps.Keys(w.sources)) {
		s := w.sources[key]
		s.noteWrites()
		for _, name := range slices.Sorted(maps.Keys(s.definitions)) {
			if key != parameters && s.definitions[name].first("calculation") != nil {
				s.resolve([]string{name})
			}
		}
	}
	if w.isAlone {
		w.project.Charts = append(w.project.Charts, w.sources[""].allFields())
	}
	dashboards := map[string]*element{}
	for _, e := range w.root.all("dashboards", "dashboard") {
		dashboards[e.get("name")] = e
	}
	filters := w.actionFilters(dashboards)
	w.addUnknownElements()
	charts := map[string]*bi.Chart{}
	for _, sheet := range sheets {
		charts[sheet.get("name")] = w.chartOf(sheet, filters[sheet.get("name")])
		w.project.Charts = append(w.project.Charts, charts[sheet.get("name")])
	}
	for _, e := range w.root.all("dashboards", "dashboard") {
		d := &bi.Dashboard{About: bi.About{ID: w.project.UniqueID("dashboard", w.id+"/"+e.get("name")), File: w.file}}
		for _, name := range shownIn(e, dashboards) {
			if c := charts[name]; c != nil && !slices.Contains(d.Charts, c) {
				d.Charts = append(d.Charts, c)
			}
		}
		w.project.Dashboards = append(w.project.Dashboards, d)
	}
}

// shownIn returns the names of the sheets on a dashboard, or in a story and its dashboards.
func shownIn(dashboard *element, dashboards map[string]*element) (names []string) {
	for e := range dashboard.within() {
		if e.name == "zone" {
			names = append(names, e.get("name"))
		} else if captured := e.get("captured-sheet"); captured != "" {
			names = append(names, captured)
			if inner := dashboards[captured]; inner != nil {
				names = append(names, shownIn(inner, nil)...)
			}
		}
	}
	return names
}

// allFields returns a chart with the fields of a data source, which people can put on any sheet.
func (s *dataSource) allFields() *bi.Chart {
	c := &bi.Chart{About: bi.About{ID: s.project.UniqueID("chart", s.id), File: s.file}, Title: s.title, Type: "data source"}
	names, all := slices.Collect(maps.Keys(s.columns)), &field{}
	for name, d := range s.definitions {
		if d.first("calculation") != nil && s.columns[name] == nil {
			names = append(names, name)
		}
	}
	for _, name := range slices.Sorted(slices.Values(names)) {
		f := s.resolve([]string{name})
		all.add(&field{objects: f.objects}, graph.Identity)
		c.Columns = append(c.Columns, bi.Column{Name: s.caption([]string{name}), Value: f.Value})
	}
	c.Rows = s.rows(all.objects)
	return c
}

// A sheetReader collects the fields of a sheet.
type sheetReader struct {
	*workbook
	chart *bi.Chart
	// used has the objects that it needs of each data source.
	used map[string]*field
	// named has the fields that it names, each as its data source and its caption.
	named map[[2]string]bool
}

// chartOf returns that of a sheet. filters are the fields by which actions filter it.
func (w *workbook) chartOf(sheet *element, filters [][]string) *bi.Chart {
	name := sheet.get("name")
	r := sheetReader{w, &bi.Chart{About: bi.About{ID: w.project.UniqueID("chart", w.id+"/"+name), File: w.file}, Title: name, Type: "sheet"}, map[string]*field{}, map[[2]string]bool{}}
	r.chart.Description = sheet.first("layout-options", "caption").content()
	r.visit(sheet, graph.Identity)

	// Without a filter on their names, the measure values are all that the sheet depends on.
	isMeasureFilter := func(e *element) bool {
		return strings.HasSuffix(e.get("column"), measureNames) && len(e.all("groupfilter", "groupfilter")) > 0
	}
	if r.used[allMeasures] != nil && !slices.ContainsFunc(sheet.all("table", "view", "filter"), isMeasureFilter) {
		for _, dependencies := range sheet.all("table", "view", "datasource-dependencies") {
			for _, instance := range dependencies.all("column-instance") {
				if instance.get("type") == "quantitative" {
					r.use(append([]string{dependencies.get("datasource")}, partsOf(instance.get("name"))...), graph.Identity)
				}
			}
		}
	}
	r.addInherited(sheet)
	r.addBlends(sheet)
	for _, field := range filters {
		if r.used[field[0]] != nil {
			r.use(field, graph.Filter)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(r.used)) {
		if s := w.sources[key]; s != nil {
			r.addImages(key, s)
			r.chart.Rows.Add(s.rows(r.used[key].objects), graph.Identity)
		}
	}
	return r.chart
}

const (
	measureNames = "[:Measure Names]"
	// allMeasures is the field that shows several measures.
	allMeasures = "Multiple Values"
)

// visit adds the fields that an element of a sheet names, and those below it.
func (r *sheetReader) visit(e *element, how graph.Kinds) {
	switch {
	case e.name == "datasource-dependencies", e.name == "manual-sort", e.name == "sort" && e.get("class") == "manual":
		return
	case e.name == "join-lod-exclude-overrides":
		return
	case e.name == "join-lod-include-overrides":
		how = graph.Join
	case e.name == "filter" && strings.HasSuffix(e.get("column"), measureNames):
		if e.first("groupfilter").get("function") == "except" {
			return
		}
	case e.name == "filter", e.name == "slices":
		how = graph.Filter
		r.addConditions(e)
	case strings.Contains(e.name, "sort"):
		how = graph.Sort
	}
	texts := []string{e.text}
	for _, name := range slices.Sorted(maps.Keys(e.attributes)) {
		texts = append(texts, e.attributes[name])
	}
	for _, text := range texts {
		for _, found := range reference.FindAllString(text, -1) {
			if parts := partsOf(found); len(parts) > 1 {
				parts[len(parts)-1] = r.sources[parts[0]].unescaped(parts[len(parts)-1])
				r.use(parts, how)
			}
		}
	}
	for _, child := range e.children {
		r.visit(child, how)
	}
}

// addConditions adds the formulas by which a filter keeps members, as the top ten by a sum. They do not name their data source.
func (r *sheetReader) addConditions(filter *element) {
	name := partsOf(filter.get("column"))[0]
	for e := range filter.within() {
		if s := r.sources[name]; s != nil && e.get("expression") != "" {
			f := s.evaluate(s.withBrackets(e.get("expression")))
			r.used[name] = cmp.Or(r.used[name], &field{})
			r.used[name].add(&field{objects: f.objects}, graph.Filter)
			r.chart.Rows.Add(f.Value, graph.Filter)
		}
	}
}

// addInherited adds what is declared elsewhere for the fields of a sheet: shared filters, and default sorts.
func (r *sheetReader) addInherited(sheet *element) {
	for _, filter := range r.root.all("shared-views", "shared-view", "filter") {
		isFiltered := func(e *element) bool { return strings.TrimSpace(e.text) == filter.get("column") }
		if slices.ContainsFunc(sheet.all("table", "view", "slices", "column"), isFiltered) {
			r.visit(filter, graph.Filter)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(r.used)) {
		s := r.sources[key]
		if s == nil || s.element.first("default-sorts") == nil {
			continue
		}
		for _, sort := range s.element.first("default-sorts").children {
			column, by := partsOf(sort.get("column")), partsOf(sort.get("using"))
			if sort.get("using") != "" && r.named[[2]string{key, s.caption(column[len(column)-1:])}] {
				r.use([]string{key, by[len(by)-1]}, graph.Sort)
			}
		}
	}
}

// addBlends adds the fields that link two data sources of the sheet. A link is active if the sheet names one of its ends,
// and has not turned it off.
func (r *sheetReader) addBlends(sheet *element) {
	isUsed := func(end []string) bool { return len(end) > 1 && r.used[end[0]] != nil && r.sources[end[0]] != nil }
	isNamed := func(end []string) bool { return r.named[[2]string{end[0], r.sources[end[0]].caption(end[1:])}] }
	for _, link := range r.root.all("datasource-relationships", "datasource-relationship", "column-mapping", "map") {
		isEnd := func(e *element) bool {
			return slices.Contains([]string{link.get("key"), link.get("value")}, strings.TrimSpace(e.text))
		}
		if slices.ContainsFunc(sheet.all("table", "join-lod-exclude-overrides", "column"), isEnd) {
			continue
		}
		if a, b := partsOf(link.get("key")), partsOf(link.get("value")); isUsed(a) && isUsed(b) && (isNamed(a) || isNamed(b)) {
			r.use(a, graph.Join)
			r.use(b, graph.Join)
		}
	}
}

// use adds a field of a data source to the chart: as a column with graph.Identity, and otherwise to its rows.
func (r *sheetReader) use(parts []string, how graph.Kinds) {
	s, name := r.sources[parts[0]], parts[len(parts)-1]
	if name == allMeasures {
		r.used[allMeasures] = &field{}
	}
	if s == nil || parts[0] == parameters || slices.Contains(generated, name) {
		return
	}
	f := s.resolve(parts[1:])
	r.named[[2]string{parts[0], s.caption(parts[1:])}] = true
	r.used[parts[0]] = cmp.Or(r.used[parts[0]], &field{})
	r.used[parts[0]].add(&field{objects: f.objects}, how)
	if how != graph.Identity {
		r.chart.Rows.Add(f.Value, how)
		return
	}
	r.chart.AddColumn(s.caption(parts[1:]), f.Value, how)
}

var escapes = strings.NewReplacer(`\%`, "%", `\#`, "#", `\"`, `"`, `\\`, `\`, "%%", "%")

// unescaped returns the name of a field, which has escapes where it is a member of a filter or a part of a text. s may be nil.
func (s *dataSource) unescaped(name string) string {
	if s == nil || s.definitions[name] != nil {
		return name
	}
	return escapes.Replace(name)
}
