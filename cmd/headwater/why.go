package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"
	"time"
)

// A briefNode is a node with what identifies it for people.
type briefNode struct {
	Namespace, Name, Path string
	Owners                []string
}

const briefNodeFields = "__typename id region namespace name owners ... on Column { path }"

func (n briefNode) String() string {
	if n.Path != "" {
		return escapeControls(n.Name + "#" + n.Path)
	}
	return escapeControls(n.Name)
}

// A finding is the GraphQL type Finding.
type finding struct {
	Node           briefNode
	Kind, Evidence string
	Since, Until   time.Time
}

const findingFields = "node { " + briefNodeFields + " } kind since until evidence runId"

func (f finding) String() string {
	text := f.Node.String() + ": " + escapeControls(f.Evidence)
	if !f.Until.IsZero() {
		text += "; over since " + f.Until.Format(time.RFC3339)
	}
	return text
}

func nodeArgument(namespace, name, region string) map[string]any {
	return map[string]any{"namespace": namespace, "name": name, "region": region}
}

// columnArgument returns the NodeRef for a namespace and NAME[#COLUMN].
func columnArgument(namespace, name, region string) map[string]any {
	of := nodeArgument(namespace, name, region)
	if name, column, ok := strings.Cut(name, "#"); ok {
		of["name"], of["column"] = name, column
	}
	return of
}

// timeFlag defines a flag for a time, which it sets among variables. A duration means that long ago.
func timeFlag(f *flag.FlagSet, variables map[string]any, name, usage string) {
	f.Func(name, usage, func(text string) error {
		t, err := time.Parse(time.RFC3339, text)
		if ago, notDuration := time.ParseDuration(text); notDuration == nil {
			t = time.Now().Add(-ago)
		} else if err != nil {
			return fmt.Errorf("use the form 2026-03-01T12:00:00Z, or a duration like 12h for that long ago")
		}
		variables[name] = t
		return nil
	})
}

const whyQuery = `query ($of: NodeRef!, $symptom: Symptom, $at: DateTime, $since: DateTime, $first: Int!, $limit: Int!) {
  answer: rootCause(of: $of, symptom: $symptom, at: $at, since: $since, first: $first, limit: $limit) {
    root { ` + briefNodeFields + ` }
    suspects {
      cause { ` + findingFields + ` } score why hops path { ` + briefNodeFields + ` } consequences { ` + findingFields + ` } consequenceCount
    }
    suspectCount examined complete truncated { reason } gaps { region reason }
  }
}`

func whyCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect, v := clientFlags(f), map[string]any{}
		late := f.Bool("late", false, "its data has not arrived")
		wrong := f.Bool("wrong", false, "its data is not right")
		timeFlag(f, v, "at", "answer for this `time` (RFC 3339, or a duration ago)")
		timeFlag(f, v, "since", "changes count from this `time` on (default: 48 hours before)")
		first := f.Int("first", 10, "maximum number of `suspects`")
		limit := f.Int("limit", 20000, "maximum number of `nodes` to examine, nearest first")
		region := f.String("region", "", "`region` of the node, if several have one with this name")
		asJSON := f.Bool("json", false, "print JSON")
		return func(ctx context.Context, args []string) error {
			args, err := connect().expand(ctx, args, nodePlace{count: 2, region: *region})
			if err != nil {
				return err
			}
			if len(args) != 2 {
				return errUsage
			}
			if *late && *wrong {
				return errors.New("--late and --wrong exclude each other; without them, both are looked for")
			}
			v["of"], v["first"], v["limit"] = columnArgument(args[0], args[1], *region), *first, *limit
			if *late {
				v["symptom"] = "LATE"
			} else if *wrong {
				v["symptom"] = "WRONG"
			}
			return printAnswer(ctx, connect(), out, *asJSON, whyQuery, v, &whyReport{})
		}
	}
}

type whyReport struct {
	coverage
	Root     briefNode
	Suspects []struct {
		Cause                  finding
		Score                  float64
		Why                    []string
		Path                   []briefNode
		Consequences           []finding
		Hops, ConsequenceCount int
	}
	SuspectCount, Examined int
}

// maxPrintedConsequences is how many consequences of a suspect are printed as text.
const maxPrintedConsequences = 5

func (r *whyReport) print(out io.Writer) error {
	if len(r.Suspects) == 0 {
		fmt.Fprintf(out, "%s: no failed or missing run, late partition, failed test, drop in rows or change among %d nodes upstream\n", r.Root, r.Examined)
	} else {
		fmt.Fprintf(out, "%s: %s among %d nodes upstream\n", r.Root, plural(r.SuspectCount, "suspect"), r.Examined)
	}
	for i, s := range r.Suspects {
		fmt.Fprintf(out, "\n%d. %s\n   %s, %s up, score %.2f", i+1, s.Cause, s.Cause.Kind, plural(s.Hops, "hop"), s.Score)
		if len(s.Why) > 0 {
			fmt.Fprint(out, ": ", escapeControls(strings.Join(s.Why, "; ")))
		}
		if fmt.Fprintln(out); len(s.Cause.Node.Owners) > 0 {
			fmt.Fprintf(out, "   owner: %s\n", escapeControls(strings.Join(s.Cause.Node.Owners, ", ")))
		}
		var path []string
		for _, n := range s.Path {
			path = append(path, n.String())
		}
		fmt.Fprintf(out, "   path: %s\n", strings.Join(path, " → "))
		for _, c := range s.Consequences[:min(len(s.Consequences), maxPrintedConsequences)] {
			fmt.Fprintf(out, "   so %s\n", c)
		}
		if more := s.ConsequenceCount - maxPrintedConsequences; more > 0 {
			fmt.Fprintf(out, "   and %d more\n", more)
		}
	}
	if more := r.SuspectCount - len(r.Suspects); more > 0 {
		fmt.Fprintf(out, "\n%d more; raise --first\n", more)
	}
	r.coverage.print(out)
	return nil
}
