package jobs

import (
	"cmp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/ingest/application"
)

// Namesakes are processes of several regions with the same namespace and name. One server would store them as one
// process, so they are read as one, unless they are deployments of a job in each region.

// process reads a process together with those of its namesakes that are the same. Its name is zero if nothing is
// stored.
func (x *Examination) process(id graph.ID) *process {
	if p := x.processes[id]; p != nil {
		return p
	}
	var all []*process
	for _, name := range x.graph.Namesakes(id) {
		all = append(all, x.read(member{id: name.ID(), name: name}))
	}
	for _, group := range groupNamesakes(all) {
		p := group[0]
		if len(group) > 1 {
			var members []member
			for _, one := range group {
				members = append(members, one.members...)
			}
			p = x.read(members...)
		}
		for _, m := range p.members {
			x.processes[m.id] = p
		}
	}
	if x.processes[id] == nil {
		x.processes[id] = x.read(member{id: id})
	}
	return x.processes[id]
}

// groupNamesakes returns the groups that are one process each. The first of a group has the name that it goes by.
func groupNamesakes(all []*process) (groups [][]*process) {
	slices.SortFunc(all, func(a, b *process) int {
		return cmp.Or(graph.CompareBools(len(a.reports) == 0, len(b.reports) == 0),
			graph.CompareBools(a.deleted != 0 || a.hasMovedTo(b), b.deleted != 0 || b.hasMovedTo(a)),
			cmp.Compare(a.class, b.class),
			graph.CompareBools(len(a.runs) == 0, len(b.runs) == 0), a.name.Compare(b.name))
	})
	if len(all) == 0 {
		return nil
	}

	// An application is only a heading for services, wherever these run.
	app := application.Service{Region: all[0].name.Region, Application: all[0].name.Name}
	if app.Parent() == all[0].name {
		return [][]*process{all}
	}

	// One that writes nothing, such as a DAG or a parent that is only named, is joined if there is no choice.
	allAgree := len(all[0].reports) > 0
	for i, p := range all {
		for _, q := range all[:i] {
			allAgree = allAgree && (writeTheSame(p, q) || complement(p, q))
		}
	}
	if allAgree {
		return [][]*process{all}
	}

	// One that fits two deployments is neither.
	isTorn := func(p *process) bool {
		fitting := slices.DeleteFunc(slices.Clone(all), func(q *process) bool { return q == p || !writeTheSame(p, q) })
		return slices.ContainsFunc(fitting, func(q *process) bool { return areDeployments(q, fitting[0]) })
	}
	for _, p := range all {
		differs := func(q *process) bool { return !writeTheSame(p, q) || isTorn(p) || isTorn(q) }
		if i := slices.IndexFunc(groups, func(g []*process) bool { return !slices.ContainsFunc(g, differs) }); i >= 0 {
			groups[i] = append(groups[i], p)
		} else {
			groups = append(groups, []*process{p})
		}
	}
	return groups
}

// writeTheSame reports whether two namesakes fill a table from a common source. If the sources of one are unknown, it
// must write nothing that the other does not: two deployments may both add rows to one log.
func writeTheSame(p, q *process) bool {
	if areApart(p, q) {
		return false
	}
	isOne := takeTurns(p, q)
	if !isOne && haveOneKindOfSource(p, q) && !p.usesAllOf(q) && !q.usesAllOf(p) {
		return false // they run side by side, each with tables of its own
	}
	return slices.ContainsFunc(p.tables, func(table graph.ID) bool {
		a, b := p.outputs[table], q.outputs[table]
		switch {
		case b == nil || isOne:
			return b != nil
		case len(a.sources) == 0 || len(b.sources) == 0:
			return isSubset(p.tables, q.tables) || isSubset(q.tables, p.tables)
		}
		return slices.ContainsFunc(a.sources, func(id graph.ID) bool { return slices.Contains(b.sources, id) })
	})
}

func (p *process) usesAllOf(q *process) bool {
	for table := range q.used {
		if _, ok := p.used[table]; !ok {
			return false
		}
	}
	return true
}

// complement reports whether one of two namesakes writes nothing, and they do not run side by side.
func complement(p, q *process) bool {
	return (len(p.tables) == 0 || len(q.tables) == 0) && !areApart(p, q) &&
		(!haveOneKindOfSource(p, q) || takeTurns(p, q))
}

