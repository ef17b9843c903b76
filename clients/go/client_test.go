package client

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"
)

// A reply is what a scripted server answers. Without a status the connection fails.
type reply struct {
	status           int
	body, retryAfter string
}

var (
	success    = reply{status: 200, body: `{"data": {}}`}
	busy       = reply{status: 503, body: `{"errors": [{"extensions": {"code": "OVERLOADED"}}]}`}
	regionDown = reply{status: 200, body: `{"data": null, "errors": [{"extensions": {"code": "UNAVAILABLE"}}]}`}
)

// A script answers requests with its replies in order, and then hangs.
type script struct {
	replies        []reply
	hosts          string
	tokens, bodies []string
}

func (s *script) RoundTrip(r *http.Request) (*http.Response, error) {
	sent, _ := io.ReadAll(r.Body)
	s.hosts += r.URL.Host
	s.tokens, s.bodies = append(s.tokens, r.Header.Get("Authorization")), append(s.bodies, string(sent))
	if len(s.replies) == 0 {
		<-r.Context().Done()
		return nil, r.Context().Err()
	}
	next := s.replies[0]
	s.replies = s.replies[1:]
	if next.status == 0 {
		return nil, io.ErrUnexpectedEOF
	}
	header := http.Header{"Retry-After": {next.retryAfter}, "Location": {"/elsewhere"}}
	body := io.NopCloser(strings.NewReader(next.body))
	return &http.Response{StatusCode: next.status, Header: header, Body: body}, nil
}

// scripted returns a client for the servers a and b.
func scripted(t *testing.T, o Options, replies ...reply) (*Client, *script) {
	s := &script{replies: replies}
	o.URLs, o.Transport = []string{"http://a", "http://b"}, s
	c, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	return c, s
}

func codeOf(err error) string {
	var e *Error
	if errors.As(err, &e) {
		return e.Code
	}
	return fmt.Sprint(err)
}

func want(t *testing.T, text string, values ...any) {
	t.Helper()
	if got := strings.TrimSpace(fmt.Sprintln(values...)); got != text {
		t.Errorf("got %s, want %s", got, text)
	}
}

func TestRetries(t *testing.T) {
	tomorrow := time.Now().Add(24 * time.Hour).UTC().Format(http.TimeFormat)
	for name, c := range map[string]struct {
		replies []reply
		want    string
	}{
		"next server":          {[]reply{{}, success}, "ab <nil>"},
		"next round":           {[]reply{busy, {}, success}, "aba <nil>"},
		"page of a proxy":      {[]reply{{status: 200, body: "<html>"}, success}, "ab <nil>"},
		"redirect":             {[]reply{{status: 307}, {status: 302}}, "ab UNAVAILABLE"},
		"refusal":              {[]reply{{status: 401}}, "a UNAUTHENTICATED"},
		"region is down":       {[]reply{regionDown, {}}, "ab UNAVAILABLE"},
		"long pause":           {[]reply{{status: 429, retryAfter: "3600"}, {}}, "ab OVERLOADED"},
		"long pause as a date": {[]reply{busy, {status: 429, retryAfter: tomorrow}}, "ab OVERLOADED"},
	} {
		t.Run(name, func(t *testing.T) {
			client, s := scripted(t, Options{}, c.replies...)
			err := client.Query(t.Context(), "{ x }", nil, nil)
			want(t, c.want, s.hosts, codeOf(err))
		})
	}
}

func TestFailedServerIsAvoidedAndMutationsAreSentOnce(t *testing.T) {
	c, s := scripted(t, Options{}, reply{}, success, success)
	for _, code := range []string{"UNAVAILABLE", "<nil>", "<nil>"} {
		want(t, code, codeOf(c.Query(t.Context(), "mutation { x }", nil, nil)))
	}
	want(t, "abb", s.hosts)
}

func TestHangingServersTimeOut(t *testing.T) {
	c, s := scripted(t, Options{Timeout: time.Millisecond, RetryFor: -1})
	err := c.Query(t.Context(), "{ x }", nil, nil)
	want(t, "ab true", s.hosts, errors.Is(err, context.DeadlineExceeded))

	ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	want(t, "true", errors.Is(c.WaitSettled(ctx), context.DeadlineExceeded))
}

func TestEachAttemptGetsAToken(t *testing.T) {
	n := 0
	token := func(context.Context) (string, error) { n++; return fmt.Sprintln(n), nil }
	c, s := scripted(t, Options{TokenFunc: token}, busy, success)
	err := c.Query(t.Context(), "{ x }", nil, nil)
	want(t, "<nil> [Bearer 1 Bearer 2]", err, s.tokens)
}

func TestPartialAnswerComesWithItsError(t *testing.T) {
	body := strings.Replace(regionDown.body, "null", `{"search": {"nodes": [{"name": "t"}]}}`, 1)
	c, _ := scripted(t, Options{}, reply{status: 200, body: body})
	page, err := c.Search(t.Context(), SearchRequest{})
	want(t, "t UNAVAILABLE", page.Nodes[0].Name, codeOf(err))
}

func TestPagesWithoutProgressEndWithAnError(t *testing.T) {
	stuck := reply{status: 200, body: `{"data": {"lineage": {"truncated": {"after": "x"}}}}`}
	c, _ := scripted(t, Options{}, stuck, stuck)
	var codes []string
	for _, err := range c.LineagePages(t.Context(), LineageRequest{}) {
		codes = append(codes, codeOf(err))
	}
	want(t, "[<nil> <nil> COMPLEXITY_LIMIT_EXCEEDED]", codes)
}

func TestWaitingDoesNotSendEventsAgain(t *testing.T) {
	accepted, late := reply{status: 200, body: `{"summary": {}, "receipt": "eu@1"}`}, reply{status: 504}
	c, s := scripted(t, Options{RetryFor: -1}, accepted, late, late, accepted)
	result, err := c.SendAndWait(t.Context(), struct{}{})
	want(t, "eu@1 <nil> [[{}] [] [] []]", result.Receipt, err, s.bodies)
}

func TestInvalidURLsAreRefused(t *testing.T) {
	for _, urls := range [][]string{nil, {"a:8080"}, {"http://a", "ftp://b"}, {"http://ann:secret@a"}} {
		if _, err := New(Options{URLs: urls}); err == nil || strings.Contains(err.Error(), "secret") {
			t.Errorf("%s: %v", urls, err)
		}
	}
}
