package scan

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest"
	"headwater/ingest/internal/models"
	"headwater/ingest/sql"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

var (
	anyUnknown = regexp.MustCompile(models.UnknownValue)
	// unknownTable matches one in the place of a table or a subquery.
	unknownTable = regexp.MustCompile(`(?i)\b(from|join|exists|union(\s+all)?|as\s*\()[\s(]*` + models.UnknownValue +
		`|\bin[\s(]*macro_`)
	// literalTable matches a name with three parts, and captures the last.
	literalTable = regexp.MustCompile("\\w[`\"]?\\.[`\"]?\\w+[`\"]?\\.[`\"]?(\\w+)")
	commentOfSQL = regexp.MustCompile(`--.*|/\*(?s:.*?)\*/`)
)

// limitModelProblems limits the problems of a dbt model to its columns, if ref and source tell all of its tables.
func (s *scanner) limitModelProblems(j *job, c *script) {
	if j.modelProblem.IsZero() && len(c.problems) == 0 || !j.modelProblem.IsZero() && j.modelLacks == models.Anything {
		return
	}
	text := commentOfSQL.ReplaceAllString(c.SQL, " ")
	if !c.declaresAllTables(text) {
		return
	}
	r := reach{columnsOnly: true}
	r.addJob(j)
	for _, p := range c.problems {
		if isSyntaxError(p) {
			j.limit(p, r)
		}
	}
	if j.modelProblem.IsZero() {
		return
	}
	if j.modelLacks == models.Values && len(c.problems) == 0 && !models.UnknownItems.MatchString(text) {
		r.writtenColumns = s.columnsWithUnknowns(c)
	}
	j.limit(ingest.Problem{}.Because(j.modelProblem), r)
}

// declaresAllTables reports whether the table-level lineage of a model is complete. text is its SQL without comments.
func (c *script) declaresAllTables(text string) bool {
	isBroken := slices.ContainsFunc(c.problems, isSyntaxError)
	if len(c.Inputs) == 0 || unknownTable.MatchString(text) || isBroken && strings.Contains(text, "macro_") {
		return false
	}
	if !isBroken {
		return true
	}

	// In broken SQL, a table without ref may be missed, and a CTE may be taken for a table.
	found := mention.Find(text, mention.BrokenSQL)
	found.Add(mentionsOfNames(c.reads, mention.Reads)...)
	for _, m := range literalTable.FindAllStringSubmatch(text, -1) {
		found.Add(mention.Named(m[1], mention.Reads))
	}
	var own reach
	own.addSteps(c.Step)
	declared := mentionsOfNames(slices.Concat(own.reads, own.writes), 0)
	return found.Unnamed == 0 && !slices.ContainsFunc(found.Tables, func(t mention.Table) bool {
		return t.Sure && !slices.ContainsFunc(declared, t.Matches)
	})
}

// columnsWithUnknowns returns the columns of a model that are computed from unknown values, or nil if any may be. It
// puts a subquery in the place of each value, and follows that.
func (s *scanner) columnsWithUnknowns(c *script) []string {
	const tracer = "headwater_unknown"
	step := c.Step
	step.SQL = anyUnknown.ReplaceAllString(step.SQL, "(select "+tracer+" from "+tracer+")")
	a, _, _ := analyzeStep(&step, s.name, s.catalog.knownColumns)
	columns, ok := computedFrom(a.Flows, func(from sql.Source) bool { return strings.EqualFold(from.Column, tracer) })
	if !ok || len(step.SyntaxProblems(a)) > 0 {
		return nil
	}
	return append(columns, tracer) // a value in a condition concerns no column, and nil would mean all
}

func isSyntaxError(p ingest.Problem) bool {
	return p.Detail.Code() != problem.VariableInName
}
