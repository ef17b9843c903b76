package jinja

import (
	"regexp"
	"strconv"
	"strings"

	"headwater/internal/budget"
)

// The flags of Python's module re.
const (
	ignoreCase = 2
	multiLine  = 8
	dotAll     = 16
)

// A regexpFunction is one of the module re. It gets its arguments without the pattern.
type regexpFunction struct {
	// anchored is a format for the whole pattern. text and flags are the positions of these arguments.
	anchored    string
	text, flags int
	apply       func(s *State, re *regexp.Regexp, text string, a Args) Value
}

// regexpModule returns the module re. Patterns have the syntax of Go, which lacks lookarounds and backreferences.
func regexpModule() Value {
	functions := map[string]regexpFunction{
		"search": {"%s", 0, 1, firstMatch}, "match": {`\A(?:%s)`, 0, 1, firstMatch}, "fullmatch": {`\A(?:%s)\z`, 0, 1, firstMatch},
		"findall": {"%s", 0, 1, findAll}, "sub": {"%s", 1, 3, substitute}, "split": {"%s", 0, 2, splitAtMatches},
	}
	module := map[string]Value{
		"I": ignoreCase, "IGNORECASE": ignoreCase, "M": multiLine, "MULTILINE": multiLine, "S": dotAll, "DOTALL": dotAll,
		"escape": Func(func(s *State, a Args) Value { return s.built(regexp.QuoteMeta(s.Text(a.Get(0, "", nil)))) }),
		"compile": Func(func(_ *State, compiled Args) Value {
			pattern := &attributes{values: map[string]Value{}}
			for name, f := range functions {
				pattern.values[name] = Func(func(s *State, a Args) Value {
					return f.call(s, compiled.Get(0, "pattern", nil), compiled.Get(1, "flags", 0), a)
				})
			}
			return pattern
		}),
	}
	for name, f := range functions {
		module[name] = Func(func(s *State, a Args) Value {
			rest := Args{a.List[min(1, len(a.List)):], a.Keywords}
			return f.call(s, a.Get(0, "pattern", nil), rest.Get(f.flags, "flags", 0), rest)
		})
	}
	return &attributes{values: module}
}

func (f regexpFunction) call(s *State, pattern, flags Value, a Args) Value {
	subject := s.guessed(a.Get(f.text, "string", nil))
	if isBlank(subject) {
		return subject
	}
	source, text := strings.ReplaceAll(s.Text(pattern), `\Z`, `\z`), s.Text(subject)
	source = strings.Replace(f.anchored, "%s", source, 1)
	for _, flag := range []struct {
		bit    int
		prefix string
	}{{ignoreCase, "(?i)"}, {multiLine, "(?m)"}, {dotAll, "(?s)"}} {
		if s.Int(flags)&flag.bit != 0 {
			source = flag.prefix + source
		}
	}

	// A pattern may repeat its parts a thousand times, and a search may take each state for each byte.
	const stepsPerByte, repetitions = 10, 1000
	states := budget.Product(len(source), 1+repetitions*min(1, strings.Count(source, "{"))/stepsPerByte)
	s.Budget.Step(budget.Product(states, stepsPerByte+len(text)/bytesPerStep))
	re, err := regexp.Compile(source)
	if err != nil {
		s.Fail("the pattern %s is not supported", s.repr(pattern))
	}
	return f.apply(s, re, text, a)
}

// A match is the result of a search.
type match struct {
	re   *regexp.Regexp
	text string
	at   []int
}

func (s *State) matches(re *regexp.Regexp, text string, most int) (all []*match) {
	s.Budget.Step(len(text))
	if most <= 0 || most > budget.Template.Value.Max()/bytesPerItem {
		most = budget.Template.Value.Max()/bytesPerItem + 1
	}
	for _, at := range re.FindAllStringSubmatchIndex(text, most) {
		s.reserve(len(at))
		all = append(all, &match{re, text, at})
	}
	budget.Template.Value.Enforce(len(all) * bytesPerItem)
	return all
}

// group returns the text of a group with a number or a name, or none if it has not matched.
func (m *match) group(s *State, which Value) Value {
	i, ok := which.(int)
	if !ok {
		i = m.re.SubexpIndex(s.Text(which))
	}
	if i < 0 || i > m.re.NumSubexp() {
		s.Fail("the pattern has no group %s", s.Text(which))
	}
	if m.at[2*i] < 0 {
		return nil
	}
	return m.text[m.at[2*i]:m.at[2*i+1]]
}

func (m *match) groups(s *State, fallback Value) *List {
	all := NewTuple()
	for i := range m.re.NumSubexp() {
		v := m.group(s, i+1)
		if v == nil {
			v = fallback
		}
		s.append(all, v)
	}
	return all
}

// Attribute implements Object.
func (m *match) Attribute(_ *State, name string) (Value, bool) {
	f, ok := map[string]Func{
		"group":  func(s *State, a Args) Value { return m.group(s, a.Get(0, "", 0)) },
		"groups": func(s *State, a Args) Value { return m.groups(s, a.Get(0, "default", nil)) },
		"start":  func(s *State, _ Args) Value { return s.length(m.text[:m.at[0]]) },
		"end":    func(s *State, _ Args) Value { return s.length(m.text[:m.at[1]]) },
	}[name]
	return f, ok
}

func firstMatch(s *State, re *regexp.Regexp, text string, _ Args) Value {
	if all := s.matches(re, text, 1); len(all) > 0 {
		return all[0]
	}
	return nil
}

func findAll(s *State, re *regexp.Regexp, text string, _ Args) Value {
	found := new(List)
	for _, m := range s.matches(re, text, 0) {
		switch groups := m.groups(s, ""); len(groups.Items) {
		case 0:
			s.append(found, m.group(s, 0))
		case 1:
			s.append(found, groups.Items[0])
		default:
			s.append(found, groups)
		}
	}
	return found
}

var groupReference = regexp.MustCompile(`\\(?:(\d+)|g<(\w+)>|(.))`)

func substitute(s *State, re *regexp.Regexp, text string, a Args) Value {
	b, last := builder{s: s}, 0
	for _, m := range s.matches(re, text, s.Int(a.Get(2, "count", 0))) {
		b.add(text[last:m.at[0]], s.replaceMatches(groupReference, s.Text(a.Get(0, "repl", nil)), func(r []string) string {
			if r[3] != "" {
				return unescape(r[0])
			}
			var which Value = r[2]
			if i, err := strconv.Atoi(r[1] + r[2]); err == nil {
				which = i
			}
			part, _ := m.group(s, which).(string)
			return part
		}))
		last = m.at[1]
	}
	b.add(text[last:])
	return b.String()
}

func splitAtMatches(s *State, re *regexp.Regexp, text string, a Args) Value {
	parts, last := new(List), 0
	for _, m := range s.matches(re, text, s.Int(a.Get(1, "maxsplit", 0))) {
		s.append(parts, text[last:m.at[0]])
		s.append(parts, m.groups(s, nil).Items...)
		last = m.at[1]
	}
	s.append(parts, text[last:])
	return parts
}
