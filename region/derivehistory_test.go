package region

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/view"
)

func atMinute(minute int) time.Time { return time.Date(2026, 3, 1, 0, minute, 0, 0, time.UTC) }

// sqlTask returns the definition of a task from a minute on, or its deletion if it has no SQL.
func sqlTask(name string, minute int, sql string) graph.Delta {
	d := sqlJob(name, minute, sql)
	d.Origin, d.Run, d.State = "task", "", graph.Declared
	if sql == "" {
		d.State, d.Content = graph.Deleting, graph.Content{}
	}
	return d
}

// schemaFrom returns a report of the columns that a table has from a minute on.
func schemaFrom(name string, minute int, columns ...string) graph.Delta {
	d := schema(name, 0, columns...)
	d.Time = atMinute(minute).UnixNano()
	return d
}

func dropFrom(name string, minute int) graph.Delta {
	d := schemaFrom(name, minute)
	d.Origin, d.Content.Writes[0].Lifecycle = "drops", graph.LifecycleDrop
	return d
}

var historyTables = []string{"s0", "s1", "t0", "t1", "t2"}

// flowsAfter returns the flows half a minute after a minute.
func (r *testNode) flowsAfter(minute int) string {
	r.t.Helper()
	return columnFlowsAt(r.t, r.store, view.At{AsOf: atMinute(minute).Add(30 * time.Second)}, historyTables...)
}

func (r *testNode) appendEach(deltas ...graph.Delta) {
	r.t.Helper()
	for _, d := range deltas {
		r.append(d)
		r.settle()
	}
}

// identities lists the flows that copy a column.
func identities(flows string) (list []string) {
	for line := range strings.Lines(flows) {
		if flow, kinds, _ := strings.Cut(line, " "); strings.Contains(flow, ".") && strings.HasPrefix(kinds, "IDENTITY") {
			list = append(list, flow)
		}
	}
	return list
}

func TestThePastHasTheSQLAndSchemasOfItsTime(t *testing.T) {
	const copyAll = "create table t0 as select * from s0"
	for name, c := range map[string]struct {
		reports []graph.Delta
		want    map[int]string // by minute
	}{
		"changed schema": {
			[]graph.Delta{schemaFrom("s0", 1, "a"), sqlTask("j", 2, copyAll), sqlTask("k", 2, "create table t1 as select * from t0"), schemaFrom("s0", 4, "b")},
			map[int]string{1: "", 3: "s0.a>t0.a t0.a>t1.a", 4: "s0.b>t0.b t0.b>t1.b"},
		},
		"late schema": {
			[]graph.Delta{schemaFrom("s0", 1, "a"), sqlTask("j", 2, copyAll), schemaFrom("s0", 6, "c"), schemaFrom("s0", 4, "b")},
			map[int]string{3: "s0.a>t0.a", 5: "s0.b>t0.b", 6: "s0.c>t0.c"},
		},
		"late task": {
			[]graph.Delta{schemaFrom("s0", 1, "a"), schemaFrom("s0", 4, "b"), sqlTask("j", 2, copyAll)},
			map[int]string{3: "s0.a>t0.a", 4: "s0.b>t0.b"},
		},
		"task older than any schema": {
			[]graph.Delta{schemaFrom("s0", 4, "a"), sqlTask("j", 2, copyAll)},
			map[int]string{1: "", 2: "s0.a>t0.a"},
		},
		"late version": {
			[]graph.Delta{
				sqlTask("j", 1, "insert into t0 select a from s0"), sqlTask("j", 5, "insert into t0 select c from s0"),
				sqlTask("j", 3, "insert into t0 select b from s0"),
			},
			map[int]string{2: "s0.a>t0.a", 4: "s0.b>t0.b", 5: "s0.c>t0.c"},
		},
		"late run between equal ones": {
			[]graph.Delta{
				sqlJob("j", 1, "insert into t0 select a from s0"), sqlJob("j", 5, "insert into t0 select a from s0"),
				sqlJob("j", 3, "insert into t0 select b from s0"),
			},
			map[int]string{2: "s0.a>t0.a", 4: "s0.b>t0.b", 5: "s0.a>t0.a"},
		},
		"late deletion": {
			[]graph.Delta{sqlTask("j", 1, "insert into t0 select a from s0"), sqlTask("j", 5, "insert into t0 select c from s0"), sqlTask("j", 3, "")},
			map[int]string{2: "s0.a>t0.a", 4: "", 5: "s0.c>t0.c"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			// The last report arrives after a restart, when only the store knows the others.
			fs, last := vfs.NewMem(), len(c.reports)-1
			r := start(t, fs, "data", deriving())
			r.appendEach(c.reports[:last]...)
			r.stop()
			r = start(t, fs, "data", deriving())
			r.appendEach(c.reports[last])
			for minute, want := range c.want {
				if got := strings.Join(identities(r.flowsAfter(minute)), " "); got != want {
					t.Errorf("minute %d: got %q, want %q", minute, got, want)
				}
			}
		})
	}
}

