package api

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"headwater/analysis/backfill"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/doubt"
)

// maxBackfillRefs is how many nodes each argument of Query.backfill can name.
const maxBackfillRefs = 100

// A backfillPlan implements the GraphQL type Backfill.
type backfillPlan struct {
	Steps, Skipped []*backfillStep
	Complete       bool
	Doubts         []*Doubt
	Certain        bool
	Truncated      *Truncation
	Gaps           []view.Gap
}

// A backfillStep implements the GraphQL type BackfillStep.
type backfillStep struct {
	Task                      node
	Wave                      int
	Runs, Partitions          *DayRange
	Sequential, UnknownWindow bool
	Outputs                   []node
	Path                      []NodeID
	Reason                    string
	Doubt                     *string
}

// Backfill implements the GraphQL field Query.backfill.
func (q *query) Backfill(ctx context.Context, of []*NodeRef, from, to, partitionColumn *string, first, last []*NodeRef,
	filter *BackfillFilter, dependencies []graph.Kinds, limit int, runID *string) (*backfillPlan, error) {
	if err := q.checkBounds(0, limit); err != nil {
		return nil, err
	}
	sessionOf(ctx).preventCaching(missUntracked) // its texts have the last runs of jobs
	o := backfill.Options{Column: deref(partitionColumn), Limit: limit, SQL: q.options.SQL}
	var err error
	if o.Days.From, err = parseDay("from", from, backfill.Earliest); err != nil {
		return nil, err
	}
	if o.Days.To, err = parseDay("to", to, backfill.Latest); err != nil {
		return nil, err
	}
	if o.Kinds, err = parseKinds(dependencies, nil); err != nil {
		return nil, err
	}
	if filter != nil {
		o.Keep = filter.matches
	}
	s := sessionOf(ctx)
	v, err := s.view(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	l := listLoader{session: s, view: v}
	o.Roots, o.First, o.Last = l.find(ctx, "of", of), l.find(ctx, "first", first), l.find(ctx, "last", last)
	if l.err != nil {
		return nil, l.err
	}
	var ofRun []doubt.Doubt
	if runID != nil {
		if ofRun, err = l.startAtRun(ctx, &o, *runID); err != nil {
			return nil, err
		}
	}
	planCtx, cancel := s.readContextFor(ctx, walkShare)
	defer cancel()
	plan, err := backfill.NewPlan(planCtx, v.View, o)
	if err != nil {
		return nil, fmt.Errorf("plan the backfill: %w", err)
	}
	readCtx, cancel := s.readContext(ctx)
	defer cancel()
	p := &backfillPlan{Truncated: s.truncation(plan.Cut)}
	p.Steps, p.Skipped = l.steps(readCtx, selected(ctx).at("steps"), plan.Steps), l.steps(readCtx, selected(ctx).at("skipped"), plan.Skipped)
	if l.err != nil {
		return nil, fmt.Errorf("details of the backfill: %w", l.err)
	}
	p.Gaps = s.allGaps(v.gaps, plan.Gaps, l.gaps)
	p.Complete = p.Truncated == nil && len(p.Gaps) == 0
	b := basis{complete: p.Complete, truncated: p.Truncated, gaps: p.Gaps, own: ofRun}
	for _, root := range o.Roots {
		b.Readers, b.ByColumn = append(b.Readers, root.ID), b.ByColumn || root.ID.IsColumn()
	}
	for _, step := range slices.Concat(plan.Steps, plan.Skipped) {
		b.Readers = append(b.Readers, step.Outputs...)
	}
	p.Doubts, p.Certain, err = s.doubts(ctx, v, b)
	return p, err
}

func parseDay(argument string, text *string, otherwise backfill.Day) (backfill.Day, error) {
	if text == nil {
		return otherwise, nil
	}
	day, ok := backfill.ParseDay(*text)
	if !ok {
		return 0, badInput("%s: invalid day %q; use the form 2026-03-01", argument, truncate(*text))
	}
	return day, nil
}

// find returns the nodes that an argument names.
func (l *listLoader) find(ctx context.Context, argument string, refs []*NodeRef) (nodes []view.Node) {
	if l.err == nil && len(refs) > maxBackfillRefs {
		l.err = badInput("%s: has %d nodes; the maximum is %d", argument, len(refs), maxBackfillRefs)
	}
	for _, ref := range refs {
		if l.err != nil {
			return nil
		}
		n, gaps, err := l.session.findNode(ctx, l.view, argument, *ref, 0)
		if l.gaps, l.err = append(l.gaps, gaps...), err; err == nil {
			nodes = append(nodes, *n)
		}
	}
	return nodes
}

// steps returns steps with the selected details of their nodes.
func (l *listLoader) steps(ctx context.Context, sel selection, steps []*backfill.Step) []*backfillStep {
	var taskIDs, outputIDs []graph.ID
	for _, step := range steps {
		if taskIDs = append(taskIDs, step.Task); sel.has("outputs") {
			outputIDs = append(outputIDs, step.Outputs...)
		}
	}
	tasks, outputs := l.load(ctx, sel.at("task"), taskIDs), l.load(ctx, sel.at("outputs"), graph.SortedSet(outputIDs))
	if l.err != nil {
		return nil
	}
	days := func(r backfill.Range) *DayRange {
		return &DayRange{From: optional(r.From.String()), To: optional(r.To.String())}
	}
	list := make([]*backfillStep, len(steps))
	for i, step := range steps {
		list[i] = &backfillStep{
			Task: tasks.typed(step.Task), Wave: step.Wave, Partitions: days(step.Partitions), Sequential: step.Sequential,
			UnknownWindow: step.UnknownWindow, Outputs: outputs.allTyped(step.Outputs), Path: nodeIDs(step.Path, ""),
			Reason: step.Reason, Doubt: optional(step.Doubt),
		}
		if !step.Once {
			list[i].Runs = days(step.Runs)
		}
	}
	return list
}

// matches reports whether a task passes the filter.
func (f *BackfillFilter) matches(task *view.Node) bool {
	among := func(wanted []string, values ...string) bool {
		return len(wanted) == 0 || slices.ContainsFunc(wanted, func(w string) bool {
			return slices.ContainsFunc(values, func(v string) bool { return strings.EqualFold(v, w) })
		})
	}
	return among(f.Owners, task.Facts.Owners...) && among(f.Namespaces, task.Name.Namespace) && among(f.Kinds, task.Facts.Kind) &&
		!slices.ContainsFunc(task.Facts.Tags, func(t graph.Tag) bool {
			return len(f.WithoutTags) > 0 && among(f.WithoutTags, t.Name, t.Name+"="+t.Value)
		})
}
