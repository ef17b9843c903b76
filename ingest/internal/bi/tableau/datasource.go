package tableau

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/internal/bi"
	"headwater/ingest/metadata"
	"headwater/internal/problem"
)

// A dataSource has fields, and the tables that they come from.
type dataSource struct {
	*workbook
	element *element
	title   string
	// connection is its own, and connections are those that this has by name.
	connection  *element
	connections map[string]*element
	// published is the data source on a server that it uses, if that is among the files.
	published *dataSource

	relations    map[string]bi.Relation
	objects      []*object
	objectOf     map[string]*object  // by the name of a relation
	connectionOf map[string]*element // likewise
	// columns has the relation and the column of each stored field. definitions has columns, groups and their instances, by name.
	columns     map[string][]string
	definitions map[string]*element
	fields      map[string]*field
}

// An object is a logical table: relations that are always queried together. Without relationships a data source has one.
type object struct {
	id        string
	relations []bi.Relation
	joins     []*element
}

// A field is a value with the objects that it needs.
type field struct {
	bi.Value
	objects map[*object]bool
}

func (f *field) add(other *field, how graph.Kinds) {
	if f.Add(other.Value, how); f.objects == nil {
		f.objects = map[*object]bool{}
	}
	maps.Copy(f.objects, other.objects)
}

func (w *workbook) newDataSource(e *element) *dataSource {
	s := &dataSource{
		workbook: w, element: e, title: cmp.Or(e.get("caption"), e.get("formatted-name"), e.get("name")), connection: e.first("connection"),
		connections: map[string]*element{}, relations: map[string]bi.Relation{}, objectOf: map[string]*object{},
		columns: map[string][]string{}, definitions: map[string]*element{}, fields: map[string]*field{}, connectionOf: map[string]*element{},
	}
	for _, named := range s.connection.all("named-connections", "named-connection") {
		s.connections[named.get("name")] = named.first("connection")
	}
	for _, o := range e.all("object-graph", "objects", "object") {
		for _, properties := range o.all("properties") {
			if r := properties.first("relation"); r != nil && properties.get("context") == "" {
				s.addObject(o.get("id"), r)
			}
		}
	}
	if r := s.connection.first("relation"); r != nil && len(s.objects) == 0 {
		s.addObject("", r)
	}
	for _, record := range s.connection.all("metadata-records", "metadata-record") {
		if local := record.first("local-name").content(); local != "" && record.get("class") != "capability" {
			s.columns[nameOf(local)] = []string{nameOf(record.first("parent-name").content()), record.first("remote-name").content()}
		}
	}
	for _, m := range s.connection.all("cols", "map") {
		s.columns[nameOf(m.get("key"))] = partsOf(m.get("value"))
	}
	s.define(e)
	return s
}

func (s *dataSource) addObject(id string, relation *element) {
	o := &object{id: id}
	s.addRelation(relation, o)
	s.objects = append(s.objects, o)
}

// define adds the definitions in an element that are not there yet. A sheet has those of calculations without a name.
func (s *dataSource) define(e *element) {
	for _, d := range e.children {
		isDefinition := d.name == "column" || d.name == "column-instance" || d.name == "group"
		if name := nameOf(d.get("name")); isDefinition && s.definitions[name] == nil {
			s.definitions[name] = d
		}
	}
}

// generated are the fields that Tableau adds.
var generated = []string{
	":Measure Names", "Multiple Values", "Latitude (generated)", "Longitude (generated)", "Geometry (generated)", "Forecast Indicator",
}

// cubes are the classes of connections that are asked in MDX.
var cubes = []string{"msolap", "essbase", "sapbw", "tbio", "powerpivot"}

// objectPrefix precedes the ID of an object in the name of the field that counts its rows.
const objectPrefix = "__tableau_internal_object_id__"

// maxNesting is through how many fields one may be computed.
const maxNesting = 200

// resolve returns the field that a reference means.
func (s *dataSource) resolve(parts []string) *field {
	if other := s.sources[parts[0]]; len(parts) > 1 && other != nil && parts[0] != parameters {
		return other.resolve(parts[1:])
	}
	name := parts[len(parts)-1]
	switch {
	case len(parts) > 1 && parts[0] == parameters, slices.Contains(generated, name):
		return &field{}
	case slices.Contains(cubes, s.connection.get("class")):
		return &field{Value: bi.Unknown(problem.CubeSkipped.New(s.title))}
	case len(parts) > 1 && parts[0] != objectPrefix && s.relations[parts[0]] == nil:
		return &field{Value: bi.Unknown(problem.DataSourceMissing.New(parts[0]))}
	case len(parts) > 1 && parts[0] != objectPrefix:
		return s.stored(parts, nil)
	case s.fields[name] != nil:
		return s.fields[name]
	case s.nesting > maxNesting:
		return &field{Value: bi.Unknown(problem.FieldsTooDeep.New())}
	}
	s.fields[name] = &field{Value: bi.Unknown(problem.FieldCycle.New(s.caption(parts)))}
	s.nesting++
	s.fields[name] = s.withUnknownAttributes(name, s.compute(name))
	s.nesting--
	return s.fields[name]
}

