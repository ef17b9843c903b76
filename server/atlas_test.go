package server

import (
	"archive/zip"
	"bytes"
	"encoding/base64"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"headwater/access"
	"headwater/graph"
	"headwater/ingest/atlas"
)

func atlasRef(typeName, name string) string {
	return fmt.Sprintf(`{"typeName": %q, "uniqueAttributes": {"qualifiedName": "%s@c"}}`, typeName, name)
}

func atlasCreate(entities ...string) string {
	return `{"type": "ENTITY_CREATE_V2", "entities": {"entities": [` + strings.Join(entities, ",") + `]}}`
}

func atlasDrop(typeName, name string) string {
	return `{"type": "ENTITY_DELETE_V2", "entities": [` + atlasRef(typeName, name) + `]}`
}

func atlasUpdate(typeName, name, attributes string) string {
	return fmt.Sprintf(`{"type": "ENTITY_PARTIAL_UPDATE_V2", "entityId": %s, "entity": {"entity": {"typeName": %q, "attributes": {%s}}}}`,
		atlasRef(typeName, name), typeName, attributes)
}

// atlasTable returns a table with the columns id and mail, of which the latter is classified.
func atlasTable(name, owner string) string {
	return fmt.Sprintf(`{"typeName": "hive_table", "attributes": {"qualifiedName": "%s@c", "owner": %q, "tableType": "MANAGED_TABLE",
		"sd": {"guid": "%[1]s/sd", "typeName": "hive_storagedesc", "attributes": {"location": "hdfs://nn/w/%[1]s"}}, "columns": [
		{"guid": "%[1]s/id", "typeName": "hive_column", "attributes": {"name": "id", "type": "int"}},
		{"guid": "%[1]s/mail", "typeName": "hive_column", "attributes": {"name": "mail", "type": "string"},
			"classifications": [{"typeName": "PII"}]}]}}`, name, owner)
}

// atlasCopy returns a process of Hive that copies a table, without the lineage of columns.
func atlasCopy(from, to string) string {
	return fmt.Sprintf(`{"typeName": "hive_process", "attributes": {"qualifiedName": "QUERY:%s@c:1->:INSERT:%s@c:%d", "queryId": "q%[3]d",
		"queryText": "insert into %[2]s select id, mail from %[1]s", "inputs": [%[4]s], "outputs": [%[5]s]}}`,
		from, to, time.Now().UnixNano(), atlasRef("hive_table", from), atlasRef("hive_table", to))
}

func (s namesServer) wantAnswer(query, text string) {
	s.t.Helper()
	untilAnswered(s.t, text, func() string { return s.ask(query) })
}

func TestAtlasTableIsOneNodeWithOtherSources(t *testing.T) {
	c := regionConfigForTest(t)
	if err := c.AtlasClusters.Set("c=hive://METASTORE:9083"); err != nil {
		t.Fatal(err)
	}
	s := serveNames(t, c)
	const hive = "hive://metastore:9083 "
	s.send(
		atlasCreate(atlasTable("db.a", "ann")), atlasCreate(atlasTable("db.b", "ann"), atlasCopy("db.a", "db.b")),
		runOf("by_name", "SPARK", "", "hdfs://nn:8020 /x"+symlinkTo(hive+"DB.A"), hive+"db.raw"),
		runOf("by_folder", "SPARK", "", hive+"db.c", "hdfs://nn:8020 /w/db.b/day=1"),
		`{"task": {"namespace": "scan", "id": "report", "type": "sql", "database": {"namespace": "hive://metastore:9083"},
			"sql": "INSERT INTO db.report SELECT mail FROM db.b"}}`,
	)
	s.wantLineage(hive+"db.b", "db.raw", "db.a", "db.b", "db.c", "db.report")
	s.wantAnswer(`{ lineage(of: `+refTo(hive+"db.report#mail")+`, direction: UPSTREAM, depth: 9) {
		nodes { node { tags { name } ... on Column { dataStore { name } } } } } }`, `{"tags":[{"name":"PII"}],"dataStore":{"name":"db.a"}}`)
}

