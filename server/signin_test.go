package server

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/coreos/go-oidc/v3/oidc/oidctest"
	"go.yaml.in/yaml/v3"

	"headwater/access"
)

// signInRouter returns a router with the routes for signing in, for the settings of OpenID Connect in YAML.
func signInRouter(t *testing.T, oidc, publicURL string, behindGateways bool) (*router, error) {
	t.Helper()
	var c AccessConfig
	if err := yaml.Unmarshal([]byte("oidc: {"+oidc+"}"), &c); err != nil {
		t.Fatal(err)
	}
	a, err := c.authenticator("127.0.0.1:0", nil, slog.New(slog.DiscardHandler))
	if err != nil {
		return nil, err
	}
	s := newRouter(a, nil)
	return s, s.routeSignIn(&c, publicURL, behindGateways)
}

func TestInvalidSignInSettings(t *testing.T) {
	const client, google = "issuer: https://login.example, clientID: h", "issuer: https://accounts.google.com, clientID: h"
	for oidc, want := range map[string]string{
		"clientID: h": "oidc-issuer: must be set",
		"issuer: https://login.example, audience: h, scopes: [groups]": "oidc-client-id: must be set",
		client + ", defaultRole: boss":                                 `oidc-default-role: "boss" is not a role`,
		client + ", domains: {'@shop.example': reader}":                "is not a domain",
		client + ", domains: {shop.example: boss}":                     `oidc-domains: shop.example: "boss"`,
		client + ", clientSecretFile: missing":                         "oidc-client-secret-file: ",
		client + ", maxKeyAge: 30s":                                    "oidc-max-key-age: must be at least",
		"requireVerifiedEmail: true":                                   "oidc-issuer: must be set",
		google:                                                         "Google requires",
		google + ", clientSecret: s, defaultRole: reader":              "anybody can get a token",
	} {
		if _, err := signInRouter(t, oidc, "https://lineage.example", false); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", oidc, err, want)
		}
	}
	if _, err := signInRouter(t, client, "", false); err == nil || !strings.Contains(err.Error(), "public-url: must be set") {
		t.Errorf("without a public URL: %v", err)
	}
	if s, err := signInRouter(t, client, "", true); err != nil || s.auth.SignIn != nil {
		t.Errorf("a region behind gateways: %v", err)
	}
}

// discoverableProvider returns the URL of a provider that has its metadata, and no more.
func discoverableProvider(t *testing.T) string {
	keys := &oidctest.Server{}
	provider := httptest.NewServer(keys)
	t.Cleanup(provider.Close)
	keys.SetIssuer(provider.URL)
	return provider.URL
}

func TestSignInRoutes(t *testing.T) {
	issuer := discoverableProvider(t)
	s, err := signInRouter(t, "issuer: '"+issuer+"', clientID: h, scopes: [groups]", "https://tools.example/lineage", false)
	if err != nil {
		t.Fatal(err)
	}
	s.handle(mcpResource, access.Read, http.NotFoundHandler())
	for _, tc := range []struct{ path, header, want string }{
		{"/auth/login", "Location", "redirect_uri=https%3A%2F%2Ftools.example%2Flineage%2Fauth%2Fcallback"},
		{"/auth/login", "Location", "scope=openid+email+profile+groups"},
		{"/auth/session", "", `{"roles":[],"signIn":"https://tools.example/lineage/auth/login"}`},
		{"/mcp", "WWW-Authenticate", `Bearer resource_metadata="https://tools.example/lineage/.well-known/oauth-protected-resource/mcp"`},
		{"/.well-known/oauth-protected-resource/mcp", "", `"authorization_servers":["` + issuer + `"]`},
		{"/.well-known/oauth-protected-resource/mcp", "", `"resource":"https://tools.example/lineage/mcp"`},
	} {
		w := httptest.NewRecorder()
		s.ServeHTTP(w, httptest.NewRequest(http.MethodGet, tc.path, nil))
		got := w.Body.String()
		if tc.header != "" {
			got = w.Header().Get(tc.header)
		}
		if !strings.Contains(got, tc.want) {
			t.Errorf("%s: %d %s, want %s", tc.path, w.Code, got, tc.want)
		}
	}
}

func TestScopesForMCP(t *testing.T) {
	const entra, other = "issuer: https://login.microsoftonline.com/t/v2.0", "issuer: https://login.example"
	for oidc, want := range map[string]string{
		other:                            `["openid","email","profile","groups"]`,
		entra:                            `["openid","email","profile"]`,
		entra + ", mcpScopes: [lineage]": `["lineage"]`,
	} {
		s, err := signInRouter(t, oidc+", clientID: h, scopes: [offline_access, groups]", "https://tools.example", false)
		if err != nil {
			t.Fatal(err)
		}
		w := httptest.NewRecorder()
		s.ServeHTTP(w, httptest.NewRequest(http.MethodGet, resourceMetadataPath+mcpResource, nil))
		if !strings.Contains(w.Body.String(), `"scopes_supported":`+want) {
			t.Errorf("%s: %s, want %s", oidc, w.Body, want)
		}
	}
}

// A lineCounter counts the lines of a log that have a text.
type lineCounter struct {
	text  string
	count atomic.Int32
}

func (c *lineCounter) Write(line []byte) (int, error) {
	if strings.Contains(string(line), c.text) {
		c.count.Add(1)
	}
	return len(line), nil
}

func TestServersCheckTheProviderWhenTheyStart(t *testing.T) {
	warnings := &lineCounter{text: "but the provider calls itself"}
	logger := slog.New(slog.NewTextHandler(warnings, nil))
	rc, gc := regionConfigForTest(t), gatewayConfigForTest(t)
	rc.OIDC.Issuer, rc.OIDC.Audience = discoverableProvider(t)+"/", "h"
	gc.OIDC, rc.Cluster, gc.Cluster = rc.OIDC, "cluster", "cluster"
	region, err := OpenRegion(t.Context(), rc, logger)
	if err != nil {
		t.Fatal(err)
	}
	running(t, region.Run)
	gateway := &Gateway{Config: gc, Logger: logger}
	if err := gateway.Open(); err != nil {
		t.Fatal(err)
	}
	running(t, gateway.Run)
	eventually(t, "both have warned", func() bool { return warnings.count.Load() == 2 })
}
