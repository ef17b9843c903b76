// Package script reads the SQL of tasks from a view of the graph and analyzes it, for analyses that need more than the stored
// flows: which columns a task names, which rows it reads, and how it writes its outputs.
package script

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/derive"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/ingest/task"
)

// A Loader loads scripts, and analyzes each at most once. It is not safe for concurrent use.
type Loader struct {
	// Gaps are the regions that have not responded so far.
	Gaps []view.Gap

	view    view.View
	deriver *derive.Deriver
	reports map[graph.ID]*report // nil for a subject without SQL
	schemas map[graph.ID][]string
}

// A report is the SQL of a subject that counts, with the contents that were derived from SQL, by origin.
type report struct {
	plan.Version
	derived map[string]*graph.Content
	script  *Script
}

// NewLoader returns a loader over a view. If deriver is nil, no task has a script.
func NewLoader(v view.View, deriver *derive.Deriver) *Loader {
	return &Loader{view: v, deriver: deriver, reports: map[graph.ID]*report{}, schemas: map[graph.ID][]string{}}
}

// Load reads the SQL of several subjects in one request, so that Script and Text need none for them.
func (l *Loader) Load(ctx context.Context, subjects []graph.ID) error {
	var missing []graph.ID
	for _, id := range subjects {
		if _, ok := l.reports[id]; !ok {
			l.reports[id], missing = nil, append(missing, id)
		}
	}
	if len(missing) == 0 || l.deriver == nil {
		return nil
	}
	derived := map[graph.ID]map[string]*graph.Content{}
	gaps, err := l.view.Contributions(ctx, missing, func(v plan.Version) error {
		origin, isDerived := graph.SourceOrigin(v.Record.Origin)
		if v.Content == nil || !isDerived && (v.Content.SQL == "" || v.Content.SQL == graph.Withheld) {
			return nil
		}
		id := v.Record.Subject.ID()
		if derived[id] == nil {
			derived[id] = map[string]*graph.Content{}
		}
		if have := l.reports[id]; isDerived {
			derived[id][origin] = v.Content
		} else if have == nil || plan.CompareTexts(&v, &have.Version) < 0 {
			l.reports[id] = &report{Version: v, derived: derived[id]}
		}
		return nil
	})
	l.Gaps = append(l.Gaps, gaps...)
	return err
}

// Text returns the SQL of a subject that has been loaded, or "".
func (l *Loader) Text(subject graph.ID) string {
	if r := l.reports[subject]; r != nil {
		return r.Content.SQL
	}
	return ""
}

// Dialect returns the dialect that is reported for the SQL of a subject that has been loaded, or "".
func (l *Loader) Dialect(subject graph.ID) string {
	if r := l.reports[subject]; r != nil {
		return r.Content.Dialect
	}
	return ""
}

// Script returns the analysis of a subject's SQL, or nil if it has none or the analysis exceeds its own time limit. It returns
// the error of ctx if that ends first.
func (l *Loader) Script(ctx context.Context, subject graph.ID) (*Script, error) {
	if err := l.Load(ctx, []graph.ID{subject}); err != nil {
		return nil, err
	}
	r := l.reports[subject]
	if r == nil {
		return nil, nil
	}
	if r.script != nil {
		return r.script, nil
	}
	var failed error
	resolve := func(n graph.Name, ok bool) (id graph.ID) {
		if ok && failed == nil {
			id, failed = l.view.Resolve(ctx, n.ID())
		}
		return id
	}
	derived := cmp.Or(r.derived[r.Record.Origin], new(graph.Content))
	trace := l.deriver.TraceContext(ctx, r.ReportedName(), r.Content, derived, func(n graph.Name) (columns []string, known bool) {
		if id := resolve(n, true); failed == nil {
			columns, failed = l.schema(ctx, id)
		}
		return columns, len(columns) > 0
	})
	s := &Script{Analysis: trace.Analysis(), Defaults: trace.Defaults(), nodes: map[*sql.Table]graph.ID{}, schemas: l.schemas}
	s.reported = graph.System(r.Record.Origin) != task.Origin
	for _, t := range s.Tables {
		s.nodes[t] = resolve(trace.Name(t))
	}
	for _, f := range s.Flows {
		s.Written = append(s.Written, resolve(trace.Written(f)))
	}
	if err := cmp.Or(failed, ctx.Err()); err != nil {
		return nil, err
	}
	if s.TimedOut {
		l.reports[subject] = nil
		return nil, nil
	}
	r.script = s
	return s, nil
}

func (l *Loader) schema(ctx context.Context, table graph.ID) ([]string, error) {
	paths, ok := l.schemas[table]
	if ok {
		return paths, nil
	}
	gaps, err := l.view.Nodes(ctx, []graph.ID{table}, 0, func(n view.Node) error {
		for _, f := range n.Facts.Columns {
			paths = append(paths, f.Path)
		}
		return nil
	})
	l.Gaps, l.schemas[table] = append(l.Gaps, gaps...), paths
	return paths, err
}

// A Script is the analysis of a task's SQL, with the nodes that its tables resolve to.
type Script struct {
	*sql.Analysis
	// Written has the data store that each of Flows writes, or the zero ID if it is none of the graph.
	Written []graph.ID
	// Defaults are those of the analysis.
	Defaults sql.Defaults

	reported bool // by a run
	nodes    map[*sql.Table]graph.ID
	schemas  map[graph.ID][]string
}

// Node returns the data store that a table of the analysis is, or the zero ID.
func (s *Script) Node(t *sql.Table) graph.ID { return s.nodes[t] }

// Schema returns the columns that the graph has for a data store of the script, or nil. They must not be modified.
func (s *Script) Schema(store graph.ID) []string { return s.schemas[store] }

// Reads reports whether the script reads a data store.
func (s *Script) Reads(store graph.ID) bool {
	return slices.ContainsFunc(s.Inputs, func(t *sql.Table) bool { return s.nodes[t] == store })
}

// Writes returns the flows that write a data store.
func (s *Script) Writes(store graph.ID) (flows []*sql.Target) {
	for i, f := range s.Flows {
		if s.Written[i] == store {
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
