package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"headwater/server"
)

func TestSearchFindsOnlyTheTagValuesThatAReaderMaySee(t *testing.T) {
	t.Parallel()
	file, tokens := filepath.Join(t.TempDir(), "tokens.json"), map[string]string{}
	for _, role := range []string{"admin", "reader"} {
		_, out, _ := runCommand("token", "create", role, "--role", role, "--tokens", file)
		tokens[role] = strings.TrimSpace(out)
	}
	url := serveForTest(t, func(c *server.RegionConfig) { c.Tokens = file })
	as := func(who, line string) []string {
		return append(strings.Fields(line), "--server", url, "--token", tokens[who])
	}
	succeeds(t, as("admin", "tag define pii")...)
	succeeds(t, as("admin", "tag define tier")...)
	events := filepath.Join(t.TempDir(), "events.json")
	const tables = `{"dataStore": {"namespace": "db", "name": "s.diagnoses", "tags": {"pii": ""}}}
		{"dataStore": {"namespace": "db", "name": "s.visits", "tags": {"tier": "gold", "after": "s.diagnoses"}}}
		{"dataStore": {"namespace": "db", "name": "s.wards", "tags": {"tier": "s.diagnoses"}}}`
	if err := os.WriteFile(events, []byte(tables), 0o600); err != nil {
		t.Fatal(err)
	}
	succeeds(t, as("admin", "load "+events)...)
	succeeds(t, as("admin", "policy set pii")...)

	for _, c := range []struct {
		who, search, table string
		want               bool
	}{
		{"reader", "--tag tier=gold", "s.visits", true},
		{"admin", "--tag tier=gold", "s.wards", false},
		{"admin", "--tag after=s.diagnoses", "s.visits", true},
		{"reader", "--tag after=s.diagnoses", "s.visits", false},
		{"reader", "visits --tag after=s.diagnoses", "s.visits", false},
		{"admin", "--tag tier=s.diagnoses", "s.wards", true},
		{"reader", "--tag tier=s.diagnoses", "s.wards", false},
		{"reader", "wards --tag tier=s.diagnoses", "s.wards", false},
	} {
		if _, out, log := runCommand(as(c.who, "search "+c.search)...); strings.Contains(out, c.table) != c.want {
			t.Errorf("%s searches %s: %s%s", c.who, c.search, out, log)
		}
	}
}
