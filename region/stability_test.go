package region

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/google/go-cmp/cmp"

	"headwater/graph"
	"headwater/internal/doubt"
	"headwater/internal/problem"
)

// tell sends the runs of a story in batches, and lets each settle.
func (r *testNode) tell(story []string, batchSize int) {
	r.t.Helper()
	for batch := range slices.Chunk(story, batchSize) {
		r.append(reportsOf(batch...)...)
		r.settle()
	}
}

func swap(from, to string) string {
	return fmt.Sprintf("DROP TABLE IF EXISTS %[2]s; ALTER TABLE %[1]s RENAME TO %[2]s", from, to)
}

func TestBatchesDoNotChangeConclusions(t *testing.T) {
	for name, c := range map[string]struct {
		story []string
		want  string
	}{
		"a table is swapped in twice": {[]string{
			"1 j0: t3 > t1", "2 j1: t2 > t1", "3 first: > t0=t1", "4 j1: t4 > t1", "5 second: > t0=t1",
		}, "t0 comes from t4 deleted:false"},
		"the old name is dropped after a rename": {[]string{
			"1 j0: t2 > t0", "2 j1: " + swap("t0", "t1"), "3 clean: > -t0",
		}, "t1 comes from t2 deleted:false"},
		"a variant brings back a dropped table": {[]string{
			"1 j0: INSERT INTO t1 SELECT * FROM t0", "25 j0: INSERT INTO t2 SELECT * FROM t0",
			"49 j0: INSERT INTO t1 SELECT * FROM t0", "73 j0: INSERT INTO t2 SELECT * FROM t0",
			"97 j0: INSERT INTO t1 SELECT * FROM t0", "98 clean: > -t1 -t2",
			"121 j0: INSERT INTO t2 SELECT * FROM t0", "145 j0: INSERT INTO t1 SELECT * FROM t0",
		}, "t2 is t2 deleted:false"},
		"the same statement brings back a dropped table": {[]string{
			"1 j0: CREATE TABLE t1 AS SELECT * FROM t0", "2 clean: > -t1", "25 j0: CREATE TABLE t1 AS SELECT * FROM t0",
		}, "t1 is t1 deleted:false"},
		"the same statement drops it again": {
			daily(3, "j0: CREATE TABLE t1 AS SELECT * FROM t0", "clean: DROP TABLE t1"), "t1 is t1 deleted:true",
		},
	} {
		t.Run(name, func(t *testing.T) {
			var answers [2][]string
			for i, size := range []int{1, len(c.story)} {
				r := start(t, vfs.NewMem(), "data", reconciling())
				r.tell(c.story, size)
				answers[i] = r.answers()
			}
			if diff := cmp.Diff(answers[0], answers[1]); diff != "" || !slices.Contains(answers[0], c.want) {
				t.Errorf("want %q in\n%s\n(-one by one +at once):\n%s", c.want, strings.Join(answers[0], "\n"), diff)
			}
		})
	}
}

func (r *testNode) doubtsStability() bool {
	if err := r.node.leads.Await(r.t.Context()); err != nil {
		r.t.Fatal(err)
	}
	leads := r.node.Doubts(r.t.Context()).Parts[0].Leads
	return slices.ContainsFunc(leads, func(l doubt.Lead) bool {
		return l.Detail.Code() == problem.NamesInCycle && slices.Contains(l.Writes, table("t3").ID())
	})
}

func TestUnstableJobsHaveADoubtUntilTheyReportAgain(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", reconciling())
	r.tell([]string{
		"1 j2: t1 > +t0(c0)", "11 first: > t2=t0", "16 j3: CREATE TABLE t3 AS SELECT * FROM t2", "19 j2: t4 > +t1(c2)",
		"20 second: > t3=t0", "21 j2: CREATE TABLE t3 AS SELECT * FROM t0", "22 j0: t0 > +t1(c0)",
		"23 j3: " + swap("t1", "t2"), "24 j3: " + swap("t1", "t2"),
	}, 1)
	if !r.doubtsStability() {
		t.Fatal("no doubt")
	}
	r.stop()
	r = start(t, r.fs, "data", reconciling())
	if !r.doubtsStability() {
		t.Fatal("no doubt after a restart")
	}

	r.tell([]string{"30 j0: t5 > t4", "31 j1: t5 > t4", "32 j2: t5 > t4"}, 3)
	if r.doubtsStability() {
		t.Error("the doubt stays")
	}
}

func TestRetirementDoesNotRestOnTheAliasesThatItWithdraws(t *testing.T) {
	aliased := func(line, from, to string) graph.Delta {
		d := runOf(line)
		d.Content.Writes[0].Aliases = []graph.Alias{{From: table(from), To: table(to)}}
		return d
	}
	r := start(t, vfs.NewMem(), "data", reconciling())
	r.append(aliased("1 old: t1 > t0", "t2", "t0"), aliased("2 old: t1 > t0", "t2", "t0"))
	r.tell([]string{"4 new: t1 > t0", "7 new: t1 > t0"}, 2)
	const counts = "t0 is written by old deleted:false"
	if slices.Contains(r.answers(), counts) {
		t.Fatal("the old job has no successor")
	}

	// Now the old job only reads its own output, so nothing shows that the new one does the same.
	r.append(aliased("3 other: t3 > t2", "t1", "t2"))
	r.settle()
	if got := r.answers(); !slices.Contains(got, counts) {
		t.Errorf("got\n%s", strings.Join(got, "\n"))
	}
}
