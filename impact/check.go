package impact

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// AcceptTrailer is the key of the lines in commit messages that accept a table, a column or a file.
const AcceptTrailer = "Headwater-Accept"

// A Policy says what fails a check.
type Policy struct {
	// FailOn is breaking, any or never. The first two also fail if something may break unnoticed.
	FailOn string
	// FailOnDoubt is set if every gap fails the check, even one that cannot hide a breaking change.
	FailOnDoubt bool
	// Accepted are the names that do not fail the check. That of a table includes its columns.
	Accepted []string
	// CanAccept is set if Accepted comes from the commits of the change, so that another commit can add to it.
	CanAccept bool
}

// A Verdict is the result of a check.
type Verdict string

// The verdicts.
const (
	Passed Verdict = "passed"
	Failed Verdict = "failed"
	// Inconclusive means that nothing is known to fail the check, but that something may.
	Inconclusive Verdict = "inconclusive"
)

// A Cause is a kind of reason why a check does not pass.
type Cause string

// The causes. The first two fail a check, and the others make it inconclusive.
const (
	CauseBreaking      Cause = "breaking"
	CauseChange        Cause = "change"
	CauseNotUnderstood Cause = "not understood"
	CauseMayBeNeeded   Cause = "may be needed"
	CauseNoAnswer      Cause = "no answer"
	CauseNotOnServer   Cause = "not on server"
	CauseDoubt         Cause = "doubt"
)

// explanations say for each cause what is wrong with some names, and what to do. They are in the order of a report.
var explanations = []struct {
	cause Cause
	text  string
}{
	{CauseBreaking, "The change to %s breaks something. " +
		"Correct the places that the report lists, or keep the old name until nothing needs it."},
	{CauseChange, "There is a change to %s, and `--fail-on any` allows none."},
	{CauseNotUnderstood, "The change to %s was not understood. " +
		"Correct the file if it has an error. For a migration of another tool, pass its SQL with `--migration`."},
	{CauseMayBeNeeded, "Something that could not be analyzed may still need %s. " +
		"Look at what the report lists as incomplete."},
	{CauseNoAnswer, "The server gave no complete answer about %s. " +
		"Run the check again when the server and all its regions answer."},
	{CauseNotOnServer, "The server could not find %s. " +
		"Set `namespace` in `.headwater.yml` or pass `--namespace`, and check that the token may read the table."},
	{CauseDoubt, "The report is incomplete, which `--fail-on-doubt` and `--baseline` do not allow. " +
		"Resolve its doubts, or accept them with `headwater doubts accept`."},
}

// A Check is the result of applying a Policy to a report.
type Check struct {
	Verdict Verdict  `json:"verdict"`
	Reasons []Reason `json:"reasons,omitempty"`
	// Accepted are the names that would have been among the reasons.
	Accepted []string `json:"accepted,omitempty"`

	canAccept bool
}

// A Reason is why a check has not passed.
type Reason struct {
	Cause Cause `json:"cause"`
	// Names are those of the tables, columns or files that it concerns.
	Names []string `json:"names,omitempty"`
}

// A risk is a gap that may hide what the change with a name breaks.
type risk struct {
	cause     Cause
	name, gap string
}

// Name returns that of the table or column which changes, as it was before.
func (c *Change) Name() string {
	if c.Kind == TableRenamed {
		return c.Was
	}
	return strings.TrimSuffix(c.Table+"."+c.Column, ".")
}

// IsOfQuery reports whether what changes is the result of a mere query, which is named after its file and is no table.
func (c *Change) IsOfQuery() bool {
	isNamed := c.Table == c.Path || strings.HasPrefix(c.Table, c.Path+" (query ")
	return isNamed && c.Path != ""
}

// Removes reports whether a name is gone.
func (c *Change) Removes() bool {
	return !c.keepsName && slices.Contains([]Kind{TableRemoved, TableRenamed, ColumnRemoved, ColumnRenamed}, c.Kind)
}

// AddRisk adds a gap in what is known about a change. It makes the check inconclusive if the change is of a kind that
// can break a statement, unless the gap is a known doubt.
func (r *Report) AddRisk(c *Change, cause Cause, gap string) {
	r.AddGap(gap)
	canBreak := c.Removes() || c.Kind == TypeChanged || c.Kind == ColumnRequired
	canBreak = canBreak || c.MayLoseColumns
	if canBreak && !slices.Contains(r.KnownDoubts, gap) {
		r.risks = append(r.risks, risk{cause, c.Name(), gap})
	}
}

