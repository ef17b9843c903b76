package sqlmesh

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/jinja"
	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// An expander replaces the macros in the statements of one model. Its methods end an evaluation as those of jinja.State do.
type expander struct {
	reader  *reader
	state   *jinja.State
	dialect *syntax.Dialect
	// table is the name of the model, and stage the value of @runtime_stage.
	table, stage string
	// variables are those of the project and the gateway. Those of the blueprint count before them, and those of @DEF first.
	// parameters are those of the lambdas that are being applied. All names are in lower case.
	variables                     map[string]jinja.Value
	blueprint, locals, parameters map[string][]token
	functions                     map[string]lambda
	// problem is the first reason why the result may be wrong. missing are the macros that have become calls of functions.
	problem problem.Value
	missing []string
}

func (e *expander) complain(why problem.Value) {
	e.problem = cmp.Or(e.problem, why)
}

// tokensPerStep and bytesPerToken say what tokens cost.
const (
	tokensPerStep = 2
	bytesPerToken = 48
)

func (e *expander) charge(tokens []token) {
	size := 0
	for _, t := range tokens {
		size += bytesPerToken + len(t.space) + len(t.text)
	}
	e.state.Budget.Step(1 + len(tokens)/tokensPerStep)
	e.state.Budget.Retain(size)
}

// sql returns the tokens of a text that a macro has built.
func (e *expander) sql(format string, args ...any) []token {
	text := fmt.Sprintf(format, args...)
	e.state.Budget.Allocate(len(text))
	tokens := lex(text, 0, e.dialect)
	for i := range tokens {
		tokens[i].line = 0 // expand gives them the line of the macro
	}
	return tokens
}

// variableWord matches a word that is a variable or the name of a macro, and nothing else.
var variableWord = regexp.MustCompile(`^@\w+$`)

// expand returns tokens without macros.
func (e *expander) expand(in []token) (out []token) {
	e.state.Budget.Enter(1)
	defer e.state.Budget.Leave(1)
	e.charge(in)
	for i := 0; i < len(in); i++ {
		t, next, previous := in[i], at(in, i+1), last(out)
		isName := previous.is(".", "AS", "FROM", "JOIN", "INTO", "TABLE") || next.is(".")
		var result []token
		switch parameter, isParameter := e.parameters[strings.ToLower(t.text)]; {
		case isParameter && !previous.is(".") && !next.is(":="):
			result = e.asName(parameter, isName)
		case t.is("@") && next.space == "" && (next.kind == stringToken || next.kind == quotedToken):
			result, i = e.sql("%s", e.literal(e.template(next.value()))), i+1
		case t.kind == markToken || t.kind == stringToken || !strings.Contains(t.text, "@") || strings.HasPrefix(t.text, "@@"):
			out = append(out, t)
			continue
		case variableWord.MatchString(t.text) && next.is("(") && !e.isTableBefore(t, next):
			end := closing(in, i+1)
			name, arguments := strings.ToUpper(t.text[1:]), in[i+2:end]
			if _, ok := clauses[name]; ok {
				var skipped int
				out, skipped = e.clause(out, t, arguments, in[min(end+1, len(in)):])
				i = end + skipped
				continue
			}
			result, i = e.asName(e.call(name, arguments), isName), end
		case variableWord.MatchString(t.text):
			result = e.variable(t, isName)
		case t.kind == quotedToken:
			result = []token{{kind: quotedToken, text: e.template(t.text)}}
		default:
			result = e.identifier(e.template(t.text))
		}

		// A macro without a result takes its comma with it.
		if len(result) == 0 {
			switch next := at(in, i+1); {
			case next.is("AS"):
				result = e.sql("NULL")
			case previous.is("WHERE", "AND", "ON", "HAVING", "QUALIFY"):
				result = e.sql("TRUE")
			case previous.is("OR"):
				result = e.sql("FALSE")
			case previous.is(","):
				out = out[:len(out)-1]
			case next.is(","):
				i++
			}
		}
		e.charge(result)
		for n, r := range result {
			if n == 0 {
				r.space = t.space
			}
			r.line = max(r.line, t.line)
			out = append(out, r)
		}
	}
	return out
}

