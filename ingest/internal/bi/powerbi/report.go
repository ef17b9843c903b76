package powerbi

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/internal/bi"
	"headwater/ingest/metadata"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

// A report has pages with visuals. The format PBIR has a file for each, and the older one has all in one, as JSON within strings.
type report struct {
	*reader
	id string
	// model is nil if it is not among the files. modelName is what the report calls it.
	model     *model
	modelName string
	// documents has its files by their paths below its folder.
	documents map[string]document
	bookmarks []*config.Value
}

type document struct {
	*config.Value
	file string
}

// embedded returns a member that is JSON, also if it is in a string.
func embedded(v *config.Value, keys ...string) *config.Value {
	inner, _ := v.Get(keys...).Embedded()
	return inner
}

// layout returns the file of the older format, if it has one.
func (r *report) layout() document {
	return cmp.Or(r.documents["report.json"], r.documents["Report/Layout"])
}

// extend adds the measures that the report defines to its model.
func (r *report) extend() {
	own := r.documents["definition/reportExtensions.json"]
	extensions := append(embedded(r.layout().Value, "config").Get("modelExtensions").Items(), own.Value)
	for _, extension := range extensions {
		for _, entity := range extension.Get("entities").Items() {
			for _, measure := range entity.Get("measures").Items() {
				if r.model != nil && r.model.tables[strings.ToLower(entity.Text("name"))] != nil {
					r.model.define(r.model.tables[strings.ToLower(entity.Text("name"))], fromJSON(cmp.Or(own.file, r.layout().file), "measure", measure))
				}
			}
		}
	}
}

func (r *report) list() {
	layout := r.layout()
	r.findBookmarks()
	for _, section := range layout.Get("sections").Items() {
		var visuals []document
		for _, container := range section.Get("visualContainers").Items() {
			visuals = append(visuals, document{container, layout.file})
		}
		r.addPage(document{section, layout.file}, visuals, layout.Value)
	}
	paths := slices.Sorted(maps.Keys(r.documents))
	for _, page := range paths {
		folder, isPage := strings.CutSuffix(page, "/page.json")
		if !isPage {
			continue
		}
		var visuals []document
		for _, other := range paths {
			if strings.HasPrefix(other, folder+"/") && strings.HasSuffix(other, "/visual.json") {
				visuals = append(visuals, r.documents[other])
			}
		}
		r.addPage(r.documents[page], visuals, r.documents["definition/report.json"].Value)
	}
}

// addPage adds a dashboard, and a chart for each visual that shows data. whole is the report, whose filters count too.
func (r *report) addPage(page document, visuals []document, whole *config.Value) {
	d := &bi.Dashboard{About: bi.About{ID: r.project.UniqueID("dashboard", r.id+"/"+page.Text("displayName", "name")), File: page.file}}
	for _, container := range visuals {
		settings := cmp.Or(embedded(container.Value, "config"), container.Value)
		visual := settings.Get("visual", "singleVisual")
		c := &chartReader{report: r, Chart: &bi.Chart{Type: "visual"}, shown: map[string]*field{}}
		aliases := aliasesIn(visual.Get("prototypeQuery"), nil)
		c.visit(visual.Get("query.queryState", "prototypeQuery.Select"), aliases, graph.Identity)
		c.addCalculations()
		c.visit(visual.Get("objects"), aliases, graph.Conditional)
		c.visit(visual.Get("visualContainerObjects", "vcObjects"), aliases, graph.Conditional)
		if len(c.Columns)+len(c.Rows.Sources) == 0 {
			continue
		}
		c.visit(visual.Get("query.sortDefinition", "prototypeQuery.OrderBy"), aliases, graph.Sort)
		for _, owner := range []*config.Value{container.Value, page.Value, whole} {
			for _, filter := range cmp.Or(owner.Get("filterConfig.filters"), embedded(owner, "filters")).Items() {
				c.visit(filter.Get("filter"), nil, graph.Filter) // one without a condition selects all
			}
		}
		c.addBookmarks(page.Text("name"), settings.Text("name"))
		if r.model != nil {
			c.Rows.Add(r.model.rows(c.used.tables), graph.Identity)
		}
		c.Title = titleOf(visual, c.Columns)
		c.About = bi.About{ID: r.project.UniqueID("chart", d.ID+"/"+c.Title), File: container.file}
		d.Charts, r.project.Charts = append(d.Charts, c.Chart), append(r.project.Charts, c.Chart)
	}
	r.project.Dashboards = append(r.project.Dashboards, d)
}

// titleOf returns the title of a visual, or else its type with its first field.
func titleOf(visual *config.Value, columns []bi.Column) string {
	for _, title := range visual.Get("visualContainerObjects.title", "vcObjects.title").Items() {
		if text := strings.TrimSpace(unquote(title.Text("properties.text.expr.Literal.Value"), "'")); text != "" {
			return text
		}
	}
	if len(columns) == 0 {
		return visual.Text("visualType")
	}
	return fmt.Sprintf("%s of %s", visual.Text("visualType"), columns[0].Name)
}

// aliasesIn returns the tables by the names that a query gives them, in addition to some others.
func aliasesIn(query *config.Value, outer map[string]string) map[string]string {
	from := query.Get("From").Items()
	if len(from) == 0 {
		return outer
	}
	aliases := map[string]string{}
	maps.Copy(aliases, outer)
	for _, table := range from {
		aliases[table.Text("Name")] = table.Text("Entity")
	}
	return aliases
}

