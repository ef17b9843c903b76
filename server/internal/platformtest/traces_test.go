package platformtest

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.opentelemetry.io/collector/pdata/ptrace"

	"headwater/internal/spantext"
	"headwater/internal/testkit/longtest"
)

// libraryTraces have a call of each kind. Every service has its own database.
var libraryTraces = []string{`
lib/web client language=webjs page.url=https://lib.example/me $GET url.full=https://lib.example/api/account
  lineage.Due=/account#due
  lib/desk server $GET http.route=/account lineage.due=/fines/{fine}#sum
    lib/desk client $GET url.full=http://localhost:15001/v2/penalties/41
      lib/fines server $GET http.route=/fines/{fine} server.address=10.0.0.7 lineage.sum=fines#amount
        lib/fines client $DB=fines db.query.text="select amount, day from fines"
    lib/desk client rpc.service=lib.Books rpc.method=Titles
      lib/books server rpc.service=lib.Books rpc.method=Titles
        lib/books client $DB=books db.query.text="select title from books"
    lib/desk client $POST url.full=https://people.example/graphql
      lib/people server $POST http.route=/graphql graphql.operation.type=query graphql.operation.name=Reader
        lib/people client $DB=people db.query.text="select mail from readers"
    lib/desk client $GET url.full=https://rates.example/rates/7`, `
lib/desk server $POST http.route=/borrow
  lib/desk client $POST url.full=http://loans/loans
    lib/loans server $POST http.route=/loans
      lib/loans client $DB=loans db.query.text="insert into loans (book) values (1)"
      lib/loans producer messaging.system=aws_sns $TO=lent
        lib/mail consumer messaging.system=aws_sqs $TO=letters
          lib/mail client $DB=mail db.query.text="insert into sent (book) values (1)"
      lib/loans producer $KAFKA $TO=events
        lib/stats consumer $KAFKA $TO=events
          lib/stats client $DB=stats db.query.text="insert into counts (n) values (1)"`, `
lib/audit consumer messaging.system=aws_sqs $TO=checks link=2/5
  lib/audit client $DB=audit db.query.text="insert into checked (book) values (1)"`, `
lib/archive consumer $KAFKA $TO=events
  lib/archive client $DB=archive db.query.text="insert into kept (book) values (1)"`, `
lib/rates server $GET http.route=/rates/{day} url.scheme=https server.address=rates.example parent=99
  lib/rates client $DB=rates db.query.text="select rate from rates"`,
}

var spanShorthands = strings.NewReplacer(
	"$GET", "http.request.method=GET", "$POST", "http.request.method=POST", "$TO", "messaging.destination.name",
	"$DB", "db.system.name=postgresql db.namespace=lib server.address",
	"$KAFKA", "messaging.system=kafka server.address=bus.example",
)

// spansOf returns a request for each span of some traces, and the service that sends it.
func spansOf(t *testing.T, firstID int, texts ...string) (requests []request, services []string) {
	t.Helper()
	for i, text := range texts {
		whole, err := spantext.Parse(uint64(firstID+i), spanShorthands.Replace(strings.TrimSpace(text)))
		if err != nil {
			t.Fatal(err)
		}
		for _, span := range whole.ResourceSpans().All() {
			one := ptrace.NewTraces()
			span.CopyTo(one.ResourceSpans().AppendEmpty())
			body, err := new(ptrace.JSONMarshaler).MarshalTraces(one)
			if err != nil {
				t.Fatal(err)
			}
			service, _ := span.Resource().Attributes().Get("service.name")
			requests = append(requests, request{method: http.MethodPost, path: "/v1/traces", body: string(body)})
			services = append(services, service.Str())
		}
	}
	return requests, services
}

func (s *site) flushTraces() {
	s.t.Helper()
	if err := s.region.Traces.Flush(s.t.Context()); err != nil {
		s.t.Fatal(err)
	}
	s.settle()
}

// differsWithTraces is spread.differs for traces that cross regions.
var differsWithTraces = regexp.MustCompile(strings.Join([]string{
	// Each region lists its services in a process of its own, which lists and counts of all processes include.
	`name: "services"`, `browse\(kind: PROCESS`, `search\(query: ""`, `report\(name: "quality"`, `recentChanges`,
	`^Process.reportedBy .*"application"`,
	// The facets of services and the aliases of endpoints record how regions have met.
	`^<nil>\..* of query { node\(`, `^DataStore.aliases .*namespace: "(service|kafka|aws)`,
	// A caller's region has only the client's side of a call's duration.
	`^Traffic\.p\d\d`,
}, "|"))

// sendTraces sends the spans of libraryTraces in random order, those of each service to a random region.
func (s *spread) sendTraces() {
	spans, services := spansOf(s.t, 1, libraryTraces...)
	for _, i := range s.random.Perm(len(spans)) {
		s.alone.send(spans[i])
		s.place(services[i]).send(spans[i])
	}
	for _, at := range append(slices.Clone(s.regions), s.alone) {
		at.flushTraces()
	}
}

