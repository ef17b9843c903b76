package audit

import (
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/querylog"
	"headwater/ingest/sql/syntax"
)

// withDestination returns folded SQL whose last query fills a table, by the names of its columns. A job of BigQuery also has a
// destination if its statement names that itself, or if the rows only go to the cache of results. The SQL then stays as it is.
func withDestination(folded, destination, namespace string) string {
	destination = standardName(destination)
	if isInternal(graph.Name{Namespace: namespace, Name: destination}) {
		return folded
	}
	text := strings.TrimRight(folded, "; ")
	start := strings.LastIndexByte(text, ';') + 1 // temporary functions may precede the query
	if !isQuery(text[start:]) {
		return folded
	}
	// The log does not say whether the job appends. As inserts, several jobs that fill one table are a process each.
	return text[:start] + "INSERT INTO `" + destination + "` BY NAME " + strings.TrimSpace(text[start:])
}

// isQuery reports whether a statement of BigQuery only reads.
func isQuery(text string) bool {
	parsed := syntax.Parse(text, syntax.Lookup("bigquery")).Statements
	if len(parsed) != 1 {
		return false
	}
	t := traitsOf(parsed[0])
	return t.movesRows && !t.mayWrite
}

// standardName returns the name of a table without quotes, and with a dot in place of the colon of project:dataset.table.
func standardName(name string) string {
	name = strings.ReplaceAll(name, "`", "")
	if i := strings.LastIndexByte(name, ':'); i >= 0 && strings.Count(name[i:], ".") == 1 {
		return name[:i] + "." + name[i+1:]
	}
	return name
}

// legacyName matches a quoted name of legacy SQL, which may end with a decorator.
var legacyName = regexp.MustCompile(`\[([\w.:-]+)(?:[@$][\w-]*)?\]`)

// legacyFrom tells legacy SQL in a log without dialects.
var legacyFrom = regexp.MustCompile(`(?im)^[^-#'"/\n]*\bfrom\s+\[[\w.-]+:\w+\.`)

// translateLegacySQL makes the names of a query readable. The rest differs too much from GoogleSQL to be trusted: a comma is a union,
// and functions choose tables. So the statement counts like one that is cut, into whose target all listed tables flow as a whole.
func (e *execution) translateLegacySQL() {
	e.LegacySQL, e.untranslated = true, syntax.FoldLiterals(strings.ToValidUTF8(e.Statement, "\ufffd"), syntax.Lookup(e.Dialect))
	if e.Destination != "" {
		e.untranslated = withDestination(e.untranslated, e.Destination, e.Namespace)
	}
	e.Statement = legacyName.ReplaceAllStringFunc(e.Statement, func(name string) string {
		return "`" + standardName(legacyName.FindStringSubmatch(name)[1]) + "`"
	})
	e.Reads, e.Truncated = slices.Concat(e.Reads, e.Tables), "it is in legacy SQL, of which only the tables are followed"
}

// hidesChildJobs reports whether a query is a script of BigQuery whose text does not show what it has written: it calls a procedure,
// builds a statement, or has failed at an unknown point after a write.
func hidesChildJobs(e *execution, statements []*statement) bool {
	if e.Dialect != "bigquery" {
		return false
	}
	if e.State != querylog.Failed {
		return slices.ContainsFunc(statements, func(s *statement) bool { return s.callsRoutine && !s.definesRoutine })
	}

	// A failed query is not analyzed.
	hasWritten, goesOn := false, false
	for _, top := range syntax.Parse(e.Statement, syntax.Lookup(e.Dialect)).Statements {
		syntax.Inspect(top, func(n syntax.Node) bool {
			s, isStatement := n.(*syntax.Statement)
			if !isStatement {
				return true
			}
			if _, isBlock := s.Body.(*syntax.Block); isBlock {
				return true
			}
			goesOn, hasWritten = goesOn || hasWritten, hasWritten || traitsOf(s).mayWrite
			return false
		})
	}
	return goesOn
}
