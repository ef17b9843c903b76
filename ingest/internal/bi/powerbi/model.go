package powerbi

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"headwater/graph"
	"headwater/ingest/internal/bi"
	"headwater/ingest/internal/bi/powerquery"
	"headwater/internal/problem"
)

// A model is a semantic model. DAX ignores case, so its maps have names in lower case.
type model struct {
	*reader
	id       string
	root     object
	tables   map[string]*table
	measures map[string]*table
	// calendars has the table of each. unselected has the formulas of calculation groups for when no item is selected.
	calendars  map[string]*table
	unselected []string
	functions  map[string]*function
	queries    *powerquery.Document
	links      []link
	// aggregations has the columns that may answer in place of one, or of the count of a table's rows.
	aggregations map[columnRef][]columnRef
	nesting      int
}

type table struct {
	*object
	// definitions has its columns and measures, and fields those that have been resolved.
	definitions map[string]*object
	fields      map[string]*field
	partitions  []bi.Relation
	// formula is the expanded DAX that calculates it, or empty. rows caches the result of rowsOf.
	formula string
	rows    *bi.Value
}

// A link is an active relationship, with the table and the column at each end.
type link [2]struct {
	*table
	column string
}

// A field is a value with the tables of the model that it needs.
type field struct {
	bi.Value
	tables map[*table]bool
}

func (f *field) add(other *field, how graph.Kinds) {
	if f.Add(other.Value, how); f.tables == nil {
		f.tables = map[*table]bool{}
	}
	maps.Copy(f.tables, other.tables)
}

func unknown(why problem.Value) *field { return &field{Value: bi.Unknown(why)} }

var qualifiedColumn = regexp.MustCompile(`^(` + quotedName + `|[^.]*)\.(.*)$`)

// index prepares the model once it has all its objects.
func (m *model) index() {
	m.tables, m.measures = map[string]*table{}, map[string]*table{}
	m.calendars, m.functions = map[string]*table{}, map[string]*function{}
	for _, f := range m.root.all("function") {
		m.functions[strings.ToLower(f.name)] = parseFunction(cmp.Or(f.value, f.get("expression")))
	}
	queries := map[string]string{}
	for _, e := range m.root.all("expression") {
		queries[e.name] = e.value
	}
	for _, source := range m.root.all("dataSource") {
		if query := connectingQuery(source); query != "" {
			queries[source.name] = query
		}
	}
	for _, o := range m.root.all("table") {
		t := m.tables[strings.ToLower(o.name)]
		if t == nil {
			t = &table{object: o, definitions: map[string]*object{}, fields: map[string]*field{}}
			m.tables[strings.ToLower(o.name)] = t
		} else { // it is declared in several files
			t.children = append(t.children, o.children...)
			t.description = cmp.Or(t.description, o.description)
			if o.first("partition") != nil {
				t.file = o.file
			}
		}
		m.defineAttached(t, o)
		for _, c := range o.all("calendar") {
			m.calendars[strings.ToLower(c.name)] = t
		}
		if formula := o.first("calculationGroup").get("noSelectionExpression"); formula != "" {
			m.unselected = append(m.unselected, formula)
		}
		for _, d := range slices.Concat(o.all("column"), o.all("measure")) {
			m.define(t, d)
		}
		if p := o.first("partition"); p != nil && p.value == "m" {
			queries[o.name] = p.get("source")
		} else if p != nil && p.value == "calculated" {
			t.formula, _ = m.expand(p.get("source")) // calls that are not analyzed stay, and are reported with its columns
		}
	}
	m.indexAggregations()
	m.queries = powerquery.NewDocument(queries, m.databases)
	for _, r := range m.root.all("relationship") {
		var l link
		for i, end := range []string{"fromColumn", "toColumn"} {
			if parts := qualifiedColumn.FindStringSubmatch(r.get(end)); parts != nil {
				l[i].table, l[i].column = m.tables[strings.ToLower(unquote(parts[1], "'"))], unquote(parts[2], "'")
			}
		}
		if l[0].table != nil && l[1].table != nil && !strings.EqualFold(r.get("isActive"), "false") {
			m.links = append(m.links, l)
		}
	}
}

