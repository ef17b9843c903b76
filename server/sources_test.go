package server

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest"
	"headwater/ingest/source"
	"headwater/internal/testkit/longtest"
)

// A taskManager follows the contract in docs/reference/task-definitions.md. Task i copies the table source[i] to t<i>; a source of -1 is a deleted task.
type taskManager struct {
	mu       sync.Mutex // guards the fields below
	source   []int
	changed  []int // the version at which each task has last changed
	version  int
	requests int
	// intercept, unless nil, is called with the offset of a page, and returns a status to answer with, or 0.
	intercept func(offset int) int
}

func taskJSON(i, source int) string {
	return fmt.Sprintf(`{"namespace": "manager", "id": "task-%d", "type": "sql", "deleted": %t, "database": {"namespace": "hive://m:9083"},
		"sql": "insert into dw.t%[1]d (a) select a from dw.s%[3]d"}`, i, source < 0, source)
}

func (m *taskManager) set(i, source int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.version++
	m.source[i], m.changed[i] = source, m.version
}

func (m *taskManager) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	m.mu.Lock()
	defer m.mu.Unlock()
	number := func(name string) int { n, _ := strconv.Atoi(r.FormValue(name)); return n }
	status, offset := 0, number("page")
	if m.requests++; m.requests%7 == 0 {
		status = http.StatusTooManyRequests
	} else if m.intercept != nil {
		status = m.intercept(offset)
	}
	if status != 0 {
		w.WriteHeader(status)
		return
	}
	var tasks []string
	for ; offset < len(m.source) && len(tasks) < number("limit"); offset++ {
		if r.FormValue("since") == "" && m.source[offset] >= 0 || r.FormValue("since") != "" && m.changed[offset] > number("since") {
			tasks = append(tasks, taskJSON(offset, m.source[offset]))
		}
	}
	next := "null"
	if offset < len(m.source) {
		next = strconv.Itoa(offset)
	}
	fmt.Fprintf(w, `{"tasks": [%s], "nextPage": %s, "cursor": %d}`, strings.Join(tasks, ","), next, m.version)
}

// differences counts the tasks whose flows are not what the graph has.
func (m *taskManager) differences(t *testing.T, r *Region) (n int) {
	m.mu.Lock()
	sources := slices.Clone(m.source)
	m.mu.Unlock()
	v, err := r.Node.View(t.Context(), view.At{})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = v.Close() }()
	table := func(name string, i int) graph.ID {
		return graph.Name{Kind: graph.DataStoreKind, Region: r.config.Region, Namespace: "hive://m:9083", Name: fmt.Sprint(name, i)}.ID()
	}
	for i, source := range sources {
		var got, want []graph.ID
		if source >= 0 {
			want = append(want, table("dw.s", source))
		}
		query := view.FlowQuery{Layer: graph.TableLayer, Dir: graph.Upstream}
		if _, err := v.Flows(t.Context(), []graph.ID{table("dw.t", i)}, query, func(flows []view.Flow) error {
			for _, f := range flows {
				got = append(got, f.To)
			}
			return nil
		}); err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(got, want) {
			n++
		}
	}
	return n
}

// startRegion runs a region until stop is called or the test ends.
func startRegion(t *testing.T, c RegionConfig) (s namesServer, stop func()) {
	c.ServeGateways = false
	r, err := OpenRegion(t.Context(), c, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- r.Run(ctx, func(string) {}) }()
	stop = sync.OnceFunc(func() {
		if cancel(); <-done != nil {
			t.Error("the region has failed")
		}
	})
	t.Cleanup(stop)
	return namesServer{person{t, http.DefaultClient, ""}, r, "http://" + r.Address()}, stop
}

// eventually waits for a condition, for as long as a busy machine may need for a large source.
func eventually(t *testing.T, what string, so func() bool) {
	t.Helper()
	for began := time.Now(); !so(); time.Sleep(max(10*time.Millisecond, time.Since(began)/20)) {
		if time.Since(began) > 10*time.Minute {
			t.Fatal("never:", what)
		}
	}
}

