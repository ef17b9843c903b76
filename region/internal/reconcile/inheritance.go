package reconcile

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/identity/reported"
	"headwater/region/internal/fault"
)

// The owners, descriptions and tags that editors have declared for a job are copied to its successor. A copy has the
// time of the original, so that whatever is declared about the successor later takes precedence.

// inheritedFrom separates the origin of the original from the ID of its job, in the origin of a copy.
const inheritedFrom = "-from-"

// IsInherited reports whether an origin is that of a copy.
func IsInherited(origin string) bool {
	return graph.IsDeclaration(origin) && strings.Contains(origin, inheritedFrom)
}

// inheritance returns the deltas that copy the declarations of an ended process, and those that withdraw its own copies
// if it has not replaced their job after all.
func (g *jobGraph) inheritance(process graph.ID) (deltas []graph.Delta) {
	hasDeclarations, hasReports := false, false
	if err := view.StoredHeads(g.ctx, g.view, process, func(r *plan.Record) error {
		isDeclaration := graph.IsDeclaration(r.Origin)
		hasDeclarations = hasDeclarations || isDeclaration && r.DeletedAt() == 0
		hasReports = hasReports || !isDeclaration && len(r.Runs) > 0
		return nil
	}); !fault.IsDamaged(err) {
		g.fail(err)
	}
	if !hasDeclarations {
		return nil
	}

	heir := g.successor(process)
	for _, c := range g.Contributions(process) {
		if !graph.IsDeclaration(c.Record.Origin) {
			continue
		}
		v, err := c.At(plan.Forever)
		if err != nil || v.Content == nil || !passesOn(v.Content.Declaration) {
			continue
		}
		d := graph.Delta{Subject: c.Record.Subject, Origin: c.Record.Origin}
		d.Time, _ = c.Record.LastEvents()
		_, former, isCopy := strings.Cut(d.Origin, inheritedFrom)
		switch {
		case isCopy && (!hasReports || g.hasReturned(former)):
			d.Task, d.Retraction = graph.Retract, new(graph.Retraction) // a deletion would look like an editor's
			for i := range c.Record.Runs {
				d.Retraction.Runs = append(d.Retraction.Runs, c.Record.Runs[i].Key())
			}
			deltas = append(deltas, d)
		case !heir.IsZero():
			if !isCopy {
				d.Origin += inheritedFrom + process.String()
			}
			d.Subject, d.Content.Declaration = heir, new(*v.Content.Declaration)
			d.Content.Declaration.Of = heir
			deltas = append(deltas, g.unlessCopied(d)...)
		}
	}
	return deltas
}

// passesOn excludes the declarations about names and flows, and the exceptions that could lift a policy.
func passesOn(d *graph.Declaration) bool {
	kinds := []graph.DeclarationKind{graph.OwnerDeclaration, graph.DescriptionDeclaration, graph.TagDeclaration}
	return d != nil && d.Action == graph.Declare && slices.Contains(kinds, d.Kind)
}

// unlessCopied returns a copy, or nothing if it is stored already or an editor has withdrawn it.
func (g *jobGraph) unlessCopied(d graph.Delta) []graph.Delta {
	for _, c := range g.Contributions(d.Subject.ID()) {
		last, _ := c.Record.LastEvents()
		if c.Record.Origin == d.Origin && max(last, c.Record.DeletedAt()) >= d.Time {
			return nil
		}
	}
	return []graph.Delta{d}
}

// successor returns the name of the job that has replaced that of a process in this region, or zero.
func (g *jobGraph) successor(process graph.ID) graph.Name {
	job := g.job(process)
	if job == nil {
		return graph.Name{}
	}
	next, err := reported.Current(g.ctx, g.view, g.store, job)
	if !fault.IsDamaged(err) {
		g.fail(err)
	}
	if name := g.storedNames(next)[next]; next != job.ID && name.Region == job.Name.Region {
		return name
	}
	return graph.Name{}
}

// hasReturned reports whether the job with the text of an ID is current.
func (g *jobGraph) hasReturned(text string) bool {
	id, _ := graph.ParseID(text) // no job has the zero ID
	return len(g.uses(g.resolve(id), graph.Downstream)) > 0
}

func (g *jobGraph) job(process graph.ID) (job *view.Node) {
	if _, err := g.view.Nodes(g.ctx, []graph.ID{process}, view.WantUncached, func(n view.Node) error {
		job = &n
		return nil
	}); !fault.IsDamaged(err) {
		g.fail(err)
	}
	return job
}
