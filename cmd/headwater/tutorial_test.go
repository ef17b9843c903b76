package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"mvdan.cc/sh/v3/shell"
)

// TestTutorial runs the commands in the tutorial's console blocks on a copy of the examples, and compares their output
// with the page. If the page shows only "…" as the output, the command only has to succeed.
//
// With UPDATE_SCRIPTS set, the output on the page is rewritten. Check that the text around it still holds.
func TestTutorial(t *testing.T) {
	for _, page := range []string{"getting-started/tutorial.md", "guides/resolve-doubts.md"} {
		t.Run(filepath.Base(page), func(t *testing.T) { checkTranscripts(t, "../../docs/"+page) })
	}
}

func checkTranscripts(t *testing.T, path string) {
	file, err := filepath.Abs(path)
	if err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("../../examples")); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
	url := serveForTest(t)

	const opening, closing = "```console\n", "```\n"
	blocks := regexp.MustCompile("(?ms)^" + opening + ".*?^" + closing)
	prompt := regexp.MustCompile(`(?m)^\$ `)
	if !blocks.Match(page) {
		t.Fatal("the tutorial has no console blocks")
	}
	got := blocks.ReplaceAllStringFunc(string(page), func(block string) string {
		var transcript strings.Builder
		for _, step := range prompt.Split(strings.TrimSuffix(block, closing), -1)[1:] {
			line, shown, _ := strings.Cut(step, "\n")
			output := runTutorialCommand(t, url, line)
			if shown == "…\n" {
				output = shown
			}
			transcript.WriteString("$ " + line + "\n" + output)
		}
		return opening + transcript.String() + closing
	})

	if os.Getenv("UPDATE_SCRIPTS") != "" {
		if err := os.WriteFile(file, []byte(got), 0o600); err != nil {
			t.Fatal(err)
		}
		return
	}
	if diff := cmp.Diff(string(page), got); diff != "" {
		t.Errorf("the tutorial shows other output; set UPDATE_SCRIPTS=1 to rewrite it (-page +got):\n%s", diff)
	}
}

// runTutorialCommand returns the standard output of a command line that runs headwater, cat or echo. The line may end
// in ">> FILE".
func runTutorialCommand(t *testing.T, url, line string) (output string) {
	t.Helper()
	read := func(file string) string {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		return string(content)
	}
	call, target, appends := strings.Cut(line, " >> ")
	words, err := shell.Fields(strings.ReplaceAll(call, "http://127.0.0.1:8080", url), nil)
	if err != nil || len(words) < 2 {
		t.Fatalf("%s: want a program with arguments, got %q and error %v", line, words, err)
	}
	switch args := words[1:]; words[0] {
	case "headwater":
		if !slices.Contains(args, "--server") && !slices.Contains(args, "--scan") {
			args = append(args, "--server", url)
		}
		code, out, log := runCommand(args...)
		if code != 0 {
			t.Fatalf("%s: exit code %d\n%s%s", line, code, out, log)
		}
		output = out
	case "cat":
		output = read(args[0])
	case "echo":
		output = strings.Join(args, " ") + "\n"
	default:
		t.Fatalf("%s: the test cannot run %s", line, words[0])
	}
	if !appends {
		return output
	}
	if err := os.WriteFile(target, []byte(read(target)+output), 0o600); err != nil {
		t.Fatal(err)
	}
	return ""
}
