package dbcatalog

import (
	"io"
	"testing"

	"github.com/go-sql-driver/mysql"

	"headwater/ingest/metadata"
)

func TestMaterializedViewNamesItsColumns(t *testing.T) {
	view := &metadata.DataStore{Columns: []metadata.Column{{Name: "branch"}, {Name: "fees"}, {Name: "__DORIS_VERSION_COL__"}}}
	if got := columnList(view); got != " (`branch`, `fees`)" {
		t.Errorf("got %s", got)
	}
}

func TestBrokenListLeavesTheDatabaseReadable(t *testing.T) {
	s := mysqlServer{catalog: &catalog{}}
	if err := s.skipList("dw", "materialized views", io.EOF); err == nil {
		t.Error("a lost connection is skipped")
	}
	err := s.skipList("dw", "materialized views", &mysql.MySQLError{Number: 1105, Message: "analysis has failed"})
	if l := s.listing(); err != nil || !l.Partial || len(l.Problems) != 1 {
		t.Errorf("got %v and %+v", err, l)
	}
}