func TestAtlasChangesOfTables(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	rename := func(from, to string) string { return atlasUpdate("hive_table", from, `"qualifiedName": "`+to+`@c"`) }
	s.send(atlasCreate(atlasTable("db.a", "ann"), atlasCopy("in.raw", "db.a")),
		atlasCreate(atlasTable("db.b", "ann"), atlasCopy("db.a", "db.b")), atlasCreate(atlasCopy("db.b", "out.c")))

	s.send(rename("db.b", "db.b2"), atlasUpdate("hive_table", "db.b2", `"owner": "bob"`))
	s.wantLineage("hive://c db.b", "in.raw", "db.a", "db.b2", "out.c")
	s.wantAnswer(`{ node(of: `+refTo("hive://c db.b2")+`) { owners } }`, `["bob"]`)

	s.send(atlasUpdate("hive_column", "db.b2.mail", `"qualifiedName": "db.b2.email@c", "name": "email"`))
	s.wantLineage("hive://c db.b2#email", "in.raw#mail", "db.a#mail", "db.b2#mail", "db.b2#email")

	// A new table takes the place of an old one, twice.
	for range 2 {
		s.send(atlasCreate(atlasTable("db.next", "eve"), atlasCopy("in.raw", "db.next")),
			rename("db.a", "db.old"), rename("db.next", "db.a"), atlasDrop("hive_table", "db.old"))
		s.wantLineage("hive://c db.a", "in.raw", "db.a")
		s.wantLineage("hive://c out.c", "in.raw", "db.b2", "out.c") // db.b2 was copied once, from the old one
		s.wantAnswer(`{ node(of: `+refTo("hive://c db.a")+`) { owners } }`, `["eve"]`)
	}

	s.send(atlasDrop("hive_db", "db"))
	s.wantLineage("hive://c out.c", "in.raw", "out.c")
}

func TestAtlasViews(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	s.send(atlasCreate(`{"typeName": "hive_table", "attributes": {"qualifiedName": "db.v@c", "tableType": "VIRTUAL_VIEW",
		"viewOriginalText": "SELECT x AS y FROM a"}}`))
	s.wantLineage("hive://c db.v#y", "db.a#x", "db.v#y")
	s.send(atlasCreate(`{"typeName": "hive_process", "attributes": {"qualifiedName": "db.v@c:1", "operationType": "ALTERVIEW_AS",
		"queryText": "alter view v as select z as y from b", "queryId": "q",
		"inputs": [` + atlasRef("hive_table", "db.b") + `], "outputs": [` + atlasRef("hive_table", "db.v") + `]}}`))
	s.wantLineage("hive://c db.v", "db.b", "db.v")
}

func atlasPart(id, message string, i, n int) string {
	text := base64.StdEncoding.EncodeToString([]byte(message))
	return fmt.Sprintf(`{"msgId": %q, "msgCompressionKind": "NONE", "msgSplitIdx": %d, "msgSplitCount": %d, "message": %q}`,
		id, i, n, text[i*len(text)/n:(i+1)*len(text)/n])
}

func TestAtlasStateSurvivesRestarts(t *testing.T) {
	c, message := regionConfigForTest(t), atlasCreate(atlasTable("db.b", "ann"), atlasCopy("db.a", "db.b"))
	for _, m := range []string{
		atlasPart("m", message, 2, 3), atlasPart("lost", message, 1, 2), atlasPart("m", message, 0, 3), atlasPart("m", message, 1, 3),
	} {
		s, stop := startRegion(t, c)
		s.send(m)
		stop()
	}
	s, _ := startRegion(t, c)
	s.send(atlasUpdate("hive_table", "db.b", `"comment": "Orders"`))
	s.wantLineage("hive://c db.a", "db.a", "db.b")
	s.wantAnswer(`{ node(of: `+refTo("hive://c db.b")+`) { owners description } }`, `{"owners":["ann"],"description":"Orders"}`)

	if err := s.region.Node.ExpireStateOnce(t.Context(), time.Now().Add(2*atlas.PartTimeout), s.region.sideStores().Expiries()...); err != nil {
		t.Fatal(err)
	}
	dead, err := s.region.Log.DeadLetters("", 10)
	if err != nil || len(dead) != 1 || dead[0].Source != "Atlas message lost" || !strings.Contains(dead[0].Reason, "[0]") {
		t.Errorf("the dead letters are %+v, %v", dead, err)
	}
}

