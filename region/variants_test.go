package region

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/jobs/jobstate"
	"headwater/internal/testkit/longtest"
)

// nights returns lines for reportsOf: what a function returns for each day from one until another, unless that is "".
func nights(from, until int, does func(day int) string) (lines []string) {
	for day := from; day < until; day++ {
		for i, run := range strings.Split(does(day), " | ") {
			if run != "" {
				lines = append(lines, fmt.Sprint(24*day+i, " ", run))
			}
		}
	}
	return lines
}

func always(run string) func(int) string { return every(1, run, "") }

// every returns a function for nights that has a special run on the last of each so many days.
func every(days int, special, usual string) func(int) string {
	return func(day int) string {
		if day%days == days-1 {
			return special
		}
		return usual
	}
}

func startOfDay(day int) time.Time { return time.Unix(0, runOf(fmt.Sprint(24*day, " j: a > b")).Time) }

// describeAll describes the tables that an expected text names.
func (r *testNode) describeAll(want string, at view.At) string {
	var got []string
	for part := range strings.SplitSeq(want, ", ") {
		name, _, _ := strings.Cut(part, " ")
		got = append(got, r.describe(name, at))
	}
	return strings.Join(got, ", ")
}

const (
	usualSQL  = "j: INSERT INTO t SELECT v FROM s1"
	sundaySQL = "j: INSERT INTO t SELECT v FROM s1 UNION SELECT v FROM s2"
	syncSQL   = "j: INSERT INTO a SELECT v FROM s1 | j: INSERT INTO b SELECT v FROM s2"
)

var weekly = every(7, "j: s1 s2 > t", "j: s1 > t")

var variantStories = map[string]struct {
	runs [][]string
	want string
}{
	"changed":      {[][]string{nights(0, 9, always("j: s1 > t")), nights(9, 10, always("j: s2 > t"))}, "t < s2"},
	"rolled_back":  {[][]string{nights(0, 9, weekly)}, "t < s1"},
	"weekly_input": {[][]string{nights(0, 18, weekly)}, "t < s1 s2"},
	"weekly_sql":   {[][]string{nights(0, 18, every(7, sundaySQL, usualSQL))}, "t < s1 s2"},
	"monthly":      {[][]string{nights(0, 85, every(30, "j: s1 s2 > t", "j: s1 > t"))}, "t < s1 s2"},
	"missed_once":  {[][]string{nights(0, 21, weekly), nights(21, 33, always("j: s1 > t"))}, "t < s1 s2"},
	"missed_often": {[][]string{nights(0, 21, weekly), nights(21, 50, always("j: s1 > t"))}, "t < s1"},
	"outage":       {[][]string{nights(0, 21, weekly), nights(70, 75, weekly)}, "t < s1 s2"},
	"usual_input_is_changed": {
		[][]string{nights(0, 23, weekly), nights(23, 24, always("j: s3 > t"))}, "t < s2 s3"},
	"usual_sql_is_changed": {[][]string{nights(0, 23, every(7, sundaySQL, usualSQL)),
		nights(23, 24, always("j: INSERT INTO t SELECT v FROM s3"))}, "t < s2 s3"},
	"weekly_input_is_replaced": {
		[][]string{nights(0, 21, weekly), nights(21, 37, every(7, "j: s1 s3 > t", "j: s1 > t"))}, "t < s1 s3"},
	"parameter":        {[][]string{nights(0, 1, always("j: s1 > a | j: s2 > b"))}, "a < s1, b < s2"},
	"parameter_in_sql": {[][]string{nights(0, 5, always(syncSQL))}, "a < s1, b < s2"},
	"parameter_is_removed": {[][]string{nights(0, 5, always(syncSQL)),
		nights(5, 12, always("j: INSERT INTO b SELECT v FROM s2"))}, "a < , b < s2"},
	"output_is_changed": {
		[][]string{nights(0, 5, always("j: s1 > a")), nights(5, 6, always("j: s1 > b"))}, "a < , b < s1"},
	"rare_output_keeps_its_own_inputs": {
		[][]string{nights(0, 5, every(3, "j: s1 > a b", "j: s1 > a")), nights(5, 6, always("j: s2 > a"))},
		"a < s2, b < s1"},
	"run_names_only_its_target": {
		[][]string{nights(0, 2, always(usualSQL)), nights(2, 4, always("j: t > t"))}, "t < s1"},
	"definition_is_changed": {[][]string{nights(0, 1, always("j.sql"+sundaySQL[1:])),
		nights(1, 16, every(7, sundaySQL, usualSQL)), nights(16, 17, always("j.sql"+usualSQL[1:]))}, "t < s1"},
	"renamed": {[][]string{nights(0, 9, always("j: s1 > t")), nights(9, 13, always("k: s2 > t"))}, "t < s2"},
	"second_writer_beside_a_weekly_one": {
		[][]string{nights(0, 21, every(7, "j: s1 > t", "")), nights(21, 27, always("k: s2 > t"))}, "t < s1 s2"},
}

