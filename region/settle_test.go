package region

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/google/go-cmp/cmp"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/testkit/longtest"
)

// reconciling returns options with all stages.
func reconciling() Options {
	o := examining()
	o.Jobs = true
	return o
}

const storyTables = 5

// randomRun returns a line for reportsOf about a few tables, which jobs fill, drop, rename and share.
func randomRun(random *rand.Rand, hour int) string {
	order := random.Perm(storyTables)
	a, b := fmt.Sprint("t", order[0]), fmt.Sprint("t", order[1])
	job, copies := fmt.Sprint("j", random.IntN(5)), "INSERT INTO "+b+" SELECT * FROM "+a
	runs := []string{
		job + ": " + a + " > " + b,
		job + ": " + a + " > " + b,
		fmt.Sprintf("%s: %s > +%s(c%d)", job, a, b, random.IntN(3)),
		fmt.Sprintf("drop%d: > -%s", hour, a),
		fmt.Sprintf("rename%d: > %s=%s", hour, b, a),
		job + ": DROP TABLE IF EXISTS " + b + "; ALTER TABLE " + a + " RENAME TO " + b,
		job + ": CREATE TABLE " + b + " AS SELECT * FROM " + a,
		job + ": " + copies,
		job + ": " + copies,
		job + ".sql: " + copies,
	}
	return fmt.Sprint(hour, " ", runs[random.IntN(len(runs))])
}

// reportsOf is runOf for several lines. A job whose name ends in .sql is a definition, which may be joined with runs.
func reportsOf(lines ...string) (deltas []graph.Delta) {
	for _, line := range lines {
		d := runOf(line)
		if strings.HasSuffix(d.Subject.Name, ".sql") {
			d.Subject.Namespace, d.Origin, d.Run, d.State = "repo", "task", "", graph.Declared
		}
		deltas = append(deltas, d)
	}
	return deltas
}

// answers returns what the graph says about the tables of randomRun: their names, columns and jobs, and their inputs.
func (r *testNode) answers() []string { return r.answersAbout(storyTables) }

// answersAbout is answers for some number of tables, from t0 on.
func (r *testNode) answersAbout(tables int) (lines []string) {
	r.t.Helper()
	ctx := r.t.Context()
	v, err := r.node.View(ctx, view.At{})
	if err != nil {
		r.t.Fatal(err)
	}
	defer v.Close()
	describe := func(id graph.ID) (text string) {
		_, err := v.Nodes(ctx, []graph.ID{id}, 0, func(n view.Node) error {
			text = fmt.Sprint(n.Name.Name, " deleted:", n.Deleted != 0)
			for _, c := range n.Facts.Columns {
				text += " " + c.Path
			}
			return nil
		})
		if err != nil {
			r.t.Fatal(err)
		}
		return text
	}

	for i := range tables {
		name := fmt.Sprint("t", i)
		node, err := v.Resolve(ctx, table(name).ID())
		if err != nil || describe(node) == "" {
			continue
		}
		lines = append(lines, name+" is "+describe(node))
		a, err := walk.Lineage(ctx, v, walk.LineageQuery{Root: node, Direction: graph.Upstream, Depth: 1})
		if err != nil {
			r.t.Fatal(err)
		}
		for _, n := range a.Nodes[1:] {
			lines = append(lines, name+" comes from "+describe(n.ID))
		}
		writers, _, err := view.Uses(ctx, v, []graph.ID{node}, graph.Upstream)
		if err != nil {
			r.t.Fatal(err)
		}
		for _, job := range writers[node] {
			lines = append(lines, name+" is written by "+describe(job))
		}
	}
	slices.Sort(lines)
	return lines
}

// crash returns a node on what the disk of another has at this moment. If flushed is set, the graph has become durable
// just before, as when a memtable is full, so the log is not applied again.
func (r *testNode) crash(o Options, flushed bool) *testNode {
	r.t.Helper()
	if flushed {
		if _, err := r.store.Sync(); err != nil {
			r.t.Fatal(err)
		}
	}
	disk := r.fs.(*vfs.MemFS).CrashClone(vfs.CrashCloneCfg{})
	r.stop()
	return start(r.t, disk, r.dir, o)
}

func TestStopsAndCrashesChangeNoAnswer(t *testing.T) {
	for seed := range uint64(longtest.Sizes(150, 15, 5)) {
		t.Run(fmt.Sprint("seed_", seed), func(t *testing.T) {
			t.Parallel()
			steady := start(t, vfs.NewMem(), "data", reconciling())
			shaken := start(t, vfs.NewCrashableMem(), "data", reconciling())
			events, faults := rand.New(rand.NewPCG(seed, 1)), rand.New(rand.NewPCG(seed, 2))
			var story []string
			for hour := 0; hour < 30; {
				var batch []string
				for range 1 + faults.IntN(6) {
					hour++
					batch = append(batch, randomRun(events, hour))
				}
				steady.append(reportsOf(batch...)...)
				steady.settle()

				// The fault comes before, during or after the examination.
				fault := []string{"none", "stop", "crash", "crash after a flush"}[faults.IntN(4)]
				receipt := shaken.append(reportsOf(batch...)...)
				if faults.IntN(3) > 0 {
					shaken.wait(receipt)
				}
				switch fault {
				case "stop":
					shaken.stop()
					shaken = start(t, shaken.fs, "data", reconciling())
				case "crash", "crash after a flush":
					shaken = shaken.crash(reconciling(), fault != "crash")
				}
				shaken.settle()

				story = append(append(story, batch...), "fault: "+fault)
				if diff := cmp.Diff(steady.answers(), shaken.answers()); diff != "" {
					t.Fatalf("after\n%s\n(-without faults +with):\n%s", strings.Join(story, "\n"), diff)
				}
			}
		})
	}
}
