package doubt

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/mention"
)

// listedByCatalogs returns those of some data stores that the catalog of a database lists.
func (f *finder) listedByCatalogs(ctx context.Context, stores ...graph.ID) (map[graph.ID]bool, error) {
	listed := map[graph.ID]bool{}
	gaps, err := f.view.Contributions(ctx, graph.SortedSet(stores), func(v plan.Version) error {
		if v.Content != nil && v.Authority() == graph.ByState {
			listed[v.Record.Subject.ID()] = true
		}
		return nil
	})
	f.gaps = append(f.gaps, gaps...)
	return listed, err
}

// dropConfirmed removes the hits of files whose job has the missing lineage from a run or from a database catalog.
func (f *finder) dropConfirmed(ctx context.Context) error {
	isOfFile := func(h *hit) bool {
		return !h.lead.Job.IsZero() && !h.isReported && (len(h.nodes) > 0 || f.Everything)
	}
	var jobs []graph.ID
	for _, h := range f.order {
		if isOfFile(h) {
			jobs = append(jobs, h.lead.Job)
		}
	}
	const maxJobs = 5000 // reading more would take too long, so all keep their doubts
	if jobs == nil || len(jobs) > maxJobs {
		return nil
	}
	nodes, err := f.load(ctx, jobs, 0)
	if err != nil {
		return err
	}
	versions := map[*view.Node][]plan.Version{}
	jobs = jobs[:0]
	for _, n := range nodes {
		jobs = append(jobs, n.ID)
	}
	gaps, err := f.view.Contributions(ctx, graph.SortedSet(jobs), func(v plan.Version) error {
		if job := nodes[v.Record.Subject.ID()]; job != nil && v.Content != nil {
			versions[job] = append(versions[job], v)
		}
		return nil
	})
	f.gaps = append(f.gaps, gaps...)
	f.order = slices.DeleteFunc(f.order, func(h *hit) (isConfirmed bool) {
		if err == nil && isOfFile(h) {
			isConfirmed, err = f.isConfirmed(ctx, h, versions[nodes[h.lead.Job]])
		}
		return isConfirmed
	})
	return err
}

// isConfirmed reports whether the witnesses of a job have lineage for all tables of a hit, as detailed as the answer.
func (f *finder) isConfirmed(ctx context.Context, h *hit, versions []plan.Version) (bool, error) {
	if !h.needsMoreThanColumnLists {
		if ok, err := f.hasAllColumnLists(ctx, versions); ok || err != nil {
			return ok, err
		}
	}
	edited := lastEdit(versions)
	h.awaitsRun = slices.ContainsFunc(versions, func(v plan.Version) bool {
		return v.Authority() == graph.ByRun && !isWitness(&v, edited) && !isDerived(&v)
	})

	shown := map[graph.ID]bool{}
	named := map[mention.Word]bool{}
	for name := range endsOfEdges(witnesses(versions, edited), f.ByColumn) {
		named[mention.Named(name.Name, 0).Name] = true
		store, err := f.view.Resolve(ctx, name.ID())
		if err != nil {
			return false, err
		}
		shown[store] = true
	}

	// A witness that lacks a table of the file is incomplete, or has seen an earlier version.
	if slices.ContainsFunc(h.lead.Mentions.Tables, func(t mention.Table) bool { return t.Sure && !named[t.Name] }) {
		return false, nil
	}
	return len(shown) > 0 && !slices.ContainsFunc(h.nodes, func(id graph.ID) bool {
		return !shown[id.Base()]
	}), nil
}

// hasAllColumnLists reports whether database catalogs list every table of a job, and its lineage follows them.
func (f *finder) hasAllColumnLists(ctx context.Context, versions []plan.Version) (bool, error) {
	var stores []graph.ID
	for _, v := range versions {
		if !isDerived(&v) && v.Authority() == graph.ByDefinition && slices.ContainsFunc(v.Content.Writes, isFixed) {
			return false, nil
		}
		for _, d := range slices.Concat(v.Content.Reads, v.Content.Writes) {
			store, err := f.view.Resolve(ctx, d.Name.ID())
			if err != nil {
				return false, err
			}
			stores = append(stores, store)
		}
	}
	stores = graph.SortedSet(stores)
	listed, err := f.listedByCatalogs(ctx, stores...)
	return len(stores) > 0 && !slices.ContainsFunc(stores, func(id graph.ID) bool { return !listed[id] }), err
}

// isFixed reports whether an output has lineage from a scan, which the region does not derive again for new schemas.
// That is so for all scripts of a job but one.
func isFixed(w graph.Dataset) bool {
	return w.Lineage != nil && !w.Lineage.BySQL && len(w.Lineage.Columns)+len(w.Lineage.Inputs) > 0
}

func isDerived(v *plan.Version) bool {
	_, derived := graph.SourceOrigin(v.Record.Origin)
	return derived
}

func isManifest(v *plan.Version) bool {
	return v.Authority() == graph.ByDefinition && graph.System(v.Record.Origin) == graph.System(graph.ManifestOrigin)
}

// isWitness reports whether a version shows what a job does, given when its file was last edited. A query log is no
// witness, because it may have only some of the job's statements.
func isWitness(v *plan.Version, edited int64) bool {
	switch {
	case v.Authority() == graph.ByState:
		return true
	case isManifest(v):
		return v.Content.SQL != "" && !v.IsIncomplete() && v.From >= edited
	case v.Authority() != graph.ByRun || v.Provisional:
		return false
	case v.Content.SQL != "" && v.Content.Facts.Kind == "DBT": // as plan.CompareTexts decides whose SQL is analyzed
		return v.From >= edited
	}
	return slices.ContainsFunc(v.Record.Runs, func(r plan.Run) bool { return r.Complete >= edited })
}

// witnesses returns what catalogs, completed runs and compiled dbt manifests report about a job.
func witnesses(versions []plan.Version, edited int64) (contents []*graph.Content) {
	type report struct {
		name   graph.Name
		origin string
	}
	counts := map[report]bool{}
	for _, v := range versions {
		counts[report{v.ReportedName(), v.Record.Origin}] = isWitness(&v, edited)
	}
	for _, v := range versions {
		if origin, _ := graph.SourceOrigin(v.Record.Origin); counts[report{v.ReportedName(), origin}] {
			contents = append(contents, v.Content)
		}
	}
	return contents
}

// endsOfEdges returns the ends of the edges in some contents. With byColumn, only column-level lineage counts.
func endsOfEdges(contents []*graph.Content, byColumn bool) map[graph.Name]bool {
	ends := map[graph.Name]bool{}
	for _, c := range contents {
		for i := range c.Writes {
			w := &c.Writes[i]
			if byColumn && (w.Lineage == nil || len(w.Lineage.Columns) == 0) {
				continue
			}
			c.InputsOf(w).EachSource(func(s *graph.Source) {
				ends[s.Name.DataStore()], ends[w.Name] = true, true
			})
		}
	}
	return ends
}

// lastEdit returns when the file of a job was last seen to change, or 0.
func lastEdit(versions []plan.Version) (edited int64) {
	for _, v := range versions {
		if !isDerived(&v) && v.Authority() == graph.ByDefinition && !isManifest(&v) {
			edited = max(edited, v.Edited())
		}
	}
	return edited
}
