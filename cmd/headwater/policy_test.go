package main

import (
	"path/filepath"
	"strings"
	"testing"

	"headwater/server"
)

func TestPolicyCommand(t *testing.T) {
	t.Parallel()
	file, tokens := filepath.Join(t.TempDir(), "tokens.json"), map[string]string{}
	for name, flags := range map[string]string{"root": "--role admin", "dpo": "--role reader --group privacy", "bob": "--role reader"} {
		_, out, _ := runCommand(append([]string{"token", "create", name, "--tokens", file}, strings.Fields(flags)...)...)
		tokens[name] = strings.TrimSpace(out)
	}
	url := serveForTest(t, func(c *server.RegionConfig) { c.Tokens = file })
	as := func(who, line string) []string {
		return append(strings.Fields(line), "--server", url, "--token", tokens[who])
	}
	fails(t, "is not defined", as("root", "policy set pii")...)
	succeeds(t, as("root", "tag define pii")...)
	fails(t, "requires the role admin", as("dpo", "policy set pii")...)
	fails(t, "has no flag -group", as("root", "policy remove pii --group privacy")...)
	succeeds(t, as("root", "policy set pii --group privacy --identity ann@example.com --why GDPR")...)
	_, out, log := runCommand(as("dpo", "policy list")...)
	if got := strings.Join(strings.Fields(out), " "); got != "TAG GROUPS IDENTITIES WHY pii privacy ann@example.com GDPR" {
		t.Errorf("the policies are %s%s", out, log)
	}
	fails(t, "no policy gives you pii", as("bob", "policy list")...)
	succeeds(t, as("root", "policy remove pii")...)
	succeeds(t, as("bob", "policy list")...)
}
