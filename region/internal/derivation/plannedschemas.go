package derivation

import (
	"context"
	"slices"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// plannedSchemas provides the current schemas as they will be once the planned batches are written. Without it, every
// job that reports its output's schema together with its SQL would be analyzed twice.
//
// It covers the usual case, in which a contribution reports columns for the first time. After any other change, the
// affected SQL is derived again (see Engine.changedSchemas). It is safe for concurrent use.
type plannedSchemas struct {
	mu sync.Mutex // guards the fields below
	// added has the reports that the planned batches add, by node.
	added map[graph.ID][]view.ReportedFacts
	// altered has the nodes with other planned changes to their schemas, for which added is not enough.
	altered map[graph.ID]bool
	columns map[graph.ID][]string // caches the results of columnsOf
}

// A schemaView is a view that can add unwritten reports to a schema, as the views of stores can.
type schemaView interface {
	KnownColumnsWith(ctx context.Context, node graph.ID, unwritten []view.ReportedFacts) ([]string, error)
}

// maxAddedReports limits the work for a table whose schema many readers report at once.
const maxAddedReports = 16

func newPlannedSchemas() *plannedSchemas {
	return &plannedSchemas{
		added: map[graph.ID][]view.ReportedFacts{}, altered: map[graph.ID]bool{}, columns: map[graph.ID][]string{},
	}
}

// note records an edit of the facts of a node, and reports whether columnsOf accounts for all its edits so far.
func (p *plannedSchemas) note(v view.View, node graph.ID, by graph.Key, e *plan.FactsEdit) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if _, ok := v.(schemaView); !ok || p.altered[node] || hasColumns(e.OldFacts) || e.Rank == plan.RankDeclared {
		p.altered[node] = true
		return false
	}
	report := view.ReportedFacts{Rank: e.Rank, From: e.From, Contribution: by, Facts: *e.Facts}
	if e.Node != node {
		report.Alias = e.Node
	}
	p.added[node] = append(slices.Clip(p.added[node]), report)
	p.altered[node] = len(p.added[node]) == maxAddedReports
	delete(p.columns, node)
	return true
}

func hasColumns(f *graph.Facts) bool { return f != nil && len(f.Columns) > 0 }

// isAdded reports whether the schema of a node has reports that are not written yet.
func (p *plannedSchemas) isAdded(node graph.ID) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.added[node]) > 0
}

// columnsOf returns the known columns of the node that a name resolves to.
func (p *plannedSchemas) columnsOf(ctx context.Context, v view.View, name graph.Name, node graph.ID) ([]string, error) {
	p.mu.Lock()
	columns, ok := p.columns[node]
	added := p.added[node]
	p.mu.Unlock()
	if ok {
		return columns, nil
	}
	var err error
	if own, ok := v.(schemaView); ok {
		columns, err = own.KnownColumnsWith(ctx, node, added)
	} else {
		columns, _, err = view.KnownColumns(ctx, v, name)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if err == nil && len(added) == len(p.added[node]) {
		p.columns[node] = columns
	}
	return columns, err
}
