package dbcatalog

import (
	"fmt"
	"testing"

	"headwater/ingest/querylog"
	"headwater/internal/testkit/dbtest"
)

// MariaDB stands in for Doris, with the columns of its audit log that are read.
func TestReadAuditLog(t *testing.T) {
	s, db := dbtest.StartMariaDB(t)
	const start, rows = 1772357400, auditPage + 10
	dbtest.Execute(t, db, "SET GLOBAL time_zone = '+08:00'", "CREATE DATABASE __internal_schema", "CREATE USER reader", "GRANT SELECT ON *.* TO reader",
		`CREATE TABLE __internal_schema.audit_log (query_id varchar(48), time datetime(3), user text, catalog text, db text, state text,
			query_time bigint, chosen_m_views text, stmt text)`)
	insert := func(id, second, milliseconds, from string) {
		dbtest.Execute(t, db, fmt.Sprintf(`SET time_zone = '+08:00'; USE __internal_schema; INSERT INTO audit_log
			SELECT %s, FROM_UNIXTIME(%d + %s), 'ann', 'internal', 'dw', 'EOF', %s, '["internal.dw.mv"]', 'select 1' %s`, id, start, second, milliseconds, from))
	}
	insert("seq", "seq DIV 7", "0", fmt.Sprint("FROM seq_1_to_", rows))
	read := func(newest int64) (map[string]*querylog.Query, int64) {
		queries := map[string]*querylog.Query{}
		newest, err := ReadAuditLog(t.Context(), "doris://reader@127.0.0.1:"+s.Port, "mysql://fe:9030", newest, func(r querylog.Record) error {
			if r.Query == nil || queries[r.Query.ID] != nil {
				return fmt.Errorf("invalid or repeated: %+v", r)
			}
			queries[r.Query.ID] = r.Query
			return nil
		})
		check(t, err)
		return queries, newest
	}
	all, newest := read(0)
	if q := all["7"]; len(all) != rows || newest != start+rows/7 || q.Time.Unix() != start+1 || q.Namespace != "mysql://fe:9030" || q.MaterializedViews[0] != "dw.mv" {
		t.Fatalf("%d rows up to %d, such as %+v", len(all), newest, q)
	}
	insert("'long'", "0", fmt.Sprint(1000*rows/7), "") // it is written when it ends
	if more, _ := read(newest); more["long"] == nil || more["7"] != nil {
		t.Errorf("the next pull has %d rows, the long query %t", len(more), more["long"] != nil)
	}
}
