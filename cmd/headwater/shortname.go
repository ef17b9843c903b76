package main

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"mvdan.cc/sh/v3/syntax"

	"headwater/internal/apiclient"
	"headwater/internal/identity/dated"
)

// arguments returns NAMESPACE and NAME[#COLUMN].
func arguments(c apiclient.Candidate) []string {
	if c.Column != "" {
		return []string{c.Namespace, c.Name + "#" + c.Column}
	}
	return []string{c.Namespace, c.Name}
}

// listChoices returns a problem with a short name, and a line for each of the first of count choices.
func listChoices(problem string, choices []apiclient.Candidate, count int) string {
	message := problem
	if len(choices) > 0 {
		message += ":"
	}
	for _, c := range choices {
		args := arguments(c)
		message += "\n  " + shellQuote(args[0]) + " " + shellQuote(args[1])
		if slices.ContainsFunc(choices, func(o apiclient.Candidate) bool { return o.Region != c.Region && slices.Equal(arguments(o), args) }) {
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
	// asOf is the time of the graph, or zero for the present.
	asOf time.Time
}

// expand replaces a short name by the namespace and the name of its node, if the arguments are one too few.
func (c client) expand(ctx context.Context, args []string, p nodePlace) ([]string, error) {
	if len(args) != p.count-1 {
		return args, nil
	}
	n, err := apiclient.ResolveAt(ctx, c.api(), apiclient.NodeRef{Name: args[p.at], Region: p.region, Kind: p.kind}, p.asOf)
	if err != nil {
		return nil, err
	}
	return slices.Concat(args[:p.at], arguments(apiclient.Candidate{Namespace: n.Namespace, Name: n.Name, Column: n.Path}), args[p.at+1:]), nil
}

// withDate returns the full name that a short one has been expanded to. If that is the name of a dated series, it gets
// back the date of the short name.
func withDate(full, short string) string {
	table, _, _ := strings.Cut(full, "#")
	last := table[strings.LastIndexByte(table, '.')+1:]
	pattern, _, hasDate := dated.Replace(short)
	before, after, isSeries := strings.Cut(pattern, last)
	if !hasDate || !isSeries || !strings.HasPrefix(short, before) {
		return full
	}
	return strings.TrimSuffix(table, last) + strings.TrimSuffix(short[len(before):], after) + full[len(table):]
}

func nodeArgument(namespace, name, region string) apiclient.NodeRef {
	return apiclient.NodeRef{Namespace: namespace, Name: name, Region: region}
}

// columnArgument returns the NodeRef for a namespace and NAME[#COLUMN].
func columnArgument(namespace, name, region string) apiclient.NodeRef {
	return nodeArgument(namespace, name, region).WithColumn()
}
