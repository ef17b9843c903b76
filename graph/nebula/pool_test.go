package nebula

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"headwater/graph"
	"headwater/internal/testkit/freeport"
	"headwater/internal/testkit/nebulatest"
)

func TestParameters(t *testing.T) {
	onEach(t, func(t *testing.T, o Options) {
		p := testSchema(t, o)
		params := map[string]any{"yes": true, "int": 7, "int64": int64(-1 << 63), "text": "a\x00\xff",
			"bytes": []byte(nil), "ids": []string{"a", "b"}}
		rs := mustRun(t, p, "YIELD $yes AS a, $int AS b, $int64 AS c, $text AS d, $bytes AS e, $ids AS f", params)
		v := rs.GetRows()[0].Values
		if !v[0].GetBVal() || v[1].GetIVal() != 7 || v[2].GetIVal() != -1<<63 ||
			string(v[3].GetSVal()) != "a\x00\xff" || !v[4].IsSetSVal() || string(v[5].LVal.Values[1].GetSVal()) != "b" {
			t.Errorf("the parameters are returned as %v", rs.AsStringTable())
		}
	})
	if _, err := parameters(map[string]any{"x": time.Time{}}); err == nil ||
		!strings.Contains(err.Error(), "parameter x: nGQL has no value for a time.Time") {
		t.Errorf("parameter of type time.Time: got error %v", err)
	}
}

func TestServerErrorClasses(t *testing.T) {
	for message, c := range map[string]struct {
		code                int
		transient, notReady bool
	}{
		"Get sessionId[7] failed: Session `7' not found: Session not existed!":                              {codeSession, true, false},
		"Create Session failed: Too many sessions created from 10.0.0.1 by user root. the threshold is 300": {codeSession, true, false},
		"Create session failed: RPC failure in MetaClient: x":                                               {codeSession, true, false},
		"Create session failed: User not existed!":                                                          {codeSession, false, false},
		"Invalid password":                                        {-1001, false, false},
		"SyntaxError: syntax error near `x'":                      {codeSyntax, false, false},
		"PermissionError: No permission to write data.":           {codeDenied, false, false},
		"SemanticError: Space was not chosen.":                    {codeSemantic, true, false},
		"SemanticError: No schema found for `node'":               {codeSemantic, false, true},
		"SemanticError: Unknown column `x' in schema":             {codeSemantic, false, true},
		"SemanticError: flow not found in space [s].":             {codeSemantic, false, true},
		"SemanticError: Column count doesn't match value count.":  {codeSemantic, false, false},
		"SpaceNotFound: SpaceName `s`":                            {codeExecution, false, true},
		"TagNotFound: TagName `node`":                             {codeExecution, false, true},
		"EdgeNotFound: EdgeName `flow`":                           {codeExecution, false, true},
		"Storage Error: Tag prop not found.":                      {codeExecution, false, true},
		"Storage Error: Space not found.":                         {codeExecution, false, true},
		"Storage Error: Not the leader of 5. Please retry later.": {codeExecution, true, false},
		"Storage Error: RPC failure, probably timeout.":           {codeExecution, true, false},
		"Storage Error: More than one request trying to add/update/delete one edge/vertex at the same time.": {codeExecution, true, false},
		"Storage Error: Out of range value.": {codeExecution, false, false},
		"Storage Error: The VID must be a 64-bit integer or a string fitting space vertex id length limit.":               {codeExecution, false, false},
		"RPC failure in MetaClient: apache::thrift::transport::TTransportException: AsyncSocketException: connect failed": {codeExecution, true, false},
		"Execution had been killed":                                             {codeExecution, true, false},
		"Storage Error: part: 1, error: E_LEADER_LEASE_FAILED(-3531).":          {codeExecution, true, false},
		"Storage Error: part: 2, error: E_RAFT_BUFFER_OVERFLOW(-3528).":         {codeExecution, true, false},
		"Write is blocked when creating snapshot. Please retry later.":          {codeExecution, true, false},
		"LeaderChanged: Leader changed!":                                        {codeExecution, true, false},
		"Used memory hits the high watermark(0.800000) of total system memory.": {codeExecution, true, false},
		"Storage Error: Atomic operation failed.":                               {codeExecution, true, false},
		"Storage Error: Part 7 not found.":                                      {codeExecution, true, false},
		"Storage Error: Invalid space vid len.":                                 {codeExecution, false, true},
		"Existed!":                                                              {codeExecution, false, false},
		"":                                                                      {codePartial, true, false},
	} {
		err := error(&serverError{address: "h:1", code: c.code, message: message,
			statement: strings.Repeat("GO ", 100)})
		if got := errors.Is(err, graph.ErrUnavailable); got != c.transient {
			t.Errorf("%d %s: transient: %v", c.code, message, got)
		}
		if got := schemaNotReady(err); got != c.notReady {
			t.Errorf("%d %s: schema not ready: %v", c.code, message, got)
		}
		if len(err.Error()) > 300 || !strings.Contains(err.Error(), cmp.Or(message, "only some partitions have answered")) {
			t.Errorf("error text: %q", err)
		}
	}
}

