package platformtest

import "testing"

func TestATagReachesColumnsThatAnAnswerHasShown(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	s.send(batch(
		p.described("app.riders", "catalog", "text", "backend", []string{"mail"}),
		p.described("far.riders", "catalog", "text", "backend", []string{"contact"}),
		p.sqlTask("copy.sql", "insert into far.riders (contact) select mail from app.riders"),
	))
	const (
		mail  = `{namespace: %q, name: "ferry.app.riders", column: "mail"}`
		query = `{ lineage(of: ` + mail + `, direction: DOWNSTREAM, granularity: COLUMN) {
			nodes { node { ... on Column { path tags { name } } } } } }`
	)
	mutate(t, s.url, `defineTag(name: "pii")`)
	s.settle()
	s.expect("path:contact tags:[]", query, p.namespace)
	s.expect("path:contact tags:[]", query+" # again", p.namespace)
	mutate(t, s.url, `declare(changes: {kind: TAG, of: `+mail+`, value: "pii"})`, p.namespace)
	awaitAnswer(t, s.url, "path:contact tags:[map[name:pii]]", query+" # again", p.namespace)
}
