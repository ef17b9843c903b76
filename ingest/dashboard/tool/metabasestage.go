package tool

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"headwater/ingest/dashboard"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

// A clause is an expression of MBQL. Its options come first in one form of MBQL, and last in the other.
type clause struct {
	operator  string
	options   *config.Value
	arguments []*config.Value
}

func parseClause(v *config.Value) (c clause) {
	if !v.IsList() || len(v.Items()) == 0 {
		return c
	}
	c.operator = v.Items()[0].String()
	for _, argument := range v.Items()[1:] {
		if argument.IsObject() {
			c.options = cmp.Or(c.options, argument)
		} else {
			c.arguments = append(c.arguments, argument)
		}
	}
	return c
}

// argument returns an argument, or nil.
func (c clause) argument(i int) *config.Value {
	if i < len(c.arguments) {
		return c.arguments[i]
	}
	return nil
}

// clauses returns the elements of a list of clauses, which may also be a single clause.
func clauses(v *config.Value) []*config.Value {
	if parseClause(v).operator != "" {
		return []*config.Value{v}
	}
	return v.Items()
}

// sourceAlias is the alias of what a stage reads.
const sourceAlias = "source"

// A stage is one SELECT of a query of MBQL.
type stage struct {
	query
	*translator
	definition *config.Value
	// relations has what it reads, by alias.
	relations map[string]relation
	// aggregations has the SQL of aggregations by what refers to them: their position, and their UUID.
	aggregations map[string]string
	// names are those of the items. result has them by the keys of their fields.
	names  []string
	result map[string]string
}

func (t *translator) newStage(definition *config.Value, source relation) *stage {
	s := &stage{translator: t, definition: definition, relations: map[string]relation{sourceAlias: source}}
	s.aggregations, s.result, s.from = map[string]string{}, map[string]string{}, source.in(t.item.Dialect, sourceAlias)
	return s
}

// translate returns the stage as a query. outermost is set if its result is that of the item.
func (s *stage) translate(outermost bool) relation {
	v := s.definition
	for _, join := range v.Get("joins").Items() {
		s.addJoin(join)
	}
	if !outermost || !s.asMetric {
		for _, c := range clauses(v.Get("breakout")) {
			s.groupBy = append(s.groupBy, s.show(c))
		}
	}
	aggregations := clauses(v.Get("aggregation"))
	for i, a := range aggregations {
		s.addAggregation(a, i, outermost)
	}
	if len(aggregations)+len(s.groupBy) == 0 {
		s.addFields()
	}
	for _, c := range clauses(v.Get("filter", "filters")) {
		s.where = append(s.where, s.expression(c))
	}
	for _, c := range clauses(v.Get("order-by")) {
		s.orderBy = append(s.orderBy, s.expression(parseClause(c).argument(0)))
	}
	if len(s.items) == 0 && len(s.item.Metrics) > 0 {
		if len(s.where) == 0 && len(s.relations) == 1 { // all of its data comes through its metrics
			return relation{}
		}
		s.add("NULL /* a metric */", s.item.Metrics[0].As)
	}
	return relation{sql: s.String(), names: s.result}
}

func (s *stage) addJoin(join *config.Value) {
	stages, alias := stagesOf(join), join.Text("alias")
	if len(stages) == 1 && stages[0].Get("source-table", "source-card") != nil && (stages[0] == join || len(stages[0].Members()) <= 2) {
		s.relations[alias] = s.source(stages[0])
	} else {
		s.relations[alias] = s.stages(slices.DeleteFunc(slices.Clone(stages), func(v *config.Value) bool { return v == join }), false)
	}
	var conditions []string
	for _, c := range clauses(join.Get("condition", "conditions")) {
		conditions = append(conditions, s.expression(c))
	}
	kind := map[string]string{"inner-join": "INNER", "right-join": "RIGHT", "full-join": "FULL"}[join.Text("strategy")]
	s.from += "\n" + cmp.Or(kind, "LEFT") + " JOIN " + s.relations[alias].in(s.item.Dialect, alias) + " ON " + strings.Join(conditions, " AND ")
}

// add adds an item, and returns its name. Metabase numbers those that repeat.
func (s *stage) add(expression, name string) string {
	unique := name
	for i := 2; slices.Contains(s.names, unique); i++ {
		unique = name + "_" + strconv.Itoa(i)
	}
	s.names, s.items = append(s.names, unique), append(s.items, aliased(s.item.Dialect, expression, unique))
	return unique
}

// show adds the item for a field or a custom column, and returns its SQL.
func (s *stage) show(v *config.Value) string {
	c := parseClause(v)
	expression, name := s.expression(v), c.argument(0).String()
	if c.operator != "expression" {
		_, name = s.column(c)
	}
	if name, key := s.add(expression, name), s.field(c).key; key != "" {
		s.result[key] = name
	}
	return expression
}

