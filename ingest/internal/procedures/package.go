package procedures

import (
	"regexp"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A Package is the specification or the body of a package of Oracle.
type Package struct {
	Reference
	IsBody bool
	// Declarations is the part after AS.
	Declarations syntax.Span
	// Cursors are the names of those with a query in a specification, in lower case.
	Cursors []string
	// Constants are the names of those in a specification, in lower case.
	Constants []string
}

// packageHead matches what is between the name of a package and its declarations.
var packageHead = regexp.MustCompile(`(?i)\A(?:\s|--.*|/\*(?s:.*?)\*/|authid\s+\w+)*(?:as|is)\b`)

func (r *reader) addPackage(b *syntax.Block) {
	if head := packageHead.FindString(r.text[min(b.Name.End, b.End):b.End]); head != "" {
		declarations := syntax.Span{Start: b.Name.End + int32(len(head)), End: b.End}
		p := Package{Reference: r.reference(b.Name), IsBody: b.Kind != "PACKAGE", Declarations: declarations}
		for _, s := range b.Statements {
			if q, ok := s.Body.(*syntax.QueryStatement); ok && !p.IsBody && len(q.Variables) > 0 {
				p.Cursors = append(p.Cursors, strings.ToLower(q.Variables[0].Parts[0].Text))
			}
		}
		if !p.IsBody {
			p.Constants = constantsOf(b, r.text)
		}
		r.Packages = append(r.Packages, p)
	}
}

// afterConstant matches what follows the name of a constant in its declaration.
var afterConstant = regexp.MustCompile(`(?i)\A(?:\s|--.*|/\*(?s:.*?)\*/)*constant\b`)

// constantsOf returns the names of the constants in the specification of a package, in lower case.
func constantsOf(b *syntax.Block, text string) (names []string) {
	for _, p := range b.Params {
		if afterConstant.MatchString(text[p.End:]) {
			names = append(names, strings.ToLower(p.Text))
		}
	}
	return names
}

// memberOf returns package.name for an expression that may be the constant of a package, or an empty string.
func memberOf(e syntax.Node) string {
	x, ok := e.(*syntax.Ref)
	if !ok || len(x.Parts) < 2 {
		return ""
	}
	return strings.ToLower(x.Parts[len(x.Parts)-2].Text + "." + x.Parts[len(x.Parts)-1].Text)
}

// runSpecification gives the constants of a package their values, under names such as package.constant.
func (f *folder) runSpecification(b *syntax.Block, worlds []world) {
	if len(b.Name.Parts) == 0 {
		return
	}
	prefix := strings.ToLower(b.Name.Parts[len(b.Name.Parts)-1].Text) + "."
	inner := []world{{}}
	f.declare(b, b.Params, inner)
	if inner = f.run(b.Statements, inner); len(inner) != 1 {
		return
	}
	for _, name := range constantsOf(b, f.text) {
		if v, ok := inner[0][name]; ok {
			for _, w := range worlds {
				f.budget.Step(1)
				w[prefix+name] = v
			}
		}
	}
}

// addMember adds a name to Members, if it has several parts. Only the ends of those without parentheses are recorded.
func (r *reader) addMember(n syntax.Name, hasParentheses bool) {
	if r.Members == nil || len(n.Parts) < 2 {
		return
	}
	ref := r.reference(n)
	key := strings.Join(ref.Parts, ".")
	if r.Members[key] == nil {
		r.Members[key] = &Word{Reference: ref}
	}
	if !hasParentheses {
		r.Members[key].Ends = append(r.Members[key].Ends, n.End)
	}
}

// declarationPart matches a string, a comment, a semicolon, or the text between these.
var declarationPart = regexp.MustCompile(`'[^']*'|--.*|/\*(?s:.*?)\*/|[^'/;-]+|.`)

// Variables returns the declarations of the variables, constants and cursors among those of a specification, on one line. The body
// uses their names like those of columns. keepCursor, unless nil, chooses the cursors by their names.
func Variables(declarations string, keepCursor func(name string) bool) string {
	var all, one strings.Builder
	for _, part := range declarationPart.FindAllString(declarations, -1) {
		switch {
		case strings.HasPrefix(part, "--") || strings.HasPrefix(part, "/*"):
			one.WriteByte(' ')
		case part != ";":
			one.WriteString(part)
		default:
			words := strings.Fields(one.String())
			one.Reset()
			if len(words) < 2 || notVariable.MatchString(words[0]) {
				continue
			}
			name, _, _ := strings.Cut(words[1], "(")
			if keepCursor == nil || !strings.EqualFold(words[0], "cursor") || keepCursor(strings.Trim(name, `"`)) {
				all.WriteString(" " + strings.Join(words, " ") + ";")
			}
		}
	}
	return all.String()
}

// notVariable matches the first word of another part of a specification.
var notVariable = regexp.MustCompile(`(?i)^(procedure|function|type|subtype|pragma|end|\$.*)$`)
