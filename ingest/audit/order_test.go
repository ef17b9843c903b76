package audit

import (
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/ingest/querylog"
)

// at passes a statement that has run some seconds into the log.
func (l *testLog) at(second int, statement string) []graph.Delta {
	q := l.next(querylog.Query{Session: "1", Statement: statement})
	q.Time = now.Add(-time.Hour + time.Duration(second)*time.Second)
	return l.decode(q).Deltas
}

func TestColumnsDoNotDependOnTheOrderOfArrival(t *testing.T) {
	statements := []string{
		"CREATE TABLE t (a int, b int)", "ALTER TABLE t ADD c text FIRST", "ALTER TABLE t RENAME COLUMN c TO d",
		"ALTER TABLE t DROP a",
	}
	for _, order := range []string{"0123", "3210", "0321", "1230", "2031", "0213"} {
		l := newLog()
		var newest graph.Delta
		for _, digit := range order {
			for _, d := range l.at(int(digit-'0'), statements[digit-'0']) {
				if d.Origin == graph.LoggedSchemaOrigin && d.Time >= newest.Time {
					newest = d
				}
			}
		}
		if got := strings.Join(effectsIn([]graph.Delta{newest}), ""); got != "shop.t(d text, b int)" {
			t.Errorf("in the order %s, the newest schema is %s", order, got)
		}
	}
}

func TestLateDropLeavesTheNextTable(t *testing.T) {
	l := newLog()
	l.at(2, "CREATE TABLE t (a int)")
	l.at(1, "DROP TABLE t")
	if got := strings.Join(effectsIn(l.at(3, "ALTER TABLE t ADD b int")), "; "); got != "shop.t(a int, b int)" {
		t.Errorf("got %q", got)
	}
}

func TestStatementsOfOneInstantKeepTheirOrder(t *testing.T) {
	l, last := newLog(), int64(0)
	for _, statement := range []string{
		"INSERT INTO t SELECT x FROM s", "RENAME TABLE t TO u", "INSERT INTO u SELECT y FROM s", "DROP TABLE u",
	} {
		at := l.at(0, statement)[0].Time
		if at < last+minGap {
			t.Errorf("%s is %d ns after the statement before it", statement, at-last)
		}
		last = at
	}
}
