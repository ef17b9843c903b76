package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"io"
	"slices"
	"strings"
	"time"

	"headwater/gateway/mcp"
	"headwater/internal/apiclient"
)

// The commands in this file ask the tools that agents have, so that a question gets one answer, whoever asks.

// A toolCall is a question for a tool.
type toolCall struct {
	tool      string
	arguments map[string]any
	// fields are those of GraphQL whose last data belong to the answer in JSON.
	fields []string
}

// An answerForm says how an answer is printed.
type answerForm struct {
	out                 io.Writer
	max                 int
	asJSON, failOnDoubt bool
}

// questionFlags defines the flags that all questions have, and returns the function that asks one.
func questionFlags(f *flag.FlagSet, out io.Writer, most int) func(context.Context, toolCall) error {
	connect := clientFlags(f)
	f.IntVar(&most, "max", most, "maximum number of `items` per list in the output")
	asJSON, failOnDoubt := f.Bool("json", false, "print JSON"), failOnDoubtFlag(f)
	return func(ctx context.Context, q toolCall) error {
		return connect().ask(ctx, q, answerForm{out, most, *asJSON, *failOnDoubt})
	}
}

// ask prints the answer to a question.
func (c client) ask(ctx context.Context, q toolCall, form answerForm) error {
	if form.max < 1 {
		return errLimit
	}
	data := map[string]json.RawMessage{}
	answer, err := mcp.Ask(ctx, func(ctx context.Context, body []byte) ([]byte, error) {
		body, err := c.postGraphQL(ctx, body)
		var response struct{ Data map[string]json.RawMessage }
		_ = json.Unmarshal(body, &response) // the tool reports what is wrong with it
		for field, value := range response.Data {
			if slices.Contains(q.fields, field) {
				data[field] = value
			}
		}
		return body, err
	}, q.tool, q.arguments, form.max)
	if e, ok := errors.AsType[*apiclient.Error](err); ok {
		return explainError(e)
	}
	switch {
	case err != nil:
		return err
	case form.asJSON:
		err = printJSON(form.out, struct {
			*mcp.Answer
			Data map[string]json.RawMessage `json:"data"`
		}{answer, data})
	default:
		err = printAnswer(form.out, answer)
	}
	if err == nil && form.failOnDoubt && len(answer.Doubts) > 0 {
		return errDoubts
	}
	return err
}

// printAnswer prints the result, the lists, and then what they may lack.
func printAnswer(out io.Writer, a *mcp.Answer) error {
	w := &lineWriter{w: out}
	w.line("%s", a.Result)
	for _, s := range a.Sections {
		w.line("")
		w.line("%s", s.Title)
		for _, item := range s.Items {
			for line := range strings.SplitSeq(item, "\n") {
				w.line("  %s", line)
			}
		}
		if s.Unlisted > 0 {
			w.line("  %d more not shown; raise --max to see them", s.Unlisted)
		}
	}
	if len(a.Notes)+len(a.Doubts) > 0 {
		w.line("")
	}
	for _, note := range a.Notes {
		w.line("note: %s", note)
	}
	for _, doubt := range a.Doubts {
		w.line("doubt: %s", doubt)
	}
	return w.err
}

func searchCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		ask := questionFlags(f, out, 20)
		kind := f.String("type", "", "only nodes of this `type`: column, job, table, view, topic, file, page, dashboard …")
		owner := f.String("owner", "", "only nodes with this `owner`")
		tag := f.String("tag", "", "only nodes with this `tag`, including nodes that inherit it from upstream")
		namespace := f.String("namespace", "", "only nodes in this `namespace`")
		order := f.String("order", "", "sort `order`: relevance or name (default: relevance, or name with --json)")
		return func(ctx context.Context, args []string) error {
			words := strings.TrimSpace(strings.Join(args, " "))
			if words+*kind+*owner+*tag+*namespace == "" {
				return wrongFlags("specify search words, or one of --type, --owner, --tag and --namespace")
			}
			arguments := map[string]any{"query": words, "type": *kind, "owner": *owner, "tag": *tag, "namespace": *namespace}
			switch {
			case *order == "name" || *order == "" && f.Lookup("json").Value.String() == "true":
				arguments["order"] = "name"
			case *order != "" && *order != "relevance":
				return wrongFlags("--order must be relevance or name")
			}
			return ask(ctx, toolCall{"find", arguments, []string{"search"}})
		}
	}
}

// namedQuestion returns a command that asks a tool about the node in its arguments.
func namedQuestion(out io.Writer, tool string, fields ...string) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		ask := questionFlags(f, out, 5000)
		region := f.String("region", "", "`region` of the node, if the name exists in several regions")
		kind := f.String("kind", "", "`kind` of the node, if the name is ambiguous: datastore, column or process")
		return func(ctx context.Context, args []string) error {
			if len(args) == 0 || len(args) > 2 {
				return errUsage
			}
			return ask(ctx, toolCall{tool, map[string]any{"name": strings.Join(args, " "), "region": *region, "kind": *kind}, fields})
		}
	}
}

func changesCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		ask := questionFlags(f, out, 100)
		since := timeFlag(f, "since", "show changes since this `time` (default: 48h)")
		region := f.String("region", "", "`region` of the node, if the name exists in several regions")
		return func(ctx context.Context, args []string) error {
			if len(args) > 2 {
				return errUsage
			}
			return ask(ctx, toolCall{"changes", map[string]any{"name": strings.Join(args, " "), "region": *region, "since": timeArgument(*since)}, nil})
		}
	}
}

// timeArgument returns a time as tools and GraphQL take it, or "" for the zero time.
func timeArgument(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format(time.RFC3339Nano)
}
