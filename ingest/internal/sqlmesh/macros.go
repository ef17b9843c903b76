package sqlmesh

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"headwater/internal/problem"
)

// arguments are those of a macro, with their own macros expanded.
type arguments struct {
	list  [][]token
	named map[string][]token
}

// get returns the argument at a position or with a name, or nil.
func (a arguments) get(i int, name string) []token {
	if i >= 0 && i < len(a.list) {
		return a.list[i]
	}
	return a.named[name]
}

// arguments expands those of a call. A macro among them that results in a list adds an argument for each item.
func (e *expander) arguments(raw [][]token) arguments {
	a := arguments{named: map[string][]token{}}
	for _, argument := range raw {
		if at(argument, 1).is(":=") {
			a.named[strings.ToLower(argument[0].value())] = e.expand(argument[2:])
		} else {
			a.list = append(a.list, split(e.expand(argument), ",")...)
		}
	}
	return a
}

// call returns the result of a macro. The name is in upper case.
func (e *expander) call(name string, tokens []token) []token {
	e.state.Budget.Step(1 + len(tokens)/tokensPerStep)
	raw := split(tokens, ",")
	if f, ok := e.functions[name]; ok {
		return e.apply(f, e.arguments(raw).list...)
	}

	// These do not expand all of their arguments.
	switch name {
	case "IF":
		return e.choose(raw)
	case "EACH", "FILTER", "REDUCE":
		return e.iterate(name, raw)
	case "DEF":
		if len(raw) != 2 {
			e.state.Fail("@DEF takes a name and a value")
		} else if f, ok := parseLambda(raw[1]); ok {
			e.functions[strings.ToUpper(nameOf(raw[0]))] = f
		} else {
			e.locals[strings.ToLower(nameOf(raw[0]))] = e.expand(raw[1])
		}
		return nil
	}

	a := e.arguments(raw)
	switch name {
	case "VAR", "BLUEPRINT_VAR":
		key := strings.ToLower(nameOf(a.get(0, "var_name")))
		if v, ok := e.variables[key]; ok && name == "VAR" {
			return e.sql("%s", e.literal(v))
		} else if value, ok := e.blueprint[key]; ok && name != "VAR" {
			return e.expand(value)
		}
		return e.sql("%s", cmp.Or(textOf(a.get(1, "default")), "NULL"))
	case "EVAL":
		return e.sql("%s", e.literal(e.evaluate(a.get(0, "condition"))))
	case "SQL":
		return e.expand(e.sql("%s", e.template(nameOf(a.get(0, "")))))
	case "AND", "OR":
		conditions := slices.DeleteFunc(a.list, func(c []token) bool { return len(c) == 1 && c[0].is("NULL") })
		return e.sql("(%s)", cmp.Or(each(conditions, "(%s)", " "+name+" "), "TRUE"))
	case "GENERATE_SURROGATE_KEY":
		return e.sql("%s(CONCAT(%s))", cmp.Or(nameOf(a.named["hash_function"]), "MD5"), each(a.list, "COALESCE(CAST(%s AS TEXT), '')", ", '|', "))
	case "SAFE_ADD", "SAFE_SUB":
		operator := map[string]string{"SAFE_ADD": " + ", "SAFE_SUB": " - "}[name]
		return e.sql("CASE WHEN %s THEN NULL ELSE %s END", each(a.list, "%s IS NULL", " AND "), each(a.list, "COALESCE(%s, 0)", operator))
	case "SAFE_DIV":
		return e.sql("(%s) / NULLIF(%s, 0)", textOf(a.get(0, "numerator")), textOf(a.get(1, "denominator")))
	case "HAVERSINE_DISTANCE":
		return e.sql("HAVERSINE(%s)", each([][]token{a.get(0, "lat1"), a.get(1, "lon1"), a.get(2, "lat2"), a.get(3, "lon2")}, "%s", ", "))
	case "STAR":
		return e.star(a)
	case "UNION":
		return e.union(a.list)
	case "PIVOT":
		return e.pivot(a)
	case "DEDUPLICATE":
		var order []string
		for _, item := range items(a.get(2, "order_by")) {
			order = append(order, nameOf(item))
		}
		return e.sql("SELECT * FROM %s QUALIFY ROW_NUMBER() OVER (PARTITION BY %s ORDER BY %s) = 1",
			textOf(a.get(0, "relation")), each(items(a.get(1, "partition_by")), "%s", ", "), strings.Join(order, ", "))
	case "DATE_SPINE":
		return e.sql("SELECT date_%s FROM UNNEST(GENERATE_DATE_ARRAY(%s, %s, INTERVAL 1 %[1]s)) AS spine(date_%[1]s)",
			strings.ToLower(nameOf(a.get(0, "datepart"))), textOf(a.get(1, "start_date")), textOf(a.get(2, "end_date")))
	case "RESOLVE_TEMPLATE":
		parts := append([]string{"", ""}, strings.Split(e.table, ".")...)
		parts = parts[len(parts)-3:]
		text := strings.NewReplacer("@{catalog_name}", parts[0], "@{schema_name}", parts[1], "@{table_name}", parts[2]).Replace(nameOf(a.get(0, "template")))
		if strings.EqualFold(nameOf(a.get(1, "mode")), "table") {
			return e.tableName(text)
		}
		return e.sql("%s", e.literal(text))
	case "INSERT_SEED":
		return nil
	}
	return e.unknownMacro(strings.ToLower(name), each(a.list, "%s", ", "))
}

