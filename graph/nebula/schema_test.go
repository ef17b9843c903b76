package nebula

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/internal/testkit/nebulatest"
)

func TestEnsureSchemaCreates(t *testing.T) {
	onEach(t, func(t *testing.T, o Options) {
		p := dialForTest(t, o)
		if err := ensureSchema(t.Context(), p); err != nil {
			t.Fatal(err)
		}
		// All of it must be usable at once.
		for i := range currentTables {
			mustRun(t, p, currentTables[i].probe([]string{"x"}), nil)
		}
		o.Init = false
		if err := ensureSchema(t.Context(), dialForTest(t, o)); err != nil {
			t.Errorf("the created schema is not accepted: %v", err)
		}
	})
}

func TestEnsureSchemaWithoutInit(t *testing.T) {
	onEach(t, func(t *testing.T, o Options) {
		o.Init = false
		err := ensureSchema(t.Context(), dialForTest(t, o))
		if err == nil || !strings.Contains(err.Error(), "space "+o.Space+": does it exist? --init creates it") {
			t.Errorf("%v", err)
		}
	})
}

func TestEnsureSchemaWaitsForHeartbeats(t *testing.T) {
	s, o := startFakeServer(t, nebulatest.Options{Heartbeat: 40})
	p := dialForTest(t, o)
	if err := ensureSchema(t.Context(), p); err != nil {
		t.Fatal(err)
	}
	if n := s.Statements(); n < 80 {
		t.Errorf("the schema was usable after only %d statements", n)
	}
	o.Tries = 1
	one := dialForTest(t, o)
	for i := range currentTables {
		mustRun(t, one, currentTables[i].probe([]string{"x"}), nil)
		mustRun(t, one, probeStatements(o.tables(), 10)[3*i], nil)
	}
}

func TestEnsureSchemaProbesEveryGraphd(t *testing.T) {
	a, o := startFakeServer(t, nebulatest.Options{})
	b, _ := startFakeServer(t, nebulatest.Options{SharedWith: a})
	b.FailNext(5, nebulatest.Refuse)
	o.Addresses = append(o.Addresses, b.Addr())
	if err := ensureSchema(t.Context(), dialForTest(t, o)); err != nil {
		t.Fatal(err)
	}
	if n, m := a.Statements(), b.Statements(); int(n) < 3*len(tables) || int(m) < 3*len(tables)+5 {
		t.Errorf("the servers received %d and %d statements", n, m)
	}
}

func TestEnsureSchemaTimeout(t *testing.T) {
	_, o := startFakeServer(t, nebulatest.Options{Heartbeat: 1 << 30})
	o.readyTimeout = 50 * time.Millisecond
	err := ensureSchema(t.Context(), dialForTest(t, o))
	if !errors.Is(err, graph.ErrUnavailable) || !strings.Contains(err.Error(), "not usable after 50ms") ||
		!strings.Contains(err.Error(), "SpaceNotFound") {
		t.Errorf("%v", err)
	}
	o.readyTimeout = time.Minute
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := ensureSchema(ctx, dialForTest(t, o)); !errors.Is(err, context.Canceled) {
		t.Errorf("%v", err)
	}
}

func TestEnsureSchemaForeignSchema(t *testing.T) {
	onEach(t, func(t *testing.T, o Options) {
		p := dialForTest(t, o)
		do := func(inSpace bool, text string) {
			t.Helper()
			if _, err := p.runUntilReady(t.Context(), inSpace, spaceNotReady, text); err != nil {
				t.Fatal(err)
			}
		}
		do(false, "CREATE SPACE "+o.Space+"(partition_num=1, replica_factor=1, vid_type=FIXED_STRING(32))")
		do(true, "CREATE TAG process(name int64)")
		if err := ensureSchema(t.Context(), p); err == nil ||
			!strings.Contains(err.Error(), "tag process of space "+o.Space+": column name is of type int64, not string") {
			t.Errorf("%v", err)
		}
	})
	_, o := startFakeServer(t, nebulatest.Options{})
	p := dialForTest(t, o)
	if _, err := p.runOnce(t.Context(), false, "CREATE SPACE test(vid_type=FIXED_STRING(16))", nil); err != nil {
		t.Fatal(err)
	}
	if err := ensureSchema(t.Context(), p); err == nil ||
		!strings.Contains(err.Error(), "ids of type FIXED_STRING(16), not FIXED_STRING(32)") {
		t.Errorf("%v", err)
	}
	o.Space, o.Replicas = "three", 3
	if err := ensureSchema(t.Context(), dialForTest(t, o)); err == nil ||
		!strings.Contains(err.Error(), "create space three: ") || !strings.Contains(err.Error(), "Host not enough!") {
		t.Errorf("%v", err)
	}
}

func TestEnsureSchemaAddsColumns(t *testing.T) {
	onEach(t, func(t *testing.T, o Options) {
		p := dialForTest(t, o)
		for _, text := range []string{
			"CREATE SPACE " + o.Space + "(partition_num=3, replica_factor=1, vid_type=FIXED_STRING(32))",
		} {
			if _, err := p.runOnce(t.Context(), false, text, nil); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := p.runUntilReady(t.Context(), true, spaceNotReady,
			"CREATE EDGE internal_facts(contribution string, more string)"); err != nil {
			t.Fatal(err)
		}
		if err := ensureSchema(t.Context(), p); err != nil {
			t.Fatal(err)
		}
		o.Init = false
		if err := ensureSchema(t.Context(), dialForTest(t, o)); err != nil {
			t.Error(err)
		}
	})
	_, o := startFakeServer(t, nebulatest.Options{})
	p := dialForTest(t, o)
	for text, inSpace := range map[string]bool{"CREATE SPACE test(partition_num=1, vid_type=FIXED_STRING(32))": false} {
		if _, err := p.runOnce(t.Context(), inSpace, text, nil); err != nil {
			t.Fatal(err)
		}
	}
	mustRun(t, p, "CREATE TAG data_store(namespace string)", nil)
	o.Init = false
	if err := ensureSchema(t.Context(), dialForTest(t, o)); err == nil ||
		!strings.Contains(err.Error(), "tag data_store of space test: column name is missing; --init adds it") {
		t.Errorf("%v", err)
	}
}
