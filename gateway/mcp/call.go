package mcp

import (
	"context"
	"fmt"
	"strings"
	"time"

	"headwater/internal/apiclient"
	"headwater/internal/usertime"
)

// A Querier sends the body of a GraphQL request, and returns that of the response.
type Querier func(ctx context.Context, body []byte) ([]byte, error)

// A call is one call of a tool.
type call struct {
	api *apiclient.Client
	// project has the namespace and the beginning of a name that lists leave out.
	project node
	answer
}

// newCall returns a call that sends its queries to q. If only a region is missing, they mark the answer as incomplete.
func newCall(q Querier) *call {
	c := &call{answer: answer{time: time.Now()}}
	c.api = &apiclient.Client{
		Send: q,
		Missing: func(e *apiclient.Error) {
			c.lacks("%s", strings.TrimPrefix(e.Message, "the answer may be incomplete: "))
		},
		Explain: func(e *apiclient.Error) error { return queryError{e} },
	}
	return c
}

// A queryError is an error of GraphQL as an agent reads it.
type queryError struct{ cause *apiclient.Error }

func (q queryError) Unwrap() error { return q.cause }

// Error lists the choices of a name, each on its line.
func (q queryError) Error() string {
	e := q.cause
	x := &e.Extensions
	if x.Problem == "" {
		return oneLine(strings.TrimPrefix(strings.TrimPrefix(e.Message, "of: "), "of."))
	}
	lines := []string{oneLine(x.Problem)}
	for i, c := range x.Candidates {
		line := "- " + full(node{Namespace: c.Namespace, Name: c.Name, Path: c.Column})
		for j, o := range x.Candidates {
			if j != i && o.Namespace == c.Namespace && o.Name == c.Name && o.Column == c.Column {
				line += fmt.Sprintf(" (kind=%s, region=%s)", strings.ToLower(c.Kind), oneLine(c.Region))
				break
			}
		}
		lines = append(lines, line)
	}
	if more := x.CandidateCount - len(x.Candidates); more > 0 {
		lines = append(lines, fmt.Sprintf("and %d more; a search can narrow them", more))
	}
	return strings.Join(lines, "\n")
}

const timeLimit = "the time limit was reached, so counts are lower bounds"

// cover marks the answer as incomplete if a part of it is.
func (c *call) cover(complete bool, gaps []apiclient.Gap, truncated apiclient.Truncation) {
	for _, g := range gaps {
		c.lacks("region %q: %s", g.Region, g.Reason)
	}
	switch {
	case truncated.Reason == "DEADLINE":
		c.lacks(timeLimit)
	case truncated.Reason != "", !complete && len(gaps) == 0:
		c.lacks("a size limit was reached, so counts are lower bounds")
	}
}

// coverGaps is cover for a part that is never truncated.
func (c *call) coverGaps(complete bool, gaps []apiclient.Gap) {
	c.cover(complete, gaps, apiclient.Truncation{})
}

// parseTime reads the argument with a name: a time, a day, or a duration ago.
func parseTime(argument, text string, now time.Time) (time.Time, error) {
	t, err := usertime.Parse(text, now)
	switch {
	case err != nil:
		return now, fmt.Errorf("%s: %w", argument, err)
	case t.After(now):
		return now, fmt.Errorf("%s: %s is in the future; it is now %s", argument, text, formatTime(now))
	}
	return t, nil
}

func formatTime(t time.Time) string { return t.UTC().Format(time.RFC3339) }
