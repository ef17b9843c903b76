package quality

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"headwater/analysis/report"
	"headwater/graph/snapshot"
	"headwater/internal/keysort"
)

// The kinds of rows that are about groups or days.
const (
	bySystem   = "system"
	byTaskType = "task-type"
	byOwner    = "owner"
	history    = "history"
)

var groupKinds = []report.Kind{
	{Name: everything.kind, Description: "The whole graph."},
	{Name: bySystem, Description: "The data stores of one platform, and the jobs that write them."},
	{Name: byTaskType, Description: "The jobs of one type, and the data stores that they write."},
	{Name: byOwner, Description: "The jobs and data stores of one owner."},
}

// An offence is a kind of offender. The worst come first.
type offence uint8

const (
	flagged offence = iota
	disagrees
	split
	doubtful
	noSource
	noLineage
	noColumns
	someColumns
)

var offences = [...]report.Kind{
	flagged:     {Name: "flagged", Finding: true, Description: "A user has flagged one of its incoming edges as wrong or missing."},
	disagrees:   {Name: "disagrees", Finding: true, Description: "The lineage does not match the audit log."},
	split:       {Name: "split", Finding: true, Description: "The table is recorded twice because its server has two names."},
	doubtful:    {Name: "doubtful", Finding: true, Description: "The job could not be fully analyzed."},
	noSource:    {Name: "no-source", Finding: true, Description: "The asset is important, but has no upstream lineage."},
	noLineage:   {Name: "no-lineage", Finding: true, Description: "The job has no known inputs or outputs."},
	noColumns:   {Name: "no-columns", Finding: true, Description: "The table has no column-level lineage."},
	someColumns: {Name: "some-columns", Description: "Some columns have no upstream lineage. They may be constants or row counts."},
}

// The columns of the report.
const (
	scoreColumn = iota
	changeColumn
	firstPartColumn
	delayColumn = iota + len(partKeys) - 1
	slowDelayColumn
	tasksColumn
	dependentsColumn
	columnCount
)

var columns = []report.Column{
	{Key: "score", Title: "Score", Type: report.Percent}, {Key: "change", Title: "Change", Type: report.Percent},
	{Key: "task_coverage", Title: "Task coverage", Type: report.Percent}, {Key: "asset_coverage", Title: "Asset coverage", Type: report.Percent},
	{Key: "accuracy", Title: "Accuracy", Type: report.Percent}, {Key: "completeness", Title: "Completeness", Type: report.Percent},
	{Key: "delay", Title: "Delay", Type: report.Seconds}, {Key: "delay_p95", Title: "Delay p95", Type: report.Seconds},
	{Key: "tasks", Title: "Tasks", Type: report.Number}, {Key: "dependents", Title: "Dependents", Type: report.Number},
}

func (m measure) cell() report.Cell { return report.Cell{Number: m.value, Known: m.known} }

// sortedGroups returns the groups by kind, and the worst of each kind first.
func (r *Result) sortedGroups() []*group {
	rank := func(g *group) int {
		return slices.IndexFunc(groupKinds, func(k report.Kind) bool { return k.Name == g.kind })
	}
	return slices.SortedFunc(maps.Values(r.groups), func(a, b *group) int {
		return cmp.Or(rank(a)-rank(b), cmp.Compare(a.score(r.query.Weights).value, b.score(r.query.Weights).value), strings.Compare(a.name, b.name))
	})
}

// Report returns the groups, then the offenders, then the history.
func (r *Result) Report() *report.Report {
	s, table := r.snapshot, &rows{Result: r}
	var before *Record
	if i := slices.IndexFunc(r.query.History, func(h Record) bool { return h.Day >= r.query.Compare }); i >= 0 {
		before = &r.query.History[i]
	}
	for _, g := range r.sortedGroups() {
		table.groups = append(table.groups, r.groupRow(g, before))
	}
	for _, h := range slices.Backward(r.query.History) {
		table.days = append(table.days, historyRow(h))
	}
	ranks := s.NameRanks()
	keysort.Sort(r.offenders, func(o offender) (uint64, uint32) { // by kind, and the most readers first
		return uint64(o.kind)<<32 | uint64(^uint32(o.readers)), ranks[o.node]
	})
	result := &report.Report{Columns: columns, Rows: table, Kinds: slices.Concat(groupKinds, offences[:],
		[]report.Kind{{Name: history, Description: "The whole graph on an earlier day."}})}
	for i, c := range columns[:tasksColumn] {
		if cell := table.groups[0].Cells[i]; cell.Known || i == scoreColumn {
			result.Summary = append(result.Summary, report.Figure{Label: c.Title, Type: c.Type, Value: cell})
		}
	}
	if before != nil {
		result.Notes = append(result.Notes, fmt.Sprintf("Changes compare the score with its value on %s.", before.Day))
	}
	return result
}

