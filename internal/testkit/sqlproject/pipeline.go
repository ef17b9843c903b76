package sqlproject

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// A Pipeline is a chain of jobs that pack, copy, explode and read nested values.
//
// All tables have a column id, and no job mixes rows with different IDs. The source has the original values in row 0,
// and in row i the same with another value of Fields[i-1]. One run therefore shows the effect of each change.
type Pipeline struct {
	// Source creates the first table, and Rows fills it.
	Source Step
	Rows   string
	// Fields are the dotted paths of the innermost values of the source.
	Fields []string
	// Reader is a job beside the chain that reads all Fields. It names the keys, which no type declares.
	Reader Step
	// Jobs each create the table that they are named after. The last table has no nested column.
	Jobs []Step
}

// A form is the outermost level of a type.
type form int

const (
	textForm form = iota
	structForm
	arrayForm // of structs
	mapForm   // of text
	jsonForm
)

// A term is a column, a field or an expression, with its type.
type term struct {
	sql    string
	form   form
	fields []term
}

// as returns the term with other SQL.
func (t term) as(format string, args ...any) term {
	t.sql = fmt.Sprintf(format, args...)
	return t
}

// A pipelineWriter writes random SQL in one of two dialects.
type pipelineWriter struct {
	*rand.Rand
	isSpark bool
}

// GeneratePipeline returns a pipeline of three to five jobs in the dialect "duckdb" or "spark".
func GeneratePipeline(seed int, dialect string) Pipeline {
	w := pipelineWriter{rand.New(rand.NewPCG(uint64(seed), 0)), dialect == "spark"}
	columns := []term{{sql: "c0"}}
	for f := structForm; f <= jsonForm; f++ {
		columns = append(columns, w.randomType(f, 1).as("c%d", f))
	}
	table := fmt.Sprintf("p%d_0", seed)
	p := Pipeline{Fields: leavesOf("", columns)}
	p.Source = Step{table, fmt.Sprintf("CREATE TABLE %s (id INT, %s)", table, w.declarations(columns))}
	var rows []string
	for id, changed := range append([]string{""}, p.Fields...) {
		values := joinTerms(columns, func(c term) string { return w.constant(c, c.sql, changed) })
		rows = append(rows, fmt.Sprintf("(%d, %s)", id, values))
	}
	p.Rows = "INSERT INTO " + table + " VALUES " + strings.Join(rows, ", ")
	all, _ := selectTerms(w.readAll(columns), table)
	p.Reader = Step{table + "_all", "CREATE TABLE " + table + "_all AS " + all}

	for i, n := 1, 3+w.IntN(3); i <= n; i++ {
		var query, before, with string
		name := fmt.Sprintf("p%d_%d", seed, i)
		switch w.IntN(5) {
		case 0:
			query, columns = w.query(table, columns)
			with, table = "WITH w AS ("+query+") ", "w"
		case 1:
			query, columns = w.query(table, columns)
			before, table = "CREATE TEMPORARY VIEW "+name+"_v AS "+query+";\n", name+"_v"
		}
		if i == n {
			query, columns = selectTerms(w.readAll(columns), table)
		} else {
			query, columns = w.query(table, columns)
		}
		p.Jobs, table = append(p.Jobs, Step{name, before + "CREATE TABLE " + name + " AS " + with + query}), name
	}
	return p
}

// either returns one of the alternatives for the dialect, which are separated by semicolons.
func (w pipelineWriter) either(duckdb, spark string) string {
	if w.isSpark {
		duckdb = spark
	}
	list := strings.Split(duckdb, ";")
	return list[w.IntN(len(list))]
}

func joinTerms(terms []term, text func(term) string) string {
	var list []string
	for _, t := range terms {
		list = append(list, text(t))
	}
	return strings.Join(list, ", ")
}

// fieldNames returns two or three of a few names, so that unrelated values have fields of the same name.
func (w pipelineWriter) fieldNames() (names []string) {
	for _, i := range w.Perm(4)[:2+w.IntN(2)] {
		names = append(names, "abde"[i:i+1])
	}
	return names
}

