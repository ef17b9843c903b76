package server

import (
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"headwater/access"
	"headwater/gateway/api"
	"headwater/gateway/feed"
	"headwater/internal/testkit/longtest"
)

// tokensForRoles writes a token file with a token for each role, and returns the tokens.
func tokensForRoles(t *testing.T) (file string, tokens map[string]string) {
	t.Helper()
	var list []access.Token
	tokens = map[string]string{"nobody": "", "shared": "s3cret"}
	for _, role := range access.Roles {
		secret, entry, err := access.NewToken(string(role), []access.Role{role}, nil, time.Hour)
		if err != nil {
			t.Fatal(err)
		}
		list, tokens[string(role)] = append(list, entry), secret
	}
	file = filepath.Join(t.TempDir(), "tokens.json")
	if err := access.WriteTokens(file, list); err != nil {
		t.Fatal(err)
	}
	return file, tokens
}

var columns = []string{"nobody", "reader", "producer", "editor", "monitor", "auditor", "admin", "shared"}

// tableOf returns a line for each row with what may returns for each column.
func tableOf(rows []string, may func(row, column string) string) string {
	var b strings.Builder
	line := func(first string, cells []string) {
		text := fmt.Sprintf("%-74s", first)
		for _, c := range cells {
			text += fmt.Sprintf(" %-8s", c)
		}
		b.WriteString(strings.TrimRight(text, " ") + "\n")
	}
	line("", columns)
	for _, row := range rows {
		var cells []string
		for _, c := range columns {
			cells = append(cells, may(row, c))
		}
		line(row, cells)
	}
	return b.String()
}