// HEADWATER_TASKS sets the number of tasks.
func TestTaskManager(t *testing.T) {
	tasks, _ := strconv.Atoi(os.Getenv("HEADWATER_TASKS"))
	tasks = max(tasks, longtest.Size(5000, 2000))
	m := &taskManager{source: make([]int, tasks), changed: make([]int, tasks)}
	for i := range m.source {
		m.source[i] = i % 100
	}
	// The manager restarts in the middle of the first pull.
	outage := 3
	m.intercept = func(offset int) int {
		if offset >= tasks/2 && outage > 0 {
			outage--
			panic(http.ErrAbortHandler)
		}
		return 0
	}
	manager := httptest.NewServer(m)
	defer manager.Close()
	c := regionConfigForTest(t)
	c.Sources = []SourceConfig{{Name: "manager", From: fmt.Sprintf("tasks+%s/tasks?limit=%d", manager.URL, tasks/20), Every: Duration(50 * time.Millisecond)}}
	began := time.Now()

	// The region restarts while it stores the pull. Meanwhile tasks vanish without a trace.
	s, stop := startRegion(t, c)
	eventually(t, "some tasks are stored", func() bool { return s.region.Node.Stats.Events.Load() > 0 })
	stop()
	for i := 0; i < tasks; i += 10 {
		m.set(i, -1)
	}
	s, stop = startRegion(t, c)
	equal := func() bool { return m.differences(t, s.region) == 0 }
	eventually(t, "the graph equals the tasks", equal)
	t.Logf("%d tasks took %s", tasks, time.Since(began))

	// Changes arrive by cursor, which survives a restart.
	began = time.Now()
	eventually(t, "a cursor is stored", func() bool { return s.region.sourceStatuses()[0].LastSuccess.After(began) })
	stop()
	m.set(1, 7)
	m.set(2, -1)
	m.set(10, 3)
	s, _ = startRegion(t, c)
	eventually(t, "the graph has the changes", equal)
	if n := s.region.Node.Stats.Events.Load(); n > 10 {
		t.Errorf("three changes took %d events", n)
	}

	// An expired cursor leads to a full pull. A message overtakes it, and is not undone by it.
	m.mu.Lock()
	expired := false
	m.intercept = func(int) int {
		if !expired {
			expired = true
			return http.StatusGone
		}
		return 0
	}
	m.mu.Unlock()
	eventually(t, "a full pull is stored", func() bool { return s.region.Node.Stats.Events.Load() > 10 })
	began = time.Now()
	m.set(tasks-1, 5)
	s.send(`{"task": ` + taskJSON(tasks-1, 5) + `}`)
	t.Logf("a message was visible after %s", time.Since(began))
	eventually(t, "the full pull has ended", func() bool { return s.region.sourceStatuses()[0].LastSuccess.After(began) })
	eventually(t, "the graph equals the tasks", equal)
}

func (s namesServer) metric(name string) string {
	w := httptest.NewRecorder()
	s.region.metrics.handler().ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/metrics", nil))
	_, rest, _ := strings.Cut(w.Body.String(), "\n"+name+" ")
	value, _, _ := strings.Cut(rest, "\n")
	return value
}

func TestPulledFolder(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "jobs")
	write := func(name, text string) { // a pull never sees half a file
		t.Helper()
		_ = os.MkdirAll(folder, 0o755)
		if err := os.WriteFile(folder+".new", []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		if err := os.Rename(folder+".new", filepath.Join(folder, name)); err != nil {
			t.Fatal(err)
		}
	}
	write("a.sql", "create table dw.a as select x from dw.raw")
	write("b.sql", "create table dw.b as select * from dw.a")
	c := regionConfigForTest(t)
	c.Sources = []SourceConfig{{From: folder, Namespace: []string{"hive://m:9083"}, Every: Duration(20 * time.Millisecond)}}
	s, _ := startRegion(t, c)
	s.wantLineage("hive://m:9083 dw.raw#x", "dw.raw#x", "dw.a#x", "dw.b#x")

	write("b.sql", "create table dw.c as select * from dw.a")
	s.wantLineage("hive://m:9083 dw.raw", "dw.raw", "dw.a", "dw.c")
	untilAnswered(t, `"nodes":[]`, func() string { return s.ask(`{ search(query: "dw.b") { nodes { name } } }`) })

	if err := os.Rename(folder, folder+".away"); err != nil {
		t.Fatal(err)
	}
	untilAnswered(t, "no such file", func() string { return s.region.sourceStatuses()[0].Error })
	if failing, items := s.metric(`headwater_source_failing{source="jobs"}`), s.metric(`headwater_source_items{source="jobs"}`); failing != "1" || items != "2" {
		t.Errorf("failing is %q and items %q", failing, items)
	}
	if _, err := source.SendListing(t.Context(), "jobs", "folder", &ingest.Listing{}, source.LoadOptions{Server: s.url}); !strings.Contains(fmt.Sprint(err), "pulls the source") {
		t.Errorf("a listing for a pulled source: %v", err)
	}
	s.wantLineage("hive://m:9083 dw.raw", "dw.raw", "dw.a", "dw.c")

	write("a.sql", "create table dw.a as select x from dw.raw")
	s.wantLineage("hive://m:9083 dw.raw", "dw.raw", "dw.a")
	write("b.sql", "create table dw.b as select * from dw.a")
	s.wantLineage("hive://m:9083 dw.raw#x", "dw.raw#x", "dw.a#x", "dw.b#x")
	untilAnswered(t, "0", func() string { return s.metric(`headwater_source_failing{source="jobs"}`) })
}

