package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"headwater/internal/retry"
)

// A load is four producers and a reader. None of them repeats a request.
type load struct {
	// events and queries return URLs.
	events, queries func() string

	mu    sync.Mutex // guards the fields below
	token string
	// acknowledged has the table of each event that has a receipt. The first verified of them have been found.
	acknowledged []string
	verified     int
	outcome      outcome
}

// requestPause is how long a client waits between two requests.
const requestPause = 200 * time.Millisecond

type tally struct {
	sent, failed int
	slowest      time.Duration
	lastError    error
}

type outcome struct{ events, queries tally }

func (o outcome) String() string {
	return fmt.Sprintf("\n\tevents: %s\n\tqueries: %s", o.events, o.queries)
}

func (t tally) String() string {
	text := fmt.Sprintf("the slowest took %.1f s, and %d of %d failed", t.slowest.Seconds(), t.failed, t.sent)
	if t.lastError != nil {
		text += ": " + strings.TrimSpace(t.lastError.Error())
	}
	return text
}

func newClient() *http.Client {
	return &http.Client{Timeout: 30 * time.Second, Transport: &http.Transport{}}
}

func (l *load) setToken(token string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.token = token
}

// send sends a GET request if the body is empty, and otherwise a POST.
func (l *load) send(c *http.Client, url, body string) (string, error) {
	method := map[bool]string{true: http.MethodGet, false: http.MethodPost}[body == ""]
	request, err := http.NewRequest(method, url, strings.NewReader(body))
	if err != nil {
		return "", err
	}
	l.mu.Lock()
	request.Header = http.Header{"Authorization": {"Bearer " + l.token}, "Content-Type": {"application/json"}}
	l.mu.Unlock()
	response, err := c.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if response.StatusCode/100 != 2 {
		err = fmt.Errorf("%s: %.300s", response.Status, answer)
	}
	return string(answer), err
}

func (l *load) query(c *http.Client, query string) (string, error) {
	body, _ := json.Marshal(map[string]string{"query": query}) // strings always encode
	return l.send(c, l.queries()+"/graphql", string(body))
}

// find returns an error unless the servers have all of some tables.
func (l *load) find(c *http.Client, tables []string) error {
	var fields string
	for i, table := range tables {
		fields += fmt.Sprintf(`t%d: node(of: {namespace: "db", name: %q}) { name } `, i, table)
	}
	answer, err := l.query(c, "{ __typename "+fields+"}")
	for _, table := range tables {
		if err == nil && !strings.Contains(answer, `"name":"`+table+`"`) {
			err = fmt.Errorf("%s is missing: %.500s", table, answer)
		}
	}
	return err
}

// start runs the clients until ctx ends.
func (l *load) start(ctx context.Context) {
	repeat := func(t *tally, request func(*http.Client) error) {
		for c := newClient(); retry.Sleep(ctx, requestPause); {
			began := time.Now()
			err := request(c)
			l.mu.Lock()
			t.sent, t.slowest = t.sent+1, max(t.slowest, time.Since(began))
			if err != nil {
				t.failed, t.lastError = t.failed+1, err
			}
			l.mu.Unlock()
		}
	}
	for range 4 {
		go repeat(&l.outcome.events, l.produce)
	}
	go repeat(&l.outcome.queries, func(c *http.Client) error {
		l.mu.Lock()
		first := l.acknowledged[:min(1, l.verified)]
		l.mu.Unlock()
		return l.find(c, first)
	})
}

// takeOutcome returns how requests have fared since the last call.
func (l *load) takeOutcome() (o outcome) {
	l.mu.Lock()
	defer l.mu.Unlock()
	o, l.outcome = l.outcome, o
	return o
}

func (l *load) produce(c *http.Client) error {
	table := "t" + strings.ToLower(rand.Text())
	_, err := l.send(c, l.events()+"/api/v1/lineage", fmt.Sprintf(`{"eventTime": %q,
		"job": {"namespace": "jobs", "name": %q}, "outputs": [{"namespace": "db", "name": %[2]q}]}`,
		time.Now().Format(time.RFC3339), table))
	if err == nil {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.acknowledged = append(l.acknowledged, table)
	}
	return err
}

// verify looks for all events that have been acknowledged so far, and returns how many there are.
func (l *load) verify(ctx context.Context) (int, error) {
	l.mu.Lock()
	all := l.acknowledged
	l.mu.Unlock()
	c := newClient()
	defer c.CloseIdleConnections()
	for tables := range slices.Chunk(all, 20) {
		// Events are applied after their receipts.
		if err := awaitFor(ctx, time.Minute, func() error { return l.find(c, tables) }); err != nil {
			return 0, fmt.Errorf("an acknowledged event is lost: %w", err)
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.verified = len(all)
	return len(all), nil
}
