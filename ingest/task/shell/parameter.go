package shell

import (
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	"mvdan.cc/sh/v3/pattern"
	"mvdan.cc/sh/v3/syntax"

	"headwater/internal/budget"
)

// operand returns the word of ${x:+word} if that is what it expands to. The word keeps its quotes.
func (sh *shell) operand(p *syntax.ParamExp) *syntax.Word {
	if p.Exp == nil || p.Param == nil || p.Exp.Op != syntax.AlternateUnset && p.Exp.Op != syntax.AlternateUnsetOrNull {
		return nil
	}
	if sh.vars != nil && sh.get(p.Param.Value).filled() == yes {
		return p.Exp.Word
	}
	return nil
}

// parameter returns the values of $x, ${x[@]}, ${x%.sql} and so on.
func (sh *shell) parameter(p *syntax.ParamExp) []Text {
	if p.Param == nil || sh.vars == nil || p.Names != 0 {
		return []Text{unknown("parameter")}
	}
	name, index := p.Param.Value, ""
	if w, ok := p.Index.(*syntax.Word); ok {
		index = w.Lit()
	}
	switch {
	case IsSecret(name): // a default is a secret too
		return []Text{unknown(name)}
	case name == "#":
		return []Text{numeral(len(sh.vars[arguments].list), !sh.vars[arguments].open)}
	case name == "@" || name == "*":
		return sh.all(p, arguments, name == "*")
	case index == "@" || index == "*":
		return sh.all(p, name, index == "*")
	case name == "$":
		return []Text{unknown("pid")}
	}
	value := sh.get(name)
	if v := sh.vars[name]; v != nil && p.Index != nil {
		i, known := sh.position(v, p.Index)
		if value = v.at(i, name); !known {
			value = unknown(name)
		}
	}
	switch {
	case p.Excl && value.known() && value.size() > 0:
		value = sh.get(value.String())
	case p.Length:
		value = numeral(utf8.RuneCountInString(value.String()), value.known())
	case p.Slice != nil:
		runes := []rune(value.String())
		if from, to, ok := sh.bounds(p.Slice, len(runes), 0); ok && value.known() {
			value = value.edited(string(runes[from:to]))
		} else {
			value = unknown(name)
		}
	}
	return []Text{sh.modified(p, name, value)}
}

// all returns the elements of an array, as one string if joined is set.
func (sh *shell) all(p *syntax.ParamExp, name string, joined bool) (values []Text) {
	v := sh.vars[name]
	if v == nil {
		return []Text{unknown(name)}
	}
	elements := v.elements(name)
	sh.spend(len(elements), 0)
	if p.Length {
		return []Text{numeral(len(elements), !v.open && join(elements, "").known())}
	}
	if p.Slice != nil {
		first := 0
		if name == arguments {
			first = 1
		}
		from, to, ok := sh.bounds(p.Slice, len(elements), first)
		if !ok || v.open && from == len(elements) {
			return []Text{unknown(name)}
		}
		elements = elements[from:to]
	}
	for i, element := range elements {
		switch {
		case !p.Excl:
			values = append(values, sh.modified(p, name, element))
		case i < len(v.keys):
			values = append(values, plain(v.keys[i]))
		default:
			values = append(values, numeral(i, !v.associative && i < len(v.list)))
		}
	}
	if joined {
		separators := sh.separators()
		return []Text{join(values, separators[:min(1, len(separators))])}
	}
	return values
}

// bounds returns the range that ${x:offset:length} selects of n elements, which are counted from first.
func (sh *shell) bounds(s *syntax.Slice, n, first int) (from, to int, known bool) {
	if known = true; s.Offset != nil {
		from, known = sh.number(s.Offset)
	}
	if from < 0 {
		from += n
	} else {
		from = max(0, from-first)
	}
	if from < 0 || from > n {
		return n, n, known
	}
	if s.Length == nil {
		return from, n, known
	}
	length, ok := sh.number(s.Length)
	if length < 0 {
		return from, max(from, n+length), known && ok
	}
	return from, from + min(length, n-from), known && ok
}

