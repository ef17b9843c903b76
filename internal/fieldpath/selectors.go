package fieldpath

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// dots matches, in its group, a dot that selects a field of a struct, up to the name. The other alternatives skip
// comments, strings and the paths of JSON.
var dots = regexp.MustCompile(`--.*|/\*(?s:.*?)\*/|'(?:\\.|[^'\\])*'|"\$[^"]*"|:[\w.\[\]]+|(\.\s*["\x60]?)`)

// Selectors are the places at which SQL may select a field with a dot.
type Selectors struct {
	sql     string
	matches [][]int
}

// SelectorsIn finds those of a text.
func SelectorsIn(sql string) Selectors {
	return Selectors{sql, dots.FindAllStringSubmatchIndex(sql, -1)}
}

// Find returns the first that selects the last segment of a path, as offsets in bytes.
func (s Selectors) Find(path string) (start, end int, found bool) {
	name := path[strings.LastIndexByte(path, '.')+1:]
	for _, at := range s.matches {
		start, end = at[2], at[3]+len(name)
		if start < 0 || end > len(s.sql) || !strings.EqualFold(s.sql[at[3]:end], name) {
			continue
		}
		if next, _ := utf8.DecodeRuneInString(s.sql[end:]); next != '_' && !unicode.In(next, unicode.L, unicode.N) {
			return start, end, true
		}
	}
	return 0, 0, false
}
