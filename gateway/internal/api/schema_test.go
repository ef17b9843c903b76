package api

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/vektah/gqlparser/v2"
	"github.com/vektah/gqlparser/v2/ast"
)

func loadedSchema() *ast.Schema { return NewExecutableSchema(Config{}).Schema() }

// ownTypes returns the types of the schema that are not built into GraphQL.
func ownTypes(s *ast.Schema) []*ast.Definition {
	var types []*ast.Definition
	for _, d := range s.Types {
		if !d.BuiltIn {
			types = append(types, d)
		}
	}
	return types
}

func TestSchemaIsDescribed(t *testing.T) {
	undescribed := func(what, description string) {
		if strings.TrimSpace(description) == "" {
			t.Errorf("%s has no description", what)
		}
	}
	for _, d := range ownTypes(loadedSchema()) {
		undescribed(d.Name, d.Description)
		for _, f := range d.Fields {
			if strings.HasPrefix(f.Name, "__") {
				continue
			}
			undescribed(d.Name+"."+f.Name, f.Description)
			for _, a := range f.Arguments {
				undescribed(fmt.Sprintf("%s.%s(%s:)", d.Name, f.Name, a.Name), a.Description)
			}
		}
		for _, v := range d.EnumValues {
			undescribed(d.Name+"."+v.Name, v.Description)
		}
	}
}

