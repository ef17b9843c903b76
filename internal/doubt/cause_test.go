package doubt

import (
	"strings"
	"testing"

	"headwater/internal/problem"
)

func TestCausesOfReasonsStoredByEarlierReleases(t *testing.T) {
	for kind, reasons := range map[CauseKind][]string{
		"MISSING_COLUMNS": {
			"no file has the columns of a.b: they are taken to have the names in the query",
			"@STAR needs the columns of a.b; sqlmesh create_external_models writes them",
		},
		"MISSING_VALUE":    {"${db} has no value, so a table is called ${db}.b"},
		"COLUMN_MISMATCH":  {"a.b has other columns in b.sql:1, which count"},
		"UNSUPPORTED_FILE": {"the file names tables, but files of this kind are not read"},
		"UNKNOWN_TARGET":   {"it is not known where the rows of the query go"},
		"UNSUPPORTED_CODE": {
			"the program has SQL or the name of a table, which was not followed to a database",
			"the script has its name in a command that is not read",
			"it is not known where df comes from",
		},
	} {
		for _, reason := range reasons {
			if got := causeOfProblem(Unread, problem.Text(reason)).Kind; got != kind {
				t.Errorf("%q has the cause %s, want %s", reason, got, kind)
			}
		}
	}
}

func TestNamesInReasonsDoNotSplitACause(t *testing.T) {
	for _, reason := range []string{
		"passes NAME.sql to frob, which is not a recognized database client",
		"the path ${NAME} depends on a value that is only known at run time",
		"the data in NAME comes from code that is not analyzed",
		"values of NAME may reach log through note(), but lineage through parameters is not analyzed",
		"sales has no column NAME in tables.sql:3",
	} {
		a := causeOfProblem(Unread, problem.Text(strings.ReplaceAll(reason, "NAME", "a")))
		if b := causeOfProblem(Unread, problem.Text(strings.ReplaceAll(reason, "NAME", "b"))); a.ID != b.ID {
			t.Errorf("%q and %q are two causes", a.Summary, b.Summary)
		}
	}
}

func TestDynamicSQLIsARunTimeValue(t *testing.T) {
	for _, reason := range []string{
		"line 3: EXECUTE: the statement is only known when the script runs",
		"a part of a statement is only known when it runs",
		"the name of the table is only known when the statement runs",
		"the SQL is built only when the action runs",
		"the name of a source is computed when the query runs",
	} {
		if got := causeOfProblem(Unread, problem.Text(reason)).Kind; got != "RUNTIME_VALUE" {
			t.Errorf("%q has the cause %s", reason, got)
		}
	}
}
