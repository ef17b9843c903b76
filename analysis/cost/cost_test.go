package cost

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"headwater/analysis/report"
	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/internal/testkit/snapshottest"
)

// The columns of the report on cost, without their measure.
const shareColumn, chainColumn = measures, 2 * measures

func newModel(g *snapshottest.Graph, costs map[string]Amount) *Model {
	s := g.Build()
	spent := make([]Amount, s.Len())
	for name, a := range costs {
		spent[s.Find(g.Process(name).ID)] = a
	}
	return NewModel(s, spent)
}

func rowsOf(t *testing.T, m *Model, budget int) []report.Row {
	r, err := m.report(t.Context(), budget)
	if err != nil {
		t.Fatal(err)
	}
	return snapshottest.Rows(t, r)
}

func sumOfEnds(rows []report.Row, measure int) (sum float64) {
	for _, row := range rows {
		if row.Kind == kindEnd {
			sum += row.Cells[shareColumn+measure].Number
		}
	}
	return sum
}

func TestShares(t *testing.T) {
	var g snapshottest.Graph
	g.Task("load", "raw", "a b")
	g.Task("join", "a b total", "total") // it reads what it writes
	g.Flow("b", "view")
	g.Process("dag")
	var got []string
	for _, row := range rowsOf(t, newModel(&g, map[string]Amount{"load": {8, 0}, "join": {0, 60}, "dag": {0, 999}}), exactBudget) {
		line := row.Kind + " " + row.Name
		for _, c := range row.Cells {
			line += fmt.Sprint(" ", c.Number)
		}
		got = append(got, line)
	}
	want := []string{
		"task join 0 60 6 60 8 60", "task load 8 0 8 0 8 0", "end total 0 60 6 60 8 60",
		"data-store a 4 0 4 0 8 0", "data-store b 4 0 4 0 8 0", "end view 0 0 2 0 8 0",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s", strings.Join(got, "\n"))
	}
}

// randomModel returns tasks with cycles, control flows and deleted tables, and the cost of each task's chain by a plain search.
func randomModel(seed uint64, tasks int) (*Model, map[string]float64) {
	r := rand.New(rand.NewPCG(seed, 0))
	var g snapshottest.Graph
	costs, before := map[string]Amount{}, make([][]int, tasks)
	name := func(i int) string { return fmt.Sprint("task", i) }
	for i := range tasks {
		earlier := func() int { return min(r.IntN(i+2), tasks-1) }
		before[i] = []int{earlier(), earlier()}
		g.Task(name(i), fmt.Sprint(before[i][0], before[i][1]), fmt.Sprint(i))
		if costs[name(i)] = (Amount{float64(1 + r.IntN(9))}); r.IntN(5) == 0 {
			before[i] = append(before[i], earlier())
			g.Add(graph.ControlLayer, g.Process(name(before[i][2])).ID, g.Process(name(i)).ID, graph.ID{}, false)
		}
		if r.IntN(9) == 0 {
			g.Store(fmt.Sprint(i)).Deleted = 1
		}
	}
	chains := map[string]float64{}
	for i := range tasks {
		visited := map[int]bool{}
		for pending := []int{i}; len(pending) > 0; pending = pending[1:] {
			if n := pending[0]; !visited[n] {
				visited[n], pending = true, append(pending, before[n]...)
				chains[name(i)] += costs[name(n)][Reported]
			}
		}
	}
	return newModel(&g, costs), chains
}

func TestRandomGraphs(t *testing.T) {
	for seed := range uint64(100) {
		m, chains := randomModel(seed, 60)
		rows := rowsOf(t, m, exactBudget)
		if sum := sumOfEnds(rows, Reported); math.Abs(sum-m.total[Reported]) > 1e-4 {
			t.Fatalf("seed %d: the shares add up to %v of %v", seed, sum, m.total)
		}
		for _, row := range rows {
			if want, ok := chains[row.Name]; ok && row.Cells[chainColumn] != report.NumberCell(want) {
				t.Fatalf("seed %d: the chain of %s costs %v, want %v", seed, row.Name, row.Cells[chainColumn], want)
			}
			delete(chains, row.Name)
		}
		if len(chains) > 0 {
			t.Fatalf("seed %d: no rows for %v", seed, chains)
		}
	}
}