// compareTable compares a table with the one in testdata, which is the decision who may do what. If a test fails for a new
// route or field, decide, and update the file with UPDATE_RIGHTS=1.
func compareTable(t *testing.T, file, got string) {
	t.Helper()
	file = filepath.Join("testdata", file)
	if os.Getenv("UPDATE_RIGHTS") != "" {
		if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if got != string(want) {
		t.Errorf("%s differs from what the server does:\n%s", file, got)
	}
}

var wildcard = regexp.MustCompile(`\{\$\}|\{[a-z]+\}`)

// wildcards replaces those in the patterns of routes.
var wildcards = strings.NewReplacer("{$}", "", "{region}", "eu", "{source...}", "jobs", "{topic}", "ATLAS_HOOK", "{format}", "queries")

// routeTable requests each route with each token.
func routeTable(t *testing.T, s *router, tokens map[string]string) string {
	t.Helper()
	return tableOf(slices.Sorted(maps.Keys(s.needs)), func(pattern, column string) string {
		method, path, ok := strings.Cut(pattern, " ")
		if !ok {
			method, path = http.MethodGet, pattern
		}
		path = wildcards.Replace(path)
		if wildcard.MatchString(path) {
			t.Fatalf("the test has no value for a wildcard in %s", pattern)
		}
		if path == feed.ChangesPath {
			path += "?cursor=" // with a valid one the response would not end
		}
		r := httptest.NewRequest(method, path, strings.NewReader(""))
		if token := tokens[column]; token != "" {
			r.Header.Set("Authorization", "Bearer "+token)
		}
		w := httptest.NewRecorder()
		s.ServeHTTP(w, r)
		if w.Code == http.StatusUnauthorized || w.Code == http.StatusForbidden {
			return fmt.Sprint(w.Code)
		}
		return "yes"
	})
}

func regionConfigForTest(t *testing.T) RegionConfig {
	t.Helper()
	c := DefaultRegionConfig()
	c.ServeGateways, c.Listen, c.Data, c.MinFree, c.Cache = true, "127.0.0.1:0", t.TempDir(), -1, 8<<20
	c.Timeout = Duration(longtest.QueryTimeout)
	return c
}

func gatewayConfigForTest(t *testing.T) GatewayConfig {
	t.Helper()
	c := DefaultGatewayConfig()
	c.Listen, c.Data, c.Raft = "127.0.0.1:0", t.TempDir(), freeAddress(t)
	c.Timeout = Duration(longtest.QueryTimeout)
	return c
}

// portsTried counts the ports that freeAddress has tried.
var portsTried atomic.Int32

// freeAddress returns an address at which nothing listens yet, and no address twice. Its port is below those that the system gives
// to other listeners and connections meanwhile.
func freeAddress(t *testing.T) string {
	t.Helper()
	const first, count = 24_000, 8_000
	for range count {
		address := fmt.Sprintf("127.0.0.1:%d", first+(os.Getpid()*997+int(portsTried.Add(1)))%count)
		if ln, err := net.Listen("tcp", address); err == nil && ln.Close() == nil {
			return address
		}
	}
	t.Fatal("no port is free")
	return ""
}

func TestEndlessResponseEndsWithItsToken(t *testing.T) {
	c := regionConfigForTest(t)
	file, tokens := tokensForRoles(t)
	c.Tokens, c.Cluster = file, "cluster"
	region, err := OpenRegion(t.Context(), c, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer region.close()
	region.router.recheck = time.Millisecond
	opened := make(chan struct{})
	region.router.handleFunc("/stream", access.Read, func(_ http.ResponseWriter, r *http.Request) {
		close(opened)
		<-r.Context().Done()
	})
	request := httptest.NewRequest(http.MethodGet, "/stream", nil)
	request.Header = http.Header{"Accept": {"text/event-stream"}, "Authorization": {"Bearer " + tokens["reader"]}}
	var serving sync.WaitGroup
	serving.Go(func() { region.router.ServeHTTP(httptest.NewRecorder(), request) })
	<-opened
	if err := access.WriteTokens(file, nil); err != nil {
		t.Fatal(err)
	}
	serving.Wait()
	again := httptest.NewRecorder()
	if region.router.ServeHTTP(again, request); again.Code != http.StatusUnauthorized {
		t.Errorf("the client connects again with status %d", again.Code)
	}
}

func TestRights(t *testing.T) {
	t.Parallel()
	file, tokens := tokensForRoles(t)
	rc, gc := regionConfigForTest(t), gatewayConfigForTest(t)
	for _, c := range []*AccessConfig{&rc.AccessConfig, &gc.AccessConfig} {
		c.Token, c.Tokens = "s3cret", file
	}
	rc.Cluster, gc.Cluster = "cluster", "cluster"
	region, err := OpenRegion(t.Context(), rc, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	gateway := &Gateway{Config: gc, Logger: slog.New(slog.DiscardHandler)}
	if err := gateway.Open(); err != nil {
		t.Fatal(errors.Join(err, region.close()))
	}
	t.Cleanup(func() {
		if err := errors.Join(region.close(), gateway.close()); err != nil {
			t.Error(err)
		}
	})
	t.Run("routes_of_a_region", func(t *testing.T) {
		compareTable(t, "region.txt", routeTable(t, region.router, tokens))
	})
	t.Run("routes_of_a_gateway", func(t *testing.T) {
		compareTable(t, "gateway.txt", routeTable(t, gateway.router, tokens))
	})
	t.Run("GraphQL", func(t *testing.T) {
		r := httptest.NewRequest(http.MethodPost, "/graphql", strings.NewReader(`{"query": "{ __schema { queryType { name fields { name } } mutationType { name fields { name } } subscriptionType { name fields { name } } } }"}`))
		r.Header.Set("Content-Type", "application/json")
		r.Header.Set("Authorization", "Bearer "+tokens["reader"])
		w := httptest.NewRecorder()
		gateway.router.ServeHTTP(w, r)
		type object struct {
			Name   string
			Fields []struct{ Name string }
		}
		var answer struct {
			Data struct {
				Schema struct{ QueryType, MutationType, SubscriptionType object } `json:"__schema"`
			}
		}
		if err := json.Unmarshal(w.Body.Bytes(), &answer); err != nil || answer.Data.Schema.QueryType.Name == "" {
			t.Fatalf("%s: %v", w.Body, err)
		}
		var fields []string
		for _, o := range []object{answer.Data.Schema.QueryType, answer.Data.Schema.MutationType, answer.Data.Schema.SubscriptionType} {
			for _, f := range o.Fields {
				fields = append(fields, o.Name+"."+f.Name)
				// The cache serves answers to everybody who may read. TestReadsAreForAuditors and
				// TestOperatorFieldsAreNotCached show that it has none of these fields.
				uncached := slices.Contains([]string{"reads", "regionCopies", "deadLetters"}, f.Name)
				if right, _ := api.RightOf(o.Name + "." + f.Name); o.Name == "Query" && !uncached && right != access.Read {
					t.Errorf("Query.%s needs another right than read", f.Name)
				}
			}
		}
		slices.Sort(fields)
		compareTable(t, "graphql.txt", tableOf(fields, func(field, column string) string {
			r := httptest.NewRequest(http.MethodPost, "/graphql", nil)
			if token := tokens[column]; token != "" {
				r.Header.Set("Authorization", "Bearer "+token)
			}
			who, err := gateway.auth.Identify(r)
			if err != nil {
				return "401"
			}
			if who.Check(access.Read) != nil || mayUseField(who, field) != nil {
				return "403"
			}
			return "yes"
		}))
	})
}
