package drift

import (
	"cmp"
	"fmt"
	"math/bits"
	"path"
	"slices"
	"strings"

	"headwater/analysis/report"
	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/snapshot"
	"headwater/internal/sqlshape"
)

// A job is what is kept of one that fills a table from others.
type job struct {
	sources sources
	// output is one of its tables. recurs is false for a statement that has run once.
	output snapshot.Node
	recurs bool
}

// An account is what one source says about a job now, with what is derived from its SQL.
type account struct {
	*plan.Version
	authority graph.Authority
	contents  []*graph.Content
}

// accountsOf returns the current accounts of a job, in the order of plan.CompareTexts.
func accountsOf(versions []plan.Version) (accounts []account) {
	for i := range versions {
		v := &versions[i]
		if _, isDerived := graph.SourceOrigin(v.Record.Origin); isDerived || v.Content == nil || graph.IsDeclaration(v.Record.Origin) {
			continue
		}
		a := account{v, v.Authority(), []*graph.Content{v.Content}}
		for _, derived := range versions {
			if derived.Record.Origin == graph.DerivedOrigin(v.Record.Origin) && derived.Content != nil {
				a.contents = append(a.contents, derived.Content)
			}
		}
		accounts = append(accounts, a)
	}
	slices.SortFunc(accounts, func(a, b account) int { return plan.CompareTexts(a.Version, b.Version) })
	return accounts
}

// isRoutine reports whether an account is a procedure, trigger or the like from the catalog of its own database.
func (a *account) isRoutine() bool {
	return a.authority == graph.ByDefinition && a.Content.Database.Namespace == a.Record.Subject.Namespace
}

// eachSource calls f for each source of each output. column is empty for a source of the whole output.
func (a *account) eachSource(v *summarizer, f func(to snapshot.Node, column string, from snapshot.Node, in *graph.Source)) {
	for _, c := range a.contents {
		for i := range c.Writes {
			to := v.find(c.Writes[i].Name)
			if to == snapshot.None || c.Writes[i].Lifecycle == graph.LifecycleDrop {
				continue
			}
			each := func(column string, inputs []graph.Source) {
				for j := range inputs {
					if from := v.find(inputs[j].Name.DataStore()); from != snapshot.None {
						f(to, strings.ToLower(column), from, &inputs[j])
					}
				}
			}
			lineage := c.InputsOf(&c.Writes[i])
			each("", lineage.Inputs)
			for _, column := range lineage.Columns {
				each(column.Column, column.Inputs)
			}
		}
	}
}

// summarizeJob checks the contributions of a process.
func (v *summarizer) summarizeJob(process snapshot.Node, versions []plan.Version) {
	s, accounts := v.snapshot, accountsOf(versions)
	accounts = v.checkEngine(process, accounts)
	j := job{output: snapshot.None}
	flows := map[[2]snapshot.Node]sources{}
	for i := range accounts {
		a := &accounts[i]
		j.sources |= only(a.authority)
		v.summary.inRepository = v.summary.inRepository || a.authority == graph.ByDefinition && !a.isRoutine()
		j.recurs = j.recurs || a.authority != graph.ByObservation || len(a.Record.Runs) > 1 || len(accounts) > 1
		if a.authority == graph.ByDefinition && a.Record.LastRun() != nil { // dbt's results
			j.sources |= only(graph.ByRun)
		}
		a.eachSource(v, func(to snapshot.Node, _ string, from snapshot.Node, _ *graph.Source) {
			if from != to && report.IsStorage(s.Kind(to)) && report.IsStorage(s.Kind(from)) && !s.Deleted(to) {
				flows[[2]snapshot.Node{from, to}] |= only(a.authority)
				if j.output == snapshot.None || report.CompareNames(s, to, j.output) < 0 { // IDs would depend on the region
					j.output = to
				}
			}
		})
	}
	for _, reported := range flows {
		v.summary.flows++
		if bits.OnesCount8(uint8(reported)) > 1 {
			v.summary.confirmed++
		}
	}
	if len(accounts) == 0 {
		return
	}
	switch best := accounts[0].authority; {
	case best == graph.ByDefinition:
		v.checkReads(accounts[:1])
		v.checkWrites(&accounts[0])
	case best == graph.ByState:
		v.checkView(process)
	case j.recurs && s.Kind(process) != "SERVICE": // traces do not report each use
		v.checkReads(accounts)
	}
	if j.output == snapshot.None || s.Kind(process) == "SERVICE" {
		return
	}

	v.summary.output, v.summary.sources, v.summary.recurs = v.tableStamp(j.output), j.sources, j.recurs
	v.checkDeployed(accounts)
}

