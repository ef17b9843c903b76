// Package jobname gives jobs a name that stays the same from run to run.
//
// Some producers name a job after its run: Trino after the ID of the query, others add a date or a UUID. Each run would
// then be a process of its own, and what earlier runs read would stay upstream forever. A [Namer] folds such parts of
// names, so that a run replaces the one before.
package jobname

import (
	"errors"
	"fmt"
	"hash/fnv"
	"path"
	"regexp"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/sql/syntax"
	"headwater/internal/identity/dated"
)

// A Rule names jobs whose names match a pattern. It takes precedence over the folding of names.
type Rule struct {
	jobs  string
	match *regexp.Regexp
	name  string
}

// NewRule returns a rule for the names that a regular expression matches as a whole. jobs is a pattern (see path.Match) for
// the namespace of the jobs; empty matches all. In the new name, $1 is the first group of match, and $0 the old name.
func NewRule(jobs, match, name string) (Rule, error) {
	if _, err := path.Match(jobs, ""); err != nil {
		return Rule{}, fmt.Errorf("jobs: %q: %w", jobs, err)
	}
	if match == "" || name == "" {
		return Rule{}, errors.New("match and name are needed")
	}
	re, err := regexp.Compile("^(?:" + match + ")$")
	if err != nil {
		return Rule{}, fmt.Errorf("match: %w", err)
	}
	return Rule{jobs, re, name}, nil
}

// apply returns the name that the rule gives a job, or false if it does not match.
func (r *Rule) apply(n graph.Name) (string, bool) {
	if ok, _ := path.Match(r.jobs, n.Namespace); !ok && r.jobs != "" {
		return "", false
	}
	groups := r.match.FindStringSubmatchIndex(n.Name)
	return string(r.match.ExpandString(nil, r.name, n.Name, groups)), groups != nil
}

// NewDecoder returns a decoder that names jobs by the first rule that matches, or folds their names. Unlike a [Namer] it
// goes by the look of a name alone.
func NewDecoder(rules []Rule, decode ingest.Decoder) ingest.Decoder {
	return func(m ingest.Message) ingest.Decoded {
		d := decode(m)
		for i := range d.Deltas {
			rename(rules, &d.Deltas[i])
		}
		return d
	}
}

// Of returns the name that a job gets which reports itself as n, as far as that does not depend on what the job does.
func Of(rules []Rule, n graph.Name) graph.Name { return name(rules, n, nil) }

// rename renames the subject of a delta, and the processes that its content refers to.
func rename(rules []Rule, d *graph.Delta) {
	renameTo(d, name(rules, d.Subject, &d.Content), false, func(n graph.Name) graph.Name { return Of(rules, n) })
}

// renameTo is rename with given names. The reported name is recorded if it differs, or if always is set.
func renameTo(d *graph.Delta, subject graph.Name, always bool, other func(graph.Name) graph.Name) {
	before := d.Subject
	d.Subject = subject
	for i := range d.Observed {
		if d.Observed[i].Name == before {
			d.Observed[i].Name = d.Subject
		}
	}
	if d.Subject != before || always {
		d.Observed = append(d.Observed, reportedAs(d.Subject, before.Name))
	}
	d.Content.Parent = other(d.Content.Parent)
	for i := range d.Content.Processes {
		p := &d.Content.Processes[i]
		for _, end := range [...]*graph.Name{&p.From, &p.To} {
			if *end == before {
				*end = d.Subject
			} else {
				*end = other(*end)
			}
		}
	}
}

// name returns the name of a process without what changes from run to run. If an ID was in it, different jobs may have the
// same name without it, so a description of what the job does is added. content is nil if that is unknown.
func name(rules []Rule, n graph.Name, content *graph.Content) graph.Name {
	if n.Kind != graph.ProcessKind {
		return n
	}
	if ruled, ok := byRule(rules, n); ok {
		return ruled
	}
	folded, hasID := fold(n.Name)
	if hasID && content != nil {
		if does := describe(content); folded == idPlaceholder && does != "" {
			folded = does
		} else if does != "" {
			folded += " " + does
		}
	}
	n.Name = folded
	return n
}

