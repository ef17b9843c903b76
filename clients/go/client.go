// Package client queries a headwater server and sends it events. It imports only the standard library.
//
//	c, err := client.New(client.Options{URLs: []string{"https://g1:8080", "https://g2:8080"}, Token: token})
//	...
//	lineage, err := c.Lineage(ctx, client.LineageRequest{Of: client.NodeRef{Name: "crm.users"}})
//
// A field of a request that has its zero value is not sent, so the server's default applies. In answers, null is the
// zero value.
//
// An answer without an error can be incomplete: check its fields Certain, Doubts and Gaps. If the server sends an error
// together with a part of an answer, a method returns both.
package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"
)

// Options configure a Client. Only URLs is required.
type Options struct {
	// URLs are servers that can replace each other, such as all gateways, or all copies of one region. The client
	// begins with the first, and stays with a server until it fails.
	URLs []string
	// Token is sent as a bearer token.
	Token string
	// TokenFunc replaces Token for tokens that expire. It is called before each attempt, possibly concurrently.
	TokenFunc func(context.Context) (string, error)
	// Timeout limits one attempt. It should exceed the server's time limit for queries. Default: 15 seconds.
	Timeout time.Duration
	// RetryFor is how long a request is repeated while all servers are unreachable or busy. If it is negative, each
	// server is tried once. Default: 30 seconds.
	RetryFor time.Duration
	// Transport makes the requests, for example with a client certificate. Default: http.DefaultTransport.
	Transport http.RoundTripper
}

// A Client talks to one of several equivalent servers. It is safe for concurrent use.
type Client struct {
	options Options
	http    http.Client
	// current is the index of the URL that the next request tries first.
	current atomic.Int32
}

// New returns a client. It makes no request.
func New(o Options) (*Client, error) {
	switch {
	case len(o.URLs) == 0:
		return nil, errors.New("headwater: Options.URLs is empty")
	case o.Token != "" && o.TokenFunc != nil:
		return nil, errors.New("headwater: set either Options.Token or Options.TokenFunc")
	case o.Timeout < 0:
		return nil, errors.New("headwater: Options.Timeout is negative")
	}
	urls := make([]string, len(o.URLs))
	for i, text := range o.URLs {
		u, err := url.Parse(text)
		if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" || strings.ContainsAny(text, "@?#") {
			return nil, fmt.Errorf("headwater: Options.URLs[%d] is not a URL like https://lineage.example:8080", i)
		}
		urls[i] = strings.TrimSuffix(strings.TrimRight(text, "/"), "/graphql")
	}
	o.URLs, o.Timeout, o.RetryFor = urls, cmp.Or(o.Timeout, 15*time.Second), cmp.Or(o.RetryFor, 30*time.Second)

	// A redirect would turn a POST into a GET, and mostly leads to the sign-in page of a proxy.
	noRedirect := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &Client{options: o, http: http.Client{Transport: o.Transport, CheckRedirect: noRedirect}}, nil
}

// An Error is a failure that a server has reported, or the lack of a server that responds.
type Error struct {
	// Code is one of the codes of the GraphQL API, such as NOT_FOUND, BAD_INPUT or UNAVAILABLE.
	Code    string
	Message string
	// Status is the HTTP status, or 0 if there was no response.
	Status int
	// RetryAfter is how long the server has asked the client to wait, or 0.
	RetryAfter time.Duration
	// Extensions are those of the first GraphQL error, such as the candidates for an ambiguous name.
	Extensions map[string]any

	cause error
}

func (e *Error) Error() string { return "headwater: " + e.Code + ": " + e.Message }

// Unwrap returns the error of the connection, if there was one.
func (e *Error) Unwrap() error { return e.cause }