func TestAChangedSchemaBringsBackNoDroppedTable(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", deriving())
	r.appendEach(schemaFrom("s0", 1, "a"), sqlJob("j", 2, "create table t0 as select * from s0"), dropFrom("t0", 3), schemaFrom("s0", 4, "b"))
	if got := downstream(t, r.store, view.At{}, "s0"); got != "" {
		t.Errorf("s0 feeds %q, which was dropped", got)
	}
}

func TestRevisedLineageIsKeptForTheRetention(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", deriving())
	task := sqlTask("j", 2, "create table t0 as select * from s0")
	r.appendEach(schemaFrom("s0", 1, "a"), task, schemaFrom("s0", 9, "b"))
	r.appendEach(graph.Delta{Task: graph.Expire, Subject: task.Subject, Origin: graph.DerivedOrigin(task.Origin), Time: atMinute(5).UnixNano()})
	if got := fmt.Sprint(identities(r.flowsAfter(6))); got != "[s0.a>t0.a]" {
		t.Errorf("got %s", got)
	}
}

// randomReport returns a report about a minute: a schema, a task, a run, a deletion of a task, or a drop. Each table has one writer,
// which reads the tables before it.
func randomReport(rnd *rand.Rand, minute int) graph.Delta {
	target := 2 + rnd.IntN(3)
	to, from := historyTables[target], historyTables[rnd.IntN(target)]
	sql := fmt.Sprintf([]string{
		"create table %s as select * from %s", "create table %s as select * from %s where a > 0", "create table %s as select a, b as x from %s",
	}[rnd.IntN(3)], to, from)
	switch n := rnd.IntN(10); {
	case n < 3:
		return schemaFrom(historyTables[rnd.IntN(2)], minute, [][]string{{"a", "b"}, {"a", "c"}, {"a", "b", "d"}}[rnd.IntN(3)]...)
	case n == 3:
		return sqlTask("t0", minute, "")
	case n == 4:
		return dropFrom("t2", minute)
	case to == "t0":
		return sqlTask(to, minute, sql)
	}
	return sqlJob(to, minute, sql)
}

func TestThePastChangesOnlyByReportsAboutIt(t *testing.T) {
	const minutes = 20
	for seed := range uint64(12) {
		rnd := rand.New(rand.NewPCG(seed, 7))
		var reports []graph.Delta
		for minute := range minutes {
			reports = append(reports, randomReport(rnd, minute))
		}

		// With every other seed, some reports are late.
		order := make([]int, minutes)
		for i := range order {
			order[i] = i
		}
		for range seed % 2 * 5 {
			i, j := rnd.IntN(minutes), rnd.IntN(minutes)
			order[i], order[j] = order[j], order[i]
		}

		r := start(t, vfs.NewMem(), "data", deriving())
		answers := make([]string, minutes)
		for _, about := range order {
			r.appendEach(reports[about])
			for minute := range minutes {
				got := r.flowsAfter(minute)
				if minute < about && got != answers[minute] {
					t.Fatalf("seed %d: a report about minute %d has changed minute %d from\n%s\nto\n%s", seed, about, minute, answers[minute], got)
				}
				answers[minute] = got
			}
			if now := columnFlows(t, r.store, historyTables...); now != answers[minutes-1] {
				t.Fatalf("seed %d: the present is\n%s\nbut a view of its time has\n%s", seed, now, answers[minutes-1])
			}
		}
		if len(slices.Compact(answers)) < 3 {
			t.Errorf("seed %d: hardly anything has happened", seed)
		}
		r.stop()
	}
}
