package server

import (
	"archive/zip"
	"bytes"
	"cmp"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/getkin/kin-openapi/openapi3filter"
	"github.com/getkin/kin-openapi/routers"

	"headwater/access"
	"headwater/gateway/atlasapi"
	"headwater/ingest/querylog"
	"headwater/ingest/trace"
	"headwater/region/log"
)

// A describedServer is a running server with the operations that its description gives it.
type describedServer struct {
	*testing.T
	url    string
	router *router
	// operations are by pattern, like GET /api/v1/dead/{id}. mux finds the pattern of a request.
	operations map[string]*routers.Route
	mux        *http.ServeMux
	token      string
	// answered has the IDs of the operations whose responses have been checked.
	answered map[string]bool
}

func describe(t *testing.T, kind, url string, r *router, token string, answered map[string]bool) *describedServer {
	t.Helper()
	w := httptest.NewRecorder()
	r.ServeHTTP(w, httptest.NewRequest(http.MethodGet, openAPIPath, nil))
	spec, err := openapi3.NewLoader().LoadFromData(w.Body.Bytes())
	if err == nil {
		err = spec.Validate(t.Context())
	}
	if err != nil {
		t.Fatal(err)
	}
	// Clients must expect new members, but the description must have those of today.
	for _, schema := range spec.Components.Schemas {
		if len(schema.Value.Properties) > 0 {
			schema.Value.WithoutAdditionalProperties()
		}
	}
	s := &describedServer{t, url, r, map[string]*routers.Route{}, http.NewServeMux(), token, answered}
	for path, item := range spec.Paths.Map() {
		for method, o := range item.Operations() {
			if only, ok := o.Extensions["x-only"]; !ok || only == kind {
				s.operations[method+" "+path] = &routers.Route{Spec: spec, Path: path, PathItem: item, Method: method, Operation: o}
				s.mux.HandleFunc(method+" "+path, func(http.ResponseWriter, *http.Request) {})
			}
		}
	}
	return s
}

// notDescribed are the routes that the description says it leaves out, beside those for members.
var notDescribed = []string{"/{$}", "/assets/", "/graphiql", "/graphiql/", trace.GRPCPath}

// patterns returns those of the router. A route with a mux of its own is replaced by the patterns of that.
func (s *describedServer) patterns() (all []string) {
	inner := atlasapi.Patterns()
	for _, file := range []string{"deadletters.go", "../ingest/source/http.go"} {
		source, err := os.ReadFile(file)
		if err != nil {
			s.Fatal(err)
		}
		for _, m := range regexp.MustCompile(`mux\.HandleFunc\("([^"]+)"`).FindAllSubmatch(source, -1) {
			inner = append(inner, string(m[1]))
		}
	}
	for pattern, needs := range s.router.needs {
		switch {
		case needs == access.Members || slices.Contains(notDescribed, pattern):
		case strings.HasSuffix(pattern, "/"):
			before := len(all)
			for _, p := range inner {
				if strings.Contains(p, pattern) && p != "GET /api/atlas/v2/entity/bulk/{$}" { // the same as without the slash
					all = append(all, strings.TrimSuffix(p, "{$}"))
				}
			}
			if len(all) == before {
				s.Errorf("the test does not know the routes below %s", pattern)
			}
		default:
			all = append(all, strings.ReplaceAll(pattern, "...}", "}"))
		}
	}
	return all
}

// compareRoutes compares the routes with the operations, in both directions.
func (s *describedServer) compareRoutes() {
	routed := map[string]bool{}
	for _, pattern := range s.patterns() {
		described := false
		for operation, route := range s.operations {
			if operation == pattern || route.Path == pattern {
				described, routed[operation] = true, true
			}
		}
		if !described {
			s.Errorf("openapi.yaml lacks %s", pattern)
		}
	}
	for operation, route := range s.operations {
		if !routed[operation] {
			s.Errorf("openapi.yaml has %s, which is no route", operation)
			continue
		}
		_, pattern := s.router.mux.Handler(httptest.NewRequest(route.Method, wildcard.ReplaceAllString(route.Path, "x"), nil))
		var want any
		if needs := s.router.needs[pattern]; needs != access.Public {
			want = string(access.Roles[slices.IndexFunc(access.Roles, func(role access.Role) bool {
				return (&access.Identity{Roles: []access.Role{role}}).Check(needs) == nil
			})])
		}
		if got := route.Operation.Extensions["x-role"]; got != want {
			s.Errorf("%s has the x-role %v, want %v", operation, got, want)
		}
	}
}

