package eval

import (
	"regexp"
	"strings"
	"unicode/utf8"

	"headwater/ingest/internal/program/syntax"
)

// The methods of strings in all three languages. They are set by init, since they call the machine, which refers to them.
var (
	stringMethods Methods[string]
	numberMethods Methods[int]
)

func init() {
	stringMethods = Methods[string]{
		"format formatted": func(m *Machine, s string, a Args) Value {
			if m.Language() != syntax.Python {
				return m.percent(s, tuple(a.List...))
			}
			return m.Format(s, a.List, m.Keywords(a))
		},
		"format_map":                 func(m *Machine, s string, a Args) Value { return m.Format(s, nil, a.Get(0)) },
		"lower toLowerCase casefold": mapping(strings.ToLower),
		"upper toUpperCase":          mapping(strings.ToUpper),
		"title":                      mapping(capitalized(regexp.MustCompile(`\pL+`))),
		"capitalize":                 mapping(capitalized(regexp.MustCompile(`(?s).+`))),
		"stripIndent":                mapping(dedent),
		"stripMargin":                stripMargin,
		"encode decode toString as_string bindparams": func(_ *Machine, s string, _ Args) Value { return s },
		"strip trim":                  trimming(strings.Trim),
		"lstrip stripLeading":         trimming(strings.TrimLeft),
		"rstrip stripTrailing":        trimming(strings.TrimRight),
		"removeprefix stripPrefix":    trimming(strings.TrimPrefix),
		"removesuffix stripSuffix":    trimming(strings.TrimSuffix),
		"startswith startsWith":       comparing(strings.HasPrefix),
		"endswith endsWith":           comparing(strings.HasSuffix),
		"contains":                    func(m *Machine, s string, a Args) Value { return m.contains(s, a.Get(0)) },
		"equals":                      func(m *Machine, s string, a Args) Value { return m.compare(s, a.Get(0)) },
		"equalsIgnoreCase":            equalsIgnoreCase,
		"isEmpty":                     consistsOf("", true),
		"isBlank":                     consistsOf(blanks, true),
		"nonEmpty":                    consistsOf("", false),
		"length":                      func(m *Machine, s string, _ Args) Value { return m.length(s) },
		"concat":                      func(m *Machine, s string, a Args) Value { return m.Concat(s, m.Text(a.Get(0))) },
		"substring":                   func(m *Machine, s string, a Args) Value { return m.Item(s, slice{from: a.Get(0), to: a.Get(1)}) },
		"join":                        func(m *Machine, s string, a Args) Value { return m.Join(a.Get(0), s) },
		"replace replaceAllLiterally": replace,
		"replaceAll":                  func(m *Machine, s string, a Args) Value { return m.replaceMatches(a.Get(0), a.Get(1), s) },
		"split rsplit":                split,
		"zfill":                       zfill,
		"splitlines lines linesIterator": func(m *Machine, s string, a Args) Value {
			keepEnds, _ := Truth(a.Get(0, "keepends"))
			return m.Pieces(s, splitLines(s, keepEnds))
		},
	}.Split()
	numberMethods = Methods[int]{
		"until": func(m *Machine, n int, a Args) Value { return rangeOf(m, Positional(n, a.Get(0))) },
		"to":    func(m *Machine, n int, a Args) Value { return rangeOf(m, Positional(n, m.Operate("+", a.Get(0), 1))) },
	}
}

const blanks = " \t\r\n\v\f"

// equalsIgnoreCase compares a setting by the spelling that it has, so that what is assumed about it stays the same.
func equalsIgnoreCase(m *Machine, s string, a Args) Value {
	if other, ok := Known(a.Get(0)).(string); ok && strings.EqualFold(s, other) {
		s = other
	}
	return m.compare(s, a.Get(0))
}

// consistsOf returns a method that tests whether a text has only some characters, and gives result if so. Its answer is unknown if it
// depends on placeholders.
func consistsOf(characters string, result bool) func(*Machine, string, Args) Value {
	return func(m *Machine, s string, _ Args) Value {
		if strings.Trim(placeholder.ReplaceAllString(s, ""), characters) != "" {
			return !result
		} else if IsVague(s) {
			return m.Derived(s)
		}
		return result
	}
}

// zfill pads a number with zeros, which go after its sign.
func zfill(_ *Machine, s string, a Args) Value {
	if IsVague(s) {
		return s
	}
	width, _ := a.Get(0).(int)
	zeros := strings.Repeat("0", max(0, min(width, maxRounds)-utf8.RuneCountInString(s)))
	if strings.HasPrefix(s, "-") || strings.HasPrefix(s, "+") {
		return s[:1] + zeros + s[1:]
	}
	return zeros + s
}

// stripMargin removes the blanks and the mark with which lines begin. The mark is a bar, unless it is given.
func stripMargin(m *Machine, s string, a Args) Value {
	mark, isGiven := a.Get(0).(string)
	if !isGiven {
		mark = "|"
	}
	var b strings.Builder
	for line := range strings.Lines(s) {
		if rest, ok := strings.CutPrefix(strings.TrimLeft(line, " \t"), mark); ok {
			line = rest
		}
		b.WriteString(line)
	}
	return m.Rewritten(b.String(), s)
}

var indentation = regexp.MustCompile(`(?m)^[ \t]*[^ \t\n]`)

// dedent removes the blanks with which all lines begin.
func dedent(s string) string {
	least := len(s)
	for _, start := range indentation.FindAllString(s, -1) {
		least = min(least, len(start)-len(strings.TrimLeft(start, " \t")))
	}
	return indentation.ReplaceAllStringFunc(s, func(start string) string { return start[least:] })
}