func (r *Result) groupRow(g *group, before *Record) report.Row {
	row := report.Row{Subject: report.Subject{Kind: g.kind, Name: g.name}, Cells: make([]report.Cell, columnCount)}
	if row.Public = g.kind == everything.kind || g.kind == byTaskType; g.kind == byOwner {
		row.Owners = []string{g.name}
	}
	score := g.score(r.query.Weights)
	row.Cells[scoreColumn], row.Cells[tasksColumn] = score.cell(), report.NumberCell(g.tasks.all)
	if before != nil && score.known {
		old, ok := before.Scores[g.String()]
		row.Cells[changeColumn] = measure{score.value - old, ok}.cell()
	}
	for i, m := range g.parts() {
		row.Cells[firstPartColumn+i] = m.cell()
	}
	if slices.Sort(g.delays); len(g.delays) > 0 {
		quantile := func(percent int) report.Cell {
			return report.NumberCell(g.delays[(len(g.delays)*percent+99)/100-1].Seconds())
		}
		row.Cells[delayColumn], row.Cells[slowDelayColumn] = quantile(50), quantile(95)
	}
	var parts []string
	for i, counted := range []ratio{g.tasks, g.assets, g.accurate, g.columns} {
		if text := [...]string{"jobs have lineage", "assets have upstream lineage",
			"data stores have no known lineage errors", "columns have upstream lineage"}[i]; counted.all > 0 {
			parts = append(parts, fmt.Sprintf("%d of %d %s", counted.good, counted.all, text))
		}
	}
	row.Reason = cmp.Or(strings.Join(parts, ", "), "There is nothing to measure") + "."
	return row
}

func historyRow(h Record) report.Row {
	row := report.Row{Subject: report.Subject{Kind: history, Name: h.Day, Public: true}, Cells: make([]report.Cell, columnCount)}
	row.Reason = "The score recorded on that day, using the default options."
	recorded := func(key string) report.Cell {
		value, ok := h.Scores[key]
		return measure{value, ok}.cell()
	}
	row.Cells[scoreColumn] = recorded(everything.String())
	for i, key := range partKeys {
		row.Cells[firstPartColumn+i] = recorded(key)
	}
	return row
}

// rows implements report.Rows. Those of offenders are computed on demand.
type rows struct {
	*Result
	groups, days report.List
}

func (t *rows) Len() int { return len(t.groups) + len(t.offenders) + len(t.days) }

// at returns a row that is in memory, or else an offender.
func (t *rows) at(i int) (*report.Row, offender) {
	if i < len(t.groups) {
		return &t.groups[i], offender{}
	}
	if i -= len(t.groups); i < len(t.offenders) {
		return nil, t.offenders[i]
	}
	return &t.days[i-len(t.offenders)], offender{}
}

// Key implements noderows.Rows.
func (t *rows) Key(i int) (snapshot.Node, string) {
	row, o := t.at(i)
	if row != nil {
		return snapshot.None, row.Kind
	}
	return o.node, offences[o.kind].Name
}

func (t *rows) Subject(i int) report.Subject {
	row, o := t.at(i)
	if row != nil {
		return row.Subject
	}
	return report.About(t.snapshot, o.node, offences[o.kind].Name)
}

func (t *rows) Cell(i, column int) report.Cell {
	switch row, o := t.at(i); {
	case row != nil:
		return row.Cells[column]
	case column == dependentsColumn:
		return report.NumberCell(o.readers)
	case column == delayColumn-1 && o.kind >= noColumns: // completeness
		c := t.snapshot.Columns(o.node)
		return ratio{int(c.WithSource), int(max(c.All, 1))}.measure().cell()
	}
	return report.Cell{}
}

func (t *rows) Explain(i int) (e report.Explanation) {
	row, o := t.at(i)
	if row != nil {
		return row.Explanation
	}
	s := t.snapshot
	switch o.kind {
	case flagged, disagrees:
		return t.explainObjection(t.query.Objections[o.objection])
	case split:
		twin := t.query.Twins[o.node]
		e.Reason = fmt.Sprintf("Probably a duplicate of %s in %s. To see how to merge them, run headwater doctor", e.Mention(s, twin), s.Name(twin).Namespace)
	case doubtful:
		e.Reason = fmt.Sprintf("This job's lineage may be incomplete. See its tag %s for the cause.", t.doubt(o.node))
	case noLineage:
		e.Reason = "This job reports no inputs or outputs, and none could be inferred."
	case noSource:
		e.Reason = "This asset has no upstream lineage, and no known job writes to it."
		if writers := s.Writers(o.node); len(writers) > 0 {
			inputs, lack := s.Reads(writers[0]), "the inputs are unknown"
			exists := func(n snapshot.Node) bool { return !s.Deleted(n) }
			if len(writers) == 1 && len(inputs) > 0 && !slices.ContainsFunc(inputs, exists) {
				lack = "all its known inputs have been dropped"
			}
			e.Reason = fmt.Sprintf("Written by %s, but %s.", e.Mention(s, writers...), lack)
		}
	case noColumns:
		e.Reason = fmt.Sprintf("Built from %s, but has no column-level lineage.", e.Mention(s, s.Inputs(nil, o.node)...))
	case someColumns:
		c := s.Columns(o.node)
		e.Reason = fmt.Sprintf("Upstream lineage is missing for %d of %d columns.", c.All-c.WithSource, c.All)
	}
	return e
}

func (t *rows) explainObjection(o Objection) (e report.Explanation) {
	flow := "an incoming edge"
	if o.From != snapshot.None {
		flow = "the edge from " + e.Mention(t.snapshot, o.From)
		if !o.Missing {
			e.Path = t.snapshot.IDs(o.From, o.To)
		}
	}
	switch {
	case o.Flag != 0 && o.Missing:
		e.Reason = fmt.Sprintf("According to flag %d, %s is missing.", o.Flag, flow)
	case o.Flag != 0:
		e.Reason = fmt.Sprintf("According to flag %d, %s is wrong.", o.Flag, flow)
	case o.Missing:
		e.Reason = fmt.Sprintf("The audit log shows %s, which is missing from the lineage.", flow)
	default:
		e.Reason = fmt.Sprintf("The lineage has %s, which the audit log does not show.", flow)
	}
	return e
}