// The answer is the same whether runs arrive one by one, all at once, or twice in any order.
func TestVariants(t *testing.T) {
	for name, c := range variantStories {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			lines := slices.Concat(c.runs...)
			shuffled := slices.Concat(lines, lines)
			rand.New(rand.NewPCG(1, 2)).Shuffle(len(shuffled), func(i, j int) {
				shuffled[i], shuffled[j] = shuffled[j], shuffled[i]
			})
			for how, batches := range map[string][][]string{
				"one by one": slices.Collect(slices.Chunk(lines, 1)), "at once": {lines},
				"shuffled": slices.Collect(slices.Chunk(shuffled, 7)),
			} {
				r := start(t, vfs.NewMem(), "data", reconciling())
				for _, batch := range batches {
					r.append(reportsOf(batch...)...)
					r.settle()
				}
				if got := r.describeAll(c.want, view.At{}); got != c.want {
					t.Errorf("%s: got %s, want %s", how, got, c.want)
				}
			}
		})
	}
}

func TestReturningVariantChangesNothing(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", reconciling())
	does := every(7, sundaySQL+" | k: s3 > a", usualSQL+" | k: s3 > b")
	r.append(reportsOf(nights(0, 22, does)...)...)
	r.settle()
	before := r.node.Status()
	more := nights(22, 60, does)
	for _, line := range more {
		r.append(reportsOf(line)...)
		r.settle()
	}
	if s := r.node.Status(); s.Mark.Revision != before.Mark.Revision || s.Last != before.Last+uint64(len(more)) {
		t.Errorf("%d runs have led from %+v to %+v", len(more), before, s)
	}
}

func TestVariantBringsBackNoDroppedTable(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", reconciling())
	for _, lines := range [][]string{
		nights(0, 5, always(syncSQL)), {"120 drop: > -a"}, {"121 j: INSERT INTO b SELECT v FROM s3"},
		{"122 k: a > t0"},
	} {
		r.append(reportsOf(lines...)...)
		r.settle()
	}
	if got := r.answers(); slices.Contains(got, "t0 comes from a deleted:false") || len(got) == 0 {
		t.Errorf("got %q", got)
	}
}

func TestVariantThatItsOwnAliasEndsStaysEnded(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", reconciling())
	deltas := reportsOf("1 j: s1 > path", "25 j: s2 > t")
	deltas[0].Content.Writes[0].Aliases = []graph.Alias{{From: table("path"), To: table("t")}}
	r.append(deltas...)
	r.settle()
	if got, last := r.describe("t", view.At{}), r.node.Status().Last; got != "t < s2" || last > 3 {
		t.Errorf("got %s after %d entries", got, last)
	}
}

func TestPreviewShowsWhatOlderRunsUse(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", reconciling())
	r.append(reportsOf("50 j: s1 > t")...)
	asReported := func(_ context.Context, deltas []graph.Delta) []graph.Delta { return deltas }
	diff, err := r.node.Preview(t.Context(), nil, [][]graph.Delta{reportsOf("1 j: s2 > t")}, asReported, false)
	if err != nil || !strings.Contains(fmt.Sprint(diff.Changes), "+ in some runs: reads s2") {
		t.Errorf("got %+v, %v", diff, err)
	}
}

func TestPreviewShowsTheColumnsAndTagsOfOutputs(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", reconciling())
	runs := reportsOf("1 j: s1 > t", "2 j: s1 > t")
	runs[0].Content.Writes[0].Facts.Columns = []graph.Field{{Path: "email", Ordinal: 1}}
	runs[1].Content.Writes[0].Facts = graph.Facts{
		Columns: []graph.Field{{Path: "id", Ordinal: 1}}, Tags: []graph.Tag{{Name: "pii", Column: "id"}},
	}
	r.append(runs[0])
	asReported := func(_ context.Context, deltas []graph.Delta) []graph.Delta { return deltas }
	diff, err := r.node.Preview(t.Context(), nil, [][]graph.Delta{runs[1:]}, asReported, false)
	if err != nil || !strings.Contains(fmt.Sprint(diff.Changes), "[- column email + column id + tag pii on id]") {
		t.Errorf("got %+v, %v", diff, err)
	}
}

