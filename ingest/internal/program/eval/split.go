package eval

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"headwater/ingest/internal/program/syntax"
)

var (
	whitespace = regexp.MustCompile(`[\s\v]+`)
	lineBreak  = regexp.MustCompile(`\r\n|\r|\n`)
)

// stepsToCompile is charged for each regular expression that a program brings.
const stepsToCompile = 200

// separators returns the start and the end of each match in a text, except for the matches within placeholders.
func separators(s string, pattern *regexp.Regexp) [][]int {
	placeholders := placeholder.FindAllStringIndex(s, -1)
	return slices.DeleteFunc(pattern.FindAllStringIndex(s, -1), func(at []int) bool {
		for len(placeholders) > 0 && placeholders[0][1] <= at[0] {
			placeholders = placeholders[1:]
		}
		return len(placeholders) > 0 && placeholders[0][0] < at[1]
	})
}

// between returns the parts of a text before, between and after some separators.
func between(s string, separators [][]int) (parts []string) {
	start := 0
	for _, at := range separators {
		parts, start = append(parts, s[start:at[0]]), at[1]
	}
	return append(parts, s[start:])
}

// splitLines returns the lines of a text. A final line break begins no further line.
func splitLines(s string, keepEnds bool) []string {
	breaks := separators(s, lineBreak)
	if keepEnds {
		for _, at := range breaks {
			at[0] = at[1]
		}
	}
	lines := between(s, breaks)
	if last := len(lines) - 1; lines[last] == "" {
		return lines[:last]
	}
	return lines
}

// split is the method of that name in all three languages, and Python's rsplit.
func split(m *Machine, s string, a Args) Value {
	m.charge(len(s))
	if m.Language() != syntax.Python {
		return splitByPattern(m, s, a)
	}
	most, isLimited := a.Get(1, "maxsplit").(int)
	isLimited = isLimited && most >= 0
	fromRight := a.Name == "rsplit"

	// Without a separator, runs of blanks separate. Those at the ends don't, but the unsplit rest keeps them.
	var found [][]int
	text := s
	if separator := a.Get(0, "sep"); separator != nil {
		found = occurrences(s, m.Text(separator))
	} else {
		text = strings.Trim(s, blanks)
		if text == "" {
			return ListOf[string]()
		}
		if isLimited && most < len(separators(text, whitespace))+1 {
			text = strings.TrimLeft(s, blanks)
			if fromRight {
				text = strings.TrimRight(s, blanks)
			}
		}
		found = separators(text, whitespace)
	}

	if isLimited && most < len(found) {
		if fromRight {
			found = found[len(found)-most:]
		} else {
			found = found[:most]
		}
	}
	return m.Pieces(s, between(text, found))
}

// occurrences is separators for a plain text.
func occurrences(s, separator string) (found [][]int) {
	for at := 0; at < len(s) && separator != ""; {
		switch {
		case strings.HasPrefix(s[at:], separator):
			found = append(found, []int{at, at + len(separator)})
			at += len(separator)
		case strings.HasPrefix(s[at:], openMark):
			at += max(1, strings.Index(s[at:], closeMark))
		default:
			at++
		}
	}
	return found
}

// splitByPattern is split of Java and Scala, whose separator is a regular expression.
func splitByPattern(m *Machine, s string, a Args) Value {
	// One character is no pattern: Scala has a method for characters, and no program splits at the pattern ".".
	var found [][]int
	expression := m.Text(a.Get(0))
	if utf8.RuneCountInString(expression) == 1 || IsVague(expression) {
		found = occurrences(s, expression)
	} else {
		m.step(stepsToCompile)
		m.charge(len(s) * len(expression))
		pattern, err := regexp.Compile(expression)
		if err != nil {
			return m.Derived(s)
		}
		found = slices.DeleteFunc(separators(s, pattern), func(at []int) bool { return at[1] == 0 })
	}

	// A positive limit is the most parts. Without a limit, empty parts at the end are dropped.
	limit, _ := a.Get(1).(int)
	if limit > 0 {
		found = found[:min(len(found), limit-1)]
	}
	parts := between(s, found)
	for limit == 0 && len(found) > 0 && len(parts) > 0 && parts[len(parts)-1] == "" {
		parts = parts[:len(parts)-1]
	}
	return m.Pieces(s, parts)
}
