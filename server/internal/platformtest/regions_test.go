package platformtest

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/demo/shop"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/querygen"
)

var regionNames = []string{"eu", "us", "ap"}

// aboutTheCluster has the queries whose answers describe the regions or the rules that join them, which one server has not.
var aboutTheCluster = []string{"regions", "catalog", "catalogFile", "compareCatalogFile", "regionCopies", "deadLetters"}

// aboutTheGraph has all others. A new query must be added to one of the lists.
var aboutTheGraph = strings.Fields(`node search browse incidents reports report lineage overview recentChanges runs health rootCause deadlines usage reads
	materializedViewUsage lineageCheck sqlChain flowFlags tagged tagSettings tagRuleDryRun impact backfill analyzeSql paths serviceMap
	aliasConflicts notificationRules notificationReceivers notifications notificationDryRun announcements runLineage
	nodes reaches combinedLineage doubtCauses needs`)

// uncompared has the fields that are left out, each with the reason.
var uncompared = map[string]string{
	"Lineage.groups":           "they are the regions",
	"NodeGroup.count":          "of a schema that several regions report, it is the largest of their counts",
	"Doubt.nodes":              "they are the first few by ID",
	"FlowFlag.number":          "it is a version of the catalog",
	"NotificationDryRun.from":  "it is the time of the query",
	"RunLineage.retainedSince": "it follows from the time of the query",
	"Notification.link":        "it has the address of the server",
}

// A spread sends the same messages to one server, and at random to three regions.
type spread struct {
	*cluster
	alone  *site
	random *rand.Rand
	// places has the region of each table, and of each source of a job.
	places map[string]*site
	// differs, unless nil, matches the "field of query" for which regions may answer differently.
	differs *regexp.Regexp
}

func newSpread(t *testing.T, seed uint64, namespaces ...string) *spread {
	s := &spread{newGateway(t), newSite(t), rand.New(rand.NewPCG(seed, 44)), map[string]*site{}, nil}
	for _, name := range regionNames {
		s.addRegion(name)
	}
	for _, namespace := range namespaces {
		mutate(t, s.url, `setNamespaceRule(namespace: %q, region: %q)`, namespace, regionNames[s.random.IntN(3)])
	}
	return s
}

func (s *spread) place(subject string) *site {
	if s.places[subject] == nil {
		s.places[subject] = s.regions[s.random.IntN(3)]
	}
	return s.places[subject]
}

// send sends a listing or a batch, whose messages are divided by their subjects.
func (s *spread) send(r request, subject func(message string) string) {
	s.t.Helper()
	s.alone.send(r)
	var listing struct {
		Kind  string            `json:"kind"`
		Items []json.RawMessage `json:"items"`
	}
	var into any = &listing.Items
	if r.method == http.MethodPut {
		into = &listing
	}
	if err := json.Unmarshal([]byte(r.body), into); err != nil {
		s.t.Fatal(err)
	}
	parts := map[*site][]json.RawMessage{}
	for _, message := range listing.Items {
		at := s.place(subject(string(message)))
		parts[at] = append(parts[at], message)
	}
	for _, at := range s.regions {
		if listing.Items = parts[at]; len(listing.Items) > 0 {
			r.body = encode(into)
			at.send(r)
		}
	}
}

// mutate makes a change at both.
func (s *spread) mutate(call string, arguments ...any) {
	s.t.Helper()
	mutate(s.t, s.alone.url, call, arguments...)
	mutate(s.t, s.url, call, arguments...)
}

