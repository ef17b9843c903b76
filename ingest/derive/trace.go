package derive

import (
	"context"
	"slices"
	"strings"
	"sync"

	"headwater/graph"
	"headwater/ingest/sql"
	"headwater/internal/fieldpath"
)

// maxSnippet is the maximum length of an operator's text, in bytes.
const maxSnippet = 300

// An Operator is one step of a logical plan, with the SQL it was written as. Inputs are the IDs of the operators that
// feed it.
type Operator struct {
	ID      int
	Inputs  []int
	Kind    string
	Snippet string
}

// A Trace returns the operators that the flows of one process pass. It is safe for concurrent use.
type Trace struct {
	analysis *sql.Analysis
	names    *Names
	options  sql.Options

	mu    sync.Mutex // guards the fields below and analysis
	flows map[[2]graph.ID][]tracedFlow
}

// A tracedFlow is a flow of the analysis: into one output of a target, or, with output -1, into the target as a whole.
type tracedFlow struct {
	target *sql.Target
	output int
	source sql.Source
}

// Trace analyzes the SQL of a content. derived is what has been derived from it, or nil if that is not known: its tables
// have the names that were found then.
func (d *Deriver) Trace(subject graph.Name, c, derived *graph.Content, columns Columns) *Trace {
	return d.TraceContext(context.Background(), subject, c, derived, columns)
}

// TraceContext is Trace with a context that ends the analysis, and later those of Trace.Clip; see sql.Analysis.TimedOut.
func (d *Deriver) TraceContext(ctx context.Context, subject graph.Name, c, derived *graph.Content, columns Columns) *Trace {
	var find Find
	var datasets datasetNames
	if derived != nil {
		for _, list := range [...][]graph.Dataset{derived.Reads, derived.Writes} {
			for i := range list {
				datasets.add(list[i].Name, list[i].Name.Name)
			}
		}
		script := &Names{sql: c.SQL}
		find = func(table []string) (graph.Name, bool) { return script.match(&datasets, table) }
	}
	a, names, o := d.analyze(ctx, subject, c, columns, find, datasets.names...)
	return &Trace{analysis: a, names: names, options: o}
}

// Unresolved lists the tables in the SQL that may be any data store, or none.
func (t *Trace) Unresolved() (tables []string) {
	if t.names == nil {
		return nil
	}
	t.names.tables(slices.Concat(t.analysis.Inputs, t.analysis.Outputs)) // resolves them all
	for _, parts := range t.names.Unresolved() {
		tables = append(tables, strings.Join(parts, "."))
	}
	return tables
}

// Clip returns the smallest SQL that computes a column of a data store: one clip for each statement that writes it,
// after those of the temporary tables it reads. to must be a name under which the process reports the data store.
func (t *Trace) Clip(to graph.ID, column string) []sql.Clip {
	t.mu.Lock()
	defer t.mu.Unlock()
	var clips []sql.Clip
	for _, f := range t.analysis.Flows {
		if n, ok := t.Written(f); !ok || n.ID() != to {
			continue
		}
		for i := range f.Outputs {
			if f.Outputs[i].Star || fieldpath.Overlap(f.Outputs[i].Name, column) {
				clips = append(clips, t.analysis.ClipSteps(f, i, t.options)...)
			}
		}
	}
	return clips
}

// TraceOf returns the trace of an analysis whose tables have no names in a graph.
func TraceOf(a *sql.Analysis) *Trace { return &Trace{analysis: a} }

// Analysis returns the analysis.
func (t *Trace) Analysis() *sql.Analysis { return t.analysis }

// Defaults returns what has completed the names in the analysis. Another analysis of the script needs it to have the same tables.
func (t *Trace) Defaults() sql.Defaults { return t.options.Defaults }

// Name returns the name of a table of the analysis, or false if it is not a data store of the graph.
func (t *Trace) Name(table *sql.Table) (graph.Name, bool) {
	if t.names == nil {
		return graph.Name{}, false
	}
	return t.names.dataStore(table)
}

// Written returns the name of the data store that a flow writes, or false if it is not one of the graph.
func (t *Trace) Written(f *sql.Target) (graph.Name, bool) {
	if t.names == nil {
		return graph.Name{}, false
	}
	return t.names.written(f)
}

