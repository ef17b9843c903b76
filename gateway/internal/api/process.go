package api

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// A process implements the GraphQL type Process.
type process struct{ listedNode }

// Kind implements the GraphQL field Process.kind.
func (p process) Kind() string { return cmp.Or(p.Node.Facts.Kind, "UNKNOWN") }

// SQL implements the GraphQL field Process.sql.
func (p process) SQL() *string { return optional(p.details().sql) }

// Dialect implements the GraphQL field Process.dialect.
func (p process) Dialect() *string { return optional(p.details().dialect) }

// Plan implements the GraphQL field Process.plan.
func (p process) Plan(ctx context.Context) ([]*PlanNode, error) {
	details := p.details()
	ctx, cancel := p.list.session.readContext(ctx)
	defer cancel()
	trace, gaps, err := p.list.session.analyze(ctx, p.list.view, details.script)
	if err != nil {
		return nil, fmt.Errorf("plan of %s: %w", p.Node.Name, err)
	}
	reportGaps(ctx, gaps)
	plan := []*PlanNode{}
	if trace != nil {
		for _, o := range trace.Plan() {
			plan = append(plan, newPlanNode(o))
		}
	}
	return plan, nil
}

// Unresolved implements the GraphQL field Process.unresolved.
func (p process) Unresolved(ctx context.Context) ([]string, error) {
	ctx, cancel := p.list.session.readContext(ctx)
	defer cancel()
	trace, gaps, err := p.list.session.analyze(ctx, p.list.view, p.details().script)
	if err != nil {
		return nil, fmt.Errorf("unresolved tables of %s: %w", p.Node.Name, err)
	}
	reportGaps(ctx, gaps)
	if trace == nil {
		return nil, nil
	}
	return trace.Unresolved(), nil
}

// Overruled implements the GraphQL field Process.overruled.
func (p process) Overruled() (flows []*OverruledFlow) {
	for _, c := range p.details().overruled {
		for i := range c.Writes {
			w := &c.Writes[i]
			if w.Overruled == nil {
				continue
			}
			add := func(to graph.Name, inputs []graph.Source) {
				for _, in := range inputs {
					flows = append(flows, &OverruledFlow{From: reportedText(in.Name), To: reportedText(to), Kinds: kindSetOf(in.Kinds).kinds})
				}
			}
			add(w.Name, w.Overruled.Inputs)
			for _, column := range w.Overruled.Columns {
				add(w.Name.Of(column.Column), column.Inputs)
			}
		}
	}
	return flows
}

// reportedText returns the namespace and name of a data store or column.
func reportedText(n graph.Name) string {
	text := n.Namespace + " " + n.Name
	if n.Column != "" {
		text += "#" + n.Column
	}
	return text
}

// Provisional implements the GraphQL field Process.provisional.
func (p process) Provisional() bool { return p.details().provisional && !p.details().final }

// LastRun implements the GraphQL field Process.lastRun.
func (p process) LastRun() *Run {
	run := p.details().lastRun
	if run == nil {
		return nil
	}
	r := &Run{RunID: run.ID, ID: run.ID, State: run.State().String(), StartedAt: Time(run.Start).text()}
	switch run.State() {
	case graph.Completed:
		r.EndedAt = Time(run.Complete).text()
	case graph.Failed, graph.Aborted:
		r.EndedAt = Time(run.Failed).text()
	}
	return r
}

// Parent implements the GraphQL field Process.parent.
func (p process) Parent(ctx context.Context) (*process, error) {
	parents, err := nodesIn[process](ctx, p.listedNode, p.parent)
	if err != nil || len(parents) == 0 {
		return nil, err
	}
	return parents[0], nil
}

func (p process) parent(ctx context.Context) (*relatedNodes, error) {
	r, err := p.list.loadRelated(ctx, "parent", func(ctx context.Context, idsOf relatedIDs) ([]view.Gap, error) {
		var names []graph.ID
		for _, details := range p.list.processes {
			if !details.parent.IsZero() {
				names = append(names, details.parent.ID())
			}
		}
		// A parent may be known by another name, even as the job itself.
		jobs, gaps, err := view.NodesOf(ctx, p.list.view, names)
		for id, details := range p.list.processes {
			if name := details.parent.ID(); !details.parent.IsZero() && jobs[name] != id {
				idsOf[id] = []graph.ID{cmp.Or(jobs[name], name)}
			}
		}
		return gaps, err
	})
	if err != nil {
		return nil, fmt.Errorf("parent of %s: %w", p.Node.Name, err)
	}
	return r, nil
}

// Reads implements the GraphQL field Process.reads.
func (p process) Reads(ctx context.Context) ([]*dataStore, error) {
	return nodesIn[dataStore](ctx, p.listedNode, p.reads)
}

