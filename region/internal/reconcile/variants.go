package reconcile

import (
	"cmp"
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/jobs/variation"
	"headwater/internal/memory"
	"headwater/region/internal/fault"
	"headwater/region/internal/lifetime"
	"headwater/region/internal/variants"
)

// revised is the reason to examine the variants of a job whose earlier runs have changed, or those of the jobs that use
// a name whose meaning has changed. Without it, a job has at most gained runs.
const revised reason = 1

// dirtyVariants implements stage.dirty. A job whose runs have always been alike is never pending.
func (r *Reconciler) dirtyVariants(changes []plan.Change, refreshes []plan.Refresh, mark func(graph.ID, reason)) {
	for i := range refreshes {
		f := &refreshes[i]
		if f.Record == nil {
			continue
		}
		switch mayChange := !f.SameVariants && f.Record.MayVary(); {
		case !f.KeepsRuns && (mayChange || r.timelines.has(f.Key)):
			mark(f.Key.Subject, revised)
		case mayChange:
			mark(f.Key.Subject, 0)
		}
	}
	for i := range changes {
		c := &changes[i]
		if changesDefinition(c) {
			mark(c.Key.Subject, 0)
		}
		for _, e := range c.Deletions {
			mark(e.Node, revised)
		}
		for _, e := range c.Aliases {
			mark(e.From, revised)
			mark(e.To, 0)
		}
	}
}

// Joined schedules the jobs of data stores for which Options.SameAs has changed.
func (r *Reconciler) Joined(stores []graph.ID) {
	for i := 0; i < len(stores) && r.variants != nil; i++ {
		r.mark(r.variants, item{stores[i], revised}, Now)
	}
}

// changesDefinition reports whether a change is that of a job's definition.
func changesDefinition(c *plan.Change) bool {
	return c.History && c.Key.Subject.Kind() == graph.ProcessKind && isDefinition(c.Key.Origin)
}

func isDefinition(origin string) bool {
	_, isDerived := graph.SourceOrigin(origin)
	return !isDerived && graph.AuthorityOf(origin, "") == graph.ByDefinition
}

// examineVariants concludes which earlier runs count, for the pending jobs and for those that use pending data stores.
func (r *Reconciler) examineVariants(ctx context.Context, b *batch) error {
	r.timelines.noteRevised(b.items)
	deltas, isCostly, err := r.variantsOf(ctx, b)
	if err == nil && isCostly && b.awaitLull(ctx) {
		deltas, _, err = r.variantsOf(ctx, b)
	}
	if err != nil {
		return err
	}
	return b.conclude(ctx, b.withoutRepeats(deltas), nil)
}

// manyVariants is how many new variants of a job suggest that its history is being loaded. Its next runs would each
// change a large sum, and soon overturn the conclusion.
const manyVariants = 16

// variantsOf returns the conclusions for a batch, and whether any of them adds manyVariants.
func (r *Reconciler) variantsOf(ctx context.Context, b *batch) (deltas []graph.Delta, isCostly bool, err error) {
	err = r.read(ctx, func(v view.View) error {
		g, yield := r.newJobGraph(ctx, v), r.pace()
		for _, job := range r.varyingJobs(g, b.items...) {
			concluded, err := r.concludeVariants(g, job)
			if fault.IsDamaged(err) {
				r.options.Logger.Warn("the variants of a job with a damaged report were not examined", "err", err)
			} else if err != nil {
				return err
			}
			deltas = append(deltas, concluded...)
			for _, d := range concluded {
				gainsMany := func(r *plan.Record) bool {
					return r.Key() == d.Key() && len(d.Variation.Variants) >= len(r.Variants())+manyVariants
				}
				hasMany := d.Variation != nil && len(d.Variation.Variants) >= manyVariants
				isCostly = isCostly || hasMany && slices.ContainsFunc(g.records(job), gainsMany)
			}
			yield(ctx)
		}
		return g.err
	})
	return deltas, isCostly, err
}

// variantsMatter implements stage.matters.
func (r *Reconciler) variantsMatter(ctx context.Context, v view.View, it item) (bool, error) {
	g := r.newJobGraph(ctx, v)
	matters := len(r.varyingJobs(g, it)) > 0
	return matters, g.err
}