// queries returns a query for all fields of each node, and all other queries about some nodes. values are as for querygen.New.
func (s *spread) queries(nodes, refs []string, values map[string][]string) (queries []string) {
	var reports []string
	for _, r := range ask[struct{ Reports []named }](s.t, s.url, `{ reports { name } }`).Reports {
		reports = append(reports, fmt.Sprintf("%q", r.Name))
	}
	now := fmt.Sprintf("%q", time.Now().Format(time.RFC3339Nano))
	all := map[string][]string{
		"report.name": reports, "first": {"400"}, "depth": {"9"}, "asOf": {"", now}, "at": {now}, "tag": {"", `"pii"`}, "health.of": {"$ids"},
		"limit": {"400"}, "backfill.first": {""}, "backfill.last": {""}, "paths.first": {"10"}, "deadlines.first": {"2"}, "rootCause.first": {"20"},
		"tagRuleDryRun.first": {"100"}, "incidents.first": {"3"}, "browse.kind": {"DATASTORE", "PROCESS"},
		"overview.by": {"NAMESPACE", "DATABASE", "SCHEMA"}, "lineage.direction": {"BOTH"}, "recentChanges.meaningful": {"false", "true"},
		"tagRuleDryRun.rules": {`{name: "r", tag: "pii", column: "mail"}`}, "notificationDryRun.rule": {`{match: {name: "*"}, receiver: "none",
			events: [FAILED_RUN, MISSING_RUN, LATE_PARTITION, FAILED_TEST, ROW_DROP, SCHEMA_CHANGE, SQL_CHANGE]}`},
	}
	maps.Copy(all, lookUpArguments(refs))
	maps.Copy(all, values)
	g := querygen.New(s.t, "../../../schema.graphql", refs, all)
	node := g.Schema.Query.Fields.ForName("node")
	for _, ref := range slices.Concat(nodes, refs) {
		queries = append(queries, g.Operation("query", "node(of: "+ref+")", node))
	}

	for field := range uncompared {
		g.Without[field] = true
	}
	for _, kind := range append(g.Schema.GetPossibleTypes(g.Schema.Types["Node"]), g.Schema.Types["Node"]) {
		for _, f := range kind.Fields {
			g.Without[kind.Name+"."+f.Name] = !slices.Contains([]string{"id", "namespace", "name", "path"}, f.Name)
		}
	}
	for _, f := range g.Schema.Query.Fields {
		switch {
		case slices.Contains(aboutTheGraph, f.Name):
			for _, call := range g.Calls(f) {
				queries = append(queries, g.Operation("query", call, f))
			}
		case !strings.HasPrefix(f.Name, "__") && !slices.Contains(aboutTheCluster, f.Name):
			s.t.Errorf("this test does not know the query %s", f.Name)
		}
	}
	return queries
}

var fieldPattern = regexp.MustCompile(`^query { (\w+)`)

// compare asks both all queries until the answers are equal: reports and indexes of words are computed in the background.
func (s *spread) compare(refs []string, values map[string][]string) {
	s.settle()
	for _, at := range append(slices.Clone(s.regions), s.alone) {
		if at.settle() == 0 {
			s.t.Fatalf("%s got no message; take another seed", at.config.Region)
		}
	}
	one, many := newRespondent(s.t, s.alone.url), newRespondent(s.t, s.url)
	var nodes []string
	for name := range one.ids {
		namespace, name, _ := strings.Cut(name, " ")
		nodes = append(nodes, fmt.Sprintf("{namespace: %q, name: %q}", namespace, name))
	}
	pending, found, answered := s.queries(nodes, refs, values), map[string]string{}, map[string]bool{}
	for deadline := time.Now().Add(*patience); len(pending) > 0; time.Sleep(100 * time.Millisecond) {
		clear(found)
		pending = slices.DeleteFunc(pending, func(query string) bool {
			equal, field := true, fieldPattern.FindStringSubmatch(query)[1]
			want, got := one.answer(one.withIDs(query)), many.answer(many.withIDs(query))
			answered[field] = answered[field] || want.(object)["errors"] == nil
			differences("", want, got, func(path string, want, got any) {
				call, _, _ := strings.Cut(query, "\n")
				if s.differs != nil && s.differs.MatchString(path+" of "+call) {
					return
				}
				equal, found[path] = false, fmt.Sprintf("%.200s\n\tone server: %.500s\n\tregions:    %.500s", call, encode(want), encode(got))
			})
			return equal
		})
		if time.Now().After(deadline) {
			break
		}
	}
	for _, field := range aboutTheGraph {
		if !answered[field] {
			s.t.Errorf("no call of %s was answered; give it other arguments", field)
		}
	}
	for _, path := range slices.Sorted(maps.Keys(found)) {
		s.t.Errorf("%s of %s", path, found[path])
	}
}

