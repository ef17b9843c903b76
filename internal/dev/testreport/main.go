// Command testreport reads the output of go test -json. It prints the time of each package and the output of what failed, and
// fails if a test failed or was skipped: tests skip what they have no tool for, and in CI that must not pass unnoticed.
//
// Usage:
//
//	go test -json ./... | testreport [-skips FILE]
//
// The file has a regular expression on each line for the messages of the skips that are allowed.
package main

import (
	"bufio"
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
)

func main() {
	file := flag.String("skips", "", "`file` with patterns for the messages of allowed skips")
	flag.Parse()
	r := report{out: os.Stdout}
	if err := r.allowSkips(*file); err != nil {
		fmt.Fprintln(os.Stderr, "testreport:", err)
		os.Exit(2)
	}
	if !r.read(os.Stdin) {
		os.Exit(1)
	}
}

// An event is a line of go test -json. See go doc test2json.
type event struct {
	Action, Package, Test, Output string
	Elapsed                       float64
}

type testName struct{ pkg, test string }

// A report prints the events of one run.
type report struct {
	out     io.Writer
	allowed []*regexp.Regexp

	// output has what the tests and packages have printed that have not ended.
	output   map[testName]string
	passed   []event // tests that are no subtests
	problems []string
}

// allowSkips reads a file of patterns, unless its name is empty.
func (r *report) allowSkips(file string) error {
	if file == "" {
		return nil
	}
	text, err := os.ReadFile(file)
	for line := range strings.Lines(string(text)) {
		if line = strings.TrimSpace(line); line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		pattern, err := regexp.Compile(line)
		if err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
		r.allowed = append(r.allowed, pattern)
	}
	return err
}

// read prints the events as they arrive and then a summary. It reports whether all is well.
func (r *report) read(in io.Reader) bool {
	r.output = map[testName]string{}
	for lines := bufio.NewReader(in); ; {
		line, err := lines.ReadString('\n')
		var e event
		if json.Unmarshal([]byte(line), &e) == nil {
			r.add(e)
		} else {
			fmt.Fprint(r.out, line)
		}
		if err != nil {
			break
		}
	}

	const slowest = 10
	slices.SortFunc(r.passed, func(a, b event) int { return cmp.Compare(b.Elapsed, a.Elapsed) })
	fmt.Fprintf(r.out, "%d tests passed. The slowest:\n", len(r.passed))
	for _, e := range r.passed[:min(slowest, len(r.passed))] {
		fmt.Fprintf(r.out, "%6.1f s  %s %s\n", e.Elapsed, e.Package, e.Test)
	}
	for _, p := range r.problems {
		fmt.Fprintln(r.out, p)
	}
	return len(r.problems) == 0 && len(r.passed) > 0
}

func (r *report) add(e event) {
	name := testName{e.Package, e.Test}
	switch e.Action {
	case "build-output":
		fmt.Fprint(r.out, e.Output)
	case "output":
		r.output[name] += e.Output
	case "pass":
		if e.Test == "" {
			fmt.Fprintf(r.out, "ok  %6.1f s  %s\n", e.Elapsed, e.Package)
		} else if !strings.Contains(e.Test, "/") {
			r.passed = append(r.passed, e)
		}
		delete(r.output, name)
	case "skip": // a package is skipped if it has no tests
		matches := func(p *regexp.Regexp) bool { return p.MatchString(r.output[name]) }
		if e.Test != "" && !slices.ContainsFunc(r.allowed, matches) {
			fmt.Fprint(r.out, r.output[name])
			r.problems = append(r.problems, fmt.Sprintf("SKIPPED %s %s", e.Package, e.Test))
		}
		delete(r.output, name)
	case "fail":
		// A panic or a timeout ends a package, but not its running tests, whose output has the stacks.
		for other, text := range r.output {
			if other == name || e.Test == "" && other.pkg == e.Package {
				fmt.Fprint(r.out, text)
				delete(r.output, other)
			}
		}
		r.problems = append(r.problems, fmt.Sprintf("FAILED %s %s", e.Package, e.Test))
	}
}
