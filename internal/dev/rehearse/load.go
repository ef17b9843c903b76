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
	events, queries string // URLs

	mu sync.Mutex // guards acknowledged and all tallies
	// acknowledged has the table of each event that has a receipt.
	acknowledged []string
}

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
		text += ": " + t.lastError.Error()
	}
	return text
}

func newClient() *http.Client {
	return &http.Client{Timeout: 30 * time.Second, Transport: &http.Transport{}}
}

func post(c *http.Client, url, body string) (string, error) {
	request, err := http.NewRequest(http.MethodPost, url, strings.NewReader(body))
	if err != nil {
		return "", err
	}
	request.Header = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {"application/json"}}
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

// find returns an error unless a server has all of some tables.
func find(c *http.Client, url string, tables []string) error {
	var fields string
	for i, table := range tables {
		fields += fmt.Sprintf(`t%d: node(of: {namespace: "db", name: %q}) { name } `, i, table)
	}
	body, _ := json.Marshal(map[string]string{"query": "{" + fields + "}"}) // strings always encode
	answer, err := post(c, url+"/graphql", string(body))
	for _, table := range tables {
		if err == nil && !strings.Contains(answer, `"name":"`+table+`"`) {
			err = fmt.Errorf("%s is missing: %.300s", table, answer)
		}
	}
	return err
}

// start runs the clients until stop is called.
func (l *load) start(ctx context.Context) (stop func() outcome) {
	ctx, cancel := context.WithCancel(ctx)
	var clients sync.WaitGroup
	var o outcome
	repeat := func(t *tally, request func(*http.Client) error) {
		for c := newClient(); retry.Sleep(ctx, 100*time.Millisecond); {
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

	// The reader asks for the first table, once that is there.
	if await(ctx, func() error { return l.produce(newClient()) }) == nil && await(ctx, l.verify) == nil {
		first := l.acknowledged[:1]
		clients.Go(func() { repeat(&o.queries, func(c *http.Client) error { return find(c, l.queries, first) }) })
	}
	for range 4 {
		clients.Go(func() { repeat(&o.events, l.produce) })
	}
	return func() outcome {
		cancel()
		clients.Wait()
		return o
	}
}

func (l *load) produce(c *http.Client) error {
	table := "t" + strings.ToLower(rand.Text())
	_, err := post(c, l.events+"/api/v1/lineage", fmt.Sprintf(`{"eventTime": %q,
		"job": {"namespace": "jobs", "name": %q}, "outputs": [{"namespace": "db", "name": %[2]q}]}`,
		time.Now().Format(time.RFC3339), table))
	if err == nil {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.acknowledged = append(l.acknowledged, table)
	}
	return err
}

// verify returns an error if an acknowledged event is missing. The clients must not be running.
func (l *load) verify() error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute) // events are applied after their receipts
	defer cancel()
	c := newClient()
	for tables := range slices.Chunk(l.acknowledged, 20) {
		if err := await(ctx, func() error { return find(c, l.queries, tables) }); err != nil {
			return err
		}
	}
	return nil
}