// withIDs replaces $ids in a query by those of all nodes.
func (r *respondent) withIDs(query string) string {
	return strings.ReplaceAll(query, "$ids", encode(slices.Collect(maps.Values(r.ids))))
}

var patience = flag.Duration("patience", 5*time.Minute, "how long answers over regions may differ from those of one server")

// toolOf returns the tool that a message of the ferry line is about, or else the message.
func toolOf(message string) string {
	if strings.Contains(message, `"dataStore"`) {
		return message
	}
	for _, tool := range []string{"airflow", "cron"} {
		if strings.Contains(message, tool) {
			return tool
		}
	}
	return "dbt"
}

func TestRegionsAnswerEveryQueryAsOneServer(t *testing.T) {
	longtest.SkipShortRace(t)
	for seed := range uint64(longtest.Size(4, 1)) {
		t.Run(fmt.Sprint("ferry/", seed), func(t *testing.T) { compareFerry(t, seed, false) })
		t.Run(fmt.Sprint("traces/", seed), func(t *testing.T) { compareFerry(t, seed, true) })
	}
	for seed := range uint64(longtest.Size(2, 1)) {
		t.Run(fmt.Sprint("shop/", seed), func(t *testing.T) { compareShop(t, seed) })
	}
}

func refTo(namespace, name string) string {
	if table, column, ok := strings.Cut(name, "#"); ok {
		return fmt.Sprintf(`{namespace: %q, name: %q, column: %q}`, namespace, table, column)
	}
	return fmt.Sprintf(`{namespace: %q, name: %q}`, namespace, name)
}

func compareFerry(t *testing.T, seed uint64, withTraces bool) {
	t.Parallel()
	p := newPlatform("db")
	s := newSpread(t, seed, p.namespace)
	ref := func(name string) string { return refTo(p.namespace, "ferry."+name) }
	for night := range nights {
		for _, source := range allSources {
			s.send(p.report(source, night), func(message string) string {
				if strings.Contains(message, " (view)") { // a log counts the reads behind the views of its own region
					return log + "dbt"
				}
				if toolOf(message) == message { // a table
					return fmt.Sprint(source, len(message)%2) // few places, since a listing must not become empty
				}
				return source + toolOf(message)
			})
		}
	}
	s.send(batch(
		p.sqlTask("copy.sql", "create table far.riders as select * from app.riders"),
		p.sqlTask("again.sql", "create table far.again as select * from far.riders"),
		p.sqlTask("joined.sql", "create table far.joined as select mail, fare from far.again, app.trips"),
		p.query(p.began(nights-1, 30), "ann", "select contact from crm.people"),
		p.query(p.began(nights-1, 31), "bob", "select phone from far.again"),
	), func(message string) string { return message })
	var traced []string
	if withTraces {
		s.sendTraces()
		s.differs, traced = differsWithTraces, []string{`{name: "lib.public.fines#amount"}`, `{name: "lib.public.sent"}`}
	}
	s.mutate(`defineTag(name: "pii")`)
	s.mutate(`setTagRules(rules: {name: "mail", tag: "pii", column: "mail", match: {namespace: %q, name: "ferry.app.*"}})`, p.namespace)
	s.mutate(`setDeadline(name: "books", of: %s, at: "06:00")`, ref("books.entries"))
	s.mutate(`announceChange(of: %s, text: "Fares will be in cents.")`, ref("app.trips"))
	s.mutate(`flagFlow(kind: WRONG, from: %s, to: %s)`, ref("mart.fares"), ref("books.entries"))
	s.mutate(`declare(changes: {kind: OWNER, of: %s, value: "ann"})`, ref("app.trips"))
	s.compare(append(traced,
		ref("app.trips"), ref("stage.trips"), ref("mart.fares"), ref("mart.tolls"), ref("books.entries"), ref("far.again"),
		ref("app.riders#mail"), ref("mart.fares#net"), ref("far.joined#mail"),
		refTo("dbt-db", "ferry.mart.line.fares"), refTo("repo-db", "cron/export.sql"),
	), map[string][]string{
		"query": {`""`, `"mail"`, `"again mail"`, `"fares"`, `"ridres"`}, "paths.to": {ref("books.entries")},
		"analyzeSql.namespace": {fmt.Sprintf("%q", p.namespace)}, "analyzeSql.sql": {`"insert into ferry.far.riders select * from ferry.far.again"`},
	})
}

