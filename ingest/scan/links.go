package scan

import (
	"fmt"
	"net/url"
	"strings"
)

// hasPathInQuery reports whether the links with a prefix name their file in the query, as those of Azure DevOps do.
func hasPathInQuery(prefix string) bool {
	return strings.Contains(prefix, "?path=") || strings.Contains(prefix, "&path=")
}

// escapeInQuery escapes a path, except for its slashes, as the value of a query parameter.
func escapeInQuery(path string) string {
	return strings.NewReplacer("%2F", "/", "+", "%20").Replace(url.QueryEscape(path))
}

// linksAt returns the prefix of links to the files of a commit, given that for the default branch.
func linksAt(prefix, commit string) string {
	if hasPathInQuery(prefix) {
		return strings.Replace(prefix, "?path=", "?version=GC"+commit+"&path=", 1)
	}
	return strings.Replace(strings.TrimSuffix(prefix, "/")+"/", "/HEAD/", "/"+commit+"/", 1)
}

// link returns the URL of a file, or an empty string. line may be 0.
func (s *scanner) link(file string, line int) string {
	prefix := strings.TrimSuffix(s.settings.URL, "/") + "/"
	switch {
	case s.settings.URL == "":
		return ""
	case hasPathInQuery(prefix) && line > 1:
		const selection = "&line=%d&lineEnd=%d&lineStartColumn=1&lineEndColumn=1"
		return prefix + escapeInQuery(file) + fmt.Sprintf(selection, line, line+1)
	case hasPathInQuery(prefix):
		return prefix + escapeInQuery(file)
	case line > 1:
		return fmt.Sprintf("%s%s#L%d", prefix, (&url.URL{Path: file}).EscapedPath(), line)
	}
	return prefix + (&url.URL{Path: file}).EscapedPath()
}