// A chartReader collects the fields of a visual.
type chartReader struct {
	*report
	*bi.Chart
	used field
	// shown has its fields by the names that its calculations use, in lower case. projection is the one that is being visited.
	shown        map[string]*field
	projection   *config.Value
	calculations []*config.Value
}

// The numbers of the aggregates Count and CountNonNull in a query.
const countDistinct, countNonNull = "2", "5"

// visit adds all fields in a part of a query: as columns with graph.Identity and graph.Aggregation, and otherwise to the rows.
func (c *chartReader) visit(v *config.Value, aliases map[string]string, how graph.Kinds) {
	if !v.IsObject() && !v.IsList() || v.Key == "selector" { // that may name fields which are no longer used
		return
	}
	aliases = aliasesIn(v, aliases)
	if v.Get("queryRef", "NativeReferenceName") != nil {
		c.projection = v
	}
	switch {
	case v.Key == "NativeVisualCalculation":
		c.calculations = append(c.calculations, v)
	case (v.Key == "NativeMeasure" || v.Key == "NativeColumn") && c.model != nil:
		c.use(c.model.evaluate(v.Text("Expression"), nil, ""), cmp.Or(v.Text("ProposedName"), "value"), how)
	}
	if f, name := c.fieldOf(v, aliases); f != nil {
		c.use(f, name, how)
		return
	}
	if v.Key == "Aggregation" && how == graph.Identity {
		f, name := c.fieldOf(cmp.Or(v.Get("Expression.Column"), v), aliases)
		if function := v.Text("Function"); f != nil && (function == countDistinct || function == countNonNull) {
			c.use(&field{f.Counted(), f.tables}, name, graph.Aggregation)
			return
		}
		how = graph.Aggregation
	}
	children := v.Members()
	if v.IsList() {
		children = v.Items()
	}
	for _, child := range children {
		c.visit(child, aliases, how)
	}
}

// fieldOf returns the field that an expression is, and its name. It is nil for anything else.
func (c *chartReader) fieldOf(v *config.Value, aliases map[string]string) (*field, string) {
	source, name := v.Get("Expression.SourceRef"), v.Text("Property")
	switch hierarchy := v.Get("Expression.Hierarchy"); {
	case v.Key == "HierarchyLevel" && hierarchy.Get("Expression.SourceRef") != nil:
		source, name = hierarchy.Get("Expression.SourceRef"), v.Text("Level")
	case v.Key != "Column" && v.Key != "Measure" && v.Key != "PropertyVariationSource", source == nil:
		return nil, ""
	}
	entity := cmp.Or(source.Text("Entity"), aliases[source.Text("Source")])
	if entity == "" { // it is a column of a subquery
		return nil, ""
	}
	if c.model == nil {
		store := bi.Store{Ref: metadata.Ref{Namespace: "powerbi://service", Name: c.modelName + "/" + entity}}
		store.Problem = problem.SemanticModelMissing.New(c.modelName)
		return &field{Value: store.Column(name)}, name
	}
	t := cmp.Or(c.model.tables[strings.ToLower(entity)], c.model.measures[strings.ToLower(name)])
	if t == nil {
		return unknown(problem.SemanticModelLacksTable.New(entity)), name
	}
	if v.Key == "PropertyVariationSource" {
		c.Rows.Add(t.variationDoubts(name), graph.Identity)
	}
	column := name
	for _, hierarchy := range t.all("hierarchy") {
		for _, level := range hierarchy.all("level") {
			if hierarchy.name == v.Text("Expression.Hierarchy.Hierarchy") && level.name == name {
				column = unquote(level.get("column"), "'")
			}
		}
	}
	c.Rows.Add(c.model.shownWith(t, column), graph.Identity)
	return c.model.field(t, column), name
}

func (c *chartReader) use(f *field, name string, how graph.Kinds) {
	c.used.add(&field{tables: f.tables}, how)
	if how&graph.DirectKinds == 0 {
		c.Rows.Add(f.Value, how)
		return
	}
	c.AddColumn(name, f.Value, how)
	for _, alias := range []string{name, c.projection.Text("nativeQueryRef", "NativeReferenceName"), c.projection.Text("displayName")} {
		c.shown[strings.ToLower(alias)] = f
	}
}

// addCalculations adds the visual calculations, whose DAX can only name the other fields of the visual.
func (c *chartReader) addCalculations() {
	formulas := map[string]string{}
	for _, v := range c.calculations {
		formulas[strings.ToLower(v.Text("Name"))] = v.Text("Expression")
	}
	var valueOf func(name string) bi.Value
	valueOf = func(name string) bi.Value {
		key := strings.ToLower(name)
		if c.shown[key] != nil {
			return c.shown[key].Value
		} else if formulas[key] == "" {
			return bi.Unknown(problem.VisualLacksField.New(name))
		}
		formula, doubts := cmp.Or(c.model, &model{}).expand(formulas[key])
		c.shown[key] = &field{Value: doubts}
		uses, own := usesOf(formula)
		for _, u := range uses {
			if used := strings.ToLower(u.name); used != "" && (c.shown[used] != nil || !slices.Contains(own, used)) {
				c.shown[key].Add(valueOf(u.name), u.how)
			}
		}
		return c.shown[key].Value
	}
	for _, v := range c.calculations {
		c.AddColumn(v.Text("Name"), valueOf(v.Text("Name")), graph.Identity)
	}
}
