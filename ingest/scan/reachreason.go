package scan

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/naming"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// limitByReason sets the reach of a problem whose kind tells it.
func (j *job) limitByReason(p ingest.Problem) {
	if p.Detail.Code() == problem.VariableInName {
		j.limitVariable(p, strings.ToLower(p.Detail.Arg(0).String()))
		return
	}
	if !p.Detail.Code().Has(problem.ColumnsOnly) {
		return
	}
	words := strings.Fields(p.Detail.Quoted())
	r := j.reachAround(func(n graph.Name) bool { return slices.Contains(words, n.Name) })
	if r.writes == nil {
		r.addJob(j)
	}
	r.columnsOnly = true
	j.limit(p, r)
}

// limitVariable sets the reach of a variable without a value. In a schema or a directory, it concerns only namesakes.
// In the name of a file, it concerns the edges of that file. In the name of a table, it has no limit.
func (j *job) limitVariable(p ingest.Problem, variable string) {
	hasVariable := func(n graph.Name) bool { return strings.Contains(strings.ToLower(n.Name), variable) }
	var all, named reach
	all.addJob(j)
	for _, c := range j.scripts {
		all.reads = append(all.reads, c.tables...) // also those that it only creates
	}
	for _, n := range slices.Concat(all.reads, all.writes) {
		switch {
		case !hasVariable(n):
		case mention.CanName(n.Name):
			named.unqualified = append(named.unqualified, n)
		case !naming.IsStorage(n.Namespace):
			return
		}
	}
	if named.unqualified != nil {
		j.limit(p, named)
	}
	r := j.reachAround(func(n graph.Name) bool { return hasVariable(n) && !mention.CanName(n.Name) })
	if len(r.reads)+len(r.writes) > 0 {
		j.limit(p, r)
	}
}

// reachAround returns the tables of the transfers and writes of a job that use a matching table.
func (j *job) reachAround(matches func(graph.Name) bool) (r reach) {
	add := func(one reach) {
		if slices.ContainsFunc(one.reads, matches) || slices.ContainsFunc(one.writes, matches) {
			r.reads, r.writes = append(r.reads, one.reads...), append(r.writes, one.writes...)
		}
	}
	for _, step := range j.steps {
		var one reach
		one.addSteps(step)
		add(one)
	}
	for w := range j.derivedWrites {
		one := reach{writes: []graph.Name{w.Name}}
		w.Lineage.EachSource(func(s *graph.Source) { one.reads = append(one.reads, s.Name.DataStore()) })
		add(one)
	}
	return r
}
