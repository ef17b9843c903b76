package tool

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"headwater/ingest/dashboard"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

// A translator writes a query of Metabase as SQL. It reads both forms of MBQL: the nested one, and the one with stages that
// Metabase has returned since version 57.
type translator struct {
	*metabase
	item       *dashboard.Item
	connection dashboard.Connection
	// database is the part of the API with the tables and fields.
	database string
	// lacks, unless empty, is the kind of something that the query needs, and that could not be read. What is stored is better then.
	lacks string
	// asMetric is set if the item is a metric. Its grouping is only a default for display.
	asMetric bool
	// depth counts the queries and definitions around the current one, and expansions all of them.
	depth, expansions int
}

// maxExpansions limits the queries and definitions that one query includes.
const maxExpansions = 500

// enter reports whether another query or definition may be expanded. The caller then has to call leave.
func (t *translator) enter() bool {
	if t.expansions++; t.depth > 2*maxDepth || t.expansions > maxExpansions {
		t.item.Report(problem.QuestionCycle.New())
		return false
	}
	t.depth++
	return true
}

func (t *translator) leave() { t.depth-- }

// missing reports something that the query refers to. part is the part of the API that should have had it.
func (t *translator) missing(part string, why problem.Value) {
	t.item.Report(why)
	if t.failed[part] {
		t.lacks, _, _ = strings.Cut(part, "/")
	}
}

// A relation is a table or a query.
type relation struct {
	sql     string
	isTable bool
	// names has the names of its columns by the keys of their fields, as far as a query has renamed them.
	names map[string]string
	// table is the document of a table, or nil.
	table *config.Value
}

// unknownRelation takes the place of one that is missing.
var unknownRelation = relation{sql: "SELECT NULL AS unknown"}

// in returns the relation as a part of FROM.
func (r relation) in(dialect, alias string) string {
	if r.isTable {
		return r.sql + " " + dashboard.Quote(dialect, alias)
	}
	return enclosed(r.sql) + " " + dashboard.Quote(dialect, alias)
}

func (t *translator) card(card document) relation {
	if !t.enter() {
		return unknownRelation
	}
	defer t.leave()
	return t.stages(stagesOf(card.Get("dataset_query")), t.depth == 1)
}

// stagesOf returns the stages of a query or a join, the innermost first.
func stagesOf(q *config.Value) (stages []*config.Value) {
	if list := q.Get("stages"); list.IsList() {
		return list.Items()
	}
	if q.Text("type") == "native" {
		return []*config.Value{q.Get("native")}
	}
	for stage := cmp.Or(q.Get("query"), q); stage.IsObject(); stage = stage.Get("source-query") {
		stages = append(stages, stage)
	}
	slices.Reverse(stages)
	return stages
}

// stages translates a query. outermost is set if its result is that of the item.
func (t *translator) stages(stages []*config.Value, outermost bool) relation {
	r := unknownRelation
	if len(stages) == 0 {
		t.item.Report(problem.QuestionEmpty.New())
	}
	for i, v := range stages {
		if native := v.Text("native", "query"); native != "" {
			r = relation{sql: t.native(native, v.Get("template-tags"))}
			continue
		}
		if i == 0 {
			r = t.source(v)
		}
		r = t.newStage(v, r).translate(outermost && i == len(stages)-1)
	}
	return r
}

// source returns the table or the card that a first stage reads.
func (t *translator) source(stage *config.Value) relation {
	ref := stage.Get("source-table", "source-card")
	key := strings.TrimPrefix(ref.String(), "card__")
	if stage.Get("source-table") == nil || key != ref.String() || !ref.IsList() && !isNumber(key) {
		return t.cardByKey(key)
	}
	return t.table(ref)
}

func isNumber(text string) bool {
	_, err := strconv.ParseFloat(text, 64)
	return err == nil
}

func (t *translator) cardByKey(key string) relation {
	if t.cards[key].Value == nil {
		t.missing("card", problem.CardMissing.New(key))
		return unknownRelation
	}
	return t.card(t.cards[key])
}

// table returns a table by its number, or by its path of database, schema and name.
func (t *translator) table(ref *config.Value) relation {
	table := t.tables[ref.String()]
	schema, name := table.Text("schema"), table.Text("name")
	if path := ref.Strings(); len(path) >= 3 {
		schema, name = path[1], path[2]
	}
	if name == "" {
		t.missing(t.database, problem.QuestionTableMissing.New(ref.String()))
		return unknownRelation
	}
	if t.connection.Scheme == "bigquery" && !strings.Contains(t.connection.Path, ".") {
		return relation{sql: tableName(t.item.Dialect, t.connection.Path, schema, name), isTable: true, table: table}
	}
	return relation{sql: tableName(t.item.Dialect, schema, name), isTable: true, table: table}
}