// traceQueries returns queries about the whole graph, and about each data store and column of a server.
func traceQueries(t *testing.T, url string) []string {
	const node = "id namespace name"
	queries := []string{
		`{ search(query: "", kinds: [DATASTORE], first: 100) { nodes { ` + node + ` } } }`,
		`{ serviceMap { services { service { ` + node + ` } } edges { from to use traffic { calls } } certain } }`,
	}
	stores := ask[struct {
		Search struct {
			Nodes []struct {
				Namespace, Name string
				Columns         struct{ Nodes []named }
			}
		}
	}](t, url, `{ search(query: "", kinds: [DATASTORE], first: 100) {
		nodes { namespace name ... on DataStore { columns(first: 10) { nodes { path } } } } } }`).Search.Nodes
	for _, store := range stores {
		ref := refTo(store.Namespace, store.Name)
		queries = append(queries,
			fmt.Sprintf(`{ node(of: %s) { ... on DataStore { kind producers { name } consumers { name } } } }`, ref),
			fmt.Sprintf(`{ impact(of: %s) { affected { cause node { %s } } } }`, ref, node))
		roots := []string{ref}
		for _, c := range store.Columns.Nodes {
			column := refTo(store.Namespace, store.Name+"#"+c.Path)
			queries = append(queries, fmt.Sprintf(`{ impact(of: %s, change: DROP) {
				fixes { stage node { %s } needs { uses statement } } } }`, column, node))
			roots = append(roots, column+", granularity: COLUMN")
		}
		for _, root := range roots {
			queries = append(queries, fmt.Sprintf(`{ lineage(of: %s, direction: BOTH, depth: 20) { certain
				nodes { upstream downstream node { %s } }
				edges { from to kinds coarse sources { process { name } } } } }`, root, node))
		}
	}
	return queries
}

func TestTracesOverRegionsAnswerAsOneServer(t *testing.T) {
	longtest.SkipShortRace(t)
	for seed := range uint64(longtest.Size(20, 2)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			s := newSpread(t, seed)

			// The spans arrive in any order while no gateway runs, and one region restarts before they are linked.
			s.stop()
			s.sendTraces()
			s.regions[s.random.IntN(3)].restart()
			s.start()

			const reached = `{ lineage(of: {name: %q}, depth: 20 %s) { nodes { node { name } } } }`
			awaitAnswer(t, s.url, "name:/me", reached, "lib.public.fines#amount", "granularity: COLUMN")
			awaitAnswer(t, s.url, "name:POST /borrow", reached, "lib.public.checked", "")
			one, many := newRespondent(t, s.alone.url), newRespondent(t, s.url)
			compare := func() {
				for _, query := range traceQueries(t, s.alone.url) {
					want := one.answer(query)
					if want.(object)["errors"] != nil {
						t.Fatalf("%s: %s", query, encode(want))
					}
					until(t, func() (found string) {
						differences("", want, many.answer(query), func(_ string, want, got any) {
							found += fmt.Sprintf("%s\none server: %s\nregions: %s\n", query, encode(want), encode(got))
						})
						return found
					})
				}
			}
			compare()
			s.place("desk").restart()
			compare()
		})
	}
}

func TestDeploymentsInTwoRegionsStayApart(t *testing.T) {
	t.Parallel()
	const deployed = `
lib/%s server $GET http.route=/account
  lib/%[1]s client $GET url.full=http://localhost:8080/fines
    lib/fines server $GET http.route=/fines server.address=localhost server.port=8080
      lib/fines client $DB=localhost db.query.text="select amount from fines"`
	g := newGateway(t)
	eu, us := g.addRegion("eu"), g.addRegion("us")
	desk := fmt.Sprintf(deployed, "desk")
	spans, _ := spansOf(t, 1, desk, desk, fmt.Sprintf(deployed, "audit"))

	// Each desk uses its own region. The audit in eu has the same address for a tunnel to us.
	eu.send(slices.Concat(spans[:4], spans[8:10])...)
	us.send(slices.Concat(spans[4:8], spans[10:])...)
	eu.flushTraces()
	us.flushTraces()
	const query = `{ lineage(of: {region: %q, namespace: "service://lib/%s", name: "GET /account"}, depth: 5,
		direction: UPSTREAM) { nodes { node { region } } } }`
	for _, c := range [][3]string{{"eu", "audit", "us"}, {"eu", "desk", "eu"}, {"us", "desk", "us"}} {
		const nodes = "nodes:[map[node:map[region:%s]] map[node:map[region:%s]] map[node:map[region:%[2]s]]]"
		awaitAnswer(t, g.url, fmt.Sprintf(nodes, c[0], c[2]), query, c[0], c[1])
	}
}
