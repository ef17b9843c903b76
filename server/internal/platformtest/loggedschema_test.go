package platformtest

import (
	"testing"
	"time"
)

// A log does not always tell that a statement has failed. The next description does, also if another region takes it.
func TestADescriptionCorrectsTheLogOfAnotherRegion(t *testing.T) {
	t.Parallel()
	for _, home := range []string{"eu", "us"} {
		g, p := newGateway(t), newPlatform("db")
		eu, us := g.addRegion("eu"), g.addRegion("us")
		mutate(t, g.url, `setNamespaceRule(namespace: %q, region: %q)`, p.namespace, home)
		riders := refTo(p.namespace, "ferry.app.riders")
		described := batch(p.described("app.riders", "catalog", "text", "backend", []string{"mail", "phone"}))
		us.send(batch(p.query(p.start, "ann", "create table app.riders (mail text, phone text)")))
		eu.send(described)
		g.expectAt(g.url, "nodes:[map[path:mail] map[path:phone]]", columnsQuery, riders)

		us.send(batch(p.query(time.Now(), "ann", "alter table app.riders drop column phone")))
		g.expectAt(g.url, "nodes:[map[path:mail]]", columnsQuery, riders)

		eu.send(described)
		g.expectAt(g.url, "nodes:[map[path:mail] map[path:phone]]", columnsQuery, riders)
	}
}
