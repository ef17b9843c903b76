package jinja

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	"headwater/internal/budget"
)

// Text is Python's str.
func (s *State) Text(v Value) string {
	switch v := v.(type) {
	case string:
		return v
	case Undefined:
		return ""
	case *Unknown:
		return s.Host.Spell(v)
	case fmt.Stringer:
		return v.String()
	}
	return s.repr(v)
}

// A builder is a string that is charged as it grows.
type builder struct {
	strings.Builder
	s *State
}

func (b *builder) add(parts ...string) {
	for _, text := range parts {
		budget.Template.Value.Enforce(b.Len() + len(text))
		b.s.Budget.Retain(len(text))
		b.s.Budget.Step(1 + len(text)/bytesPerStep)
		b.WriteString(text)
	}
}

func (s *State) join(items []Value, separator string) string {
	b := builder{s: s}
	for i, item := range items {
		if i > 0 {
			b.add(separator)
		}
		b.add(s.Text(item))
	}
	return b.String()
}

func (s *State) repeat(text string, n int) string {
	s.Budget.Allocate(budget.Product(len(text), n))
	return strings.Repeat(text, max(0, n))
}

// repr is Python's.
func (s *State) repr(v Value) string {
	b := builder{s: s}
	b.addRepr(v, 0)
	return b.String()
}

var escapes = strings.NewReplacer(`\`, `\\`, "\n", `\n`, "\r", `\r`, "\t", `\t`)

func (b *builder) addRepr(v Value, depth int) {
	budget.TemplateNesting.Enforce(depth)
	switch v := v.(type) {
	case nil:
		b.add("None")
	case bool:
		if v {
			b.add("True")
		} else {
			b.add("False")
		}
	case int:
		b.add(strconv.Itoa(v))
	case float64:
		b.add(formatFloat(v))
	case string:
		if v = escapes.Replace(v); strings.Contains(v, "'") && !strings.Contains(v, `"`) {
			b.add(`"`, v, `"`)
		} else {
			b.add("'", strings.ReplaceAll(v, "'", `\'`), "'")
		}
	case *List:
		brackets, separator := "[]", ""
		if v.Tuple {
			brackets = "()"
		}
		b.add(brackets[:1])
		for _, item := range v.Items {
			b.add(separator)
			b.addRepr(item, depth+1)
			separator = ", "
		}
		if v.Tuple && len(v.Items) == 1 {
			b.add(",")
		}
		b.add(brackets[1:])
	case *Dict:
		separator := ""
		b.add("{")
		for key, value := range v.All() {
			b.add(separator)
			b.addRepr(key, depth+1)
			b.add(": ")
			b.addRepr(value, depth+1)
			separator = ", "
		}
		b.add("}")
	case Undefined:
		b.add("Undefined")
	case *Unknown, fmt.Stringer:
		b.add(b.s.Text(v))
	default:
		b.add("<", kindOf(v), ">")
	}
}

// replaceMatches returns a text in which each match is replaced by the result of f for its groups.
func (s *State) replaceMatches(pattern *regexp.Regexp, text string, f func(groups []string) string) string {
	s.Budget.Step(len(text))
	b, last := builder{s: s}, 0
	for _, at := range pattern.FindAllStringIndex(text, -1) {
		b.add(text[last:at[0]], f(pattern.FindStringSubmatch(text[at[0]:at[1]])))
		last = at[1]
	}
	b.add(text[last:])
	return b.String()
}

// conversion matches a placeholder of %, with its key, flags, width, precision and type.
var conversion = regexp.MustCompile(`%(?:\((\w+)\))?([-+ 0#]*)(\d*)(\.\d+)?(.?)`)

// percent is Python's % for strings.
func (s *State) percent(format string, operand Value) string {
	values := []Value{operand}
	if l, ok := operand.(*List); ok && l.Tuple {
		values = l.Items
	}
	named, isDict := operand.(*Dict)
	used := 0
	text := s.replaceMatches(conversion, format, func(m []string) string {
		if m[0] == "%%" {
			return "%"
		}
		v, ok := named.Get(m[1])
		if m[1] == "" {
			v, ok = itemAt(values, used)
			used++
		}
		if !ok {
			s.Fail("the format has no value for %s", m[0])
		}
		spec := specification{width: m[3], precision: m[4], verb: m[5], align: ">"}
		switch {
		case strings.Contains(m[2], "-"):
			spec.align = "<"
		case strings.Contains(m[2], "0") && m[5] != "s":
			spec.align, spec.fill = "=", "0"
		}
		if spec.sign = strings.Contains(m[2], "+"); m[5] == "r" {
			v, spec.verb = s.repr(v), "s"
		}
		return s.formatValue(v, spec)
	})
	if used < len(values) && !isDict {
		s.Fail("the format has %d placeholders for %d values", used, len(values))
	}
	return text
}