// unknownMacro returns a call of a function in place of a macro in Python. Most of those compute a value from their arguments.
func (e *expander) unknownMacro(name, arguments string) []token {
	if file, ok := e.reader.pythonMacros[name]; ok {
		e.complain(problem.PythonMacro.New(name, file))
	} else {
		e.complain(problem.MacroMissing.New(name))
	}
	if !slices.Contains(e.missing, name) {
		e.missing = append(e.missing, name)
	}
	return e.sql("%s(%s)", name, arguments)
}

// each writes expressions in a format, with a separator between them.
func each(expressions [][]token, format, separator string) string {
	parts := make([]string, len(expressions))
	for i, expression := range expressions {
		parts[i] = fmt.Sprintf(format, textOf(expression))
	}
	return strings.Join(parts, separator)
}

// choose implements @IF. What it chooses may be a statement, whose commas separate no arguments.
func (e *expander) choose(raw [][]token) []token {
	if len(raw) < 2 {
		e.state.Fail("@IF takes a condition and one or two results")
	}
	if len(raw) > 3 || len(raw) == 3 && raw[1][0].is("SELECT", "INSERT", "UPDATE", "GRANT", "ALTER", "MERGE") && !raw[2][0].is(raw[1][0].text) {
		raw = [][]token{raw[0], commas(raw[1:])}
	}
	if e.holds(e.expand(raw[0])) {
		return e.expand(raw[1])
	} else if len(raw) == 3 {
		return e.expand(raw[2])
	}
	return nil
}

// iterate implements @EACH, @FILTER and @REDUCE.
func (e *expander) iterate(name string, raw [][]token) []token {
	var f lambda
	ok := len(raw) > 0
	if ok {
		f, ok = parseLambda(raw[len(raw)-1])
	}
	if !ok {
		e.state.Fail("the last argument of @%s is no function", name)
	}
	list := e.arguments(raw[:len(raw)-1]).list
	if len(list) == 1 {
		if text := textOf(list[0]); strings.HasPrefix(text, "'${") {
			e.complain(problem.PlaceholderUnset.New(strings.Trim(text, "'")))
		}
		if list[0][0].is("ARRAY") {
			list[0] = list[0][1:]
		}
		list = items(list[0])
	}
	var results [][]token
	for i, item := range list {
		switch {
		case name == "EACH":
			results = append(results, split(e.apply(f, item), ",")...)
		case name == "FILTER" && e.holds(e.apply(f, item)), name == "REDUCE" && i == 0:
			results = append(results, item)
		case name == "REDUCE":
			results[0] = e.apply(f, results[0], item)
		}
	}
	return commas(results)
}