// addFields adds the items of a stage without aggregation.
func (s *stage) addFields() {
	fields := s.definition.Get("fields")
	for _, c := range fields.Items() {
		s.show(c)
	}
	if len(fields.Items()) == 0 {
		s.items = append(s.items, dashboard.Quote(s.item.Dialect, sourceAlias)+".*")
		maps.Copy(s.result, s.relations[sourceAlias].names)
		for _, name := range s.expressionNames() {
			s.add(s.custom(name), name)
		}
	}
	for _, join := range s.definition.Get("joins").Items() {
		alias := join.Text("alias")
		switch known := s.relations[alias].table.Get("fields").Items(); {
		case join.Get("fields").IsList():
			for _, c := range join.Get("fields").Items() {
				s.show(c)
			}
		case join.Text("fields") != "all":
		case len(known) == 0:
			s.items = append(s.items, dashboard.Quote(s.item.Dialect, alias)+".*")
		default:
			for _, f := range known {
				s.result[keyOf(f)] = s.add(tableName(s.item.Dialect, alias, f.Text("name")), alias+"__"+f.Text("name"))
			}
		}
	}
}

// expressionNames returns the names of the custom columns.
func (s *stage) expressionNames() (names []string) {
	all := s.definition.Get("expressions")
	for _, member := range all.Members() {
		names = append(names, member.Key)
	}
	for _, v := range all.Items() {
		if all.IsList() {
			names = append(names, parseClause(v).options.Text("lib/expression-name"))
		}
	}
	return names
}

// custom returns the SQL of a custom column.
func (s *stage) custom(name string) string {
	i, all := slices.Index(s.expressionNames(), name), s.definition.Get("expressions")
	if i < 0 { // it is one of an earlier stage
		return tableName(s.item.Dialect, sourceAlias, name)
	}
	if all.IsList() {
		return s.expanded(all.Items()[i])
	}
	return s.expanded(all.Members()[i])
}

// expanded returns the SQL of a definition that an expression refers to.
func (s *stage) expanded(v *config.Value) string {
	if !s.enter() {
		return "NULL"
	}
	defer s.leave()
	return s.expression(v)
}

// addAggregation adds the item for an aggregation. A metric in the item's result is a node of its own.
func (s *stage) addAggregation(v *config.Value, position int, outermost bool) {
	c := parseClause(v)
	options, expression := c.options, s.expression(v)
	if c.operator == "aggregation-options" {
		c = parseClause(c.argument(0))
	}
	s.aggregations[strconv.Itoa(position)], s.aggregations[options.Text("lib/uuid")] = expression, expression
	name := map[string]string{"distinct": "count", "cum-count": "count", "cum-sum": "sum"}[c.operator]
	if c.operator == "measure" {
		name = s.measures[c.argument(0).String()].Text("name")
	}
	name = cmp.Or(options.Text("name", "display-name"), name, c.operator)
	switch metric := s.cards[c.argument(0).String()]; {
	case outermost && s.asMetric:
		s.add(expression, s.item.Title)
	case outermost && c.operator == "metric" && isMetric(metric):
		ref := s.listCard(metric)
		ref.As = cmp.Or(options.Text("name", "display-name"), ref.Title)
		s.item.Metrics = append(s.item.Metrics, ref)
	default:
		s.add(expression, name)
	}
}

// column returns the SQL for a reference to a field, and the name that it has in a result.
func (s *stage) column(c clause) (expression, name string) {
	f, alias := s.field(c), c.options.Text("join-alias")
	if via := c.options.Get("source-field"); via != nil && alias == "" && f.table != nil {
		alias = s.addImplicitJoin(via, f.table)
	}
	name = f.name
	if alias != "" {
		name = alias + "__" + f.name
	}
	from, joined := s.relations[alias]
	column := f.name
	if !joined { // an earlier stage may have joined it
		alias, from, column = sourceAlias, s.relations[sourceAlias], name
	}
	if column = cmp.Or(from.names[f.key], column); f.name == "" {
		s.missing(s.database, problem.QuestionFieldMissing.New(f.key))
		return "any_column(" + dashboard.Quote(s.item.Dialect, alias) + ".*)", "field " + f.key
	}
	return tableName(s.item.Dialect, alias, column), name
}

// addImplicitJoin joins the table that a foreign key leads to, once, and returns its alias.
func (s *stage) addImplicitJoin(via, table *config.Value) string {
	key, target := s.fieldAt(via), s.table(table)
	alias := cmp.Or(target.table.Text("name"), "table") + "__via__" + key.name
	if _, joined := s.relations[alias]; !joined {
		s.relations[alias] = target
		other := "NULL"
		if name := s.fields[s.fields[key.key].Text("fk_target_field_id")].Text("name"); name != "" {
			other = tableName(s.item.Dialect, alias, name)
		} else {
			s.item.Report(problem.ForeignKeyUnknown.New(key.name))
		}
		own, _ := s.column(clause{operator: "field", arguments: []*config.Value{via}})
		s.from += "\nLEFT JOIN " + target.in(s.item.Dialect, alias) + " ON " + own + " = " + other
	}
	return alias
}