func TestSchemaRegistryGivesJobsColumns(t *testing.T) {
	answers := map[string]any{
		"/subjects/loans-value/versions/latest": map[string]any{
			"schema":     `{"type": "record", "name": "Loan", "fields": [{"name": "fee", "type": "int"}, {"name": "by", "type": "lib.Reader"}]}`,
			"references": []any{map[string]any{"subject": "reader", "version": 2}},
		},
		"/subjects/reader/versions/2":            map[string]any{"schema": `{"type": "record", "name": "Reader", "fields": [{"name": "id", "type": "long"}]}`},
		"/subjects/broken-value/versions/latest": map[string]any{"schema": "message {"},
		"/subjects":                              []string{"loans-key", "loans-value", "reader", "broken-value"},
	}
	registry := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if user, password, _ := r.BasicAuth(); user != "ann" || password != "s3cret" {
			w.WriteHeader(http.StatusUnauthorized)
		}
		_ = json.NewEncoder(w).Encode(answers[r.URL.Path])
	}))
	defer registry.Close()
	c := regionConfigForTest(t)
	c.Sources = []SourceConfig{
		{Name: "a", From: "registry+" + strings.Replace(registry.URL, "//", "//ann:s3cret@", 1), Namespace: []string{"kafka://k:9092"}},
		{Name: "b", From: "registry+" + strings.Replace(registry.URL, "//", "//ann:wr0ng@", 1), Namespace: []string{"kafka://k:9092"}},
	}
	s, _ := startRegion(t, c)
	s.send(`{"task": {"namespace": "jobs", "id": "archive", "type": "consumer", "sql": "select * from loans",
		"inputs": [{"namespace": "kafka://k:9092", "name": "loans"}], "outputs": [{"namespace": "s3://lake", "name": "loans-archive"}]}}`)
	s.wantLineage("kafka://k:9092 loans#fee", "loans#fee", "loans-archive#fee")
	untilAnswered(t, "by.id", func() string {
		return s.ask(`{ node(of: {namespace: "kafka://k:9092", name: "loans"}) { ... on DataStore { columns { nodes { path } } } } }`)
	})
	untilAnswered(t, "broken-value", func() string { return fmt.Sprint(s.region.sourceStatuses()[0].Problems) })
	untilAnswered(t, "401", func() string { return s.region.sourceStatuses()[1].Error })
	if all := fmt.Sprint(s.region.sourceStatuses()); strings.Contains(all, "wr0ng") || strings.Contains(all, "s3cret") {
		t.Errorf("the status has a password: %s", all)
	}
}

func TestTaskVersions(t *testing.T) {
	s, _ := startRegion(t, regionConfigForTest(t))
	send := func(members string) {
		t.Helper()
		s.send(`{"task": {"namespace": "jobs", "id": "fees", "database": {"namespace": "hive://m:9083"}, ` + members + `}}`)
	}
	send(`"type": "shell", "updatedAt": "2026-01-02T00:00:00Z", "config": "hive -e 'insert into dw.fees (a) select a from dw.loans'"`)
	s.wantLineage("hive://m:9083 dw.fees#a", "dw.fees#a", "dw.loans#a")

	// An older version that arrives late changes nothing, and a newer one replaces the flows.
	send(`"type": "sql", "updatedAt": "2026-01-01T00:00:00Z", "sql": "insert into dw.fees (a) select a from dw.old"`)
	s.wantLineage("hive://m:9083 dw.fees", "dw.fees", "dw.loans")
	send(`"type": "cobol", "config": "MOVE A TO B", "inputs": [{"namespace": "hive://m:9083", "name": "dw.cards"}],
		"outputs": [{"namespace": "hive://m:9083", "name": "dw.fees"}]`)
	s.wantLineage("hive://m:9083 dw.fees", "dw.fees", "dw.cards")
	const tags = `{ node(of: {namespace: "jobs", name: "fees", kind: PROCESS}) { tags { name value } } }`
	untilAnswered(t, `"lineage-incomplete","value":"there is no parser for the type \"cobol\""`, func() string { return s.ask(tags) })

	send(`"deleted": true`)
	untilAnswered(t, `"nodes":[]`, func() string { return s.ask(`{ search(query: "fees", kinds: [PROCESS]) { nodes { name } } }`) })
}