// randomType returns a type with at most depth further levels.
func (w pipelineWriter) randomType(f form, depth int) term {
	t := term{form: f}
	for _, name := range w.fieldNames() {
		var field term
		switch {
		case depth == 0 || f == mapForm || w.IntN(3) > 0:
		case f == jsonForm:
			field = w.randomType(jsonForm, depth-1)
		default:
			field = w.randomType(structForm+form(w.IntN(4)), depth-1)
		}
		t.fields = append(t.fields, field.as("%s", name))
	}
	return t
}

func leavesOf(prefix string, fields []term) (paths []string) {
	for _, f := range fields {
		if f.form == textForm {
			paths = append(paths, prefix+f.sql)
		}
		paths = append(paths, leavesOf(prefix+f.sql+".", f.fields)...)
	}
	return paths
}

// declarations returns names with their types.
func (w pipelineWriter) declarations(fields []term) string {
	return joinTerms(fields, func(t term) string {
		typ := [...]string{
			"STRING", w.either("STRUCT(@)", "STRUCT<@>"), w.either("STRUCT(@)[]", "ARRAY<STRUCT<@>>"),
			w.either("MAP(STRING, STRING)", "MAP<STRING, STRING>"), w.either("JSON", "STRING"),
		}[t.form]
		return t.sql + " " + strings.Replace(typ, "@", w.declarations(t.fields), 1)
	})
}

// constant returns the value at a path of the source.
func (w pipelineWriter) constant(t term, path, changed string) string {
	if t.form == textForm {
		return fmt.Sprintf("'%s %t'", path, path == changed)
	}
	var names []string
	var values []term
	for _, f := range t.fields {
		names, values = append(names, f.sql), append(values, f.as("%s", w.constant(f, path+"."+f.sql, changed)))
	}
	return w.construct(t.form, names, values).sql
}

// construct returns a value with some fields.
func (w pipelineWriter) construct(f form, names []string, values []term) term {
	// A template has the text before, for and after the fields.
	template := w.either("{|'%s': %s|};struct_pack(|%s := %s|)", "named_struct(|'%s', %s|);struct(|%[2]s AS %[1]s|)")
	switch f {
	case arrayForm:
		template = strings.Replace(w.either("[@];list_value(@)", "array(@)"), "@", template, 1)
	case mapForm:
		template = w.either("MAP {|'%s': %s|}", "map(|'%s', %s|)")
	case jsonForm:
		template = strings.Replace(w.either("to_json(@);json_object(|'%s', %s|)", "to_json(@)"), "@", template, 1)
	}
	parts, t := strings.Split(template, "|"), term{form: f}
	var items []string
	for i, v := range values {
		t.fields, items = append(t.fields, v.as("%s", names[i])), append(items, fmt.Sprintf(parts[1], names[i], v.sql))
	}
	return t.as("%s%s%s", parts[0], strings.Join(items, ", "), parts[2])
}

// read returns a field of a value.
func (w pipelineWriter) read(t, field term) term {
	var format string
	switch t.form {
	case structForm:
		format = w.either("(%s).%s;%s['%s'];struct_extract(%s, '%s')", "%s.%s;%s['%s']")
	case arrayForm:
		format = w.either("(%s[1]).%s;list_transform(%s, lambda x: x.%s)[1]",
			"%s[0].%s;element_at(%s, 1).%s;transform(%s, x -> x.%s)[0]")
	case mapForm:
		format = w.either("%s['%s'];map_extract(%s, '%s')[1]", "%s['%s'];element_at(%s, '%s')")
	case jsonForm:
		// What is nested in JSON is JSON.
		path := ""
		if field.form == arrayForm {
			path = "[0]"
		}
		if field.form != textForm {
			field.form = jsonForm
			format = w.either("(%s -> '$.%s');json_extract(%s, '$.%s')", "get_json_object(%s, '$.%s')")
			return field.as(format, t.sql, field.sql+path)
		}
		format = w.either("(%s ->> '%s');json_extract_string(%s, '$.%s');json_extract_string(%s, '/%s')",
			"get_json_object(%s, '$.%s');from_json(%s, '%s STRING').%[2]s")
	}
	return field.as(format, t.sql, field.sql)
}