func TestRareVariantsOutlastTheRetention(t *testing.T) {
	const period, retention = 20, 10
	r := start(t, vfs.NewMem(), "data", reconciling())
	for day := range 8 * period {
		does := every(period, sundaySQL, usualSQL)
		if day >= 4*period {
			does = always(usualSQL)
		}
		r.append(reportsOf(nights(day, day+1, does)...)...)
		r.settle()
		if err := r.node.SweepOnce(t.Context(), startOfDay(day-retention)); err != nil {
			t.Fatal(err)
		}
		r.settle()
		got := r.describe("t", view.At{})
		if day >= 2*period && day < 7*period && got != "t < s1 s2" || day == 8*period-1 && got != "t < s1" {
			t.Fatalf("on day %d: %s", day, got)
		}
	}
}

// randomVariants returns runs that mostly repeat a few things, which change now and then.
func randomVariants(random *rand.Rand, count int) (lines []string) {
	next := func() string {
		in, other, out := random.IntN(4), random.IntN(4), random.IntN(3)
		if random.IntN(2) == 0 {
			return fmt.Sprintf("j: s%d s%d > t%d", in, other, out)
		}
		return fmt.Sprintf("j: INSERT INTO t%d SELECT v FROM s%d UNION SELECT v FROM s%d", out, in, other)
	}
	choices, hour := []string{next(), next(), next()}, 0
	for range count {
		if random.IntN(5) == 0 {
			choices[random.IntN(3)] = next()
		}
		hour += 1 + random.IntN(30)
		lines = append(lines, fmt.Sprint(hour, " ", choices[random.IntN(3)]))
	}
	return lines
}

func TestVariantsDependOnNoOrderOrRestart(t *testing.T) {
	for seed := range uint64(longtest.Sizes(400, 30, 8)) {
		t.Run(fmt.Sprint("seed_", seed), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(seed, 3))
			lines := randomVariants(random, 48)
			atOnce := start(t, vfs.NewMem(), "data", reconciling())
			shaken := start(t, vfs.NewMem(), "data", reconciling())
			atOnce.append(reportsOf(lines...)...)
			atOnce.settle()

			for batch := range slices.Chunk(lines, 12) {
				for _, i := range append(random.Perm(len(batch)), random.IntN(len(batch))) {
					shaken.append(reportsOf(batch[i])...)
					if random.IntN(2) == 0 {
						shaken.settle()
					}
				}
				shaken.stop()
				shaken = start(t, shaken.fs, "data", reconciling())
			}
			shaken.settle()

			for day := range 32 {
				var at view.At
				if day > 0 {
					at.AsOf = startOfDay(day).Add(time.Minute)
				}
				got, want := shaken.describeAll("t0, t1, t2", at), atOnce.describeAll("t0, t1, t2", at)
				if got != want {
					t.Fatalf("as of day %d: got %s, want %s, after\n%s", day, got, want, strings.Join(lines, "\n"))
				}
			}
		})
	}
}

func TestVariantsSettleWhileRunsExpire(t *testing.T) {
	for seed := range uint64(longtest.Sizes(100, 10, 2)) {
		r := start(t, vfs.NewMem(), "data", reconciling())
		for _, d := range reportsOf(randomVariants(rand.New(rand.NewPCG(seed, 4)), 150)...) {
			before := r.node.Status().Last
			r.append(d)
			if err := r.node.SweepOnce(t.Context(), time.Unix(0, d.Time).AddDate(0, 0, -20)); err != nil {
				t.Fatal(err)
			}
			r.settle()
			if entries := r.node.Status().Last - before; entries > 15 || r.node.Stats.Dead.Load() > 0 {
				t.Fatalf("seed %d: a run has led to %d entries, or to a dead letter", seed, entries)
			}
		}
		r.stop()
	}
}

