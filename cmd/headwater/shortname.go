package main

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"mvdan.cc/sh/v3/syntax"
)

// A choice is a node that a short name refers to, or may.
type choice struct{ Kind, Region, Namespace, Name, Column string }

// arguments returns NAMESPACE and NAME[#COLUMN].
func (c choice) arguments() []string {
	if c.Column != "" {
		return []string{c.Namespace, c.Name + "#" + c.Column}
	}
	return []string{c.Namespace, c.Name}
}

// listChoices returns a problem with a short name, and a line for each of the first of count choices.
func listChoices(problem string, choices []choice, count int) string {
	message := problem
	if len(choices) > 0 {
		message += ":"
	}
	for _, c := range choices {
		args := c.arguments()
		message += "\n  " + shellQuote(args[0]) + " " + shellQuote(args[1])
		if slices.ContainsFunc(choices, func(o choice) bool { return o.Region != c.Region && slices.Equal(o.arguments(), args) }) {
			message += " --region " + shellQuote(c.Region)
		}
		if c.Kind == "PROCESS" {
			message += "  # a process"
		}
	}
	if count > len(choices) {
		message += fmt.Sprintf("\n  and %d more", count-len(choices))
	}
	return message
}

// shellQuote returns a text as one argument of a POSIX shell, on one line.
func shellQuote(text string) string {
	if quoted, err := syntax.Quote(text, syntax.LangPOSIX); err == nil {
		return quoted
	}
	return strconv.Quote(text) // it has control characters
}

// A nodePlace says where a command line has the arguments NAMESPACE and NAME, and what they may name.
type nodePlace struct {
	// at is the index of the namespace among count arguments.
	at, count int
	// region and kind are empty for any.
	region, kind string
}

// expand replaces a short name by the namespace and the name of its node, if the arguments are one too few.
func (c client) expand(ctx context.Context, args []string, p nodePlace) ([]string, error) {
	if len(args) != p.count-1 {
		return args, nil
	}
	of := map[string]any{"name": args[p.at], "region": p.region}
	if p.kind != "" {
		of["kind"] = p.kind
	}
	var answer struct{ Lineage struct{ Root briefNode } }
	// Unlike node, lineage explains why it finds nothing.
	const query = `query ($of: NodeRef!) { lineage(of: $of, granularity: COLUMN, depth: 0, limit: 1) { root { namespace name ... on Column { path } } } }`
	if err := c.graphql(ctx, query, map[string]any{"of": of}, &answer); err != nil {
		return nil, err
	}
	n := answer.Lineage.Root
	return slices.Concat(args[:p.at], choice{Namespace: n.Namespace, Name: n.Name, Column: n.Path}.arguments(), args[p.at+1:]), nil
}
