// Package sqlsearch searches long SQL for patterns that begin with known keywords. Package regexp runs a pattern that
// ignores case at every byte, which is much slower than looking for the keywords first.
package sqlsearch

import (
	"iter"
	"regexp"
	"slices"
	"strings"
)

// A Pattern is a regular expression that ignores case, and matches only where one of its keywords begins. A keyword
// that starts with a letter must be the start of a word. A Pattern is safe for concurrent use.
type Pattern struct {
	keywords []string
	// isFirst has the bytes with which they begin, in both cases.
	isFirst  [256]bool
	anchored *regexp.Regexp
}

// MustCompile returns the pattern for some keywords in ASCII, with spaces between them. The expression includes them.
func MustCompile(keywords, expression string) *Pattern {
	p := &Pattern{keywords: strings.Fields(keywords), anchored: regexp.MustCompile(`(?i)^(?:` + expression + `)`)}
	for _, word := range p.keywords {
		p.isFirst[strings.ToLower(word)[0]], p.isFirst[strings.ToUpper(word)[0]] = true, true
	}
	return p
}

func isWordByte(c byte) bool {
	isDigit, isLetter := '0' <= c && c <= '9', 'a' <= c|0x20 && c|0x20 <= 'z'
	return c == '_' || isDigit || isLetter
}

// find returns the bounds of the first match from an offset on. start is -1 if there is none.
func (p *Pattern) find(text string, from int) (start, end int) {
	for i := from; i < len(text); i++ {
		if !p.isFirst[text[i]] {
			continue
		} else if i > 0 && isWordByte(text[i-1]) && isWordByte(text[i]) {
			continue
		}
		rest := text[i:]
		begins := func(word string) bool { return len(rest) >= len(word) && strings.EqualFold(rest[:len(word)], word) }
		if !slices.ContainsFunc(p.keywords, begins) {
			continue
		}
		if at := p.anchored.FindStringIndex(rest); at != nil {
			return i, i + at[1]
		}
	}
	return -1, -1
}

// MatchString reports whether a text has a match.
func (p *Pattern) MatchString(text string) bool {
	start, _ := p.find(text, 0)
	return start >= 0
}

// FindStringSubmatch returns the first match and its groups, or nil.
func (p *Pattern) FindStringSubmatch(text string) []string {
	start, _ := p.find(text, 0)
	if start < 0 {
		return nil
	}
	return p.anchored.FindStringSubmatch(text[start:])
}

// All yields each match with its groups.
func (p *Pattern) All(text string) iter.Seq[[]string] {
	return func(yield func([]string) bool) {
		for start, end := p.find(text, 0); start >= 0; start, end = p.find(text, max(end, start+1)) {
			if !yield(p.anchored.FindStringSubmatch(text[start:])) {
				return
			}
		}
	}
}

// ReplaceAllStringFunc replaces each match by what replace returns for it.
func (p *Pattern) ReplaceAllStringFunc(text string, replace func(match string) string) string {
	var b strings.Builder
	copied := 0
	for start, end := p.find(text, 0); start >= 0; start, end = p.find(text, max(end, start+1)) {
		b.WriteString(text[copied:start])
		b.WriteString(replace(text[start:end]))
		copied = end
	}
	if copied == 0 {
		return text
	}
	return b.String() + text[copied:]
}
