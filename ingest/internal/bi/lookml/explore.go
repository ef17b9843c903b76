package lookml

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/internal/bi"
	"headwater/internal/problem"
)

// An explore is a view with those that may be joined to it.
type explore struct {
	*model
	block *node
	// base is what it calls its first view. views has all by such names, and joins their blocks.
	base  string
	views map[string]*view
	joins map[string]*node
}

func (m *model) newExplore(block *node) *explore {
	e := &explore{model: m, block: block, views: map[string]*view{}, joins: map[string]*node{}}
	e.base = cmp.Or(block.value("view_name"), block.text)
	e.views[e.base] = m.viewNamed(cmp.Or(block.value("from"), e.base), block.file)
	for _, join := range block.all("join") {
		e.views[join.text], e.joins[join.text] = m.viewNamed(cmp.Or(join.value("from"), join.text), block.file), join
	}
	e.bindViews()
	return e
}

var (
	// plainJoin matches the SQL of a join with one table, its alias and its condition.
	plainJoin = regexp.MustCompile(`(?is)^[a-z\s]*\bjoin\s+([^\s(),]+)\s+(?:as\s+)?(\w+\s+)?on\b(.*)$`)
	// namingTable matches SQL that reads a table by its name.
	namingTable = regexp.MustCompile("(?i)\\b(?:from|join)\\s+([\\w.`\"@{}-]+)(?:\\s+[^\\s(]|\\s*\\)|\\s*;|\\s*$)")
)

func namesTable(sql string) bool {
	return slices.ContainsFunc(namingTable.FindAllStringSubmatch(sql, -1), func(m []string) bool { return !strings.EqualFold(m[1], "lateral") })
}

// clauseOf returns the table and the condition in the SQL of a join, or empty strings if that is more than these.
func clauseOf(join *node) (table, condition string) {
	m := plainJoin.FindStringSubmatch(join.value("sql"))
	if m == nil || m[2] != "" && strings.TrimSpace(m[2]) != join.text || strings.Contains(strings.ToLower(m[3]), "join ") ||
		strings.HasPrefix(m[1], "${") && !strings.Contains(m[1], ".SQL_TABLE_NAME") {
		return "", ""
	}
	return m[1], m[3]
}

// bindViews gives the explore copies of its views if it names another table for one, or means another view by a name than the rest
// of the model does. Fields that refer to that view then have other sources here.
func (e *explore) bindViews() {
	tables, differs := map[string]string{}, false
	for name, v := range e.views {
		joined, _ := clauseOf(e.joins[name])
		tables[name] = cmp.Or(joined, cmp.Or(e.joins[name], e.block).value("sql_table_name"))
		if e.joins[name] != nil && unnesting.MatchString(tables[name]) { // the view has the elements already
			tables[name] = ""
		}
		differs = differs || v != nil && (tables[name] != "" || e.viewNear(name, v) != v)
	}
	for name, v := range e.views {
		if v == nil || !differs {
			continue
		}
		bound := *v
		bound.explore, bound.alias, bound.original, bound.relation, bound.values = e, name, v, nil, map[string]*bi.Value{}
		if tables[name] != "" {
			table := &node{key: "sql_table_name", text: tables[name]}
			bound.original, bound.block = nil, merged(v.block, &node{key: "view", text: v.name, file: v.block.file, children: []*node{table}})
		}
		e.views[name] = &bound
	}
}

// shownValue matches a field whose value Liquid shows.
var shownValue = regexp.MustCompile(`([\w.]+)\._(?:value|rendered_value|linked_value|filterable_value)\b`)

// companions returns the fields that Looker adds to a query with a field: to sort it, or for its HTML and its links.
func (e *explore) companions(field string) (found []string) {
	alias, name, _ := strings.Cut(field, ".")
	if e.views[alias] == nil {
		return nil
	}
	d := e.views[alias].definitionOf(name)
	names, liquid := append(d.list("required_fields"), d.value("order_by_field")), d.value("html")
	for _, link := range slices.Concat(d.all("link"), d.all("action")) {
		liquid += " " + link.value("url") + " " + link.value("label") + " " + link.value("form_url")
		for _, p := range slices.Concat(link.all("param"), link.all("form_param")) {
			liquid += " " + p.value("value") + " " + p.value("default")
		}
	}
	for _, m := range shownValue.FindAllStringSubmatch(liquid, -1) {
		names = append(names, m[1])
	}
	for _, other := range names {
		of, name, isQualified := strings.Cut(other, ".")
		if !isQualified {
			of, name = alias, other
		}
		if v := e.views[of]; v != nil && v.definitionOf(name) != nil && v.definitionOf(name) != d {
			found = append(found, of+"."+name)
		}
	}
	return found
}

