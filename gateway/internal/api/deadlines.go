package api

import (
	"cmp"
	"context"
	"encoding/hex"
	"fmt"
	"slices"
	"time"

	"headwater/analysis/deadline"
	"headwater/analysis/health"
	"headwater/gateway/catalog"
	"headwater/gateway/core"
	"headwater/graph"
	"headwater/internal/doubt"
)

// predict returns the predictions for all cores, or those with a name unless it is nil.
func (a *runAnalysis) predict(ctx context.Context, name *string, limit int) (deadline.Answer, error) {
	ctx, cancel := a.readContext(ctx)
	defer cancel()
	list, err := core.AllWithHistory(ctx, a.view, a.past(), a.catalogState(ctx), a.untracked().Runs)
	if err != nil {
		return deadline.Answer{}, err
	}
	if list.Cores, err = a.visibleCores(ctx, list.Cores); err != nil {
		return deadline.Answer{}, err
	}
	// All are predicted, since the priority of a task comes from every core that needs it.
	answer, err := deadline.Predict(ctx, a.view.View, a.untracked().Runs, list.Cores, a.at, limit)
	answer.Cut, answer.Gaps = answer.Cut || list.Cut, append(answer.Gaps, list.Gaps...)
	if err != nil || name == nil {
		return answer, err
	}
	answer.Predictions = slices.DeleteFunc(answer.Predictions, func(p *deadline.Prediction) bool { return p.Name != *name && p.Entry != *name })
	switch missing := fmt.Sprintf("name: there is no deadline %q", truncate(*name)); {
	case len(answer.Predictions) > 0:
		return answer, nil
	case len(answer.Gaps) > 0:
		return answer, gapError(missing+", but not all regions responded", answer.Gaps)
	default:
		return answer, &clientError{code: codeNotFound, message: missing}
	}
}

// visibleCores leaves out the cores whose nodes the client may not see.
func (a *runAnalysis) visibleCores(ctx context.Context, cores []deadline.Core) ([]deadline.Core, error) {
	ids := make([]graph.ID, len(cores))
	for i, c := range cores {
		ids[i] = c.Node
	}
	shown, err := a.view.restricted.Conceal(ctx, ids...)
	if err != nil {
		return nil, err
	}
	visible := cores[:0]
	for i, c := range cores {
		if shown[i] == c.Node {
			visible = append(visible, c)
		}
	}
	return visible, nil
}

// Deadlines implements the GraphQL field Query.deadlines.
func (q *query) Deadlines(ctx context.Context, name *string, through *NodeRef, at *string, first, limit int) (*Deadlines, error) {
	if _, err := checkFirst(&first, 0); err != nil {
		return nil, err
	}
	if err := q.checkBounds(0, limit); err != nil {
		return nil, err
	}
	a, err := newRunAnalysis(ctx, at)
	if err != nil {
		return nil, err
	}
	answer, err := a.predict(ctx, name, limit)
	if err != nil {
		return nil, err
	}
	predictions := answer.Predictions
	if through != nil {
		n, err := a.find(ctx, "through", *through)
		if err != nil {
			return nil, err
		}
		predictions = slices.DeleteFunc(predictions, func(p *deadline.Prediction) bool { return !slices.Contains(p.Chain, n.ID.Base()) })
	}
	all := &Deadlines{TotalCount: len(predictions)}
	predictions = predictions[:min(first, len(predictions))]
	var ids []graph.ID
	for _, p := range predictions {
		ids = append(append(ids, p.Node), p.Chain...)
	}
	if err := a.load(ctx, ids, deadlineNodePaths()...); err != nil {
		return nil, fmt.Errorf("deadlines: %w", err)
	}
	for _, p := range predictions {
		all.Deadlines = append(all.Deadlines, a.deadline(p))
	}
	all.Complete, all.Truncated, all.Gaps = a.completeness(answer.Cut, answer.Gaps)
	ids = graph.SortedSet(ids)
	all.Doubts, all.Certain, err = a.doubts(ctx, a.view, basis{
		Scope: doubt.Scope{Writers: ids}, runsOf: ids, complete: all.Complete, truncated: all.Truncated, gaps: gapValues(all.Gaps),
	})
	return all, err
}

// deadlineNodePaths returns where a field deadlines has nodes.
func deadlineNodePaths() (paths [][]string) {
	for _, path := range [][]string{
		{"node"}, {"silent"}, {"failedTests", "node"}, {"blame", "process"}, {"tasks", "process"}, {"criticalPath", "process"}, {"owners", "tasks", "process"},
	} {
		paths = append(paths, append([]string{"deadlines"}, path...))
	}
	return paths
}

