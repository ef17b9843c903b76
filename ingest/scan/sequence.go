package scan

// This file reads the numbered files of a folder as one sequence of statements.

import (
	"cmp"
	"maps"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/derive"
	"headwater/ingest/metadata"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

var (
	// migration matches the names of files that run in order.
	migration = regexp.MustCompile(`(?i)(^|/)(v?\d[^/]*|\d[^/]*/(up|migration)\.sql)$`)
	// repeatable matches Flyway's files that run after the numbered ones.
	repeatable = regexp.MustCompile(`(^|/)R__[^/]*$`)
	// migrationPath and migrationMark match the conventions of the tools that run each file only once.
	migrationPath = regexp.MustCompile(`(?i)migrat|(^|/)v\d[\d._]*__|[./]up\.sql$`)
	migrationMark = regexp.MustCompile(`(?im)^--\s*(\+goose\s+up|\+migrate\s+up|migrate:up)\b`)
)

// A sequence has the numbered files of one folder and database, in order. Together they define their tables.
type sequence struct {
	jobs    []*job
	scripts []*script
	// runsOnce is set for migrations, whose lineage is what remains after the last one. The steps of a pipeline run
	// again, so each keeps its own lineage, also with the tables that a later step drops.
	runsOnce bool
	// analyzed returns the migrations as they are analyzed with the whole catalog.
	analyzed func() []analyzedScript
}

// A cachedSequence has the summaries of some scripts on their own, and in a sequence. The latter are nil if the
// sequence exceeds a limit.
type cachedSequence struct{ alone, together []*summary }

func (c *script) isMigration() bool { return c.sequence != nil && c.sequence.runsOnce }

// peers returns the jobs that are analyzed together with j, which is one of them.
func (j *job) peers() []*job {
	if len(j.scripts) == 1 && j.scripts[0].isMigration() {
		return j.scripts[0].sequence.jobs
	}
	return []*job{j}
}

func (j *job) isPeer(other *job) bool { return j.peers()[0] == other.peers()[0] }

// joinSequences finds the sequences among some jobs, and replaces the summaries of their scripts.
func (s *scanner) joinSequences(jobs []*job) {
	type key struct {
		folder, dialect string
		database        task.Database
	}
	folders := map[key][]*job{}
	for _, j := range jobs {
		isNumbered := migration.MatchString(j.File) || repeatable.MatchString(j.File)
		isPlain := !j.defined && len(j.scripts) == 1 && len(j.scripts[0].Outputs) == 0
		if isNumbered && isPlain && j.Type == sqlKind {
			k := key{path.Dir(versionOf(j.File)), j.scripts[0].Dialect, j.scripts[0].Database}
			folders[k] = append(folders[k], j)
		}
	}
	for _, members := range folders {
		hasNumbered := slices.ContainsFunc(members, func(j *job) bool { return migration.MatchString(j.File) })
		if len(members) > 1 && hasNumbered {
			s.joinSequence(members)
		}
	}
}

// timestampDigits is the length of a version such as 20260101120000. Further digits count within that second.
const timestampDigits = 14

// versionOf returns the part of a path that gives a migration its place: V1 comes before V1.1, and R after both.
func versionOf(file string) string {
	switch name := path.Base(file); {
	case name == "up.sql" || name == "migration.sql": // Diesel ignores the dashes of a date
		parent, folder := path.Split(path.Dir(file))
		version, _, _ := strings.Cut(folder, "_")
		digits := strings.ReplaceAll(version, "-", "")
		if len(digits) > timestampDigits {
			digits = digits[:timestampDigits] + "." + digits[timestampDigits:]
		}
		return parent + digits
	case repeatable.MatchString(name):
		return path.Join(path.Dir(file), "~")
	default:
		version, _, _ := strings.Cut(strings.TrimSuffix(name, path.Ext(name)), "__")
		return path.Join(path.Dir(file), version)
	}
}

// joinSequence makes a sequence of the numbered files of one folder.
func (s *scanner) joinSequence(members []*job) {
	slices.SortStableFunc(members, func(a, b *job) int { return compareNatural(versionOf(a.File), versionOf(b.File)) })
	q := &sequence{jobs: members}
	var alone []*summary
	for _, j := range members {
		c := j.scripts[0]
		q.scripts, alone = append(q.scripts, c), append(alone, c.summary)
		q.runsOnce = q.runsOnce || migrationPath.MatchString(j.File) || migrationMark.MatchString(c.SQL)
	}

	// A scan arranges its jobs several times, and mostly finds the same scripts.
	at := slices.IndexFunc(s.sequences, func(known cachedSequence) bool { return slices.Equal(known.alone, alone) })
	if at < 0 {
		at, s.sequences = len(s.sequences), append(s.sequences, cachedSequence{alone, s.summarizeSequence(q)})
	}
	together := s.sequences[at].together
	if together == nil {
		members[0].report(ingest.Problem{}.Because(problem.SequenceOverLimit.New(len(members))))
		return
	}
	for i, c := range q.scripts {
		c.summary, c.sequence, c.place = together[i], q, i
	}
	q.analyzed = sync.OnceValue(func() []analyzedScript { return s.analyzeInOrder(q.scripts, s.catalog.knownColumns) })
}

// commonSchema returns the current schema of all migrations, if those that suggest one agree, or an empty string.
func (q *sequence) commonSchema(known map[task.Ref][]string) (common string) {
	for _, c := range q.scripts {
		schema := c.commonSchema(known)
		if common = cmp.Or(common, schema); schema != "" && schema != common {
			return ""
		}
	}
	return common
}

// summarizeSequence returns the summaries of the scripts of a sequence, or nil if it exceeds a limit.
func (s *scanner) summarizeSequence(q *sequence) (summaries []*summary) {
	for _, analyzed := range s.analyzeInOrder(q.scripts, nil) {
		m := summarize(analyzed)
		if !q.runsOnce {
			alone := *analyzed.script.summary
			alone.outcomes, alone.dependents, alone.rowFields, m = m.outcomes, m.dependents, m.rowFields, &alone
		}
		summaries = append(summaries, m)
	}
	return summaries
}

// analyzeInOrder analyzes one script, or those of a sequence. It returns nil if a sequence exceeds a limit.
func (s *scanner) analyzeInOrder(scripts []*script, columns derive.Columns) (all []analyzedScript) {
	if len(scripts) == 1 {
		return []analyzedScript{analyzeScript(scripts[0], s.name, columns)}
	}
	var texts []string
	for _, c := range scripts {
		texts = append(texts, c.SQL)
	}
	content := scripts[0].Content()
	content.Facts.Kind = strings.ToUpper(sqlKind)
	subject := graph.Name{Kind: graph.ProcessKind, Namespace: s.name, Name: scripts[0].File}
	deriver := derive.Deriver{Dependents: true}
	analyses, names := deriver.AnalyzeSequence(subject, content, texts, columns)
	for i, a := range analyses {
		all = append(all, analyzedScript{scripts[i], a, names[i], names[i].Content(a, content), a.Flows})
	}
	return all
}

// analyzeWithCatalog analyzes a script with all schemas. A migration sees the tables as they were when it ran.
func (s *scanner) analyzeWithCatalog(c *script) analyzedScript {
	if c.isMigration() && c.sequence.analyzed() != nil {
		return c.sequence.analyzed()[c.place]
	}
	return analyzeScript(c, s.name, s.catalog.knownColumns)
}

// hasFlowAt reports whether the statement at an offset contributes to the lineage.
func (c analyzedScript) hasFlowAt(offset int32) bool {
	return slices.ContainsFunc(c.targets, func(t *sql.Target) bool {
		return t.Statement.Start <= offset && offset < t.Statement.End
	})
}

// chooseSQL returns a text from which a region, with today's schemas, derives what remains of a migration: its own, or
// else the statements that still count. It is empty if later migrations have changed what these mean.
func (s *scanner) chooseSQL(c *script) string {
	fits := func(text string) bool {
		step := c.Step
		step.SQL = text
		_, _, derived := analyzeStep(&step, s.name, s.catalog.knownColumns)
		return isFaithful(derived, c.derived)
	}
	if text := c.withoutForeignDrops(); fits(text) {
		return text
	}
	if text := c.Without(s.analyzeWithCatalog(c).spentStatements()); fits(text) {
		return text
	}
	return ""
}

// spentStatements returns the outermost statements of a migration that leave no lineage, and don't set up its session.
func (c analyzedScript) spentStatements() (spans []syntax.Span) {
	isNeeded := map[*sql.Statement]bool{}
	for _, f := range c.targets {
		for _, step := range append([]*sql.Target{f}, f.Steps...) {
			isNeeded[step.Statement] = isNeeded[step.Statement] || !step.NoFlow || isComputed(step)
		}
	}

	// The statements of a block follow the block.
	all := c.analysis.Statements
	for len(all) > 0 {
		outer, keeps := all[0], false
		switch outer.Tree.Body.(type) {
		case *syntax.Use, *syntax.Set:
			keeps = true
		}
		for ; len(all) > 0 && (all[0] == outer || all[0].Start < outer.End); all = all[1:] {
			keeps = keeps || isNeeded[all[0]]
		}
		if !keeps {
			spans = append(spans, outer.Span)
		}
	}
	return spans
}

// isFaithful reports whether some derived lineage has all the flows that are wanted, and says nothing else.
func isFaithful(got, want *graph.Content) bool {
	if got == nil || !maps.Equal(namesOf(got.Reads), namesOf(want.Reads)) {
		return false
	}
	missing := map[graph.Name]graph.Dataset{}
	for _, w := range want.Writes {
		missing[w.Name] = w
	}
	for _, w := range got.Writes {
		if !reflect.DeepEqual(w, missing[w.Name]) {
			return false
		}
		delete(missing, w.Name)
	}
	for _, w := range missing {
		if isSourced(&w) || w.Facts.Kind != "" {
			return false
		}
	}
	return true
}

func namesOf(list []graph.Dataset) map[graph.Name]bool {
	names := map[graph.Name]bool{}
	for _, d := range list {
		names[d.Name] = true
	}
	return names
}

// declareResults describes the views and tables that a migration has made from queries, unless a region derives them.
func (s *scanner) declareResults(j *job) {
	for _, c := range j.scripts {
		if !c.isMigration() || c.derived == nil || c.regionSQL != "" {
			continue
		}
		for _, w := range c.derived.Writes {
			if w.Lifecycle != "CREATE" {
				continue
			}
			t := s.catalog.declared[w.Name]
			if t == nil {
				t = &table{DataStore: metadata.DataStore{Ref: refOf(w.Name)}, file: j.File}
				for _, field := range w.Facts.Columns {
					t.Columns = append(t.Columns, metadata.Column{Name: field.Path})
				}
				t.Partial, s.catalog.declared[w.Name] = len(w.Facts.Schema()) == 0, t
			}
			t.Kind = w.Facts.Kind
		}
	}
}

// withDerivedTags returns the tags of a task together with those that say what its lineage lacks.
func withDerivedTags(tags map[string]string, derived *graph.Content) map[string]string {
	all := map[string]string{}
	for _, t := range derived.Facts.Tags {
		all[t.Name] = t.Value
	}
	maps.Copy(all, tags)
	return all
}
