package server

import (
	"bytes"
	"fmt"
	"io/fs"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/openlineage"
	"headwater/internal/service/scrub"
	"headwater/region/log"
)

const planted = "Pl4nted"

func eventWithSecrets(job, password string) string {
	return strings.NewReplacer("JOB", job, "SECRET", password).Replace(`{"eventType": "COMPLETE", "eventTime": "2026-01-01T00:00:00Z",
		"run": {"runId": "00000000-0000-4000-8000-000000000001", "facets": {
			"environmentVariables": {"environmentVariables": [{"name": "ANY", "value": "SECRET"}]}}},
		"job": {"namespace": "jobs", "name": "JOB", "facets": {"documentation": {"description": "run with --password SECRET"},
			"sql": {"query": "INSERT INTO d.JOB SELECT aes_encrypt(password, 'SECRET') AS hidden FROM d.users"}}},
		"inputs": [{"namespace": "https://files", "name": "f?sig=SECRET"}, {"namespace": "mysql://u:SECRET@db:3306", "name": "d.users", "facets": {
			"dataSource": {"name": "db", "uri": "jdbc:mysql://db:3306/d?password=SECRET"}}}],
		"outputs": [{"namespace": "mysql://u:SECRET@db:3306", "name": "d.JOB"}]}`)
}

// runRegion runs a region until the test ends.
func runRegion(t *testing.T, c RegionConfig) (*Region, string) {
	t.Helper()
	r, err := OpenRegion(t.Context(), c, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	return r, running(t, r.Run)
}

// expectNoSecrets waits until the lineage of the column password has all jobs, and then searches answers for secrets.
func expectNoSecrets(t *testing.T, url string, jobs ...string) {
	t.Helper()
	ask := func(query string) string {
		_, answer := person{t, http.DefaultClient, ""}.graphql(url, query)
		return answer
	}
	const lineage = `{ lineage(of: {namespace: "mysql://db:3306", name: "d.users", column: "password"}, direction: DOWNSTREAM,
		granularity: COLUMN) { nodes { node { namespace name } } edges { sources { expression process { name } } } } }`
	for _, job := range jobs {
		untilAnswered(t, fmt.Sprintf(`"aes_encrypt(password, '***')","process":{"name":%q}`, job), func() string { return ask(lineage) })
	}
	for _, query := range []string{lineage, `{ overview { groups { id name } } }`, `{ search(query: "") { nodes {
		namespace name description facets ... on DataStore { url aliases } ... on Process { sql plan { snippet } } } } }`} {
		if answer := ask(query); strings.Contains(answer, planted) || strings.Contains(answer, `"errors"`) {
			t.Errorf("%s\n%s", query, answer)
		}
	}
}

func TestSecretsAreNotStored(t *testing.T) {
	c := regionConfigForTest(t)
	r, url := runRegion(t, c)
	person{t, http.DefaultClient, ""}.post(url+"/api/v1/lineage", eventWithSecrets("over_http", planted))
	message := []byte(eventWithSecrets("from_kafka", planted+"2"))
	if _, err := r.Node.AppendDelivery(t.Context(), ingest.Delivery{
		Events:    [][]graph.Delta{r.intake.Decode(t.Context(), message, time.Now()).Deltas, nil},
		Undecoded: map[int]ingest.Undecoded{1: {Source: "topic", Reason: "bad: password=" + planted, Body: message[:len(message)-5]}},
	}); err != nil {
		t.Fatal(err)
	}
	expectNoSecrets(t, url, "over_http", "from_kafka")

	// The write-ahead log is not compressed, so a search finds what is there.
	var all []byte
	if err := filepath.WalkDir(c.Data, func(path string, _ fs.DirEntry, err error) error {
		b, _ := os.ReadFile(path)
		all = append(all, b...)
		return err
	}); err != nil {
		t.Fatal(err)
	}
	if secrets, masks := bytes.Count(all, []byte(planted)), bytes.Count(all, []byte("--password ***")); secrets > 0 || masks < 3 {
		t.Errorf("the folder has %d secrets and %d masks, want 0 and at least 3", secrets, masks)
	}
}

func TestStoredSecretsAreNotShown(t *testing.T) {
	c := regionConfigForTest(t)
	l, err := log.Open(filepath.Join(c.Data, "log"), log.Options{Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	old := openlineage.NewDecoder()(ingest.Message{Body: []byte(eventWithSecrets("old", planted)), Region: c.Region, Received: time.Now()})
	if _, err := l.Append(t.Context(), [][]graph.Delta{old.Deltas}); err != nil {
		t.Fatal(err)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	// At the first start the event has not been applied, so reads are redacted. The second rewrites the folder.
	for _, start := range []string{"first", "second"} {
		t.Run(start, func(t *testing.T) { checkStoredSecrets(t, c, start == "first") })
	}
}

func checkStoredSecrets(t *testing.T, c RegionConfig, onDisk bool) {
	r, url := runRegion(t, c)
	if needed, err := scrub.Needed(r.Log); err != nil || needed != onDisk {
		t.Errorf("the folder has secrets: %t, %v", needed, err)
	}
	anybody := person{t, http.DefaultClient, ""}
	anybody.post(url+"/api/v1/lineage", eventWithSecrets("new", planted+"2"))
	untilAnswered(t, `"totalCount":1`, func() string {
		_, answer := anybody.graphql(url, `{ search(query: "d.users") { totalCount } }`)
		return answer
	})
	expectNoSecrets(t, url, "old", "new")
	old := graph.Name{Kind: graph.DataStoreKind, Region: c.Region, Namespace: "mysql://u:" + planted + "@db:3306", Name: "d.users"}
	if _, answer := anybody.graphql(url, `{ node(of: {id: "`+old.ID().String()+`"}) { name } }`); !strings.Contains(answer, "d.users") {
		t.Errorf("the old ID leads to %s", answer)
	}
	if _, answer := anybody.graphql(url, `{ search(query: "sig=`+planted[:3]+`") { totalCount } }`); !strings.Contains(answer, `"totalCount":0`) {
		t.Errorf("the beginning of a secret is found: %s", answer)
	}
}

func TestSecretsAreNotLogged(t *testing.T) {
	var out strings.Builder
	logger, err := NewLogger(&out, "info")
	if err != nil {
		t.Fatal(err)
	}
	logger.With("subject", "mysql://u:"+planted+"@db").Warn("failed", "err", fmt.Errorf("bad option password=%s", planted))
	if got := out.String(); strings.Contains(got, planted) || strings.Count(got, "***") != 2 {
		t.Error(got)
	}
}
