package client

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"strconv"
	"strings"
	"time"
)

const (
	// The pause after all servers have failed doubles from firstPause to maxPause.
	firstPause = 200 * time.Millisecond
	maxPause   = 5 * time.Second
	// serverWait is how long a server waits for the graph to settle before it answers 504.
	serverWait = 30 * time.Second

	codeUnavailable = "UNAVAILABLE"
	codeBadInput    = "BAD_INPUT"
)

// statusCodes has the codes for responses without one. Those of other statuses get UNAVAILABLE.
var statusCodes = map[int]string{
	http.StatusBadRequest:            codeBadInput,
	http.StatusUnauthorized:          "UNAUTHENTICATED",
	http.StatusForbidden:             "FORBIDDEN",
	http.StatusRequestEntityTooLarge: codeBadInput,
	http.StatusTooManyRequests:       "OVERLOADED",
	http.StatusInternalServerError:   "INTERNAL",
}

// A request is a POST of JSON.
type request struct {
	path string
	body []byte
	// once is set if repeating the request is not safe.
	once bool
	// waits is set if the server holds the request until the graph has settled. It is repeated until its context ends.
	waits bool
}

// A response has the fields of all bodies that a server sends: for GraphQL, for events, and for a refused request.
type response struct {
	Data   json.RawMessage
	Errors []struct {
		Message    string
		Extensions map[string]any
	}

	Summary      *struct{ Successful, Failed int }
	Receipt      string
	FailedEvents []EventProblem `json:"failed_events"`
	Warnings     []EventProblem

	Error string
}

func (r *response) hasData() bool { return len(r.Data) > 0 && string(r.Data) != "null" }

// post sends a request to one server after the other, in rounds with a pause between them. The response may have a
// part of an answer even if there is an error.
func (c *Client) post(ctx context.Context, req request) (response, error) {
	deadline := time.Now().Add(c.options.RetryFor)
	for backoff := firstPause; ; backoff = min(2*backoff, maxPause) {
		resp, err := c.tryAll(ctx, req)
		failure, ok := err.(*Error)
		if !ok || req.once || !failure.isTemporary() {
			return resp, err
		}
		pause := failure.RetryAfter + backoff/2 + rand.N(backoff/2)
		if !req.waits && pause > time.Until(deadline) {
			return resp, err
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return resp, errors.Join(ctx.Err(), err)
		}
	}
}

// isTemporary reports whether the server is unreachable or busy, so that it is worth waiting for.
func (e *Error) isTemporary() bool {
	switch e.Status {
	case 0, http.StatusRequestTimeout, http.StatusTooManyRequests, http.StatusBadGateway,
		http.StatusServiceUnavailable, http.StatusGatewayTimeout:
		return true
	}
	return false
}

// tryAll tries each server until one answers. If none does, it returns the most telling failure: the one with the
// longest Retry-After, or else one with a response.
func (c *Client) tryAll(ctx context.Context, req request) (response, error) {
	var reported *Error
	first, count := c.current.Load(), int32(len(c.options.URLs))
	for i := range count {
		if err := ctx.Err(); err != nil {
			return response{}, err
		}
		at := (first + i) % count
		resp, err := c.try(ctx, c.options.URLs[at], req)
		failure, ok := err.(*Error)
		if !ok || resp.hasData() || !failure.isTemporary() && failure.Code != codeUnavailable {
			return resp, err
		}

		// Also if the caller's deadline has ended the attempt: the next call must not wait for the same server.
		if !errors.Is(ctx.Err(), context.Canceled) {
			c.current.CompareAndSwap(at, (at+1)%count)
		}
		if req.once || ctx.Err() != nil {
			return resp, err
		}
		if reported == nil || reported.Status == 0 || failure.RetryAfter > reported.RetryAfter {
			reported = failure
		}
	}
	return response{}, reported
}

// try makes one attempt.
func (c *Client) try(ctx context.Context, server string, req request) (response, error) {
	timeout := c.options.Timeout
	if req.waits {
		timeout += serverWait
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, server+req.path, bytes.NewReader(req.body))
	if err != nil {
		return response{}, err
	}
	r.Header.Set("Content-Type", "application/json")
	if err := c.authorize(r); err != nil {
		return response{}, err
	}

	var body []byte
	resp, err := c.http.Do(r)
	if err == nil {
		defer resp.Body.Close()
		body, err = io.ReadAll(resp.Body)
	}
	if err != nil {
		return response{}, &Error{Code: codeUnavailable, Message: err.Error(), cause: err}
	}
	return parseResponse(server+req.path, resp, body)
}

// authorize adds the token to a request.
func (c *Client) authorize(r *http.Request) (err error) {
	token := c.options.Token
	if c.options.TokenFunc != nil {
		if token, err = c.options.TokenFunc(r.Context()); err != nil {
			return fmt.Errorf("headwater: get a token: %w", err)
		}
	}
	token = strings.TrimSpace(token) // one from a file ends with a line break
	if strings.ContainsAny(token, "\r\n") {
		return errors.New("headwater: the token has several lines")
	}
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	return nil
}

// parseResponse decodes a body, and returns an *Error unless it reports a full success.
func parseResponse(url string, resp *http.Response, body []byte) (parsed response, _ error) {
	if json.Unmarshal(body, &parsed) != nil {
		parsed = response{} // such as the page of a proxy
	}
	failure := &Error{
		Code:       cmp.Or(statusCodes[resp.StatusCode], codeUnavailable),
		Status:     resp.StatusCode,
		RetryAfter: parseRetryAfter(resp.Header.Get("Retry-After")),
	}
	switch {
	case len(parsed.Errors) > 0:
		var messages []string
		for _, e := range parsed.Errors {
			messages = append(messages, e.Message)
		}
		failure.Message, failure.Extensions = strings.Join(messages, "; "), parsed.Errors[0].Extensions
		if code, ok := failure.Extensions["code"].(string); ok {
			failure.Code = code
		}
	case parsed.Summary != nil && len(parsed.FailedEvents) > 0:
		first := parsed.FailedEvents[0]
		failure.Code = codeBadInput
		failure.Message = fmt.Sprintf("the server rejected %d of %d events, first the one at index %d: %s",
			parsed.Summary.Failed, parsed.Summary.Failed+parsed.Summary.Successful, first.Index, first.Reason)
	case resp.StatusCode == http.StatusOK && (parsed.hasData() || parsed.Summary != nil):
		return parsed, nil
	default:
		failure.Message = cmp.Or(parsed.Error,
			fmt.Sprintf("unexpected response from %s with status %d: %.200q", url, resp.StatusCode, body))
	}
	return parsed, failure
}

// parseRetryAfter parses a number of seconds or a date. It returns 0 for anything else.
func parseRetryAfter(value string) time.Duration {
	if seconds, err := strconv.ParseUint(value, 10, 32); err == nil {
		return time.Duration(seconds) * time.Second
	}
	if date, err := http.ParseTime(value); err == nil {
		return min(max(time.Until(date), 0), 1<<32*time.Second)
	}
	return 0
}
