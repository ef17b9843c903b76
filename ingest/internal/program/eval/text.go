package eval

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"headwater/ingest/internal/program/syntax"
)

// A placeholder is the name of an Unknown between these bytes, which no text has. That of a setting begins with settingMark.
const (
	openMark, closeMark = "\x00", "\x01"
	settingMark         = "\x02"
)

var (
	placeholder = regexp.MustCompile("\x00(\x02?)([^\x00\x01]*)\x01")
	notInName   = regexp.MustCompile(`\W+`)
)

// IsVague reports whether a value is not known, or is a string or a list with parts that are not.
func IsVague(v Value) bool {
	switch x := v.(type) {
	case string:
		return strings.Contains(x, openMark)
	case *List:
		return x.vague
	}
	return IsUnknown(v)
}

// Spell returns a text with ${name} for each part that is not known.
func Spell(text string) string {
	if !strings.ContainsAny(text, openMark+closeMark) {
		return text
	}
	text = placeholder.ReplaceAllStringFunc(text, func(p string) string {
		return "${" + cmp.Or(strings.Trim(notInName.ReplaceAllString(p, "_"), "_"), "value") + "}"
	})
	return strings.NewReplacer(openMark, "", closeMark, "", settingMark, "").Replace(text)
}

// SettingsIn returns the names of the settings that a text lacks.
func SettingsIn(text string) (names []string) {
	for _, match := range placeholder.FindAllStringSubmatch(text, -1) {
		if match[1] != "" {
			names = append(names, match[2])
		}
	}
	return names
}

// WithVariables returns a text with the values that the user has given in place of their placeholders. A value that
// the program takes from rows keeps its placeholder until then, so that the rows remain a source of what is written.
func (m *Machine) WithVariables(text string) string {
	if !IsVague(text) {
		return text
	}
	return placeholder.ReplaceAllStringFunc(text, func(p string) string {
		if given, ok := m.host.Variable(strings.Trim(p, openMark+closeMark+settingMark)); ok {
			return given
		}
		return p
	})
}

// An Origin says where a text is from.
type Origin struct {
	File string
	// Line is that of its first character that is no blank, and Last the last one that it may have.
	Line, Last int
	// IsRead is set if the program has read it from the file, and has not got it from a literal.
	IsRead bool
	rows   []Rows
}

// Origin returns that of most of a text. It is empty for a short one.
func (m *Machine) Origin(text string) Origin { return m.origins[text] }

// shortestStatement is the length of the shortest text whose origin is kept.
const shortestStatement = 12

// leadingLines counts the line breaks before the first character that is no blank.
func leadingLines(text string) int {
	return strings.Count(text[:len(text)-len(strings.TrimLeft(text, " \t\r\n"))], "\n")
}

// literal returns a text that some lines of the current file have.
func (m *Machine) literal(text string, first, last int) string {
	if len(text) >= shortestStatement {
		m.charge(len(text))
		m.origins[text] = Origin{File: m.File(), Line: min(first+leadingLines(text), last), Last: last}
	}
	return text
}

// FromFile returns the text of a file, and records that as its origin.
func (m *Machine) FromFile(path, text string) string {
	m.Budget.Allocate(len(text))
	m.origins[text] = Origin{File: path, Line: 1 + leadingLines(text), Last: 1 + strings.Count(text, "\n"), IsRead: true}
	return text
}

// charge charges looking at some bytes.
func (m *Machine) charge(bytes int) {
	const bytesPerStep = 64
	m.step(bytes / bytesPerStep)
}

// Rewritten returns a text that has been made from some others. Its origin is that of the first which is from a file, or else that
// of the first with one. It has the rows of all.
func (m *Machine) Rewritten(text string, from ...string) string {
	m.Budget.Allocate(len(text))
	m.charge(len(text))
	var origin Origin
	var vague []Value
	for _, part := range from {
		m.charge(len(part))
		o := m.origins[part]
		if o.File != "" && (origin.File == "" || o.IsRead && !origin.IsRead) {
			origin = o
		} else if o.File == origin.File && o.Line >= origin.Line && o.Line <= origin.Last+1 {
			origin.Last = max(origin.Last, o.Last)
		}
		if o.rows != nil {
			vague = append(vague, part)
		}
	}
	origin.rows = m.RowsOf(vague...)
	if origin.File != "" && len(text) >= shortestStatement || origin.rows != nil && IsVague(text) {
		m.origins[text] = origin
	}
	return text
}

// Concat joins texts.
func (m *Machine) Concat(parts ...string) string {
	size := 0
	for _, p := range parts {
		size += len(p)
	}
	m.Budget.Limits.Value.Enforce(size)
	return m.Rewritten(strings.Join(parts, ""), parts...)
}

func (m *Machine) interpolate(x *syntax.Format) string {
	parts := make([]string, len(x.Parts))
	for i, n := range x.Parts {
		parts[i] = m.Text(m.eval(n))
	}
	text := m.Concat(parts...)
	if o := m.origins[text]; !o.IsRead && len(text) >= shortestStatement {
		m.origins[text] = Origin{File: m.File(), Line: min(x.Line()+leadingLines(text), x.Last), Last: x.Last, rows: o.rows}
	}
	return text
}

// Text returns a value as a program would write it into a string.
func (m *Machine) Text(v Value) string { return m.textAt(v, 0) }

