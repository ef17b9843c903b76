package scan

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/derive"
	"headwater/ingest/internal/routines"
	"headwater/ingest/naming"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/ingest/task"
	"headwater/internal/mention"
)

// A script is the SQL that a job runs in one database. If it is a query, Outputs may have where its rows go.
type script struct {
	task.Step
	*summary
	// derived is its lineage with all that the catalog has, or nil.
	derived *graph.Content
	// sequence has the numbered files among which it runs, or is nil. place is its index there.
	sequence *sequence
	place    int
	// regionSQL is the text from which a region derives the lineage of a migration. It is empty if there is none.
	regionSQL string
}

// isWork reports whether a script makes its job a task. A migration that only edits rows has run once and for all.
func (c *script) isWork(j *job) bool {
	return len(c.reads)+len(c.writes) > 0 || len(c.edited) > 0 && !migration.MatchString(j.File)
}

// A summary is what a script does, as far as that is known without schemas. It is shared, and must not be modified.
type summary struct {
	// tables are all that it names. writes are those that get rows of others.
	tables, reads, writes []graph.Name
	changes               []change
	// outcomes has what it leaves of the tables that it creates or changes.
	outcomes []outcome
	// used has what it does with each table, also a temporary one.
	used map[mention.Word]mention.Use
	// queries counts those whose rows no statement writes.
	queries int
	// edited and valueInserts are the results of analyzedScript.editedTables and valueInserts.
	edited       []graph.Name
	valueInserts []syntax.Span
	// dependents has what the objects need that it leaves in the database.
	dependents []dependent
	// rowFields is the result of sql.Analysis.RowFields.
	rowFields map[string][]string
	// loads has the tables into which files are loaded as they are, by the path of the files.
	loads map[string]graph.Name
	// foreignDrops are the statements that drop tables which the script has not made. A scan does not know when they run, and the
	// tables exist as long as some file makes them.
	foreignDrops []syntax.Span
	problems     []ingest.Problem
	routines     routines.Script
	moves        []move
	// layout is nil unless the script defines a routine.
	layout *routineLayout
}

// A change is a statement of DDL, without its syntax.
type change struct {
	verb      string
	table, to graph.Name
	line      int
	columns   []sql.SchemaColumn
	location  string
}

// A Cache has what is known of scripts without schemas. Its zero value is empty.
type Cache struct{ summaries sync.Map }

// joinScripts sets the scripts of jobs.
func (s *scanner) joinScripts(jobs []*job) {
	type key struct {
		file, sql, dialect string
		database           task.Database
	}
	s.each("reading SQL", len(jobs), func(i int) {
		j := jobs[i]
		j.scripts = nil
		for _, step := range task.Scripts(j.steps) {
			k := key{step.File, step.SQL, step.Dialect, step.Database}
			known, ok := s.cache.summaries.Load(k)
			if !ok || len(step.Outputs) > 0 {
				known = summarize(analyzeScript(&script{Step: step}, s.name, nil))
			}
			if !ok && len(step.Outputs) == 0 {
				s.cache.summaries.Store(k, known)
			}
			j.scripts = append(j.scripts, &script{Step: step, summary: known.(*summary)})
		}
	})
	if !s.skipsHistory {
		s.joinSequences(jobs)
	}
}

func nameOf(r task.Ref) graph.Name { return naming.Typed(r.In("")).Normalized() }

func refOf(n graph.Name) task.Ref { return task.Ref{Namespace: n.Namespace, Name: n.Name} }

func defaultSchemaOf(namespace string) string {
	return graph.DefaultSchema(naming.PlatformOf(namespace).Scheme)
}

// analyzeStep analyzes the SQL of a step as a region does. namespace is that of its task. columns may be nil.
func analyzeStep(step *task.Step, namespace string, columns derive.Columns) (*sql.Analysis, *derive.Names, *graph.Content) {
	c := step.Content()
	c.Facts.Kind = strings.ToUpper(step.Type)
	for _, d := range step.Inputs {
		c.Reads = append(c.Reads, graph.Dataset{Name: nameOf(d.Ref), SQLName: d.SQLName})
	}
	for _, d := range step.Outputs {
		c.Writes = append(c.Writes, graph.Dataset{Name: nameOf(d.Ref), SQLName: d.SQLName})
	}
	deriver := derive.Deriver{Dependents: true}
	a, names := deriver.Analyze(graph.Name{Kind: graph.ProcessKind, Namespace: namespace, Name: step.File}, c, columns)
	return a, names, names.Content(a, c)
}

// analyzeScript is analyzeStep for a script on its own.
func analyzeScript(c *script, namespace string, columns derive.Columns) analyzedScript {
	a, names, derived := analyzeStep(&c.Step, namespace, columns)
	return analyzedScript{c, a, names, derived, a.Targets}
}

