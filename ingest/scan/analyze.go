package scan

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/internal/routines"
	"headwater/ingest/metadata"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// analyze derives the lineage of all scripts, each after those that make the tables which it reads, and sorts the jobs that way.
func (s *scanner) analyze() {
	levels, total, functions := s.levels(), len(s.jobs), s.routineIndex()
	s.jobs = nil
	for _, level := range levels {
		s.each("", len(level), func(i int) {
			s.analyzeJob(level[i], functions)
			if s.progress != nil {
				s.progress("analyzing", len(s.jobs)+i+1, total)
			}
		})
		for _, j := range level {
			for w := range j.derivedWrites {
				s.catalog.addDerived(w, j.added)
			}
		}
		s.jobs = append(s.jobs, level...)
	}
	s.each("", len(s.jobs), func(i int) {
		for _, c := range s.jobs[i].scripts {
			if c.isMigration() && c.derived != nil {
				c.regionSQL = s.chooseSQL(c)
			}
		}
	})
	for _, j := range s.jobs {
		s.declareResults(j)
		s.completeCopies(j)
	}
}

// derivedWrites yields what the scripts of a job write.
func (j *job) derivedWrites(yield func(*graph.Dataset) bool) {
	for _, script := range j.scripts {
		for i := 0; script.derived != nil && i < len(script.derived.Writes); i++ {
			if !yield(&script.derived.Writes[i]) {
				return
			}
		}
	}
}

// unresolvedColumns returns the columns in the scripts of a job that have sources in no known table.
func (j *job) unresolvedColumns() (columns []string) {
	for _, script := range j.scripts {
		for i := 0; script.derived != nil && i < len(script.derived.Facts.Tags); i++ {
			if t := script.derived.Facts.Tags[i]; t.Name == mention.UnresolvedTag {
				columns = append(columns, mention.SplitUnresolved(t.Value)...)
			}
		}
	}
	return columns
}

// levels groups the jobs so that each follows those that make the tables whose columns it needs, except in a cycle.
func (s *scanner) levels() (levels [][]*job) {
	makers := map[graph.Name][]*job{}
	for _, j := range s.jobs {
		for _, script := range j.scripts {
			for _, n := range script.writes {
				creates := func(c change) bool { return c.table == n && c.verb != "TRUNCATE" }
				if _, known := s.catalog.columns(n); !known && (len(script.Outputs) > 0 || slices.ContainsFunc(script.changes, creates)) {
					makers[n] = append(makers[n], j)
				}
			}
		}
	}
	depths := map[*job]int{}
	var depthOf func(j *job) int
	depthOf = func(j *job) (depth int) {
		if known, ok := depths[j]; ok {
			return known
		}
		peers := j.peers()
		for _, peer := range peers {
			depths[peer] = -1
		}
		for _, peer := range peers {
			for _, script := range peer.scripts {
				for _, n := range script.tables {
					if slices.ContainsFunc(makers[n], j.isPeer) {
						continue
					}
					for _, maker := range makers[n] {
						depth = max(depth, depthOf(maker)+1)
					}
				}
			}
		}
		for _, peer := range peers {
			depths[peer] = depth
		}
		return depth
	}
	for _, j := range s.jobs {
		depth := depthOf(j)
		for len(levels) <= depth {
			levels = append(levels, nil)
		}
		levels[depth] = append(levels[depth], j)
	}
	return levels
}