func TestEstimates(t *testing.T) {
	m, chains := randomModel(1, 2000)
	estimates, squares := 0.0, 0.0
	for _, row := range rowsOf(t, m, 0) {
		switch cell, want := row.Cells[chainColumn], chains[row.Name]; {
		case want == 0:
		case cell.Estimated:
			estimates, squares = estimates+1, squares+math.Pow(cell.Number/want-1, 2)
		case cell.Number != want:
			t.Errorf("the chain of %s costs %v, want %v", row.Name, cell.Number, want)
		}
	}
	if e := math.Sqrt(squares / estimates); estimates < 1500 || e > 0.2 {
		t.Errorf("%v estimates with an error of %.2f", estimates, e)
	}
}

func TestSchedules(t *testing.T) {
	for _, name := range []string{
		"1000genome-chameleon-2ch-100k-001", "epigenomics-chameleon-hep-1seq-100k-001", "methylseq-dirt02-001",
		"montage-chameleon-2mass-005d-001", "soykb-chameleon-10fastq-10ch-001",
	} {
		var want struct {
			Total  float64            `json:"total_core_seconds"`
			Chains map[string]float64 `json:"chain_core_seconds"`
		}
		if err := json.Unmarshal(snapshottest.Input(t, "schedules/"+name+".expected.json"), &want); err != nil {
			t.Fatal(err)
		}
		var g snapshottest.Graph
		costs := map[string]Amount{}
		for line := range bytes.Lines(snapshottest.Input(t, "schedules/"+name+".tasks.ndjson")) {
			var task struct {
				Task                   string
				After, Inputs, Outputs []string
				Seconds, Cores         float64
			}
			if err := json.Unmarshal(line, &task); err != nil {
				t.Fatal(err)
			}
			g.Task(task.Task, strings.Join(task.Inputs, " "), strings.Join(task.Outputs, " "))
			for _, before := range task.After {
				g.Add(graph.ControlLayer, g.Process(before).ID, g.Process(task.Task).ID, graph.ID{}, false)
			}
			costs[task.Task] = Amount{task.Seconds * task.Cores}
		}
		rows := rowsOf(t, newModel(&g, costs), exactBudget)
		const rounding = 0.00051 // of the expected files
		for task, chain := range want.Chains {
			i := slices.IndexFunc(rows, func(row report.Row) bool { return row.Node == g.Process(task).ID })
			if i < 0 || math.Abs(rows[i].Cells[chainColumn].Number-chain) > rounding {
				t.Errorf("%s: the chain of %s (row %d) does not cost %v", name, task, i, chain)
			}
		}
		sum := sumOfEnds(rows, Reported)
		if t.Logf("%s: %d chains; the shares add up to %.3f of %.3f", name, len(want.Chains), sum, want.Total); math.Abs(sum-want.Total) > rounding {
			t.Fail()
		}
	}
}