// queryOfEveryField selects every field of the schema.
const queryOfEveryField = `query($ds: NodeRef!, $col: NodeRef!, $job: NodeRef!, $from: NodeRef!) {
	node(of: $ds) { ...all }
	search(query: "", kinds: [DATASTORE, COLUMN, PROCESS], first: 3) { nodes { ...all } edges { cursor namesakes node { ...all } } pageInfo { hasNextPage hasPreviousPage startCursor endCursor } totalCount similar { id } indexing }
	lineage(of: $col, direction: BOTH, granularity: COLUMN, depth: 3, limit: 5, filter: {passThrough: true}) {
		root { ...all } roots { ...all }
		nodes { node { ...all } distance upstream downstream }
		edges { from to kinds coarse crossRegion viaGlobal activity lastRunAt probe sources { process { id } declaration { who } origin authority since kinds expression operators { kind snippet } provisional } }
		groups(by: TAG) { groups { ...group } flows { from to count } }
		complete certain doubts { ...doubt } truncated { reason after } changed gaps { region reason } hidden { temporary unimportant filtered unseen } revision
	}
	nodes(of: [$ds, $col]) { results { node { ...all } error { code message candidates } } gaps { region } }
	reaches(pairs: {from: $from, to: $ds}) { answer distance doubts { ...doubt } error { code } }
	combinedLineage(of: [$ds, $job]) { complete }
	overview(by: SCHEMA, open: ["eu"]) { ...graph dataStores { id } complete certain doubts { ...doubt } gaps { region reason } }
	paths(from: $from, to: $ds, first: 2) { paths nodes { ...all } complete certain doubts { ...doubt } gaps { region reason } }
	recentChanges(first: 1) { changes { node { id } time kind cosmetic others } complete certain doubts { ...doubt } gaps { region reason } }
	usage(of: $ds) { from logged reads readsOfUnknownColumns users lastRead days { day reads } columns { path reads } traced { kind }
		complete certain doubts { ...doubt } gaps { region } }
	reads(of: $ds) { from audited readers { user dataStore { id } tags reads lastRead } next complete certain doubts { ...doubt } gaps { region }
		reads { time user dataStore { id } through tags columns allColumnsKnown statement } }
	materializedViewUsage { from views { view { id } queries lastChosen } complete certain doubts { ...doubt } gaps { region } }
	lineageCheck { from jobs unknownFolders disagreements { kind from { id } to { id } jobs job } complete certain doubts { ...doubt } gaps { region } }
	serviceMap { services { service { id } handled { ...numbers } } dataStores { id } edges { from to use traffic { ...numbers } } complete certain doubts { ...doubt } gaps { region reason } }
	regions { name healthy problem revision position settled lagSeconds
		sources { name kind description pulled lastAttempt lastSuccess error items problemCount problems { where line reason unread } } }
	regionCopies { copies { region address primary connected lastContact entriesBehind } gaps { region } }
	deadLetters { letters { region key at subject reason } hasMore gaps { region } }
	aliasConflicts { nodes { name { id region namespace name } targets { id region namespace name } } edges { cursor node { name { id } } } pageInfo { hasNextPage endCursor } }
	process: node(of: $job) { ...all }
	sqlChain(of: $col) { steps { process { id } dataStore { id } column distance sql formulas { name expression } assumes dialect
		line conditions { kind text query block line onPath } } complete certain doubts { ...doubt } gaps { region reason } }
	analyzeSql(sql: "INSERT INTO t SELECT a FROM s WHERE b = 1") { dialect why confidence timedOut
		statements { verb start end reads { name kind temporary node } writes { name } warnings { start end text reason table } confidence }
		targets { table { name } mode columns { name expression sources { table column kinds } masked } dependencies { column }
			reads { table { name } predicates bounds { column operator values constant variables partition } } partitions { column } via plan { id number operator inputs snippet } }
		changes { verb table { name } to { name } }
		unresolved { start end text reason table } }
}
fragment doubt on Doubt { kind message remedy messagePhrase remedyPhrase
	stableId rank cause { id kind summary summaryPhrase remedy remedyPhrase } acceptance { reason by at source }
	files { source path line } nodes { id kind namespace name column } }
fragment group on NodeGroup { id name region platform namespace path count open }
fragment graph on Overview { groups { ...group } flows { from to count } }
fragment numbers on Traffic { firstSeen lastSeen calls callsPerDay errorRate p50 p99 }
fragment all on Node {
	id region namespace name description owners tags { name value from possible level why exposure probe } updatedAt deletedAt facets notices { name } hiddenBy { name }
	declarations { kind of { name } removed column from { id } fromColumn value who time why } restricted
	... on DataStore {
		environment
		id region namespace name description owners tags { name } updatedAt deletedAt facets notices { name } hiddenBy { name } declarations { who } restricted kind platform url aliases
		columnTags { name } reportedBy { origin }
		columns(first: 2) { nodes { path } edges { cursor node { id path type } } pageInfo { hasNextPage } totalCount }
		tests { name kind column columns arguments { name value } sql } partitions(first: 2) { nodes { name createdAt expectedBy } edges { cursor node { name } } pageInfo { hasNextPage } }
		producers { id } consumers { id }
	}
	... on Column {
		id region namespace name description owners tags { name } updatedAt deletedAt facets notices { name } hiddenBy { name } declarations { who } restricted path type ordinal
		dataStore { id } producers { id } consumers { id }
	}
	... on Process {
		id region namespace name description owners tags { name } updatedAt deletedAt facets notices { name } hiddenBy { name } declarations { who } restricted kind parent { id } sql dialect
		reportedBy { origin authority name { name } evidence facts overruled since until }
		plan { number operator inputs snippet } unresolved overruled { from to kinds } reads { id } writes { id } lastRun { id runId state startedAt endedAt } provisional
		source { text language }
		environment activity successor { id } variants { reads { id } writes { id } firstSeen lastSeen intervalSeconds activity }
	}
}
subscription s { changes(of: {id: "x"}) { revision } }
mutation m { declare(changes: []) { position } deleteNode(of: {id: "x"}) { position } ` + allCatalogMutations + ` }
query c ` + queryOfEveryCatalogField + everyReportField + everyNotificationField + everyRunField + everyImpactField + everyTagField + everyInventoryField

