package mcp

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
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
		return oneLine(strings.TrimPrefix(e.Message, "of: "))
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

// A node is a data store, column or process with nodeFields.
type node struct {
	Type                            string `json:"__typename"`
	ID, Namespace, Name, Path, Kind string
	DataStore                       struct{ Kind string }
}

const nodeFields = "__typename id namespace name ... on DataStore { kind } ... on Process { kind } ... on Column { path dataStore { kind } }"

// short returns the name without the namespace. Tools accept it unless it is ambiguous.
func (n node) short() string {
	if n.Path != "" {
		return oneLine(n.Name + "#" + n.Path)
	}
	return oneLine(n.Name)
}

// String returns the name that tools accept.
func (n node) String() string { return oneLine(n.Namespace) + " " + n.short() }

// noun says what the node is: table, page field, job …
func (n node) noun() string {
	switch kind := strings.ReplaceAll(strings.ToLower(cmp.Or(n.DataStore.Kind, n.Kind, "data store")), "_", " "); {
	case n.Type == "Process" && kind == "service":
		return kind
	case n.Type == "Process":
		return "job"
	case n.Type == "Column":
		return oneLine(kind) + " column"
	default:
		return oneLine(kind)
	}
}

// typed returns the name with the noun.
func (n node) typed() string { return n.String() + " (" + n.noun() + ")" }

// Named has the arguments that name a node.
type Named struct {
	Name string `json:"name" jsonschema:"a table, column or job: orders, crm.users.email, or NAMESPACE NAME#COLUMN"`
	Choice
}

// OptionallyNamed is Named for tools that also answer without a node.
type OptionallyNamed struct {
	Name string `json:"name,omitempty" jsonschema:"a table, column or job: orders, crm.users.email, or NAMESPACE NAME#COLUMN"`
	Choice
}

// A Choice tells apart nodes with the same name.
type Choice struct {
	Kind   string `json:"kind,omitempty" jsonschema:"datastore, column or process; only if the name is ambiguous"`
	Region string `json:"region,omitempty" jsonschema:"only if several regions have the name"`
}

// resolve returns the node with a name, and a reference to it for further queries.
func (c *call) resolve(ctx context.Context, n Named) (node, variables, error) {
	of := variables{"name": n.Name}
	if n.Region != "" {
		of["region"] = n.Region
	}
	if kind := strings.ToUpper(n.Kind); slices.Contains([]string{"DATASTORE", "COLUMN", "PROCESS"}, kind) {
		of["kind"] = kind
	} else if kind != "" {
		return node{}, nil, errors.New("kind: must be datastore, column or process")
	}
	// Unlike node, lineage explains why it finds nothing.
	var data struct{ Lineage struct{ Root node } }
	err := c.query(ctx, `query ($of: NodeRef!) { lineage(of: $of, granularity: COLUMN, depth: 0, limit: 1) { root { `+nodeFields+` } } }`, variables{"of": of}, &data)
	return data.Lineage.Root, variables{"id": data.Lineage.Root.ID}, err
}

// parseTime reads the argument with a name: a time, a day, or a duration ago.
func parseTime(argument, text string, now time.Time) (time.Time, error) {
	for _, layout := range []string{time.RFC3339, time.DateOnly} {
		if t, err := time.Parse(layout, text); err == nil {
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
