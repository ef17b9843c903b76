package derive

import (
	"strings"
	"testing"

	"headwater/ingest/sql"
)

func TestTimelineFollowsATableToItsLastName(t *testing.T) {
	const write = "INSERT INTO a SELECT x FROM s;"
	for _, c := range []struct {
		script, last string
		taken        bool
	}{
		{write + "DROP TABLE b", "a", false},
		{"ALTER TABLE a RENAME TO b;" + write, "a", false},
		{write + "ALTER TABLE a RENAME TO b; ALTER TABLE x RENAME TO y; ALTER TABLE b RENAME TO c", "c", false},
		{write + "ALTER TABLE a RENAME TO b; ALTER TABLE b RENAME TO a", "a", false},
		{write + "ALTER TABLE a RENAME TO b; CREATE TABLE a (x int)", "b", true},
		{write + "ALTER TABLE a RENAME TO b; ALTER TABLE c RENAME TO a", "b", true},
		{write + "ALTER TABLE b SWAP WITH a", "b", true},
	} {
		a := sql.Analyze(c.script, sql.Options{Dialect: "snowflake"})
		target := a.Targets[0]
		if last, taken := newTimeline(a).nameAtEnd(target.Table, target.Statement.Start); !strings.EqualFold(last.String(), c.last) || taken != c.taken {
			t.Errorf("%s: got %s, %t; want %s, %t", c.script, last, taken, c.last, c.taken)
		}
	}
}

func TestTimelineKnowsWhetherADroppedTableComesBack(t *testing.T) {
	for script, want := range map[string]bool{
		"INSERT INTO a SELECT x FROM s; DROP TABLE a": false,
		"DROP TABLE a; DELETE FROM a":                 false,
		"DROP TABLE a; INSERT INTO a SELECT x FROM s": true,
		"DROP TABLE a; CREATE TABLE a (x int)":        true,
		"DROP TABLE a; ALTER TABLE b RENAME TO a":     true,
	} {
		a := sql.Analyze(script, sql.Options{})
		if got := newTimeline(a).writtenAfter(&a.Changes[0]); got != want {
			t.Errorf("%s: got %t", script, got)
		}
	}
}