func TestPoolLimit(t *testing.T) {
	s, o := startFakeServer(t, nebulatest.Options{})
	o.Sessions = 2
	p := testSchema(t, o)
	arrived := make(chan struct{}, 3)
	s.SetFaults(func(uint64, string) nebulatest.Fault {
		arrived <- struct{}{}
		return nebulatest.Fault{Kind: nebulatest.LateAnswer}
	})
	var wg sync.WaitGroup
	errs := make([]error, 2)
	for i := range errs {
		wg.Go(func() { _, errs[i] = p.run(t.Context(), "YIELD 1 AS x", nil) })
	}
	<-arrived
	<-arrived
	ctx, cancel := context.WithCancel(t.Context())
	third := make(chan error)
	go func() {
		_, err := p.run(ctx, "YIELD 3 AS x", nil)
		third <- err
	}()
	cancel()
	if err := <-third; !errors.Is(err, context.Canceled) || !errors.Is(err, graph.ErrUnavailable) ||
		!strings.Contains(err.Error(), "wait for a session") {
		t.Errorf("third statement with a limit of two: %v", err)
	}
	s.SetFaults(nil)
	s.Release()
	wg.Wait()
	if err := errors.Join(errs...); err != nil {
		t.Error(err)
	}
	if len(arrived) != 0 {
		t.Error("a third statement was sent")
	}
	waitForSessions(t, s, 2)
}

// waitForSessions waits until a fake server has n sessions, since the client does not wait for the end of a session.
func waitForSessions(t *testing.T, s *nebulatest.Server, n int) {
	t.Helper()
	for s.Sessions() != n {
		runtime.Gosched()
	}
}

func TestCanceledStatement(t *testing.T) {
	s, o := startFakeServer(t, nebulatest.Options{})
	p := testSchema(t, o)
	ctx, cancel := context.WithCancelCause(t.Context())
	enough := errors.New("enough")
	s.SetFaults(func(uint64, string) nebulatest.Fault {
		cancel(enough)
		return nebulatest.Fault{Kind: nebulatest.LateExecution}
	})
	before := p.statements()
	if _, err := p.run(ctx, "YIELD 1 AS x", nil); !errors.Is(err, enough) || !errors.Is(err, graph.ErrUnavailable) {
		t.Errorf("%v", err)
	}
	if n := p.statements() - before; n != 1 {
		t.Errorf("the statement was sent %d times", n)
	}
	s.SetFaults(nil)
	s.Release()
	mustRun(t, p, "YIELD 1 AS x", nil)
	// The lost session must have been killed.
	waitForSessions(t, s, 1)
}

// Callers that give up while a session is being opened must not leave sessions behind: graphd allows 300, for hours.
func TestGoneCallersLeaveNoSessions(t *testing.T) {
	s, o := startFakeServer(t, nebulatest.Options{})
	o.Sessions = 2
	p := testSchema(t, o)
	for range 500 {
		ctx, cancel := context.WithCancel(t.Context())
		p.mu.Lock()
		p.hosts[0].loseIdle() // so that each statement needs a new session
		p.mu.Unlock()
		p.hosts[0].suspect()
		go cancel()
		_, _ = p.run(ctx, "YIELD 1 AS x", nil) // fails, or not, depending on who is first
	}
	waitFor(t, "the end of the lost sessions", func() bool { return s.Sessions() <= o.Sessions })
}

