package nebula

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	client "github.com/vesoft-inc/nebula-go/v3"

	"headwater/graph"
	"headwater/internal/testkit/nebulatest"
)

// Properties of NebulaGraph and its Go client that can cause damage, and how this package copes with them. Tests of
// client errors and of failing servers only run on the fake server.

// testSchema creates a space with this package's schema, and an edge type and a tag for tests.
func testSchema(t testing.TB, o Options) *pool {
	t.Helper()
	p := dialForTest(t, o)
	if err := ensureSchema(t.Context(), p); err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{
		"CREATE TAG IF NOT EXISTS thing(x int8)", "CREATE EDGE IF NOT EXISTS link(x int64)",
		`INSERT VERTEX thing(x) VALUES "first":(0)`, `INSERT EDGE link(x) VALUES "first"->"first":(0)`,
		`GO FROM "first" OVER link YIELD link.x AS x`, `FETCH PROP ON thing "first" YIELD thing.x AS x`,
	} {
		if _, err := p.runUntilReady(t.Context(), true, schemaNotReady, text); err != nil {
			t.Fatal(err)
		}
	}
	return p
}

// libraryClient opens a session of the client library.
func libraryClient(t testing.TB, s *nebulatest.Server, timeout time.Duration) *client.Session {
	t.Helper()
	host, port := "127.0.0.1", 0
	if _, err := fmt.Sscanf(s.Addr(), "127.0.0.1:%d", &port); err != nil {
		t.Fatal(err)
	}
	conns, err := client.NewConnectionPool([]client.HostAddress{{Host: host, Port: port}},
		client.PoolConfig{TimeOut: timeout, MaxConnPoolSize: 10}, discardLogger{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(conns.Close)
	session, err := conns.GetSession("root", "nebula")
	if err != nil {
		t.Fatal(err)
	}
	return session
}

type discardLogger struct{}

func (discardLogger) Info(string)  {}
func (discardLogger) Warn(string)  {}
func (discardLogger) Error(string) {}
func (discardLogger) Fatal(string) {}

func TestLateAnswerIsDiscarded(t *testing.T) {
	s, o := startFakeServer(t, nebulatest.Options{})
	const timeout = 300 * time.Millisecond
	library := libraryClient(t, s, timeout)
	s.FailNext(2, nebulatest.LateAnswer)
	if _, err := library.Execute("YIELD 101 AS x"); err == nil {
		t.Fatal("the client library returned no error for a late answer")
	}
	s.Release()
	rs, err := library.Execute("YIELD 102 AS x")
	if err != nil {
		t.Fatal(err)
	}
	if got := resultRows(rs); !slices.Equal(got, []string{"101"}) {
		t.Errorf("the client library answers 102 with %v; the fake server should reproduce its error and give 101", got)
	}

	o.Timeout, o.Tries = timeout, 1
	p := testSchema(t, o)
	s.FailNext(1, nebulatest.LateAnswer)
	if _, err := p.run(t.Context(), "YIELD 101 AS x", nil); !errors.Is(err, graph.ErrUnavailable) ||
		!errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("late answer: got error %v", err)
	}
	s.Release()
	if got := resultRows(mustRun(t, p, "YIELD 102 AS x", nil)); !slices.Equal(got, []string{"102"}) {
		t.Errorf("got %v, want 102", got)
	}
	if !p.lastLostWrite().IsZero() {
		t.Error("a lost read counts as a lost write")
	}
}

func TestStatementIsSentOnce(t *testing.T) {
	s, o := startFakeServer(t, nebulatest.Options{})
	p := testSchema(t, o)
	const text = `INSERT EDGE link(x) VALUES "a"->"b":(1)`
	count := func(f func()) uint64 {
		before := s.Statements()
		s.FailNext(1, nebulatest.CloseAfter)
		f()
		return s.Statements() - before
	}
	library := libraryClient(t, s, time.Second)
	if _, err := library.Execute("USE test"); err != nil {
		t.Fatal(err)
	}
	if n := count(func() { _, _ = library.Execute(text) }); n != 2 {
		t.Errorf("the client library sent a statement %d times; the fake server should show that it sends it twice", n)
	}
	if n := count(func() {
		if _, err := p.runOnce(t.Context(), true, text, nil); !errors.Is(err, graph.ErrUnavailable) {
			t.Errorf("closed connection: got error %v", err)
		}
	}); n != 1 {
		t.Errorf("runOnce sent a statement %d times", n)
	}
	if p.lastLostWrite().IsZero() {
		t.Error("a lost write is not recorded")
	}
	if n := count(func() { mustRun(t, p, text, nil) }); n != 2 {
		t.Errorf("run sent a statement %d times after a closed connection, want 2", n)
	}
	if got := resultRows(mustRun(t, p, `GO FROM "a" OVER link YIELD link.x AS x`, nil)); !slices.Equal(got,
		[]string{"1"}) {
		t.Errorf("after %v executions the edge is %v", 4, got)
	}
	for _, text := range []string{`UPSERT EDGE ON link "a"->"b" SET x = x + 1`,
		`UPDATE VERTEX ON thing "a" SET x = x + 1`} {
		if _, err := p.run(t.Context(), text, nil); code(err) != codeSyntax {
			t.Errorf("%s: %v; the fake server should refuse statements that are not idempotent", text, err)
		}
	}
}

// code returns the error code of a graphd, 0 for other errors.
func code(err error) int {
	var e *serverError
	if errors.As(err, &e) {
		return e.code
	}
	return 0
}

func TestFailedInsertIsPartial(t *testing.T) {
	onEach(t, func(t *testing.T, o Options) {
		p := testSchema(t, o)
		batch := func(bad string) string {
			var b strings.Builder
			for i := range 100 {
				x := "1"
				if i == 50 {
					x = bad
				}
				fmt.Fprintf(&b, `, "v%d":(%s)`, i, x)
			}
			return "INSERT VERTEX thing(x) VALUES " + b.String()[2:]
		}
		stored := func() int {
			ids := make([]string, 100)
			for i := range ids {
				ids[i] = fmt.Sprintf("v%d", i)
			}
			return mustRun(t, p, "UNWIND $ids AS id | FETCH PROP ON thing $-.id YIELD thing.x AS x",
				map[string]any{"ids": ids}).GetRowSize()
		}
		if _, err := p.run(t.Context(), batch("300"), nil); code(err) != codeExecution ||
			errors.Is(err, graph.ErrUnavailable) {
			t.Errorf("value out of range: got error %v", err)
		}
		if n := stored(); n < 50 || n >= 100 {
			t.Errorf("%d of 100 rows are stored; want those of the partitions without the invalid row", n)
		}
		mustRun(t, p, batch("3"), nil)
		if n := stored(); n != 100 {
			t.Errorf("%d of 100 rows are stored after sending the batch again", n)
		}
	})
}

func TestEdgeIsTwoRecords(t *testing.T) {
	s, o := startFakeServer(t, nebulatest.Options{})
	p := testSchema(t, o)
	ends := func(to string) (out, in []string) {
		return resultRows(mustRun(t, p, `GO FROM "a" OVER link WHERE link._dst == "`+to+`" YIELD link.x AS x`, nil)),
			resultRows(mustRun(t, p, `GO FROM "`+to+`" OVER link REVERSELY YIELD link.x AS x`, nil))
	}
	to := ""
	for i := range 20 {
		to = fmt.Sprintf("b%d", i)
		s.FailNext(1, nebulatest.PartialWrite)
		_, err := p.runOnce(t.Context(), true, `INSERT EDGE link(x) VALUES "a"->"`+to+`":(1)`, nil)
		if !errors.Is(err, graph.ErrUnavailable) {
			t.Fatalf("partial write: got error %v", err)
		}
		if out, in := ends(to); len(out) != len(in) {
			break
		}
	}
	// The complete statement is sent again.
	mustRun(t, p, `INSERT EDGE link(x) VALUES "a"->"`+to+`":(1)`, nil)
	if out, in := ends(to); !slices.Equal(out, in) || !slices.Equal(out, []string{"1"}) {
		t.Errorf("after a retry the edge is %v from one end and %v from the other", out, in)
	}
	// Two concurrent writers of an edge can leave different values at its ends. Therefore every key has a single
	// writer, which always writes the same value.
	arrived := make(chan struct{})
	s.SetFaults(func(_ uint64, text string) nebulatest.Fault {
		if strings.HasSuffix(text, "(2)") {
			close(arrived)
			return nebulatest.Fault{Kind: nebulatest.DividedWrite}
		}
		return nebulatest.Fault{}
	})
	done := make(chan error)
	go func() {
		_, err := p.run(t.Context(), `INSERT EDGE link(x) VALUES "a"->"`+to+`":(2)`, nil)
		done <- err
	}()
	<-arrived
	for {
		if out, in := ends(to); !slices.Equal(out, in) {
			break // half of the first write is stored
		}
	}
	mustRun(t, p, `INSERT EDGE link(x) VALUES "a"->"`+to+`":(3)`, nil)
	s.Release()
	if err := <-done; err != nil {
		t.Fatal(err)
	}
	if out, in := ends(to); slices.Equal(out, in) {
		t.Errorf("concurrent writes of 2 and 3 gave %v at both ends; the fake server should show different values", out)
	}
}

func TestLargeVertexIsTruncated(t *testing.T) {
	_, o := startFakeServer(t, nebulatest.Options{MaxEdges: 10})
	p := testSchema(t, o)
	link := &table{name: "link", edge: true, columns: []column{{"x", "int64"}}}
	text := link.insertHead()
	for i := range 25 {
		text += fmt.Sprintf(`"hub"->"v%02d"@%d:(1), `, i, i%3)
	}
	mustRun(t, p, strings.TrimSuffix(text, ", "), nil)
	rs := mustRun(t, p, goFrom(link, false), map[string]any{"ids": []string{"hub"}})
	if rs.GetRowSize() != 10 || rs.GetComment() != "" {
		t.Errorf("got %d edges with the comment %q, want 10 without a comment", rs.GetRowSize(),
			rs.GetComment())
	}
	// Requesting a page after the last row shows that there are more, and returns them.
	for pages := 1; ; pages++ {
		last := rs.GetRows()[rs.GetRowSize()-1].Values
		next := mustRun(t, p, goPage(link, false, "hub", last[2].GetIVal(), string(last[1].GetSVal()), 100), nil)
		if next.GetRowSize() == 0 {
			if pages != 3 {
				t.Errorf("25 edges came in %d pages", pages)
			}
			break
		}
		rs = next
	}
}

// unreliableStatements can silently return wrong results, or walk through edges that they filter out. The fake server
// supports none of them.
var unreliableStatements = []string{
	`LOOKUP ON thing WHERE thing.x == 1 YIELD id(vertex) AS id`,
	`CREATE TAG INDEX thing_x ON thing(x)`,
	`MATCH (v:thing) RETURN count(*) AS n`,
	`MATCH (v)-[e:link]->(u) WHERE id(v) == "a" RETURN id(u) AS u`,
	`GO 1 TO 3 STEPS FROM "a" OVER link WHERE link.x == 0 YIELD link._dst AS d`,
	`GO 2 STEPS FROM "a" OVER link YIELD link._dst AS d`,
	`ALTER EDGE link TTL_DURATION = 100, TTL_COL = 'x'`,
}

func TestUnreliableStatementsAreRefused(t *testing.T) {
	_, o := startFakeServer(t, nebulatest.Options{})
	p := testSchema(t, o)
	for _, text := range unreliableStatements {
		if _, err := p.run(t.Context(), text, nil); code(err) != codeSyntax {
			t.Errorf("%s: %v", text, err)
		}
	}
}

func TestFilterAppliesToOneHop(t *testing.T) {
	onEach(t, func(t *testing.T, o Options) {
		p := testSchema(t, o)
		// The filter excludes the first hop towards c.
		mustRun(t, p, `INSERT EDGE link(x) VALUES "a"->"b":(1), "b"->"c":(0), "a"->"d":(0)`, nil)
		hop := func(from ...string) []string {
			rs := mustRun(t, p, "UNWIND $ids AS id | GO FROM $-.id OVER link WHERE link.x == 0 YIELD link._dst AS d",
				map[string]any{"ids": from})
			return resultRows(rs)
		}
		if got := hop("a"); !slices.Equal(got, []string{`"d"`}) {
			t.Errorf("one hop from a reaches %v", got)
		}
		if got := hop("d"); len(got) != 0 {
			t.Errorf("two hops from a reach %v", got)
		}
	})
}

func TestVertexIDsLoseTrailingNULs(t *testing.T) {
	onEach(t, func(t *testing.T, o Options) {
		p := testSchema(t, o)
		mustRun(t, p, "INSERT VERTEX thing(x) VALUES "+quote("v\x00")+":(1), "+quote("in\x00side")+":(2)", nil)
		if got := resultRows(mustRun(t, p, `FETCH PROP ON thing "v" YIELD thing.x AS x`, nil)); !slices.Equal(got,
			[]string{"1"}) {
			t.Errorf("a vertex written with a trailing NUL reads as %v without it", got)
		}
		if n := mustRun(t, p, `FETCH PROP ON thing "in" YIELD thing.x AS x`, nil).GetRowSize(); n != 0 {
			t.Error("an ID was truncated at an inner NUL")
		}
		if _, err := p.run(t.Context(), "INSERT VERTEX thing(x) VALUES "+quote(strings.Repeat("v", 33))+":(1)",
			nil); code(err) != codeExecution {
			t.Errorf("ID of 33 bytes: %v", err)
		}
	})
	// Therefore IDs are text without NULs, all of the same length, and no column is truncated.
	id := graph.Name{Kind: graph.DataStoreKind, Namespace: "n", Name: "t", Column: "c"}.ID().String()
	if len(id) != vidBytes || strings.ContainsRune(id, 0) {
		t.Errorf("the ID %q is not %d bytes long without NULs", id, vidBytes)
	}
	for _, tab := range tables {
		for _, c := range tab.columns {
			if strings.HasPrefix(c.kind, "fixed_string") {
				t.Errorf("%s.%s is a fixed_string, which silently loses bytes", tab.name, c.name)
			}
		}
	}
}

func TestRestartedGraphdForgetsSpace(t *testing.T) {
	s, o := startFakeServer(t, nebulatest.Options{})
	p := testSchema(t, o)
	library := libraryClient(t, s, time.Second)
	const text = `GO FROM "first" OVER link YIELD link.x AS x`
	for _, text := range []string{"USE test", text} {
		if rs, err := library.Execute(text); err != nil || !rs.IsSucceed() {
			t.Fatal(err, rs)
		}
	}
	s.Stop()
	if err := s.Resume(); err != nil {
		t.Fatal(err)
	}
	if rs, err := library.Execute(text); err != nil || rs.GetErrorMsg() != noSpaceChosen {
		t.Errorf("the client library got %v, %v after a restart; the fake server should have forgotten its space", rs,
			err)
	}
	if got := resultRows(mustRun(t, p, text, nil)); !slices.Equal(got, []string{"0"}) {
		t.Errorf("after a restart of graphd: got %v", got)
	}
	// The same, if a proxy keeps the connection open.
	failed := false
	s.SetFaults(func(uint64, string) nebulatest.Fault {
		if failed {
			return nebulatest.Fault{}
		}
		failed = true
		return nebulatest.Fault{Kind: nebulatest.Refuse, Code: codeSemantic, Message: noSpaceChosen}
	})
	if got := resultRows(mustRun(t, p, text, nil)); !slices.Equal(got, []string{"0"}) || !failed {
		t.Errorf("in a session without a space: got %v", got)
	}
}

func TestEdgesNeedNoVertices(t *testing.T) {
	onEach(t, func(t *testing.T, o Options) {
		p := testSchema(t, o)
		mustRun(t, p, `INSERT EDGE link(x) VALUES "nobody"->"nowhere":(7)`, nil)
		if got := resultRows(mustRun(t, p, `GO FROM "nobody" OVER link YIELD link._dst AS d, link.x AS x`,
			nil)); !slices.Equal(got, []string{`"nowhere" 7`}) {
			t.Errorf("GO returns %v", got)
		}
		if got := resultRows(mustRun(t, p, `GO FROM "nowhere" OVER link REVERSELY YIELD link._src AS s, link._dst AS d`,
			nil)); !slices.Equal(got, []string{`"nowhere" "nobody"`}) {
			t.Errorf("REVERSELY: got %v, want _src to be the start and _dst the other end", got)
		}
	})
}
