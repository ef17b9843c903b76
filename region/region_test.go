package region

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"go.uber.org/goleak"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/ingest"
	"headwater/internal/testkit/graphtest"
	"headwater/region/log"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// A testNode is a node over stores on one file system.
type testNode struct {
	t     testing.TB
	fs    vfs.FS
	dir   string
	store *pebble.Store
	log   *log.Log
	node  *Node
	stop  func()
}

var quietLog = slog.New(slog.DiscardHandler)

// start opens a node on a file system and runs it.
func start(t testing.TB, fs vfs.FS, dir string, o Options) *testNode {
	t.Helper()
	r := &testNode{t: t, fs: fs, dir: dir}
	var err error
	if r.store, err = pebble.Open(filepath.Join(dir, "graph"), pebble.Options{Region: "eu", CacheBytes: 1 << 20, MemTableBytes: 1 << 20, FS: fs, Log: quietLog}); err != nil {
		t.Fatal(err)
	}
	r.run(o)
	return r
}

// run opens the log and the node over the store, and runs them.
func (r *testNode) run(o Options) {
	t, fs, dir := r.t, r.fs, r.dir
	t.Helper()
	var err error
	if r.log, err = log.Open(filepath.Join(dir, "log"), log.Options{FS: fs, Log: quietLog}); err != nil {
		t.Fatal(err)
	}
	o.Region, o.Dir, o.Log = "eu", dir, quietLog
	if o.Free == nil {
		o.MinFree = -1
	}
	if r.node, err = New(r.store, r.log, o); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- r.node.Run(ctx) }()
	stopped := false
	r.stop = func() {
		if stopped {
			return
		}
		stopped = true
		cancel()
		if err := errors.Join(<-done, r.log.Close(), r.store.Close()); err != nil && !strings.Contains(err.Error(), "crash") {
			t.Error(err)
		}
	}
	t.Cleanup(r.stop)
}

func (r *testNode) append(deltas ...graph.Delta) ingest.Receipt {
	r.t.Helper()
	var events [][]graph.Delta
	for _, d := range deltas {
		events = append(events, []graph.Delta{d})
	}
	receipt, err := r.node.Append(context.Background(), events)
	if err != nil {
		r.t.Fatal(err)
	}
	return receipt
}

func (r *testNode) wait(receipt ingest.Receipt) {
	r.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	if err := r.node.WaitApplied(ctx, receipt); err != nil {
		r.t.Fatal(err)
	}
}

// settle waits until all that follows from the log has been applied.
func (r *testNode) settle() {
	r.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	if err := r.node.WaitSettled(ctx, r.node.Receipt()); err != nil {
		r.t.Fatal(err)
	}
}

func table(name string) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "postgres://db:5432", Name: name}
}

// job says that a job reads and writes, at a minute of a day.
func job(name string, minute int, reads, writes string) graph.Delta {
	d := graph.Delta{Subject: graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "jobs", Name: name}, Origin: "openlineage",
		Run: fmt.Sprintf("%s-%d", name, minute), State: graph.Completed, Time: time.Date(2026, 3, 1, 0, minute, 0, 0, time.UTC).UnixNano()}
	for _, n := range strings.Fields(reads) {
		d.Content.Reads = append(d.Content.Reads, graph.Dataset{Name: table(n)})
	}
	for _, n := range strings.Fields(writes) {
		d.Content.Writes = append(d.Content.Writes, graph.Dataset{Name: table(n)})
	}
	return d
}

