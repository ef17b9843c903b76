package frame

import (
	"regexp"
	"slices"
	"strings"

	"headwater/internal/problem"
)

// A Column is an expression over the rows of a frame. It is immutable.
type Column struct {
	// parts are strings of SQL and columns. They are nil for a reference.
	parts []any
	ref   *reference
	// scalar is set instead for a subquery. subqueries has the frames of all in the expression.
	scalar     *reference
	subqueries []*Frame
	// names are its aliases, or the name that Spark gives it.
	names []string
	// isOperand is set if it needs no parentheses.
	isOperand bool
	size      int
	doubts    []Doubt
}

// A reference names a column, or with a star all.
type reference struct {
	// of is the frame that it was taken from, or nil. Then path may begin with an alias.
	of   *Frame
	path []string
	// isWord is set for a word in SQL, which may also be a type or a unit.
	isWord bool
	// isScalar is set if of is no input of the operation, and is read by a subquery.
	isScalar bool
}

// A Doubt says what was not followed in the computation of a frame.
type Doubt struct {
	Line   int
	Reason problem.Value
	// IsConfined is set if it concerns only the table that the rows go to. Rows, unless nil, is a pointer to those that it may also have.
	IsConfined bool
	Rows       any
	// InFilter is set if these only choose among the rows.
	InFilter bool
	// ColumnsOnly is set if it hides no table.
	ColumnsOnly bool
	// OfOrigin is set if values come from an unknown place. That matters only where a column has no other source.
	OfOrigin bool
}

var namePart = regexp.MustCompile("`(?:[^`]|``)*`|[^.`]+")

// Ref returns the column with a name as Spark writes it: with dots before fields, and backticks around what has dots. of may be nil.
func Ref(of *Frame, name string) *Column {
	path := namePart.FindAllString(name, -1)
	for i, part := range path {
		if part[0] == '`' {
			path[i] = strings.ReplaceAll(part[1:len(part)-1], "``", "`")
		}
	}
	if path == nil {
		path = []string{name}
	}
	return &Column{ref: &reference{of: of, path: path}, isOperand: true, size: len(name)}
}

// Named returns the column with a name, whatever characters that has.
func Named(name string) *Column {
	return &Column{ref: &reference{path: []string{name}}, isOperand: true, size: len(name)}
}

// Scalar returns a value that is computed from a column of another frame.
func Scalar(of *Frame, name string) *Column {
	const size = 50 // bytes of SQL, about
	r := &reference{of: of, path: []string{name}, isScalar: true}
	return &Column{scalar: r, subqueries: []*Frame{of}, isOperand: true, size: size}
}

// Expression returns a column that concatenates SQL strings and other columns.
func Expression(parts ...any) *Column {
	c := &Column{parts: parts}
	for _, part := range parts {
		switch x := part.(type) {
		case string:
			c.size += len(x)
		case *Column:
			c.size, c.doubts = c.size+x.size+1, addDoubts(c.doubts, x.doubts...)
			c.subqueries = append(c.subqueries, x.subqueries...)
		}
	}
	return c
}

// Operand is Expression for one that needs no parentheses.
func Operand(parts ...any) *Column {
	c := Expression(parts...)
	c.isOperand = true
	return c
}

// Call returns the call of a function.
func Call(function string, args ...*Column) *Column {
	return Operand(function+"(", List(args), ")")
}

// List returns columns with commas between them.
func List(columns []*Column) *Column {
	var parts []any
	for i, c := range columns {
		if i > 0 {
			parts = append(parts, ", ")
		}
		parts = append(parts, c)
	}
	return Expression(parts...)
}

// Infix returns x op y.
func Infix(x *Column, op string, y *Column) *Column {
	return Expression(x.Enclosed(), " "+op+" ", y.Enclosed())
}

// Enclosed returns the column as an operand.
func (c *Column) Enclosed() *Column {
	if c.isOperand {
		return c
	}
	return Operand("(", c, ")")
}