func (m *model) define(t *table, d *object) {
	if other := t.definitions[strings.ToLower(d.name)]; other != nil && other.kind == d.kind { // it is declared in parts
		d.value, d.children = cmp.Or(d.value, other.value), append(d.children, other.children...)
	}
	d.value = cmp.Or(d.value, d.get("expression"))
	t.definitions[strings.ToLower(d.name)] = d
	if d.kind == "measure" {
		m.defineAttached(t, d)
		m.measures[strings.ToLower(d.name)] = t
	}
}

// list adds the metrics of the model, and a chart for each table with its columns. Power BI's own tables of dates are left out.
func (m *model) list() {
	for _, o := range m.root.unknownParts() {
		m.project.Unread(o.file, 0, problem.ModelPartUnknown.New(strings.TrimSpace(o.kind+" "+o.name)))
	}
	for _, key := range slices.Sorted(maps.Keys(m.tables)) {
		t := m.tables[key]
		if strings.HasPrefix(t.name, "LocalDateTable_") || strings.HasPrefix(t.name, "DateTableTemplate_") {
			continue
		}
		c, hasSources := &bi.Chart{Title: t.name, Type: "table", Rows: m.rowsOf(t)}, false
		for _, name := range slices.Sorted(maps.Keys(t.definitions)) {
			if f := m.field(t, name); t.definitions[name].kind == "column" && !strings.EqualFold(t.definitions[name].get("type"), "rowNumber") {
				c.Columns, hasSources = append(c.Columns, bi.Column{Name: t.definitions[name].name, Value: f.Value}), hasSources || len(f.Sources)+len(f.Problems) > 0
			}
		}
		if hasSources {
			c.About = bi.About{ID: m.project.UniqueID("chart", m.id+"/"+t.name), File: t.file, Description: t.description}
			m.project.Charts = append(m.project.Charts, c)
		}
	}
}

// partitionsOf returns the relations that fill a table. A calculated table has none.
func (m *model) partitionsOf(t *table) []bi.Relation {
	if t.partitions != nil {
		return t.partitions
	}
	t.partitions = []bi.Relation{}
	sources := t.all("partition")
	if len(sources) == 0 && t.first("refreshPolicy") == nil && t.first("calculationGroup") == nil && t.first("column") != nil {
		m.project.Unread(t.file, 1, problem.TableWithoutPartition.New(t.name))
		t.partitions = append(t.partitions, bi.Missing(problem.PartitionMissing.New(t.name)))
	}
	if policy := t.first("refreshPolicy"); policy != nil && policy.get("sourceExpression") != "" {
		sources, t.partitions = nil, append(t.partitions, m.queries.Table(t.name, policy.get("sourceExpression")))
	}
	for _, p := range sources {
		switch source := p.first("source"); p.value {
		case "m":
			if strings.HasSuffix(t.file, ".tmdl") && powerquery.EndsEarly(p.get("source")) {
				m.project.Unread(t.file, 1, problem.TableQueryCut.New(t.name))
				t.partitions = append(t.partitions, bi.Missing(problem.QueryEndMissing.New(t.name)))
				continue
			}
			t.partitions = append(t.partitions, m.queries.Table(t.name, p.get("source")))
		case "entity":
			name := []string{source.get("schemaName"), source.get("entityName")}
			t.partitions = append(t.partitions, m.queries.Entity(unquote(source.get("expressionSource"), "'"), slices.DeleteFunc(name, isEmpty)...))
		case "query":
			t.partitions = append(t.partitions, m.queryOf(unquote(source.get("dataSource"), "'"), source.get("query")))
		case "calculated", "calculationgroup", "none":
		default:
			t.partitions = append(t.partitions, bi.Missing(problem.PartitionTypeUnknown.New(t.name, strconv.Quote(p.value))))
		}
	}
	return t.partitions
}

