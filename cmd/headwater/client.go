package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	"headwater/internal/apiclient"
	"headwater/server"
)

// errNotFound is returned if the server has nothing by the given name.
var errNotFound = errors.New("not found")

// A client sends requests to a server.
type client struct {
	server, token string
	// tokenErr is why there is no token. Requests return it.
	tokenErr error
	// user, unless empty, is recorded in the audit trail as the author of changes.
	user string
	// timeout limits a request; by default to a minute.
	timeout time.Duration
	// contentType is the media type of requests; by default JSON.
	contentType string
	// log, unless nil, receives the gaps of answers that have no place for them.
	log io.Writer
	// warned, unless nil, has the messages that log has got. A command may send many requests with the same gap.
	warned *sync.Map
}

// api returns a client for the operations of GraphQL. If a region does not respond, they return the rest of the answer, which has the
// region among its gaps. For an operation that does not ask for gaps, they go to the log.
func (c client) api() *apiclient.Client {
	var asksForGaps bool
	logged := map[string]bool{}
	return &apiclient.Client{
		Explain: explainError,
		Send: func(ctx context.Context, body []byte) ([]byte, error) {
			asksForGaps = bytes.Contains(body, []byte("gaps {"))
			return c.postGraphQL(ctx, body)
		},
		Missing: func(e *apiclient.Error) {
			if !asksForGaps && !logged[e.Message] {
				logged[e.Message] = true
				c.warn(e.Message)
			}
		},
	}
}

func (c client) warn(message string) {
	isRepeated := false
	if c.warned != nil {
		_, isRepeated = c.warned.LoadOrStore(message, true)
	}
	if c.log != nil && !isRepeated {
		fmt.Fprintln(c.log, escapeControls(message))
	}
}

// explainError returns an error of the server as a command reports it. It keeps its code.
func explainError(e *apiclient.Error) error {
	explained := *e
	if x := e.Extensions; x.Problem != "" {
		explained.Message = listChoices(x.Problem, x.Candidates, x.CandidateCount)
	}
	if e.Extensions.Code == apiclient.NotFound {
		return fmt.Errorf("%w: %w", errNotFound, &explained)
	}
	return &explained
}

// postGraphQL sends the body of a request, and returns that of the response.
func (c client) postGraphQL(ctx context.Context, body []byte) ([]byte, error) {
	var response json.RawMessage
	err := c.do(ctx, http.MethodPost, "/graphql", body, &response)
	return response, err
}

// do sends a request and decodes the JSON response.
func (c client) do(ctx context.Context, method, path string, body []byte, into any) error {
	ctx, cancel := context.WithTimeout(ctx, cmp.Or(c.timeout, time.Minute))
	defer cancel()
	res, err := c.send(ctx, method, path, body)
	if err != nil {
		return err
	}
	defer func() { _ = res.Body.Close() }()
	if gap := res.Header.Get(server.GapHeader); gap != "" {
		c.warn("the answer may be incomplete: " + gap)
	}
	b, err := io.ReadAll(res.Body)
	if err != nil {
		return err
	}
	if res.StatusCode >= 300 && !strings.HasSuffix(path, "graphql") {
		return statusError(res.StatusCode, b)
	}
	if into == nil || len(b) == 0 {
		return nil
	}
	if err := json.Unmarshal(b, into); err != nil {
		return fmt.Errorf("unexpected response from %s (status %d); is it a headwater server? %w", c.server, res.StatusCode, err)
	}
	return nil
}

// send sends a request. The caller closes the body of the response.
func (c client) send(ctx context.Context, method, path string, body []byte) (*http.Response, error) {
	if c.tokenErr != nil {
		return nil, c.tokenErr
	}
	if !strings.Contains(c.server, "://") {
		return nil, fmt.Errorf("the server %q is not a URL; use http://%[1]s or https://%[1]s", c.server)
	}
	req, err := http.NewRequestWithContext(ctx, method, strings.TrimSuffix(c.server, "/")+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", cmp.Or(c.contentType, "application/json"))
	if c.token != "" {
		req.Header.Set("Authorization", "Bearer "+c.token)
	}
	if c.user != "" {
		req.Header.Set(server.UserHeader, c.user)
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return nil, fmt.Errorf("%w; is a server running there? `headwater serve` starts one", err)
	}
	return res, nil
}

// statusError returns the error for a response that refuses a request.
func statusError(status int, body []byte) error {
	var p struct{ Error string }
	if json.Unmarshal(body, &p) != nil || p.Error == "" {
		p.Error = http.StatusText(status)
	}
	if status == http.StatusNotFound {
		return fmt.Errorf("%w: %s", errNotFound, p.Error)
	}
	return fmt.Errorf("the server answered %d: %s", status, p.Error)
}
