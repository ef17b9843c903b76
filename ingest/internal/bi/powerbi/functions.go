package powerbi

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/bi"
	"headwater/internal/problem"
)

// A function is one that a model defines. DAX expands it like a macro.
type function struct {
	// parameters are in lower case. defaults has an expression for each, which may be empty.
	parameters, defaults []string
	body                 string
}

var parameterDeclaration = regexp.MustCompile(`(?s)^\s*([\pL_][\pL\d_]*)[^=]*(?:=(.*))?$`)

// parseFunction returns the function for a text like (a: NUMERIC, b = 1) => a + b, or nil.
func parseFunction(text string) *function {
	text, opens := strings.CutPrefix(strings.TrimSpace(withoutComments(text)), "(")
	declarations, rest := splitArguments(text)
	body, hasArrow := strings.CutPrefix(strings.TrimSpace(rest), "=>")
	if !opens || !hasArrow || body == "" {
		return nil
	}
	f := &function{body: body}
	for _, d := range declarations {
		if m := parameterDeclaration.FindStringSubmatch(d); m != nil {
			f.parameters, f.defaults = append(f.parameters, strings.ToLower(m[1])), append(f.defaults, m[2])
		}
	}
	return f
}

func withoutComments(formula string) string {
	return daxToken.ReplaceAllStringFunc(formula, func(token string) string {
		if token[0] == '/' || token[0] == '-' {
			return " "
		}
		return token
	})
}

// splitArguments returns those at the start of a text that follows an opening parenthesis, and what follows the closing
// one.
func splitArguments(text string) (arguments []string, rest string) {
	for start, end, depth := 0, 0, 0; ; {
		at := daxToken.FindStringIndex(text[end:])
		if at == nil {
			return append(arguments, text[start:]), ""
		}
		end += at[1]
		switch last := text[end-1]; {
		case last == '(' || last == '{':
			depth++
		case depth > 0 && (last == ')' || last == '}'):
			depth--
		case depth == 0 && (last == ',' || last == ')'):
			arguments, start = append(arguments, strings.TrimSpace(text[start:end-1])), end
			if last == ')' {
				return arguments, text[end:]
			}
		}
	}
}

// maxExpansion is how many bytes the calls in one formula may expand to. It also ends recursion, which DAX forbids.
const maxExpansion = 256 << 10

// inline returns the body with some arguments in place of the parameters. It is cut off beyond maxExpansion.
func (f *function) inline(arguments []string) string {
	values, isUsed, size := slices.Clone(f.defaults), map[int]bool{}, 0
	for i, a := range arguments[:min(len(arguments), len(values))] {
		if strings.Contains(strings.ToLower(a), "var ") { // its variables end with it
			values[i] = "(" + a + ")"
		} else if a != "" {
			values[i] = a
		}
	}
	body := daxToken.ReplaceAllStringFunc(f.body, func(token string) string {
		name, _, _ := strings.Cut(token, "[")
		i := slices.Index(f.parameters, strings.ToLower(name))
		if i < 0 || size > maxExpansion {
			return token
		}
		isUsed[i], size = true, size+len(values[i])
		return values[i] + token[len(name):]
	})

	// An argument that is ignored must still exist, as a filter must.
	for i, value := range values {
		if !isUsed[i] {
			body = "CALCULATE(" + body + ", " + value + ")"
		}
	}
	return "(" + body + ")"
}

// expand returns a formula without calls of the model's functions, and a problem for each function that is not known.
func (m *model) expand(formula string) (expanded string, problems bi.Value) {
	var done strings.Builder
	for rest, size := withoutComments(formula), 0; ; {
		at := daxToken.FindStringSubmatchIndex(rest)
		if at == nil {
			return done.String() + rest, problems
		}
		name := rest[max(0, at[2]):max(0, at[3])]
		switch f := m.functions[strings.ToLower(name)]; {
		case name == "":
		case f != nil && size > maxExpansion:
			problems.Doubt(problem.DAXCallsOverLimit.New())
		case f != nil:
			const perCall = 100 // each copies the rest of the formula
			arguments, after := splitArguments(rest[at[1]:])
			body := f.inline(arguments)
			done.WriteString(rest[:at[0]])
			rest, size = body+after, size+len(body)+perCall
			if len(body) > maxExpansion {
				problems.Doubt(problem.DAXCallsOverLimit.New())
			}
			continue
		case strings.EqualFold(name, "EXTERNALMEASURE"):
			problems.Doubt(problem.ExternalMeasure.New())
		case implicitUses[strings.ToUpper(name)] != "":
			problems.Doubt(implicitUses[strings.ToUpper(name)].New(strings.ToUpper(name)))
		case !isBuiltIn(name):
			problems.Doubt(problem.DAXFunctionUnknown.New(name))
		}
		done.WriteString(rest[:at[1]])
		rest = rest[at[1]:]
	}
}