// applyJob adds the counts of a job's summary.
func (v *Survey) applyJob(process snapshot.Node, summary *Summary) {
	v.flows += int(summary.flows)
	v.confirmed += int(summary.confirmed)
	if summary.output == 0 {
		return
	}
	j := job{sources: summary.sources, recurs: summary.recurs}
	v.eachTable(process, summary, func(table snapshot.Node, _ uint64) {
		if v.tableStamp(table) == summary.output {
			j.output = table
		}
	})
	v.jobs[process] = j

	c := v.coverageOf(j.output)
	c.jobs++
	if j.sources.has(graph.ByDefinition) {
		c.defined++
	}
	if summary.inRepository {
		c.inRepository++
	}
	if j.sources.has(graph.ByRun) {
		c.run++
	}
	if j.sources.has(graph.ByObservation) {
		c.logged++
	}
}

// An outputColumn is a column of a table that a job writes.
type outputColumn struct {
	table snapshot.Node
	name  string
}

// computations returns from which columns an account computes each column, and whether it aggregates or masks them.
func (a *account) computations(v *summarizer) map[outputColumn][]string {
	all := map[outputColumn][]string{}
	a.eachSource(v, func(to snapshot.Node, column string, from snapshot.Node, in *graph.Source) {
		if column != "" && in.Name.Column != "" && from != to && in.Kinds&graph.DirectKinds != 0 {
			key := outputColumn{to, column}
			all[key] = append(all[key], fmt.Sprint(from, strings.ToLower(in.Name.Column), in.Kinds&graph.Aggregation != 0, in.Masking))
		}
	})
	for key, list := range all {
		slices.Sort(list)
		all[key] = slices.Compact(list)
	}
	return all
}

// checkDeployed compares the definition of a job with the best account of what really happens.
func (v *summarizer) checkDeployed(accounts []account) {
	isSource := func(a account) bool {
		return a.authority == graph.ByDefinition && graph.System(a.Record.Origin) == "task"
	}
	if !isSource(accounts[0]) {
		return
	}
	definition := &accounts[0]
	actual := slices.DeleteFunc(slices.Clone(accounts), func(a account) bool {
		return a.Content.SQL == "" || a.authority == graph.ByDefinition && a.Record.LastRun() == nil
	})
	if len(actual) == 0 || definition.Content.SQL == "" {
		return
	}

	// Of a log, all current statements count together.
	real := actual[0]
	for _, statement := range actual[1:] {
		if real.authority == graph.ByObservation {
			real.contents = slices.Concat(real.contents, statement.contents)
		}
	}
	what := map[graph.Authority]string{graph.ByState: "the view in the database", graph.ByObservation: "its statements in the log"}[real.authority]
	what = cmp.Or(what, "its last run")
	var columns []string
	var tables []snapshot.Node
	defined, computed := definition.computations(v), real.computations(v)
	known := map[snapshot.Node]bool{}
	for key := range computed {
		known[key.table] = true
	}
	definition.eachSource(v, func(to snapshot.Node, column string, from snapshot.Node, _ *graph.Source) {
		if !report.IsStorage(v.snapshot.Kind(from)) { // dbt makes an ephemeral model a part of the query
			delete(defined, outputColumn{to, column})
		}
	})
	for key, inputs := range defined {
		if known[key.table] && !slices.Equal(inputs, computed[key]) {
			columns, tables = append(columns, key.name), append(tables, key.table)
		}
	}
	slices.Sort(columns)
	slices.Sort(tables)
	switch {
	case len(columns) > 0:
		v.note(notDeployed, func(e *report.Explanation) string {
			return fmt.Sprintf("The job's definition computes %s of %s differently from %s.", report.Enumerate(columns),
				e.Mention(v.snapshot, slices.Compact(tables)...), what)
		})
	case hasOtherText(definition, actual):
		v.note(notDeployed, func(*report.Explanation) string {
			return fmt.Sprintf("The SQL in the job's definition differs from %s.", what)
		})
	}
}