// call sends a request like "POST /graphql application/json", checks it and its response against the description, and returns the body.
func (s *describedServer) call(status int, request, body string) string {
	s.Helper()
	words := append(strings.Fields(request), "application/json")
	newRequest := func() *http.Request {
		r, err := http.NewRequestWithContext(s.Context(), words[0], s.url+words[1], strings.NewReader(body))
		if err != nil {
			s.Fatal(err)
		}
		r.Header.Set("Content-Type", words[2])
		r.Header.Set("Accept", "application/json, text/event-stream;q=0.1")
		if strings.HasPrefix(words[1], "/graphql") {
			r.Header.Del("Accept")
		}
		if status != http.StatusUnauthorized {
			r.Header.Set("Authorization", "Bearer "+s.token)
		}
		return r
	}
	transport := &http.Transport{DisableKeepAlives: true}
	response, err := transport.RoundTrip(newRequest())
	if err != nil {
		s.Fatal(err)
	}
	defer response.Body.Close()
	var answer []byte
	if response.Header.Get("Content-Type") != "text/event-stream" { // which has no end
		if answer, err = io.ReadAll(response.Body); err != nil {
			s.Fatal(err)
		}
	}
	if response.StatusCode != status {
		s.Fatalf("%s: %d %s, want %d", request, response.StatusCode, answer, status)
	}

	r := newRequest()
	s.mux.ServeHTTP(httptest.NewRecorder(), r) // sets its pattern and path values
	route := s.operations[r.Pattern]
	if route == nil {
		s.Fatalf("%s is not described", request)
	}
	in := &openapi3filter.RequestValidationInput{Request: r, Route: route, PathParams: map[string]string{}, Options: &openapi3filter.Options{
		AuthenticationFunc: openapi3filter.NoopAuthenticationFunc, ExcludeRequestBody: words[2] != "application/json",
	}}
	for _, name := range wildcard.FindAllString(route.Path, -1) {
		name = strings.Trim(name, "{}")
		in.PathParams[name] = r.PathValue(name)
	}
	for name := range r.URL.Query() {
		if cmp.Or(route.Operation.Parameters.GetByInAndName("query", name), route.PathItem.Parameters.GetByInAndName("query", name)) == nil {
			s.Errorf("%s: the parameter %s is not described", request, name)
		}
	}
	if err := openapi3filter.ValidateRequest(s.Context(), in); err != nil && status < 400 {
		s.Errorf("%s: %v", request, err)
	}
	described := route.Operation.Responses.Status(status)
	if described == nil && status >= 400 {
		described = route.Operation.Responses.Default()
	}
	mediaType := response.Header.Get("Content-Type")
	if described == nil || len(described.Value.Content) > 0 && described.Value.Content.Get(mediaType) == nil {
		s.Errorf("%s: the status %d with %s is not described", request, status, mediaType)
	}
	out := &openapi3filter.ResponseValidationInput{RequestValidationInput: in, Status: status, Header: response.Header}
	if err := openapi3filter.ValidateResponse(s.Context(), out.SetBodyBytes(answer)); err != nil && strings.Contains(mediaType, "/json") {
		s.Errorf("%s: %v", request, err)
	}
	s.answered[route.Operation.OperationID] = s.answered[route.Operation.OperationID] || status < 400
	return string(answer)
}

