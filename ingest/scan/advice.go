package scan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"headwater/ingest"
	"headwater/internal/problem"
)

// maxAdvice is how many steps a summary recommends.
const maxAdvice = 2

// lacksVariable reports whether a name has a variable without a value.
func lacksVariable(why problem.Value) bool {
	return why.HasCode(problem.VariableInName, problem.VariableUnset, problem.PlaceholderUnset)
}

// advise sets the steps that would add most lineage: those that mend the most files.
func (s *scanner) advise(projects []*project) {
	l := &s.listing
	gains, variables := map[string]int{}, map[string]bool{}
	counted := map[[2]string]bool{} // a file may have several parts
	for i := range l.Unread {
		if step := stepFor(&l.Unread[i], projects); step != "" && !counted[[2]string{step, l.Unread[i].Where}] {
			counted[[2]string{step, l.Unread[i].Where}] = true
			gains[step]++
		}
		if why := l.Unread[i].Detail; lacksVariable(why) && why.Variable() != "" {
			variables[why.Variable()] = true
		}
	}
	join := s.joinStep()
	gains[join] = l.Counts.Split
	for _, step := range slices.SortedFunc(maps.Keys(gains), func(a, b string) int { return cmp.Or(gains[b]-gains[a], strings.Compare(a, b)) }) {
		if gains[step] == 0 || len(l.Advice) == maxAdvice {
			break
		}
		gain := plural(gains[step], "file")
		if step == join {
			gain = plural(gains[step], "table")
		}
		if names := slices.Sorted(maps.Keys(variables)); step == variablesStep && len(names) > 0 {
			step += ", as in " + s.exampleOfVariables(names)
		}
		l.Advice = append(l.Advice, fmt.Sprintf("%s (%s)", step, gain))
	}
}

const (
	observeStep   = "To trace programs and dynamic SQL, connect the query log or send OpenLineage events"
	variablesStep = "Set the variables that are used in table names"
)

// joinStep returns what merges the tables that appear under two names. A namespace of Hive can't name a catalog.
func (s *scanner) joinStep() string {
	const goal = " to merge tables that appear under two names"
	tables := s.tables()
	for n := range tables {
		_, n.Name, _ = strings.Cut(n.Name, ".")
		if _, isKnown := tables[n]; isKnown && strings.HasPrefix(n.Namespace, "hive:") && strings.Contains(n.Name, ".") {
			return "Specify the default catalog with schema: CATALOG.default in " + SettingsFile + goal
		}
	}
	return "Specify the database with --namespace URL/DATABASE" + goal
}

// stepFor returns what would make a file understood, or an empty string.
func stepFor(u *ingest.Unread, projects []*project) string {
	switch {
	case u.Detail.HasCode(problem.WordsInUnsupportedFile, problem.DisabledBySettings, problem.ActionDisabled,
		problem.TableAsArgument, problem.AssignedColumnAmbiguous, problem.FunctionInputsUnknown, problem.PivotColumns),
		u.Extent == ingest.UnreadNames:
		return ""
	case u.Detail.HasCode(problem.FileInLFS):
		return "Run git lfs pull in a clone of the repository, and scan that directory"
	case stepForTool(u.Why()) != "":
		return stepForTool(u.Why())
	case u.Extent == ingest.UnreadColumns && !u.Detail.Code().Has(problem.TemplateInput):
		return "To get the missing column lists, run headwater scan --namespace URL DIRECTORY DATABASE_URL"
	case u.Detail.HasCode(problem.SQLInUnsupportedFile, problem.UnusedSQLInCode, problem.TablesInUnsupportedFile,
		problem.SQLInString, problem.TableInDynamicCall, problem.RemoteSQL):
		return observeStep
	case u.Detail.HasCode(problem.ThroughFunction):
		return "Use headwater declare to add the tables that are read through functions"
	case u.Detail.Code() == problem.DestinationUnknown:
		return "Connect the query log, or use headwater declare to add the tables that the queries write to"
	case u.Detail.HasCode(problem.DisabledByVariable, problem.ModelDisabled):
		return "Set the variables that enable the dbt models, with --var or in " + SettingsFile
	case slices.ContainsFunc(projects, func(p *project) bool { return p.has(u.Where) }):
		return "Run dbt deps and dbt compile, and scan again to use dbt's compiled SQL"
	case lacksVariable(u.Detail):
		return variablesStep
	case u.Why().Cause().Kind == "RUNTIME_VALUE":
		return observeStep
	case IsSQL(u.Where):
		return "Set the SQL dialect (with --dialect, or per directory in " + SettingsFile + "), or fix the listed SQL"
	}
	return ""
}