var (
	// field matches a placeholder of str.format, with its name, path, conversion and specification.
	field = regexp.MustCompile(`\{\{|\}\}|\{(\w*)((?:\.\w+|\[[^\]]*\])*)(![rs])?(?::([^{}]*))?\}`)
	// fieldFormat matches a specification: fill, alignment, sign, zero, width, grouping, precision and type.
	fieldFormat = regexp.MustCompile(`^(?:(.)?([<>^=]))?([-+ ])?(0)?(\d*)(,)?(\.\d+)?(.?)$`)
)

// format is Python's str.format.
func (s *State) format(format string, a Args) string {
	next := 0
	return s.replaceMatches(field, format, func(m []string) string {
		if m[0] == "{{" || m[0] == "}}" {
			return m[0][:1]
		}
		i, err := strconv.Atoi(m[1])
		if m[1] == "" {
			i, next = next, next+1
		} else if err != nil {
			i = -1
		}
		v := a.Get(i, m[1], Undefined{})
		if v == (Undefined{}) {
			s.Fail("the format has no value for %s", m[0])
		}
		v = s.path(v, strings.TrimPrefix(strings.NewReplacer("[", ".", "]", "").Replace(m[2]), "."))
		if m[3] == "!r" {
			v = s.repr(v)
		}
		if t, ok := v.(moment); ok && m[4] != "" {
			return t.strftime(s, m[4])
		}
		f := fieldFormat.FindStringSubmatch(m[4])
		if f == nil {
			s.Fail("the placeholder %s is not supported", m[0])
		}
		spec := specification{fill: cmp.Or(f[1], f[4]), align: f[2], sign: f[3] == "+", width: f[5], grouped: f[6] != "", precision: f[7], verb: f[8]}
		if _, isNumber := toFloat(v); isNumber {
			spec.align = cmp.Or(spec.align, strings.Repeat("=", len(f[4])), ">")
		}
		spec.verb = cmp.Or(spec.verb, "s")
		return s.formatValue(v, spec)
	})
}

// A specification says how a value is formatted. The precision begins with its dot.
type specification struct {
	fill, align, width, precision, verb string
	sign, grouped                       bool
}

func (s *State) formatValue(v Value, spec specification) string {
	precision, _ := strconv.Atoi(strings.TrimPrefix(spec.precision, ".")) // it is the largest number if it is out of range
	s.Budget.Allocate(precision)
	number, isNumber := toFloat(v)
	var text string
	switch verb := spec.verb; {
	case verb == "s" || firstUnknown(v) != nil:
		text = s.Text(v)
		if spec.precision != "" {
			text = string(cut(s, []rune(text), []Value{nil, precision, nil}))
		}
	case verb == "" || !strings.Contains("dixXobfeEg", verb):
		s.Fail("the format %%%s is not supported", verb)
	case !isNumber:
		s.Fail("the format %%%s needs a number, not %s", verb, kindOf(v))
	case strings.Contains("feEg", verb):
		text = fmt.Sprintf("%"+cmp.Or(spec.precision, ".6")+verb, number)
	default:
		text = fmt.Sprintf("%"+strings.Replace(verb, "i", "d", 1), s.toInt(v, 0, 10))
	}

	sign := ""
	if rest, negative := strings.CutPrefix(text, "-"); isNumber && negative {
		sign, text = "-", rest
	} else if isNumber && spec.sign {
		sign = "+"
	}
	for i := strings.IndexByte(text+".", '.') - 3; spec.grouped && isNumber && i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	width, _ := strconv.Atoi(spec.width)
	if spec.align == "=" {
		return sign + s.pad(text, width-len(sign), ">", spec.fill)
	}
	return s.pad(sign+text, width, spec.align, spec.fill)
}

// pad fills a text up to a width. align is <, > or ^.
func (s *State) pad(text string, width int, align, fill string) string {
	missing := max(0, width) - utf8.RuneCountInString(text)
	before := map[string]int{">": missing, "^": missing / 2}[align]
	fill = cmp.Or(fill, " ")
	return s.repeat(fill, before) + text + s.repeat(fill, missing-before)
}
