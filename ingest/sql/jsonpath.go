package sql

import (
	"regexp"
	"strconv"
	"strings"

	"headwater/ingest/sql/syntax"
)

// constantString returns the text of a string. It may have a cast, as in the views that PostgreSQL prints.
func constantString(e syntax.Expr) (string, bool) {
	if cast, ok := e.(*syntax.Cast); ok {
		e = cast.X
	}
	if l, ok := e.(*syntax.Literal); ok && l.Kind == "STRING" {
		return l.Value, true
	}
	return "", false
}

// constantKey returns the text of a string that can name a field.
func constantKey(e syntax.Expr) (string, bool) {
	key, ok := constantString(e)
	return key, ok && isKey(key)
}

// constantKeys is constantKey for a list. It returns nil if any key is computed.
func constantKeys(list []syntax.Expr) (keys []string) {
	for _, e := range list {
		key, ok := constantKey(e)
		if !ok {
			return nil
		}
		keys = append(keys, key)
	}
	return keys
}

// isKey reports whether a text can be part of a dotted path. One with the braces of a template is computed.
func isKey(text string) bool {
	return !strings.ContainsAny(text, "*{}") && !strings.Contains("."+text+".", "..")
}

func isInteger(text string) bool {
	if text == "" || text[0] > '9' {
		return false
	}
	_, err := strconv.Atoi(text)
	return err == nil
}

// pathKeys is parsePath for an expression. A computed path has no keys.
func pathKeys(e syntax.Expr) (keys []string, isExact bool) {
	if text, ok := constantString(e); ok {
		return parsePath(text)
	}
	return nil, false
}

var (
	// pathRoot matches what precedes the steps of a JSON path.
	pathRoot = regexp.MustCompile(`^(?i:(?:lax|strict)\s+)?\$([.\[ ]|$)`)
	// pathStep matches a key, which is in one of its groups, or the subscript of an array.
	pathStep = regexp.MustCompile(`^(?:\.?"([^"\\]+)"|\.?\[\s*(?:"([^"\\]+)"|'([^'\\]+)')\s*\]|\.'([^'\\]+)'|` +
		`\.?\[(?:[-\d\s*:,#]|last|to)*\]|\.?([^.\["'?(\\]+))`)
)

// parsePath returns the keys of a path such as $.a[0]."b", a.b, /a/0/b or {a,0,b}, without the subscripts of arrays.
// If it goes on with a wildcard, a filter or a method, isExact is false and the keys are those before.
func parsePath(path string) (keys []string, isExact bool) {
	switch {
	case strings.HasPrefix(path, "/"):
		return listedKeys(strings.Split(path[1:], "/"))
	case strings.HasPrefix(path, "{") && strings.HasSuffix(path, "}"):
		return listedKeys(strings.Split(path[1:len(path)-1], ","))
	}
	if root := pathRoot.FindStringSubmatchIndex(path); root != nil {
		path = path[root[2]:]
	}
	for path != "" {
		m := pathStep.FindStringSubmatch(path)
		if m == nil {
			return keys, false
		}
		path = path[len(m[0]):]
		key := strings.Join(m[1:5], "") + strings.TrimSpace(m[5])
		if key == "" {
			continue
		}
		if !isKey(key) || strings.HasPrefix(path, "(") || strings.HasPrefix(path, `\`) {
			return keys, false
		}
		keys = append(keys, key)
	}
	return keys, true
}

// listedKeys is parsePath for a list of keys and subscripts.
func listedKeys(list []string) (keys []string, isExact bool) {
	for _, key := range list {
		key = strings.Trim(key, ` "`)
		if !isKey(key) {
			return keys, false
		}
		if !isInteger(key) {
			keys = append(keys, key)
		}
	}
	return keys, true
}
