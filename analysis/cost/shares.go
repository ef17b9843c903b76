package cost

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"headwater/analysis/report"
	"headwater/graph/snapshot"
	"headwater/internal/doubt"
	"headwater/internal/keysort"
	"headwater/internal/problem"
)

// The kinds of rows of the report on cost.
const (
	kindEnd   = "end"
	kindStore = "data-store"
	kindTask  = "task"
)

// shares are the rows of the report on cost.
type shares struct {
	*Model
	// rows has the nodes with a cost upstream, those with the largest share first.
	rows []snapshot.Node
	// isEnd is set for the nodes that keep their share.
	isEnd []bool
	// The other slices are by component.
	share, chain []Amount
	ends         []ends
	exact        []bool
}

// ends counts the nodes of a component that feeds no other. Its data stores keep its share, or if it has none its tasks.
type ends struct{ stores, tasks int32 }

// Report returns the report on cost. It returns an error if ctx ends.
func (m *Model) Report(ctx context.Context) (*report.Report, error) {
	return m.report(ctx, exactBudget)
}

func (m *Model) report(ctx context.Context, budget int) (*report.Report, error) {
	n := m.dag.Len()
	rows := &shares{Model: m, share: make([]Amount, n), chain: make([]Amount, n), ends: make([]ends, n), exact: make([]bool, n)}
	rows.isEnd = make([]bool, len(m.dag.Component))
	if m.costed > 0 {
		rows.passOn()
	}
	estimated, err := rows.sumChains(ctx, budget)
	if err != nil {
		return nil, err
	}
	r := &report.Report{
		Columns: slices.Concat(columnsOf("own", "Own"), columnsOf("share", "Share"), columnsOf("chain", "Chain")),
		Kinds: []report.Kind{
			{Name: kindEnd, Description: "A data store or job with nothing downstream. The shares of these rows add up to the total."},
			{Name: kindStore, Description: "A data store whose cost is allocated to its consumers."},
			{Name: kindTask, Description: "A job whose cost is allocated to its outputs."},
		},
		Rows:    rows,
		Summary: append(m.figures("Total", m.total), report.Count("Tasks with a cost", m.costed)),
		Notes:   m.notes(),
	}
	if m.costed < m.tasks && !m.HasGaps {
		r.Doubts = []doubt.Doubt{doubt.OfProblem(doubt.NoRuns, nil,
			problem.CostsUnreported.New(m.tasks-m.costed, m.tasks))}
	}
	if m.ended > 0 {
		r.Summary = append(r.Summary, m.figures("Ended jobs'", m.endedCost)...)
		if m.endedCost[RunTime] > 0 && m.ended > 1 { // ended jobs have no lineage that could tell parents apart
			r.Summary[len(r.Summary)-1].Value.Estimated = true
		}
		r.Notes = append(r.Notes, fmt.Sprintf("The rows and the total leave out %s that ran in this period before "+
			"being renamed, replaced or deleted.", report.Plural(m.ended, "job")))
	}
	if estimated {
		r.Notes = append(r.Notes, "Chain costs are exact for the rows with the largest shares. The others are estimates with a standard error of 13%.")
	}
	return r, nil
}

// columnsOf returns a column for each measure.
func columnsOf(key, title string) []report.Column {
	return []report.Column{
		Reported: {Key: key + "_cost", Title: title + " cost", Type: report.Number},
		RunTime:  {Key: key + "_time", Title: title + " time", Type: report.Seconds},
	}
}

// cell returns one measure of an amount, which is unknown if no task has that measure. It rounds away the errors that depend on
// the order of a sum.
func (m *Model) cell(a Amount, measure int) report.Cell {
	return report.Cell{Number: round(a[measure]), Known: m.total[measure] > 0}
}

func round(x float64) float64 { return math.Round(x*1e6) / 1e6 }

// figures returns a figure for each measure that the amount or some task has.
func (m *Model) figures(label string, a Amount) (figures []report.Figure) {
	for measure, c := range columnsOf("", label) {
		if cell := m.cell(a, measure); cell.Known || cell.Number > 0 {
			cell.Known = true
			figures = append(figures, report.Figure{Label: c.Title, Type: c.Type, Value: cell})
		}
	}
	return figures
}

func (m *Model) notes() (notes []string) {
	switch {
	case m.HasGaps:
		notes = append(notes, "A region did not respond, so the cost of its runs is missing.")
	case m.costed == 0 && m.ended == 0:
		notes = append(notes, "Costs are unknown: no run in this period reported a cost or a duration.")
	case m.costed < m.tasks:
		notes = append(notes, fmt.Sprintf("No cost is known for %d of %d jobs because they reported no cost or run duration in this period.",
			m.tasks-m.costed, m.tasks))
	}
	if m.total[Reported] > 0 && m.total[RunTime] > 0 {
		notes = append(notes, "Runs that report a cost are measured by cost, and other runs by duration. The two are never added together.")
	}
	return notes
}

