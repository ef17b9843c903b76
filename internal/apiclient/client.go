// Package apiclient is the GraphQL client of the commands and of the tools for agents.
//
// The operations are in the .graphql files, from which genqlient generates a function for each, after checking it against the
// schema. Such a function returns a response that is not nil, also with an error. Optional variables that are zero are not sent.
package apiclient

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/Khan/genqlient/graphql"
	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/parser"

	"headwater/internal/usertime"
)

//go:generate go tool genqlient

// A Client sends operations to a server. It is not safe for concurrent use.
type Client struct {
	// Send sends the body of a request, and returns that of the response, whatever its status.
	Send func(ctx context.Context, body []byte) ([]byte, error)
	// Missing, unless nil, is called with each error by which an answer reports a missing region. The rest of the answer is there, so
	// such an error is not returned.
	Missing func(*Error)
	// Explain, unless nil, returns the error to return in place of one of the server.
	Explain func(*Error) error
	// Data has that of the last response, as the server has written it.
	Data json.RawMessage
}

// The codes of errors that callers act on.
const (
	NotFound    = "NOT_FOUND"
	Timeout     = "TIMEOUT"
	Unavailable = "UNAVAILABLE"
)

// ErrNoData is returned for a response with neither data nor errors.
var ErrNoData = errors.New("the server's answer has no data")

// An Error is one that the server has returned.
type Error struct {
	Message    string
	Extensions struct {
		Code string
		// Reason tells some errors with the same code apart.
		Reason string
		// Problem is set if a short name refers to no node, or to several. Candidates are the first of CandidateCount.
		Problem        string
		Candidates     []Candidate
		CandidateCount int
	}
	// More has the errors that follow it in the response.
	More []*Error `json:"-"`
}

func (e *Error) Error() string { return e.Message }

// A Candidate is a node that a short name may refer to.
type Candidate struct{ ID, Kind, Region, Namespace, Name, Column string }

// HasCode reports whether an error is an Error with a code.
func HasCode(err error, code string) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.Extensions.Code == code
}

// LacksCatalog reports whether an error comes from a server that has no catalog. Releases up to 0.5.0 send no reason.
func LacksCatalog(err error) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && (e.Extensions.Reason == "NO_CATALOG" || strings.Contains(e.Message, "has no catalog"))
}

// LacksField reports whether an error comes from a server of an earlier release, which does not have a field.
func LacksField(err error) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && strings.HasPrefix(e.Message, "Cannot query field")
}

// MakeRequest implements graphql.Client.
func (c *Client) MakeRequest(ctx context.Context, request *graphql.Request, response *graphql.Response) error {
	doc, variables, err := parse(request)
	if err != nil {
		return err
	}
	if err := c.send(ctx, request.Query, setOnly(doc.Operations[0], variables)); err != nil {
		return err
	}
	inUTC := sentences.ReplaceAllFunc(c.Data, func(field []byte) []byte { return []byte(usertime.InUTC(string(field), time.Now())) })
	return json.Unmarshal(inUTC, response.Data)
}

// sentences matches the fields of an answer in which the server explains problems and deadlines, with times in the zones of schedules.
var sentences = regexp.MustCompile(`"(?:evidence|reason)":"(?:[^"\\]|\\.)*"|"due":\{[^{}]*\}`)

// send sends a query, and sets c.Data. A server that knows no doubts is asked again without them, so its answers are not certain.
// Likewise, everything is active at a server that knows no activity.
func (c *Client) send(ctx context.Context, query string, variables map[string]json.RawMessage) error {
	return c.sendOrOlder(ctx, withCauses(query), variables)
}

func (c *Client) sendOrOlder(ctx context.Context, query string, variables map[string]json.RawMessage) error {
	err := c.sendOnce(ctx, query, variables)
	e, ok := errors.AsType[*Error](err)
	lacks := func(field string) bool {
		return ok && slices.ContainsFunc(append(e.More, e), func(e *Error) bool {
			return strings.Contains(e.Message, `Cannot query field "`+field+`"`)
		})
	}
	older := query
	if lacks("stableId") || lacks("certain") {
		older = strings.ReplaceAll(older, causeFields, "")
	}
	if lacks("certain") {
		older = doubtFields.ReplaceAllString(older, "complete")
	}
	if lacks("activity") || lacks("successor") {
		older = activityFields.ReplaceAllString(older, "")
	}
	for _, field := range []string{"formerJob", "problemCode", "formerStableId", "fixes", "rootUsage", "tracedDays",
		"loggedDays", "traced", "probe", "exposure", "trustProbes"} {
		if lacks(field) {
			older = withoutField(older, field)
		}
	}
	if older == query {
		return err
	}
	return c.sendOrOlder(ctx, older, variables)
}

func (c *Client) sendOnce(ctx context.Context, query string, variables map[string]json.RawMessage) error {
	c.Data = nil
	body, err := json.Marshal(map[string]any{"query": query, "variables": variables})
	if err != nil {
		return err
	}
	if body, err = c.Send(ctx, body); err != nil {
		return err
	}
	var response struct {
		Data   json.RawMessage
		Errors []*Error
	}
	if err := json.Unmarshal(body, &response); err != nil {
		return fmt.Errorf("the server's answer is not GraphQL: %.200q", body)
	}

	hasData := len(response.Data) > 0 && string(response.Data) != "null"
	for i, e := range response.Errors {
		if e.Extensions.Code != Unavailable || !hasData {
			e.More = response.Errors[i+1:]
			if c.Explain != nil {
				return c.Explain(e)
			}
			return e
		}
		if c.Missing != nil {
			c.Missing(e)
		}
	}
	if !hasData {
		return fmt.Errorf("%w: %.200q", ErrNoData, body)
	}
	c.Data = response.Data
	return nil
}

// parse returns the query of a request, and the values of its variables.
func parse(request *graphql.Request) (doc *ast.QueryDocument, variables map[string]json.RawMessage, err error) {
	b, err := json.Marshal(request.Variables)
	if err == nil {
		err = json.Unmarshal(b, &variables)
	}
	if err != nil {
		return nil, nil, err
	}
	doc, err = parser.ParseQuery(&ast.Source{Input: request.Query})
	return doc, variables, err
}

// zeros are the zero values of the Go types of optional variables, as JSON.
var zeros = []string{`null`, `""`, `{}`, `"0001-01-01T00:00:00Z"`}

// setOnly removes the optional variables that are zero, and makes the required lists that are nil empty.
func setOnly(operation *ast.OperationDefinition, variables map[string]json.RawMessage) map[string]json.RawMessage {
	for _, v := range operation.VariableDefinitions {
		switch {
		case !slices.Contains(zeros, string(variables[v.Variable])):
		case !v.Type.NonNull:
			delete(variables, v.Variable)
		case v.Type.Elem != nil:
			variables[v.Variable] = json.RawMessage("[]")
		case v.Type.NamedType == "NodeRef": // the server says what it lacks
			variables[v.Variable] = json.RawMessage("{}")
		}
	}
	return variables
}

// Resolve returns the node that a reference names, which may have a short name. If there is none or several, the Error has the
// candidates.
func Resolve(ctx context.Context, c *Client, of NodeRef) (Node, error) {
	return ResolveAt(ctx, c, of, time.Time{})
}

// ResolveAt is Resolve in the graph as it was at a time. The zero time is the present.
func ResolveAt(ctx context.Context, c *Client, of NodeRef, asOf time.Time) (Node, error) {
	r, err := resolve(ctx, c, of, asOf)
	return r.Lineage.Root, err
}