func TestTasksConnectFilesAndTables(t *testing.T) {
	s, _ := startRegion(t, regionConfigForTest(t))
	send := func(id, script string) {
		t.Helper()
		s.send(fmt.Sprintf(`{"task": {"namespace": "jobs", "id": %q, "type": "shell", "servers": ["hive://m:9083", "hdfs://nn:8020"], "config": %q}}`, id, script))
	}
	s.send(`{"dataStore": {"namespace": "mysql://db:3306", "name": "reports.fees", "columns": [{"name": "who"}, {"name": "owed"}]}}`)
	send("make", `hive -e "create table dw.fees (reader string, total int) location '/dw/fees'; insert into dw.fees select reader, fee from dw.loans"`)
	send("export", `sqoop export --connect jdbc:mysql://db/reports --password s3cret --table fees --export-dir /dw/fees`)
	s.wantLineage("hive://m:9083 dw.loans#fee", "dw.loans#fee", "dw.fees#total", "reports.fees#owed")

	s.send(`{"task": {"namespace": "jobs", "id": "mirror", "type": "flink-cdc", "config":
		"source: {type: mysql, hostname: db, port: 3306, tables: 'reports.\\.*'}\nsink: {type: doris, fenodes: 'fe:8030'}"}}`)
	s.wantLineage("hive://m:9083 dw.loans#fee", "dw.loans#fee", "dw.fees#total", "reports.fees#owed", "reports.fees#owed")
}

func TestSourcesConfig(t *testing.T) {
	cases := map[string][]SourceConfig{
		"a folder or a URL is needed":    {{Name: "a"}},
		"two have the name":              {{From: "a/jobs"}, {From: "b/jobs", Name: "x"}, {From: "c", Name: "x"}},
		"must begin with":                {{From: "https://manager/tasks"}},
		"needs the namespace":            {{From: "registry+http://registry"}},
		"only applies to a task manager": {{From: "jobs", FullEvery: Duration(time.Hour)}},
		"that a child process reads":     {{From: "jobs", Memory: 1 << 30}},
		"is not known":                   {{From: "jobs", Dialect: "cobol"}},
		"the URL is not valid":           {{From: "postgres://ann:pass word%@db/shop"}},
	}
	for _, want := range slices.Sorted(maps.Keys(cases)) {
		c := DefaultRegionConfig()
		c.Sources = cases[want]
		if err := fmt.Sprint(c.check()); !strings.Contains(err, want) || strings.Contains(err, "word%") {
			t.Errorf("got %s, want %s", err, want)
		}
	}
}

func TestFailedChildKeepsWhatTheSourceHad(t *testing.T) {
	folder := t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, "a.sql"), []byte("create table dw.a as select x from dw.raw"), 0o644); err != nil {
		t.Fatal(err)
	}
	c := regionConfigForTest(t)
	c.Sources = []SourceConfig{{Name: "jobs", From: folder, Namespace: []string{"hive://m:9083"}}}
	s, stop := startRegion(t, c)
	s.wantLineage("hive://m:9083 dw.raw", "dw.raw", "dw.a")
	stop()

	c.ScanProgram = filepath.Join(folder, "missing")
	s, _ = startRegion(t, c)
	untilAnswered(t, "the process that reads the folder", func() string { return s.region.sourceStatuses()[0].Error })
	if items := s.region.sourceStatuses()[0].Items; items != 1 {
		t.Errorf("the source has %d items", items)
	}
	s.wantLineage("hive://m:9083 dw.raw", "dw.raw", "dw.a")
}