var (
	optionalClause = regexp.MustCompile(`(?s)\[\[(.*?\{\{.*?\}\}.*?\]?)\]\]`)
	templateTag    = regexp.MustCompile(`\{\{\s*([^{}]*?)\s*\}\}`)
	cardTag        = regexp.MustCompile(`^#(\d+)`)
)

// native returns the SQL of a native query with all its optional clauses, and with the cards, snippets and field filters that it
// refers to. Other variables stay: the SQL parser takes them for values.
func (t *translator) native(sql string, tags *config.Value) string {
	size := len(sql)
	return templateTag.ReplaceAllStringFunc(optionalClause.ReplaceAllString(sql, " $1 "), func(text string) string {
		name := templateTag.FindStringSubmatch(text)[1]
		tag := named(tags, "name", name)
		for _, member := range tags.Members() {
			if member.Key == name {
				tag = member
			}
		}
		snippet, isSnippet := strings.CutPrefix(name, "snippet:")
		switch m := cardTag.FindStringSubmatch(name); {
		case size > maxSQL:
			t.item.Report(problem.QuestionTooLong.New())
		case m != nil:
			text = enclosed(t.cardByKey(cmp.Or(tag.Text("card-id"), m[1])).sql)
		case isSnippet && t.snippets[strings.TrimSpace(snippet)] == nil:
			t.missing("snippet", problem.SnippetMissing.New(strings.TrimSpace(snippet)))
		case isSnippet && t.enter():
			text = closed(t.native(t.snippets[strings.TrimSpace(snippet)].Text("content"), tags))
			t.leave()
		case tag.Text("type") == "table":
			text = t.tableVariable(tag, name)
		case tag.Text("type") == "dimension":
			text = t.fieldFilter(tag) + " = " + text
		case tag.Text("type") == "temporal-unit":
			text = t.fieldFilter(tag)
		}
		size += len(text)
		return text
	})
}

// tableVariable returns the SQL for a variable that is connected to a table.
func (t *translator) tableVariable(tag *config.Value, name string) string {
	r := t.table(tag.Get("table-id"))
	switch {
	case tag.Text("emit-alias") == "true":
		return r.in(t.item.Dialect, name)
	case r.isTable:
		return r.sql
	}
	return enclosed(r.sql)
}

// fieldFilter returns the column of a variable that is connected to a field. Metabase qualifies it by the name of its table.
func (t *translator) fieldFilter(tag *config.Value) string {
	f := t.fieldAt(cmp.Or(parseClause(tag.Get("dimension")).argument(0), tag.Get("field-id"))) // the latter since version 66
	if f.name == "" {
		t.missing(t.database, problem.FilterFieldMissing.New(tag.Text("name")))
		return "NULL"
	}
	table := t.tables[f.table.String()].Text("name")
	if path := f.table.Strings(); len(path) >= 3 {
		table = path[2]
	}
	return cmp.Or(tag.Text("alias"), tableName(t.item.Dialect, table, f.name))
}

// values returns the query for the values of a field by which a card can be filtered.
func (t *translator) values(card document, ref clause) string {
	if f := t.field(ref); f.table != nil {
		q := query{items: []string{dashboard.Quote(t.item.Dialect, f.name)}, from: t.table(f.table).in(t.item.Dialect, sourceAlias)}
		return q.String()
	}
	// A field without a table is a column of what the last stage reads, unless the card returns it.
	t.depth++
	defer t.leave()
	stages := stagesOf(card.Get("dataset_query"))
	var from relation
	switch last := len(stages) - 1; {
	case last < 0 || stages[last].Text("native", "query") != "" || named(card.Get("result_metadata"), "name", t.field(ref).name) != nil:
		from = t.stages(stages, false)
	case last == 0:
		from = t.source(stages[0])
	default:
		from = t.stages(stages[:last], false)
	}
	s := t.newStage(nil, from)
	expression, name := s.column(ref)
	s.items = []string{aliased(t.item.Dialect, expression, name)}
	return s.String()
}

// A field is a column that a query refers to.
type field struct {
	// key is empty for a column that is only known by its name, and name for a field that is missing.
	key, name string
	// table refers to its table, unless it is nil.
	table *config.Value
}

// field resolves a reference to a field: by number, by path, or by name.
func (t *translator) field(c clause) field { return t.fieldAt(c.argument(0)) }

func (t *translator) fieldAt(ref *config.Value) field {
	if path := ref.Strings(); len(path) >= 4 {
		return field{key: strings.Join(path, "."), name: strings.Join(path[3:], "."), table: ref}
	}
	key := ref.String()
	if !isNumber(key) {
		return field{name: key}
	}
	if f := t.fields[key]; f != nil {
		return field{key: key, name: f.Text("name"), table: f.Get("table_id")}
	}
	return field{key: key, name: t.fieldNames[key]}
}
