package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"headwater/graph"
)

// A client sends requests to one server over persistent connections.
type client struct {
	url  string
	http *http.Client
	// token is sent unless it is empty.
	token string
	// gzip is set to accept compressed responses, as browsers do. They are not decompressed.
	gzip bool
}

func newClient(url string) *client {
	return &client{url: url, http: &http.Client{Transport: &http.Transport{
		MaxIdleConnsPerHost: 64, DisableCompression: true,
		DialContext: (&net.Dialer{Timeout: 5 * time.Second}).DialContext,
	}}}
}

func (c *client) close() { c.http.CloseIdleConnections() }

// post sends a body and reads the response into buf.
func (c *client) post(ctx context.Context, path string, body []byte, buf *bytes.Buffer) error {
	return c.send(ctx, http.MethodPost, path, body, buf)
}

// send is post with any method.
func (c *client) send(ctx context.Context, method, path string, body []byte, buf *bytes.Buffer) error {
	req, err := http.NewRequestWithContext(ctx, method, c.url+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/json")
	if c.token != "" {
		req.Header.Set("Authorization", "Bearer "+c.token)
	}
	if c.gzip {
		req.Header.Set("Accept-Encoding", "gzip")
	}
	res, err := c.http.Do(req)
	if err != nil {
		return err
	}
	buf.Reset()
	_, err = io.Copy(buf, res.Body)
	if err = errors.Join(err, res.Body.Close()); err != nil {
		return err
	}
	if res.StatusCode/100 != 2 {
		return fmt.Errorf("%s: %s: %.300s", path, res.Status, buf)
	}
	return nil
}

// ask sends a GraphQL request and decodes the data of its answer. The error matches graph.ErrUnavailable if the server wants
// to be asked again.
func (c *client) ask(ctx context.Context, query string, variables, data any) error {
	body, err := requestBody(query, variables)
	if err != nil {
		return err
	}
	var raw bytes.Buffer
	err = c.post(ctx, "/graphql", body, &raw)
	switch {
	case bytes.Contains(raw.Bytes(), []byte(`"code":"UNAVAILABLE"`)):
		return fmt.Errorf("%w: %.300s", graph.ErrUnavailable, raw.Bytes())
	case err != nil:
		return err
	case bytes.Contains(raw.Bytes(), []byte(`"errors"`)):
		return fmt.Errorf("%.300s", raw.Bytes())
	}
	return json.Unmarshal(raw.Bytes(), &struct{ Data any }{data})
}

// A rawConn is an HTTP connection without goroutines between caller and socket, like that of PostgreSQL's client, so
// that both are compared fairly.
type rawConn struct {
	conn   net.Conn
	in     *bufio.Reader
	host   string
	buffer []byte
}

func newRawConn(url string) (*rawConn, error) {
	host := strings.TrimPrefix(url, "http://")
	conn, err := net.Dial("tcp", host)
	if err != nil {
		return nil, err
	}
	return &rawConn{conn: conn, in: bufio.NewReaderSize(conn, 64<<10), host: host}, nil
}

// post sends a body and returns the response, which is valid until the next call.
func (w *rawConn) post(path string, body []byte) ([]byte, error) {
	w.buffer = fmt.Appendf(w.buffer[:0], "POST %s HTTP/1.1\r\nHost: %s\r\n"+
		"Content-Type: application/json\r\nContent-Length: %d\r\n\r\n", path, w.host, len(body))
	w.buffer = append(w.buffer, body...)
	if _, err := w.conn.Write(w.buffer); err != nil {
		return nil, err
	}
	res, err := http.ReadResponse(w.in, nil)
	if err != nil {
		return nil, err
	}
	if res.StatusCode/100 != 2 || res.ContentLength < 0 {
		return nil, fmt.Errorf("%s: %s, %d bytes", path, res.Status, res.ContentLength)
	}
	w.buffer = slices.Grow(w.buffer[:0], int(res.ContentLength))[:res.ContentLength]
	_, err = io.ReadFull(res.Body, w.buffer)
	return w.buffer, err
}

// requestBody returns the body of a GraphQL request.
func requestBody(query string, variables any) ([]byte, error) {
	return json.Marshal(map[string]any{"query": query, "variables": variables})
}

// checkAnswer returns an error unless a GraphQL answer is complete and has no errors. It only looks at the beginning
// and the end: searching everything would take a tenth of the measured time.
func checkAnswer(answer []byte) error {
	end := answer[max(0, len(answer)-1024):]
	if !bytes.HasPrefix(answer, []byte(`{"data":`)) || !bytes.Contains(end, []byte(`"complete":true`)) {
		return fmt.Errorf("incomplete answer: %.300s", answer)
	}
	return nil
}

// measure sends the queries in turn from several clients for a duration. It returns the time that each answer took and
// the average size of the answers.
func (c *client) measure(ctx context.Context, bodies [][]byte, clients int, d time.Duration) (
	took []time.Duration, size int, err error,
) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var wg sync.WaitGroup
	var mu sync.Mutex // guards took and size
	end := time.Now().Add(d)
	for n := range clients {
		wg.Go(func() {
			var buf bytes.Buffer
			var mine []time.Duration
			bytes := 0
			for i := n; time.Now().Before(end) && ctx.Err() == nil; i += clients {
				began := time.Now()
				err := c.post(ctx, "/graphql", bodies[i%len(bodies)], &buf)
				mine = append(mine, time.Since(began))
				bytes += buf.Len()
				if err == nil {
					err = checkAnswer(buf.Bytes())
				}
				if err != nil {
					cancel(err)
					return
				}
			}
			mu.Lock()
			defer mu.Unlock()
			took = append(took, mine...)
			size += bytes
		})
	}
	wg.Wait()
	if err := context.Cause(ctx); err != nil {
		return nil, 0, err
	}
	return took, size / max(1, len(took)), nil
}

// withServer starts a server without an answer cache on a folder and calls f with it.
func (r *suite) withServer(ctx context.Context, dir string, f func(*benchServer, *client) error) error {
	return r.withServerCache(dir, false, f)
}

// withServerCache is withServer with or without an answer cache.
func (r *suite) withServerCache(dir string, cache bool, f func(*benchServer, *client) error) error {
	s, err := startServer(dir, cache)
	if err != nil {
		return err
	}
	return s.use(f)
}

// use calls f with the server and a client, and then stops the server.
func (s *benchServer) use(f func(*benchServer, *client) error) error {
	c := newClient(s.URL)
	err := f(s, c)
	c.close()
	return errors.Join(err, s.Stop())
}

// metrics returns the server's metrics whose names have a prefix, by the rest of the name.
func (c *client) metrics(ctx context.Context, prefix string) (map[string]float64, error) {
	var text bytes.Buffer
	err := c.send(ctx, http.MethodGet, "/metrics", nil, &text)
	values := map[string]float64{}
	for line := range strings.Lines(text.String()) {
		if rest, ok := strings.CutPrefix(strings.TrimSpace(line), prefix); ok {
			name, value, _ := strings.Cut(rest, " ")
			values[name], _ = strconv.ParseFloat(value, 64)
		}
	}
	return values, err
}
