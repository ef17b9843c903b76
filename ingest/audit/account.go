package audit

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/naming"
)

// accountOrigin is that of the lineage which an engine tells apart from its log, and hours later.
const accountOrigin = Origin + "/engine"

// accountingEngines are the platforms that do so, and awaitedDays is for how long their queries are remembered.
var accountingEngines = []string{"snowflake", "databricks"}

const awaitedDays = 2

// An awaited is what has been made of a query: a run of the process with a name, at a time. The name is empty if it has none, although
// it may have written.
type awaited struct {
	Process      string
	Time         int64
	IsUnderstood bool
	// Cost is that which no run has yet.
	Cost float64 `json:",omitempty"`
	// Query has the script as it was logged, if it has short names. Tables are those of the report, and Unknown those among them that
	// have got no lineage. Earlier releases have stored none of these.
	Query           *execution   `json:",omitempty"`
	Tables, Unknown []graph.Name `json:",omitempty"`
}

func (t *turn) awaitedKey(e *execution, daysAgo int) string {
	return ingest.DayKey(awaitedPrefix, t.now.AddDate(0, 0, -daysAgo)) + e.Namespace + " " + e.ID
}

// awaitAccount stores the report of a logged statement, unless it uses temporary tables. An engine names these, while the
// lineage of a process passes through them.
func (t *turn) awaitAccount(e *execution, logged, s reading, at int64) {
	if !e.isAccounted() || len(e.Flows)+len(s.temporaries)+len(s.makes) > 0 || len(s.writes) == 0 && !s.mayWrite ||
		slices.ContainsFunc(s.tables(), t.options.Temporary) {
		return
	}
	run := awaited{Time: at, Query: new(*e)}
	run.Query.Statement = ""
	if len(logged.shortNames) > 0 {
		run.Query.Statement = logged.script
	}
	if len(s.writes) == 0 {
		run.Cost = e.Cost
	}
	run.describe(t.process(e, s), s)
	t.storeAwaited(e, &run)
}

// describe records a reading and its process.
func (a *awaited) describe(process graph.Name, r reading) {
	a.Process, a.IsUnderstood, a.Unknown = process.Name, process.Name != "" && isUnderstood(r.statement), r.unknown
	a.Tables = slices.Compact(slices.SortedFunc(slices.Values(r.tables()), graph.Name.Compare))
}

func (t *turn) storeAwaited(e *execution, run *awaited) {
	value, _ := json.Marshal(run) // it has only plain values and valid times
	t.state.Set(t.awaitedKey(e, 0), value)
}

// correctRun reads a statement again with the tables that the engine has listed, and replaces its report if that differs. If they have
// no table in common even then, the run is left to the engine's lineage.
func (t *turn) correctRun(run *awaited, listed tableList, c *catalog) {
	e, before := run.Query, *run
	old := graph.Name{Kind: graph.ProcessKind, Region: t.options.Region, Namespace: e.Namespace, Name: run.Process}
	var best reading
	if e.Statement != "" {
		best = t.completeNames(e, reading{statement: last(t.statements(e.database(), e.Statement)), script: e.Statement}, listed, c)
		if e.Truncated != "" {
			best.statement = t.truncated(e, best.statement)
		}
		run.describe(t.process(e, best), best)
		t.rememberListed(e, e.Statement, listed)
	}
	if !slices.ContainsFunc(listed.All, func(n graph.Name) bool { return c.isAmong(n, run.Tables) }) {
		*run = awaited{Time: run.Time, Cost: e.Cost}
	}
	if run.Process != "" {
		confirmed := old
		confirmed.Name = run.Process
		t.mark(e, confirmed, markConfirmed)
	}
	if slices.Equal(run.Tables, before.Tables) && slices.Equal(run.Unknown, before.Unknown) {
		run.Process = before.Process
		return
	}

	// The same text may rightly mean the old tables for another client. That process then stays, and has the cost.
	if run.Process != old.Name && t.hasMark(e, old, markConfirmed) {
		e.Cost, run.Cost = 0, 0
	} else if run.Process != old.Name {
		t.withdraw(e, old, run.Time)
	}
	if run.Process != "" {
		t.reportAgain(new(*e), best, run.Time, afterAccount)
	}
	t.storeAwaited(e, run)
	if run.Process == old.Name || !t.hasMark(e, old, markConfirmed) {
		t.dropUnused(e, slices.DeleteFunc(before.Tables, func(n graph.Name) bool {
			return hasTable(run.Tables, n) || slices.Contains(before.Unknown, n) && !c.table(n).known || c.isDescribed(n)
		}), old, run.Time, c)
	}
}

