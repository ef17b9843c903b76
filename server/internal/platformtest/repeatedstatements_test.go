package platformtest

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/server"
)

// sourcesOfV returns the columns in the schema raw from which the column v of a table has its values.
func sourcesOfV(t *testing.T, url string, p platform, table string) string {
	type answer struct {
		Lineage struct {
			Nodes []struct{ Node struct{ Name, Path string } }
		}
	}
	found := map[string]bool{}
	for _, n := range ask[answer](t, url, `{ lineage(of: {namespace: %q, name: %q, column: "v"}, direction: UPSTREAM,
		granularity: COLUMN, depth: 9) { nodes { node { name ... on Column { path } } } } }`,
		p.namespace, "ferry."+table).Lineage.Nodes {
		if name, ok := strings.CutPrefix(n.Node.Name, "ferry.raw."); ok {
			found[name+"."+n.Node.Path] = true
		}
	}
	return strings.Join(slices.Sorted(maps.Keys(found)), " ")
}

func TestStatementThatOneScriptRepeatsOnChangedTables(t *testing.T) {
	t.Parallel()
	s := newSite(t, func(*server.RegionConfig) {})
	const byPosition, staged = "insert into dw.t select x, y from raw.a", "insert into dw.t select v from dw.stage"
	const byName = "insert into dw.t (w) select x from raw.a"
	const shifted = "create table dw.t (w int, v int); " + byPosition +
		"; alter table dw.t drop column w; alter table dw.t add column z int; " + byPosition
	const restaged = "create table dw.t (v int); create table dw.stage as select v from raw.a; " + staged +
		"; drop table dw.stage; create table dw.stage as select v from raw.b; " + staged
	for i, c := range []struct{ script, table, want, wantLater string }{
		{shifted, "dw.t", "a.x a.y", "a.x"},
		{shifted + "; alter table dw.t rename to u; create table dw.t (v int)", "dw.u", "a.x a.y", ""},
		{restaged, "dw.t", "a.v b.v", "b.v"},
		{"create table dw.t (w int); " + byName + "; alter table dw.t rename column w to v; " +
			"alter table dw.t add column w int; " + byName, "dw.t", "a.x", ""},
	} {
		for _, singly := range []bool{false, true} {
			p := newPlatform(fmt.Sprint("db", i, singly))
			statements := strings.Split(c.script, "; ")
			var queries []any
			for minute, statement := range statements {
				queries = append(queries, p.query(p.start.Add(time.Duration(minute)*time.Minute), "ann", statement))
				if singly || minute == len(statements)-1 {
					s.send(batch(queries...))
					s.settle()
					queries = nil
				}
			}
			if got := sourcesOfV(t, s.url, p, c.table); got != c.want {
				t.Errorf("%s (singly: %t): the sources are %q, want %q", c.script, singly, got, c.want)
			}
			if c.wantLater == "" {
				continue
			}

			// A regular job shows what it does now.
			s.send(batch(p.query(p.start.Add(24*time.Hour), "ann", statements[len(statements)-1])))
			s.settle()
			if got := sourcesOfV(t, s.url, p, c.table); got != c.wantLater {
				t.Errorf("%s (singly: %t): a day later, the sources are %q", c.script, singly, got)
			}
		}
	}
}