// Judge sets Check. Call it after Redact, so that it has only names that may be shown.
func (r *Report) Judge(p Policy) {
	check := &Check{Verdict: Passed, canAccept: p.CanAccept}
	names, isListed := map[Cause][]string{}, map[string]bool{}
	add := func(cause Cause, name string) {
		switch {
		case isListed[name]: // its first cause is the most serious
		case p.accepts(name):
			check.Accepted = append(check.Accepted, name)
		default:
			names[cause] = append(names[cause], name)
		}
		isListed[name] = true
	}

	// Collect the names by their causes.
	for i := range r.Changes {
		if c := &r.Changes[i]; c.Level == Breaking && p.FailOn != "never" {
			add(CauseBreaking, c.Name())
		} else if p.FailOn == "any" {
			add(CauseChange, c.Name())
		}
	}
	isRisk := map[string]bool{}
	if p.FailOn != "never" || p.FailOnDoubt {
		for _, problem := range r.Problems {
			if problem.Changed {
				add(CauseNotUnderstood, problem.Path)
			}
		}
		for _, k := range r.risks {
			add(k.cause, k.name)
			isRisk[k.gap] = true
		}
	}
	hasOtherGaps := p.FailOnDoubt && slices.ContainsFunc(r.Gaps, func(gap string) bool { return !isRisk[gap] })

	for _, e := range explanations {
		if len(names[e.cause]) > 0 || e.cause == CauseDoubt && hasOtherGaps {
			check.Reasons = append(check.Reasons, Reason{e.cause, names[e.cause]})
			check.Verdict = Inconclusive
		}
	}
	isUnknownChange := p.FailOn == "any" && len(names[CauseNotUnderstood]) > 0
	if isUnknownChange || len(names[CauseBreaking])+len(names[CauseChange]) > 0 {
		check.Verdict = Failed
	}
	r.Check = check
}

func (p *Policy) accepts(name string) bool {
	return slices.ContainsFunc(p.Accepted, func(accepted string) bool {
		return strings.HasPrefix(strings.ToLower(name)+".", strings.ToLower(accepted)+".")
	})
}

// namesShown is how many names the explanation of a reason has.
const namesShown = 5

// headline says that a check has not passed, as a clause.
func (c *Check) headline() string {
	if c.Verdict == Inconclusive {
		return "the check failed, because it cannot tell whether the change breaks something"
	}
	return "the check failed"
}

// sentences returns what is wrong and what to do, for each reason. quote marks names.
func (c *Check) sentences(quote func(string) string) (list []string) {
	for _, e := range explanations {
		i := slices.IndexFunc(c.Reasons, func(r Reason) bool { return r.Cause == e.cause })
		if i >= 0 {
			list = append(list, strings.Replace(e.text, "%s", Listed(quoted(c.Reasons[i].Names, quote), namesShown), 1))
		}
	}
	return list
}

func quoted(names []string, quote func(string) string) (list []string) {
	for _, name := range names {
		list = append(list, quote(name))
	}
	return list
}

// acceptCommand returns the command that accepts the names of the reasons, or an empty string if they have none.
func (c *Check) acceptCommand() string {
	var names []string
	for _, r := range c.Reasons {
		names = append(names, r.Names...)
	}
	command := ""
	for _, name := range names[:min(len(names), maxRows)] {
		command = cmp.Or(command, "git commit --allow-empty -m 'Accept the impact of this change'")
		name = strings.NewReplacer("'", `'\''`, "\n", " ", "\r", " ").Replace(name)
		command += fmt.Sprintf(" \\\n  --trailer '%s: %s'", AcceptTrailer, name)
	}
	return command
}

// acceptAdvice introduces the result of acceptCommand.
const acceptAdvice = "If the change is intended and safe to merge, accept it with a commit on this branch:"

// Explain says why a check has not passed and what to do, as lines of text.
func (c *Check) Explain() string {
	text := c.headline() + ":\n  " + strings.Join(c.sentences(plain), "\n  ")
	if command := c.acceptCommand(); command != "" && c.canAccept {
		text += "\n  " + acceptAdvice + "\n    " + strings.ReplaceAll(command, "\n", "\n    ")
	}
	return text
}

// markdown is Explain for a comment. It also says what has been accepted.
func (c *Check) markdown() string {
	text := ""
	if c.Verdict != Passed {
		text = "**" + capital(c.headline()) + ".**\n\n- " + strings.Join(c.sentences(shortCode), "\n- ") + "\n\n"
	}
	if command := c.acceptCommand(); command != "" && c.canAccept {
		text += acceptAdvice + "\n\n    " + strings.ReplaceAll(command, "\n", "\n    ") + "\n\n"
	}
	if len(c.Accepted) > 0 {
		text += "**Accepted in a commit message:** " + Listed(quoted(c.Accepted, shortCode), maxRows) + "\n\n"
	}
	return text
}