// varyingJobs returns the jobs that pending nodes concern, if their runs may differ.
func (r *Reconciler) varyingJobs(g *jobGraph, items ...item) (jobs []graph.ID) {
	var nodes []graph.ID
	for _, it := range items {
		nodes = append(nodes, g.resolve(it.id))
	}
	for _, node := range graph.SortedSet(nodes) {
		if node.Kind() == graph.ProcessKind {
			jobs = append(jobs, node)
			continue
		}
		for _, writer := range g.Writers(node) {
			jobs = append(jobs, g.resolve(writer))
		}
		for _, read := range g.uses(node, graph.Downstream) {
			jobs = append(jobs, read.To)
		}
	}
	return slices.DeleteFunc(graph.SortedSet(jobs), func(job graph.ID) bool {
		_, varies := r.timelines.varying.Get(job)
		return !varies && !slices.ContainsFunc(g.records(job), (*plan.Record).MayVary)
	})
}

// names returns all names of a node.
func (g *jobGraph) names(node graph.ID) []graph.ID {
	names, err := view.NodeNamesOf(g.ctx, g.view, node)
	g.fail(err)
	return names.Names
}

// records returns those of all names of a job, except damaged ones. Long ones lack their archived runs.
func (g *jobGraph) records(job graph.ID) (records []*plan.Record) {
	for _, name := range g.names(job) {
		err := view.StoredHeads(g.ctx, g.view, name, func(r *plan.Record) error {
			records = append(records, new(*r))
			return nil
		})
		g.fail(err)
	}
	return records
}

// concludeVariants returns the tasks that bring the variants of a job's contributions up to date.
func (r *Reconciler) concludeVariants(g *jobGraph, job graph.ID) (deltas []graph.Delta, _ error) {
	var contributions []*plan.Contribution
	for _, name := range g.names(job) {
		contributions = append(contributions, g.extents(name, plan.NewestRuns)...)
	}
	edits, err := r.editsOf(g, contributions)
	if err != nil {
		return nil, err
	}

	r.timelines.varying.Delete(job)
	for _, c := range contributions {
		record, hasArchivedSpans := &c.Record, c.Record.Archived.HasSpans
		if !record.MayVary() || record.Variation == nil && lifetime.IsOneScript(record) {
			continue
		}
		t, err := r.timelineOf(g, c, edits)
		if err != nil {
			return nil, err
		}
		if r.timelines.has(record.Key()) {
			r.timelines.varying.Put(memory.Timelines, job, struct{}{}, len(job))
		}
		concluded, err := t.conclude(c)
		if err != nil {
			return nil, err
		}
		if concluded.Equal(record.Variation) {
			continue
		}
		d := graph.Delta{
			Task: graph.SetVariants, Subject: record.Subject, Origin: record.Origin, Variation: concluded,
			Time: variation.FirstDifference(record.Variation, concluded),
		}
		if hasArchivedSpans && concluded != nil { // the task leaves out what has ended before the first difference
			d.KeepSpans = cmp.Or(d.Time, plan.Forever) - 1
			_, d.Variation = variation.Split(concluded, d.KeepSpans)
		}
		deltas = append(deltas, d)
	}
	return deltas, nil
}

// ownAliases are those that the runs of a job report, with a zero name for one that has several targets.
//
// The graph has an alias only while its variant counts, so a conclusion that relied on the graph could undo its own
// evidence, or that of another job. A job whose runs differ in their aliases is therefore judged by these alone.
type ownAliases struct {
	targets map[graph.Name]graph.Name
	differ  bool
}

func aliasesIn(contents map[uint64]*graph.Content) ownAliases {
	own, shapes := ownAliases{targets: map[graph.Name]graph.Name{}}, map[graph.Alias]int{}
	for _, c := range contents {
		reported := map[graph.Alias]bool{}
		for _, d := range slices.Concat(c.Reads, c.Writes) {
			for _, a := range d.Aliases {
				reported[a] = true
			}
		}
		for a := range reported {
			shapes[a]++
		}
	}
	for a, n := range shapes {
		if _, known := own.targets[a.From]; known {
			a.To = graph.Name{}
		}
		own.targets[a.From], own.differ = a.To, own.differ || n < len(contents)
	}
	return own
}

