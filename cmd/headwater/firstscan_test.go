package main

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"headwater/ingest/source"
)

// aliasedProject writes a dbt project with a model that has a hook and an alias, and with two analyses.
func aliasedProject(t *testing.T) string {
	t.Helper()
	folder := t.TempDir()
	project := fstest.MapFS{
		"dbt_project.yml": {Data: []byte("name: mini\n")},
		"models/people_crm.sql": {Data: []byte(`{{ config(alias='people', post_hook='insert into log.ids select id from {{ this }}') }}
			select id, email, born, case -- it's simple
			when 1 > 0 then '--' end as mark from raw.persons`)},
		"analyses/ages.sql":    {Data: []byte("-- by year\nselect born from {{ ref('people_crm') }}")},
		"analyses/compare.sql": {Data: []byte("{{ audit_helper.compare(ref('people_crm')) }}")},
	}
	if err := os.CopyFS(folder, project); err != nil {
		t.Fatal(err)
	}
	return folder
}

func TestAnswersAfterAFirstScan(t *testing.T) {
	t.Parallel()
	url := serveForTest(t)
	askServer(t, url, "scan", "--name", "mini", aliasedProject(t))
	for _, c := range []struct{ line, want, unwanted string }{
		{"changes", " nodes added.\n", "modified"},
		{"describe people_crm", "mini models/people_crm.sql (job)", "region"},
		{"describe people", "analyses/compare.sql", "doubt: analyses"},
		{"affected --drop people.born", "analyses/ages.sql", "doubt: analyses"},
		{"affected --drop people.email", "breaks:", "analyses/ages.sql"},
		{"explain people.mark", "in its SQL: mark = case when 1 > 0 then '--' end\n", "it is raw data"},
		{"describe people.mark", "has no known input", "0 jobs and"},
		{"tag starter", "rules", "would"},
		{"search tag:pii type:view", "mini.people (view)", "raw.persons"},
		{"tag show people", "people#email: pii=email", "define"},
	} {
		if code, text := runLine(t, url, c.line); code != 0 || !strings.Contains(text, c.want) || strings.Contains(text, c.unwanted) {
			t.Errorf("%s: exit code %d; want %q and not %q in:\n%s", c.line, code, c.want, c.unwanted, text)
		}
	}
}

func TestAnswersHaveADoubtWhileAScanIsStored(t *testing.T) {
	t.Parallel()
	url := serveForTest(t)
	scanHiveFiles(t, url, map[string]string{"a.sql": "insert into dw.b select id from ods.a"})
	isDoubted := func() bool {
		return strings.Contains(askServer(t, url, "lineage", "dw.b"), "doubt: a scan is being stored")
	}
	body, rest := io.Pipe()
	defer func() { _ = rest.Close() }()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPut, url+source.ListingPath+"next", body)
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("Content-Type", "application/json")
	go func() {
		if response, err := http.DefaultClient.Do(request); err == nil {
			_ = response.Body.Close()
		}
	}()
	_, _ = io.WriteString(rest, `{"kind": "folder", "items": [`) // the test fails below if this does
	eventually(t, "the doubt", isDoubted)
	_, _ = io.WriteString(rest, `]}`)
	_ = rest.Close()
	eventually(t, "no doubt", func() bool { return !isDoubted() })
}

func TestPossibleTagsAreToldApart(t *testing.T) {
	t.Parallel()
	url := serveForTest(t)
	scanHiveFiles(t, url, map[string]string{
		"a.sql": "create table ods.users (email string); create table dw.mixed (aa int, email string, zz int); insert into dw.mixed (email) select email from ods.users",
		"b.sql": "create table dw.next as select aa, email, zz from dw.mixed",
	})
	postAll(t, url, []string{`{"task": {"namespace": "jobs", "id": "copy", "inputs": [{"namespace": "hive://m:9083", "name": "ods.users"}],
		"outputs": [{"namespace": "hive://m:9083", "name": "dw.mixed"}]}}`})
	askServer(t, url, "tag", "set", "pii", "ods.users.email")
	eventually(t, "the possible tags", func() bool {
		return strings.Contains(askServer(t, url, "report", "security"), "This may also apply to 2 other columns in the same data store: aa, zz.")
	})
	found := askServer(t, url, "search", "--tag", "pii", "--type", "column")
	if possible := strings.Index(found, "(possibly)"); possible < strings.LastIndex(found, "#email") {
		t.Errorf("the certain columns are not first:\n%s", found)
	}
}

func TestScanAsHTML(t *testing.T) {
	t.Parallel()
	project, folder := aliasedProject(t), filepath.Join(t.TempDir(), "site")
	code, out, log := runCommand("scan", "--html", folder, project)
	index, err := os.ReadFile(filepath.Join(folder, "data", "index.js"))
	if code != 0 || err != nil || !strings.Contains(string(index), `"path":"born"`) || !strings.Contains(out, filepath.Join(folder, "index.html")) {
		t.Fatalf("exit code %d, %v\n%s%s", code, err, out, log)
	}
	if code, _, log := runCommand("scan", "--html", folder, "--dry-run", project); code != 2 {
		t.Errorf("with --dry-run: exit code %d: %s", code, log)
	}
}