func TestUnused(t *testing.T) {
	var g snapshottest.Graph
	g.Task("t-base", "raw", "base")
	g.Task("t-helper", "base", "helper")
	g.Task("t-dead", "helper dead", "dead")
	g.Task("t-rare", "base", "rare")
	g.Task("t-read", "base", "read")
	g.Task("t-unlogged", "base", "unlogged")
	g.Task("t-behind", "unlogged", "behind")
	g.Task("t-leaf", "base", "leaf")
	g.Task("t-checked", "base", "checked")
	g.Task("t-check", "checked", "")
	g.Flow("base", "idle")
	g.Flow("base", "shown")
	g.Flow("shown", "board")
	g.Store("idle").Facts.Kind, g.Store("board").Facts.Kind = "MATERIALIZED_VIEW", "DASHBOARD"
	for _, name := range []string{"shown", "base"} { // base is not read by column
		g.Store(name).Facts.Columns = []graph.Field{{Path: "x"}}
	}
	m := newModel(&g, map[string]Amount{"t-base": {50}, "t-helper": {10}, "t-dead": {5}, "t-rare": {20}, "t-unlogged": {8}, "t-behind": {7}})
	node := func(name string) snapshot.Node { return m.graph.Find(g.Store(name).ID) }
	logged := &report.Demand{Reads: map[snapshot.Node]float64{node("rare"): 2, node("read"): 1}, LoggedDays: slices.Repeat([]uint16{30}, m.graph.Len())}
	logged.LoggedDays[node("unlogged")], logged.LoggedDays[node("leaf")] = 0, 0

	var core map[snapshot.Node]bool
	ask := func(d *report.Demand, gaps bool) (lines []string, r *report.Report) {
		r, err := m.Unused(UnusedQuery{Demand: d, Core: core, Gaps: gaps, FewReads: 5, UnreadColumns: func(stores []snapshot.Node) (map[snapshot.Node][]string, error) {
			unread := map[snapshot.Node][]string{}
			for _, n := range stores {
				unread[n] = []string{"x"}
			}
			return unread, nil
		}})
		if err != nil {
			t.Fatal(err)
		}
		for _, row := range snapshottest.Rows(t, r) {
			lines = append(lines, fmt.Sprint(row.Kind, " ", row.Name, " ", row.Cells[Reported].Number, " ", row.Cells[measures].Number))
		}
		return lines, r
	}
	got, r := ask(logged, false)
	if want := []string{
		"little-used rare 20 1", "unused-table dead 15 2", "unused-table behind 7 1", "idle-view idle 0 1", "unused-columns shown 0 0", "no-known-reader leaf 0 1",
	}; !slices.Equal(got, want) || r.Summary[2].Value.Number != 22 {
		t.Errorf("got\n%s\n%v", strings.Join(got, "\n"), r.Summary)
	}
	core = map[snapshot.Node]bool{node("rare"): true, m.graph.Writers(node("dead"))[0]: true}
	if got, _ = ask(logged, false); got[0] != "unused-table behind 7 1" {
		t.Errorf("with deadlines: %q", got)
	}
	got, r = ask(&report.Demand{}, false)
	if page, _ := r.Select(report.Query{}); page.Findings > 0 || !slices.Contains(got, "no-known-reader behind 15 2") || !strings.Contains(r.Notes[0], "only lineage") {
		t.Errorf("without a log: %q, %q", got, r.Notes)
	}
	if got, _ = ask(logged, true); len(got) > 0 {
		t.Errorf("with a gap: %q", got)
	}
}

func TestUnusedListsSeedsAndColumnsOfSources(t *testing.T) {
	var g snapshottest.Graph
	g.Flow("raw", "board")
	g.Store("board").Facts.Kind, g.Store("raw").Facts.Columns = "DASHBOARD", []graph.Field{{Path: "x"}}
	g.Store("calendar").Facts.Tags = []graph.Tag{{Name: graph.SeedTag}}
	g.Store("foreign").Facts.Kind = "TABLE"
	unread := func(stores []snapshot.Node) (map[snapshot.Node][]string, error) {
		columns := map[snapshot.Node][]string{}
		for _, n := range stores {
			columns[n] = []string{"x"}
		}
		return columns, nil
	}
	m := newModel(&g, nil)
	for ofSources, want := range map[bool][]string{false: {"calendar"}, true: {"calendar", "raw"}} {
		r, err := m.Unused(UnusedQuery{Demand: &report.Demand{}, OfSources: ofSources, UnreadColumns: unread})
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, row := range snapshottest.Rows(t, r) {
			got = append(got, row.Name)
		}
		if !slices.Equal(got, want) {
			t.Errorf("with OfSources %t: got %q, want %q", ofSources, got, want)
		}
	}
}