// downstream lists what a table feeds, by name.
func downstream(t testing.TB, reader view.Reader, at view.At, name string) string {
	t.Helper()
	ctx := context.Background()
	v, err := reader.View(ctx, at)
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := v.Close(); err != nil {
			t.Error(err)
		}
	}()
	a, err := walk.Lineage(ctx, v, walk.LineageQuery{Root: table(name).ID(), Direction: graph.Downstream, Depth: walk.Unlimited})
	if err != nil {
		t.Fatal(err)
	}
	var ids []graph.ID
	for _, n := range a.Nodes[1:] {
		ids = append(ids, n.ID)
	}
	names := map[graph.ID]string{}
	if _, err := v.Nodes(ctx, ids, 0, func(n view.Node) error { names[n.ID] = n.Name.Name; return nil }); err != nil {
		t.Fatal(err)
	}
	var list []string
	for _, id := range ids {
		list = append(list, names[id])
	}
	for _, g := range a.Gaps {
		list = append(list, "gap "+g.Region)
	}
	return strings.Join(list, " ")
}

func TestWaitApplied(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", Options{})
	receipt := r.append(job("j1", 1, "a", "b"), job("j2", 2, "b", "c"))
	if got := receipt.String(); !strings.HasPrefix(got, "eu@2.") {
		t.Errorf("receipt %s, want eu@2 and a timeline", got)
	}
	if got := downstream(t, r.node, view.At{AtLeast: map[string]graph.LogPosition{"eu": receipt.LogPosition}}, "a"); got != "b c" {
		t.Errorf("a feeds %q, want b c", got)
	}
}

func TestUnchangedRunKeepsRevision(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", Options{})
	r.wait(r.append(job("j1", 1, "a", "b")))
	before := r.node.Status().Mark
	for minute := 2; minute < 60; minute++ {
		r.append(job("j1", minute, "a", "b"))
	}
	r.wait(r.append(job("j1", 60, "a", "b")))
	after := r.node.Status().Mark
	if after.Revision != before.Revision || after.Position != before.Position+59 {
		t.Errorf("mark %+v after 59 unchanged re-runs, was %+v", after, before)
	}
}

func TestViewBehindIsGap(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", Options{})
	r.wait(r.append(job("j1", 1, "a", "b")))
	ctx, cancel := context.WithTimeout(context.Background(), 100*time.Millisecond)
	defer cancel()
	v, err := r.node.View(ctx, view.At{AtLeast: map[string]graph.LogPosition{"eu": {Offset: 99}, "us": {Offset: 1}}})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = v.Close() }()
	a, err := walk.Lineage(context.Background(), v, walk.LineageQuery{Root: table("a").ID(), Direction: graph.Downstream, Depth: 1})
	if err != nil {
		t.Fatal(err)
	}
	if len(a.Gaps) != 2 || a.Complete() {
		t.Errorf("gaps %+v, want one for eu, which is behind, and one for us, which is not here", a.Gaps)
	}
}

// Offsets that were lost are assigned again after a restore, so a receipt must not count as reached then.
func TestReceiptOfLostEventIsGap(t *testing.T) {
	fs := vfs.NewCrashableMem()
	r := start(t, fs, "data", Options{})
	kept := r.append(job("j1", 1, "a", "b"))
	r.wait(kept)
	r.stop()
	backup := fs.CrashClone(vfs.CrashCloneCfg{})
	r = start(t, fs, "data", Options{})
	lost := r.append(job("j2", 2, "a", "c"))
	r.wait(lost)
	r.stop()

	r = start(t, backup, "data", Options{})
	r.wait(r.append(job("j3", 3, "a", "d"), job("j4", 4, "a", "e")))
	for receipt, want := range map[ingest.Receipt]int{kept: 0, lost: 1, r.node.Receipt(): 0} {
		v, err := r.node.View(t.Context(), view.At{AtLeast: map[string]graph.LogPosition{"eu": receipt.LogPosition}})
		if err != nil {
			t.Fatal(err)
		}
		gaps, err := v.Flows(t.Context(), []graph.ID{table("a").ID()}, view.FlowQuery{}, func([]view.Flow) error { return nil })
		if err = errors.Join(err, v.Close()); err != nil || len(gaps) != want {
			t.Errorf("at least %s: gaps %v, %v; want %d", receipt, gaps, err, want)
		}
	}
	if err := r.node.WaitApplied(t.Context(), lost); !errors.Is(err, log.ErrOtherHistory) {
		t.Errorf("wait for a lost event: %v", err)
	}
}