// modified applies the operator of an expansion to a value.
func (sh *shell) modified(p *syntax.ParamExp, name string, value Text) Text {
	if p.Repl != nil {
		return sh.replaced(p.Repl, name, value)
	} else if p.Exp == nil {
		return value
	}
	switch op := p.Exp.Op; op {
	case syntax.DefaultUnset, syntax.DefaultUnsetOrNull, syntax.AssignUnset, syntax.AssignUnsetOrNull:
		// A default counts for a variable of the environment, but not for an argument.
		if value.filled() == no || value.opaque() && sh.vars[name] == nil && isName(name) {
			if value = sh.word(p.Exp.Word); op == syntax.AssignUnset || op == syntax.AssignUnsetOrNull {
				sh.set(name, value)
			}
		}
		return value
	case syntax.ErrorUnset, syntax.ErrorUnsetOrNull:
		return value
	case syntax.AlternateUnset, syntax.AlternateUnsetOrNull:
		if value.filled() != maybe {
			return nil
		}
	case syntax.RemSmallPrefix, syntax.RemLargePrefix, syntax.RemSmallSuffix, syntax.RemLargeSuffix:
		return sh.trimmed(p.Exp, name, value)
	case syntax.UpperAll, syntax.LowerAll:
		if value.known() && op == syntax.UpperAll {
			return value.edited(strings.ToUpper(value.String()))
		} else if value.known() {
			return value.edited(strings.ToLower(value.String()))
		}
	}
	return unknown(name)
}

// compile returns the regular expression for a pattern, within a format in which %s is the pattern. It returns nil if the pattern
// is not known or not valid.
func (sh *shell) compile(p Text, mode pattern.Mode, format string) *regexp.Regexp {
	sh.spend(10+p.size(), 0)
	expression, err := pattern.Regexp(p.String(), mode)
	if err != nil || !p.known() {
		return nil
	}
	re, _ := regexp.Compile("(?s)" + strings.Replace(format, "%s", "(?:"+expression+")", 1))
	return re
}

// spendOnMatch charges a search, whose time is at most the product of the lengths of the expression and the text.
func (sh *shell) spendOnMatch(re *regexp.Regexp, text string) {
	sh.spend(budget.Product(len(text), len(re.String()))/64, 0)
}

// trimmed removes a prefix or a suffix. Unknown parts are taken not to contain what the pattern looks for.
func (sh *shell) trimmed(x *syntax.Expansion, name string, value Text) Text {
	mode, format := pattern.Mode(0), "^%s(.*)$"
	switch x.Op {
	case syntax.RemSmallPrefix:
		mode = pattern.Shortest
	case syntax.RemSmallSuffix:
		format = "^(.*)%s$"
	case syntax.RemLargeSuffix:
		format = "^(.*?)%s$"
	}
	re, s := sh.compile(sh.pattern(x.Word), mode, format), value.marked()
	if re == nil {
		return unknown(name)
	}
	sh.spendOnMatch(re, s)
	if match := re.FindStringSubmatch(s); match != nil {
		s = match[len(match)-1]
	}
	if strings.Count(s, openMark) != strings.Count(s, closeMark) {
		return unknown(name)
	}
	return value.edited(s)
}

func (sh *shell) replaced(r *syntax.Replace, name string, value Text) Text {
	p, format := sh.pattern(r.Orig), "%s"
	if s := p.marked(); strings.HasPrefix(s, "#") {
		p, format = p.edited(s[1:]), "^%s"
	} else if strings.HasPrefix(s, "%") {
		p, format = p.edited(s[1:]), "%s$"
	}
	re := sh.compile(p, 0, format)
	if re == nil {
		return unknown(name)
	}
	return sh.substitute(value, re, sh.word(r.With), r.All)
}

// substitute replaces the first match in the known parts of a text, or all of them.
func (sh *shell) substitute(t Text, re *regexp.Regexp, with Text, all bool) (result Text) {
	replacement, done, size := with.marked(), false, 0
	for _, p := range t {
		if p.unknown {
			result = append(result, p)
			continue
		}
		sh.spendOnMatch(re, p.text)
		result = append(result, unmarked(re.ReplaceAllStringFunc(p.text, func(match string) string {
			if done && !all {
				return match
			}
			done, size = true, size+len(replacement)
			budget.Shell.Value.Enforce(size)
			return replacement
		}), p)...)
	}
	return result
}

func numeral(n int, known bool) Text {
	if !known {
		return unknown("number")
	}
	return plain(strconv.Itoa(n))
}