func capitalized(words *regexp.Regexp) func(string) string {
	return func(s string) string {
		return words.ReplaceAllStringFunc(s, func(word string) string {
			runes := []rune(word)
			return strings.ToUpper(string(runes[:1])) + strings.ToLower(string(runes[1:]))
		})
	}
}

// mapping returns a method that changes a text, but not its placeholders.
func mapping(f func(string) string) func(*Machine, string, Args) Value {
	return func(m *Machine, s string, _ Args) Value {
		names := placeholder.FindAllString(s, -1)
		return m.Rewritten(placeholder.ReplaceAllStringFunc(f(s), func(changed string) string {
			if len(names) > 0 {
				changed, names = names[0], names[1:]
			}
			return changed
		}), s)
	}
}

func trimming(f func(s, part string) string) func(*Machine, string, Args) Value {
	return func(m *Machine, s string, a Args) Value {
		part := blanks
		if a.Get(0) != nil {
			part = m.Text(a.Get(0))
		}
		return m.Rewritten(f(s, part), s)
	}
}

// comparing returns a method that compares one end of a text with a string, or with each of a tuple.
func comparing(f func(s, part string) bool) func(*Machine, string, Args) Value {
	return func(m *Machine, s string, a Args) Value {
		if a.Get(1) != nil { // only a part of the text is compared
			part, ok := m.Item(s, slice{from: a.Get(1), to: a.Get(2)}).(string)
			if !ok {
				return m.Derived(s)
			}
			s = part
		}
		parts := []Value{a.Get(0)}
		if list, ok := a.Get(0).(*List); ok {
			parts = list.Items
		}
		isOpen := f(s, openMark) || f(s, closeMark)
		for _, v := range parts {
			part := m.Text(v)
			if f(s, part) {
				return true
			}
			isOpen = isOpen || IsVague(part)
		}
		if isOpen {
			return m.Derived(s)
		}
		return false
	}
}

// outsidePlaceholders applies f to the known parts of a text.
func outsidePlaceholders(s string, f func(known string) string) string {
	var b strings.Builder
	for s != "" {
		known, rest, found := strings.Cut(s, openMark)
		b.WriteString(f(known))
		if !found {
			break
		}
		name, after, _ := strings.Cut(rest, closeMark)
		b.WriteString(openMark + name + closeMark)
		s = after
	}
	return b.String()
}

func replace(m *Machine, s string, a Args) Value {
	old, with := m.Text(a.Get(0)), m.Text(a.Get(1))
	count, isLimited := a.Get(2, "count").(int)
	if !isLimited {
		count = -1
	}
	m.Budget.Limits.Value.Enforce(len(s) + strings.Count(s, old)*len(with))
	return m.Rewritten(outsidePlaceholders(s, func(known string) string {
		replaced := strings.Replace(known, old, with, count)
		if count > 0 {
			count = max(0, count-strings.Count(known, old))
		}
		return replaced
	}), s, with)
}

var groupReference = regexp.MustCompile(`[\\$](\d)`)

// replaceMatches is re.sub, and replaceAll of Java.
func (m *Machine) replaceMatches(pattern, replacement, text Value) Value {
	m.step(stepsToCompile)
	s, isText := Known(text).(string)
	expression := m.Text(pattern)
	re, err := regexp.Compile(expression)
	if _, isFunction := replacement.(Callable); err != nil || !isText || isFunction || IsVague(expression) {
		return m.Derived(text)
	}
	with := m.Text(replacement)
	m.charge(len(s) * len(expression))
	m.Budget.Limits.Value.Enforce((1 + len(re.FindAllStringIndex(s, -1))) * (len(with) + len(s)*len(groupReference.FindAllString(with, -1))))
	template := groupReference.ReplaceAllString(with, "\x03{$1}")
	template = strings.NewReplacer("$", "$$", "\x03", "$").Replace(template)
	return m.Rewritten(outsidePlaceholders(s, func(known string) string { return re.ReplaceAllString(known, template) }), s, with)
}

// Pieces returns the parts of a text as a list. Each has the origin that it has there.
func (m *Machine) Pieces(s string, parts []string) *List {
	list := m.copyOf(ListOf(parts...).Items)
	o := m.origins[s]
	line := o.Line - leadingLines(s)
	for _, part := range parts {
		at := max(0, strings.Index(s, part))
		line += strings.Count(s[:at], "\n")
		if len(part) >= shortestStatement || IsVague(part) {
			own := o
			own.Line = min(line+leadingLines(part), o.Last)
			m.origins[part] = own
		}
		line, s = line+strings.Count(part, "\n"), s[min(len(s), at+len(part)):]
	}
	return list
}

// Join returns the texts of the items of a value, with a separator between them.
func (m *Machine) Join(list Value, separator string) string {
	items, _ := m.Items(list)
	var parts []string
	for i, item := range items {
		if i > 0 {
			parts = append(parts, separator)
		}
		parts = append(parts, m.Text(item))
	}
	return m.Concat(parts...)
}

// A builder is a StringBuilder.
type builder struct{ text string }

func (b *builder) String() string { return b.text }

// Attribute implements Object.
func (b *builder) Attribute(_ *Machine, name string) (Value, bool) {
	return Method(func(m *Machine, a Args) Value {
		switch name {
		case "append":
			b.text = m.Concat(b.text, m.Text(a.Get(0)))
			return b
		case "deleteCharAt", "setLength": // programs remove the last separator with these
			b.text = m.Rewritten(strings.TrimRight(b.text, ", "), b.text)
			return b
		case "toString", "result", "mkString":
			return b.text
		}
		return m.Derived(b.text)
	}), true
}
