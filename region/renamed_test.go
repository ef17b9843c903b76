package region

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest"
	"headwater/ingest/jobname"
	"headwater/region/internal/reconcile"
)

// A renamingTest is a node whose jobs all read the table src, and are named by rules that change.
type renamingTest struct {
	*testNode
	rules []jobname.Rule
}

// setRules replaces the rules by those written as MATCH=NAME.
func (r *renamingTest) setRules(rules ...string) {
	r.rules = nil
	for _, text := range rules {
		match, name, _ := strings.Cut(text, "=")
		rule, err := jobname.NewRule("", match, name)
		if err != nil {
			r.t.Fatal(err)
		}
		r.rules = append(r.rules, rule)
	}
}

func (r *renamingTest) run(name string, minute int, state graph.RunState, writes string) {
	d := job(name, minute, "src", writes)
	d.State = state
	decode := jobname.NewDecoder(r.rules, func(ingest.Message) ingest.Decoded { return ingest.Decoded{Deltas: []graph.Delta{d}} })
	r.wait(r.append(decode(ingest.Message{}).Deltas...))
}

func successorBy(rules []jobname.Rule) func(graph.Name, *graph.Content, map[string][]byte) graph.Name {
	return func(n graph.Name, c *graph.Content, facets map[string][]byte) graph.Name {
		return jobname.Successor(rules, n, c, facets)
	}
}

// want replaces jobs, and checks how many stay pending and which tables are written.
func (r *renamingTest) want(pending int, tables ...string) {
	r.t.Helper()
	_, err := r.node.reconciler.Rename(reconcile.Renaming{Origin: "openlineage", Version: jobname.Version(r.rules),
		Successor: successorBy(r.rules)})
	r.settle()
	if got := r.node.reconciler.Outdated(); err != nil || got != pending {
		r.t.Fatalf("%d jobs are pending, want %d; error: %v", got, pending, err)
	}
	written := strings.Fields(downstream(r.t, r.node, view.At{}, "src"))
	if slices.Sort(written); !slices.Equal(written, tables) {
		r.t.Fatalf("jobs write %s, want %s", written, tables)
	}
}

func TestRenamedJobs(t *testing.T) {
	for name, story := range map[string]func(r *renamingTest){
		"dated_names_are_replaced_and_keep_their_history": func(r *renamingTest) {
			r.wait(r.append(job("load_20260227", 1, "src", "a"), job("load_20260228", 2, "src", "b"), job("other", 2, "src", "o")))
			r.want(2, "a", "b", "o")
			r.stop()
			r.testNode = start(r.t, r.fs, r.dir, Options{})
			r.run("load_20260301", 9, graph.Completed, "c")
			r.want(0, "c", "o")
			past := view.At{AsOf: time.Date(2026, 3, 1, 0, 5, 0, 0, time.UTC)}
			if got := downstream(r.t, r.node, past, "src"); !strings.Contains(got, "b") {
				r.t.Errorf("in the past jobs write %s, want b among them", got)
			}
		},
		"rule_is_added_changed_and_removed": func(r *renamingTest) {
			for i, rules := range [][]string{nil, {"(.+)=team.$1"}, {"load=nightly"}, nil} {
				table := string(rune('a' + i))
				r.setRules(rules...)
				r.run("load", i, graph.Completed, table)
				r.want(0, table)
			}
		},
		"only_a_completed_later_run_replaces": func(r *renamingTest) {
			r.run("load", 5, graph.Completed, "a")
			r.setRules("load=nightly")
			r.run("load", 6, graph.Failed, "b")
			r.want(1, "a")
			r.run("load", 1, graph.Completed, "c")
			r.want(1, "a", "c")
			r.run("load", 7, graph.Completed, "d")
			r.want(0, "d")
		},
		"swapped_names_lose_no_job": func(r *renamingTest) {
			r.run("x", 1, graph.Completed, "a")
			r.run("y", 2, graph.Completed, "b")
			r.setRules("x=y", "y=x")
			r.want(2, "a", "b")
		},
	} {
		t.Run(name, func(t *testing.T) { story(&renamingTest{testNode: start(t, vfs.NewMem(), "data", Options{})}) })
	}
}

func TestSuccessorReplacesARenamedJobAsSoonAsItRuns(t *testing.T) {
	r := &renamingTest{testNode: start(t, vfs.NewMem(), "data", Options{})}
	r.wait(r.append(job("load_20260227", 1, "src", "a")))
	r.stop()

	renaming := Renaming{Origin: "openlineage", Version: jobname.Version(nil), Successor: successorBy(nil)}
	r.testNode = start(t, r.fs, r.dir, Options{Renamings: []Renaming{renaming}})
	r.settle()
	r.run("load_20260301", 9, graph.Completed, "c")
	r.settle()
	if got := downstream(t, r.node, view.At{}, "src"); got != "c" {
		t.Errorf("jobs write %q, want c", got)
	}
	r.node.ReplaceRenamed(t.Context(), renaming) // it returns, since none is left
}
