package sqlmesh

import (
	"cmp"
	"errors"
	"regexp"
	"strconv"
	"strings"

	"headwater/ingest/internal/jinja"
	"headwater/internal/problem"
)

// render returns the tokens that a block of Jinja writes. It begins in the given line.
func (e *expander) render(text string, line int) []token {
	template, err := jinja.Parse(text)
	var lines []int
	if err == nil {
		text, lines, err = e.state.Render(template)
		e.state = &jinja.State{Host: e, Budget: e.state.Budget.Nested()} // a state renders one template
	}
	if failure, ok := errors.AsType[*jinja.Error](err); ok {
		failure.Line += line - 1
	}
	if err != nil {
		panic(err)
	}
	tokens := lex(text, 1, e.dialect)
	for i := range tokens {
		tokens[i].line = lines[min(tokens[i].line, len(lines))-1] + line - 1
	}
	return tokens
}

// Global implements jinja.Host.
func (e *expander) Global(_ *jinja.State, name string) (jinja.Value, bool) {
	if macro, ok := e.reader.jinjaMacros[name]; ok {
		return macro, true
	}
	if value, ok := e.blueprint[name]; ok {
		return e.valueOf(value), true
	}
	switch name {
	case "this_model":
		return textOf(e.tableName(e.table)), true
	case "gateway":
		return jinja.Func(func(*jinja.State, jinja.Args) jinja.Value { return e.variables[name] }), true
	case "var", "blueprint_var":
		return jinja.Func(func(s *jinja.State, a jinja.Args) jinja.Value {
			key := strings.ToLower(s.Text(a.Get(0, "var_name", "")))
			if v, ok := e.variables[key]; ok && name == "var" {
				return v
			} else if value, ok := e.blueprint[key]; ok && name != "var" {
				return e.valueOf(value)
			}
			return a.Get(1, "default", nil)
		}), true
	}
	return e.predefined(name)
}

// valueOf returns SQL as Jinja sees it: a constant as its value, and anything else as its text.
func (e *expander) valueOf(tokens []token) jinja.Value {
	if tokens = e.expand(tokens); len(tokens) != 1 {
		return textOf(tokens)
	}
	return constant(tokens[0])
}

// constant returns the value of a token. That of a name is its text.
func constant(t token) jinja.Value {
	if n, err := strconv.Atoi(t.text); err == nil {
		return n
	} else if f, err := strconv.ParseFloat(t.text, 64); err == nil && t.text[0] <= '9' {
		return f
	}
	switch {
	case t.is("TRUE", "FALSE"):
		return t.is("TRUE")
	case t.is("NULL") || t.text == "None":
		return nil
	}
	return withUnknowns(t.value())
}

// withUnknowns returns a text, or an unknown value if it has a variable without a value.
func withUnknowns(text string) jinja.Value {
	if m := unknownVariable.FindStringSubmatch(text); m != nil {
		return &jinja.Unknown{What: problem.Text(m[1]), Text: text}
	}
	return text
}

var unknownVariable = regexp.MustCompile(`\$\{([\w.]+)\}`)

// Missing implements jinja.Host.
func (e *expander) Missing(s *jinja.State, name string, a jinja.Args) jinja.Value {
	var texts []string
	for _, v := range a.List {
		texts = append(texts, s.Text(v))
	}
	return &jinja.Unknown{What: problem.Text(name), Text: textOf(e.unknownMacro(name, strings.Join(texts, ", ")))}
}

// Assume implements jinja.Host.
func (e *expander) Assume(u *jinja.Unknown) {
	if timeVariable.MatchString(u.What.String()) {
		e.complain(problem.DependsOnRunTime.New(u.What))
	} else {
		e.complain(problem.VariableUnset.New(u.What))
	}
}

// Spell implements jinja.Host.
func (e *expander) Spell(u *jinja.Unknown) string { return u.Text }

// Load implements jinja.Host.
func (e *expander) Load(string) (*jinja.Template, error) {
	return nil, errors.New("a SQLMesh template cannot include another template")
}

// holds returns the truth of a condition.
func (e *expander) holds(condition []token) bool { return e.state.Truth(e.evaluate(condition)) }

// These translate SQL to Jinja. Functions become filters.
var (
	operators = map[string]string{"=": "==", "<>": "!=", "||": "~", "AND": "and", "OR": "or", "NOT": "not", "IN": "in", "IS": "is", "NULL": "none"}
	filters   = map[string]string{"UPPER": "upper", "LOWER": "lower", "LENGTH": "length", "LEN": "length", "TRIM": "trim", "ABS": "abs"}
)

// evaluate returns the value of an expression of constants. SQLMesh evaluates it as Python, whose rules Jinja has too.
func (e *expander) evaluate(expression []token) (v jinja.Value) {
	for _, t := range expression {
		if u, ok := constant(t).(*jinja.Unknown); ok {
			e.Assume(u)
			return u
		}
	}
	template, err := jinja.Parse("{{ " + e.translate(expression) + " }}")
	if err == nil {
		err = e.state.Try(func() { v = e.state.Expand(template) })
	}
	if err != nil {
		const longest = 80
		text := textOf(expression)
		e.complain(problem.ExpressionFailed.New(strings.ToValidUTF8(text[:min(len(text), longest)], "")))
	}
	return v
}

func (e *expander) translate(tokens []token) string {
	e.state.Budget.Enter(1)
	defer e.state.Budget.Leave(1)
	e.charge(tokens)
	var parts []string
	for i := 0; i < len(tokens); i++ {
		t, upper := tokens[i], strings.ToUpper(tokens[i].text)
		switch isCall := t.kind == wordToken && at(tokens, i+1).is("("); {
		case isCall && (t.is("IN") || operators[upper] == ""):
			end := closing(tokens, i+1)
			if content := e.translate(tokens[i+2 : end]); t.is("IN") {
				parts = append(parts, "in ["+content+"]")
			} else {
				parts = append(parts, "(("+content+") | "+cmp.Or(filters[upper], "unknown_function")+")")
			}
			i = end
		case operators[upper] != "" || t.kind == markToken:
			parts = append(parts, cmp.Or(operators[upper], t.text))
		default:
			parts = append(parts, e.state.JSON(constant(t), false))
		}
	}
	return strings.Join(parts, " ")
}
