package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"headwater/internal/apiclient"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/sqlproject"
)

// addRandomUsers adds APIs and jobs that need columns from which no value flows.
func addRandomUsers(t *testing.T, j judge, random *rand.Rand) {
	tables := slices.Concat(j.Sources, j.Models)
	for i := range 8 {
		m := tables[random.IntN(len(tables))]
		column := func() string { return m.Columns[random.IntN(len(m.Columns))].Name }
		text := []string{
			"INSERT INTO %[1]s (%[2]s) VALUES (1)",
			"DELETE FROM %[1]s WHERE %[2]s IS NULL",
			"WITH c AS (SELECT %[2]s AS a, %[3]s AS b FROM %[1]s) SELECT a FROM c",
			"SELECT 1 AS one WHERE EXISTS (SELECT %[2]s FROM %[1]s)",
		}[random.IntN(4)]
		text = fmt.Sprintf(text, sqlproject.Schema+"."+m.Name, column(), column())
		message := `{"api": "POST /a%d", "service": "desk", "database": %q, "sql": %q}`
		if i%2 == 0 {
			message = `{"task": {"namespace": "more", "id": "j%d", "database": {"namespace": %q}, "sql": %q}}`
		}
		post(t, j.url, fmt.Sprintf(message, i, sqlproject.Namespace, text))
	}
}

// unusedColumns returns those that the report lists, as TABLE#COLUMN.
func unusedColumns(t *testing.T, url string) map[string]bool {
	var report struct {
		Columns []struct{ Key string }
		Rows    []struct {
			Name  string
			Cells []struct{ Text string }
		}
	}
	_, out, log := runCommand("report", "unused", "--server", url, "--json")
	if err := json.Unmarshal([]byte(out), &report); err != nil {
		t.Fatal(err, log)
	}
	at := slices.IndexFunc(report.Columns, func(c struct{ Key string }) bool { return c.Key == "column_names" })
	unused := map[string]bool{}
	for _, row := range report.Rows {
		for column := range strings.SplitSeq(row.Cells[at].Text, ", ") {
			unused[strings.TrimPrefix(row.Name, sqlproject.Schema+".")+"#"+column] = column != ""
		}
	}
	return unused
}

func TestAllAnswersAgreeOnWhatCanBeDropped(t *testing.T) {
	longtest.SkipShortRace(t)
	listed, breaking := 0, 0
	for seed := range uint64(longtest.Size(20, 2)) {
		j := judge{sqlproject.Generate(seed, 8), serveForTest(t)}
		for _, m := range j.Messages() {
			post(t, j.url, "["+string(m)+"]")
		}
		addRandomUsers(t, j, rand.New(rand.NewPCG(seed, 2)))
		unused, agent := unusedColumns(t, j.url), agentOverHTTP(t, j.url)
		for _, m := range slices.Concat(j.Sources, j.Models) {
			for _, c := range m.Columns {
				of := m.Name + "#" + c.Name
				var answer affectedReport
				j.command(t, &answer, "affected", of, "--drop")
				fault := disagreement(t, j.url, agent, &answer, m.Name, c.Name)
				if unused[of] && len(answer.Affected)+len(answer.Fixes) > 0 {
					fault = "it is listed as unused"
				}
				if fault != "" {
					t.Errorf("seed %d, %s: %s, but affected says %+v", seed, of, fault, answer.ImpactAnswer)
				}
				if unused[of] {
					listed++
				}
				breaking += min(len(answer.Fixes), 1)
			}
		}
	}
	if t.Logf("%d columns are unused, and %d need a fix", listed, breaking); listed == 0 || breaking == 0 {
		t.Error("the platforms lack a kind of column")
	}
}

// disagreement returns how the tool for agents or the check of a migration contradicts an answer, or "".
func disagreement(t *testing.T, url string, a agent, answer *affectedReport, table, column string) string {
	breaks := 0
	for _, e := range answer.Affected {
		if e.Effect == "BREAKS" {
			breaks++
		}
	}
	failsAtOnce := slices.ContainsFunc(answer.Fixes, func(f apiclient.Fix) bool { return f.Stage == "FIRST" })
	if failsAtOnce != (breaks > 0) {
		return "its own fixes differ"
	}

	table = sqlproject.Schema + "." + table
	text := a.ask(fmt.Sprintf(`impact "name": "%s#%s"`, table, column))
	hasCount := strings.Contains(text, "that breaks "+plural(breaks, "node"))
	if !hasCount || strings.Contains(text, "Fix first") != failsAtOnce {
		return "MCP says " + text
	}

	file := filepath.Join(t.TempDir(), "drop.sql")
	if err := os.WriteFile(file, fmt.Appendf(nil, "ALTER TABLE %s DROP COLUMN %s;", table, column), 0o600); err != nil {
		t.Fatal(err)
	}
	code, out, log := runCommand("impact", "--migration", file, "--server", url, "--namespace", sqlproject.Namespace,
		"--dialect", "duckdb", "--fail-on", "breaking")
	if (code != 0) != failsAtOnce {
		return "impact says " + out + log
	}
	return ""
}
