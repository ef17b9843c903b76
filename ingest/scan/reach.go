package scan

import (
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/redact"
	"headwater/ingest/task"
	"headwater/internal/mention"
)

// A reach is the lineage that one problem of a job can change. A problem without a reach concerns all that its job
// uses and its file mentions.
type reach struct {
	// reads are the tables that may lack readers, and writes those that may lack sources.
	reads, writes []graph.Name
	// filled are the schemas and databases of which any table may lack sources.
	filled []ingest.Container
	// mentioned has the further tables that the problem may hide.
	mentioned mention.Set
	// columnsOnly is set if it hides no table. The lists of columns then narrow reads and writes, unless they are nil.
	columnsOnly                 bool
	readColumns, writtenColumns []string
	// unqualified are tables of which only the schema or the database is not known.
	unqualified []graph.Name
	// shared has all problems with this reach, if there are several. The later ones have an empty list of reaches.
	shared []ingest.Problem
}

// limit adds to the reach of a problem.
func (j *job) limit(p ingest.Problem, r reach) {
	if j.reaches == nil {
		j.reaches = map[ingest.Problem][]reach{}
	}
	if p.Where == "" {
		p.Where = j.File
	}
	j.reaches[p] = append(j.reaches[p], r)
}

// hasOpenProblem reports whether a problem of a job has no reach.
func (j *job) hasOpenProblem() bool {
	return slices.ContainsFunc(j.problems, func(p ingest.Problem) bool { return j.reaches[p] == nil })
}

// addSteps adds the tables that some steps declare.
func (r *reach) addSteps(steps ...task.Step) {
	for _, step := range steps {
		for _, d := range step.Inputs {
			r.reads = append(r.reads, nameOf(d.Ref))
		}
		for _, d := range step.Outputs {
			r.writes = append(r.writes, nameOf(d.Ref))
		}
	}
}

// addJob adds all tables of a job.
func (r *reach) addJob(j *job) {
	r.addSteps(j.steps...)
	for _, c := range j.scripts {
		r.reads, r.writes = append(r.reads, c.reads...), append(r.writes, c.writes...)
	}
}

// addReadsOf adds the tables that a text may read.
func (r *reach) addReadsOf(found mention.Set) {
	for _, t := range found.Tables {
		if t.Use&mention.Reads != 0 {
			t.Use = mention.Reads
			r.mentioned.Tables = append(r.mentioned.Tables, t)
		}
	}
	r.mentioned.Unnamed, r.mentioned.UnnamedLine = found.Unnamed&mention.Reads, found.UnnamedLine
}

// datedName matches the names that a region may store under a pattern.
var datedName = regexp.MustCompile(`\d{4}[-_/]?\d\d`)

// isUnmatchable reports whether a reach has a table that a mention would not find in the graph.
func (r reach) isUnmatchable() bool {
	return slices.ContainsFunc(slices.Concat(r.reads, r.writes, r.unqualified), func(n graph.Name) bool {
		return datedName.MatchString(n.Name)
	})
}

// unreadOfReaches returns a part for each problem of a job that has a reach.
func (s *scanner) unreadOfReaches(j *job, isTask bool) (list []ingest.Unread) {
	isComplete := !j.hasOpenProblem() && len(j.Problems) == 0
	for _, reaches := range j.reaches {
		isComplete = isComplete && !slices.ContainsFunc(reaches, reach.isUnmatchable)
	}
	for _, p := range j.problems {
		for _, r := range j.reaches[p] {
			u := ingest.Unread{Where: p.Where, Line: p.Line, Mentions: r.mentioned}.Because(p.Why().Edit(redact.Text))
			u.Mentions.Add(slices.Concat(mentionsOfNames(r.reads, mention.Reads),
				mentionsOfNames(r.writes, mention.Writes),
				mentionsOfNames(r.unqualified, mention.Reads|mention.Writes))...)
			u.Causes = s.causes(&u, r.shared, nil)
			u.Filled = r.filled
			if isTask {
				u.Extent = ingest.UnreadInPart
				u.Job = &ingest.UnreadJob{Namespace: j.Namespace, Name: j.ID, Complete: isComplete}
			}
			if r.columnsOnly {
				u.Extent = ingest.UnreadColumns
				u.Mentions.Columns, u.WrittenColumns = wordsOfColumns(r.readColumns), wordsOfColumns(r.writtenColumns)
			}
			if r.unqualified != nil {
				u.Qualifier = &ingest.Qualifier{}
				for _, n := range r.unqualified {
					u.Qualifier.Distinct = append(u.Qualifier.Distinct, mention.Hash(n.Name))
				}
			}
			list = append(list, u)
		}
	}
	return list
}

func mentionsOfNames(names []graph.Name, use mention.Use) (tables []mention.Table) {
	for _, n := range names {
		tables = append(tables, mention.Named(n.Name, use))
	}
	return tables
}

func wordsOfColumns(columns []string) (words []mention.Word) {
	for _, name := range columns {
		outermost, _, _ := strings.Cut(name, ".")
		words = append(words, mention.Hash(outermost))
	}
	slices.Sort(words)
	return slices.Compact(words)
}

// takeLimited returns the problems of a file that have a reach, and counts what they mention as accounted for.
func (a *account) takeLimited() []ingest.Unread {
	for _, u := range a.limited {
		for _, t := range u.Mentions.Tables {
			if u.Extent != ingest.UnreadColumns && u.Qualifier == nil {
				a.used[t.Name] |= t.Use
			}
			a.hasTarget = a.hasTarget || t.Use&mention.Writes != 0
		}
	}
	return a.limited
}