func (s *dataSource) compute(name string) *field {
	d := s.definitions[name]
	if i := slices.IndexFunc(s.objects, func(o *object) bool { return o.id == name }); i >= 0 {
		return countOf(s.objects[i])
	}
	switch calculation := d.first("calculation"); {
	case d != nil && d.name == "column-instance":
		return s.instance(d)
	case s.published != nil && (s.published.definitions[name] != nil || s.published.columns[name] != nil):
		return s.published.resolve([]string{name})
	case d != nil && d.name == "group":
		return s.group(d)
	case calculation != nil:
		return s.calculated(d, cmp.Or(calculation.get("formula"), calculation.get("column")))
	case s.columns[name] != nil:
		return s.stored(s.columns[name], nil)
	case d.get("datatype") == "table", name == "Number of Records":
		return s.count()
	}

	if inner := s.fieldIn(name); d == nil && inner != "" {
		return s.resolve([]string{inner})
	}
	for _, relation := range slices.Sorted(maps.Keys(s.relations)) {
		if column, ok := strings.CutSuffix(name, " ("+relation+")"); ok || len(s.relations) == 1 && len(s.columns) == 0 {
			return s.stored([]string{relation, column}, nil)
		}
	}
	return &field{Value: bi.Unknown(problem.DataSourceLacksField.New(s.title, name))}
}

// countOf returns the number of rows of some objects.
func countOf(objects ...*object) *field {
	f := &field{objects: map[*object]bool{}}
	for _, o := range objects {
		f.objects[o] = true
		for _, r := range o.relations {
			f.Add(r.Tables().Counted(), graph.Aggregation)
		}
	}
	return f
}

// count returns the number of rows of the data source.
func (s *dataSource) count() *field {
	if s.published == nil && s.connection.get("class") == "sqlproxy" {
		return s.stored([]string{""}, nil)
	}
	return countOf(cmp.Or(s.published, s).objects...)
}

// fieldIn returns the field in the name of an instance that is not defined, or an empty string. It is between a derivation and a type,
// as in sum:Sales:qk.
func (s *dataSource) fieldIn(name string) string {
	for rest := name; strings.Count(rest, ":") > 1; {
		_, rest, _ = strings.Cut(rest, ":")
		for inner := rest; strings.Contains(inner, ":"); {
			inner = inner[:strings.LastIndexByte(inner, ':')]
			if s.definitions[inner] != nil || s.columns[inner] != nil || slices.Contains(generated, inner) {
				return inner
			}
		}
	}
	return ""
}

// stored returns the field for a column of a relation. That must be another one than within, which may be nil.
func (s *dataSource) stored(parts []string, within bi.Relation) *field {
	name, column := parts[0], parts[len(parts)-1]
	r := s.relations[name]
	if s.connection.get("class") == "sqlproxy" {
		store := bi.Store{Ref: metadata.Ref{Namespace: "tableau://" + cmp.Or(s.connection.get("server"), "server"), Name: s.connection.get("dbname")}}
		store.Problem = problem.PublishedSourceMissing.New(s.title)
		r = store
	}
	if r == nil || r == within {
		return &field{Value: bi.Unknown(problem.DataSourceLacksTable.New(s.title, name))}
	}
	f := &field{Value: r.Column(column), objects: map[*object]bool{}}
	if o := s.objectOf[name]; o != nil {
		f.objects[o] = true
	}
	return f
}

// instance returns a field as a sheet uses it.
func (s *dataSource) instance(d *element) *field {
	f, of := &field{}, s.resolve(partsOf(d.get("column")))
	switch derivation := strings.ToUpper(d.get("derivation")); {
	case derivation == "NONE" || derivation == "USER" || derivation == "ATTRIBUTE":
		return of
	case strings.HasPrefix(derivation, "COUNT"):
		f.add(&field{of.Counted(), of.objects}, graph.Aggregation)
	case aggregates[derivation]:
		f.add(of, graph.Aggregation)
	default:
		f.add(of, graph.Transformation)
	}
	return f
}

// group returns a set or a combined field, which depends on those that its conditions name.
func (s *dataSource) group(d *element) *field {
	var formula []string
	for e := range d.within() {
		formula = append(formula, e.get("level"), s.withBrackets(e.get("expression")), e.get("field"))
	}
	f := s.evaluate(strings.Join(formula, "\n"))
	if d.get("hidden") == "true" { // an action has made it
		return f
	}
	return s.asMetric(d, f, "")
}

