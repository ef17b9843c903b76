package server

import (
	"compress/gzip"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/encoding/protowire"

	"headwater/access"
	"headwater/gateway/feed"
)

func gzipText(t *testing.T, text string) string {
	var b strings.Builder
	w := gzip.NewWriter(&b)
	_, err := io.WriteString(w, text)
	if err = errors.Join(err, w.Close()); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// sendWith sends a request with headers, which are separated by |. It returns the response and its body.
func sendWith(t *testing.T, client *http.Client, method, url, headers, body string) (*http.Response, string) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.SplitSeq(headers, "|") {
		if name, value, ok := strings.Cut(line, ": "); ok {
			r.Header.Set(name, value)
		}
	}
	r.TransferEncoding = r.Header.Values("Transfer-Encoding")
	res, err := client.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	b, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return res, string(b)
}

func TestClientsWorkWithTheirDefaults(t *testing.T) {
	t.Parallel()
	const (
		query   = `{"query": "{__typename}"}`
		tools   = `{"jsonrpc": "2.0", "id": 1, "method": "tools/list"}`
		h2c     = "Connection: Upgrade, HTTP2-Settings|Upgrade: h2c|HTTP2-Settings: AAMAAABk"
		gzipped = "Content-Encoding: gzip"
	)
	copies := startCopies(t, regionConfigForTest(t), 2)
	client := &http.Client{Transport: &http.Transport{}}
	t.Cleanup(client.CloseIdleConnections)
	for i, role := range []string{primaryRole, standbyRole} {
		awaitRole(t, client, "http://"+copies[i].config.Listen, role)
	}
	check := func(method, path, headers, body string, status int, want string) {
		t.Helper()
		for i, c := range copies {
			res, got := sendWith(t, client, method, "http://"+c.config.Listen+path, headers, body)
			if res.StatusCode != status || !strings.Contains(got, want) {
				t.Errorf("copy %d, %s %s with %q: %s %.300s", i, method, path, headers, res.Status, got)
			}
		}
	}
	for _, headers := range []string{
		"", h2c, gzipped, "Expect: 100-continue", "Transfer-Encoding: chunked", "Accept: application/json",
		"Content-Type: text/plain;charset=UTF-8", "Content-Type: application/x-www-form-urlencoded",
		"Content-Type: application/json; charset=utf-8", "Content-Type: application/octet-stream",
	} {
		encode := func(body string) string {
			if headers == gzipped {
				return gzipText(t, body)
			}
			return body
		}
		check("POST", "/graphql", headers, encode(query), 200, `"Query"`)
		check("POST", "/mcp", headers, encode(tools), 200, "root_cause")
		check("POST", "/api/v1/lineage", headers, encode(eventOf("j", "a", "b")), 201, "receipt")
		check("POST", "/api/atlas/v2/search/basic", headers, encode(`{"query": "a"}`), 200, "BASIC")
	}
	check("GET", "/graphql?query={__typename}", h2c, "", 200, `"Query"`)
	check("HEAD", "/graphql?query={__typename}", "", "", 200, "")
	check("POST", "/graphql", "Content-Type: text/plain; charset=ISO-8859-1", "caf\xe9", 400, "café")

	// Bad input, and what a web page can send without asking first.
	check("POST", "/graphql", gzipped, query, 400, "gzip: invalid header")
	check("POST", "/mcp", gzipped, gzipText(t, strings.Repeat(" ", 2<<20)+tools), 413, "")
	check("POST", "/graphql", "Sec-Fetch-Site: same-origin", query, 415, "Content-Type")
	check("POST", "/graphql", "Origin: http://other.example|Content-Type: text/plain;charset=UTF-8", query, 403, "")
}

func TestStreamEnds(t *testing.T) {
	// serve returns how long a stream of an hour lasts, in virtual time, if its token is revoked at once.
	serve := func(method, path, accept string) (lasted time.Duration) {
		synctest.Test(t, func(t *testing.T) {
			s := newRouter(&access.Authenticator{Log: slog.New(slog.DiscardHandler)}, nil)
			file, tokens := tokensForRoles(t)
			var err error
			if s.auth.Tokens, err = access.OpenTokenFile(file, s.auth.Log); err != nil {
				t.Fatal(err)
			}
			lasted = time.Hour
			s.handleFunc(path, access.Read, func(w http.ResponseWriter, r *http.Request) {
				_, err := io.WriteString(w, ":\n\n")
				if err = errors.Join(err, access.WriteTokens(file, nil)); err != nil {
					t.Fatal(err)
				}
				began := time.Now()
				select {
				case <-r.Context().Done():
					lasted = time.Since(began)
				case <-time.After(lasted):
				}
			})
			r := httptest.NewRequest(method, path, nil)
			r.Header = http.Header{"Accept": {accept}, "Authorization": {"Bearer " + tokens["reader"]}}
			s.ServeHTTP(httptest.NewRecorder(), r)
		})
		return lasted
	}
	if lasted := serve(http.MethodHead, feed.ChangesPath, "*/*"); lasted != 0 {
		t.Errorf("the response to HEAD lasts %s", lasted)
	}
	if lasted := serve(http.MethodGet, "/graphql", "Text/Event-Stream"); lasted > time.Minute {
		t.Errorf("with Accept in upper case, a subscription outlasts its token by %s", lasted)
	}
}

func TestRefusedTracesGetAStatus(t *testing.T) {
	c := regionConfigForTest(t)
	c.Token, c.Cluster = "s3cret", "cluster"
	region, err := OpenRegion(t.Context(), c, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	url := running(t, region.Run) + "/v1/traces"
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	for headers, status := range map[string]int{
		"": 401, "Origin: http://other.example": 403, "Authorization: Bearer s3cret|Content-Encoding: br": 415,
	} {
		res, body := sendWith(t, client, "POST", url, headers+"|Content-Type: application/x-protobuf", "x")
		field, _, size := protowire.ConsumeField([]byte(body))
		if res.StatusCode != status || res.Header.Get("Content-Type") != "application/x-protobuf" ||
			field != 2 || size != len(body) {
			t.Errorf("%q in protobuf: %s %q", headers, res.Status, body)
		}
		res, body = sendWith(t, client, "POST", url, headers+"|Content-Type: application/json", "{}")
		if res.StatusCode != status || !strings.Contains(body, `"message":`) || !strings.Contains(body, `"error":`) {
			t.Errorf("%q in JSON: %s %s", headers, res.Status, body)
		}
	}
}
