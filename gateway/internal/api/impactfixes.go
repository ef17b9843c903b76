package api

import (
	"context"

	"headwater/analysis/affected"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/need"
)

// A fix implements the GraphQL type Fix.
type fix struct {
	Stage  FixStage
	Reason string
	Doubt  *string
	Needs  []*neededBy

	ReasonPhrase, DoubtPhrase JSON

	entry            *affected.Entry
	nodes, processes *nodeList
}

// Node implements the GraphQL field Fix.node.
func (f *fix) Node() node { return f.nodes.typed(f.entry.ID) }

// Process implements the GraphQL field Fix.process.
func (f *fix) Process() *process {
	if f.entry.Task().IsZero() {
		return nil
	}
	return &process{f.processes.get(f.entry.Task(), nil)}
}

// Owners implements the GraphQL field Fix.owners.
func (f *fix) Owners() []string { return append([]string{}, f.entry.Owners...) }

// Active implements the GraphQL field Fix.active.
func (f *fix) Active() bool { return f.entry.Activity == graph.Active }

func (w *jsonWriter) fixStage(s FixStage) { w.string(string(s)) }

// loadFixes loads what is selected of the things to fix.
func (m *impact) loadFixes(ctx context.Context, s *session, v *sharedView) ([]view.Gap, error) {
	sel := selected(ctx).at("fixes")
	l := &needLoader{listLoader{session: s, view: v}, m.result.Needs, m.result.Scripts}
	var ids, tasks []graph.ID
	var all []need.Need
	for _, f := range m.result.Fixes {
		ids, all = append(ids, f.ID), append(all, f.Needs...)
		if !f.Task().IsZero() {
			tasks = append(tasks, f.Task())
		}
	}
	nodes := l.load(ctx, sel.at("node"), graph.SortedSet(ids))
	processes := l.load(ctx, sel.at("process"), graph.SortedSet(tasks))
	described, err := l.describeInOrder(ctx, sel.at("needs"), all)
	if err != nil {
		return nil, err
	}

	m.Fixes = []*fix{}
	for _, f := range m.result.Fixes {
		stage := FixStageFirst
		if f.Later {
			stage = FixStageLater
		}
		m.Fixes = append(m.Fixes, &fix{
			Stage: stage, Reason: f.Reason(), ReasonPhrase: f.ReasonPhrase().JSON(), Doubt: optional(f.Doubt()),
			DoubtPhrase: f.DoubtPhrase().JSON(), Needs: described[:len(f.Needs)],
			entry: &f.Entry, nodes: nodes, processes: processes,
		})
		described = described[len(f.Needs):]
	}
	return l.allGaps(), nil
}