func TestDeadLetter(t *testing.T) {
	broken := true
	r := start(t, vfs.NewMem(), "data", Options{Plan: func(s *plan.State, d *graph.Delta) (plan.Planned, error) {
		if broken && d.Subject.Name == "bad" {
			panic("injected")
		}
		return plan.Plan(s, d)
	}})
	r.wait(r.append(job("j1", 1, "a", "b"), job("bad", 2, "b", "x"), job("j2", 3, "b", "c")))
	if got := downstream(t, r.node, view.At{}, "a"); got != "b c" {
		t.Errorf("a feeds %q, want b c", got)
	}
	dead, err := r.log.DeadLetters("", 10)
	if err != nil || len(dead) != 1 || dead[0].ID != "2.0" || !strings.Contains(dead[0].Reason, "injected") {
		t.Fatalf("dead letters %+v, %v", dead, err)
	}
	broken = false
	receipt, err := r.node.Replay(context.Background(), "2.0")
	if err != nil {
		t.Fatal(err)
	}
	r.wait(receipt)
	if got := downstream(t, r.node, view.At{}, "b"); !strings.Contains(got, "x") {
		t.Errorf("after the replay b feeds %q, want x too", got)
	}
	if dead, _ := r.log.DeadLetters("", 10); len(dead) != 0 {
		t.Errorf("dead letters after the replay: %+v", dead)
	}
	if _, err := r.log.DeadLetter("2.0"); !errors.Is(err, log.ErrNoDeadLetter) {
		t.Errorf("asking for a replayed letter: %v", err)
	}
}

func TestEventsRefusedWithoutSpace(t *testing.T) {
	free := int64(10 << 30)
	r := start(t, vfs.NewMem(), "data", Options{Free: func() (int64, error) { return free, nil }})
	r.wait(r.append(job("j1", 1, "a", "b")))
	free = 1 << 20
	r.node.free.asked = time.Time{}
	if _, err := r.node.Append(context.Background(), [][]graph.Delta{{job("j2", 2, "b", "c")}}); !errors.Is(err, ingest.ErrNoSpace) {
		t.Errorf("append with 1 MiB free: %v, want ErrNoSpace", err)
	}
	if st := r.node.Status(); !errors.Is(st.AppendError, ingest.ErrNoSpace) {
		t.Errorf("status: %v, want ErrNoSpace", st.AppendError)
	}
	free = 10 << 30
	r.node.free.asked = time.Time{}
	r.wait(r.append(job("j2", 2, "b", "c")))
	if got := downstream(t, r.node, view.At{}, "a"); got != "b c" {
		t.Errorf("a feeds %q, want b c", got)
	}
}

func TestEventsRefusedWhenBehind(t *testing.T) {
	hold := make(chan struct{})
	r := start(t, vfs.NewMem(), "data", Options{MaxLag: 10, Plan: func(s *plan.State, d *graph.Delta) (plan.Planned, error) {
		<-hold
		return plan.Plan(s, d)
	}})
	var err error
	taken := 0
	for minute := range 100 {
		if _, err = r.node.Append(context.Background(), [][]graph.Delta{{job("j", minute, "a", "b")}}); err != nil {
			break
		}
		taken++
	}
	if !errors.Is(err, ingest.ErrOverloaded) || taken > 12 {
		t.Errorf("%d events taken, then %v; want ErrOverloaded after about 10", taken, err)
	}
	close(hold)
	r.wait(ingest.Receipt{Region: "eu", LogPosition: graph.LogPosition{Offset: uint64(taken)}})
	r.wait(r.append(job("j2", 2, "b", "c")))
}