const everyTagField = `
query tags {
	flowFlags { number kind from { id } fromColumn to { id } toColumn why who at state resolvedBy resolvedAt note }
	tagged { places { node { id } tag { name } path { id } } totalCount next complete certain doubts { ...doubt } gaps { region } }
	tagSettings { levels definitions { name level propagates why } starterRules { name } suggestionRules { name }
		rules { name tag value match { name } column except type description } }
	tagRuleDryRun(rules: []) { matches { node { id } rule } totalCount examined complete certain doubts { ...doubt } gaps { region } }
}
query policies { catalog { policies { tag groups identities why trustProbes } } }
mutation changePolicies { setPolicy(tag: "") { version } removePolicy(tag: "") { version } }
query file { catalogFile compareCatalogFile(file: "") { section name action before after warning } }
mutation applyFile { applyCatalogFile(file: "") { differences { name } finished } }
query doubtCauses {
	doubtCauses { totalCount complete certain doubts { ...doubt formerStableId } gaps { region }
		causes { cause { id } rank affectedCount openCount
			places { stableId formerStableId checksum label reason reasonPhrase problemCode
				file { path } tables acceptance { by } acceptanceExpired } } }
}
mutation acceptDoubts { acceptDoubts(doubts: [], reason: "") { version } reopenDoubts(stableIds: []) { version } }
mutation undo {
	retract(since: "") { applied reports estimated added changed deleted caveats gaps { region }
		senders { region client source reports firstArrival lastArrival } changes { effect kind region namespace name details } }
	replayDeadLetter(region: "", key: "") dropDeadLetter(region: "", key: "")
	retireJobs { applied count spared gaps { region } jobs { region namespace name environment activity lastRunAt } }
}
mutation changeTags {
	flagFlow(kind: WRONG, to: {id: "x"}) { version } resolveFlag(number: 1, accept: true) { version } trackQuality(on: true) { version }
	setSecurityLevels(levels: []) { version } defineTag(name: "") { version } removeTagDefinition(name: "") { version }
	setTagRules(rules: []) { version } removeTagRule(name: "") { version }
}`

func TestQueryEveryField(t *testing.T) {
	selected := map[string]bool{}
	doc, err := gqlparser.LoadQueryWithRules(loadedSchema(),
		strings.Replace(queryOfEveryField, "query(", "query q(", 1), nil)
	if err != nil {
		t.Fatal(err)
	}
	var walkCtx func(ast.SelectionSet)
	walkCtx = func(set ast.SelectionSet) {
		for _, s := range set {
			switch s := s.(type) {
			case *ast.Field:
				selected[s.ObjectDefinition.Name+"."+s.Name] = true
				walkCtx(s.SelectionSet)
			case *ast.InlineFragment:
				walkCtx(s.SelectionSet)
			}
		}
	}
	for _, o := range doc.Operations {
		walkCtx(o.SelectionSet)
	}
	for _, f := range doc.Fragments {
		walkCtx(f.SelectionSet)
	}
	for _, d := range ownTypes(loadedSchema()) {
		if d.Kind != ast.Object && d.Kind != ast.Interface {
			continue
		}
		for _, f := range d.Fields {
			if !strings.HasPrefix(f.Name, "__") && !selected[d.Name+"."+f.Name] {
				t.Errorf("the query does not select %s.%s", d.Name, f.Name)
			}
		}
	}
	s := serve(t, Options{}, samplePlatform()...)
	query, _, _ := strings.Cut(queryOfEveryField, "subscription s")
	r := s.ask(query, "ds", ref(sales), "col", ref(sales.Of("total")), "job", ref(loadSales), "from", ref(orders))
	r.want(`"total"`, "lineage", "root", "path")
	r.want(`"load_sales"`, "process", "name")
}

func TestIntrospection(t *testing.T) {
	s := serve(t, Options{})
	r := s.ask(`{ __schema { queryType { name } mutationType { name } types { name description fields { name args { name defaultValue } type { kind ofType { name } } } enumValues { name } inputFields { name } } } __type(name: "LineageFilter") { inputFields { name defaultValue } } }`)
	r.want(`"Query"`, "__schema", "queryType", "name")
	r.want(`"Mutation"`, "__schema", "mutationType", "name")
	s = serve(t, Options{NoIntrospection: true}, samplePlatform()...)
	wantText(t, s.wantError("GRAPHQL_VALIDATION_FAILED", `{ __schema { queryType { name } } }`), "this server does not answer queries about its schema")
	if message := s.wantError("GRAPHQL_VALIDATION_FAILED", `{ regoins { name } }`); strings.Contains(message, "regions") {
		t.Errorf("the error shows a part of the schema: %s", message)
	}
	s.ask(nodeOf, "of", ref(sales)).want(`"DataStore"`, "node", "__typename")
}

func TestGeneratedCodeIsUpToDate(t *testing.T) {
	text, err := os.ReadFile("../../../schema.graphql")
	if err != nil {
		t.Fatal(err)
	}
	if sources[0].Input != string(text) {
		t.Error("generated.go is older than schema.graphql: run go generate ./gateway/internal/api")
	}
}