func TestUnusedNamesEveryColumn(t *testing.T) {
	var g snapshottest.Graph
	g.Flow("raw", "board")
	g.Store("board").Facts.Kind, g.Store("raw").Facts.Columns = "DASHBOARD", []graph.Field{{Path: "a"}}
	unread := func(stores []snapshot.Node) (map[snapshot.Node][]string, error) {
		return map[snapshot.Node][]string{stores[0]: strings.Fields("a b c d e f g h i j k l")}, nil
	}
	r, err := newModel(&g, nil).Unused(UnusedQuery{Demand: &report.Demand{}, OfSources: true, UnreadColumns: unread})
	if err != nil {
		t.Fatal(err)
	}
	if got := snapshottest.Rows(t, r)[0].Reason; !strings.Contains(got, ": a, b, c, d, e, f, g, h, i, j, k and l.") {
		t.Errorf("got %s", got)
	}
}

func TestUnusedKnowsNamesakes(t *testing.T) {
	var g snapshottest.Graph
	g.Task("build", "raw", "prod.report")
	g.Flow("replica.report", "chart")
	g.Store("chart").Facts.Kind, g.Store("replica.report").Facts.Kind = "CHART", "TABLE"
	r, err := newModel(&g, nil).Unused(UnusedQuery{Demand: &report.Demand{}, UnreadColumns: func([]snapshot.Node) (map[snapshot.Node][]string, error) {
		return nil, nil
	}})
	if err != nil {
		t.Fatal(err)
	}
	if rows := snapshottest.Rows(t, r); len(rows) != 1 || rows[0].Kind != "probable-duplicate" || !strings.Contains(rows[0].Reason, "replica.report") {
		t.Errorf("got %+v", rows)
	}
}

func TestALogOfCallsDoesNotNeedWhatTheCallsRead(t *testing.T) {
	var g snapshottest.Graph
	g.Task("load", "tickets", "trips")
	g.Task("show", "sessions", "calls")
	g.Add(graph.UseLayer, g.Store("trips").ID, g.Process("show").ID, g.Process("show").ID, false) // it returns these rows
	g.Task("copy", "tickets", "spare")
	r, err := newModel(&g, nil).Unused(UnusedQuery{Demand: &report.Demand{}, UnreadColumns: func([]snapshot.Node) (map[snapshot.Node][]string, error) {
		return nil, nil
	}})
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, row := range snapshottest.Rows(t, r) {
		got = append(got, fmt.Sprint(row.Name, ": ", row.Cells[measures].Number, " data store, ", row.Cells[measures+1].Number, " task"))
	}
	if want := []string{"calls: 1 data store, 0 task", "spare: 1 data store, 1 task"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestEndedJobsAreShownApart(t *testing.T) {
	var g snapshottest.Graph
	g.Task("new", "raw", "a")
	g.Process("old").Deleted = 1
	r, err := newModel(&g, map[string]Amount{"old": {50, 0}, "new": {40, 0}}).Report(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	total, ended := r.Summary[0].Value.Number, r.Summary[len(r.Summary)-1].Value.Number
	if total != 40 || ended != 50 || !strings.Contains(fmt.Sprint(r.Notes), "leave out 1 job") {
		t.Errorf("summary %v, notes %q", r.Summary, r.Notes)
	}
}

func TestEndedCostWhileARegionIsDown(t *testing.T) {
	var g snapshottest.Graph
	g.Task("new", "raw", "a")
	g.Process("old").Deleted = 1
	m := newModel(&g, map[string]Amount{"old": {50, 0}})
	m.HasGaps = true
	r, err := m.Report(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	ended := r.Summary[len(r.Summary)-1].Value
	if !ended.Known || ended.Number != 50 || r.Doubts != nil || strings.Contains(fmt.Sprint(r.Notes), "reported") {
		t.Errorf("summary %v, notes %q, doubts %v", r.Summary, r.Notes, r.Doubts)
	}
}