func (a *runAnalysis) deadline(p *deadline.Prediction) *Deadline {
	d := &Deadline{
		Name: p.Name, At: optional(p.At), TimeZone: cmp.Or(p.TimeZone, "UTC"), Priority: core.FormatPriority(p.Priority), Why: optional(p.Why),
		Declared: p.Declared, State: DeadlineState(p.State), Reason: p.Reason, Due: optionalTime(p.Due), Finish: optionalTime(p.Finish), Done: p.Done,
		Node: a.nodes.typed(p.Node), FailedTests: a.findings(p.FailedTests),
		ReasonPhrase: p.Phrase.Or(p.Reason).JSON(),
	}
	if !p.FormerJob.IsZero() {
		d.FormerJob = new(p.FormerJob.String())
	}
	converted := map[*deadline.Task]*ChainTask{}
	for _, t := range p.Tasks {
		task := &ChainTask{
			Process: a.process(t.Node.ID), State: ChainTaskState(t.State), UsualSeconds: t.Usual.Seconds(), Start: formatTime(t.Start),
			Finish: formatTime(t.Finish), LatestFinish: formatTime(t.LatestFinish), Priority: core.FormatPriority(t.Priority),
		}
		if t.Run != nil {
			task.RunID, task.Error = &t.Run.ID, optional(t.Run.Error)
		}
		for _, before := range t.After {
			task.After = append(task.After, before.Node.ID.String())
		}
		converted[t] = task
	}
	tasks := func(list []*deadline.Task) (all []*ChainTask) {
		for _, t := range list {
			all = append(all, converted[t])
		}
		return all
	}
	d.Tasks, d.CriticalPath, d.Blame = tasks(p.Tasks), tasks(p.CriticalPath), converted[p.Blame]
	for _, n := range p.Silent {
		d.Silent = append(d.Silent, a.process(n.ID))
	}
	for _, o := range p.Owners {
		owner := &ChainOwner{Name: optional(o.Name), Tasks: tasks(o.Tasks), Signed: o.Signed}
		if o.Signature != nil {
			owner.SignedBy, owner.SignedAt = &o.Signature.Who, optionalTime(o.Signature.Time)
		}
		d.Owners = append(d.Owners, owner)
	}
	return d
}

// SetDeadline implements the GraphQL field Mutation.setDeadline.
func (m *mutation) SetDeadline(ctx context.Context, name string, of NodeRef, at *string, timeZone, priority, why string, id *string) (*CatalogChange, error) {
	d := catalog.Deadline{Name: name, At: deref(at), TimeZone: timeZone, Why: why}
	var ok bool
	if d.Priority, ok = core.ParsePriority(priority); !ok {
		return nil, badInput("priority: must be P0 to P%d, not %q", catalog.LowestPriority, truncate(priority))
	}
	if _, err := health.LoadZone(timeZone); err != nil {
		return nil, badInput("timeZone: %v", err)
	}
	if _, err := health.ParseSchedule(d.At, timeZone); err != nil && at != nil {
		return nil, badInput("at: %v", err)
	}
	a, err := newRunAnalysis(ctx, nil)
	if err != nil {
		return nil, err
	}
	n, err := a.find(ctx, "of", of)
	if err != nil {
		return nil, err
	}
	if n.ID.IsColumn() {
		return nil, badInput("of: must be a data store or a process, not a column")
	}
	d.Of = catalog.NodeOf(n.Name)
	return m.change(ctx, id, catalog.SetDeadline{Deadline: d})
}

// RemoveDeadline implements the GraphQL field Mutation.removeDeadline.
func (m *mutation) RemoveDeadline(ctx context.Context, name string, id *string) (*CatalogChange, error) {
	return m.change(ctx, id, catalog.RemoveDeadline{Name: name})
}

// SignDeadline implements the GraphQL field Mutation.signDeadline.
func (m *mutation) SignDeadline(ctx context.Context, name, owner string) (*CatalogChange, error) {
	who, err := m.who(ctx)
	if err != nil {
		return nil, err
	}
	a, err := newRunAnalysis(ctx, nil)
	if err != nil {
		return nil, err
	}
	answer, err := a.predict(ctx, &name, m.options.MaxLimit)
	switch {
	case err != nil:
		return nil, err
	case len(answer.Gaps) > 0:
		return nil, gapError("the required finish times could not be computed, because not all regions responded", answer.Gaps)
	case len(answer.Predictions) > 1:
		return nil, badInput("name: several jobs are called %q; set a deadline with a unique name on the one you mean", truncate(name))
	}
	p := answer.Predictions[0]
	i := slices.IndexFunc(p.Owners, func(o deadline.Owner) bool { return o.Name == owner })
	if i < 0 || owner == "" {
		return nil, badInput("owner: %q owns no job on the chain of %q", truncate(owner), truncate(name))
	}
	signature := catalog.Signature{Owner: owner, Who: who, At: a.at.UnixNano(), Leads: map[string]int64{}}
	for _, t := range p.Owners[i].Tasks {
		signature.Leads[t.Node.ID.String()] = int64(p.Due.Sub(t.LatestFinish) / time.Second)
	}
	// Signatures are kept in the catalog, so a task that has its deadline from its definition gets an entry there.
	if p.Entry == "" {
		p.Entry = "task-" + hex.EncodeToString(p.Node[:8])
		entry := catalog.Deadline{Name: p.Entry, Of: catalog.NodeOf(p.Root.Name), Priority: p.Priority}
		if _, err := m.change(ctx, nil, catalog.SetDeadline{Deadline: entry}); err != nil {
			return nil, err
		}
	}
	return m.change(ctx, nil, catalog.SignDeadline{Name: p.Entry, Signature: signature})
}