// isAmong reports whether an engine's name is that of one of some tables, or of one behind a view among them.
func (c *catalog) isAmong(n graph.Name, tables []graph.Name) bool {
	n.Name = withoutSwap(n.Name, nil)
	return hasTable(tables, n) || slices.ContainsFunc(tables, func(ours graph.Name) bool {
		return c.table(ours).name == c.table(n).name || c.table(ours).standsOn(n)
	})
}

// beyond returns the part of an engine's lineage that involves other tables than those of our own.
func (c *catalog) beyond(w *graph.Dataset, ours []graph.Name) *graph.Lineage {
	if ours == nil {
		return &graph.Lineage{}
	}
	if !c.isAmong(w.Name, ours) {
		return w.Lineage
	}
	others := func(sources []graph.Source) []graph.Source {
		return slices.DeleteFunc(slices.Clone(sources), func(s graph.Source) bool { return c.isAmong(s.Name.DataStore(), ours) })
	}
	l := &graph.Lineage{Inputs: others(w.Lineage.Inputs)}
	for _, column := range w.Lineage.Columns {
		if sources := others(column.Inputs); len(sources) > 0 {
			l.Columns = append(l.Columns, graph.ColumnLineage{Column: column.Column, Inputs: sources})
		}
	}
	return l
}

// isUnderstood reports whether a statement shows all that it reads.
func isUnderstood(s *statement) bool {
	return s.problem.IsZero() && !s.mayHideTables()
}

// isAccounted reports whether the engine of a query may tell its lineage later.
func (e *execution) isAccounted() bool {
	return len(e.ID) >= minQueryID && slices.Contains(accountingEngines, naming.PlatformOf(e.Namespace).Scheme)
}

// addAccount reports the lineage that an engine tells. That of a query belongs to the query's process, and is ignored if the query is not known.
// It has no conditions, and does not say how values are changed or hidden. So if the SQL was understood, it only counts for the tables
// which that lacks, as when a log has cut the text without a mark. All of it is then kept as overruled, for the report on drift.
func (t *turn) addAccount(e *execution) {
	content := graph.Content{Facts: graph.Facts{Kind: "QUERY"}}
	written := t.addFlows(e, &content)
	if len(written) == 0 {
		return
	}
	var run awaited
	if e.Job != "" {
		run = awaited{Process: fmt.Sprintf("WRITE %s by %s", written[0].Name, e.Job), Time: e.Time.UnixNano()}
	}
	for ago := 0; ago <= awaitedDays && run.Time == 0; ago++ {
		_ = json.Unmarshal(t.state.Get(t.awaitedKey(e, ago)), &run) // it is valid or missing
	}
	if run.Time == 0 {
		return
	}
	c := t.openCatalog()
	defer c.close()
	if run.Query != nil && run.Process != "" {
		t.correctRun(&run, t.listedTables(e), c)
	}
	if run.Process == "" {
		run.Process = fmt.Sprintf("WRITE %s %08x", written[0].Name, crc32.ChecksumIEEE(fmt.Append(nil, e.Flows)))
	}
	if e.Job != "" || !run.IsUnderstood && strings.HasPrefix(run.Process, "WRITE ") {
		content.Facts.Description = "From the lineage that the engine keeps."
	}
	for i := range content.Writes {
		w := &content.Writes[i]
		if w.Lineage.Complete = false; run.IsUnderstood {
			w.Lineage, w.Overruled = c.beyond(w, run.Tables), w.Lineage
		}
	}
	subject := graph.Name{Kind: graph.ProcessKind, Region: t.options.Region, Namespace: e.Namespace, Name: run.Process}
	d := graph.Delta{Subject: subject, Origin: accountOrigin, Run: e.runID(run.Time), State: graph.Completed, Time: run.Time, Content: content}
	if run.Cost > 0 {
		d.Observed = []graph.Observation{{Name: subject, Facets: fmt.Appendf(nil, `{"run.cost":{"amount":%g}}`, run.Cost)}}
	}
	t.result.Deltas = append(t.result.Deltas, d)
}
