package scan

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// properEnd matches the last characters of a file that someone has finished writing.
var properEnd = regexp.MustCompile(`(?i)(\n|[;)/"']|\b(end|go|fi|done|esac)) ?\z`)

// isTruncated reports whether a problem shows that a file stops in the middle of a statement, string or comment.
// A file with nothing but one unfinished statement is more likely a draft.
func isTruncated(text string, p ingest.Problem) bool {
	const tail = 8
	if properEnd.MatchString(text[max(0, len(text)-tail):]) {
		return false
	}
	isUnfinished := p.Detail.Code().Has(problem.Unfinished) && p.Line > strings.Count(text, "\n")
	return p.Detail.Code().Has(problem.NeverClosed) || isUnfinished && strings.Contains(text, ";")
}

// unreadOfTruncated returns the lost ends of truncated scripts. Their text is gone, so they are suspected of writing
// the tables that nothing writes and of reading those that nothing reads.
func (s *scanner) unreadOfTruncated() (list []ingest.Unread) {
	texts := map[string]string{}
	for _, f := range s.files {
		if f.kind == sqlKind || f.kind == shellKind {
			texts[f.path] = f.text
		}
	}
	looseEnds := sync.OnceValue(s.looseEnds)
	for _, p := range s.listing.Problems {
		text, isScript := texts[p.Where]
		if !isScript || !isTruncated(text, p) {
			continue
		}
		delete(texts, p.Where)
		u := ingest.Unread{Where: p.Where, Line: strings.Count(text, "\n") + 1}.Because(problem.FileTruncated.New())
		u.Mentions.Add(looseEnds().Tables...)
		if len(u.Mentions.Tables) > 0 {
			list = append(list, u)
		}
	}
	return list
}

// looseEnds returns the tables without upstream tables as writes, and those without downstream tables as reads.
func (s *scanner) looseEnds() (ends mention.Set) {
	used := map[graph.Name]mention.Use{}
	connect := func(from, to []graph.Name) {
		for _, target := range to {
			for _, source := range from {
				used[source] |= mention.Reads
				used[target] |= mention.Writes
			}
		}
	}
	for table, sources := range s.sourcesOfTables() {
		connect(slices.DeleteFunc(sources, func(n graph.Name) bool { return n == table }), []graph.Name{table})
	}
	for _, j := range s.jobs {
		var transfers reach
		transfers.addSteps(j.steps...)
		connect(transfers.reads, transfers.writes)
	}

	var tables []mention.Table
	for n := range s.tables() {
		if missing := (mention.Reads | mention.Writes) &^ used[n]; missing != 0 {
			tables = append(tables, mention.Named(n.Name, missing))
		}
	}
	ends.Add(tables...)
	return ends
}