func TestWritesNameTheirSpace(t *testing.T) {
	_, o := startFakeServer(t, nebulatest.Options{})
	p := testSchema(t, o)
	mustRun(t, p, "YIELD 1 AS x", nil)
	// Another connection with the same session has changed its space.
	p.mu.Lock()
	shared := p.hosts[0].idle[0]
	p.mu.Unlock()
	other := o
	other.Space = "other_space"
	testSchema(t, other)
	if _, err := shared.execute(t.Context(), "USE other_space", nil); err != nil {
		t.Fatal(err)
	}
	rs := mustRun(t, p, "YIELD 1 AS x", nil)
	if rs.GetSpaceName() != o.Space {
		t.Errorf("a statement was executed in the space %q, want %q", rs.GetSpaceName(), o.Space)
	}
}

func TestRunRetriesTransientErrors(t *testing.T) {
	for _, fault := range []nebulatest.FaultKind{nebulatest.Refuse, nebulatest.CloseBefore, nebulatest.CloseAfter,
		nebulatest.PartialWrite} {
		s, o := startFakeServer(t, nebulatest.Options{})
		o.Tries = 4
		p := testSchema(t, o)
		for failing, ok := range map[int]bool{3: true, 4: false} {
			s.FailNext(failing, fault)
			before, asked := p.statements(), s.Statements()
			_, err := p.run(t.Context(), "YIELD 1 AS x", nil)
			if ok != (err == nil) || !ok && !errors.Is(err, graph.ErrUnavailable) {
				t.Errorf("%d of 4 tries failed (%d): got error %v", failing, fault, err)
			}
			if n, m := p.statements()-before, s.Statements()-asked; n != 4 || m != 4 {
				t.Errorf("%d of 4 tries failed (%d): counted %d statements, the server received %d", failing, fault, n,
					m)
			}
		}
		before := p.statements()
		if _, err := p.run(t.Context(), "YIELD", nil); code(err) != codeSyntax {
			t.Errorf("%v", err)
		}
		if n := p.statements() - before; n != 1 {
			t.Errorf("a statement with a permanent error was sent %d times", n)
		}
	}
}

func TestPoolFailsOver(t *testing.T) {
	a, o := startFakeServer(t, nebulatest.Options{})
	b, _ := startFakeServer(t, nebulatest.Options{})
	dead := freeport.Address(t)
	o.Addresses = []string{dead, a.Addr(), b.Addr()}
	p := dialForTest(t, o)
	once := func() {
		t.Helper()
		if _, err := p.runOnce(t.Context(), false, "YIELD 1 AS x", nil); err != nil {
			t.Fatal(err)
		}
	}
	once()
	if a.Statements() != 1 {
		t.Error("the first available host was not used")
	}
	a.Stop()
	if _, err := p.runOnce(t.Context(), false, "YIELD 1 AS x", nil); !errors.Is(err, graph.ErrUnavailable) {
		t.Errorf("stopped host: got error %v", err)
	}
	once()
	once()
	if n := b.Statements(); n != 2 {
		t.Errorf("the other host received %d statements", n)
	}
	b.Stop()
	_, err := p.run(t.Context(), "YIELD 1 AS x", nil)
	if !errors.Is(err, graph.ErrUnavailable) || !strings.Contains(err.Error(), a.Addr()) ||
		!strings.Contains(err.Error(), b.Addr()) || !strings.Contains(err.Error(), dead) {
		t.Errorf("all hosts stopped: got error %v", err)
	}
	if err := b.Resume(); err != nil {
		t.Fatal(err)
	}
	once()
}