func (s *scanner) analyzeJob(j *job, functions *routines.Index) {
	for _, script := range j.scripts {
		// The placeholder of a missing macro often breaks the syntax, which is not a problem of its own.
		hasPlaceholder := j.Type == "dbt" && !j.modelProblem.IsZero() && anyUnknown.MatchString(script.SQL)
		for _, p := range script.problems {
			if !hasPlaceholder || !isSyntaxError(p) {
				j.report(p)
			}
		}
		if !script.isWork(j) && len(script.problems) == 0 {
			continue
		}
		analyzed := s.analyzeWithCatalog(script)
		a, names := analyzed.analysis, analyzed.names
		if j.Type == "dbt" {
			s.limitModelProblems(j, script)
		} else if !j.isOfTool() {
			analyzed.limitSyntaxProblems(j)
		}
		if !script.isWork(j) {
			continue
		}
		script.derived = analyzed.derived
		lineOf := script.LineFinder()
		report := func(offset int32, reason problem.Value, r reach) {
			p := ingest.Problem{Where: j.File, Line: lineOf(int(offset))}.Because(reason)
			j.report(p)
			j.limit(p, r)
		}
		for _, t := range analyzed.targets {
			if n, ok := names.Table(t.Table); ok && t.Table.Kind == sql.BaseTable && !t.Table.Temporary && !t.NoFlow {
				declared, start := s.catalog.declared[n], t.Statement.Start
				if reason := misfit(t, a.Dialect); !reason.IsZero() {
					report(start, reason, analyzed.reachOfColumns(start))
				} else if columns := undeclaredColumns(t, declared, s.catalog.interim[n]); columns != nil {
					reason = problem.DefinitionLacksColumn.New(t.Table, columns[0], declared.file, declared.line)
					report(start, reason, reach{writes: []graph.Name{n}, columnsOnly: true, writtenColumns: columns})
				}
			}
		}
		for _, u := range a.Unresolved {
			if script.isMigration() && !analyzed.hasFlowAt(u.Start) {
				continue
			}
			if u.IsMissing() {
				report(u.Start, problem.About.New(u.Name, u.Why()), analyzed.reachOfMissing(&u))
			} else if u.IsForeign() {
				report(u.Start, problem.RemoteSQL.New(), analyzed.reachOfRemote(u.Start))
			} else if r, ok := analyzed.reachOfOpen(&u, functions); ok && !j.explainsPivot(&u) {
				report(u.Start, problem.About.New(u.Name, u.Why()), r)
			}
		}
	}
}

// explainsPivot reports whether u is a PIVOT generated from a call in a program, which has a problem of its own.
func (j *job) explainsPivot(u *sql.Unresolved) bool {
	isOfCall := func(p ingest.Problem) bool { return p.Detail.Code() == problem.DynamicOperands }
	return u.Detail.Code() == problem.PivotColumns && slices.ContainsFunc(j.problems, isOfCall)
}

// misfit returns why what a statement writes may not fit its table, or an empty string.
func misfit(t *sql.Target, dialect string) problem.Value {
	insert, ok := t.Statement.Tree.Body.(*syntax.Insert)
	switch {
	case t.Surplus > 0:
		return problem.TooManyValues.New(plural(t.Surplus, "value"), t.Table)
	case t.Surplus < 0 && !sql.PadsInserts(dialect):
		return problem.TooFewValues.New(plural(-t.Surplus, "value"), t.Table)
	case ok && len(insert.Columns) == 0 && !insert.ByName && !t.Table.Known && !t.Table.Connected:
		return problem.TargetWithoutDefinition.New(t.Table)
	}
	return problem.Value{}
}

// undeclaredColumns returns the columns that a statement writes although the table's DDL, if there is any, lacks them.
// The table has the interim columns at least for a while.
func undeclaredColumns(t *sql.Target, declared *table, interim []string) (columns []string) {
	if declared == nil || t.Mode == "CREATE" {
		return nil
	}
	for _, out := range t.Outputs {
		outer, _, _ := strings.Cut(out.Name, ".")
		has := func(c metadata.Column) bool {
			return strings.EqualFold(c.Name, outer) || strings.EqualFold(c.Name, out.Name)
		}
		isNamed := !out.Unnamed && !out.Star && out.Name != ""
		if isNamed && !slices.ContainsFunc(declared.Columns, has) && !containsFold(interim, outer) {
			columns = append(columns, outer)
		}
	}
	return columns
}