// Unknown returns a column whose computation was not followed.
func Unknown(d Doubt) *Column {
	c := Operand("NULL")
	c.doubts = []Doubt{d}
	return c
}

// Doubted returns the same column with one more doubt.
func (c *Column) Doubted(d Doubt) *Column {
	same := *c
	same.doubts = addDoubts(c.doubts, d)
	return &same
}

// maxDoubts is how many a frame keeps that are confined, and how many others.
const maxDoubts = 5

func addDoubts(list []Doubt, more ...Doubt) []Doubt {
	for _, d := range more {
		count := 0
		for _, other := range list {
			if other.IsConfined == d.IsConfined {
				count++
			}
		}
		if count < maxDoubts && !slices.Contains(list, d) {
			list = append(slices.Clip(list), d)
		}
	}
	return list
}

var (
	// sqlToken matches the strings, comments, numbers and names in SQL. A name has its qualifiers, and the parenthesis of a call.
	sqlToken = regexp.MustCompile(`'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|--.*|\$\{[^}]*\}|\d\w*|` +
		"(?:[\\pL_][\\pL\\w]*|`[^`]+`)(?:\\.(?:[\\pL_][\\pL\\w]*|`[^`]+`|\\*))*(?:\\s*\\()?")
	// finalAlias matches an expression with a name after it. Without AS, that follows an operand.
	finalAlias = regexp.MustCompile("(?is)^(.*\\S)\\s+as\\s+([\\pL_][\\pL\\w]*|`[^`]+`|\\([\\w\\s,`]+\\))$|^(.*[\\w)`'\\]])\\s+([\\pL_][\\pL\\w]*|`[^`]+`)$")
	// openEnd matches the end of an expression that another word continues.
	openEnd   = regexp.MustCompile(`(?i)\b(and|or|not|then|else|when|like|rlike|is|in|between|distinct|div|interval\s.*)$`)
	plainName = regexp.MustCompile(`^[\pL_][\pL\w]*$`)
	onlyName  = regexp.MustCompile("^(?:(?:[\\pL_][\\pL\\w]*|`[^`]+`)\\.)*(?:[\\pL_][\\pL\\w]*|`[^`]+`|\\*)$")
)

// keywords are the words that are no column in an expression, and need quotes to be one.
var keywords = strings.Fields("all and any as asc between both by case cast cross current_date current_timestamp current_user default desc " +
	"distinct else end except exists false fetch filter for from full group having ilike in inner intersect interval into is join lateral " +
	"leading left like limit not null offset on or order outer over partition qualify right rlike select set some table then to trailing true " +
	"union unique user using values when where window with")

func isKeyword(word string) bool { return slices.Contains(keywords, strings.ToLower(word)) }

// Parse returns the column for an expression in SQL, which may have an alias.
func Parse(text string) *Column {
	text = strings.TrimSpace(text)
	if m := finalAlias.FindStringSubmatch(text); m != nil && !isKeyword(m[4]) && !openEnd.MatchString(m[3]) {
		names := strings.Split(strings.Trim(m[2]+m[4], "()"), ",")
		for i := range names {
			names[i] = strings.Trim(names[i], "` \t\n")
		}
		return parseExpression(m[1] + m[3]).As(names...)
	}
	return parseExpression(text)
}

func parseExpression(text string) *Column {
	if onlyName.MatchString(text) && !isKeyword(text) {
		return Ref(nil, text)
	}
	var parts []any
	done := 0
	for _, at := range sqlToken.FindAllStringIndex(text, -1) {
		token := text[at[0]:at[1]]
		if strings.HasPrefix(token, "--") {
			parts, done = append(parts, text[done:at[0]]), at[1]
		} else if onlyName.MatchString(token) && !isKeyword(token) {
			word := Ref(nil, token)
			word.ref.isWord = true
			parts, done = append(parts, text[done:at[0]], word), at[1]
		}
	}
	return Expression(append(parts, text[done:])...)
}

// As returns the column with an alias. A generator has one for each of its results.
func (c *Column) As(names ...string) *Column {
	named := *c
	named.names = names
	return &named
}