// readAll returns all innermost values.
func (w pipelineWriter) readAll(terms []term) (list []term) {
	for _, t := range terms {
		if t.form == textForm {
			list = append(list, t)
		}
		for _, f := range t.fields {
			list = append(list, w.readAll([]term{w.read(t, f)})...)
		}
	}
	return list
}

// pick returns a column or something in one, which is text if that is asked for.
func (w pipelineWriter) pick(columns []term, isText bool) term {
	t := columns[w.IntN(len(columns))]
	for t.form != textForm && (isText || w.IntN(3) == 0) {
		t = w.read(t, t.fields[w.IntN(len(t.fields))])
	}
	return t
}

// expression returns an item of a select list.
func (w pipelineWriter) expression(columns []term) term {
	t := w.pick(columns, false)
	switch n := w.IntN(10); {
	case n < 4:
		f, names := structForm+form(n), w.fieldNames()
		var values []term
		for range names {
			values = append(values, w.pick(columns, f == mapForm))
		}
		return w.construct(f, names, values)
	case n == 4:
		return term{}.as("concat(%s, %s)", w.pick(columns, true).sql, w.pick(columns, true).sql)
	case n == 5:
		return t.as("CASE WHEN id >= 0 THEN coalesce(%s, NULL) END", t.sql)
	case n == 6 && t.form == structForm:
		t.form = jsonForm
		return t.as("to_json(%s)", t.sql)
	}
	return t
}

// selectTerms returns a query and its columns.
func selectTerms(items []term, from string) (query string, columns []term) {
	query = "SELECT id"
	for i, t := range items {
		columns = append(columns, t.as("%s_%d", strings.Fields(from)[0], i))
		query += ", " + t.sql + " AS " + columns[i].sql
	}
	return query + " FROM " + from, columns
}

// query returns a query of a table, and its columns.
func (w pipelineWriter) query(table string, columns []term) (string, []term) {
	var items []term
	switch w.IntN(8) {
	case 0:
		return "SELECT * FROM " + table, columns
	case 1:
		for _, c := range columns {
			format := "any_value(%s)"
			if c.form == structForm {
				c.form, format = arrayForm, w.either("list(%s);array_agg(%s)", "collect_list(%s)")
			}
			items = append(items, c.as(format, c.sql))
		}
		return selectTerms(items, table+" GROUP BY id")
	case 2:
		branch := func() (string, []term) {
			pair := w.construct(structForm, []string{"a", "b"}, []term{w.pick(columns, true), w.pick(columns, true)})
			return selectTerms(append([]term{pair}, columns...), table)
		}
		left, _ := branch()
		right, result := branch()
		return left + " UNION ALL " + right, result
	case 3, 4:
		for i, c := range columns {
			if c.form == arrayForm {
				from, elements := w.explode(c, fmt.Sprint("u", i))
				table, items = table+from, append(items, elements...)
			}
		}
	}
	for range 4 {
		items = append(items, w.expression(columns))
	}
	return selectTerms(items, table)
}

// explode returns the part of FROM that makes rows of an array, and their columns.
func (w pipelineWriter) explode(array term, alias string) (from string, columns []term) {
	if w.isSpark && w.IntN(2) == 0 {
		for _, f := range array.fields {
			columns = append(columns, f.as("%s.%s", alias, f.sql))
		}
		return fmt.Sprintf(" LATERAL VIEW inline(%s) %s", array.sql, alias), columns
	}
	format := w.either(" , UNNEST(%s) AS %s(item)", " LATERAL VIEW explode(%s) %s AS item")
	return fmt.Sprintf(format, array.sql, alias), []term{{alias + ".item", structForm, array.fields}}
}
