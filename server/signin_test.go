package server

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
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