// follow returns the name that the aliases of a name lead to. It returns the name itself if they form a cycle.
func (own ownAliases) follow(name graph.Name) graph.Name {
	at := name
	for range len(own.targets) + 1 {
		if own.targets[at].IsZero() {
			return at
		}
		at = own.targets[at]
	}
	return name
}

// nodeOf returns the data store that a name in a run is.
func (r *Reconciler) nodeOf(g *jobGraph, name graph.Name, own ownAliases) graph.ID {
	name = own.follow(name)
	if own.differ {
		return name.ID()
	}
	if r.options.SameAs == nil {
		return g.Resolve(name)
	}
	node, err := r.options.SameAs(g.Resolve(name))
	g.fail(err)
	return node
}

// shapeOf returns the data stores of a content. If it lacks inputs or outputs, those of its SQL are added.
func (r *Reconciler) shapeOf(g *jobGraph, subject graph.Name, c *graph.Content, aliases ownAliases) *variants.Shape {
	shape := &variants.Shape{Detailed: c.SQL != ""}
	read, written := map[graph.Name]bool{}, map[graph.Name]bool{}
	storeOf := func(name graph.Name) variants.Store {
		return variants.Store{Name: name, Node: r.nodeOf(g, name, aliases)}
	}
	addInput := func(name graph.Name) {
		if !read[name] {
			shape.Reads, read[name] = append(shape.Reads, storeOf(name)), true
		}
	}
	add := func(c *graph.Content) {
		for i := range c.Reads {
			addInput(c.Reads[i].Name)
		}
		for i := range c.Writes {
			w := &c.Writes[i]
			w.Lineage.EachSource(func(s *graph.Source) { addInput(s.Name.DataStore()) })
			shape.Detailed = shape.Detailed || w.Lineage != nil && (w.Lineage.Complete || len(w.Lineage.Columns) > 0)
			if w.Lifecycle != graph.LifecycleDrop && !written[w.Name] {
				out := storeOf(w.Name)
				out.Dropped = g.Dropped(g.Resolve(aliases.follow(w.Name)))
				shape.Writes, written[w.Name] = append(shape.Writes, out), true
			}
		}
	}

	add(c)
	hasSource := slices.ContainsFunc(shape.Reads, func(in variants.Store) bool { return !written[in.Name] })
	if c.SQL != "" && (!hasSource || len(shape.Writes) == 0) && r.options.Tables != nil {
		if derived := r.options.Tables(g.ctx, g.view, subject, c); derived != nil {
			add(derived)
		}
	}
	return shape
}

// editsOf returns the changes of the definitions among the contributions of a job.
func (r *Reconciler) editsOf(g *jobGraph, contributions []*plan.Contribution) (edits []variants.Edit, _ error) {
	for _, c := range contributions {
		// dbt's manifest has the text as it was compiled last, which varies with the runs.
		if !isDefinition(c.Record.Origin) || c.Record.Origin == graph.ManifestOrigin {
			continue
		}
		if err := c.ReadArchive(); err != nil {
			return nil, err
		}
		reports, err := c.Reports()
		if err != nil {
			return nil, err
		}
		nodesOf := func(report plan.Report) (nodes []graph.ID) {
			shape := r.shapeOf(g, c.Record.Subject, report.Content, ownAliases{})
			for _, s := range slices.Concat(shape.Reads, shape.Writes) {
				nodes = append(nodes, s.Node)
			}
			return nodes
		}
		for i := 1; i < len(reports); i++ {
			old, next := reports[i-1], reports[i]
			if old.Run.Deletes || next.Run.Deletes || old.Run.ContentHash == next.Run.ContentHash {
				continue
			}
			kept := nodesOf(next)
			removed := slices.DeleteFunc(nodesOf(old), func(id graph.ID) bool { return slices.Contains(kept, id) })
			hasOtherText := graph.WithoutLiterals(old.Content.SQL) != graph.WithoutLiterals(next.Content.SQL)
			if len(kept) > 0 && (len(removed) > 0 || hasOtherText) {
				edits = append(edits, variants.Edit{At: next.Run.Start, Removed: removed})
			}
		}
	}
	return edits, nil
}