// passOn computes the shares, from the sources to the ends, and the rows.
func (r *shares) passOn() {
	s := r.graph
	var nodes []snapshot.Node
	var exits []int32
	reached := make([]bool, len(r.share)) // by a cost, if only over a control flow
	for c := int32(len(r.share)) - 1; c >= 0; c-- {
		if r.share[c].add(r.byComponent[c]); r.share[c] == (Amount{}) && !reached[c] {
			continue
		}
		for _, next := range r.dag.Next(c) {
			reached[next] = true
		}
		nodes, exits = nodes[:0], exits[:0]
		for _, n := range r.dag.Members(c) {
			before := len(nodes)
			// A task that writes nothing works for those that wait for it.
			if nodes = r.fed(nodes, n); len(nodes) == before && s.IsProcess(n) {
				nodes = r.waiting(nodes, n)
			}
			if r.exists(n) {
				r.rows = append(r.rows, n)
			}
		}
		for _, n := range nodes {
			if r.dag.Component[n] != c {
				exits = append(exits, r.dag.Component[n])
			}
		}
		slices.Sort(exits)
		exits = slices.Compact(exits)
		for _, next := range exits {
			r.share[next].add(r.share[c].split(len(exits)))
		}
		if len(exits) == 0 {
			r.ends[c] = r.countEnds(c)
			for _, n := range r.dag.Members(c) {
				r.isEnd[n] = r.ends[c].stores == 0 || s.IsDataStore(n)
			}
		}
	}
	ranks := s.NameRanks()
	keysort.Sort(r.rows, func(n snapshot.Node) (uint64, uint32) {
		return keysort.Descending(float64(float32(r.shareOf(n).partOf(r.total)))), ranks[n]
	})
}

func (r *shares) countEnds(c int32) (e ends) {
	for _, n := range r.dag.Members(c) {
		if r.exists(n) && r.graph.IsDataStore(n) {
			e.stores++
		} else if r.exists(n) {
			e.tasks++
		}
	}
	return e
}

func (r *shares) shareOf(n snapshot.Node) Amount {
	c := r.dag.Component[n]
	if r.isEnd[n] {
		return r.share[c].split(int(cmp.Or(r.ends[c].stores, r.ends[c].tasks)))
	}
	return r.share[c]
}

// sumChains computes the chains of the rows, and reports whether some are estimates.
func (r *shares) sumChains(ctx context.Context, budget int) (estimated bool, err error) {
	limit := 64 * max(minPasses, budget/(1+r.dag.Len()+r.dag.Edges()))
	var exact []int32
	for _, n := range r.rows {
		if c := r.dag.Component[n]; !r.exact[c] {
			if estimated = len(exact) == limit; estimated {
				break
			}
			r.exact[c], exact = true, append(exact, c)
		}
	}
	for measure, total := range r.total {
		if !estimated || total == 0 {
			continue
		}
		chains, err := r.estimateChains(ctx, measure)
		if err != nil {
			return false, err
		}
		for c, chain := range chains {
			r.chain[c][measure] = max(min(float64(chain), total), r.share[c][measure])
		}
	}
	masks := make([]uint64, r.dag.Len())
	for batch := range slices.Chunk(exact, 64) {
		if err := ctx.Err(); err != nil {
			return false, err
		}
		chains := r.exactChains(batch, masks)
		for i, c := range batch {
			r.chain[c] = chains[i]
		}
	}
	return estimated, nil
}

// Len implements report.Rows.
func (r *shares) Len() int { return len(r.rows) }

// Key implements noderows.Rows.
func (r *shares) Key(row int) (snapshot.Node, string) {
	switch n := r.rows[row]; {
	case r.isEnd[n]:
		return n, kindEnd
	case r.graph.IsDataStore(n):
		return n, kindStore
	default:
		return n, kindTask
	}
}

// Subject implements report.Rows.
func (r *shares) Subject(row int) report.Subject {
	n, kind := r.Key(row)
	return report.About(r.graph, n, kind)
}

// Cell implements report.Rows.
func (r *shares) Cell(row, column int) report.Cell {
	n, measure := r.rows[row], column%measures
	if r.total[measure] == 0 {
		return report.Cell{}
	}
	switch column / measures {
	case 0:
		return r.cell(r.own(n), measure)
	case 1:
		return r.cell(r.shareOf(n), measure)
	}
	c := r.dag.Component[n]
	cell := r.cell(r.chain[c], measure)
	cell.Estimated = cell.Known && !r.exact[c]
	return cell
}

// negligibleShare is the part of the total by which rounding can make a share exceed the own cost.
const negligibleShare = 1e-9

// Explain implements report.Rows.
func (r *shares) Explain(row int) (e report.Explanation) {
	s, n := r.graph, r.rows[row]
	e.Reason = "Accounts for " + r.percent(r.shareOf(n))
	if share, own := r.shareOf(n), r.own(n); share.partOf(r.total) > own.partOf(r.total)+negligibleShare {
		e.Reason += " (including upstream jobs)"
	}
	switch members := len(r.dag.Members(r.dag.Component[n])); {
	case r.isEnd[n]:
		e.Reason += " and has nothing downstream"
	case members > 1:
		e.Reason += fmt.Sprintf(", together with a cycle of %d nodes", members)
	default:
		fed := r.fed(nil, n)
		if len(fed) == 0 {
			fed = r.waiting(nil, n)
		}
		slices.Sort(fed)
		if fed = slices.Compact(fed); slices.ContainsFunc(fed, s.IsHub) {
			e.Reason += ", which is allocated downstream"
		} else {
			e.Reason += ", which is allocated downstream to " + e.Mention(s, fed...)
		}
	}
	if s.IsDataStore(n) && len(s.Writers(n)) > 0 {
		e.Reason += "; written by " + e.Mention(s, s.Writers(n)...)
	}
	e.Reason += "."
	return e
}

// percent returns the part that an amount has of the total, in words.
func (m *Model) percent(a Amount) string {
	part := func(measure int) string { return fmt.Sprintf("%.3g%%", round(100*a[measure]/m.total[measure])) }
	switch {
	case m.total[RunTime] == 0:
		return part(Reported) + " of the cost"
	case m.total[Reported] == 0:
		return part(RunTime) + " of the time"
	}
	return part(Reported) + " of the cost and " + part(RunTime) + " of the time"
}
