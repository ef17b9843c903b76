package platformtest

import (
	"slices"
	"testing"
	"time"
)

func TestChangedStatementReplacesTheOldOneHoweverSoonItRuns(t *testing.T) {
	t.Parallel()
	const (
		plain  = "insert into crm.people (contact) select phone from app.riders"
		hashed = "insert into crm.people (contact) select md5(phone) from app.riders"
		query  = `{ lineage(of: {name: "ferry.crm.people", column: "contact"}, granularity: COLUMN) {
			edges { kinds } } }`
	)
	s, p, at := newSite(t), newPlatform("db"), time.Now().Add(-time.Hour)
	s.send(batch(p.sqlTask("export", plain), p.query(at, "cron", plain)), batch(p.sqlTask("export", hashed)))
	s.expect("IDENTITY", query) // the change is not deployed yet
	s.send(batch(p.query(at.Add(5*time.Second), "cron", hashed)))
	s.expect("kinds:[TRANSFORMATION]", query)
}

func TestStatementDoesNotReplaceOneForOtherColumns(t *testing.T) {
	t.Parallel()
	const query = `{ lineage(of: {name: "ferry.crm.people", column: "contact"}, direction: UPSTREAM,
		granularity: COLUMN, depth: 5) { nodes { node { ... on Column { path } } } } }`
	s, p, at := newSite(t), newPlatform("db"), time.Now().Add(-time.Hour)
	for i, statement := range []string{
		"insert into crm.people (number) select phone from app.riders",
		"insert into crm.people (town) select city from app.riders",
		"alter table crm.people rename column number to contact",
		"alter table crm.people rename column town to home",
	} {
		s.send(batch(p.query(at.Add(time.Duration(i)*time.Minute), "ann", statement)))
	}
	s.expect("path:phone", query)
}

func TestOldRunKeepsNoColumnThatTheCatalogLacks(t *testing.T) {
	t.Parallel()
	const (
		statement = "insert into dev.fares (net) select fare - toll from app.trips"
		query     = `{ node(of: {name: "ferry.app.trips"}) { ... on DataStore { columns { nodes { path } } } } }`
	)
	p := newPlatform("db")
	requests := []request{
		batch(p.described("app.trips", "scan-1", "int", "backend", []string{"fare", "toll"})),
		batch(p.query(time.Now().Add(-time.Hour), "ann", statement)),
		batch(p.described("app.trips", "catalog", "int", "postgres", []string{"fare"})),
	}
	for _, later := range []func() object{
		func() object { return p.query(time.Now(), "ann", statement) },
		func() object { return p.sqlTask("tolls", "insert into mart.tolls (toll) select toll from app.trips") },
	} {
		s := newSite(t)
		s.send(requests...)
		s.expect("nodes:[map[path:fare]]", query)
		s.send(batch(later()))
		s.expect("path:toll", query)
		slices.Reverse(requests)
	}
}
