package main

import (
	"io"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestIgnoredFlagsGetWarnings(t *testing.T) {
	byName := map[string]command{}
	for _, c := range commands(io.Discard, io.Discard) {
		byName[c.name] = c
	}
	for name, scopes := range flagScopes {
		flags, _ := byName[name].flags(io.Discard)
		for _, scope := range scopes {
			for flag := range strings.FieldsSeq(scope.flags) {
				if flags.Lookup(flag) == nil {
					t.Errorf("%s has no flag %s", name, flag)
				}
			}
		}
	}
	for line, want := range map[string]string{
		"deadlines remove d --by 06:00 --first 1": "--by --first", "deadlines set d t --by 06:00 --region eu": "", "deadlines set --first 1": "",
		"dead drop 1.0 --limit 1": "--limit", "quality track --all --why w": "--why --all", "notify rules --region eu": "--region",
		"notify rules t --region eu": "", "tag starter --limit 1": "--limit", "tag starter --dry-run --limit 1": "", "report --owner o": "--owner",
		"sql a.sql --json --tree --depth 1": "--depth --tree", "sql chain t#c --json --depth 1": "", "reads t --after a": "--after",
		"load e.json --namespace n": "--namespace", "load --dbt p --namespace n": "", "restore a --verify --data d": "--data", "restore a --data d": "",
	} {
		words := strings.Fields(line)
		flags, _ := byName[words[0]].flags(io.Discard)
		args, err := parse(flags, words[1:])
		var log strings.Builder
		warnIgnored(&log, words[0], commandLine{flags, args})
		got := strings.Join(regexp.MustCompile(`--\S+ is`).FindAllString(log.String(), -1), " ")
		if got = strings.ReplaceAll(got, " is", ""); err != nil || got != want {
			t.Errorf("%s: warned of %q, want %q; %v", line, got, want, err)
		}
	}

	// The command still does what it did.
	file := filepath.Join(t.TempDir(), "tokens.json")
	var out, log strings.Builder
	run(t.Context(), []string{"token", "create", "ann", "--role", "editor", "--tokens", file}, io.Discard, &log)
	code := run(t.Context(), []string{"token", "list", "--role", "reader", "--tokens", file}, &out, &log)
	if want := "headwater token: warning: --role is ignored; it only applies to create\n"; code != 0 || log.String() != want || !strings.Contains(out.String(), "ann") {
		t.Errorf("exit code %d: %s%s", code, &out, &log)
	}
}