func TestSessionIsDiscardedAfterError(t *testing.T) {
	s, o := startFakeServer(t, nebulatest.Options{})
	p := testSchema(t, o)
	id := func() int64 {
		mustRun(t, p, "YIELD 1 AS x", nil)
		p.mu.Lock()
		defer p.mu.Unlock()
		if len(p.hosts[0].idle) != 1 {
			t.Fatalf("the pool has %d idle sessions", len(p.hosts[0].idle))
		}
		return p.hosts[0].idle[0].id
	}
	first := id()
	if again := id(); again != first {
		t.Error("a working session is not reused")
	}
	if _, err := p.run(t.Context(), "nonsense", nil); code(err) != codeSyntax {
		t.Error(err)
	}
	second := id()
	if second == first {
		t.Error("a session is reused after an error")
	}
	// A session that an operator has killed, or that was idle for hours.
	other := dialForTest(t, o)
	mustRun(t, other, "YIELD 1 AS x", nil)
	if _, err := other.runOnce(t.Context(), false, "KILL SESSION "+fmt.Sprint(second), nil); err != nil {
		t.Fatal(err)
	}
	if third := id(); third == second {
		t.Error("a killed session is reused")
	}
	for range 20 {
		s.FailNext(1, nebulatest.CloseBefore)
		id()
	}
	waitForSessions(t, s, 2)
}

func TestDialRefused(t *testing.T) {
	s, o := startFakeServer(t, nebulatest.Options{Password: "right", MaxSessions: 1})
	wrong := o
	wrong.Password = "wrong"
	if _, err := dial(t.Context(), &wrong); code(err) != -1001 || errors.Is(err, graph.ErrUnavailable) ||
		!strings.Contains(err.Error(), "Invalid password") {
		t.Errorf("%v", err)
	}
	p := dialForTest(t, o)
	if _, err := dial(t.Context(), &o); code(err) != codeSession || !errors.Is(err, graph.ErrUnavailable) {
		t.Errorf("too many sessions: got error %v", err)
	}
	p.close()
	if _, err := p.run(t.Context(), "YIELD 1 AS x", nil); !errors.Is(err, errClosed) {
		t.Errorf("after close: %v", err)
	}
	waitForSessions(t, s, 0)
}

func TestDialOtherServer(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	var wg sync.WaitGroup
	defer wg.Wait()
	defer func() { _ = l.Close() }()
	answers := []string{"HTTP/1.1 400 Bad Request\r\n\r\n", "", strings.Repeat("\xff", 100),
		"\x00\x00\x00\x04\x0f\xff\x00\x00"}
	wg.Go(func() {
		for i := 0; ; i++ {
			c, err := l.Accept()
			if err != nil {
				return
			}
			_, _ = c.Write([]byte(answers[i%len(answers)]))
			_ = c.Close()
		}
	})
	o := Options{Addresses: []string{l.Addr().String()}, Space: "s", Region: "eu"}
	for range answers {
		if _, err := dial(t.Context(), &o); !errors.Is(err, graph.ErrUnavailable) ||
			!strings.Contains(err.Error(), l.Addr().String()) {
			t.Errorf("%v", err)
		}
	}
}

func TestHostIsLoggedAsDownOnlyAfterTheFirstSession(t *testing.T) {
	server, o := startFakeServer(t, nebulatest.Options{})
	var log strings.Builder
	o.Log = slog.New(slog.NewTextHandler(&log, nil))
	o.defaults()
	// check returns the number of warnings after a further check.
	check := func(p *pool) int {
		if err := p.checkHost(t.Context(), p.hosts[0]); err == nil {
			t.Fatal("a graphd that is stopped passes the check")
		}
		p.mu.Lock()
		defer p.mu.Unlock()
		return strings.Count(log.String(), "does not answer")
	}
	connected, fresh := dialForTest(t, o), newPool(&o)
	defer fresh.close()
	server.Stop()
	if n := check(fresh); n != 0 {
		t.Errorf("%d warnings of a pool that returns the error", n)
	}
	if first, second := check(connected), check(connected); first != 1 || second != 1 {
		t.Errorf("%d and then %d warnings, want one", first, second)
	}
}
