package jinja

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"headwater/internal/budget"
)

// These are the methods of Python's types. They are set in init, since they can call each other.
var (
	stringMethods map[string]func(*State, string, Args) Value
	listMethods   map[string]func(*State, *List, Args) Value
	dictMethods   map[string]func(*State, *Dict, Args) Value
)

func init() {
	stringMethods = map[string]func(*State, string, Args) Value{
		"lower": mapText(strings.ToLower), "casefold": mapText(strings.ToLower), "upper": mapText(strings.ToUpper),
		"capitalize": mapText(capitalize),
		"title":      mapText(func(text string) string { return titleCase(text, func(c rune) bool { return !unicode.IsLetter(c) }) }),
		"strip":      trim(strings.Trim), "lstrip": trim(strings.TrimLeft), "rstrip": trim(strings.TrimRight),
		"removeprefix": trim(strings.TrimPrefix), "removesuffix": trim(strings.TrimSuffix),
		"startswith": hasAffix(strings.HasPrefix), "endswith": hasAffix(strings.HasSuffix),
		"find": search(strings.Index, false), "rfind": search(strings.LastIndex, false),
		"index": search(strings.Index, true), "rindex": search(strings.LastIndex, true),
		"split": split(false), "rsplit": split(true), "partition": partition(false), "rpartition": partition(true),
		"ljust": justify("<"), "rjust": justify(">"), "center": justify("^"),
		"isdigit": consistsOf(unicode.IsDigit), "isdecimal": consistsOf(unicode.IsDigit), "isnumeric": consistsOf(unicode.IsNumber),
		"isalpha": consistsOf(unicode.IsLetter), "isspace": consistsOf(unicode.IsSpace),
		"isalnum": consistsOf(func(c rune) bool { return c != '_' && isNamePart(c) }),
		"islower": hasCase(strings.ToLower, strings.ToUpper), "isupper": hasCase(strings.ToUpper, strings.ToLower),
		"replace": replace,
		"format":  func(s *State, text string, a Args) Value { return s.format(text, a) },
		"join": func(s *State, text string, a Args) Value {
			return s.filter("join", a.Get(0, "", nil), Args{List: []Value{text}})
		},
		"count": func(s *State, text string, a Args) Value {
			s.read(text)
			return strings.Count(text, s.Text(a.Get(0, "", nil)))
		},
		"zfill": func(s *State, text string, a Args) Value {
			digits := strings.TrimLeft(text, "+-")
			sign := text[:len(text)-len(digits)]
			return sign + s.pad(digits, s.Int(a.Get(0, "", nil))-len(sign), ">", "0")
		},
		"splitlines": func(s *State, text string, _ Args) Value {
			lines := new(List)
			for line := range strings.Lines(text) {
				s.append(lines, strings.TrimRight(line, "\r\n"))
			}
			return lines
		},
	}
	listMethods = map[string]func(*State, *List, Args) Value{
		"append":  change(func(s *State, l *List, a Args) { s.append(l, a.Get(0, "", nil)) }),
		"extend":  change(func(s *State, l *List, a Args) { s.append(l, s.Items(a.Get(0, "", nil))...) }),
		"clear":   change(func(_ *State, l *List, _ Args) { l.Items = nil }),
		"reverse": change(func(s *State, l *List, _ Args) { l.Items = s.reversed(l.Items) }),
		"sort": change(func(s *State, l *List, a Args) {
			l.Items = s.sorted(l.Items, func(v Value) Value { return v }, s.Truth(a.Get(-1, "reverse", false)))
		}),
		"insert": change(func(s *State, l *List, a Args) {
			s.Budget.Step(len(l.Items))
			before := cut(s, l.Items, []Value{nil, a.Get(0, "", nil), nil})
			s.reserve(1)
			l.Items = slices.Concat(before, []Value{a.Get(1, "", nil)}, l.Items[len(before):])
		}),
		"remove": change(func(s *State, l *List, a Args) { s.remove(l, s.position(l, a)) }),
		"pop":    func(s *State, l *List, a Args) Value { return s.remove(l, s.Int(a.Get(0, "", -1))) },
		"index":  func(s *State, l *List, a Args) Value { return s.position(l, a) },
		"copy":   func(s *State, l *List, _ Args) Value { return s.filter("list", l, Args{}) },
		"count": func(s *State, l *List, a Args) Value {
			return len(s.keep(l.Items, func(v Value) bool { return s.Equal(v, a.Get(0, "", nil)) }).Items)
		},
		// These are of sets.
		"add": change(func(s *State, l *List, a Args) {
			if v := a.Get(0, "", nil); !s.contains(l, v) {
				s.append(l, v)
			}
		}),
		"union": func(s *State, l *List, a Args) Value {
			return s.Set(s.operate("+", l, NewList(s.Items(a.Get(0, "", nil))...)))
		},
		"difference": func(s *State, l *List, a Args) Value {
			return s.operate("-", l, NewList(s.Items(a.Get(0, "", nil))...))
		},
		"intersection": func(s *State, l *List, a Args) Value {
			return s.keep(l.Items, func(v Value) bool { return s.contains(a.Get(0, "", nil), v) })
		},
	}
	dictMethods = map[string]func(*State, *Dict, Args) Value{
		"keys":   entries(func(key, _ Value) Value { return key }),
		"values": entries(func(_, value Value) Value { return value }),
		"items":  entries(func(key, value Value) Value { return NewTuple(key, value) }),
		"update": change(func(s *State, d *Dict, a Args) { s.update(d, a) }),
		"clear":  change(func(_ *State, d *Dict, _ Args) { *d = Dict{} }),
		"get":    get,
		"pop":    pop,
		"copy": func(s *State, d *Dict, _ Args) Value {
			s.reserve(4 * d.Len())
			return d.Clone()
		},
		"setdefault": func(s *State, d *Dict, a Args) Value {
			v := get(s, d, a)
			s.put(d, a.Get(0, "", nil), v)
			return v
		},
	}
}