func compareShop(t *testing.T, seed uint64) {
	t.Parallel()
	now := time.Now()
	events, err1 := shop.Events(now)
	night, zone, err2 := shop.Night(now)
	applications, err3 := shop.Requests()
	queries, err4 := shop.QueryLog(now)
	if err := errors.Join(err1, err2, err3, err4); err != nil {
		t.Fatal(err)
	}
	var messages []any
	for _, e := range events {
		messages = append(messages, json.RawMessage(e))
	}
	for _, e := range night {
		messages = append(messages, json.RawMessage(e.Body))
	}

	var namespaces []string
	for _, found := range regexp.MustCompile(`"namespace":"(\w+://[^"]+)"`).FindAllStringSubmatch(encode(messages), -1) {
		namespaces = append(namespaces, found[1])
	}
	slices.Sort(namespaces)
	s := newSpread(t, seed, slices.Compact(namespaces)...)
	s.send(batch(messages...), jobOf)
	for _, r := range append(applications, queries) {
		for _, at := range []*site{s.alone, s.place("applications")} {
			res, err := http.Post(at.url+r.Path, r.ContentType, bytes.NewReader(r.Body))
			if err != nil || res.Body.Close() != nil || res.StatusCode != http.StatusOK {
				t.Fatal(r.Path, res, err)
			}
		}
	}
	for _, at := range append(slices.Clone(s.regions), s.alone) {
		if err := at.region.Traces.Flush(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	s.mutate(`defineTag(name: "pii", level: "confidential")`)
	s.mutate(`setDeadline(name: "cash", of: %s, at: %q, timeZone: %q)`, refTo(shop.Namespace, shop.CashTable), shop.CashDue, zone)
	var jobs []string
	for _, e := range night {
		var event struct {
			Job struct{ Namespace, Name string }
		}
		if json.Unmarshal(json.RawMessage(e.Body), &event) == nil && event.Job.Name != "" {
			jobs = append(jobs, refTo(event.Job.Namespace, event.Job.Name))
		}
	}
	slices.Sort(jobs)
	s.compare([]string{
		refTo(shop.Namespace, shop.CashTable), refTo(shop.Namespace, shop.Table+"#"+shop.Column), refTo(shop.Office, shop.Page+"#"+shop.Field),
	}, map[string][]string{
		"query": {`"net revenue"`, `"cash"`}, "paths.to": {refTo(shop.Office, shop.Page)}, "depth": {"3"},
		"runLineage.of": slices.Compact(jobs),
		// The report on security has the tags that leave their region, and a first report of many services is named after any.
		"report.name": {`"heat"`, `"cost"`, `"unused"`, `"layers"`, `"quality"`, `"drift"`, `"connections"`}, "recentChanges.meaningful": {"false"},
	})
}

// jobOf returns the job of an event, or else the event. Its parent and its predecessors may report to other regions.
func jobOf(event string) string {
	var e struct {
		Job struct{ Namespace, Name string }
	}
	if json.Unmarshal([]byte(event), &e) != nil || e.Job.Name == "" {
		return event
	}
	return fmt.Sprint(e.Job)
}
