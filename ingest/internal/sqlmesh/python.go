package sqlmesh

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/jinja"
	"headwater/internal/budget"
	"headwater/internal/problem"
)

// A module is a file of Python, of which only literals are evaluated. A call of a class becomes a dictionary of its named
// arguments, so that a Config reads like config.yaml. Anything else is unknown. The caller must defer budget.Catch.
type module struct {
	tokens []token
	// names are the variables at its top level, and environment has those that os.getenv finds.
	names       map[string]jinja.Value
	environment map[string]string
	budget      budget.Budget
}

// computed is a placeholder for a value that only Python can compute.
var computed = &jinja.Unknown{What: problem.NeedPythonValue.New()}

func parseModule(text string, environment map[string]string) *module {
	m := &module{tokens: lex(text, 1, python), names: map[string]jinja.Value{}, environment: environment}
	m.budget.Limits = &budget.Template
	for rest := m.tokens; len(rest) > 0; {
		n := 1
		if rest[0].nesting() > 0 {
			n += closing(rest, 0)
		}
		n += find(rest[min(n, len(rest)):], func(t token) bool { return strings.Contains(t.space, "\n") })
		statement := rest[:min(n, len(rest))]
		rest = rest[len(statement):]

		// What is assigned within a block depends on its condition.
		equals := findText(statement, "=")
		name, space := statement[0].text, statement[0].space
		_, assigned := m.names[name]
		switch {
		case equals == len(statement) || equals != 1 && !at(statement, 1).is(":"):
		case space == "" || strings.HasSuffix(space, "\n"):
			m.names[name] = m.value(statement[equals+1:])
		case assigned:
			m.names[name] = computed
		}
	}
	return m
}

var field = regexp.MustCompile(`\{[^{}]*\}`)

func (m *module) value(tokens []token) jinja.Value {
	m.budget.Enter(1)
	defer m.budget.Leave(1)
	m.budget.Step(1 + len(tokens)/tokensPerStep)
	open := slices.IndexFunc(tokens, func(t token) bool { return t.nesting() > 0 })
	content, enclosed := inside(tokens[max(open, 0):])
	switch callee := textOf(tokens[:max(open, 0)]); {
	case len(tokens) == 0:
		return computed
	case open < 0:
		return m.simple(tokens)
	case !enclosed || findText(content, "for") < len(content) || strings.Contains(callee, " "):
		return computed
	case open == 0 && tokens[0].is("(") && len(content) > 0 && findText(content, ",") == len(content):
		return m.value(content)
	case open == 0 && (!tokens[0].is("{") || len(content) > 0 && findText(content, ":", "**") == len(content)):
		list, _ := m.arguments(content, "=")
		return jinja.NewList(list...)
	case open == 0:
		_, d := m.arguments(content, ":")
		return d
	default:
		list, named := m.arguments(content, "=")
		return m.call(callee, list, named)
	}
}

// simple returns the value of an expression without brackets.
func (m *module) simple(tokens []token) jinja.Value {
	name := textOf(tokens)
	if v, ok := m.names[name]; ok {
		m.budget.Step(size(v, 0))
		return v
	} else if _, kind, ok := strings.Cut(name, "ModelKindName."); ok {
		return kind
	} else if _, isName := constant(tokens[0]).(string); len(tokens) == 1 && !isName {
		return constant(tokens[0])
	}

	// Strings in a row are one. Those with an f have fields.
	var b strings.Builder
	for i, t := range tokens {
		switch {
		case t.is("f", "r", "+") && at(tokens, i+1).kind != markToken:
		case t.kind != stringToken:
			text, ok := m.names[t.text].(string)
			if !ok || !at(tokens, i-1).is("+") && !at(tokens, i+1).is("+") {
				return computed
			}
			m.budget.Allocate(len(text))
			b.WriteString(text)
		case at(tokens, i-1).is("f"):
			b.WriteString(field.ReplaceAllStringFunc(t.value(), func(match string) string {
				text, ok := m.names[strings.Trim(match, "{}")].(string)
				if !ok {
					return "${" + strings.Join(strings.FieldsFunc(match, func(c rune) bool { return !plainWord.MatchString(string(c)) }), "_") + "}"
				}
				m.budget.Allocate(len(text))
				return text
			}))
		default:
			b.WriteString(t.value())
		}
	}
	m.budget.Allocate(b.Len())
	return withUnknowns(b.String())
}

var plainWord = regexp.MustCompile(`^\w+$`)

// size counts the values within a value, since a list of lists may be much larger than its text.
func size(v jinja.Value, depth int) int {
	budget.ConfigDepth.Enforce(depth)
	n := 1
	switch v := v.(type) {
	case string:
		n += len(v) / 64
	case *jinja.List:
		for _, item := range v.Items {
			n += size(item, depth+1)
		}
	case *jinja.Dict:
		for _, item := range v.All() {
			n += size(item, depth+1)
		}
	}
	return n
}

// arguments returns those of a call, or the entries of a dictionary. The separator is between a name and its value.
func (m *module) arguments(tokens []token, separator string) (list []jinja.Value, named *jinja.Dict) {
	named = new(jinja.Dict)
	for _, argument := range split(tokens, ",") {
		switch i := findText(argument, separator); {
		case argument[0].is("**"):
			for key, v := range dict(m.value(argument[1:])).All() {
				named.Set(text(key), v)
			}
		case i == len(argument):
			list = append(list, m.value(argument))
		case separator == "=":
			named.Set(textOf(argument[:i]), m.value(argument[i+1:]))
		default:
			named.Set(text(m.value(argument[:i])), m.value(argument[i+1:]))
		}
	}
	return list, named
}

// kinds are the classes for kinds of models that differ from a plain table.
var kinds = map[string]string{"ViewKind": "VIEW", "EmbeddedKind": "EMBEDDED", "SCDType2ByTimeKind": "SCD_TYPE_2", "SCDType2ByColumnKind": "SCD_TYPE_2"}

func (m *module) call(callee string, list []jinja.Value, named *jinja.Dict) jinja.Value {
	class := callee[strings.LastIndex(callee, ".")+1:]
	switch {
	case len(list) > 0 && (class == "getenv" || class == "environ" || strings.HasSuffix(callee, "environ.get")):
		return environmentVariable(m.environment, text(list[0]), jinja.Args{List: list}.Get(1, "", named.At("default")))
	case len(list) == 1 && (class == "to_column" || class == "column" || class == "build"):
		return list[0]
	case strings.HasSuffix(class, "ConnectionConfig"):
		named.Set("type", strings.ToLower(strings.TrimSuffix(class, "ConnectionConfig")))
	case strings.HasSuffix(class, "Kind"):
		named.Set("name", kinds[class])
	case class != "dict" && !strings.HasSuffix(class, "Config"):
		return computed
	}
	return named
}

// calls passes f the arguments of each call of a function, or of a decorator if the name has an @.
func (m *module) calls(name string, f func(list []jinja.Value, named *jinja.Dict)) {
	for i, t := range m.tokens {
		if t.text == name && at(m.tokens, i+1).is("(") {
			end := closing(m.tokens, i+1)
			m.budget.Step((end - i) / tokensPerStep)
			list, named := m.arguments(m.tokens[i+2:end], "=")
			f(list, named)
		}
	}
}