// star implements @STAR.
func (e *expander) star(a arguments) []token {
	relation := a.get(0, "relation")
	alias := cmp.Or(textOf(a.get(1, "alias")), last(relation).text)
	excluded := slices.Concat(items(a.get(2, "exclude")), items(a.get(6, "except_")))
	prefix, suffix := nameOf(a.get(3, "prefix")), nameOf(a.get(4, "suffix"))
	columns, known := e.reader.Columns(strings.Split(nameOf(relation), "."))
	if !known {
		if prefix+suffix != "" {
			e.complain(problem.StarMacroNeedsColumns.New(nameOf(relation)))
		}
		if len(excluded) > 0 {
			return e.sql("%s.* EXCEPT (%s)", alias, each(excluded, "%s", ", "))
		}
		return e.sql("%s.*", alias)
	}
	e.state.Budget.Step(len(columns) * (1 + len(excluded)/tokensPerStep))
	var list []string
	for _, column := range columns {
		if !slices.ContainsFunc(excluded, func(name []token) bool { return strings.EqualFold(nameOf(name), column) }) {
			list = append(list, alias+"."+e.quote(column)+" AS "+e.quote(prefix+column+suffix))
			e.state.Budget.Retain(len(list[len(list)-1]))
		}
	}
	return e.sql("%s", strings.Join(list, ", "))
}

// union implements @UNION, which selects the columns that all tables have.
func (e *expander) union(list [][]token) []token {
	all, operator := true, "ALL"
	if len(list) > 1 && slices.ContainsFunc(list[0], func(t token) bool { return t.is("TRUE", "FALSE", "=", "<>", "!=", "<", ">", "<=", ">=", "IN") }) {
		all, list = e.holds(list[0]), list[1:]
	}
	if len(list) > 1 && list[0][0].kind == stringToken {
		operator, list = nameOf(list[0]), list[1:]
	}
	var shared []string
	for i, table := range list {
		columns, known := e.reader.Columns(strings.Split(nameOf(table), "."))
		if !known {
			e.complain(problem.UnionMacroNeedsColumns.New(nameOf(table)))
			shared = nil
			break
		}
		e.state.Budget.Step(len(columns) * (1 + len(shared)/64))
		if i == 0 {
			shared = slices.Clone(columns)
		}
		shared = slices.DeleteFunc(shared, func(name string) bool {
			return !slices.ContainsFunc(columns, func(other string) bool { return strings.EqualFold(name, other) })
		})
	}
	for i := range shared {
		shared[i] = strings.ReplaceAll(e.quote(shared[i]), "%", "%%")
	}
	if !all {
		list = list[:1]
	}
	selection := cmp.Or(strings.Join(shared, ", "), "*")
	e.state.Budget.Retain(len(selection) * len(list))
	return e.sql("%s", each(list, "SELECT "+selection+" FROM %s", " UNION "+operator+" "))
}

// pivot implements @PIVOT.
func (e *expander) pivot(a arguments) []token {
	option := func(i int, name, fallback string) string { return cmp.Or(nameOf(a.get(i, name)), fallback) }
	distinct := ""
	if strings.EqualFold(option(10, "distinct", ""), "true") {
		distinct = "DISTINCT "
	}
	var list [][]token
	for _, value := range items(a.get(1, "values")) {
		alias := " AS " + e.quote(option(5, "prefix", "")+nameOf(value)+option(6, "suffix", ""))
		if strings.EqualFold(option(2, "alias", ""), "false") {
			alias = ""
		}
		list = append(list, e.sql(" %s(%sCASE WHEN %s %s %s THEN %s ELSE %s END)%s", option(3, "agg", "SUM"), distinct, option(0, "column", ""),
			option(4, "cmp", "="), textOf(value), option(7, "then_value", "1"), option(8, "else_value", "0"), alias))
		e.charge(list[len(list)-1])
	}
	return commas(list)
}
