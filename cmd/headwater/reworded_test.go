package main

import (
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"headwater/internal/apiclient"
	"headwater/internal/problem"
)

// mainReworded is the command with other words for every problem.
func mainReworded() {
	problem.Scramble()
	main()
}

func (p doubtedProject) runReworded(want int, args ...string) string {
	p.Helper()
	command := exec.CommandContext(p.Context(), "headwater-reworded", args...)
	out, err := command.Output()
	if code := command.ProcessState.ExitCode(); code != want {
		p.Errorf("reworded, %s exits with %d (%v), want %d:\n%s", args, code, err, want, out)
	}
	return string(out)
}

// identities returns the causes, codes, IDs, checksums and tables that headwater doubts --json has printed, in order.
func (p doubtedProject) identities(output string) (lines []string) {
	var list apiclient.CauseList
	if err := json.Unmarshal([]byte(output), &list); err != nil {
		p.Fatal(err)
	}
	for _, c := range list.Causes {
		for _, at := range c.Places {
			if at.ProblemCode == "" {
				p.Errorf("%s has no code: %s", at.Label, at.Reason)
			}
			lines = append(lines, fmt.Sprintln(
				c.Cause.Kind, c.Cause.ID, c.AffectedCount, at.ProblemCode, at.StableID, at.Checksum, at.Tables))
		}
	}
	return lines
}

func TestWordingOfProblemsDecidesNothing(t *testing.T) {
	t.Parallel()
	p := newProjectWithManyCauses(t)
	p.write("totals.sql", "select sum(pay) as pay from hr.staff")
	// Only the tag of its job has this problem.
	p.write("dag.py", "from airflow import DAG\nfrom airflow.operators.python import PythonOperator\n"+
		"from lost import load\nwith DAG('d'):\n    PythonOperator(task_id='t', python_callable=load)\n")

	usual, reworded := p.doubts(0, "--json"), p.runReworded(0, "doubts", "--scan", p.dir, "--json")
	if !strings.Contains(usual, "was not found") || strings.Contains(reworded, "was not found") {
		t.Fatalf("the problems are not reworded:\n%s", reworded)
	}
	if diff := cmp.Diff(p.identities(usual), p.identities(reworded)); diff != "" {
		t.Errorf("(-usual +reworded):\n%s", diff)
	}

	// Release 0.5.0 computed the ID of the guessed schema and the checksum of the task from their sentences.
	wantParts(t, reworded, "d-9a123e043fbc", "e21e0b0130fc")

	// A client may have other words than its server.
	url := serveForTest(t)
	p.runReworded(0, "scan", "--server", url, "--settled", p.dir)
	if diff := cmp.Diff(p.identities(usual), p.identities(p.run(0, "doubts", "--server", url, "--json"))); diff != "" {
		t.Errorf("(-usual +sent by a reworded client):\n%s", diff)
	}

	file := filepath.Join(t.TempDir(), "baseline.json")
	p.doubts(0, "--write-baseline", file)
	p.runReworded(0, "doubts", "--scan", p.dir, "--baseline", file)
	p.runReworded(5, "doubts", "--scan", p.dir, "--fail-on-doubt")
}
