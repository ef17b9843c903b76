package platformtest

import (
	"fmt"
	"strings"
	"testing"
)

func TestARegionThatIsDownIsNoMissingConnection(t *testing.T) {
	t.Parallel()
	g, p := newGateway(t), newPlatform("db")
	eu, us := g.addRegion("eu"), g.addRegion("us")
	eu.send(batch(p.described("app.a", "catalog", "text", "ann", []string{"id"})))
	us.send(batch(p.sqlTask("copy", "insert into app.b (id) select id from app.a")))
	us.settle()
	eu.stop()
	for _, name := range []string{"drift", "connections"} {
		until(t, func() string {
			got := fmt.Sprint(ask[any](t, g.url, `{ report(name: %q) { notes rows { kind } } }`, name))
			if !strings.Contains(got, "did not respond") || strings.Contains(got, "connected") {
				return got
			}
			return ""
		})
	}
}

func TestAnUnchangedSnapshotShowsThatARegionIsDown(t *testing.T) {
	t.Parallel()
	g, p := newGateway(t), newPlatform("db")
	eu := g.addRegion("eu")
	eu.send(batch(p.sqlTask("copy", "insert into app.b (id) select id from app.a")))
	g.settle()
	expect := func(want string) {
		t.Helper()
		until(t, func() string {
			got := fmt.Sprint(ask[any](t, g.url, `{ report(name: "layers") { gaps { region } } }`))
			if !strings.Contains(got, want) {
				return got
			}
			return ""
		})
	}
	expect("gaps:[]")
	eu.stop()
	expect("region:eu")
}