// change returns a method whose result is none.
func change[T any](f func(*State, T, Args)) func(*State, T, Args) Value {
	return func(s *State, self T, a Args) Value {
		f(s, self, a)
		return nil
	}
}

func mapText(f func(string) string) func(*State, string, Args) Value {
	return func(s *State, text string, _ Args) Value { return s.built(f(text)) }
}

func capitalize(text string) string { return titleCase(text, func(rune) bool { return false }) }

// titleCase returns a text in lower case, but for its first letter and those after a separator.
func titleCase(text string, separates func(rune) bool) string {
	first := true
	return strings.Map(func(c rune) rune {
		upper := first
		first = separates(c)
		if upper {
			return unicode.ToUpper(c)
		}
		return unicode.ToLower(c)
	}, text)
}

func trim(f func(text, part string) string) func(*State, string, Args) Value {
	return func(s *State, text string, a Args) Value {
		part := blanks
		if given := a.Get(0, "chars", nil); given != nil {
			part = s.Text(given)
		}
		s.Budget.Step(budget.Product(len(text)/bytesPerStep, 1+len(part)/bytesPerStep))
		return f(text, part)
	}
}

func hasAffix(has func(text, affix string) bool) func(*State, string, Args) Value {
	return func(s *State, text string, a Args) Value {
		affixes := []Value{a.Get(0, "", nil)}
		if l, ok := affixes[0].(*List); ok {
			affixes = l.Items
		}
		s.Budget.Step(budget.Product(len(affixes), 1+len(text)/bytesPerStep))
		return slices.ContainsFunc(affixes, func(affix Value) bool { return has(text, s.Text(affix)) })
	}
}

func search(index func(text, part string) int, required bool) func(*State, string, Args) Value {
	return func(s *State, text string, a Args) Value {
		s.Budget.Step(len(text) / bytesPerItem)
		skipped := string(cut(s, []rune(text), []Value{nil, a.Get(1, "", 0), nil}))
		i := -1
		if rest, ok := strings.CutPrefix(text, skipped); ok {
			i = index(rest, s.Text(a.Get(0, "", nil)))
		}
		switch {
		case i >= 0:
			return utf8.RuneCountInString(text[:len(skipped)+i])
		case required:
			s.Fail("the string does not contain %s", s.repr(a.Get(0, "", nil)))
		}
		return -1
	}
}

func reverseText(text string) string {
	letters := []rune(text)
	slices.Reverse(letters)
	return string(letters)
}

