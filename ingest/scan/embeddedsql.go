package scan

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"

	"headwater/ingest/internal/program"
)

var (
	rowStatement = regexp.MustCompile(`(?is)^(select\s.+\sfrom\s|insert\s+(into|overwrite)\s|update\s+\S+\s+set\s|` +
		`delete\s+from\s|merge\s+into\s|with\s+(recursive\s+)?\w+\s+as\s*\()`)
	withClause = regexp.MustCompile(`(?i)^\s*with\s`)
	// definingStatement matches one that may take a table or a column away, also after other statements.
	definingStatement = regexp.MustCompile(`(?is)(^|;\s*)((create|drop)\s+(\w+\s+){0,3}(table|view)\s|` +
		`alter\s+table\s[^;]*\b(drop|rename)\s)`)
	leadingComments = regexp.MustCompile(`^(\s|--.*|/\*.*?\*/)*`)
	// objectQueries matches the libraries whose queries look like SQL, but name classes and their fields.
	objectQueries = regexp.MustCompile(`(?i)\.persistence\.|hibernate|doctrine|\.jpa\.`)
	// dataFrames matches the libraries with which code decides about columns without any SQL.
	dataFrames = regexp.MustCompile(`(?i)spark|pandas|polars|dataframe|ibis|flink|apache_beam`)
)

// EmbeddedSQL returns the statements in the strings of the programs that differ between two revisions, as checks. It
// does not follow the code, so it works for any language. A part that the program inserts becomes a variable.
func EmbeddedSQL(files, other map[string]string, o Options) (checks []Script) {
	s, err := parseSettings(files[SettingsFile])
	if err != nil { // Scripts reports it
		return nil
	}
	for _, file := range slices.Sorted(maps.Keys(files)) {
		text := files[file]
		if text == other[file] || !isApplicationCode(file) || s.excludes(file) {
			continue
		}
		if len(mentionsOf(file, text).Mentions.Tables) == 0 { // those of a test do not count
			continue
		}
		hasObjectQueries := sync.OnceValue(func() bool { return objectQueries.MatchString(text) })
		for _, c := range stringsOf(file, program.Code(file, text)) {
			start := c.SQL[len(leadingComments.FindString(c.SQL)):]
			isProse := len(start) > 1 && start[0] < 'a' && start[1] >= 'a' // as in "Select a file from the list"
			c.Dialect = cmp.Or(s.of(file).Dialect, o.Dialect)
			switch {
			case isProse:
				continue
			case definingStatement.MatchString(start):
				c.Problem = "the file contains DDL, but Headwater could not find where it is executed"
				c.IsProblemMinor = onlyAddsTables(start)
				c.SQL = "-- " + strings.Join(strings.Fields(start), " ")
			case strings.Contains(start, ";") && writingSQL.MatchString(start): // a script
			case !rowStatement.MatchString(start) || hasObjectQueries():
				continue
			default:
				c.assemble(file, c.isContinued)
			}
			c.Path, c.Table, c.Check = file, "SQL in "+file, true
			c.ProblemLine = c.Lines[0]
			checks = append(checks, c.Script)
		}
	}
	return checks
}

// HasOnlyEmbeddedSQL reports whether all that a program can do to tables is in the result of EmbeddedSQL.
func HasOnlyEmbeddedSQL(file, text string) bool {
	return isApplicationCode(file) && !dataFrames.MatchString(text)
}

func isApplicationCode(file string) bool {
	isCode := hasExtension(file, ".py", ".scala", ".java", ".kt", ".groovy", ".go", ".rs", ".cs", ".js", ".ts", ".rb",
		".php")
	return isCode && !strings.Contains("/"+file, "/vendor/")
}
