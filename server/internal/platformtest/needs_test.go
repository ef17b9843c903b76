package platformtest

import (
	"fmt"
	"strings"
	"testing"
)

// deskTraces use the column fee in each way that makes no value flow to an answer, and in one that does.
var deskTraces = []string{`
lib/desk server $POST http.route=/loans
  lib/desk client $DB=db db.query.text="insert into loans (fee, day) values (?, ?)"`, `
lib/desk server $POST http.route=/purge
  lib/desk client $DB=db db.query.text="delete from loans where fee=?"`, `
lib/desk server $POST http.route=/notes
  lib/desk client $DB=db db.query.text="select fee from loans where id = ?"
  lib/desk client $DB=db db.query.text="insert into notes (body) values (?)"`, `
lib/desk server $GET http.route=/days
  lib/desk client $DB=db db.query.text="select day from loans"`, `
lib/desk server $GET http.route=/all
  lib/desk client $DB=db db.query.text="select * from loans"`,
}

func TestEndpointsBreakForTheColumnsThatTheyName(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	spans, _ := spansOf(t, 1, deskTraces...)
	s.send(spans...)
	s.flushTraces()

	impact := ask[struct {
		Impact struct {
			TracedDays int
			Fixes      []struct {
				Stage string
				Node  named
				Needs []struct{ Uses []string }
			}
			Affected []struct {
				Effect string
				Node   named
			}
		}
	}](t, s.url, `{ impact(of: {name: "lib.public.loans#fee"}, change: DROP) {
		tracedDays fixes { stage node { name } needs { uses } } affected { effect node { name } } } }`).Impact
	var fixes []string
	for _, f := range impact.Fixes {
		fixes = append(fixes, fmt.Sprint(f.Stage, " ", f.Node.Name, " ", f.Needs[0].Uses))
	}
	const want = "FIRST POST /loans [WRITES], FIRST POST /notes [READS], " +
		"FIRST POST /purge [FILTERS], LATER GET /all [STAR]"
	if got := strings.Join(fixes, ", "); got != want || impact.TracedDays != 1 {
		t.Errorf("got %s after %d days, want %s after one", got, impact.TracedDays, want)
	}
	for _, a := range impact.Affected {
		if a.Effect == "BREAKS" && !strings.HasPrefix(a.Node.Name, "POST ") {
			t.Errorf("%s breaks", a.Node.Name)
		}
	}

	s.expect("needs:[map[dataStore:map[name:lib.public.loans]] map[dataStore:map[name:lib.public.notes]]]",
		`{ needs(of: {name: "POST /notes"}, direction: UPSTREAM) { needs { dataStore { name } } } }`)
	s.expect("traced:[map[callsPerDay:1 node:map[name:POST /notes] observedDays:1]]",
		`{ usage(of: {name: "lib.public.notes"}) { traced { node { name } callsPerDay observedDays } } }`)
}

// taskInLibrary returns the request that defines a task whose SQL runs in the schema lib.public of a server.
func taskInLibrary(namespace, id, server, sql string) request {
	database := object{"namespace": server, "schema": "lib.public"}
	task := object{"task": object{"namespace": namespace, "id": id, "sql": sql, "database": database}}
	return request{"POST", "/api/v1/lineage/batch?wait=applied", encode([]object{task})}
}

func TestEndpointsBreakWithTheFunctionsThatTheyCall(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.send(taskInLibrary("postgres://db:5432", "lib.public.fee_of(integer)", "postgres://db:5432",
		"create function fee_of(int) returns int language sql as $$ select fee from rates where id = $1 $$"))
	spans, _ := spansOf(t, 1, `
lib/desk server $GET http.route=/fees
  lib/desk client $DB=db db.query.text="select day, fee_of(id) from loans"`, `
lib/desk server $GET http.route=/far
  lib/desk client $DB=far db.query.text="select day, fee_of(id) from loans"`, deskTraces[3])
	s.send(spans...)
	s.flushTraces()
	s.expect("affected:[map[effect:BREAKS node:map[name:lib.public.fee_of(integer)]] "+
		"map[effect:BREAKS node:map[name:GET /fees]]]",
		`{ impact(of: {name: "lib.public.rates"}, change: DROP) { affected { effect node { name } } } }`)
}

func TestTruncatedSQLDoesNotReadItsOwnEndpoint(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	spans, _ := spansOf(t, 1, `
lib/desk server $POST http.route=/loans
  lib/desk client $DB=db db.query.text="insert into loans (id, fee) values (?, ?), (?,"`, `
lib/desk server $GET http.route=/fees
  lib/desk client $DB=db db.query.text="select id from loans where (fee > ? and"`)
	s.send(spans...)
	s.flushTraces()
	doubts := ask[struct {
		Impact struct{ Doubts []struct{ Message string } }
	}](t, s.url, `{ impact(of: {name: "lib.public.loans#fee"}, change: DROP) { doubts { message } } }`).Impact.Doubts
	if got := fmt.Sprint(doubts); len(doubts) != 2 || strings.Contains(got, " /") {
		t.Errorf("got the doubts %s, want two that name no endpoint", got)
	}
}