// aggregates has the SQL of aggregations, with %s for their arguments.
var aggregates = map[string]string{
	"count": "count(%s)", "cum-count": "count(%s)", "distinct": "count(DISTINCT %s)", "sum": "sum(%s)", "cum-sum": "sum(%s)",
	"avg": "avg(%s)", "min": "min(%s)", "max": "max(%s)", "stddev": "stddev(%s)", "var": "variance(%s)", "median": "median(%s)",
	"percentile": "approx_percentile(%s)", "count-where": "count(CASE WHEN %s THEN 1 END)", "share": "avg(CASE WHEN %s THEN 1 ELSE 0 END)",
}

var notInName = regexp.MustCompile(`\W`)

// expression returns SQL that uses the same columns in the same way as an expression. Operators that SQL lacks become functions.
func (s *stage) expression(v *config.Value) string {
	c := parseClause(v)
	switch first := c.argument(0); c.operator {
	case "":
		return literal(v.String())
	case "field", "field-id", "field-literal":
		expression, _ := s.column(c)
		return expression
	case "expression":
		return s.custom(first.String())
	case "aggregation":
		return cmp.Or(s.aggregations[first.String()], "NULL")
	case "aggregation-options", "value":
		return s.expression(first)
	case "metric", "segment", "measure":
		return s.saved(c.operator, first.String())
	case "case", "if":
		text := "CASE"
		for _, pair := range first.Items() {
			if branch := pair.Items(); len(branch) == 2 {
				text += " WHEN " + s.expression(branch[0]) + " THEN " + s.expression(branch[1])
			}
		}
		return text + " ELSE " + s.expression(cmp.Or(c.options.Get("default"), c.argument(1))) + " END"
	}
	var arguments []string
	for _, a := range c.arguments {
		arguments = append(arguments, s.expression(a))
	}
	list := strings.Join(arguments, ", ")
	switch n := len(arguments); {
	case aggregates[c.operator] != "":
		return strings.Replace(aggregates[c.operator], "%s", cmp.Or(list, "*"), 1)
	case n == 2 && (c.operator == "sum-where" || c.operator == "distinct-where"):
		function := aggregates[strings.TrimSuffix(c.operator, "-where")]
		return strings.Replace(function, "%s", "CASE WHEN "+arguments[1]+" THEN "+arguments[0]+" END", 1)
	case n > 1 && slices.Contains([]string{"and", "or", "+", "-", "*", "/"}, c.operator),
		n == 2 && slices.Contains([]string{"=", "!=", "<", "<=", ">", ">="}, c.operator):
		return "(" + strings.Join(arguments, " "+strings.ToUpper(c.operator)+" ") + ")"
	case n > 2 && (c.operator == "=" || c.operator == "!="):
		return arguments[0] + map[string]string{"=": " IN (", "!=": " NOT IN ("}[c.operator] + strings.Join(arguments[1:], ", ") + ")"
	case c.operator == "coalesce":
		return "coalesce(" + list + ")"
	}
	return "mbql_" + notInName.ReplaceAllString(c.operator, "_") + "(" + list + ")"
}

// saved returns the SQL of a segment, a measure, or of a metric within an expression.
func (s *stage) saved(kind, key string) string {
	definition, part := s.definitions(kind)[key].Get("definition"), kind
	if kind == "metric" {
		part = "card"
		if isMetric(s.cards[key]) {
			definition = s.cards[key].Get("dataset_query")
		}
	}
	stages := stagesOf(definition)
	if len(stages) == 0 {
		s.missing(part, problem.QuestionPartMissing.New(kind, key))
		return "NULL"
	}
	// Its custom columns are its own, and its tables those of the stage.
	outer := s.definition
	s.definition = stages[len(stages)-1]
	defer func() { s.definition = outer }()
	var conditions []string
	for _, c := range clauses(s.definition.Get("filter", "filters")) {
		conditions = append(conditions, s.expanded(c))
	}
	text := strings.Join(conditions, " AND ")
	if aggregations := clauses(s.definition.Get("aggregation")); len(aggregations) > 0 && text != "" {
		return "CASE WHEN " + text + " THEN " + s.expanded(aggregations[0]) + " END"
	} else if len(aggregations) > 0 {
		return s.expanded(aggregations[0])
	}
	return "(" + cmp.Or(text, "NULL") + ")"
}

var withoutQuoting = strings.NewReplacer("'", "''", `\`, "")

// literal returns the SQL for a value.
func literal(text string) string {
	if isNumber(text) && !strings.ContainsAny(text, "nN") { // Inf and NaN would be columns
		return text
	}
	return "'" + withoutQuoting.Replace(text) + "'"
}