func isEmpty(s string) bool { return s == "" }

// maxNesting is through how many fields one may be computed.
const maxNesting = 200

// partOfKPI matches the measures that a KPI adds to its own.
var partOfKPI = regexp.MustCompile(`^_(.*) (?:status|goal|trend)$`)

// field returns a column or a measure of a table.
func (m *model) field(t *table, name string) *field {
	key := strings.ToLower(name)
	switch d := t.definitions[key]; {
	case t.fields[key] != nil:
	case d == nil && m.measures[key] != nil: // it has moved to another table
		return m.field(m.measures[key], name)
	case d == nil && partOfKPI.MatchString(key) && m.measures[partOfKPI.ReplaceAllString(key, "$1")] != nil:
		return m.field(t, partOfKPI.ReplaceAllString(key, "$1"))
	case d == nil:
		return unknown(problem.ModelTableLacksColumn.New(t.name, name))
	case m.nesting > maxNesting:
		return unknown(problem.FieldsTooDeep.New())
	default:
		t.fields[key] = unknown(problem.FormulaCycle.New(name))
		m.nesting++
		t.fields[key] = m.compute(t, d)
		m.nesting--
	}
	return t.fields[key]
}

func (m *model) compute(t *table, d *object) *field {
	f := &field{Value: d.doubts(), tables: map[*table]bool{}}
	if d.kind == "column" {
		f.tables[t] = true
	}
	source := cmp.Or(d.get("sourceColumn"), d.name)
	switch {
	case d.value != "" || d.kind == "measure":
		f.add(m.evaluate(d.value, t, ""), graph.Identity)
		metric := &bi.Metric{Column: bi.Column{Name: d.name, Formula: d.value, Value: f.Value}}
		metric.About = bi.About{ID: m.project.UniqueID("metric", m.id+"/"+t.name+"/"+d.name), File: d.file, Description: d.description}
		m.project.Metrics = append(m.project.Metrics, metric)
		return &field{bi.OfMetric(metric), f.tables}
	case describesModel.MatchString(t.formula):
	case t.formula != "":
		f.Add(m.calculatedColumn(t, source), graph.Identity)
	}
	for _, formula := range t.calculations() {
		t.fields[strings.ToLower(d.name)] = &field{} // items may name the columns of their group
		f.Add(m.evaluate(formula, nil, "").Value, graph.Conditional)
	}
	for _, r := range m.partitionsOf(t) {
		f.Add(r.Column(source), graph.Identity)
	}
	f.Add(m.aggregated(t, d.name), graph.Identity)
	return f
}

// rows returns what decides the rows of a query that needs some tables: their own filters, and the relationships between them.
func (m *model) rows(needed map[*table]bool) (v bi.Value) {
	tables := slices.SortedFunc(maps.Keys(needed), func(a, b *table) int { return cmp.Compare(a.name, b.name) })
	for _, from := range tables {
		v.Add(m.rowsOf(from), graph.Identity)

		// The shortest way to each of the others is that of a search by breadth.
		way := map[*table][]link{from: nil}
		for queue := []*table{from}; len(queue) > 0 && len(tables) > 1; queue = queue[1:] {
			for _, l := range m.links {
				for i := range l {
					if _, seen := way[l[1-i].table]; l[i].table == queue[0] && !seen {
						way[l[1-i].table], queue = append(slices.Clip(way[queue[0]]), l), append(queue, l[1-i].table)
					}
				}
			}
		}
		for _, to := range tables {
			for _, l := range way[to] {
				v.Add(m.field(l[0].table, l[0].column).Value, graph.Join)
				v.Add(m.field(l[1].table, l[1].column).Value, graph.Join)
			}
		}
	}
	return v
}
