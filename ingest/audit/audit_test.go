package audit

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/querylog"
	"headwater/ingest/usage"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/statetest"
)

var now = time.Date(2026, 3, 10, 12, 0, 0, 0, time.UTC)

// A testLog passes the queries of one database to a decoder.
type testLog struct {
	*Decoder
	state   statetest.Map
	queries int
}

func newLog() *testLog {
	const week = 7 * 24 * time.Hour
	o := Options{Graph: graphtest.NewModel("local"), Retention: usage.Retention{Counts: week, Reads: week}}
	return &testLog{Decoder: NewDecoder(o), state: statetest.Map{}}
}

// next completes a query, which has run a second after the one before.
func (l *testLog) next(q querylog.Query) *querylog.Query {
	l.queries++
	q.Namespace, q.Database, q.User = "mysql://db:3306", "shop", "ann"
	q.Time = now.Add(-time.Hour + time.Duration(l.queries)*time.Second)
	return &q
}

func (l *testLog) decode(q *querylog.Query) ingest.Decoded {
	return l.Record(&querylog.Record{Query: q}, now).Resumed(l.state)
}

var checksum = regexp.MustCompile(` [0-9a-f]{8}$`)

// runsIn returns the runs among some deltas, each with its SQL.
func runsIn(deltas []graph.Delta) (runs []string) {
	for _, d := range deltas {
		if d.Subject.Kind == graph.ProcessKind {
			name := checksum.ReplaceAllString(d.Subject.Name, "")
			runs = append(runs, strings.TrimSpace(d.State.String()+" "+name+": "+d.Content.SQL))
		}
	}
	return runs
}

func TestRunsOfQueries(t *testing.T) {
	const (
		insert  = "INSERT INTO totals SELECT id FROM orders"
		ran     = "COMPLETE INSERT shop.totals: " + insert
		create  = "CREATE TEMPORARY TABLE t AS SELECT id FROM orders"
		through = "INSERT INTO totals SELECT id FROM t"
	)
	type queries = []querylog.Query
	for name, c := range map[string]struct {
		queries queries
		want    []string
	}{
		"read":  {queries{{Statement: "SELECT id FROM orders"}}, nil},
		"write": {queries{{Statement: insert}}, []string{ran}},
		"values_are_folded": {
			queries{{Statement: insert + " WHERE email = 'ann@example.com' AND id > 17"}},
			[]string{ran + " WHERE email = '?' AND id > 0"},
		},
		"temporary_table": {
			queries{{Session: "1", Statement: create}, {Session: "1", Statement: through}},
			[]string{"COMPLETE INSERT shop.totals: " + create + ";\n" + through},
		},
		"temporary_table_of_another_session": {
			queries{{Session: "1", Statement: create}, {Session: "2", Statement: through}},
			[]string{"COMPLETE INSERT shop.totals: " + through},
		},
		"mistake_in_typing": {queries{{Statement: insert, State: querylog.Failed}}, nil},
		"failure_after_a_success": {
			queries{{Statement: insert}, {Statement: insert, State: querylog.Failed}},
			[]string{ran, "FAIL INSERT shop.totals:"},
		},
		"only_started": {queries{{Session: "1", Statement: insert, State: querylog.Started}}, nil},
		"started_and_session_goes_on": {
			queries{{Session: "1", Statement: insert, State: querylog.Started}, {Session: "1", Statement: "SELECT 1"}},
			[]string{ran},
		},
		"started_and_failed": {
			queries{
				{Session: "1", Statement: insert, State: querylog.Started},
				{Session: "1", State: querylog.Failed},
				{Session: "1", Statement: "SELECT 1"},
			},
			nil,
		},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLog()
			var got []string
			for _, q := range c.queries {
				decoded := l.decode(l.next(q))
				if len(decoded.Rejected) > 0 {
					t.Errorf("%+v: %v", q, decoded.Rejected)
				}
				got = append(got, runsIn(decoded.Deltas)...)
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestExecutionsOfAStatementAreOneJob(t *testing.T) {
	l := newLog()
	jobOf := func(statement string) graph.Name {
		return l.decode(l.next(querylog.Query{Statement: statement})).Deltas[0].Subject
	}
	const insert = "INSERT INTO totals SELECT id FROM orders WHERE "
	first := jobOf(insert + "day = '2026-03-01'")
	if second := jobOf(insert + "day = '2026-03-02'"); second != first {
		t.Errorf("another value makes %s of %s", second, first)
	}
	if other := jobOf(insert + "paid = '2026-03-01'"); other == first {
		t.Errorf("another condition is also %s", first)
	}
}

func TestQueryThatIsSentAgainChangesNothing(t *testing.T) {
	l := newLog()
	q := l.next(querylog.Query{Statement: "INSERT INTO totals SELECT id FROM orders"})
	if first := l.decode(q); len(runsIn(first.Deltas)) != 1 {
		t.Fatalf("got %+v", first)
	}
	if again := l.decode(q); len(again.Deltas) > 0 || !again.Valid {
		t.Errorf("the second time: got %+v", again)
	}
}

func TestExpiry(t *testing.T) {
	l := newLog()
	l.decode(l.next(querylog.Query{Statement: "INSERT INTO totals SELECT id FROM orders", State: querylog.Started}))
	if events := l.Expire(l.state, now.Add(Patience)).Events; len(events) > 0 {
		t.Errorf("a query that may still run is reported: %+v", events)
	}
	if events := l.Expire(l.state, now.Add(Patience+time.Second)).Events; len(runsIn(slices.Concat(events...))) != 1 {
		t.Errorf("a query whose session is silent gives %+v, want one run", events)
	}

	l.Expire(l.state, now.AddDate(1, 0, 0))
	for key := range l.state {
		if strings.HasPrefix(key, "audit/") {
			t.Errorf("after a year the state has %q", key)
		}
	}
}

func TestInvalidQueries(t *testing.T) {
	for want, change := range map[string]func(*querylog.Query){
		"$.query.namespace is missing":           func(q *querylog.Query) { q.Namespace = "" },
		"$.query.time is missing":                func(q *querylog.Query) { q.Time = time.Time{} },
		"$.query.time is 2h0m0s ahead":           func(q *querylog.Query) { q.Time = now.Add(2 * time.Hour) },
		"$.query.time is before the usage":       func(q *querylog.Query) { q.Time = now.AddDate(0, -1, 0) },
		"$.query.state must be":                  func(q *querylog.Query) { q.State = "done" },
		"$.query.dialect is not known":           func(q *querylog.Query) { q.Dialect = "cobol" },
		"$.query.cost must not be negative":      func(q *querylog.Query) { q.Cost = -1 },
		"$.query.statement is missing":           func(q *querylog.Query) { q.Statement = "" },
		"$.query has names of more than 1000 by": func(q *querylog.Query) { q.User = strings.Repeat("a", 1001) },
	} {
		l := newLog()
		q := l.next(querylog.Query{Statement: "SELECT id FROM orders"})
		change(q)
		if got := l.decode(q).Rejected; len(got) != 1 || !strings.HasPrefix(got[0].Path+" "+got[0].Reason, want) {
			t.Errorf("got %+v, want %q", got, want)
		}
	}
}

func TestFolderOfAFile(t *testing.T) {
	for _, file := range []string{"part-0", "_temporary/0/part-0", ".hive-staging_1/-ext-10000/part-0"} {
		if got := folderOf("/warehouse/orders/" + file); got != "/warehouse/orders" {
			t.Errorf("%s is in %s", file, got)
		}
	}
}
