package parser

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/naming"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

// A stream is the rows of one table or topic, in a job that carries several.
type stream struct {
	rows
	// id is the name by which the job knows it: database.table, schema.table or that of a topic.
	id string
}

// lastPart returns what follows the last dot of a name.
func lastPart(name string) string { return name[strings.LastIndexByte(name, '.')+1:] }

// allTables returns the known tables in the current schema of a database, without that. If there are none, it reports so.
func (r *reader) allTables(line int, db task.Database) (names []string) {
	for _, name := range r.Tables(db.Namespace) {
		if tableIn(db, lastPart(name)).Name == name {
			names = append(names, lastPart(name))
		}
	}
	if names == nil {
		r.problem(line, problem.AllTablesUnknown.New(cmp.Or(db.Schema, "a database")))
	} else {
		r.dependOnTables(db.Namespace, strings.TrimSuffix(tableIn(db, "0").Name, "0"), oneWord)
	}
	return names
}

// wholeMatch compiles a regular expression that must match a whole name. If it is not valid, it reports that and returns one
// that matches nothing.
func (r *reader) wholeMatch(line int, expression string) *regexp.Regexp {
	re, err := regexp.Compile("^(?:" + strings.ReplaceAll(expression, "(?<", "(?P<") + ")$")
	if err != nil {
		r.problem(line, problem.PatternInvalid.New(expression))
		return regexp.MustCompile(`[^\s\S]`)
	}
	return re
}

// anyOf is wholeMatch for a list of expressions, in which case is ignored.
func (r *reader) anyOf(line int, expressions []string) *regexp.Regexp {
	return r.wholeMatch(line, "(?i)"+strings.Join(expressions, "|"))
}

var literalPattern = regexp.MustCompile(`^\^?((?:[\pL\w-]|\\?\.|\$\{\w+\})+)\$?$`)

// capture returns the tables or topics that regular expressions select. One that is a plain name needs no catalog. In a
// database with schemas, they are for schema.table. hints are the ids of tables that may exist besides the known ones.
func (r *reader) capture(line int, db task.Database, patterns, hints []string) (streams []stream) {
	prefix := ""
	if database, _, _ := strings.Cut(db.Schema, "."); database != "" && hasSchemas(db) {
		prefix = database + "."
	}
	var known []string
	for _, name := range r.Tables(db.Namespace) {
		if len(name) > len(prefix) && strings.EqualFold(name[:len(prefix)], prefix) {
			known = append(known, name[len(prefix):])
		}
	}
	seen := map[task.Ref]bool{}
	for _, pattern := range patterns {
		var ids []string
		if literal := literalPattern.FindStringSubmatch(pattern); literal != nil {
			ids = []string{strings.ReplaceAll(literal[1], `\`, "")}
		} else {
			re := r.anyOf(line, []string{pattern})
			differs := func(id string) bool { return !re.MatchString(id) }
			if ids = slices.DeleteFunc(slices.Clone(known), differs); len(ids) == 0 {
				r.problem(line, problem.PatternUnmatched.New(db.Namespace, pattern))
			} else {
				r.dependOnTables(db.Namespace, prefix, re)
			}
			ids = append(ids, slices.DeleteFunc(slices.Clone(hints), differs)...)
		}
		for _, id := range ids {
			if ref, ok := r.table(line, db, id); ok && !seen[ref] {
				streams, seen[ref] = append(streams, stream{r.readAll(ref), id}), true
			}
		}
	}
	return streams
}

// hasSchemas reports whether the names of a database's tables have three parts.
func hasSchemas(db task.Database) bool {
	c := naming.Connection{Platform: naming.PlatformOf(db.Namespace), Database: "d"}
	return len(naming.Parts(c.Table("s.t"))) == 3
}

var javaGroup = regexp.MustCompile(`\$(\d)`)

// replaceJava returns a name with the matches of an expression replaced as Java does it.
func replaceJava(re *regexp.Regexp, name, replacement string) string {
	return re.ReplaceAllString(name, javaGroup.ReplaceAllString(replacement, "$${$1}"))
}