func TestOpenAPI(t *testing.T) {
	file, tokens := tokensForRoles(t)
	rc, gc := regionConfigForTest(t), gatewayConfigForTest(t)
	rc.Tokens, gc.Tokens, rc.Cluster, gc.Cluster = file, file, "cluster", "cluster"
	rc.Temporary = TemporaryRules{{Name: "tmp.*"}}
	gc.PublicURL, gc.OIDC.Issuer, gc.OIDC.ClientID = "https://lineage.example", discoverableProvider(t), "headwater"
	r, err := OpenRegion(t.Context(), rc, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	answered := map[string]bool{}
	region := describe(t, "region", running(t, r.Run), r.router, tokens["admin"], answered)
	g := &Gateway{Config: gc, Logger: slog.New(slog.DiscardHandler)}
	if err := g.Open(); err != nil {
		t.Fatal(err)
	}
	gateway := describe(t, "gateway", running(t, g.Run), g.router, tokens["admin"], answered)
	region.compareRoutes()
	gateway.compareRoutes()

	formats := region.operations["POST /api/v1/logs/{format}"].Operation.Parameters.GetByInAndName("path", "format").Schema.Value.Enum
	if got, want := fmt.Sprint(formats), "["+strings.ReplaceAll(querylog.Formats(), ",", "")+"]"; got != want {
		t.Errorf("the formats of logs are %s, want %s", got, want)
	}
	const event = `{"eventType": "COMPLETE", "eventTime": "2026-01-01T00:00:00Z", "producer": "test", "run": {"runId": "3f5e83fa-3480-44ff-99c5-ff943904e5e8"},
		"job": {"namespace": "etl", "name": "load"}, "outputs": [{"namespace": "db", "name": "orders"}]}`
	for i := range 2 {
		if err := r.Node.Dead().AddDeadLetter(log.DeadLetter{Offset: 1, Index: uint32(i), At: time.Now(), Source: "topic", Body: []byte(event)}); err != nil {
			t.Fatal(err)
		}
	}
	callIngestion(region, event)
	callAtlas(region)
	for _, request := range []string{
		"GET /graphql?query=%7B__typename%7D", "GET /api/v1/export", "GET /api/v1/changes", "GET /api/v1/backup", "GET /metrics", "GET /healthz",
		"GET /readyz", "GET /openapi.json", "GET /auth/session", "GET /api/v1/dead/?limit=1", "GET /api/v1/dead/1.0",
		"POST /api/v1/dead/1.0/replay", "DELETE /api/v1/dead/1.1", "POST /api/v1/temporary/prune",
	} {
		region.call(200, request, "")
	}
	region.call(200, "POST /api/v1/temporary/check", `[{"name": "orders"}]`)
	region.call(200, "POST /mcp", `{"jsonrpc": "2.0", "id": 1, "method": "tools/list"}`)
	region.call(404, "GET /api/v1/dead/9.9", "")
	region.call(400, "GET /api/v1/export?cursor=x", "")
	region.call(401, "GET /metrics", "")
	region.call(401, "POST /graphql", `{"query": "{__typename}"}`)
	region.call(404, "GET /auth/login", "")

	gateway.call(200, "POST /graphql", `{"query": "mutation { setRegion(name: \"local\", addresses: [\"`+strings.TrimPrefix(region.url, "http://")+`\"]) { version } }"}`)
	gateway.call(200, "POST /api/v1/regions/local/members", `{"members": [{"table": "orders", "kind": "REPLICATED", "namespace": "db", "name": "orders"}]}`)
	gateway.call(200, "GET /api/v1/regions/local/members", "")
	gateway.call(404, "GET /api/v1/regions/mars/members", "")
	gateway.call(303, "GET /auth/login?next=graphiql", "")
	gateway.call(400, "GET /auth/callback?state=x", "")
	gateway.call(200, "POST /auth/logout", "")
	gateway.call(303, "GET /auth/logout", "")
	gateway.call(200, "GET "+SignInWarningsPath, "")
	gateway.call(200, "GET /.well-known/oauth-protected-resource/mcp", "")

	answered["callback"] = true // package access has a provider with which it succeeds
	for _, s := range []*describedServer{region, gateway} {
		for operation, route := range s.operations {
			if !answered[route.Operation.OperationID] {
				t.Errorf("the test has no successful request for %s", operation)
			}
		}
	}
}

func callIngestion(s *describedServer, event string) {
	s.call(201, "POST /api/v1/lineage?wait=applied", event)
	s.call(400, "POST /api/v1/lineage", `{"eventTime": 1}`)
	s.call(401, "POST /api/v1/lineage", event)
	s.call(415, "POST /api/v1/lineage text/plain", event)
	s.call(200, "POST /api/v1/lineage/batch", "["+event+", {}]")
	s.call(400, "POST /api/v1/lineage/batch", "[{}]")
	s.call(400, "POST /api/v1/lineage/batch", "")
	s.call(200, "POST /api/v1/logs/queries?namespace=postgres://db:5432&dialect=postgres&database=shop&schema=public&timeZone=UTC application/octet-stream",
		"time,statement\n"+time.Now().UTC().Format(time.RFC3339)+",select id from orders\n")
	s.call(200, "POST /v1/traces", `{"resourceSpans": []}`)
	s.call(200, "POST /v1/traces application/x-ndjson", `{"service": "web", "request": "GET /"}`)
	s.call(400, "POST /v1/traces application/x-protobuf", "nonsense")
	s.call(200, "DELETE /api/v1/namespaces/etl/jobs/load", "")
	s.call(200, "DELETE /api/v1/namespaces/db/datasets/orders", "")
	s.call(404, "DELETE /api/v1/namespaces/db/datasets/missing", "")
	s.call(200, "PUT /api/v1/sources/jobs?wait=applied", `{"kind": "folder", "items": [{"where": "a", "message": `+event+`}, {"message": {}}], "partial": true}`)
	s.call(200, "POST /api/v1/preview?source=jobs", `{"kind": "folder", "items": [{"message": `+event+`}]}`)
	s.call(200, "DELETE /api/v1/sources/jobs", "")
}

func callAtlas(s *describedServer) {
	var archive bytes.Buffer
	z := zip.NewWriter(&archive)
	w, err := z.Create("1.json")
	if err != nil {
		s.Fatal(err)
	}
	fmt.Fprintf(w, `{"entity": {"guid": "1", %s}`, atlasTable("db.a", "ann")[1:])
	if err := z.Close(); err != nil {
		s.Fatal(err)
	}
	s.call(200, "POST /api/atlas/admin/import application/zip", archive.String())
	s.call(400, "POST /api/atlas/admin/import application/zip", "nonsense")
	s.call(204, "POST /api/atlas/v2/notification/topic/ATLAS_HOOK", "["+atlasCreate(atlasTable("db.a", "ann"))+"]")
	s.call(200, "GET /api/atlas/admin/status", "")
	s.call(200, "GET /api/atlas/admin/version", "")

	const get, byType, name = "GET /api/atlas/v2/", "uniqueAttribute/type/hive_table", "?attr:qualifiedName=db.a@c&partial=true"
	guid := regexp.MustCompile(`"guid":"([^"]+)"`).FindStringSubmatch(s.call(200, get+"entity/"+byType+"/header"+name, ""))[1]
	for _, path := range []string{
		"lineage/" + guid + "?direction=INPUT&depth=1", "lineage/" + byType + name, "entity/" + byType + name,
		"entity/guid/" + guid + "?minExtInfo=true&ignoreRelationships=true", "entity/guid/" + guid + "/header", "entity/guid/" + guid + "/classifications",
		"entity/bulk?guid=" + guid, "entity/bulk/" + byType + "?attr_0:qualifiedName=db.a@c", "search/basic?query=db&typeName=hive_table&limit=1&offset=0",
	} {
		s.call(200, get+path, "")
	}
	s.call(200, "POST /api/atlas/v2/search/basic", `{"query": "db"}`)
	s.call(401, get+"search/basic", "")
}
