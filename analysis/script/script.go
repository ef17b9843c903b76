// Package script reads the SQL of tasks from a view of the graph and analyzes it, for analyses that need more than the stored
// flows: which columns a task names, which rows it reads, and how it writes its outputs.
package script

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"headwater/graph"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
)

// A Script is the analysis of a task's SQL, with the nodes that its tables resolve to.
type Script struct {
	*sql.Analysis
	// Written has the data store that each of Flows writes, or the zero ID if it is none of the graph.
	Written []graph.ID
	// Defaults are those of the analysis.
	Defaults sql.Defaults
	// Compiled is set if dbt has made the text from a template, whose lines are others.
	Compiled bool
	// Subject is the name of what runs it.
	Subject graph.Name

	settings []graph.Tag
	reported bool // by a run
	nodes    map[*sql.Table]graph.ID
	schemas  map[graph.ID][]string
	tables   map[graph.ID]graph.ID
}

// dbtKind is the kind of the jobs of dbt.
const dbtKind = "DBT"

// SettingWith returns a setting of the job that names a column of its table, such as unique_key, or "".
func (s *Script) SettingWith(column string) string {
	isSeparator := func(r rune) bool { return r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	for _, t := range s.settings {
		if slices.ContainsFunc(strings.FieldsFunc(t.Value, isSeparator), func(word string) bool { return strings.EqualFold(word, column) }) {
			return t.Name
		}
	}
	return ""
}

// Node returns the data store that a table of the analysis is, or the zero ID.
func (s *Script) Node(t *sql.Table) graph.ID { return s.nodes[t] }

// Covers reports whether a node that the script names is a data store, or the global table that this is a member of.
func (s *Script) Covers(node, store graph.ID) bool {
	return node == store || !node.IsZero() && s.tables[store] == node
}

// Schema returns the columns that the graph has for a data store of the script, or nil. They must not be modified.
func (s *Script) Schema(store graph.ID) []string {
	if columns, ok := s.schemas[store]; ok {
		return columns
	}
	return s.schemas[s.tables[store]]
}

// Reads reports whether the script reads a data store.
func (s *Script) Reads(store graph.ID) bool {
	return slices.ContainsFunc(s.Inputs, func(t *sql.Table) bool { return s.Covers(s.nodes[t], store) })
}

// Writes returns the flows that write a data store.
func (s *Script) Writes(store graph.ID) (flows []*sql.Target) {
	for i, f := range s.Flows {
		if s.Covers(s.Written[i], store) {
			flows = append(flows, f)
		}
	}
	return flows
}

// Rebuilds reports whether the script creates a data store from a query, so that the query decides its columns. That is so for
// views, CREATE TABLE … AS, and the bare queries of dbt models.
func (s *Script) Rebuilds(store graph.ID) bool {
	return slices.ContainsFunc(s.Writes(store), Creates)
}

// IsRendered reports whether the dates in a write may be those of one run, and so differ in the next: the SQL comes from a run
// and not from a definition, or it names the partition that it writes by a constant, or it writes the day by which it selects.
func (s *Script) IsRendered(write *sql.Target) bool {
	return s.reported && write.Mode != "VIEW" || slices.ContainsFunc(write.Partitions, func(b sql.Bound) bool { return b.Constant }) ||
		!Creates(write) && s.writesSelectedDay(write)
}

// IsOfRun reports whether the SQL is what a run has reported, and so may have other dates in the next one.
func (s *Script) IsOfRun() bool { return s.reported }

// Day matches days as schedulers write them into SQL.
var Day = regexp.MustCompile(`\b(19|20)\d\d-?\d\d-?\d\d`)

// writesSelectedDay reports whether a write fills a column with a constant day that is also in one of its predicates.
func (s *Script) writesSelectedDay(write *sql.Target) bool {
	for i := range write.Outputs {
		l, ok := s.ComputedBy(write, i).(*syntax.Literal)
		if ok && Day.MatchString(l.Value) && slices.ContainsFunc(write.Reads, func(r sql.Read) bool {
			return slices.ContainsFunc(r.Predicates, func(p sql.Predicate) bool { return strings.Contains(p.Text, l.Value) })
		}) {
			return true
		}
	}
	return false
}

// Creates reports whether a write creates its table from a query.
func Creates(t *sql.Target) bool {
	return t.Mode == "CREATE" || t.Mode == "VIEW" || t.Mode == "MATERIALIZED VIEW" || t.Mode == "QUERY"
}

// IsVirtual reports whether data stores of a kind have no rows of their own, but read their inputs whenever they are used.
func IsVirtual(kind string) bool {
	switch kind {
	case "VIEW", "DASHBOARD", "CHART", "METRIC", "API", "ENDPOINT", "PAGE":
		return true
	}
	return false
}
