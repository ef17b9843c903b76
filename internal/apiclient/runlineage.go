package apiclient

import (
	"fmt"
	"strings"
	"time"
)

// A RunEntry is one item of the lineage of a run, in the words that the command and the tool for agents share.
type RunEntry struct {
	Section, Text string
	Details       []string
}

var evidenceTexts = map[string]string{
	"PARTITION": "both name the partition",
	"TIME":      "inferred from times alone",
	"OVERLAP":   "possible: the writer had not completed",
	"JOB":       "inferred from times and the job's lineage",
}

// Title describes the run itself.
func (a *RunLineageAnswer) Title() string {
	return runText(a.Run.Process.Name, a.Run.RunId, a.Run.State, a.Run.StartedAt)
}

// Entries returns the inputs, outputs, producers and consumers.
func (a *RunLineageAnswer) Entries() (entries []RunEntry) {
	add := func(section, text string, details ...string) {
		entries = append(entries, RunEntry{section, text, details})
	}
	for _, d := range a.Run.Inputs {
		add("Inputs", d.text())
	}
	for _, d := range a.Run.Outputs {
		add("Outputs", d.text())
	}
	for _, l := range a.Producers {
		w := l.Writer
		add("Runs that had written its inputs, since "+a.RetainedSince.Format(time.DateOnly),
			runText(w.Process.Name, w.RunId, w.State, w.StartedAt),
			"wrote "+withPartitions(l.Through.Name, l.Through.Partitions)+"; "+evidenceTexts[l.Evidence])
	}
	for _, l := range a.Consumers {
		r := l.Reader
		read := withPartitions(l.Through.Name, l.Through.Partitions)
		details := []string{"read " + read + "; " + evidenceTexts[l.Evidence]}
		for _, d := range r.Outputs {
			details = append(details, "output: "+d.text())
		}
		add("Runs that have consumed its outputs", runText(r.Process.Name, r.RunId, r.State, r.StartedAt), details...)
	}
	return entries
}

func runText(job, id, state string, start time.Time) string {
	return fmt.Sprintf("%s, run %s of %s: %s", job, id, start.Format(time.RFC3339), state)
}

func (d *RunData) text() string {
	text := withPartitions(d.Name, d.Partitions)
	switch d.Basis {
	case "SQL":
		text += ", from its SQL"
	case "JOB":
		text += ", from the job's lineage"
	}
	if !d.ReplacedAt.IsZero() {
		text += ", written again at " + d.ReplacedAt.Format(time.RFC3339)
	}
	return text
}

func withPartitions(name string, partitions []string) string {
	const shown = 5
	switch n := len(partitions); {
	case n == 0:
		return name
	case n > shown:
		return fmt.Sprintf("%s (%d partitions from %s to %s)", name, n, partitions[0], partitions[n-1])
	}
	return name + " (" + strings.Join(partitions, ", ") + ")"
}