// textAt is Text for a value within some lists. There a string has quotes.
func (m *Machine) textAt(v Value, depth int) string {
	const deepest = 3
	m.step(1)
	switch x := Known(v).(type) {
	case string:
		if depth > 0 {
			return m.Concat("'", x, "'")
		}
		return x
	case nil:
		return map[bool]string{true: "None", false: "null"}[m.Language() == syntax.Python]
	case bool:
		text := strconv.FormatBool(x)
		if m.Language() == syntax.Python {
			text = strings.ToUpper(text[:1]) + text[1:]
		}
		return text
	case int, float64:
		return fmt.Sprint(x)
	case *List:
		if depth < deepest {
			return m.listText(x, depth)
		}
	case *Instance:
		if x.class.isEnum() {
			return m.textAt(x.Fields.At("value"), depth+deepest)
		}
	case *Unknown:
		return m.placeholderOf(x)
	case fmt.Stringer:
		return x.String()
	}
	return m.placeholderOf(m.Derived(v))
}

func (m *Machine) listText(list *List, depth int) string {
	brackets := map[bool]string{true: "()", false: "[]"}[list.Tuple]
	parts := []string{brackets[:1]}
	for i, item := range list.Items {
		if i > 0 {
			parts = append(parts, ", ")
		}
		parts = append(parts, m.textAt(item, depth+1))
	}
	return m.Concat(append(parts, brackets[1:])...)
}

func (m *Machine) placeholderOf(u *Unknown) string {
	if given, ok := m.host.Variable(u.Name); ok && u.Rows == nil {
		return given
	}
	name := u.Name
	if name == "" && u.Callee != nil {
		name = u.Callee.Member
	}
	text := openMark + map[bool]string{true: settingMark}[u.IsSetting] + name + closeMark
	if !u.isGenerated {
		if m.foreignPlaceholders == nil {
			m.foreignPlaceholders = map[string]bool{}
		}
		m.foreignPlaceholders[text] = true
	}
	if u.Rows != nil {
		m.origins[text] = Origin{rows: m.RowsOf(u, text)}
	}
	return text
}

// width matches a specification that pads a number.
var width = regexp.MustCompile(`^0>?(\d\d?)d?$`)

func (m *Machine) formatField(v Value, conversion, spec string) string {
	n, isInt := Known(v).(int)
	if match := width.FindStringSubmatch(spec); isInt && match != nil {
		return fmt.Sprintf("%0"+match[1]+"d", n)
	}
	if conversion == "r" {
		return m.textAt(v, 1)
	}
	return m.Text(v)
}

// A Pattern finds parts of a text, as a *regexp.Regexp does.
type Pattern interface {
	FindStringSubmatch(text string) []string
	ReplaceAllStringFunc(text string, replace func(match string) string) string
}

// Substitute replaces each match of a pattern in a template by what value returns for its groups.
func (m *Machine) Substitute(template string, pattern Pattern, value func(groups []string) string) string {
	parts, size := []string{template}, len(template)
	text := pattern.ReplaceAllStringFunc(template, func(match string) string {
		m.step(10)
		part := value(pattern.FindStringSubmatch(match))
		parts, size = append(parts, part), size+len(part)
		m.Budget.Limits.Value.Enforce(size)
		return part
	})
	return m.Rewritten(text, parts...)
}

var (
	braceField   = regexp.MustCompile(`\{\{|\}\}|\{(\w*)((?:\.\w+|\[[^]{}]*\])*)(?:!(\w))?(?::([^{}]*))?\}`)
	fieldPart    = regexp.MustCompile(`\.\w+|\[[^]]*\]`)
	percentField = regexp.MustCompile(`%(?:\((\w+)\)|(\d+)\$)?([-\d.]*)([sdrfin%])`)
	dollarField  = regexp.MustCompile(`\$(?:\$|([A-Za-z_]\w*)|\{(\w+)\})`)
)

// Format is Python's str.format. keywords is a dictionary, or another value with items.
func (m *Machine) Format(template string, list []Value, keywords Value) string {
	next := 0
	return m.Substitute(template, braceField, func(groups []string) string {
		if groups[0] == "{{" || groups[0] == "}}" {
			return groups[0][:1]
		}
		v := m.Item(keywords, groups[1])
		if position, err := strconv.Atoi(groups[1]); err == nil {
			v = m.Item(ListOf(list...), position)
		} else if groups[1] == "" {
			v = m.Item(ListOf(list...), next)
			next++
		} else if u, ok := v.(*Unknown); ok {
			u.Named(groups[1])
		}
		for _, part := range fieldPart.FindAllString(groups[2], -1) {
			if position, err := strconv.Atoi(strings.Trim(part, "[]")); err == nil {
				v = m.Item(v, position)
			} else if part[0] == '[' {
				v = m.Item(v, strings.Trim(part, "[]"))
			} else {
				v = m.Attribute(v, part[1:])
			}
		}
		return m.formatField(v, groups[3], groups[4])
	})
}

// percent is Python's %, and String.format of Java.
func (m *Machine) percent(template string, values Value) string {
	list, ok := values.(*List)
	if !ok || !list.Tuple {
		list = tuple(values)
	}
	next := 0
	return m.Substitute(template, percentField, func(groups []string) string {
		var v Value
		switch position, err := strconv.Atoi(groups[2]); {
		case groups[4] == "%":
			return "%"
		case groups[4] == "n":
			return "\n"
		case groups[1] != "":
			v = m.Item(values, groups[1])
		case err == nil:
			v = m.Item(list, position-1)
		default:
			v = m.Item(list, next)
			next++
		}
		return m.formatField(v, groups[4], groups[3])
	})
}

// Keywords returns those of a call as a dictionary.
func (m *Machine) Keywords(a Args) *Dict {
	d := DictOf(a.Keywords...)
	_, d.Open = d.Get("**")
	return d
}