// isTableBefore reports whether a word before a parenthesis is a variable, as in INSERT INTO @this_model (a), and no call.
func (e *expander) isTableBefore(word, parenthesis token) bool {
	if parenthesis.space == "" {
		return word.is("@this_model")
	}
	_, ok := e.lookup(word.text[1:])
	return ok
}

// asName turns a string into a name, if it stands where a name must.
func (e *expander) asName(value []token, isName bool) []token {
	if isName && len(value) == 1 && value[0].kind == stringToken && !strings.Contains(value[0].text, "/") {
		return e.identifier(value[0].value())
	}
	return value
}

var plainName = regexp.MustCompile(`^[\pL\w.${}@"` + "`" + `]*$`)

// identifier returns a name, in quotes if it needs them.
func (e *expander) identifier(name string) []token {
	if plainName.MatchString(name) {
		return e.sql("%s", name)
	}
	return e.sql("%s", e.quote(name))
}

func (e *expander) quote(name string) string {
	quote := `"`
	if e.dialect.DoubleQuotedStrings {
		quote = "`"
	}
	return quote + strings.ReplaceAll(name, quote, quote+quote) + quote
}

// literal returns a value as SQL.
func (e *expander) literal(v jinja.Value) string {
	switch v := v.(type) {
	case nil, jinja.Undefined:
		return "NULL"
	case bool:
		return strings.ToUpper(fmt.Sprint(v))
	case int, float64:
		return e.state.Text(v)
	case *jinja.Unknown:
		return e.literal(v.Text)
	case *jinja.List:
		parts := make([]string, len(v.Items))
		for i, item := range v.Items {
			parts[i] = e.literal(item)
		}
		return "(" + strings.Join(parts, ", ") + ")"
	}
	if text := e.state.Text(v); e.dialect.BackslashEscapes {
		return "'" + strings.NewReplacer(`\`, `\\`, `'`, `\'`).Replace(text) + "'"
	}
	return "'" + strings.ReplaceAll(e.state.Text(v), "'", "''") + "'"
}

// timeVariable matches the variables for the interval and the time of a run.
var timeVariable = regexp.MustCompile(`^(start|end|execution|latest)_(dt|dtntz|date|ds|ts|tstz|epoch|millis|hour)$`)

// predefined returns a variable of SQLMesh or of the project. A time stays a variable, since each run has another.
func (e *expander) predefined(name string) (jinja.Value, bool) {
	switch {
	case timeVariable.MatchString(name):
		return &jinja.Unknown{What: problem.Text(name), Text: "${" + name + "}"}, true
	case name == "runtime_stage":
		return e.stage, true
	case name == "this_env":
		return "prod", true
	case name == "default_catalog":
		return e.reader.project.Database, true
	}
	v, ok := e.variables[name]
	return v, ok
}

// lookup returns the value of a variable.
func (e *expander) lookup(name string) ([]token, bool) {
	name = strings.ToLower(name)
	for _, scope := range []map[string][]token{e.parameters, e.locals} {
		if value, ok := scope[name]; ok {
			return value, true
		}
	}
	if value, ok := e.blueprint[name]; ok {
		return e.expand(value), true
	}
	if name == "this_model" && e.table != "" {
		return e.tableName(e.table), true
	}
	v, ok := e.predefined(name)
	if !ok {
		return nil, false
	}
	return e.sql("%s", e.literal(v)), true
}

func (e *expander) tableName(table string) []token {
	var parts []string
	for part := range strings.SplitSeq(table, ".") {
		parts = append(parts, textOf(e.identifier(part)))
	}
	return e.sql("%s", strings.Join(parts, "."))
}

// variable resolves a reference such as @x.
func (e *expander) variable(t token, isName bool) []token {
	name := t.text[1:]
	value, ok := e.lookup(name)
	switch {
	case ok:
		return e.asName(value, isName)
	case isName && e.dialect.Stages:
		return []token{t}
	}
	e.complain(problem.VariableUnset.New(name))
	if isName {
		return e.sql("${%s}", name)
	}
	return e.sql("'${%s}'", name)
}

var placeholder = regexp.MustCompile(`@(\w+|\{\w+\})`)

// template replaces the variables within a name or a string. An @ without braces may also be just that.
func (e *expander) template(text string) string {
	size := len(text)
	return placeholder.ReplaceAllStringFunc(text, func(match string) string {
		name := strings.Trim(match, "@{}")
		value, ok := e.lookup(name)
		if !ok && match[1] != '{' && strings.IndexByte("\"`", text[0]) != strings.Index(text, match)-1 {
			return match
		} else if !ok {
			e.complain(problem.VariableUnset.New(name))
			return "${" + name + "}"
		}
		replacement := textOf(value)
		if len(value) == 1 {
			replacement = value[0].value()
		}
		size += len(replacement)
		e.state.Budget.Allocate(len(replacement))
		e.state.Budget.Limits.Value.Enforce(size)
		return replacement
	})
}

// clauses has the keywords of the macros that keep a clause only under a condition.
var clauses = map[string]string{
	"WITH": "WITH", "JOIN": "JOIN", "WHERE": "WHERE", "GROUP_BY": "GROUP BY", "HAVING": "HAVING", "ORDER_BY": "ORDER BY", "LIMIT": "LIMIT",
}

var joinWords = []string{"LEFT", "RIGHT", "FULL", "INNER", "OUTER", "CROSS", "NATURAL", "SEMI", "ANTI"}

// clause applies a macro such as @WHERE(condition), which is followed by rest. It returns how many tokens of that are left out.
func (e *expander) clause(out []token, macro token, condition, rest []token) (_ []token, skipped int) {
	keyword := clauses[strings.ToUpper(macro.text[1:])]
	holds := e.holds(e.expand(condition))
	switch {
	case holds && keyword == "WITH" && last(out).is(","):
		return out, 0
	case holds:
		macro.text = keyword
		return append(out, macro), 0
	case keyword == "WITH":
		skipped = findText(rest, ",", "SELECT", "@WITH")
		if at(rest, skipped).is(",") {
			return out, skipped + 1
		} else if last(out).is(",") {
			out = out[:len(out)-1]
		}
		return out, skipped
	}
	for keyword == "JOIN" && last(out).is(joinWords...) {
		out = out[:len(out)-1]
	}
	skipped = find(rest, func(t token) bool {
		_, isClause := clauses[strings.ToUpper(strings.TrimPrefix(t.text, "@"))]
		return isClause || t.is("GROUP", "ORDER", "QUALIFY", "WINDOW", "UNION", "INTERSECT", "EXCEPT")
	})
	for at(rest, skipped-1).is(joinWords...) {
		skipped--
	}
	return out, skipped
}

// A lambda is x -> body or (x, y) -> body.
type lambda struct {
	parameters []string
	body       []token
}

func parseLambda(tokens []token) (l lambda, ok bool) {
	arrow := findText(tokens, "->")
	if _, isList := inside(tokens[:arrow]); arrow == len(tokens) || arrow != 1 && !isList {
		return l, false
	}
	for _, parameter := range items(tokens[:arrow]) {
		l.parameters = append(l.parameters, strings.ToLower(nameOf(parameter)))
	}
	l.body = tokens[arrow+1:]
	return l, true
}

// apply returns the body of a lambda for some arguments. A single one in parentheses has the values of all parameters.
func (e *expander) apply(l lambda, arguments ...[]token) []token {
	if len(arguments) == 1 && len(l.parameters) > 1 {
		arguments = items(arguments[0])
	}
	outer := e.parameters
	defer func() { e.parameters = outer }()
	e.state.Budget.Step(len(outer))
	e.parameters = make(map[string][]token, len(outer)+len(arguments))
	maps.Copy(e.parameters, outer)
	for i, name := range l.parameters[:min(len(l.parameters), len(arguments))] {
		e.parameters[name] = slices.Clip(arguments[i])
	}
	return e.expand(l.body)
}
