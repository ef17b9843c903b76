package audit

import (
	"regexp"
	"strings"

	"headwater/graph"
	"headwater/ingest/querylog"
)

var (
	startsQuery = regexp.MustCompile(`(?i)^[( ]*(select|with|from)\b`)
	startsCall  = regexp.MustCompile(`(?i)(^|; ?|\b(begin|then|else|do) )(call|execute immediate)\b`)
	writesRows  = regexp.MustCompile(`(?i)\b(insert|merge|update|create)\b.*;.*\w`)
)

// withDestination returns folded SQL whose last query fills a table, by the names of its columns. A job of BigQuery also has a
// destination if its statement names that itself, or if the rows only go to the cache of results. The SQL then stays as it is.
func withDestination(folded, destination, namespace string) string {
	destination = strings.ReplaceAll(destination, "`", "")
	if i := strings.LastIndexByte(destination, ':'); i >= 0 && strings.Count(destination[i:], ".") == 1 { // project:dataset.table
		destination = destination[:i] + "." + destination[i+1:]
	}
	text := strings.TrimRight(folded, "; ")
	start := strings.LastIndexByte(text, ';') + 1 // temporary functions may precede the query
	if !startsQuery.MatchString(text[start:]) || isInternal(graph.Name{Namespace: namespace, Name: destination}) {
		return folded
	}
	// The log does not say whether the job appends. As inserts, several jobs that fill one table are a process each.
	return text[:start] + "INSERT INTO `" + destination + "` BY NAME " + strings.TrimSpace(text[start:])
}

// hidesChildJobs reports whether a query is a script of BigQuery whose text does not show what it has written: it calls a procedure,
// builds a statement, or has failed at an unknown point after a write.
func hidesChildJobs(e *execution) bool {
	if e.Dialect != "bigquery" {
		return false
	}
	if e.State == querylog.Failed {
		return writesRows.MatchString(e.Statement)
	}
	return startsCall.MatchString(e.Statement) && !strings.HasPrefix(strings.ToUpper(e.Statement), "CREATE ")
}
