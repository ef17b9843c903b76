package main

import (
	"runtime/debug"
	"strings"
	"testing"
)

func TestComplete(t *testing.T) {
	for line, want := range map[string]string{
		"li":                              "lineage",
		"help ba":                         "backfill backup",
		"serve --oidc-c":                  "--oidc-client-id --oidc-client-secret-file",
		"dead ":                           "list show replay drop",
		"dead --server ":                  "",
		"dead --server http://db:8080 re": "replay",
		"dead list ":                      "",
		"admin --json region ":            "list set accept remove",
		"admin la":                        "layers",
		"quality un":                      "untrack",
		"notify dr":                       "dry-run",
		"deadlines ":                      "set remove sign",
		"completion ":                     "bash zsh fish",
		"sample ":                         "",
		"scan ":                           "",
		"nonsense --":                     "",
	} {
		_, out, _ := runCommand(append([]string{completeArgument}, strings.Split(line, " ")...)...)
		var got []string
		for candidate := range strings.Lines(out) {
			got = append(got, strings.Fields(candidate)[0])
		}
		if strings.Join(got, " ") != want {
			t.Errorf("headwater %s<tab>: %q, want %q", line, got, want)
		}
	}
}

func TestCompletionScripts(t *testing.T) {
	for _, shell := range []string{"bash", "zsh", "fish"} {
		if code, out, _ := runCommand("completion", shell); code != 0 || !strings.Contains(out, " "+completeArgument+" ") {
			t.Errorf("%s: exit code %d\n%s", shell, code, out)
		}
	}
	if code, _, _ := runCommand("completion", "csh"); code != 2 {
		t.Errorf("an unknown shell: exit code %d", code)
	}
}

func TestVersionNamesTheCommit(t *testing.T) {
	info := &debug.BuildInfo{
		Main:     debug.Module{Version: "v1.2.3+dirty"},
		Settings: []debug.BuildSetting{{Key: "vcs.revision", Value: "0123abc"}, {Key: "vcs.modified", Value: "true"}},
	}
	if got, want := describeBuild(info), "headwater v1.2.3+dirty commit 0123abc with changes"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}