// byRule returns the name that the first rule which matches gives a job.
func byRule(rules []Rule, n graph.Name) (graph.Name, bool) {
	for i := range rules {
		if to, ok := rules[i].apply(n); ok {
			n.Name = to
			return n, true
		}
	}
	return n, false
}

// runIDs matches a query of Trino or Presto, and an application on YARN, or of Spark without it.
const runIDs = `(?i)\d{8}_\d{6}_\d{5}_[a-z0-9]{5}|(application|app|job)[-_]\d{13,14}[-_]\d{4,}`

const (
	idPlaceholder   = "{id}"
	datePlaceholder = dated.JobPlaceholder
)

// ids matches the IDs of runs in names. Short hashes are not among them: dbt's tests have one that stays.
var ids = regexp.MustCompile(runIDs +
	`|[0-9a-f]{8}([-_][0-9a-f]{4}){3}[-_][0-9a-f]{12}` + // a UUID, or a query of Snowflake; Spark writes _ for -
	`|[0-9a-f]{32,}`) // a hash

// sparkWrites are the first steps of plans by which Spark writes a table or a file. It names the job after the step, which is another
// one as soon as the query has a join, for instance.
var sparkWrites = []string{".adaptive_spark_plan.", ".execute_insert_into_hadoop_fs_relation_command.", ".execute_insert_into_hive_table."}

// fold replaces dates and IDs in the name of a job by placeholders, and removes what depends on how the job is run. A change of
// its results needs a new foldingVersion.
func fold(name string) (folded string, hasID bool) {
	name = withoutSteps(name)
	digits := 0
	for i := range len(name) {
		if isDigit(name[i]) {
			digits++
		}
	}
	if digits < 8 { // as in nearly all names; an ID or a date has more
		return name, false
	}
	isAlphanumeric := func(c byte) bool { return isDigit(c) || c|0x20 >= 'a' && c|0x20 <= 'z' }
	folded = dated.ReplaceWords(name, ids, idPlaceholder, isAlphanumeric)
	return dated.OfJob(folded), folded != name
}

// withoutSteps removes from the name of a job what depends on how it is run.
func withoutSteps(name string) string {
	// openlineage-dbt names a model's job differently if dbt build runs it instead of dbt run.
	if before, step, ok := strings.Cut(name, ".build."); ok && (step == "run" || step == "snapshot" || step == "test") {
		if name = before; step != "run" {
			name += "." + step
		}
	}
	for _, step := range sparkWrites {
		if i := strings.Index(name, step); i >= 0 {
			name = name[:i] + ".write." + name[i+len(step):]
			break
		}
	}
	return name
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

// describe says what a job does: the beginning of its SQL, up to the name of the table that it writes, and a hash of the
// whole statement without its literals; without SQL, what it writes or reads.
func describe(c *graph.Content) string {
	if c.SQL != "" {
		template := syntax.Template(c.SQL, syntax.Lookup(c.Dialect))
		h := fnv.New32a()
		_, _ = h.Write([]byte(template))
		return fmt.Sprintf("%s %08x", head(template), h.Sum32())
	}
	datasets := c.Writes
	if len(datasets) == 0 {
		datasets = c.Reads
	}
	var names []string
	for i := range datasets {
		names = append(names, datasets[i].Name.Name)
	}
	return strings.Join(names, ", ")
}

// head returns the first words of a statement: INSERT INTO sales.daily, or SELECT.
func head(statement string) string {
	words := strings.Fields(statement)
	for i, w := range words {
		w, _, bracket := strings.Cut(w, "(")
		switch strings.ToUpper(w) {
		case "SELECT", "WITH", "AS", "VALUES", "SET", "USING", "WHERE", "":
			return strings.Join(words[:max(i, 1)], " ")
		}
		if bracket {
			return strings.Join(append(words[:i:i], w), " ")
		}
	}
	return strings.Join(words, " ")
}
