package sqlmesh

import (
	"cmp"
	"slices"

	"headwater/ingest/internal/models"
	"headwater/internal/budget"
)

// describeColumns sets the types of the columns that the outermost SELECT casts, and with withComments their descriptions. It
// returns the query with an alias after each cast of a column, since SQLMesh keeps the name of the column in all dialects.
func (e *expander) describeColumns(m *models.Model, query []token, withComments bool) []token {
	start := findText(query, "SELECT") + 1
	if start > len(query) {
		return query
	}
	if at(query, start).is("DISTINCT", "ALL") {
		start++
	}
	if at(query, start).is("ON") && at(query, start+1).is("(") {
		start = min(closing(query, start+1)+1, len(query))
	}
	out := slices.Clone(query[:start])
	for count := 0; ; count++ {
		budget.ModelParts.Enforce(count)
		end := start + findText(query[start:], ",", "FROM", "UNION", "WHERE", ";")
		for at(query, end).is("FROM") && at(query, end-1).is("DISTINCT") {
			end += 1 + findText(query[end+1:], ",", "FROM", "UNION", "WHERE", ";")
		}
		item := query[start:end]
		name, kind, implied := nameAndType(item)
		out = append(out, item...)
		if implied {
			name.space = " "
			out = append(out, token{kind: wordToken, space: " ", text: "AS", line: name.line}, name)
		}
		description := ""
		if withComments {
			description = e.comment(query, start, end)
		}
		declared := slices.ContainsFunc(m.Columns, func(c models.Column) bool { return c.Name == name.value() })
		if name.text != "" && kind+description != "" && (declared || !m.Complete) {
			c := column(m, name.value())
			c.Description, c.Type = cmp.Or(description, c.Description), cmp.Or(c.Type, kind)
		}
		if !at(query, end).is(",") {
			return append(out, query[end:]...)
		}
		out, start = append(out, query[end]), end+1
	}
}

// isColumn reports whether an expression is the name of a column, which may be qualified.
func isColumn(tokens []token) bool {
	for i, t := range tokens {
		isName := t.kind == quotedToken || t.kind == wordToken && t.text[0] > '9' && !t.is("NULL", "TRUE", "FALSE")
		if i%2 == 0 && !isName || i%2 == 1 && !t.is(".") {
			return false
		}
	}
	return len(tokens)%2 == 1
}

// nameAndType returns the name of an item of a SELECT, and the type that it is cast to. implied is set for a cast of a column
// without an alias.
func nameAndType(item []token) (name token, kind string, implied bool) {
	if n := len(item); n > 2 && item[n-2].is("AS") {
		name, item = item[n-1], item[:n-2]
	}
	operand := item
	if content, ok := inside(item[min(1, len(item)):]); ok && item[0].is("CAST", "TRY_CAST", "SAFE_CAST") {
		if as := findText(content, "AS"); as < len(content) {
			operand, kind = content[:as], textOf(content[as+1:])
		}
	} else if cast := findText(item, "::"); cast < len(item)-1 && !hasOperator(item[:cast]) && isType(item[cast+1:]) {
		operand, kind = item[:cast], textOf(item[cast+1:])
	}
	if name.text == "" && isColumn(operand) {
		return last(operand), kind, kind != ""
	}
	return name, kind, false
}

// isType reports whether tokens are a type and nothing else: a word, which brackets may follow.
func isType(tokens []token) bool {
	_, enclosed := inside(tokens[1:])
	return tokens[0].kind == wordToken && (len(tokens) == 1 || enclosed)
}

// hasOperator reports whether an expression has an operator outside of brackets.
func hasOperator(tokens []token) bool {
	return !at(tokens, 0).is("CASE") && find(tokens, func(t token) bool {
		return t.kind == markToken && t.nesting() == 0 && !t.is(".") || t.is("AND", "OR", "IS", "IN", "LIKE")
	}) < len(tokens)
}

// comment returns the last comment about the item of a SELECT from start to end: one after it in its line, or else one above it.
func (e *expander) comment(query []token, start, end int) string {
	if start == end {
		return ""
	}
	var all []string
	if _, above := query[start].comments(e.dialect); !hasOperator(query[start:end]) {
		all = above
	}
	if as := at(query, end-2); end-2 > start && as.is("AS") {
		all = append(all, slices.Concat(as.comments(e.dialect))...)
	}
	after, below := at(query, end).comments(e.dialect)
	all = append(all, after...)
	if at(query, end).is(",") {
		after, _ = at(query, end+1).comments(e.dialect)
		all = slices.Concat(all, below, after)
	}
	if len(all) == 0 {
		return ""
	}
	return all[len(all)-1]
}
