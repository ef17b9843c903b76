package region

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/internal/testkit/longtest"
)

// jobWithSchema returns a run that copies a table and reports the columns of its output.
func jobWithSchema(minute int, from, to string, columns ...string) graph.Delta {
	d := sqlJob(to, minute, fmt.Sprintf("insert into %s select * from %s", to, from))
	d.Content.Reads, d.Content.Writes = []graph.Dataset{{Name: table(from)}}, schema(to, 0, columns...).Content.Writes
	return d
}

func TestNewJobsAreNotDerivedTwice(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", deriving())
	defer r.stop()
	r.appendEach(sqlJob("first", 0, "insert into x select a from y"))
	creates := sqlJob("t1", 3, "create table t1 as select * from t0")
	creates.Content.Reads = []graph.Dataset{{Name: table("t0")}}
	creates.Content.Writes = []graph.Dataset{{Name: table("t1")}}
	receipt := r.append(schemaFrom("s0", 1, "a", "b"), jobWithSchema(2, "s0", "t0", "c", "d"), creates,
		jobWithSchema(4, "t1", "t2", "a", "x"))
	r.settle()
	if last := r.node.Receipt(); last != receipt {
		t.Errorf("the log went on from %v to %v", receipt, last)
	}
	want := []string{"s0.a>t0.c", "s0.b>t0.d", "t0.c>t1.c", "t0.d>t1.d", "t1.c>t2.a", "t1.d>t2.x"}
	if got := identities(r.flowsAfter(4)); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestDerivedLineageDoesNotDependOnBatches(t *testing.T) {
	const minutes = 14
	for seed := range uint64(longtest.Size(300, 15)) {
		rnd := rand.New(rand.NewPCG(seed, 66))
		var reports []graph.Delta
		for minute := range minutes {
			d := randomReport(rnd, minute)
			columns := [][]string{{"a", "b"}, {"c", "a"}, {"a", "b", "d"}}[rnd.IntN(3)]
			switch rnd.IntN(6) {
			case 0:
				d = jobWithSchema(minute, "s0", "s1", columns...)
			case 1: // a reader reports the columns that it has read
				d = job(fmt.Sprint("reader", rnd.IntN(2)), minute, "", "")
				d.Content.Reads = schema(historyTables[rnd.IntN(2)], 0, columns...).Content.Writes
			}
			reports = append(reports, d)
		}
		for range seed % 3 {
			i, j := rnd.IntN(minutes), rnd.IntN(minutes)
			reports[i], reports[j] = reports[j], reports[i]
		}
		var results []string
		for _, size := range []int{1, 2 + rnd.IntN(4), minutes} {
			r := start(t, vfs.NewMem(), "data", deriving())
			r.appendEach(sqlJob("first", 0, "insert into x select a from y"))
			for batch := range slices.Chunk(reports, size) {
				r.append(batch...)
				r.settle()
			}
			if results = append(results, r.flowsAfter(minutes)); results[len(results)-1] != results[0] {
				t.Errorf("seed %d: batches of %d give\n%s\nwant\n%s", seed, size, results[len(results)-1], results[0])
			}
			r.stop()
		}
	}
}