func TestAtlasWithBoundTokens(t *testing.T) {
	c := regionConfigForTest(t)
	c.Token, c.Tokens = "s3cret", filepath.Join(t.TempDir(), "tokens.json")
	hook, ofCluster, _ := access.NewToken("hook", []access.Role{access.Producer}, []string{"hive://c"}, time.Hour)
	team, ofDatabase, _ := access.NewToken("team", []access.Role{access.Producer}, []string{"hive://c"}, time.Hour)
	if err := ofDatabase.Bind(graph.StoreSet{"hive://c team.*", "hdfs://nn:8020 /w/team.*"}); err != nil {
		t.Fatal(err)
	}
	if err := access.WriteTokens(c.Tokens, []access.Token{ofCluster, ofDatabase}); err != nil {
		t.Fatal(err)
	}
	s := serveNames(t, c)
	for _, step := range []struct {
		token, message string
		status         int
	}{
		{hook, atlasCreate(atlasTable("db.a", "ann"), atlasCopy("db.raw", "db.a")), http.StatusCreated},
		{hook, strings.ReplaceAll(atlasCreate(atlasCopy("db.x", "db.y")), "@c", "@other"), http.StatusForbidden},
		{team, atlasCreate(atlasTable("db.a", "eve"), atlasTable("team.t", "eve"), atlasCopy("db.a", "team.t")), http.StatusCreated},
		{team, atlasCreate(atlasTable("db.a", "eve")), http.StatusForbidden},
		{team, atlasDrop("hive_db", "db"), http.StatusForbidden},
		{hook, atlasUpdate("hive_table", "db.a", `"comment": "Orders"`), http.StatusCreated},
	} {
		s.token = step.token
		if status, answer := s.post(s.url+"/api/v1/lineage?wait=applied", step.message); status != step.status {
			t.Errorf("%s: %d %s", step.message, status, answer)
		}
	}
	s.token = c.Token
	s.wantLineage("hive://c db.a", "db.raw", "db.a", "team.t")
	s.wantAnswer(`{ node(of: `+refTo("hive://c db.a")+`) { owners description } }`, `{"owners":["ann"],"description":"Orders"}`)
}

func TestAtlasImport(t *testing.T) {
	var archive bytes.Buffer
	z := zip.NewWriter(&archive)
	for i, entity := range []string{atlasTable("db.a", "ann"), atlasCopy("db.a", "db.b")} {
		w, err := z.Create(fmt.Sprint(i, ".json"))
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprintf(w, `{"entity": {"guid": "%d", %s}`, i, entity[1:])
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	s := serveNames(t, regionConfigForTest(t))
	for _, c := range []struct {
		body   []byte
		status int
		want   string
	}{
		{[]byte("{}"), http.StatusBadRequest, "send the zip file"},
		{archive.Bytes()[:bytes.Index(archive.Bytes(), []byte("1.json"))+20], http.StatusUnprocessableEntity, "cut after 1 entries"},
		{archive.Bytes(), http.StatusOK, `"operationStatus":"SUCCESS","accepted":2`},
	} {
		res, err := http.Post(s.url+atlasImportPath, "application/zip", bytes.NewReader(c.body))
		if err != nil {
			t.Fatal(err)
		}
		answer, err := io.ReadAll(res.Body)
		if _ = res.Body.Close(); err != nil || res.StatusCode != c.status || !strings.Contains(string(answer), c.want) {
			t.Errorf("got %s %s, %v; want %s", res.Status, answer, err, c.want)
		}
	}
	s.wantLineage("hive://c db.a", "db.a", "db.b")
}

func TestAtlasClustersSetting(t *testing.T) {
	file := filepath.Join(t.TempDir(), "config.yaml")
	if err := os.WriteFile(file, []byte("atlasClusters: [a=hive://file, a=kafka://k, b=hive://file]"), 0o600); err != nil {
		t.Fatal(err)
	}
	region, gateway := DefaultRegionConfig(), DefaultGatewayConfig()
	for c, clusters := range map[Config]*AtlasClusters{&region: &region.AtlasClusters, &gateway: &gateway.AtlasClusters} {
		f := flag.NewFlagSet("", flag.ContinueOnError)
		read := BindFlags(f, c)
		if err := f.Parse([]string{"--config", file, "--atlas-cluster", "a=hive://flag", "--atlas-cluster", "c=hive://flag"}); err != nil {
			t.Fatal(err)
		}
		if err := read(); err != nil || clusters.String() != "a=kafka://k:9092 b=hive://file a=hive://flag c=hive://flag" {
			t.Errorf("got %s, %v", clusters, err)
		}
		if err := clusters.Set("metastore:9083"); err == nil {
			t.Error("a namespace without a cluster is accepted")
		}
	}
}
