package platformtest

import "testing"

func TestDeclarationOnAMentionedTableIsAModification(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	s.send(p.report(events, 0))

	// The second declaration has an earlier report about the table before it, and the first has none.
	for _, owner := range []string{"ann", "bob"} {
		ask[any](t, s.url, `mutation { declare(changes: [{kind: OWNER, value: %q,
			of: {namespace: %q, name: "ferry.app.trips"}}]) { position } }`, owner, p.namespace)
		for _, meaningful := range []bool{false, true} {
			type change struct {
				Kind string
				Node named
			}
			answer := ask[struct{ RecentChanges struct{ Changes []change } }](t, s.url,
				`{ recentChanges(meaningful: %t) { changes { kind node { name } } } }`, meaningful)
			latest := answer.RecentChanges.Changes[0]
			if latest.Node.Name != "ferry.app.trips" || latest.Kind != "MODIFIED" {
				t.Errorf("after declaring %s, with meaningful %t, the latest change is %+v", owner, meaningful, latest)
			}
		}
	}
}