func (s *dataSource) calculated(d *element, formula string) *field {
	if d.first("calculation").get("class") == "tableau" {
		formula = s.withBrackets(formula)
	}
	f := s.evaluate(formula)
	if class := d.first("calculation").get("class"); class != "" && !calculationClasses[class] {
		f.Doubt(problem.CalculationClassUnknown.New(class))
	}
	if d.get("auto-column") == "numrec" || nameOf(d.get("name")) == "Number of Records" {
		f.add(s.count(), graph.Identity)
		return f
	}
	if countsRows.MatchString(formula) {
		f.add(s.count(), graph.Identity)
	}
	return s.asMetric(d, f, withCaptions(formula, s.caption))
}

// evaluate returns the value of a formula.
func (s *dataSource) evaluate(formula string) *field {
	f := &field{}
	for _, u := range usesOf(formula) {
		used := s.resolve(u.parts)
		if u.isCounted {
			used = &field{used.Counted(), used.objects}
		}
		f.add(used, u.how)
	}
	s.addCalls(f, formula)
	return f
}

// asMetric adds a metric for a field, and returns the field that is this metric.
func (s *dataSource) asMetric(d *element, f *field, formula string) *field {
	name := s.caption(partsOf(d.get("name")))
	m := &bi.Metric{Column: bi.Column{Name: name, Formula: strings.TrimSpace(formula), Value: f.Value}}
	m.About = bi.About{ID: s.project.UniqueID("metric", s.prefix()+name), File: s.file, Description: d.first("desc").content()}
	s.project.Metrics = append(s.project.Metrics, m)
	return &field{bi.OfMetric(m), f.objects}
}

// prefix returns what the IDs of its metrics begin with.
func (s *dataSource) prefix() string {
	if s.isAlone {
		return s.id + "/"
	}
	return s.id + "/" + s.title + "/"
}

// caption returns the name that people see for a reference.
func (s *dataSource) caption(parts []string) string {
	if other := s.sources[parts[0]]; len(parts) > 1 && other != nil {
		return other.caption(parts[1:])
	}
	name := parts[len(parts)-1]
	d := s.definitions[name]
	if d != nil && d.name == "column-instance" && nameOf(d.get("column")) != name {
		name = nameOf(d.get("column"))
		d = s.definitions[name]
	} else if inner := s.fieldIn(name); d == nil && s.columns[name] == nil && inner != "" {
		name, d = inner, s.definitions[inner]
	}
	return cmp.Or(d.get("caption"), name)
}

// rows returns what decides the rows of a query that needs some objects: the filters of the data source, and the joins.
func (s *dataSource) rows(needed map[*object]bool) bi.Value {
	f := &field{objects: maps.Clone(needed)}
	f.Value = s.unknownElements()
	filters := s.element.all("filter")
	if extract := s.element.first("extract"); extract.get("enabled") == "true" {
		filters = append(filters, extract.all("filter")...)
		if refresh := extract.first("connection", "refresh"); refresh.get("incremental-updates") == "true" {
			f.add(s.evaluate(refresh.get("increment-key")), graph.Filter)
		}
	}
	for _, filter := range filters {
		for e := range filter.within() { // a condition or a limit has a formula
			f.add(s.evaluate(s.withBrackets(e.get("expression"))), graph.Filter)
		}
		f.add(s.resolve(partsOf(filter.get("column"))), graph.Filter)
	}
	if s.published != nil && s.published != s {
		f.Add(s.published.rows(f.objects), graph.Identity)
	}

	// Relationships count on the way between the objects. They form a tree, so what remains after its unused leaves is that way.
	relationships := s.element.all("object-graph", "relationships", "relationship")
	isUsed := map[string]bool{}
	for o := range f.objects {
		isUsed[o.id] = true
	}
	endsOf := func(r *element) [2]string {
		return [2]string{r.first("first-end-point").get("object-id"), r.first("second-end-point").get("object-id")}
	}
	for count := -1; count != len(relationships); {
		degree := map[string]int{}
		for _, r := range relationships {
			degree[endsOf(r)[0]]++
			degree[endsOf(r)[1]]++
		}
		count, relationships = len(relationships), slices.DeleteFunc(relationships, func(r *element) bool {
			ends := endsOf(r)
			return degree[ends[0]] == 1 && !isUsed[ends[0]] || degree[ends[1]] == 1 && !isUsed[ends[1]]
		})
	}
	for _, r := range relationships {
		s.addJoin(f, r)
	}
	for _, o := range s.objects {
		if !f.objects[o] && len(s.objects) > 1 {
			continue
		}
		for _, r := range o.relations {
			f.Add(r.Rows(), graph.Identity)
		}
		for _, join := range o.joins {
			s.addJoin(f, join)
		}
	}
	return f.Value
}

// addJoin adds the keys of a join or a relationship.
func (s *dataSource) addJoin(f *field, join *element) {
	for e := range join.within() {
		for _, u := range usesOf(e.get("op")) {
			f.add(s.resolve(u.parts), graph.Join)
		}
	}
}