func TestFrequentVariantsKeepFewRuns(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", reconciling())
	const days = 20
	for day := range days {
		r.append(reportsOf(nights(day, day+1, always(strings.Repeat("j: s1 > t | j: s2 > t | ", 12)))...)...)
		r.settle()
	}
	for record, err := range r.store.Contributions(t.Context(), graph.Key{}) {
		if err != nil || len(record.Runs) > 24*days/2 {
			t.Errorf("%d of %d runs are kept: %v", len(record.Runs), 24*days, err)
		}
	}
	for day := 1; day <= days; day++ {
		if got := r.describe("t", view.At{AsOf: startOfDay(day).Add(-90 * time.Minute)}); got != "t < s1 s2" {
			t.Errorf("on day %d: %s", day, got)
		}
	}
}

// activityOf returns that of the job j, or "gone" if it writes nothing.
func (r *testNode) activityOf() string {
	r.t.Helper()
	ctx := r.t.Context()
	v, err := r.node.View(ctx, view.At{})
	if err != nil {
		r.t.Fatal(err)
	}
	defer v.Close()
	ids, index := []graph.ID{runOf("0 j: a > b").Subject.ID()}, jobstate.NewIndex(v)
	if err := index.Load(ctx, ids); err != nil {
		r.t.Fatal(err)
	}
	if writes, _, _ := view.Uses(ctx, v, ids, graph.Downstream); len(writes) == 0 {
		return "gone"
	}
	return index.Job(ids[0]).Activity.String()
}

func TestActivity(t *testing.T) {
	nightly, others := nights(0, 10, always(usualSQL)), nights(0, 60, always("k: s2 > b"))
	for name, c := range map[string]struct {
		runs        [][]string
		retireAfter int
		want        string
	}{
		"stopped":          {runs: [][]string{nightly, others}, want: "DORMANT"},
		"reported_late":    {runs: [][]string{others, nightly}, want: "DORMANT"},
		"reporter_is_down": {runs: [][]string{nightly, others[:10], others[59:]}, want: "ACTIVE"},
		"runs_again":       {runs: [][]string{nightly, others, nights(60, 61, always(usualSQL))}, want: "ACTIVE"},
		"defined":          {runs: [][]string{nightly, others, {"1 j.sql" + usualSQL[1:]}}, want: "ACTIVE"},
		"once":             {runs: [][]string{nightly[:1], others}, want: "ONE_OFF"},
		"view":             {runs: [][]string{{"0 j: CREATE VIEW t AS SELECT v FROM s1"}, others}, want: "ACTIVE"},
		"retired":          {runs: [][]string{nightly, others[:30], others[30:]}, retireAfter: 30, want: "gone"},
		"not_yet_retired":  {runs: [][]string{nightly, others}, retireAfter: 50, want: "DORMANT"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o := reconciling()
			o.RetireAfter = time.Duration(c.retireAfter) * 24 * time.Hour
			for _, restarts := range []bool{false, true} {
				r := start(t, vfs.NewMem(), "data", o)
				for _, lines := range c.runs {
					if restarts {
						r.stop()
						r = start(t, r.fs, "data", o)
					}
					r.append(reportsOf(lines...)...)
					r.settle()
				}
				if got := r.activityOf(); got != c.want {
					t.Errorf("with restarts %v: got %s, want %s", restarts, got, c.want)
				}
			}
		})
	}
}

func TestVariantFollowsTheSchemaOfAnInputThatItHasLost(t *testing.T) {
	for _, restarts := range []bool{false, true} {
		r := start(t, vfs.NewMem(), "data", reconciling())
		for _, d := range reportsOf(
			"0 j: INSERT INTO t (a) SELECT a FROM s1",
			"1 j: INSERT INTO t (a) SELECT a FROM s2",
			"2 j: INSERT INTO t (b) SELECT b FROM s1 JOIN s3 USING (x)",
			"3 j: INSERT INTO t (a) SELECT a FROM s2 UNION SELECT a FROM s4",
		) {
			r.append(d)
			r.settle()
		}
		if restarts {
			r = r.restartWith(reconciling())
			r.settle()
		}
		r.append(reportsOf("4 k: > s3(x)")...)
		r.settle()
		got := columnFlows(t, r.node, "s1", "s3", "t")
		if !strings.Contains(got, "s1.b>t.b") || strings.Contains(got, "s3") {
			t.Errorf("restart %v: want b from s1, and nothing from s3; got\n%s", restarts, got)
		}
	}
}
