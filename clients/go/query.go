package client

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"maps"
	"regexp"
	"slices"
	"strings"
)

var mutationKeyword = regexp.MustCompile(`\bmutation\b`)

// Query runs any GraphQL document, and decodes the data of the response into result unless that is nil. variables is
// nil, or encodes as a JSON object. If the response has both data and errors, Query sets result and returns an error.
//
// A document with the word "mutation" is sent only once, since a failed attempt may have made its change.
func (c *Client) Query(ctx context.Context, document string, variables, result any) error {
	body, err := json.Marshal(map[string]any{"query": document, "variables": variables})
	if err != nil {
		return fmt.Errorf("headwater: encode the variables: %w", err)
	}
	resp, failure := c.post(ctx, request{path: "/graphql", body: body, once: mutationKeyword.MatchString(document)})
	if resp.hasData() && result != nil {
		if err := json.Unmarshal(resp.Data, result); err != nil {
			return errors.Join(failure, fmt.Errorf("headwater: decode the answer: %w", err))
		}
	}
	return failure
}

// An operation is a field of Query, with the GraphQL types of its arguments and what is selected of it.
type operation struct {
	field     string
	types     map[string]string
	selection string
}

// call runs an operation. The query has only the arguments that are set, so a server need not know the others.
func call[T any](ctx context.Context, c *Client, op operation, arguments any) (T, error) {
	var data map[string]T
	var variables map[string]json.RawMessage
	encoded, err := json.Marshal(arguments)
	if err == nil {
		err = json.Unmarshal(encoded, &variables)
	}
	if err != nil {
		return data[op.field], fmt.Errorf("headwater: encode the arguments of %s: %w", op.field, err)
	}

	var declared, passed []string
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		if string(variables[name]) == "null" { // a required list that is nil
			variables[name] = json.RawMessage("[]")
		}
		declared, passed = append(declared, "$"+name+": "+op.types[name]), append(passed, name+": $"+name)
	}
	document := fmt.Sprintf("query(%s) { %s(%s) %s }",
		strings.Join(declared, ", "), op.field, strings.Join(passed, ", "), op.selection)
	err = c.Query(ctx, document, variables, &data)
	return data[op.field], err
}

// A page is a part of an answer.
type page interface {
	// next reports whether the answer goes on, and returns the cursor if it can be continued.
	next() (after string, more bool)
}

func (l *Lineage) next() (string, bool) {
	if l.Truncated == nil {
		return "", false
	}
	return l.Truncated.After, true
}

func (p *SearchPage) next() (string, bool) { return p.PageInfo.EndCursor, p.PageInfo.HasNextPage }

// pages yields the pages from a cursor on. If the answer is cut and can't be continued, an error follows the last.
func pages[P page](first string, get func(after string) (P, error)) iter.Seq2[P, error] {
	return func(yield func(P, error) bool) {
		for after := first; ; {
			p, err := get(after)
			if !yield(p, err) || err != nil {
				return
			}
			next, more := p.next()
			if !more {
				return
			}
			if next == "" || next == after {
				const message = "the answer was truncated and cannot be continued; ask for less"
				yield(*new(P), &Error{Code: "COMPLEXITY_LIMIT_EXCEEDED", Message: message})
				return
			}
			after = next
		}
	}
}