func TestPowerLoss(t *testing.T) {
	for seed := range uint64(25) {
		random := graphtest.NewRandom(seed)
		random.Region = "eu"
		fs := vfs.NewCrashableMem()
		model := graphtest.NewModel("eu")
		feeder := graphtest.Feeder{Region: "eu"}
		for range 4 {
			r := start(t, fs, "data", Options{})
			var receipt ingest.Receipt
			for range 1 + random.IntN(30) {
				d := random.Delta()
				receipt = r.append(d)
				if err := feeder.Feed(context.Background(), []view.Store{model}, withDroppedTags(t, model, d)...); err != nil {
					t.Fatal(err)
				}
			}
			if random.IntN(2) == 0 {
				r.wait(receipt)
			}
			// The clone keeps what was synced, and any part of what was not.
			crashed := fs.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: random.IntN(101), RNG: random.Rand})
			r.stop()
			fs = crashed
		}
		r := start(t, fs, "data", Options{})
		r.wait(r.node.Receipt())
		for range 40 {
			q, a, err := graphtest.RandomQuery[view.Store](context.Background(), random, model, r.store)
			if err != nil {
				t.Fatal(err)
			}
			if want := strings.ReplaceAll(a[0], "local", "eu"); want != a[1] {
				t.Fatalf("seed %d: %s\nmodel:\n%s\nafter power losses:\n%s", seed, q, a[0], a[1])
			}
		}
		want, _ := model.Applied(context.Background())
		if got := r.node.Status().Mark; got.Revision != want.Revision {
			t.Errorf("seed %d: revision %d after power losses, want %d", seed, got.Revision, want.Revision)
		}
		r.stop()
	}
}

func TestRulesFollowConfiguration(t *testing.T) {
	fs := vfs.NewMem()
	trino := graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "trino://host:8080", Name: "hive.shop.orders"}
	hive := graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "hive://meta:9083", Name: "shop.orders"}
	rules := Rules{Naming: []NamingRule{{Namespace: "trino://host:8080", Prefix: "hive.", ToNamespace: "hive://meta:9083"}}}
	node := func(r *testNode, name graph.Name) graph.ID {
		t.Helper()
		r.wait(r.node.Receipt())
		v, err := r.node.View(context.Background(), view.At{})
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = v.Close() }()
		id, err := v.Resolve(context.Background(), name.ID())
		if err != nil {
			t.Fatal(err)
		}
		return id
	}
	say := job("j1", 1, "a", "")
	say.Content.Writes = []graph.Dataset{{Name: trino}}
	late := job("j2", 2, "a", "")
	late.Content.Writes = []graph.Dataset{{Name: graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "trino://host:8080", Name: "hive.shop.items"}}}
	for step, c := range []struct {
		rules Rules
		delta graph.Delta
		want  graph.ID
	}{{Rules{}, say, trino.ID()}, {rules, late, hive.ID()}, {rules, say, hive.ID()}, {Rules{}, say, trino.ID()}, {rules, say, hive.ID()}} {
		r := start(t, fs, "data", Options{Rules: c.rules})
		if err := r.node.ApplyRules(context.Background()); err != nil {
			t.Fatal(err)
		}
		r.append(c.delta)
		if got := node(r, trino); got != c.want {
			t.Errorf("step %d: %s is %s, want %s", step, trino, got, c.want)
		}
		r.stop()
	}
}

