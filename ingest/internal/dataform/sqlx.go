package dataform

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"headwater/internal/budget"
)

// lineMark encloses the number of a line of the file in the SQL of a .sqlx file. The marks pass through the evaluation, which may
// add lines, and unmark removes them.
const lineMark = "\x01"

// A sqlxReader splits a .sqlx file into JavaScript and SQL.
type sqlxReader struct {
	text string
	at   int
	// line is that of the offset counted.
	line, counted int

	config, script string
	// blocks has the statements of pre_operations and the like, each as an expression.
	blocks map[string][]string
}

var (
	blockStart = regexp.MustCompile(`^(config|js|pre_operations|post_operations|incremental_where|input)(?: "[\w-]+"(?:,\s*"[\w-]+")*)? ?\{`)
	separator  = regexp.MustCompile(`^---[ \t]*(\n|$)`)
	// literalRef matches a call of ref whose arguments are strings.
	literalRef = regexp.MustCompile(`\bref\(\s*((?:(?:"[\w-]+"|'[\w-]+')\s*,?\s*){1,3})\)`)
)

// translate returns the module of JavaScript that defines the action of a .sqlx file.
func translate(text string) (module string, err error) {
	defer budget.Catch(&err)
	r := &sqlxReader{text: strings.ReplaceAll(text, lineMark, " "), line: 1, config: "{}", blocks: map[string][]string{}}
	r.blocks["query"] = r.statements(false)

	// The script runs before each part, with the functions of the context as variables. It may declare the same names again.
	var b strings.Builder
	fmt.Fprintf(&b, "module.sqlx(() => (%s), {\n", r.config)
	for _, name := range []string{"query", "incremental_where", "pre_operations", "post_operations"} {
		if statements, ok := r.blocks[name]; ok {
			fmt.Fprintf(&b, "%s: ctx => { const {self, ref, resolve, name, when, incremental, schema, database} = ctx; {%s\n;return [%s]}},\n",
				name, r.script, strings.Join(statements, ", "))
		}
	}

	// If the evaluation fails, these still tell what the action depends on.
	b.WriteString("}, [")
	for _, m := range literalRef.FindAllStringSubmatch(text, -1) {
		b.WriteString("[" + strings.Join(strings.Fields(strings.ReplaceAll(m[1], ",", " ")), ",") + "],")
	}
	return b.String() + "])", nil
}

// statements reads SQL up to the end of the file, or of the block that it is in, and returns an expression for each statement.
func (r *sqlxReader) statements(inBlock bool) (list []string) {
	var parts []string
	var literal strings.Builder
	flush := func() {
		quoted, _ := json.Marshal(literal.String())
		parts = append(parts, string(quoted))
		literal.Reset()
	}
	end := func() {
		flush()
		list, parts = append(list, "["+strings.Join(parts, ", ")+`].join("")`), nil
	}
	mark := func() {
		r.line, r.counted = r.line+strings.Count(r.text[r.counted:r.at], "\n"), r.at
		literal.WriteString(lineMark + strconv.Itoa(r.line) + lineMark)
	}
	copyText := func(n int) {
		for line := range strings.Lines(r.text[r.at:min(r.at+n, len(r.text))]) {
			literal.WriteString(line)
			r.at += len(line)
			if strings.HasSuffix(line, "\n") {
				mark()
			}
		}
	}

	// quote ends the string of SQL that is being read. Within it, only placeholders count.
	var quote string
	for mark(); r.at < len(r.text); {
		switch rest := r.text[r.at:]; {
		case strings.HasPrefix(rest, "${"):
			flush()
			r.at++
			parts = append(parts, "`$"+r.code()+"`")
		case quote != "" && rest[0] == '\\' && !strings.HasPrefix(rest[1:], "${"):
			copyText(2)
		case quote != "" && strings.HasPrefix(rest, quote):
			copyText(len(quote))
			quote = ""
		case quote != "":
			copyText(1)
		case rest[0] == '\'' || rest[0] == '"':
			quote = rest[:1]
			if triple := strings.Repeat(quote, 3); strings.HasPrefix(rest, triple) {
				quote = triple
			}
			copyText(len(quote))
		case rest[0] == '-' && separator.MatchString(rest):
			r.at += len("---")
			end()
			mark()
		case strings.HasPrefix(rest, "--"):
			copyText(lengthThrough(rest, "\n"))
		case strings.HasPrefix(rest, "/*"):
			copyText(2 + lengthThrough(rest[2:], "*/"))
		case inBlock && rest[0] == '}':
			r.at++
			end()
			return list
		case !inBlock && r.block():
			mark()
		default:
			copyText(1)
		}
	}
	end()
	return list
}

// block reads a block such as config { … }, if one begins here.
func (r *sqlxReader) block() bool {
	if !strings.Contains("cjpi", r.text[r.at:r.at+1]) {
		return false
	}
	m := blockStart.FindStringSubmatch(r.text[r.at:])
	if m == nil {
		return false
	}
	r.at += len(m[0]) - 1
	switch m[1] {
	case "config":
		r.config = r.code()
	case "js":
		r.script += strings.TrimSuffix(r.code()[1:], "}") + "\n"
	default:
		r.at++
		r.blocks[m[1]] = r.statements(true)
	}
	return true
}

// code returns the JavaScript from the brace at the current offset through the one that closes it.
func (r *sqlxReader) code() string {
	start := r.at

	// open has a brace for each block and a backtick for each template that has begun.
	var open []byte
	for r.at < len(r.text) {
		rest, n := r.text[r.at:], 1
		switch inTemplate := len(open) > 0 && open[len(open)-1] == '`'; {
		case rest[0] == '\\':
			n = 2
		case inTemplate && strings.HasPrefix(rest, "${"):
			open, n = append(open, '{'), 2
		case inTemplate && rest[0] == '`', !inTemplate && rest[0] == '}':
			open = open[:len(open)-1]
		case inTemplate:
		case rest[0] == '{' || rest[0] == '`':
			open = append(open, rest[0])
		case strings.HasPrefix(rest, "//"):
			n = lengthThrough(rest, "\n")
		case strings.HasPrefix(rest, "/*"):
			n = 2 + lengthThrough(rest[2:], "*/")
		case rest[0] == '\'' || rest[0] == '"':
			n = max(1, len(stringLiteral.FindString(rest))) // a lone quote is in a regular expression
		}
		r.at = min(r.at+n, len(r.text))
		budget.TemplateNesting.Enforce(len(open))
		if len(open) == 0 {
			break
		}
	}
	return r.text[start:r.at]
}

var stringLiteral = regexp.MustCompile(`^(?:'(?:\\.|[^\n'\\])*'|"(?:\\.|[^\n"\\])*")`)

// lengthThrough returns the length of a text up to and with the first end, or its whole length.
func lengthThrough(text, end string) int {
	if i := strings.Index(text, end); i >= 0 {
		return i + len(end)
	}
	return len(text)
}

// unmark returns SQL without the marks of lines, and the line of the file for each of its lines. lines is nil if it has no marks.
func unmark(marked string) (sql string, lines []int) {
	if !strings.Contains(marked, lineMark) {
		return marked, nil
	}
	var b strings.Builder
	current := 1
	for line := range strings.SplitSeq(marked, "\n") {
		for i, part := range strings.Split(line, lineMark) {
			if n, err := strconv.Atoi(part); i%2 == 1 && err == nil {
				current = n
			} else {
				b.WriteString(part)
			}
		}
		b.WriteByte('\n')
		lines = append(lines, current)
	}
	return strings.TrimSuffix(b.String(), "\n"), lines
}