// Plan returns the operators of everything that the SQL writes, inputs first.
func (t *Trace) Plan() []Operator {
	var all []sql.PlanNode
	for _, target := range t.analysis.Targets {
		all = append(all, target.Plan...)
	}
	return t.Operators(all)
}

// Operators returns the operators of a plan, without duplicates.
func (t *Trace) Operators(plan []sql.PlanNode) []Operator {
	var all []Operator
	seen := map[int]bool{}
	for _, n := range plan {
		if !seen[n.ID] {
			seen[n.ID] = true
			all = append(all, Operator{ID: n.ID, Inputs: n.Inputs, Kind: string(n.Op), Snippet: t.analysis.Snippet(n, maxSnippet)})
		}
	}
	return all
}

// Passed returns the operators between the two ends of a flow, source first, or nil if the SQL has no such flow. The
// ends must be names under which the process reports them.
func (t *Trace) Passed(from, to graph.ID) []Operator {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.flows == nil {
		t.index()
	}
	var passed []sql.PlanNode
	for _, f := range t.flows[[2]graph.ID{from, to}] {
		passed = append(passed, t.operatorsOf(f)...)
	}
	return t.Operators(slices.DeleteFunc(passed, func(n sql.PlanNode) bool { return n.Op == sql.OpWrite }))
}

// index indexes the flows by their ends.
func (t *Trace) index() {
	t.flows = map[[2]graph.ID][]tracedFlow{}
	put := func(from *sql.Table, to graph.ID, f tracedFlow) {
		n, ok := t.Name(from)
		if !ok {
			return
		}
		id := n.ID()
		if f.source.Column != "" && f.source.Column != "*" {
			id = n.Of(f.source.Column).ID()
		}
		t.flows[[2]graph.ID{id, to}] = append(t.flows[[2]graph.ID{id, to}], f)
	}
	for _, target := range t.analysis.Flows {
		to, ok := t.Written(target)
		if !ok {
			continue
		}
		for i := range target.Outputs {
			out := &target.Outputs[i]
			for path, sources := range partsOf(out) {
				for _, s := range sources {
					put(s.Table, to.Of(path).ID(), tracedFlow{target, i, s})
				}
			}
		}
		for _, s := range target.Dependencies {
			put(s.Table, to.ID(), tracedFlow{target, -1, s})
		}
		for _, table := range target.Inputs {
			put(table, to.ID(), tracedFlow{target, -1, sql.Source{Table: table}})
		}
	}
}

// operatorsOf returns the operators that a flow passes.
func (t *Trace) operatorsOf(f tracedFlow) []sql.PlanNode {
	switch {
	case f.output >= 0:
		return t.analysis.Chain(f.target, f.output, f.source)
	case f.source.Kinds != 0:
		return t.influenced(f)
	}
	// Without a column, that is everything after a scan of the table.
	var behind []sql.PlanNode
	reached := map[int]bool{}
	for _, n := range f.target.Plan {
		if n.Table != nil && n.Op == sql.OpScan && n.Table == f.source.Table || slices.ContainsFunc(n.Inputs, func(i int) bool { return reached[i] }) {
			reached[n.ID] = true
			behind = append(behind, n)
		}
	}
	return behind
}

// influenced returns the scan of a column and the operators that use it as a key or in a condition.
func (t *Trace) influenced(f tracedFlow) []sql.PlanNode {
	var all, some []sql.PlanNode
	column := f.source.Column[strings.LastIndexByte(f.source.Column, '.')+1:]
	for _, n := range f.target.Plan {
		switch {
		case n.Op == sql.OpScan && n.Table == f.source.Table:
			some = append(some, n)
		case n.Op == sql.OpJoin && f.source.Kinds&sql.Join != 0, n.Op == sql.OpFilter && f.source.Kinds&sql.Filter != 0,
			n.Op == sql.OpAggregate && f.source.Kinds&sql.GroupBy != 0, n.Op == sql.OpSort && f.source.Kinds&sql.Sort != 0:
			all = append(all, n)
		}
	}
	named := 0
	for _, n := range all {
		if strings.Contains(strings.ToLower(n.Span.In(t.analysis.Text)), strings.ToLower(column)) {
			some = append(some, n)
			named++
		}
	}
	if named == 0 {
		return append(some, all...)
	}
	return some
}