func TestDefaultSchemas(t *testing.T) {
	table := func(namespace, name string) graph.Name {
		return graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: namespace, Name: name}
	}
	const pg, db2 = "postgres://db:5432", "db2://db:50000"
	rules := Rules{Naming: []NamingRule{{Namespace: db2, Prefix: "books.", ToNamespace: db2, ToPrefix: "books.fin.", Parts: 2}}}
	if err := rules.Check(); err != nil {
		t.Fatal(err)
	}
	fs := vfs.NewMem()
	r := start(t, fs, "data", Options{Rules: rules})
	reads := func(minute int, names ...graph.Name) graph.Delta {
		d := job(fmt.Sprint("j", minute), minute, "a", "")
		for _, n := range names {
			d.Content.Reads = append(d.Content.Reads, graph.Dataset{Name: n})
		}
		return d
	}
	r.wait(r.append(reads(1, table(pg, "shop.orders"), table(pg, "shop.public.items"), table("mssql://db:1433", "crm.dbo.leads"))))
	r.wait(r.append(reads(2, table(pg, "shop.public.orders"), table(pg, "shop.items"), table("mssql://db:1433", "crm.leads"))))
	r.wait(r.append(reads(3, table(pg, "shop.sales.orders"), table(pg, "shop.users"), table(pg, "shop.public.users"), table(db2, "books.ledger"))))
	check := func() {
		t.Helper()
		r.wait(r.node.Receipt())
		v, err := r.node.View(t.Context(), view.At{})
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = v.Close() }()
		for _, c := range [][2]graph.Name{
			{table(pg, "shop.orders"), table(pg, "shop.public.orders")},
			{table(pg, "shop.items"), table(pg, "shop.public.items")},
			{table(pg, "shop.users"), table(pg, "shop.public.users")},
			{table("mssql://db:1433", "crm.leads"), table("mssql://db:1433", "crm.dbo.leads")},
			{table(pg, "shop.sales.orders"), table(pg, "shop.sales.orders")},
			{table(db2, "BOOKS.LEDGER"), table(db2, "BOOKS.FIN.LEDGER")},
		} {
			if got, err := v.Resolve(t.Context(), c[0].ID()); err != nil || got != c[1].ID() {
				t.Errorf("%s is not %s: %v", c[0], c[1], err)
			}
		}
	}
	check()
	r.stop()
	r = start(t, fs, "data", Options{Rules: rules})
	if err := r.node.ApplyRules(t.Context()); err != nil { // derives the same from all names
		t.Fatal(err)
	}
	check()
	r.stop()
}

func TestRetention(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", Options{})
	r.wait(r.append(job("j1", 1, "a", "b"), job("j1", 10, "a", "c"), job("gone", 5, "a", "x")))
	at := func(minute int) view.At {
		return view.At{AsOf: time.Date(2026, 3, 1, 0, minute, 30, 0, time.UTC)}
	}
	if got := downstream(t, r.node, at(3), "a"); got != "b" {
		t.Fatalf("as of minute 3 a feeds %q, want b", got)
	}
	if err := r.node.SweepOnce(context.Background(), time.Date(2026, 3, 1, 0, 11, 0, 0, time.UTC)); err != nil {
		t.Fatal(err)
	}
	r.wait(r.node.Receipt())
	if got := downstream(t, r.node, at(3), "a"); got != "" {
		t.Errorf("after the sweep, as of minute 3, a feeds %q, want nothing", got)
	}
	for _, when := range []view.At{at(12), {}} {
		got := downstream(t, r.node, when, "a")
		if got != "c x" && got != "x c" {
			t.Errorf("after the sweep a feeds %q, want c and x", got)
		}
	}
}

func TestDeletedJobReturns(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", Options{})
	r.wait(r.append(job("j1", 1, "a", "b"), job("j2", 2, "b", "c")))
	if _, err := r.node.Delete(context.Background(), job("j2", 0, "", "").Subject); err != nil {
		t.Fatal(err)
	}
	if got := downstream(t, r.node, view.At{}, "a"); got != "b" {
		t.Errorf("with j2 deleted a feeds %q, want b", got)
	}
	again := job("j2", 3, "b", "c")
	again.Time = time.Now().Add(time.Second).UnixNano()
	r.wait(r.append(again))
	if got := downstream(t, r.node, view.At{}, "a"); got != "b c" {
		t.Errorf("after j2 ran again a feeds %q, want b c", got)
	}
	var missing *graph.NotFoundError
	if _, err := r.node.Delete(context.Background(), table("nowhere")); !errors.As(err, &missing) {
		t.Errorf("deleting what is not known: %v", err)
	}
}
