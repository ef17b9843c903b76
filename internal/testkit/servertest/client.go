package servertest

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// Post sends a batch of events and waits until they can be queried.
func Post(t testing.TB, url, events string) {
	t.Helper()
	res, err := http.Post(url+"/api/v1/lineage/batch?wait=applied", "application/json", strings.NewReader(events))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	body, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != http.StatusOK || !bytes.Contains(body, []byte(`"status":"success"`)) {
		t.Fatalf("post events: %s %s %v", res.Status, body, err)
	}
}

// Settle waits until a server, or all regions of a gateway, have worked out all that follows from their events. Until then, answers
// may have a doubt about that.
func Settle(t *testing.T, url string) {
	t.Helper()
	if status, text := Get(t, url+"/graphql?wait=settled&query=%7B__typename%7D"); status != http.StatusOK || strings.Contains(text, `"errors"`) {
		t.Fatalf("wait until %s has settled: %d %s", url, status, text)
	}
}

// Ask sends a GraphQL query and returns the code of its error, if any. Other errors fail the test.
func Ask(t testing.TB, url, query string, variables map[string]any, into any) (code string) {
	t.Helper()
	body, err := json.Marshal(map[string]any{"query": query, "variables": variables})
	if err != nil {
		t.Fatal(err)
	}
	res, err := http.Post(url+"/graphql", "application/json", bytes.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	var answer struct {
		Data   json.RawMessage
		Errors []struct {
			Message    string
			Extensions struct{ Code string }
		}
	}
	if err := json.NewDecoder(res.Body).Decode(&answer); err != nil {
		t.Fatal(err)
	}
	if len(answer.Errors) > 0 {
		e := answer.Errors[0]
		if e.Extensions.Code == "" || e.Extensions.Code == "INTERNAL" {
			t.Fatalf("%s: %s", query, e.Message)
		}
		return e.Extensions.Code
	}
	if into != nil {
		if err := json.Unmarshal(answer.Data, into); err != nil {
			t.Fatal(err)
		}
	}
	return ""
}

// PostQuery sends a query, which must succeed, and returns the body of the response.
func PostQuery(t testing.TB, url, query string) string {
	t.Helper()
	body, err := json.Marshal(map[string]any{"query": query})
	if err != nil {
		t.Fatal(err)
	}
	res, err := http.Post(url+"/graphql", "application/json", bytes.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	b, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != http.StatusOK || strings.Contains(string(b), `"errors"`) {
		t.Fatalf("%s %s %v", res.Status, b, err)
	}
	return string(b)
}

// Metric returns the value of a metric.
func Metric(t testing.TB, url, name string) int {
	t.Helper()
	res, err := http.Get(url + "/metrics")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	b, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	m := regexp.MustCompile(`(?m)^` + name + ` (\S+)$`).FindSubmatch(b)
	if m == nil {
		t.Fatalf("no metric %s", name)
	}
	n, err := strconv.Atoi(string(m[1]))
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// Get returns the status and the text of a page.
func Get(t *testing.T, address string) (status int, text string) {
	t.Helper()
	res, err := http.Get(address)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	body, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return res.StatusCode, string(body)
}

// Fetch gets a page and checks that it contains a text.
func Fetch(t *testing.T, address, want string) {
	t.Helper()
	res, err := http.Get(address)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	body, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != http.StatusOK || !bytes.Contains(body, []byte(want)) {
		t.Errorf("%s answers %s %.200q, %v; want %q", address, res.Status, body, err, want)
	}
}
