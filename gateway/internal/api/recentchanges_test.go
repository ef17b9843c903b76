package api

import (
	"testing"

	"headwater/graph"
)

func TestRecentChanges(t *testing.T) {
	run := func(subject graph.Name, id string, at int64, reads ...graph.Name) graph.Delta {
		d := graph.Delta{Subject: subject, Origin: "openlineage", Run: id, State: graph.Completed, Time: at}
		for _, n := range reads {
			d.Content.Reads = append(d.Content.Reads, graph.Dataset{Name: n})
		}
		d.Content.Writes = []graph.Dataset{{Name: sales}}
		return d
	}
	s := serveStore(t,
		run(loadSales, "1", day1, orders),
		run(publish, "1", day1+hour, orders),
		run(draft, "1", day1+2*hour, orders),
		run(loadSales, "2", day2, orders, customers),
		run(publish, "2", day2+hour, orders), // no change
		graph.Delta{Subject: draft, Origin: "openlineage", State: graph.Deleting, Time: day2 + 2*hour},
	)
	all := s.ask(`{ recentChanges { changes { node { name } time kind } complete } }`)
	all.want(`{"changes": [
		{"node": {"name": "draft"}, "time": "2026-03-02T08:30:00Z", "kind": "DELETED"},
		{"node": {"name": "load_sales"}, "time": "2026-03-02T06:30:00Z", "kind": "MODIFIED"},
		{"node": {"name": "publish"}, "time": "2026-03-01T07:30:00Z", "kind": "ADDED"}
	], "complete": true}`, "recentChanges")
	two := s.ask(`{ recentChanges(first: 2) { changes { node { name } } } }`)
	two.want(`[{"node": {"name": "draft"}}, {"node": {"name": "load_sales"}}]`, "recentChanges", "changes")
}

func TestRecentChangesSayWhichAreCosmetic(t *testing.T) {
	run := func(subject graph.Name, id string, at int64, sql string) graph.Delta {
		return graph.Delta{Subject: subject, Origin: "openlineage", Run: id, State: graph.Completed, Time: at,
			Content: graph.Content{SQL: sql, Dialect: "hive", Writes: []graph.Dataset{{Name: sales}}}}
	}
	const sql = "insert into mart.sales select id from ods.orders"
	s := serveStore(t,
		run(loadSales, "1", day1, sql),
		run(publish, "1", day1+hour, sql),
		run(draft, "1", day1+2*hour, sql),
		run(loadSales, "2", day2, "INSERT INTO mart.sales\nSELECT id FROM ods.orders -- all of them"),
		run(publish, "2", day2+hour, sql+" where id > 7"),
	)
	const query = `query($meaningful: Boolean!) {
		recentChanges(meaningful: $meaningful) { changes { node { name } kind cosmetic } } }`
	s.ask(query, "meaningful", false).want(`[
		{"node": {"name": "publish"}, "kind": "MODIFIED", "cosmetic": false},
		{"node": {"name": "load_sales"}, "kind": "MODIFIED", "cosmetic": true},
		{"node": {"name": "draft"}, "kind": "ADDED", "cosmetic": false}
	]`, "recentChanges", "changes")
	s.ask(query, "meaningful", true).want(`[
		{"node": {"name": "publish"}, "kind": "MODIFIED", "cosmetic": false},
		{"node": {"name": "draft"}, "kind": "ADDED", "cosmetic": false},
		{"node": {"name": "load_sales"}, "kind": "ADDED", "cosmetic": false}
	]`, "recentChanges", "changes")
}
