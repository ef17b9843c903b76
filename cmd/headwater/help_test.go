package main

import (
	"bytes"
	"context"
	"flag"
	"io"
	"regexp"
	"strings"
	"testing"
)

// runCommand runs a command line in this process.
func runCommand(args ...string) (code int, out, log string) {
	var o, l bytes.Buffer
	code = run(context.Background(), args, &o, &l)
	return code, o.String(), l.String()
}

func TestHelp(t *testing.T) {
	_, want, _ := runCommand()
	for _, args := range [][]string{{"-h"}, {"-help"}, {"--help"}, {"help"}} {
		if code, out, log := runCommand(args...); code != 0 || out != want || log != "" {
			t.Errorf("headwater %s: exit code %d, on standard error %q\n%s", args, code, log, out)
		}
	}
}

func TestHelpOfCommands(t *testing.T) {
	for _, c := range commands(io.Discard, io.Discard) {
		code, out, log := runCommand(c.name, "-h")
		if code != 0 || log != "" {
			t.Errorf("headwater %s -h: exit code %d, on standard error %q", c.name, code, log)
		}
		if !strings.HasPrefix(out, "Usage: headwater "+c.name) || !strings.Contains(out, c.short[1:]) {
			t.Errorf("headwater %s -h:\n%s", c.name, out)
		}
		for _, args := range [][]string{{"help", c.name}, {c.name, "--help"}, {c.name, "a", "b", "-h"}} {
			if code, again, log := runCommand(args...); code != 0 || again != out || log != "" {
				t.Errorf("headwater %s: exit code %d, on standard error %q\n%s", args, code, log, again)
			}
		}
		// Every flag has a description.
		f := flag.NewFlagSet(c.name, flag.ContinueOnError)
		c.setup(f)
		f.VisitAll(func(x *flag.Flag) {
			if x.Usage == "" || !strings.Contains(out, "  --"+x.Name) {
				t.Errorf("the output of headwater %s -h does not contain -%s", c.name, x.Name)
			}
		})
	}
}

func TestWrongUsage(t *testing.T) {
	for line, want := range map[string]string{
		"nonsense":                          `unknown command "nonsense". `,
		"help nonsense":                     `unknown command "nonsense"`,
		"linage":                            "did you mean lineage?",
		"root_cause":                        "did you mean why?",
		"serve --nonsense":                  "unknown flag --nonsense. Usage: headwater serve",
		"lineage --dept 2 a":                "unknown flag --dept; did you mean --depth?",
		"lineage --depth":                   "flag needs an argument: --depth",
		"lineage --at yesterday a":          `"yesterday" is no time; write 2026-03-01`,
		"serve argument":                    "this command takes no arguments",
		"serve --retention 90x":             `invalid value "90x" for flag --retention: "90x" is not a duration`,
		"serve --cache -1":                  `invalid value "-1" for flag --cache: "-1" is not a size`,
		"load":                              "an argument is missing. Usage: headwater load",
		"load --faults many e.json":         `invalid value "many" for flag --faults`,
		"load --patience long e.json":       `invalid value "long" for flag --patience`,
		"lineage":                           "an argument is missing. Usage: headwater lineage",
		"lineage a b c":                     `wrong number of arguments in "a b c"`,
		"lineage --up --down a":             "--up and --down cannot be combined, and neither can --columns and --processes. Usage: headwater lineage",
		"usage views --region eu":           "--region only applies to a table. Usage: headwater usage",
		"temporary prune --match":           "--match only apply to check",
		"sql a.sql --clip":                  "--clip needs --column",
		"lineage a b --columns --processes": "Usage: headwater lineage",
		"search":                            "specify search words",
		"why":                               "headwater incidents",
		"reads":                             "specify a table name, --user or --tag",
		"impact crm.users":                  "headwater affected",
		"delete a":                          "specify the namespace too",
		"admin regoin list":                 "did you mean region?",
		"admin region set":                  "write region set ",
		"admin region list --max 3":         "region list does not take --max",
		"dead":                              "specify one of list, show, replay, drop",
		"dead show":                         "Usage: headwater dead",
		"dead list 1.0":                     "Usage: headwater dead",
		"dead bury 1.0":                     `"bury" is not one of list, show, replay, drop`,
		"dead list --limit 0":               "--max must be at least 1. Usage: headwater dead",
		"generate --tasks 0":                "--tasks and --runs must be at least 1",
		"generate --runs 0":                 "Usage: headwater generate",
		"generate --changing 1001":          "Usage: headwater generate",
		"generate --seed -1":                `invalid value "-1" for flag --seed`,
	} {
		code, out, log := runCommand(strings.Fields(line)...)
		log = regexp.MustCompile(`.* warning: .*\n`).ReplaceAllString(log, "")
		if code != 2 || out != "" || !strings.Contains(log, want) || strings.Count(log, "\n") != 1 {
			t.Errorf("headwater %s: exit code %d, on standard output %q, want %q on standard error, which has\n%s", line, code, out, want, log)
		}
	}
}

func TestForwardingAndFeedSettings(t *testing.T) {
	for _, c := range [][2]string{
		{"serve --forward marquez:5000", "forward: the URL must be like"},
		{"serve --forward http://user:hunter2@127.0.0.1:1", "must not have a user or password"},
		{"serve --forward-token-file token", "forward-token-file: requires forward"},
		{"region --forward http://127.0.0.1:1 --forward-token-file missing", "forward-token-file: open missing"},
		{"serve --feed-kafka 127.0.0.1:1", "is not BROKERS/TOPIC"},
		{"gateway --feed-kafka /changes", "is not BROKERS/TOPIC"},
	} {
		code, _, log := runCommand(append(strings.Fields(c[0]), "--listen", "127.0.0.1:0", "--data", t.TempDir())...)
		if code != 1 || !strings.Contains(log, c[1]) || strings.Contains(log, "hunter2") {
			t.Errorf("%s: exit code %d, %s", c[0], code, log)
		}
	}
}