func (e *explore) find(name string) *view { return e.views[name] }

// field returns the value of a field, whose view may be left out if it is the first.
func (e *explore) field(name string) bi.Value {
	of, field, qualified := strings.Cut(name, ".")
	if !qualified {
		of, field = e.base, name
	}
	if e.views[of] == nil {
		return bi.Unknown(problem.ExploreLacksView.New(e.block.text, of))
	}
	return e.views[of].field(field)
}

func (e *explore) evaluate(text string) bi.Value {
	if base := e.views[e.base]; base != nil {
		return evaluate(text, base, base.database.At(e.block.placeOf(text)), e.find, e.project)
	}
	return bi.Value{}
}

// rows returns what decides the rows of a query for some fields: the filters of the explore, and the joins that they need.
func (e *explore) rows(fields []string) (rows bi.Value) {
	var needed []string
	need := func(names ...string) {
		for _, name := range names {
			if of, _, _ := strings.Cut(name, "."); !slices.Contains(needed, of) && (e.joins[of] != nil || of == e.base) {
				needed = append(needed, of)
			}
		}
	}
	add := func(text string, how graph.Kinds) {
		if text != "" {
			rows.Add(e.evaluate(text), how)
		}
		for _, m := range substitution.FindAllStringSubmatch(text, -1) {
			need(m[1])
		}
	}
	need(slices.Concat([]string{e.base}, fields, e.block.list("always_join"))...)
	rows = doubtsOf(e.block, e.views[e.base])
	if e.block.missingBase != "" {
		rows.Doubt(problem.BaseExploreMissing.New(e.block.missingBase, e.block.text))
	}
	if namesTable(e.block.value("sql_preamble")) {
		rows.Doubt(problem.PreambleSkipped.New(e.block.text))
	}
	for _, field := range fields {
		for _, name := range e.companions(field) {
			rows.Add(e.field(name), graph.Conditional)
			need(name)
		}
	}
	group := cmp.Or(e.block.get("persist_with"), e.persistWith)
	if base := e.views[e.base]; base != nil && group != nil {
		rows.Add(base.datagroup(group.text, group.file), graph.Conditional)
	}
	for _, aggregate := range e.block.all("aggregate_table") { // Looker may answer any query from it
		if base := e.views[e.base]; base != nil {
			rows.Add(base.triggersOf(aggregate.get("materialization"), e.block.file), graph.Conditional)
		}
	}
	add(e.block.value("sql_always_where"), graph.Filter)
	add(e.block.value("sql_always_having"), graph.Filter)
	always := slices.Concat(filtered(e.block.get("always_filter")), filtered(e.block.get("conditionally_filter")))
	for _, filter := range e.block.all("access_filter") {
		always = append(always, filter.value("field"))
	}
	for _, name := range always {
		rows.Add(e.field(name), graph.Filter)
		need(name)
	}

	// A join may need others in turn.
	for i := 0; i < len(needed); i++ {
		v, join := e.views[needed[i]], e.joins[needed[i]]
		if v == nil {
			rows.Doubt(problem.JoinViewMissing.New(needed[i]))
			continue
		}
		rows.Add(v.table().Rows(), graph.Identity)
		rows.Add(doubtsOf(v.block, v), graph.Identity)
		if key := v.block.get("derived_table").value("increment_key"); v.definitionOf(key) != nil {
			rows.Add(v.field(key), graph.Filter)
		}
		rows.Add(doubtsOf(join, v), graph.Identity)
		need(join.list("required_joins")...)
		add(join.value("sql_on"), graph.Join)
		add(join.value("sql_where"), graph.Filter)
		if _, condition := clauseOf(join); condition != "" {
			add(condition, graph.Join)
		} else {
			for _, reference := range substitution.FindAllString(join.value("sql"), -1) { // it is a whole clause, as for UNNEST
				add(reference, graph.Join)
			}
			if namesTable(join.value("sql")) {
				rows.Doubt(problem.JoinSQLSkipped.New(join.text))
			}
		}
		if key := join.value("sql_foreign_key"); key != "" {
			add(key, graph.Join)
			rows.Add(v.counted(), graph.Join)
		}
		if key := join.value("foreign_key"); key != "" {
			add("${"+key+"}", graph.Join)
			rows.Add(v.counted(), graph.Join)
		}
	}
	return rows
}