func (p process) reads(ctx context.Context) (*relatedNodes, error) {
	return p.uses(ctx, "reads", true, graph.Upstream)
}

// Writes implements the GraphQL field Process.writes.
func (p process) Writes(ctx context.Context) ([]*dataStore, error) {
	return nodesIn[dataStore](ctx, p.listedNode, p.writes)
}

func (p process) writes(ctx context.Context) (*relatedNodes, error) {
	return p.uses(ctx, "writes", true, graph.Downstream)
}

// processDetails is what the contributions of all origins report about one process. Of their texts the best counts (see
// plan.CompareTexts), and of other values the newest.
type processDetails struct {
	lastRun *plan.Run
	// final is set if a contribution comes from a completed run, and provisional if one does not.
	final, provisional bool

	sql, dialect string
	script       script // the one with sql
	sqlVersion   *plan.Version
	// scripts are those of all contributions, by origin. A service has one for each of its APIs.
	scripts map[string]script
	// overruled are the contents with lineage that does not count.
	overruled []*graph.Content

	parent      graph.Name
	parentSince reportedSince
}

// A script is a content with SQL, with the name that it was reported for, and its origin.
type script struct {
	subject graph.Name
	origin  string
	content *graph.Content
}

// reportedSince orders the contributions of a process by age. Contributions of the same time are ordered by origin.
type reportedSince struct {
	time   int64
	origin string
}

func (r reportedSince) before(o reportedSince) bool {
	return cmp.Or(cmp.Compare(r.time, o.time), -cmp.Compare(r.origin, o.origin)) < 0
}

// details returns the details of the process, which are empty if nothing was reported.
func (p process) details() *processDetails {
	if d := p.list.processes[p.Node.ID]; d != nil {
		return d
	}
	return &processDetails{}
}

// loadProcessDetails loads the details of all processes in the list, in one read.
func (l *nodeList) loadProcessDetails(ctx context.Context) ([]view.Gap, error) {
	l.processes = map[graph.ID]*processDetails{}
	var subjects []graph.ID
	for _, id := range l.ids {
		if id.Kind() == graph.ProcessKind && l.processes[id] == nil {
			l.processes[id] = &processDetails{}
			subjects = append(subjects, id)
		}
	}
	if len(subjects) == 0 {
		return nil, nil
	}
	return l.view.Contributions(ctx, subjects, func(v plan.Version) error {
		if d := l.processes[v.Record.Subject.ID()]; d != nil {
			d.add(&v)
		}
		return nil
	})
}

// isLater reports whether a run is newer than another. A log, or dbt's results, only report a moment of a run that another source
// has from its start.
func isLater(run, other *plan.Run) bool {
	isMomentOf := func(a, b *plan.Run) bool {
		return a.ID != b.ID && a.Start == a.End && b.Start < b.End && b.Start <= a.Start && a.End <= b.End+int64(time.Second)
	}
	if isMomentOf(run, other) || isMomentOf(other, run) {
		return isMomentOf(other, run)
	}
	return cmp.Or(cmp.Compare(run.Start, other.Start), cmp.Compare(run.End, other.End), cmp.Compare(run.ID, other.ID)) > 0
}

func (d *processDetails) add(v *plan.Version) {
	switch run, last := v.Record.LastRun(), d.lastRun; {
	case run == nil:
	case last != nil && run.ID == last.ID && (run.Complete+run.Failed == 0) != (last.Complete+last.Failed == 0):
		// Its start and its end have reached different regions.
		d.lastRun = new(*run)
		if run.Complete+run.Failed == 0 {
			d.lastRun = new(*last)
		}
		d.lastRun.Start = min(run.Start, last.Start)
	case last == nil || isLater(run, last):
		d.lastRun = run
	}
	if v.Content == nil || v.Content.Declaration != nil {
		return
	}
	d.final = d.final || !v.Provisional
	d.provisional = d.provisional || v.Provisional
	if slices.ContainsFunc(v.Content.Writes, func(w graph.Dataset) bool { return w.Overruled != nil }) {
		d.overruled = append(d.overruled, v.Content)
	}
	since := reportedSince{v.From, v.Record.Origin}
	if v.Content.SQL != "" {
		s := script{v.ReportedName(), v.Record.Origin, v.Content}
		if d.scripts == nil {
			d.scripts = map[string]script{}
		}
		d.scripts[v.Record.Origin] = s
		if d.sql == "" || plan.CompareTexts(v, d.sqlVersion) < 0 {
			d.sql, d.dialect, d.script, d.sqlVersion = v.Content.SQL, v.Content.Dialect, s, v
		}
	}
	if !v.Content.Parent.IsZero() && (d.parent.IsZero() || d.parentSince.before(since)) {
		d.parent, d.parentSince = v.Content.Parent, since
	}
}
