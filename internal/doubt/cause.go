package doubt

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/internal/accept"
	"headwater/internal/phrase"
	"headwater/internal/wording"
)

// A CauseKind is a kind of cause, as GraphQL's DoubtCauseKind names and explains it.
type CauseKind string

// CanBeAccepted reports whether a cause that a Survey lists can be accepted. A failing source must be fixed or removed.
func (k CauseKind) CanBeAccepted() bool { return k != causeKinds[FailingSource] }

// A Cause is what several doubts have in common, so that one remedy ends them all.
type Cause struct {
	ID              string
	Kind            CauseKind
	Summary, Remedy phrase.Phrase
}

func newCause(kind CauseKind, summary, remedy phrase.Phrase) Cause {
	return Cause{"c-" + accept.Hash(string(kind), summary.String()), kind, summary, remedy}
}

// causeKinds has the kind of cause for the kinds of doubts that have only one.
var causeKinds = map[Kind]CauseKind{
	Gap: "INCOMPLETE_ANSWER", Cut: "INCOMPLETE_ANSWER", Pending: "INCOMPLETE_ANSWER", Depth: "INCOMPLETE_ANSWER",
	NoRuns: "NOT_CONNECTED", NoLog: "NOT_CONNECTED", NoTags: "NOT_CONNECTED",
	Twin: "DUPLICATE", GuessedName: "GUESSED_NAME", FailingSource: "FAILING_SOURCE", Lapsed: "CHANGED_JOB",
}

// A causeRule recognizes reasons by their wording. Reasons are stored as text, also by earlier releases and by
// producers, so the text is all there is to go by. TestCausesOfAScan keeps the rules and the readers in step.
type causeRule struct {
	kind CauseKind
	// signs are parts of a reason. One is enough.
	signs []string
	// summary is empty if only equal reasons have the same cause.
	summary, remedy phrase.Phrase
}

var missingColumns = causeRule{
	kind: "MISSING_COLUMNS",
	signs: []string{
		"the template needs the columns of", wording.NoDefinition, wording.CreateExternalModels,
	},
	summary: phrase.New("NO_COLUMN_LISTS", "the column lists of some tables are unknown"),
	remedy: phrase.New("ADD_COLUMNS",
		"Scan the database together with the repository, or add CREATE TABLE statements for these tables. "+
			"If you have already scanned the database, check that the tables exist."),
}

// causeRules are tried in order.
var causeRules = []causeRule{
	missingColumns,
	{
		kind: "GUESSED_NAME", signs: []string{"may be in another schema or database"},
		summary: phrase.New("SESSION_UNKNOWN", "some table names depend on a session setting whose value is unknown"),
		remedy:  phrase.New("QUALIFY_NAMES", "Qualify the names with their schema, or scan the database."),
	},
	{
		kind: "MISSING_FILE", signs: []string{"which is disabled or", "require a manifest"},
		remedy: phrase.New("PARSE_PROJECT", "Run dbt parse with your production target and variables, and scan again."),
	},
	{
		kind: "MISSING_FILE", signs: []string{"was not found", "not in the project"},
		remedy: phrase.New("ADD_FILE", "Include the missing file in the scan, or fix the reference to it."),
	},
	{
		kind: "COLUMN_MISMATCH",
		signs: []string{
			"has no such column", "no table in scope has", "too many for", "too few for", "columns are read, but",
			" has no column ", wording.ConflictingDefinition,
		},
		summary: phrase.New("COLUMNS_DIFFER", "the SQL does not match the known columns of its tables"),
		remedy: phrase.New("UPDATE_COLUMNS",
			"Fix the SQL or the outdated table definition. "+
				"If the database has changed since you last scanned it, scan it to get the current columns."),
	},
	{
		kind: "TEMPLATE", signs: []string{"the template", "the macro", "the materialization"},
		remedy: phrase.New("RENDER_TEMPLATE",
			"Provide the SQL that actually runs: for dbt, run dbt compile and scan again; "+
				"otherwise, connect the query log."),
	},
	{
		kind: "RUNTIME_VALUE",
		signs: []string{
			"at run time", "${?} has no value", "is only known when", "when the query runs", "when the action runs",
		},
		summary: phrase.New("BUILT_AT_RUN_TIME", "some SQL, table names or paths are only known at run time"),
		remedy: phrase.New("OBSERVE_RUNS",
			"Connect the query log or send OpenLineage events, which show what the job does when it runs."),
	},
	{
		kind: "UNSUPPORTED_FILE", signs: []string{wording.UnsupportedFile},
		summary: phrase.New("FILES_UNSUPPORTED",
			"tables are mentioned in types of files that Headwater cannot analyze"),
		remedy: remedies[Unread],
	},
	{
		kind: "UNKNOWN_TARGET", signs: []string{wording.UnknownDestination},
		remedy: phrase.New("NAME_TARGETS",
			"If these queries populate tables, map each file to its table with the queries setting in .headwater.yml. "+
				"Otherwise, exclude the files."),
	},
	{
		kind: "UNSUPPORTED_CODE", signs: []string{wording.Parameters, wording.FunctionCalls},
		summary: phrase.New("THROUGH_ROUTINES",
			"lineage through SQL functions and procedure parameters is not analyzed"),
		remedy: remedies[Unread],
	},
	{
		kind: "UNSUPPORTED_CODE", signs: []string{wording.UnknownOrigin},
		summary: phrase.New("ORIGIN_UNKNOWN", "some tables are loaded by code whose inputs are unknown"),
		remedy:  remedies[Unread],
	},
	{
		kind: "UNSUPPORTED_CODE", signs: []string{
			"not analyzed", "is not read", wording.Undetermined, "the decorator",
		},
		remedy: remedies[Unread],
	},
	{
		kind: "SYNTAX",
		signs: []string{
			"unexpected ", "unknown statement", "; skipped", "missing ", "syntax error", "unclosed ",
			"was not understood", "INSERT without", "GROUP without", "block without",
		},
		summary: phrase.New("NOT_PARSED", "some statements could not be parsed"),
		remedy: phrase.New("CHECK_DIALECT",
			"Fix the statement, or set the right dialect with --dialect or in .headwater.yml."),
	},
}

