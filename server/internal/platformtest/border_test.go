package platformtest

import (
	"fmt"
	"strings"
	"testing"

	"headwater/internal/testkit/longtest"
)

func TestBorderWithoutARuleIsNotSilent(t *testing.T) {
	g, eu, us, east, _ := twoRegions(t)
	p := newPlatform("nobodys")
	const query = `{ lineage(of: {name: "ferry.%s"}, direction: %s) { certain doubts { kind remedy } } }`
	us.send(batch(ran("fills", 0, p.tables("app.trips"), p.tables("mart.fares", "mart.tolls"))))
	g.expectAt(g.url, "certain:true", query, "app.trips", "DOWNSTREAM")

	eu.send(batch(ran("copies", 0, p.tables("mart.fares"), east.tables("far.fares"))))
	command := fmt.Sprintf("headwater admin namespace set '%s' 'us'", p.namespace)
	g.expectAt(g.url, command, query, "app.trips", "DOWNSTREAM")
	g.expectAt(g.url, command, query, "far.fares", "UPSTREAM")
	g.expectAt(g.url, "certain:true", query, "mart.tolls", "BOTH")
	if rows := strings.Join(findings(t, g.url, "connections"), "\n"); !strings.Contains(rows, "written in us") {
		t.Errorf("no owner is proposed:\n%s", rows)
	}

	for _, rule := range []string{`region: "us"`, `apart: true, was: "us"`} {
		mutate(t, g.url, `setNamespaceRule(namespace: %q, %s)`, p.namespace, rule)
		g.expectAt(g.url, "certain:true", query, "app.trips", "DOWNSTREAM")
	}
}

func TestContradictingSymlinksResolveAsOnOneServer(t *testing.T) {
	t.Parallel()
	p := newPlatform("db")
	s := newSpread(t, 1, p.namespace, "s3://lake")
	link := func(region int, job, table string) {
		symlink := p.table(table)
		symlink["type"] = "TABLE"
		facets := object{"symlinks": object{"identifiers": []object{symlink}}}
		location := object{"namespace": "s3://lake", "name": "fares", "facets": facets}
		event := ran(job, 0, p.tables("app."+job), []object{location})
		s.alone.send(batch(event))
		s.regions[region].send(batch(event))
	}
	compare := func(conflicts int) {
		t.Helper()
		s.settle()
		s.alone.settle()
		const query = `{ aliasConflicts { nodes { name { name } targets { name } } }
			search(query: "", kinds: [DATASTORE]) { nodes { name ... on DataStore { producers { name } } } } }`
		want, got := encode(newRespondent(t, s.alone.url).answer(query)), encode(newRespondent(t, s.url).answer(query))
		if got != want || strings.Count(got, `"targets"`) != conflicts || strings.Contains(got, "errors") {
			t.Errorf("want %d conflicts\none server: %s\nregions:    %s", conflicts, want, got)
		}
	}
	link(0, "first", "mart.fares")
	link(1, "second", "mart.fares")
	compare(0)
	link(2, "third", "mart.other")
	compare(1)
	s.mutate(`deleteNode(of: %s)`, refTo("jobs", "third"))
	compare(0)
}

func TestProducerCannotReachAnotherRegionsTableWithoutARule(t *testing.T) {
	g, eu, us, _, _ := twoRegions(t)
	p := newPlatform("private")
	us.send(batch(ran("own", 0, nil, p.tables("mart.fares"))))
	eu.send(batch(ran("other", 0, nil, platform{namespace: "region://us/" + p.namespace}.tables("mart.fares"))))
	g.expectAt(g.url, "producers:[map[name:own]]", `{ node(of: %s) { ... on DataStore { producers { name } } } }`,
		refTo(p.namespace, "ferry.mart.fares"))
}

// Jobs report random symlinks among a few tables, which form chains, forks and cycles, and then others.
func TestTangledSymlinksResolveAsOnOneServer(t *testing.T) {
	t.Parallel()
	p := newPlatform("db")
	s := newSpread(t, 2, p.namespace)
	for day := 8; day > 0; day-- {
		var events []any
		for schema := range longtest.Size(150, 30) {
			table := func() object { return p.table(fmt.Sprintf("s%d.t%d", schema, s.random.IntN(5))) }
			output := table()
			output["facets"] = object{"symlinks": object{"identifiers": []object{table()}}}
			job := fmt.Sprintf("s%d.j%d", schema, s.random.IntN(6))
			events = append(events, ran(job, day, []object{table()}, []object{output}))
		}
		s.send(batch(events...), jobOf)
	}
	s.settle()
	s.alone.settle()
	const query = `{ search(query: "", kinds: [DATASTORE], first: 1000) { nodes { name
		... on DataStore { producers { name } consumers { name } } } } }`
	want, got := newRespondent(t, s.alone.url).answer(query), newRespondent(t, s.url).answer(query)
	if want.(object)["errors"] != nil {
		t.Fatal(want)
	}
	differences("", want, got, func(path string, want, got any) { t.Errorf("%s: got %v, want %v", path, got, want) })
}

// A job stops, and one in another region begins to fill its table from a like-named table of another database.
func TestSuccessionDoesNotDependOnRegions(t *testing.T) {
	t.Parallel()
	east, west := newPlatform("east"), newPlatform("west")
	s := newSpread(t, 1, east.namespace, west.namespace)
	for day := range 8 {
		region, source, name := 0, east, "old"
		if day < 5 { // days ago
			region, source, name = 1, west, "new"
		}
		deployed := ran("collect", day, source.tables("app.trips"), east.tables("all.trips"))
		deployed["job"].(object)["namespace"] = name
		events := batch(deployed, ran(name, day, source.tables("app.rates"), east.tables("all.fares")))
		s.alone.send(events)
		s.regions[region].send(events)
	}
	s.settle()
	s.alone.settle()
	for table, want := range map[string]int{"all.fares": 1, "all.trips": 2} {
		query := fmt.Sprintf(`{ node(of: {name: "ferry.%s"}) { ... on DataStore { producers { name } } } }`, table)
		for who, url := range map[string]string{"one server": s.alone.url, "the gateway": s.url} {
			if got := encode(newRespondent(t, url).answer(query)); strings.Count(got, `"name"`) != want {
				t.Errorf("%s, at %s: got %s, want %d producers", table, who, got, want)
			}
		}
	}
}
