package gateway

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/gateway/api"
	"headwater/gateway/cache"
	"headwater/graph"
)

// An apiClient sends GraphQL queries to a gateway over HTTP.
type apiClient struct {
	t       testing.TB
	url     string
	regions []*testRegion
	g       *Gateway
}

func newAPIClient(t testing.TB, g *Gateway, answers *cache.Cache, regions ...*testRegion) *apiClient {
	t.Helper()
	h, err := api.New(api.Options{Reader: g.Reader(), Cache: answers, Log: quiet})
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	t.Cleanup(http.DefaultClient.CloseIdleConnections)
	return &apiClient{t, server.URL, regions, g}
}

// query returns the answer to a query, and how many partial walks it took.
func (c *apiClient) query(body string) (answer string, walks int64) {
	c.t.Helper()
	count := func() (n int64) {
		for _, r := range c.regions {
			n += r.walks.Load()
		}
		return n
	}
	before := count()
	res, err := http.Post(c.url, "application/json", strings.NewReader(body))
	if err != nil {
		c.t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	b, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != http.StatusOK {
		c.t.Fatalf("%s %s, %v", res.Status, b, err)
	}
	return string(b), count() - before
}

// waitCurrent waits until the gateway has received all changes of the regions.
func (c *apiClient) waitCurrent() {
	c.t.Helper()
	eventually(c.t, "the gateway has received all changes", func() bool {
		state, _ := c.g.Catalog.Now()
		if c.g.BorderIndex().Catalog().Version() != state.Version() {
			return false
		}
		for _, r := range c.regions {
			f, st := c.g.follower(r.name), r.now().node.Status()
			if state.Generation(r.name).Epoch == "" { // the first contact is recorded in the catalog
				return false
			}
			if f == nil || !f.IsIndexed() || f.mark() != st.Mark || st.Last != st.Mark.Position {
				return false
			}
		}
		return true
	})
}

// A cached answer is used until something changes that was read for it, in any region. Changes elsewhere, and 100,000
// runs that change nothing, leave it.
func TestCachedAnswerUntilInvalidated(t *testing.T) {
	const reruns = 100_000
	eu, us := startRegion(t, "eu", vfs.NewMem()), startRegion(t, "us", vfs.NewMem())
	eu.report(t, job("eu", "load", 1, "hive/orders", "lake/orders"), job("eu", "other", 1, "hive/x", "hive/y"))
	us.report(t, job("us", "report", 1, "lake/orders", "bi/report"))
	g := startGateway(t, eu, us)
	change(t, g, namespaceRule("lake", "eu"))
	answers, err := cache.New(1 << 20)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(answers.Close)
	c := newAPIClient(t, g, answers, eu, us)
	c.waitCurrent()
	const query = `{"query": "{ lineage(of: {namespace: \"hive\", name: \"orders\"}, direction: DOWNSTREAM, depth: 5)` +
		` { nodes { node { name } } complete } }"}`
	check := func(when string, cached bool, want string) {
		t.Helper()
		c.waitCurrent()
		answer, walks := c.query(query)
		answers.Wait()
		if cached != (walks == 0) {
			t.Errorf("%s: %d partial walks; want a cached answer: %v", when, walks, cached)
		}
		if !strings.Contains(answer, want) || !strings.Contains(answer, `"complete":true`) {
			t.Errorf("%s: %s does not have %s", when, answer, want)
		}
	}
	check("first", false, "report")
	check("again", true, "report")
	before := eu.now().node.Status().Mark.Revision
	for run := 2; run < 2+reruns; {
		var batch []graph.Delta
		for range 1000 {
			batch = append(batch, job("eu", "load", run, "hive/orders", "lake/orders"))
			run++
		}
		eu.report(t, batch...)
	}
	check("after runs that change nothing", true, "report")
	if after := eu.now().node.Status().Mark.Revision; after != before {
		t.Errorf("%d runs that change nothing moved the revision from %d to %d", reruns, before, after)
	}
	us.report(t, job("us", "elsewhere", 3, "bi/a", "bi/b"))
	eu.report(t, job("eu", "other", 3, "hive/x", "hive/z"))
	check("after changes elsewhere", true, "report")
	us.report(t, job("us", "mail", 4, "lake/orders", "bi/mail"))
	check("after a change of what was read, in the other region", false, "mail")
	check("again", true, "mail")
	us.report(t, job("us", "late", 5, "lake/late", "bi/late"))
	check("after a name on the border that was not read", true, "mail")
	eu.report(t, job("eu", "late", 5, "hive/orders", "lake/late"))
	check("after a flow to it", false, "late")
	check("again", true, "late")
	change(t, g, namespaceRule("bi", "us"))
	check("after a change of the catalog", false, "late")
}

// A subscription to a lineage over several regions has an event for what changes in any of them, and none for other changes.
func TestSubscriptionOverRegions(t *testing.T) {
	eu, us := startRegion(t, "eu", vfs.NewMem()), startRegion(t, "us", vfs.NewMem())
	eu.report(t, job("eu", "load", 1, "hive/orders", "lake/orders"))
	us.report(t, job("us", "report", 1, "lake/orders", "bi/report"))
	g := startGateway(t, eu, us)
	change(t, g, namespaceRule("lake", "eu"))
	c := newAPIClient(t, g, nil, eu, us)
	c.waitCurrent()
	const subscription = `{"query": "subscription { changes(of: {namespace: \"hive\", name: \"orders\"}, direction: DOWNSTREAM) { revision } }"}`
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, c.url, strings.NewReader(subscription))
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Accept", "text/event-stream")
	r.Header.Set("Content-Type", "application/json")
	res, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	events := bufio.NewScanner(res.Body)
	next := func(want string) {
		t.Helper()
		for events.Scan() {
			if data, ok := strings.CutPrefix(events.Text(), "data: "); ok {
				if !strings.Contains(data, want) {
					t.Errorf("got %s, want %s", data, want)
				}
				return
			}
		}
		t.Fatalf("the stream has ended before %s: %v", want, events.Err())
	}
	revisions := func() string {
		return fmt.Sprintf("eu#%d,us#%d", eu.now().node.Status().Mark.Revision, us.now().node.Status().Mark.Revision)
	}
	next(revisions())
	eu.report(t, job("eu", "elsewhere", 2, "hive/a", "hive/b"))
	c.waitCurrent()
	us.report(t, job("us", "mail", 3, "lake/orders", "bi/mail"))
	c.waitCurrent()
	next(revisions())
	us.report(t, job("us", "forward", 4, "bi/mail", "bi/inbox"))
	c.waitCurrent()
	next(revisions())
}
