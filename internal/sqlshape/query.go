package sqlshape

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// IsQuery reports whether the first word of a text, after any comments and parentheses, is SELECT, WITH or one of some
// further keywords in upper case. Before a dot, the word is the start of a path, as in Graphite.
func IsQuery(text string, further ...string) bool {
	word, rest := syntax.FirstWord(text)
	isKeyword := word == "SELECT" || word == "WITH" || slices.Contains(further, word)
	return isKeyword && rest != "" && !strings.HasPrefix(rest, ".")
}