func split(fromEnd bool) func(*State, string, Args) Value {
	turn := func(text string) string { return text }
	if fromEnd {
		turn = reverseText
	}
	return func(s *State, text string, a Args) Value {
		s.read(text)
		given, most, parts := a.Get(0, "sep", nil), s.Int(a.Get(1, "maxsplit", -1)), new(List)
		if given == "" {
			s.Fail("the separator is empty")
		}
		text, separator := turn(text), turn(s.Text(given))
		for more := true; more; most-- {
			at, n := -1, 1
			if given != nil {
				at, n = strings.Index(text, separator), len(separator)
			} else if text = strings.TrimLeft(text, blanks); text != "" {
				at = strings.IndexAny(text, blanks)
			} else {
				break
			}
			part := text
			if more = at >= 0 && most != 0; more {
				part, text = text[:at], text[at+n:]
			}
			s.append(parts, turn(part))
		}
		if fromEnd {
			slices.Reverse(parts.Items)
		}
		return parts
	}
}

func partition(fromEnd bool) func(*State, string, Args) Value {
	return func(s *State, text string, a Args) Value {
		separator := a.Get(0, "", "")
		switch parts := split(fromEnd)(s, text, Args{List: []Value{separator, 1}}).(*List).Items; {
		case len(parts) == 2:
			return NewTuple(parts[0], separator, parts[1])
		case fromEnd:
			return NewTuple("", "", text)
		}
		return NewTuple(text, "", "")
	}
}

func justify(align string) func(*State, string, Args) Value {
	return func(s *State, text string, a Args) Value {
		return s.pad(text, s.Int(a.Get(0, "width", 80)), align, s.Text(a.Get(1, "", " ")))
	}
}

func consistsOf(is func(rune) bool) func(*State, string, Args) Value {
	return func(s *State, text string, _ Args) Value {
		s.read(text)
		return text != "" && strings.TrimLeftFunc(text, is) == ""
	}
}

func hasCase(own, other func(string) string) func(*State, string, Args) Value {
	return func(s *State, text string, _ Args) Value {
		s.read(text)
		return own(text) == text && other(text) != text
	}
}

func replace(s *State, text string, a Args) Value {
	old, replacement, most := s.Text(a.Get(0, "old", nil)), s.Text(a.Get(1, "new", nil)), -1
	if count := a.Get(2, "count", nil); count != nil {
		most = s.Int(count)
	}
	s.read(text)
	s.Budget.Allocate(len(text) + budget.Product(strings.Count(text, old), len(replacement)-len(old)))
	return strings.Replace(text, old, replacement, most)
}

// position returns the index of the first argument in a list.
func (s *State) position(l *List, a Args) int {
	i := s.indexOf(l.Items, a.Get(0, "", nil))
	if i < 0 {
		s.Fail("%s is not in the list", s.repr(a.Get(0, "", nil)))
	}
	return i
}

// remove takes an item out of a list. Others may still read the old items.
func (s *State) remove(l *List, i int) Value {
	if i < 0 {
		i += len(l.Items)
	}
	v, ok := itemAt(l.Items, i)
	if !ok {
		s.Fail("the list has no such item")
	}
	s.Budget.Step(len(l.Items) / bytesPerItem)
	l.Items = slices.Concat(l.Items[:i], l.Items[i+1:])
	return v
}

func entries(item func(key, value Value) Value) func(*State, *Dict, Args) Value {
	return func(s *State, d *Dict, _ Args) Value {
		l := new(List)
		for key, value := range d.All() {
			s.append(l, item(key, value))
		}
		return l
	}
}

func get(s *State, d *Dict, a Args) Value {
	key := s.guessed(a.Get(0, "", nil))
	if isBlank(key) {
		return key
	}
	if v, ok := d.Get(s.key(key)); ok {
		return v
	}
	return a.Get(1, "default", nil)
}

func pop(s *State, d *Dict, a Args) Value {
	v, i := get(s, d, a), d.find(s.key(a.Get(0, "", nil)))
	if i >= 0 {
		s.Budget.Step(d.Len())
		d.entries = slices.Delete(d.entries, i, i+1)
		d.reindex()
	} else if len(a.List) < 2 {
		s.Fail("the dictionary has no key %s", s.repr(a.Get(0, "", nil)))
	}
	return v
}

// update adds the entries of a dictionary or a list of pairs, and keywords.
func (s *State) update(d *Dict, a Args) {
	for _, from := range a.List {
		if other, ok := from.(*Dict); ok {
			from = dictMethods["items"](s, other, Args{})
		}
		for _, item := range s.Items(from) {
			pair := s.Items(item)
			if len(pair) != 2 {
				s.Fail("a dictionary needs pairs of a key and a value")
			}
			s.put(d, pair[0], pair[1])
		}
	}
	for _, k := range a.Keywords {
		s.put(d, k.Name, k.Value)
	}
}
