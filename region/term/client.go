package term

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"sync"
	"time"
)

// Path is where primaries and standbys answer a [Request] with a [Status], both in JSON.
const Path = "/internal/region/v1/term"

// A Request asks a copy for its status.
type Request struct {
	Region string `json:"region"`
	// From is the state of the copy that asks. Gateways have none.
	From State `json:"from,omitzero"`
	// Promise, unless 0, asks a standby to accept no more entries of terms before this one. It promises each term once.
	Promise uint64 `json:"promise,omitzero"`
	// Granted is the newest term that the gateways have granted, as far as the sender knows.
	Granted Grant `json:"granted,omitzero"`
	// NoQuorum is set by a gateway that has no leader, and so could not grant a term.
	NoQuorum bool `json:"noQuorum,omitzero"`
}

// A Grant lets the copy with the ID To begin a term without an operator.
type Grant struct {
	Term uint64 `json:"term"`
	To   string `json:"to"`
}

// A Status is the state of a copy, and how far its log goes.
type Status struct {
	State
	End uint64 `json:"end"`
	// Failover is set by a standby that takes over by itself. Following then says that the primary answers it, and Wants, unless 0,
	// which term it asks the gateways for.
	Failover  bool   `json:"failover,omitzero"`
	Following bool   `json:"following,omitzero"`
	Wants     uint64 `json:"wants,omitzero"`
	// Resigned is set by a primary that asks its standbys to take over, and Handover by a standby that understands this.
	Resigned bool `json:"resigned,omitzero"`
	Handover bool `json:"handover,omitzero"`
	// Successors, unless empty, has the addresses of the standbys that a primary which has resigned wants to take over.
	Successors []string `json:"successors,omitzero"`
	// Full is set by a standby that has too little free disk space to accept events.
	Full bool `json:"full,omitzero"`
}

// ErrUnreachable is wrapped by the errors of requests that got no response.
var ErrUnreachable = errors.New("no answer")

// askTimeout is how long a copy may take to answer with its status.
const askTimeout = 2 * time.Second

// A Client sends requests to the copies of a region.
type Client struct {
	HTTP *http.Client
	// Scheme is "http://" or "https://".
	Scheme string
}

// Call posts a request in JSON, and decodes the response.
func (c Client) Call(ctx context.Context, address, path string, request, response any) error {
	body, err := json.Marshal(request)
	if err != nil {
		return err
	}
	q, err := http.NewRequestWithContext(ctx, http.MethodPost, c.Scheme+address+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	q.Header.Set("Content-Type", "application/json")
	q.Header["Idempotency-Key"] = nil // not sent; lets net/http repeat the request if an idle connection was closed
	r, err := c.HTTP.Do(q)
	if failed, ok := errors.AsType[*url.Error](err); ok {
		return fmt.Errorf("%w (%w)", ErrUnreachable, failed.Err)
	}
	defer func() { _ = r.Body.Close() }() // it was only read
	text, err := io.ReadAll(io.LimitReader(r.Body, 1<<20))
	if err != nil {
		return fmt.Errorf("%w (%w)", ErrUnreachable, err)
	}
	if r.StatusCode != http.StatusOK {
		return errors.New(string(bytes.TrimSpace(text)))
	}
	return json.Unmarshal(text, response)
}

// An Answer is the status of the copy at an address, or why it is not known.
type Answer struct {
	Status
	Address string
	Err     error
	// Sent is when the request was sent. The status is not older than that.
	Sent time.Time
}

// Ask asks one copy, for at most two seconds.
func (c Client) Ask(ctx context.Context, address string, q Request) Answer {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	a := Answer{Address: address, Sent: time.Now()}
	a.Err = c.Call(ctx, address, Path, q, &a.Status)
	return a
}

// AskAll asks several copies at once, and returns their answers in the same order.
func (c Client) AskAll(ctx context.Context, addresses []string, q Request) []Answer {
	answers := make([]Answer, len(addresses))
	var asking sync.WaitGroup
	for i, address := range addresses {
		asking.Go(func() { answers[i] = c.Ask(ctx, address, q) })
	}
	asking.Wait()
	return answers
}

// Watch sends a request to addresses at an interval, both as next returns them, and calls answered with each answer. A
// silent copy does not delay the others. Both functions are called on the caller's goroutine. Watch returns nil when ctx
// ends, or the first error of answered.
func (c Client) Watch(
	ctx context.Context, interval time.Duration, next func() ([]string, Request), answered func(Answer) error,
) error {
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	answers, inFlight := make(chan Answer), map[string]bool{}
	for due := time.After(0); ; {
		select {
		case <-ctx.Done():
			return nil
		case a := <-answers:
			delete(inFlight, a.Address)
			if err := answered(a); err != nil {
				return err
			}
		case <-due:
			due = time.After(interval)
			addresses, q := next()
			for _, address := range addresses {
				if inFlight[address] {
					continue
				}
				inFlight[address] = true
				asking.Go(func() {
					select {
					case answers <- c.Ask(ctx, address, q):
					case <-ctx.Done():
					}
				})
			}
		}
	}
}
