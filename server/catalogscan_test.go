package server

import (
	"fmt"
	"testing"

	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/ingest/pull"
	"headwater/ingest/source"
)

// sendCatalog sends a listing with some further tables as the scan of a server.
func (s namesServer) sendCatalog(namespace string, l ingest.Listing, tables ...string) {
	s.t.Helper()
	for _, name := range tables {
		table := metadata.DataStore{Ref: metadata.Ref{Namespace: namespace, Name: name}, Reporter: "catalog",
			Columns: []metadata.Column{{Name: "id"}}}
		l.Items = append(l.Items, ingest.Item{Where: name, Body: table.Message()})
	}
	options := source.LoadOptions{Server: s.url, Wait: true}
	if _, err := source.SendListing(s.t.Context(), namespace, pull.Database, &l, options); err != nil {
		s.t.Fatal(err)
	}
}

func TestFailedDatabaseDoubtsOnlyWhatItCanReach(t *testing.T) {
	t.Parallel()
	s := serveNames(t, regionConfigForTest(t))
	partial := ingest.Listing{Partial: true, Problems: []ingest.Problem{{Where: "fees",
		Reason: "the database was not read: closed", Unread: true}}}
	s.send(runOf("fill", "SPARK", "", "mysql://my lib.fees", "x in"))
	s.sendCatalog("clickhouse://ch:9000", partial, "lib.cards")
	s.sendCatalog("postgres://pg:5432", ingest.Listing{}, "lib.desk.loans", "fees.desk.dues")
	s.sendCatalog("postgres://pg:5432", partial, "lib.desk.loans")
	s.sendCatalog("clickhouse://whole:9000", ingest.Listing{}, "lib.shelves")
	s.wantDoubt("clickhouse://whole lib.shelves", "BOTH", "")
	s.wantDoubt("postgres://pg fees.desk.dues", "BOTH", "partly read")
	s.wantDoubt("clickhouse://ch lib.cards", "BOTH", "partly read")
	s.wantDoubt("postgres://pg lib.desk.loans", "BOTH", "")
	s.wantDoubt("mysql://my lib.fees", "BOTH", "")
}

func TestLogFollowsTheScannedPathOfItsRole(t *testing.T) {
	t.Parallel()
	s := serveNames(t, regionConfigForTest(t))
	const pg = "postgres://pg:5432"
	paths := []ingest.SearchPath{{Namespace: pg, Database: "lib", Role: "ann", Schemas: []string{"desk", "public"}}}
	s.sendCatalog(pg, ingest.Listing{SearchPaths: paths}, "lib.desk.loans", "lib.public.loans", "lib.public.top")
	const record = `{"time": %d, "user": "ann", "database": "lib", "query": "insert into top select id from loans"}`
	s.sendLog("queries", pg, fmt.Sprintf(record, anHourAgo.Unix()))
	s.wantLineage(pg+" lib.desk.loans", "lib.desk.loans", "lib.public.top")
}

func TestEventKeepsTheCaseThatACatalogHas(t *testing.T) {
	t.Parallel()
	s := serveNames(t, regionConfigForTest(t))
	s.sendCatalog("postgres://pg:5432", ingest.Listing{}, "d.eu.t", `d.eu."T"`, "d.eu.u")
	s.send(runOf("upper", "SPARK", "", "postgres://pg d.eu.U", "postgres://pg d.eu.T"))
	s.wantLineage("postgres://pg d.eu.u", "d.eu.u", `d.eu."T"`)
	s.wantDoubt("postgres://pg d.eu.u", "BOTH", "")
}

func TestUncertainNamesInTheSQLOfEvents(t *testing.T) {
	t.Parallel()
	s := serveNames(t, regionConfigForTest(t))
	const pg, set = "postgres://pg d.", "select set_config('search_path', f(), false); "
	s.sendCatalog("postgres://pg:5432", ingest.Listing{}, "d.public.loans", "d.b.fines")
	s.send(
		runOf("unlisted", "", set+"insert into o.one select id from loans", pg+"o.one"),
		runOf("listed", "", set+"insert into o.two select id from cards", pg+"o.two", pg+"b.cards"),
		runOf("on_path", "", "set search_path = a, b; insert into o.three select id from fines", pg+"o.three"),
		runOf("off_path", "", "set search_path = a, b; insert into o.four select id from dues", pg+"o.four"))
	s.wantDoubt(pg+"o.one", "UPSTREAM", "a computed search path")
	s.wantDoubt(pg+"o.four", "UPSTREAM", "several schemas")
	s.wantDoubt(pg+"o.two", "UPSTREAM", "")
	s.wantDoubt(pg+"o.three", "UPSTREAM", "")

	s.sendCatalog("postgres://pg:5432", ingest.Listing{}, "d.public.loans", "d.b.fines", "d.b.dues")
	s.wantLineage(pg+"o.four#id", "d.o.four#id", "d.b.dues#id")
	s.wantDoubt(pg+"o.four", "UPSTREAM", "")
}

func TestAMissingTableGoesWithTheRoutineThatNamedIt(t *testing.T) {
	t.Parallel()
	s := serveNames(t, regionConfigForTest(t))
	const pg = "postgres://pg:5432"
	routine := fmt.Appendf(nil, `{"task": {"namespace": %q, "id": "d.a.fill()", "type": "procedure",
		"sql": "insert into a.sums select 1 from a.loans, a.typo, unscanned.fees",
		"database": {"namespace": %[1]q, "schema": "d.a"}}}`, pg)
	s.sendCatalog(pg, ingest.Listing{Items: []ingest.Item{{Where: "fill", Body: routine}}}, "d.a.loans", "d.a.sums")
	s.wantLineage(pg+" d.a.typo", "d.a.sums", "d.a.typo")
	s.sendCatalog(pg, ingest.Listing{}, "d.a.loans", "d.a.sums")
	if got := fmt.Sprint(s.names("DATASTORE")); got != "[d.a.loans d.a.sums d.unscanned.fees]" {
		t.Errorf("the tables are %s", got)
	}
}