// Field returns a field of a struct.
func (c *Column) Field(name string) *Column {
	if c.ref == nil {
		return Operand(c.Enclosed(), "."+Quote(name)).As(name)
	}
	return &Column{ref: &reference{of: c.ref.of, path: append(slices.Clip(c.ref.path), name)}, isOperand: true, size: c.size + len(name)}
}

// Size returns about the length of its SQL.
func (c *Column) Size() int { return c.size }

// IsReference reports whether the column only names another.
func (c *Column) IsReference() bool { return c.ref != nil }

// HasAlias reports whether it has been given a name.
func (c *Column) HasAlias() bool { return c.names != nil }

// IsStar reports whether it expands to several columns.
func (c *Column) IsStar() bool { return c.ref != nil && c.ref.path[len(c.ref.path)-1] == "*" }

// generatorCall matches the start of a call whose columns depend on the number or the types of its arguments.
var generatorCall = regexp.MustCompile(`(?i)^((inline|explode|posexplode)(_outer)?|json_tuple|stack)\s*\(`)

// isUnnamedGenerator reports whether only the analysis of the query can name its columns.
func (c *Column) isUnnamedGenerator() bool {
	if c.names != nil || len(c.parts) == 0 {
		return false
	}
	start, _ := c.parts[0].(string)
	return generatorCall.MatchString(start)
}

// Names returns the names that the column has in a frame.
func (c *Column) Names() []string {
	switch {
	case c.names != nil:
		return c.names
	case c.ref != nil:
		return c.ref.path[len(c.ref.path)-1:]
	}
	const longest = 200
	text := c.sql(func(r *reference) string { return r.path[len(r.path)-1] })
	if !c.isOperand {
		text = "(" + text + ")"
	}
	return []string{strings.ToValidUTF8(text[:min(len(text), longest)], "")}
}

// each calls f for the references in the column.
func (c *Column) each(f func(*reference)) {
	if c.ref != nil {
		f(c.ref)
	}
	for _, part := range c.parts {
		if inner, ok := part.(*Column); ok {
			inner.each(f)
		}
	}
}

// References returns the columns that it names.
func (c *Column) References() (list []*Column) {
	c.each(func(r *reference) {
		if !slices.ContainsFunc(list, func(o *Column) bool { return slices.Equal(o.ref.path, r.path) }) {
			list = append(list, &Column{ref: r, isOperand: true})
		}
	})
	return list
}

// String returns its SQL, in which each reference is written as it was given.
func (c *Column) String() string {
	return c.sql(func(r *reference) string { return quoteAll(r.path, ".") })
}

// sql returns the text of the expression, given that of each reference.
func (c *Column) sql(spell func(*reference) string) string {
	var b strings.Builder
	var write func(c *Column)
	write = func(c *Column) {
		if c.ref != nil {
			b.WriteString(spell(c.ref))
		} else if c.scalar != nil {
			b.WriteString(spell(c.scalar))
		}
		for _, part := range c.parts {
			if inner, ok := part.(*Column); ok {
				write(inner)
			} else {
				b.WriteString(part.(string))
			}
		}
	}
	write(c)
	return b.String()
}

// Quote returns a name as SQL needs it.
func Quote(name string) string {
	if name == "*" || plainName.MatchString(name) && !isKeyword(name) {
		return name
	}
	return "`" + strings.ReplaceAll(name, "`", "``") + "`"
}

func quoteAll(names []string, separator string) string {
	quoted := make([]string, len(names))
	for i, name := range names {
		quoted[i] = Quote(name)
	}
	return strings.Join(quoted, separator)
}

var escapes = strings.NewReplacer(`\`, `\\`, `'`, `\'`, "\n", `\n`)

// String returns a literal of SQL.
func String(text string) string { return "'" + escapes.Replace(text) + "'" }

func (c *Column) hasReferences() (found bool) {
	c.each(func(*reference) { found = true })
	return found
}
