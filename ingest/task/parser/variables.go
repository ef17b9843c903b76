package parser

import (
	"cmp"
	"maps"
	"regexp"
	"strings"

	"headwater/ingest/task/shell"
)

// variable matches $name, ${name}, ${hivevar:name} and ${name:-default}.
var variable = regexp.MustCompile(`\$\{(?:(?:hivevar|hiveconf|var|env|system|spark):)?([\w.-]+)(?::-([^{}]*))?\}|\$([A-Za-z_]\w*)`)

// replace is ReplaceAllStringFunc for the uses of variables. It charges what their values add, since a short text can use a long
// value many times.
func (r *result) replace(uses *regexp.Regexp, text string, value func(use string) string) string {
	return uses.ReplaceAllStringFunc(text, func(use string) string {
		replacement := value(use)
		r.budget.Write(len(replacement) - len(use))
		return replacement
	})
}

// maxVariableDepth is how deep variables in the values of others are replaced, as in Hive.
const maxVariableDepth = 40

// expand replaces the variables in a text that have a value, and leaves the others. Secrets have none.
func (r *reader) expand(text string) string { return r.expandAt(0, text, map[string]string{}) }

// expandAt is expand for a text within some values. done has the values that were expanded.
func (r *reader) expandAt(depth int, text string, done map[string]string) string {
	return r.result.replace(variable, text, func(use string) string {
		match := variable.FindStringSubmatch(use)
		name := match[1] + match[3]
		if shell.IsSecret(name) {
			return withoutDefault(use, name, match[2])
		}
		value, ok := r.variables[name]
		if !ok {
			return cmp.Or(match[2], use)
		}
		if depth == maxVariableDepth || !strings.Contains(value, "${") {
			return value
		}
		if _, ok := done[name]; !ok {
			done[name] = use // within its own value it stays
			done[name] = r.expandAt(depth+1, value, done)
		}
		return done[name]
	})
}

// withoutDefault returns the use of a variable without its default value, which may be empty.
func withoutDefault(use, name, value string) string {
	if value == "" {
		return use
	}
	return "${" + name + "}"
}

// mayBeSecret reports whether a setting or a parameter is better left out. It is true of more names than shell.IsSecret.
func mayBeSecret(name string) bool { return secretKey.MatchString(name) || shell.IsSecret(name) }

// overlay returns a new map with the entries of both. Those of top count.
func overlay(base, top map[string]string) map[string]string {
	all := make(map[string]string, len(base)+len(top))
	maps.Copy(all, base)
	maps.Copy(all, top)
	return all
}

var (
	parameter = regexp.MustCompile(`\$\{([A-Za-z_][\w.]*)\}`)
	// dateParameter matches DolphinScheduler's dates, such as $[yyyy-MM-dd-1].
	dateParameter = regexp.MustCompile(`\$\[[^\]]*(yyyy|MM|dd|HH)[^\]]*\]`)
)

// substitute replaces a scheduler's parameters in a text. Those that get their value from the run, or hold a secret, become
// variables that a shell accepts.
func (r *reader) substitute(text string, parameters map[string]string) string {
	const maxDepth = 4 // of parameters in the values of others
	for range maxDepth {
		text = r.result.replace(parameter, text, func(use string) string {
			name := use[2 : len(use)-1]
			value := parameters[name]
			if value == "" || mayBeSecret(name) || dateParameter.MatchString(value) {
				return use
			}
			return value
		})
	}
	text = parameter.ReplaceAllStringFunc(text, func(use string) string { return strings.ReplaceAll(use, ".", "_") })
	return dateParameter.ReplaceAllLiteralString(text, "${date}")
}
