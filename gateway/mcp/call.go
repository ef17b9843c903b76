package mcp

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"
)

// A Querier sends the body of a GraphQL request, and returns that of the response.
type Querier func(ctx context.Context, body []byte) ([]byte, error)

// A call is one call of a tool.
type call struct {
	querier Querier
	answer
}

// variables are those of a query. Empty strings are left out; a pointer to one is sent.
type variables map[string]any

// A queryError is an error of GraphQL.
type queryError struct {
	Message    string
	Extensions struct {
		Code, Problem  string
		CandidateCount int
		Candidates     []struct{ Kind, Region, Namespace, Name, Column string }
	}
}

// Error lists the choices of a name, each on its line.
func (e *queryError) Error() string {
	x := &e.Extensions
	if x.Problem == "" {
		return oneLine(strings.TrimPrefix(strings.TrimPrefix(e.Message, "of: "), "of."))
	}
	lines := []string{oneLine(x.Problem)}
	for i, c := range x.Candidates {
		line := "- " + node{Namespace: c.Namespace, Name: c.Name, Path: c.Column}.String()
		for j, o := range x.Candidates {
			if j != i && o.Namespace == c.Namespace && o.Name == c.Name && o.Column == c.Column {
				line += fmt.Sprintf(" (kind=%s, region=%s)", strings.ToLower(c.Kind), oneLine(c.Region))
				break
			}
		}
		lines = append(lines, line)
	}
	if more := x.CandidateCount - len(x.Candidates); more > 0 {
		lines = append(lines, fmt.Sprintf("and %d more; find can narrow them", more))
	}
	return strings.Join(lines, "\n")
}

// hasCode reports whether an error is one of GraphQL with a code.
func hasCode(err error, code string) bool {
	e, ok := errors.AsType[*queryError](err)
	return ok && e.Extensions.Code == code
}

// query sends a query and decodes its data. If only a region is missing, it marks the answer as incomplete.
func (c *call) query(ctx context.Context, query string, v variables, into any) error {
	set := variables{}
	for name, value := range v {
		if value != "" {
			set[name] = value
		}
	}
	body, err := json.Marshal(map[string]any{"query": query, "variables": set})
	if err != nil {
		return err
	}
	if body, err = c.querier(ctx, body); err != nil {
		return err
	}
	var response struct {
		Data   json.RawMessage
		Errors []*queryError
	}
	if err := json.Unmarshal(body, &response); err != nil {
		return fmt.Errorf("the server's answer is not GraphQL: %.200q", body)
	}
	hasData := len(response.Data) > 0 && string(response.Data) != "null"
	for _, e := range response.Errors {
		if e.Extensions.Code != "UNAVAILABLE" || !hasData {
			return e
		}
		c.lacks("%s", strings.TrimPrefix(e.Message, "the answer may be incomplete: "))
	}
	if !hasData {
		return fmt.Errorf("the server's answer has no data: %.200q", body)
	}
	return json.Unmarshal(response.Data, into)
}

// coverage has the fields that say whether an answer of GraphQL is whole.
type coverage struct {
	Complete  bool
	Truncated *struct{ Reason, After string }
	Gaps      []struct{ Region, Reason string }
}

const (
	gapFields      = "complete gaps { region reason }"
	coverageFields = gapFields + " truncated { reason after }"
)

const timeLimit = "the time limit was reached, so counts are lower bounds"

// cover marks the answer as incomplete if a part of it is.
func (c *call) cover(part coverage) {
	for _, g := range part.Gaps {
		c.lacks("region %q: %s", g.Region, g.Reason)
	}
	switch {
	case part.Truncated != nil && part.Truncated.Reason == "DEADLINE":
		c.lacks(timeLimit)
	case part.Truncated != nil, !part.Complete && len(part.Gaps) == 0:
		c.lacks("a limit of size was reached, so counts are lower bounds")
	}
}

// parseTime reads the argument with a name: a time, a day, or a duration ago.
func parseTime(argument, text string, now time.Time) (time.Time, error) {
	for _, layout := range []string{time.RFC3339, time.DateOnly} {
		if t, err := time.Parse(layout, text); err == nil && t.After(now) {
			return now, fmt.Errorf("%s: %s is in the future; it is now %s", argument, text, formatTime(now))
		} else if err == nil {
			return t, nil
		}
	}
	if days, err := strconv.ParseUint(strings.TrimSuffix(text, "d"), 10, 16); err == nil && strings.HasSuffix(text, "d") {
		return now.AddDate(0, 0, -int(days)), nil
	}
	if ago, err := time.ParseDuration(text); err == nil && ago >= 0 {
		return now.Add(-ago), nil
	}
	return now, fmt.Errorf("%s: %.40q is no time; write 2026-03-01, 2026-03-01T12:00:00Z, or 12h or 7d for that long ago", argument, text)
}

func formatTime(t time.Time) string { return t.UTC().Format(time.RFC3339) }
