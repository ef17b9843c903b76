// Package startext writes and reads the expressions * and * EXCEPT (a, b), with which the graph stores a star over
// unknown columns. Package fieldpath has their meaning.
package startext

import (
	"slices"
	"strconv"
	"strings"
)

const (
	plainStar    = "*"
	exceptPrefix = "* EXCEPT ("
	// separators are the characters that a name can only have in quotes.
	separators = `,() "`
)

// Format returns the expression for a star without some columns.
func Format(except []string) string {
	if len(except) == 0 {
		return plainStar
	}
	names := make([]string, len(except))
	for i, name := range except {
		names[i] = strings.ToLower(name)
		if strings.ContainsAny(name, separators) {
			names[i] = strconv.Quote(names[i])
		}
	}
	slices.Sort(names)
	return exceptPrefix + strings.Join(slices.Compact(names), ", ") + ")"
}

// Is reports whether an expression begins like a result of Format.
func Is(expression string) bool {
	return expression == plainStar || strings.HasPrefix(expression, exceptPrefix)
}

// Parse reverses Format. It returns false for any other expression.
func Parse(expression string) (except []string, ok bool) {
	rest, ok := strings.CutPrefix(expression, exceptPrefix)
	if !ok {
		return nil, expression == plainStar
	}
	for {
		var name string
		if quoted, err := strconv.QuotedPrefix(rest); err == nil && rest[0] == '"' {
			name, _ = strconv.Unquote(quoted) // QuotedPrefix has checked it
			rest = rest[len(quoted):]
		} else if end := strings.IndexAny(rest, separators); end > 0 {
			name, rest = rest[:end], rest[end:]
		}
		except = append(except, name)
		if rest, ok = strings.CutPrefix(rest, ", "); !ok {
			return except, rest == ")"
		}
	}
}
