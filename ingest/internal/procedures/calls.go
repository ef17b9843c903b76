package procedures

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A Call runs a procedure or a function.
type Call struct {
	Reference
	// IsStatement is set for EXEC and CALL.
	IsStatement bool
	// Inserts is the EXEC of an INSERT that takes the rows of the procedure. It is empty for other calls.
	Inserts syntax.Span
	// constants has the arguments that are literals, by their position, and named those with a name in lower case.
	constants map[int]string
	named     map[string]string
}

// argument returns the constant for a parameter, or false if there is none.
func (c *Call) argument(position int, name string) (string, bool) {
	if text, ok := c.named[name]; ok {
		return text, true
	}
	text, ok := c.constants[position]
	return text, ok
}

// Constants returns the arguments that are literals, sorted.
func (c *Call) Constants() []string {
	all := slices.AppendSeq(slices.Collect(maps.Values(c.constants)), maps.Values(c.named))
	slices.Sort(all)
	return all
}

// addArgument adds an argument. Its name may be empty.
func (c *Call) addArgument(position int, name string, e syntax.Expr) {
	literal, ok := e.(*syntax.Literal)
	if !ok || literal.Kind != "STRING" && literal.Kind != "NUMBER" {
		return
	}
	if c.named == nil {
		c.constants, c.named = map[int]string{}, map[string]string{}
	}
	if name != "" {
		c.named[strings.ToLower(name)] = literal.Value
	} else {
		c.constants[position] = literal.Value
	}
}

func (c *Call) addArguments(x *syntax.Call) {
	for i, arg := range x.Args {
		name := ""
		if i < len(x.Names) {
			name = x.Names[i]
		}
		c.addArgument(i, name, arg)
	}
}

// addCall adds the call of a function, or of a procedure in PL/SQL.
func (r *reader) addCall(x *syntax.Call) {
	c := Call{Reference: r.reference(x.Name)}
	c.addArguments(x)
	r.Calls = append(r.Calls, c)
}

// qualified matches a name with its quotes and dots.
const qualified = `((?:\[[^\]]+\]|"[^"]+"|` + "`[^`]+`" + `|[\pL\d_$#{}@]+|\.)+)`

// callStatement matches a statement that runs a procedure, up to the arguments.
var callStatement = regexp.MustCompile(`(?i)^(?:exec|execute|call)\b\s*(?:@\w+\s*=\s*)?` + qualified)

// addCallStatement adds EXEC or CALL, which the parser skips. It returns false if the text is something else.
func (r *reader) addCallStatement(at syntax.Span) bool {
	text := at.In(r.text)
	m := callStatement.FindStringSubmatch(text)
	if m == nil {
		return false
	}
	c := Call{Reference: r.referenceTo(m[1], at), IsStatement: true}

	// The arguments are parsed as a select list.
	list := strings.TrimSpace(text[len(m[0]):])
	if !r.dialect.TSQLSyntax {
		list = "f" + list
	}
	for i, item := range selectList(list, r.dialect) {
		switch x := item.Expr.(type) {
		case *syntax.Call:
			c.addArguments(x)
		case *syntax.Op:
			if x.Op == "=" && len(x.Args) == 2 {
				c.addArgument(i, variableOf(x.Args[0]), x.Args[1])
			}
		default:
			c.addArgument(i, "", x)
		}
	}
	r.Calls = append(r.Calls, c)
	return true
}

func selectList(list string, d *syntax.Dialect) []syntax.SelectItem {
	for _, s := range syntax.Parse("SELECT "+list, d).Statements {
		if q, ok := s.Body.(*syntax.QueryStatement); ok && q.Query != nil {
			if x, ok := q.Query.Body.(*syntax.Select); ok {
				return x.Items
			}
		}
	}
	return nil
}