// formerNoDefinition is what earlier releases stored for wording.NoDefinition.
const formerNoDefinition = "no file has the columns of"

// formerSigns recognize the reasons that earlier releases stored, which remain until their source is scanned again.
var formerSigns = map[CauseKind][]string{
	"MISSING_COLUMNS":  {formerNoDefinition, "create_external_models"},
	"COLUMN_MISMATCH":  {"has other columns in"},
	"UNSUPPORTED_FILE": {"files of this kind are not read"},
	"UNKNOWN_TARGET":   {"where the rows of the query go"},
	"UNSUPPORTED_CODE": {"not followed", "it is not known where"},
}

var (
	missingPackage = regexp.MustCompile(`the package (\S+?)(?:, which)? is not installed; run (\w+ \w+)`)
	missingValue   = regexp.MustCompile(`(?:\$\{|\{\{ ?|the variable )([\w.:-]+)(?:\}| ?\}\})? has no value`)
	// location matches a line, or the file of a template.
	location = regexp.MustCompile(`line \d+: | in \S+\.(?:sql|hql|j2)\b`)
	// passedFile matches a file that a script gives to an unknown program, which is the actual cause.
	passedFile = regexp.MustCompile(`^passes \S+\.\w*ql to `)
)

// CauseOf returns the cause of the doubts of some kind that have a reason.
func CauseOf(kind Kind, reason string) Cause {
	if only, ok := causeKinds[kind]; ok {
		return newCause(only, phrase.Text(reason), remedies[kind])
	}
	if m := missingPackage.FindStringSubmatch(reason); m != nil {
		return newCause("MISSING_PACKAGE", phrase.New("NO_PACKAGE", "the package {0} is not installed", m[1]),
			phrase.New("INSTALL_PACKAGES",
				"Run {0}, and scan again. Local packages must be inside the scanned directory.", m[2]))
	}
	if m := missingValue.FindStringSubmatch(reason); m != nil {
		return newCause("MISSING_VALUE", phrase.New("NO_VALUE", "the variable {0} has no value", m[1]),
			phrase.New("SET_VARIABLE",
				"If its value is always the same, set it with --var {0}=VALUE, or under variables in .headwater.yml.",
				m[1]))
	}
	summary := phrase.Text(passedFile.ReplaceAllString(location.ReplaceAllString(reason, ""), "passes SQL to "))
	inReason := func(sign string) bool { return strings.Contains(reason, sign) }
	for _, r := range causeRules {
		if slices.ContainsFunc(r.signs, inReason) || slices.ContainsFunc(formerSigns[r.kind], inReason) {
			return newCause(r.kind, cmp.Or(r.summary, summary), r.remedy)
		}
	}
	return newCause("OTHER", summary, remedies[kind])
}

// rootCause returns the cause behind one of a lead's reasons.
func (l *Lead) rootCause(reason string) Cause {
	switch {
	case l.OnlyFailed:
		return newCause("FAILED_JOB", phrase.New("ONLY_FAILED", "some jobs have never completed a run"),
			phrase.New("CHECK_ERROR", "Check the job's error. Its lineage is recorded once a run completes. "+
				"If the job will not run again, remove it with headwater delete."))
	case l.Field != nil:
		return newCause("OTHER", phrase.Text(reason), phrase.Text(l.Field.remedy()))
	case l.Unresolved:
		return newCause(missingColumns.kind, missingColumns.summary, missingColumns.remedy)
	}
	return CauseOf(l.Kind, reason)
}
