package server

import (
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"testing"
)

func TestStatementsThatDorisHasCut(t *testing.T) {
	const doris = "mysql://fe:9030"
	s := serveNames(t, regionConfigForTest(t))
	for i, statement := range []string{"insert into a select id from loans union all select id from lib.fi", "insert into b select id, du"} {
		row := fmt.Sprintf(`{"time": %d, "db": "lib", "queried_tables_and_views": ["internal.lib.fines%d"],
			"stmt": "%s ... /* truncated. audit_plugin_max_sql_length=64 */"}`, anHourAgo.Unix(), i, statement)
		if _, answer := s.post(s.url+"/api/v1/logs/doris?wait=applied&namespace="+doris, row); !strings.Contains(answer, "raise audit_plugin_max_sql_length") {
			t.Error(answer)
		}
	}
	s.wantLineage(doris+" lib.a", "lib.a", "lib.loans", "lib.fines0")
	s.wantLineage(doris+" lib.b", "lib.b", "lib.fines1")
}

func TestJobsOfBigQuery(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	job := func(query, dataset string) string {
		return fmt.Sprintf(`{"time": %d, "database": "p", "query": %q, "destination_table": "p.%s.out"}`, anHourAgo.Unix(), query, dataset)
	}
	s.sendLog("queries", "bigquery", job("select sum(fee) as fees from lib.loans", "mart")+job("select fee from lib.loans", "_cache"))
	s.wantLineage("bigquery p.lib.loans", "p.lib.loans", "p.mart.out")
	s.wantLineage("bigquery p.mart.out#fees", "p.mart.out#fees", "p.lib.loans#fee")
	if _, answer := s.post(s.url+"/api/v1/logs/queries?namespace=bigquery", job("call lib.refresh()", "_cache")); !strings.Contains(answer, "child jobs") {
		t.Error(answer)
	}
}

func TestCurrentSchemaOfSnowflakeKeepsItsCase(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	s.sendLog("queries", "snowflake://o-a", fmt.Sprintf(
		`{"time": %d, "database_name": "LIB", "schema_name": "Desk", "query_text": "insert into a select id from b"}`, anHourAgo.Unix()))
	s.wantLineage(`snowflake://o-a LIB."Desk".A`, `LIB."Desk".A`, `LIB."Desk".B`)
}

func TestAtlasHooksOverHTTP(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	res, err := http.Get(s.url + "/api/atlas/admin/status")
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	if body, _ := io.ReadAll(res.Body); !strings.Contains(string(body), `"Status":"ACTIVE"`) {
		t.Errorf("the status is %s", body)
	}
	const topics = "/api/atlas/v2/notification/topic/"
	messages := "[" + strconv.Quote(atlasCreate(atlasTable("db.b", "ann"), atlasCopy("db.a", "db.b"))) + "]"
	if status, answer := s.post(s.url+topics+"ATLAS_HOOK", messages); status != http.StatusNoContent {
		t.Fatal(status, answer)
	}
	untilAnswered(t, `"db.a"`, func() string { return s.ask(`{ search(query: "db.a") { nodes { name } } }`) })
	if status, answer := s.post(s.url+topics+"ATLAS_HOOK", `["nonsense"]`); status != http.StatusBadRequest {
		t.Error(status, answer)
	}
}