// hasOtherText reports whether a definition has certainly been edited since it has run. A catalog rewrites the text of a view, and dbt
// expands macros that a scan may not know, so these only count if they have the same length.
func hasOtherText(definition *account, actual []account) bool {
	own, real := sqlshape.Of(definition.Content.SQL, definition.Content.Dialect), &actual[0]
	theirs := sqlshape.Of(real.Content.SQL, real.Content.Dialect)
	words := func(s sqlshape.Script) int { return strings.Count(strings.Join(s, ""), " ") }
	switch {
	case real.authority == graph.ByState:
		return false
	case slices.Equal(own, theirs):
		return real.authority != graph.ByObservation && sqlshape.DifferInValues(definition.Content.SQL, real.Content.SQL)
	case definition.Content.Facts.Kind == "DBT":
		return real.authority != graph.ByObservation && words(own) == words(theirs)
	case strings.ContainsAny(definition.Content.SQL, "{$"):
		return false
	}
	return !slices.ContainsFunc(actual, func(a account) bool {
		return slices.ContainsFunc(sqlshape.Of(a.Content.SQL, a.Content.Dialect), func(statement string) bool {
			return strings.Contains(statement, " select ") && slices.ContainsFunc(own, func(defined string) bool {
				return strings.HasSuffix(statement, defined) || strings.HasSuffix(defined, statement)
			})
		})
	}) && strings.Contains(strings.Join(theirs, ""), " select ")
}

// findUnmatched adds the jobs that lack a definition or runs, where others on the same server have them.
func (v *Survey) findUnmatched() {
	s := v.snapshot
	models := map[string]bool{}
	for process, j := range v.jobs {
		if s.Kind(process) == "DBT" && j.sources.has(graph.ByDefinition) {
			models[tableName(s, j.output)] = true
		}
	}
	twins := v.findTwins()
	for process, j := range v.jobs {
		c := v.coverageOf(j.output)
		writes := func(e *report.Explanation) string { return e.Mention(s, s.Writes(process)...) }
		switch {
		case twins[process] || !j.recurs:
		case j.sources == only(graph.ByDefinition) && c.run+c.logged > 0:
			v.add(process, neverRun, "", func(e *report.Explanation) string {
				return fmt.Sprintf("The job is defined to write %s, but no run or query log confirms this.", writes(e))
			})
		case j.sources.has(graph.ByDefinition) || c.inRepository == 0:
		case s.Kind(process) == "DBT" && models[tableName(s, j.output)]: // a developer's build
		default:
			v.add(process, undefined, "", func(e *report.Explanation) string {
				return fmt.Sprintf("The job writes %s, but is not defined in any connected repository or scheduler.", writes(e))
			})
		}
	}
}

// tableName returns the last part of the name of a table.
func tableName(s *snapshot.Snapshot, table snapshot.Node) string {
	return path.Ext("." + s.Name(table).Name)
}

// maxTwins is how many writers of a table are compared.
const maxTwins = 20

// findTwins adds and returns the jobs that have a table and a source in common with one whose kinds of sources they lack.
func (v *Survey) findTwins() map[snapshot.Node]bool {
	s, twins := v.snapshot, map[snapshot.Node]bool{}
	for process := range s.Processes() {
		j := v.jobs[process]
		if !j.recurs {
			continue
		}
		writers := s.Writers(j.output)
		for _, other := range writers[:min(len(writers), maxTwins)] {
			o, isJob := v.jobs[other]
			sharesSource := slices.ContainsFunc(s.Reads(process), func(n snapshot.Node) bool { return n != j.output && slices.Contains(s.Reads(other), n) })
			// The lowest bit is the kind of source that has the best name.
			if !isJob || o.sources&j.sources != 0 || o.sources&-o.sources > j.sources&-j.sources || !sharesSource ||
				v.decided[[2]snapshot.Node{process, other}] || v.decided[[2]snapshot.Node{other, process}] ||
				v.decided[[2]snapshot.Node{process, snapshot.None}] || v.decided[[2]snapshot.Node{other, snapshot.None}] {
				continue
			}
			twins[process], twins[other] = true, true
			own, theirs := s.Name(process), s.Name(other)
			fix := command("job", "join", own.Namespace, own.Name, theirs.Namespace, theirs.Name)
			v.add(process, probablyOneJob, fix, func(e *report.Explanation) string {
				return fmt.Sprintf("This job and %s both load %s from the same input, but nothing confirms that "+
					"they are the same job.", e.Mention(s, other), e.Mention(s, j.output))
			})
		}
	}
	return twins
}

// noteDecisions records the processes from which editors have separated a job, and reports whether there are any.
func (v *Survey) noteDecisions(process snapshot.Node, versions []plan.Version) (found bool) {
	for _, version := range versions {
		if c := version.Content; c != nil && c.Declaration != nil && c.Declaration.Kind == graph.JobDeclaration && c.Declaration.Action == graph.Remove {
			v.decided[[2]snapshot.Node{process, v.snapshot.Find(c.Declaration.From.ID())}] = true
			found = true
		}
	}
	return found
}