func haveOneKindOfSource(p, q *process) bool {
	return slices.ContainsFunc(p.reports, func(r *report) bool { return q.reportLike(r) != nil })
}

// reportLike returns the report with the origin of another, or nil.
func (p *process) reportLike(r *report) *report {
	return p.report(func(origin string) bool { return origin == r.records[0].Origin })
}

// takeTurns reports whether the events of one job have gone first to one region and then to another.
func takeTurns(p, q *process) bool {
	return p.hasMovedTo(q) || q.hasMovedTo(p) || p.isEndedBy(q) || q.isEndedBy(p)
}

// isEndedBy reports whether a namesake has only the end of a run that p has begun. An equal ID alone shows nothing,
// since Airflow derives it from the name and the date.
func (p *process) isEndedBy(q *process) bool {
	return slices.ContainsFunc(p.reports, func(r *report) bool {
		other := q.reportLike(r)
		return other != nil && slices.ContainsFunc(r.records[0].Runs, func(run plan.Run) bool {
			isEnd := func(end plan.Run) bool { return end.ID == run.ID && max(end.Complete, end.Failed) == end.Start }
			return run.ID != "" && run.Complete+run.Failed == 0 && slices.ContainsFunc(other.records[0].Runs, isEnd)
		})
	})
}

// hasMovedTo reports whether a namesake has begun to run after the last run of p, and has gone on while p missed its
// turns.
func (p *process) hasMovedTo(q *process) bool {
	return slices.ContainsFunc(p.reports, func(old *report) bool {
		next, pause := q.reportLike(old), old.longestPause()
		return next != nil && len(next.runs) > 1 && pause > 0 && next.beginsAfter(old) &&
			next.last > old.last+missedTurns*pause
	})
}

// areApart reports whether something rules out that two namesakes are one. A service belongs to its region.
func areApart(p, q *process) bool {
	isService := strings.HasPrefix(p.name.Namespace, graph.ServiceScheme)
	return isService || p.dismisses(q) || q.dismisses(p) || areDeployments(p, q)
}

// areDeployments reports whether processes of two regions each use their own copies of some tables.
func areDeployments(p, q *process) bool {
	return p.name.Region != q.name.Region && useCounterparts(p, q)
}

// useCounterparts reports whether two processes use tables of the same name that are not the same table.
func useCounterparts(p, q *process) bool {
	own := map[string]bool{}
	for table, name := range p.used {
		own[name] = own[name] || q.used[table] == ""
	}
	for table, name := range q.used {
		if own[name] && p.used[table] == "" {
			return true
		}
	}
	return false
}

// SpansRegions reports whether the conclusions about a process depend on the reports of several regions.
func (x *Examination) SpansRegions(id graph.ID) bool {
	p := x.process(id)
	if len(p.members) > 1 || !p.confirmed.IsZero() && p.confirmed.Region != p.name.Region {
		return true
	}

	// No table ties a DAG to its namesake, so only its further runs can show that it has moved.
	mayHaveMoved := func(name graph.Name) bool {
		q := x.process(name.ID())
		return q != p && len(q.runs) > 0 && !areApart(p, q)
	}
	if len(p.tables) == 0 && len(p.runs) > 0 && slices.ContainsFunc(x.graph.Namesakes(id), mayHaveMoved) {
		return true
	}
	return slices.ContainsFunc(x.Concerned(id), func(other graph.ID) bool {
		q := x.process(other)
		return len(q.members) > 1 || !q.name.IsZero() && q.name.Region != p.name.Region
	})
}

// IsActiveElsewhere reports whether another region than that of a process has an active report of its job.
func (x *Examination) IsActiveElsewhere(id graph.ID) bool {
	p := x.process(id)
	isActive := func(r *report) bool {
		own := r.records[0]
		return own.Subject.Region != p.memberOf(id).name.Region && own.Activity == graph.Active && own.DeletedAt() == 0
	}
	return slices.ContainsFunc(x.Concerned(id), func(other graph.ID) bool {
		q := x.process(other)
		return x.jobOf(q) == x.jobOf(p) && slices.ContainsFunc(q.reports, isActive)
	})
}

// Basis returns the data stores that a process has ever written, and the job of its stored alias, if it has one.
func (x *Examination) Basis(id graph.ID) (written []graph.ID, job graph.Name) {
	p := x.process(id)
	return p.everWritten, p.memberOf(id).alias.Job
}