// chartOf returns an explore with the fields that it offers in any model.
func (p *project) chartOf(block *node) *bi.Chart {
	c := &bi.Chart{About: bi.About{ID: p.id(modelOf(block.file) + "/" + block.text), File: block.file}, Type: "explore"}
	positions := map[string]int{}
	for _, m := range p.modelsWith(block.file) {
		e := m.exploreOf(block)
		c.Title, c.Description = cmp.Or(e.block.value("label"), block.text), e.block.value("description")
		names := slices.Sorted(maps.Keys(e.views))
		for _, name := range names {
			for i := 0; e.views[name] != nil && i < len(e.views[name].block.children); i++ {
				d := e.views[name].block.children[i]
				if !slices.Contains(fieldKeys, d.key) || d.key == "parameter" || d.key == "filter" || !e.offers(name, d) {
					continue
				}
				column := name + "." + d.text
				if _, has := positions[column]; !has {
					positions[column], c.Columns = len(c.Columns), append(c.Columns, bi.Column{Name: column})
				}
				c.Columns[positions[column]].Add(e.views[name].field(d.text), graph.Identity)
			}
		}
		c.Rows.Add(e.rows(names), graph.Identity)
		e.publishAggregates()
	}
	return c
}

// fromExplore returns the relation of a native derived table.
func (v *view) fromExplore(source *node) bi.Relation {
	block := v.blockNamed("explore", source.text, v.block.file)
	if block == nil {
		return bi.Missing(problem.ExploreMissing.New(source.text))
	}
	e, r := v.exploreOf(block), &explored{rows: doubtsOf(source, v)}
	var fields []string
	for _, column := range source.all("column") {
		fields = append(fields, cmp.Or(column.value("field"), column.text))
		r.Fields = append(r.Fields, bi.Column{Name: column.text, Value: e.field(fields[len(fields)-1])})
	}
	for _, column := range source.all("derived_column") {
		value := v.database.Expression(column.value("sql"), ownTable, map[string]bi.Relation{ownTable: r.Fields})
		r.Fields = append(r.Fields, bi.Column{Name: column.text, Value: value})
	}
	filters := filtered(source)
	for _, bound := range source.all("bind_filters") {
		filters = append(filters, bound.value("to_field"))
	}
	for _, m := range substitution.FindAllStringSubmatch(source.value("expression_custom_filter"), -1) {
		filters = append(filters, m[1])
	}
	for _, name := range filters {
		r.rows.Add(e.field(name), graph.Filter)
		fields = append(fields, name)
	}
	for _, name := range sortedBy(source) {
		if i := slices.IndexFunc(r.Fields, func(c bi.Column) bool { return c.Name == name }); i >= 0 {
			r.rows.Add(r.Fields[i].Value, graph.Sort)
			continue
		}
		r.rows.Add(e.field(name), graph.Sort)
		fields = append(fields, name)
	}
	r.rows.Add(e.rows(fields), graph.Identity)
	if base := e.views[e.base]; base != nil {
		r.tables = base.table().Tables()
	}
	return r
}

// sortedBy returns the fields that sort a native derived table, in the old notation or in the new one.
func sortedBy(source *node) (names []string) {
	for _, sort := range source.all("sort") {
		names = append(names, sort.value("field"))
	}
	for _, sorts := range source.all("sorts") {
		for _, item := range sorts.children {
			names = append(names, cmp.Or(item.key, item.text))
		}
	}
	return names
}

// An explored is the result of a query of an explore.
type explored struct {
	bi.Fields
	rows, tables bi.Value
}

func (e *explored) Rows() bi.Value   { return e.rows }
func (e *explored) Tables() bi.Value { return e.tables }