// summarize returns the summary of a script that has been analyzed without schemas.
func summarize(c analyzedScript) *summary {
	step, a, names, derived := &c.script.Step, c.analysis, c.names, c.derived
	m := &summary{problems: step.SyntaxProblems(a), used: usedBy(a), routines: routines.Summarize(a)}
	for _, t := range a.Tables {
		if n, ok := names.DataStore(t); ok {
			m.tables = append(m.tables, n)
		}
	}
	derived = cmp.Or(derived, &graph.Content{})
	for _, d := range derived.Reads {
		m.reads = append(m.reads, d.Name)
	}
	for _, d := range derived.Writes {
		if isSourced(&d) || len(step.Outputs) > 0 {
			m.writes = append(m.writes, d.Name)
		}
	}
	for _, t := range c.targets {
		if n, ok := names.DataStore(t.Table); ok && t.Mode == "COPY" && len(t.Inputs) == 1 && t.Inputs[0].Kind == sql.PathTable {
			if from, ok := names.DataStore(t.Inputs[0]); ok {
				if m.loads == nil {
					m.loads = map[string]graph.Name{}
				}
				m.loads[from.Name] = n
			}
		} else if ok && isComputed(t) && !slices.Contains(m.writes, n) {
			m.writes = append(m.writes, n)
		}
	}
	m.edited, m.valueInserts, m.dependents = c.editedTables(), c.valueInserts(), c.dependents()
	m.rowFields = a.RowFields()
	lineOf := step.LineFinder()
	made := map[*sql.Table]bool{}
	for _, t := range a.Targets {
		if made[t.Table] = true; t.Table.Kind == sql.QueryTable {
			m.queries++
		}
	}
	for i := range a.Changes {
		c := &a.Changes[i]
		made[c.Table] = made[c.Table] || c.Verb == "CREATE" || c.Verb == "LIKE"
		made[c.To] = made[c.To] || c.Verb == "RENAME"
		if n, ok := names.DataStore(c.Table); ok && !c.Cleanup {
			to, _ := names.DataStore(c.To)
			m.changes = append(m.changes, change{c.Verb, n, to, lineOf(int(c.Span.Start)), c.Columns, c.Location})
			if c.Verb == "REFRESH" && !slices.Contains(m.writes, n) {
				m.writes = append(m.writes, n)
			}
		}
	}
	for _, c := range a.Changes {
		if c.Verb == "DROP" && !made[c.Table] {
			m.foreignDrops = append(m.foreignDrops, c.Statement.Span)
		}
	}
	m.outcomes, m.moves, m.layout = c.outcomes(), c.moves(), layoutOf(a)
	return m
}

// usedBy returns the tables of an analysis by the last parts of their names.
func usedBy(a *sql.Analysis) map[mention.Word]mention.Use {
	used := map[mention.Word]mention.Use{}
	add := func(t *sql.Table, use mention.Use) {
		if t != nil && len(t.Parts) > 0 && t.Kind != sql.QueryTable {
			used[mention.Named(t.Parts[len(t.Parts)-1], use).Name] |= use
		}
	}
	for _, t := range a.Tables {
		add(t, mention.Reads)
	}
	for _, t := range a.Declared {
		add(t, mention.Reads|mention.Writes)
	}
	for _, t := range a.Targets {
		add(t.Table, mention.Writes)
	}
	for i := range a.Changes {
		add(a.Changes[i].Table, mention.Writes)
		add(a.Changes[i].To, mention.Writes)
	}
	for _, s := range a.Statements { // also those that change nothing of interest
		if x, ok := s.Tree.Body.(*syntax.Alter); ok && x.Table != nil {
			used[mention.Named(x.Table.Name.In(a.Text), 0).Name] |= mention.Writes
		}
		if x, ok := s.Tree.Body.(*syntax.Explain); ok {
			for _, t := range mention.Find(x.In(a.Text), mention.SQL).Tables {
				used[t.Name] |= t.Use
			}
		}
		if x, ok := s.Tree.Body.(*syntax.Block); ok {
			for _, name := range x.Transitions {
				used[mention.Named(name.Text, 0).Name] |= mention.Reads
			}
		}
	}
	return used
}

// withoutForeignDrops returns the SQL for a task. Where a statement can't be left out, as after IF, one without effect takes its place.
func (c *script) withoutForeignDrops() string {
	text := c.Without(c.foreignDrops)
	if len(c.foreignDrops) == 0 {
		return text
	}
	blanked := task.Step{SQL: text, Dialect: c.Dialect, Database: c.Database}
	if a, _, _ := analyzeStep(&blanked, "", nil); len(blanked.SyntaxProblems(a)) <= len(c.problems) {
		return text
	}
	filled := []byte(text)
	for _, span := range c.foreignDrops {
		copy(filled[span.Start:span.End], "COMMIT")
	}
	return string(filled)
}

// isComputed reports whether a statement fills a table from a query, even if that reads no table. The VALUES of a dump are no job.
func isComputed(t *sql.Target) bool {
	if insert, ok := t.Statement.Tree.Body.(*syntax.Insert); ok && insert.Query != nil {
		_, values := insert.Query.Body.(*syntax.Values)
		return !values
	}
	return t.Mode == "CREATE" || strings.HasSuffix(t.Mode, "VIEW")
}

// isSourced reports whether a written data store has a source. The old name of a renamed column is none: a migration is no
// task, and its table must not keep that column.
func isSourced(w *graph.Dataset) (found bool) {
	if w.Lineage != nil {
		w.Lineage.EachSource(func(s *graph.Source) {
			found = found || s.Name.DataStore() != w.Name || s.Kinds != graph.Identity || s.Expression != ""
		})
	}
	return found
}

// defines reports whether the script declares the columns of a table.
func (m *summary) defines(table graph.Name) bool {
	return slices.ContainsFunc(m.changes, func(c change) bool { return c.verb == "CREATE" && c.table == table && len(c.columns) > 0 })
}
