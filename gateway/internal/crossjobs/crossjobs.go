// Package crossjobs joins the processes of several regions that are one job. It works at the gateway that leads.
//
// It applies the rules of package jobs to the reports of all regions, and sends each conclusion to the region of its
// process. An alias may then lead to a name of another region, so all regions have the job under one ID.
//
// Two things make a process worth a look: a table that it writes is also written in another region, or another region
// has a process of the same name. While its conclusions depend on several regions it is delegated: its region draws
// none, and reports each change of it. Nothing is stored here, so a new leader begins by looking at all of these again.
package crossjobs

import (
	"context"
	"maps"
	"slices"

	"headwater/gateway/border"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/cluster/shared"
	"headwater/internal/jobs"
)

// A Cluster gives access to the regions.
type Cluster struct {
	// Regions are those that can be asked, and Missing the others. What rests on a missing one stays as it is.
	Regions, Missing []string
	Index            *border.Index
	View             view.View
	// Read calls shared.ReadJobs of some regions.
	Read func(context.Context, map[string]shared.JobQuery) (map[string]shared.JobAnswer, error)
}

// A Result has the conclusions for each region that has any, and the data stores whose writers they are about.
type Result struct {
	Conclusions map[string]shared.JobConclusions
	Stores      []graph.ID
}

// Examine returns what follows from changes of some data stores, and of the processes of some regions.
func (c *Cluster) Examine(ctx context.Context, stores []graph.ID, changed map[string][]shared.Job) (Result, error) {
	g := newRemoteGraph(c)
	for region, list := range changed {
		for _, job := range list {
			g.addJob(region, job)
		}
	}

	// The rules read one thing at a time. They run until they have missed nothing, so that requests are batches.
	for {
		result := g.conclude(g.worthExamining(stores, changed))
		if fetched, err := g.fetch(ctx); err != nil || !fetched {
			return result, err
		}
	}
}

// worthExamining returns the changed nodes that concern several regions. It reads no reports.
func (g *remoteGraph) worthExamining(stores []graph.ID, changed map[string][]shared.Job) (nodes []graph.ID) {
	for _, store := range stores {
		node := g.resolve(store, "")
		writers := g.Writers(node)
		if slices.ContainsFunc(writers, func(w graph.ID) bool { return g.regionOf[w] != g.regionOf[writers[0]] }) {
			nodes = append(nodes, node)
		}
	}

	// Namesakes that all write something are one only if they meet on a table.
	mayJoin := func(name graph.Name) bool { job := g.found[name.ID()]; return job.Delegated || !job.Writes }
	for _, job := range slices.Concat(slices.Collect(maps.Values(changed))...) {
		if job.Delegated || slices.ContainsFunc(g.Namesakes(job.ID), mayJoin) {
			nodes = append(nodes, job.ID)
		}
	}
	return nodes
}

// conclude examines the processes that some nodes concern.
func (g *remoteGraph) conclude(nodes []graph.ID) Result {
	x := jobs.NewExamination(g)
	var processes []graph.ID
	for _, node := range nodes {
		processes = append(processes, x.Concerned(node)...)
	}
	for _, id := range graph.SortedSet(slices.Clone(processes)) {
		for _, name := range g.Namesakes(id) {
			processes = append(processes, name.ID())
		}
	}

	result := Result{Conclusions: map[string]shared.JobConclusions{}}
	for _, id := range graph.SortedSet(processes) {
		// As in a region, the conclusions that need a damaged report are left out.
		if x.Err != nil {
			x = jobs.NewExamination(g)
		}
		standing, deltas := standingOf(x, id), x.Deltas(id)
		written, job := x.Basis(id)
		wasDelegated := g.reports[id].Standing != shared.Local
		isCurrent := standing == g.reports[id].Standing && (!wasDelegated || len(deltas) == 0)
		if x.Err != nil || isCurrent || wasDelegated && g.needsMissing(append(slices.Clip(written), id, job.ID())) {
			continue
		}

		c := result.Conclusions[g.regionOf[id]]
		if c.Standings == nil {
			c.Standings = map[graph.ID]shared.Standing{}
		}
		c.Deltas, c.Standings[id] = append(c.Deltas, deltas...), standing
		result.Conclusions[g.regionOf[id]], result.Stores = c, append(result.Stores, written...)
	}
	result.Stores = graph.SortedSet(result.Stores)
	return result
}

func standingOf(x *jobs.Examination, process graph.ID) shared.Standing {
	switch {
	case !x.SpansRegions(process):
		return shared.Local
	case x.IsActiveElsewhere(process):
		return shared.ActiveElsewhere
	}
	return shared.Delegated
}

// needsMissing reports whether a missing region has a part of one of some nodes.
func (g *remoteGraph) needsMissing(nodes []graph.ID) bool {
	isMissing := func(region string) bool { return slices.Contains(g.Missing, region) }
	return len(g.Missing) > 0 && slices.ContainsFunc(nodes, func(node graph.ID) bool {
		regions := slices.Collect(maps.Values(g.store(node).names))
		return slices.ContainsFunc(append(regions, g.Index.Holders(node)...), isMissing)
	})
}
