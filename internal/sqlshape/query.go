package sqlshape

import "regexp"

// queryStart excludes a dot after the keyword, which would make it the start of a path, as in Graphite.
var queryStart = regexp.MustCompile(`(?is)^(\s|\(|(--|#)[^\n]*\n|/\*.*?\*/)*(select|with)\b[^.]`)

// IsQuery reports whether the first word of a text, after any comments and parentheses, is SELECT or WITH.
func IsQuery(text string) bool { return queryStart.MatchString(text) }
