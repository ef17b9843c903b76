package access

import (
	"cmp"
	"crypto/ecdsa"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/coreos/go-oidc/v3/oidc/oidctest"
	"golang.org/x/oauth2"

	"headwater/graph"
)

const publicURL = "https://tools.example/lineage/"

// A mockProvider issues tokens as Keycloak does, and rotates refresh tokens. It is the transport of the servers under test.
type mockProvider struct {
	t      *testing.T
	issuer string
	key    *ecdsa.PrivateKey
	secret string

	mu   sync.Mutex // guards the fields below
	down bool
	// id and access change the claims of the next tokens. With id nil there is no ID token, and with access nil an opaque one.
	id, access map[string]any
	codes      map[string]url.Values // the authorization request of each
	refresh    map[string]bool       // the refresh tokens that are valid
	refreshed  int
}

func newMockProvider(t *testing.T) *mockProvider {
	return &mockProvider{
		t: t, issuer: "https://login.example", key: newKey(t), secret: "s3cret", codes: map[string]url.Values{}, refresh: map[string]bool{},
		id: map[string]any{}, access: map[string]any{"aud": "account", "roles": []string{"editor"}},
	}
}

func (m *mockProvider) sign(change ...map[string]any) string {
	claims := map[string]any{
		"iss": m.issuer, "aud": "headwater", "azp": "headwater", "sub": "u1", "exp": time.Now().Add(time.Hour).Unix(),
		"email": "ann@shop.example", "email_verified": true,
	}
	for _, c := range change {
		maps.Copy(claims, c)
	}
	maps.DeleteFunc(claims, func(_ string, v any) bool { return v == nil })
	b, err := json.Marshal(claims)
	if err != nil {
		m.t.Error(err)
	}
	return oidctest.SignIDToken(m.key, "k1", oidc.ES256, string(b))
}

func (m *mockProvider) RoundTrip(r *http.Request) (*http.Response, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.down {
		return nil, errors.New("connection refused")
	}
	w := httptest.NewRecorder()
	switch strings.TrimPrefix(r.URL.String(), strings.TrimSuffix(m.issuer, "/")) {
	case "/.well-known/openid-configuration":
		writeJSON(w, map[string]string{
			"issuer": m.issuer, "jwks_uri": m.issuer + "/keys", "authorization_endpoint": m.issuer + "/auth", "token_endpoint": m.issuer + "/token",
			"revocation_endpoint": m.issuer + "/revoke", "end_session_endpoint": m.issuer + "/logout",
		})
	case "/token":
		m.serveToken(w, r)
	case "/revoke":
		if m.knowsClient(r) {
			delete(m.refresh, r.FormValue("token"))
		}
	default:
		(&oidctest.Server{PublicKeys: []oidctest.PublicKey{{PublicKey: m.key.Public(), KeyID: "k1", Algorithm: oidc.ES256}}}).
			ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/keys", nil))
	}
	return w.Result(), nil
}

func (m *mockProvider) knowsClient(r *http.Request) bool {
	id, secret, _ := r.BasicAuth()
	return cmp.Or(id, r.FormValue("client_id")) == "headwater" && secret == m.secret
}

func (m *mockProvider) serveToken(w http.ResponseWriter, r *http.Request) {
	asked := m.codes[r.FormValue("code")]
	valid := asked.Get("code_challenge") == oauth2.S256ChallengeFromVerifier(r.FormValue("code_verifier")) &&
		asked.Get("redirect_uri") == r.FormValue("redirect_uri")
	if r.FormValue("grant_type") == "refresh_token" {
		valid = m.refresh[r.FormValue("refresh_token")]
		m.refreshed++
	}
	delete(m.codes, r.FormValue("code"))
	delete(m.refresh, r.FormValue("refresh_token"))
	if !valid || !m.knowsClient(r) {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusBadRequest)
		writeJSON(w, map[string]string{"error": "invalid_grant"})
		return
	}
	tokens := map[string]string{"access_token": "opaque", "refresh_token": rand.Text()}
	m.refresh[tokens["refresh_token"]] = true
	if m.id != nil {
		tokens["id_token"] = m.sign(map[string]any{"nonce": asked.Get("nonce")}, m.id)
	}
	if m.access != nil {
		tokens["access_token"] = m.sign(m.access)
	}
	writeJSON(w, tokens)
}

// server returns a server that shares nothing with others.
func (m *mockProvider) server(o ProviderOptions) *Authenticator {
	o.Issuer, o.ClientID = m.issuer, "headwater"
	a := &Authenticator{Provider: NewProvider(o), SharedToken: "shared", Log: slog.New(slog.DiscardHandler)}
	var err error
	if a.SignIn, err = NewSignIn(a.Provider, SignInOptions{PublicURL: publicURL, ClientSecret: m.secret, Log: a.Log}); err != nil {
		m.t.Fatal(err)
	}
	a.Provider.http.Transport = m
	return a
}

// A browser keeps cookies.
type browser struct {
	*testing.T
	provider *mockProvider
	jar      http.CookieJar
}

func newBrowser(t *testing.T) (browser, *mockProvider) {
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	m := newMockProvider(t)
	return browser{t, m, jar}, m
}

func (b browser) request(path string) *http.Request {
	r := httptest.NewRequest(http.MethodGet, publicURL+strings.TrimPrefix(path, "/"), nil)
	for _, c := range b.jar.Cookies(r.URL) {
		r.AddCookie(c)
	}
	return r
}

func (b browser) send(h http.HandlerFunc, r *http.Request) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	h(w, r)
	for _, c := range w.Result().Cookies() {
		if !c.HttpOnly || !c.Secure || c.SameSite != http.SameSiteLaxMode || c.Path != "/lineage/" || len(c.Name)+len(c.Value) > 4096 {
			b.Errorf("the server sets the cookie %s", c)
		}
	}
	b.jar.SetCookies(r.URL, w.Result().Cookies())
	return w
}

// begin begins a sign-in. It returns what the provider is asked, and the path to which it sends the browser back.
func (b browser) begin(a *Authenticator, next string) (url.Values, string) {
	b.Helper()
	w := b.send(a.SignIn.ServeLogin, b.request(LoginPath+"?next="+url.QueryEscape(next)))
	to, err := w.Result().Location()
	if err != nil {
		b.Fatalf("%d %s", w.Code, w.Body)
	}
	code := rand.Text()
	b.provider.codes[code] = to.Query()
	return to.Query(), CallbackPath + "?code=" + code + "&state=" + to.Query().Get("state")
}

// signIn returns where the browser ends up.
func (b browser) signIn(a *Authenticator, next string) string {
	b.Helper()
	_, callback := b.begin(a, next)
	w := b.send(a.SignIn.ServeCallback, b.request(callback))
	if w.Code != http.StatusSeeOther {
		b.Fatalf("%d %s", w.Code, w.Body)
	}
	return w.Header().Get("Location")
}

func (b browser) identify(a *Authenticator, r *http.Request) (who *Identity, err error) {
	b.send(func(w http.ResponseWriter, r *http.Request) { who, err = a.IdentifyAndRefresh(w, r) }, r)
	return who, err
}

func (b browser) want(a *Authenticator, roles ...Role) *Identity {
	b.Helper()
	who, err := b.identify(a, b.request("graphql"))
	if err != nil || who.Name != "ann@shop.example" || who.Program || !slices.Equal(who.Roles, roles) {
		b.Fatalf("%+v, %v; want ann with the roles %s", who, err, roles)
	}
	return who
}

func (b browser) wantError(a *Authenticator, want error) {
	b.Helper()
	if who, err := b.identify(a, b.request("graphql")); !errors.Is(err, want) {
		b.Fatalf("%+v, %v; want %v", who, err, want)
	}
}

// change rewrites the session in the cookies.
func (b browser) change(a *Authenticator, edit func(*session)) {
	b.send(func(w http.ResponseWriter, r *http.Request) {
		current := a.SignIn.readSession(r)
		edit(current)
		if err := a.SignIn.writeSession(w, r, current); err != nil {
			b.Fatal(err)
		}
	}, b.request(""))
}

// expire replaces the tokens of the session by those of an hour ago.
func (b browser) expire(a *Authenticator) {
	b.change(a, func(s *session) {
		s.Expires = time.Now().Add(-time.Hour)
		s.ID, s.Access = packedToken(b.provider.sign(map[string]any{"exp": s.Expires.Unix()})), ""
	})
}

func TestSignIn(t *testing.T) {
	t.Run("over_three_servers", func(t *testing.T) {
		b, m := newBrowser(t)
		asked, callback := b.begin(m.server(ProviderOptions{}), "?of=orders#total")
		if asked.Get("code_challenge_method") != "S256" || asked.Get("redirect_uri") != publicURL+"auth/callback" || asked.Has("prompt") {
			t.Errorf("the provider is asked %v", asked)
		}
		w := b.send(m.server(ProviderOptions{}).SignIn.ServeCallback, b.request(callback))
		if to := w.Header().Get("Location"); to != publicURL+"?of=orders#total" {
			t.Errorf("the person returns to %q: %s", to, w.Body)
		}
		b.want(m.server(ProviderOptions{}), Editor)
	})
	t.Run("public_client", func(t *testing.T) {
		b, m := newBrowser(t)
		m.secret = ""
		a := m.server(ProviderOptions{})
		b.signIn(a, "")
		b.want(a, Editor)
	})
	t.Run("Google", func(t *testing.T) {
		b, m := newBrowser(t)
		m.issuer, m.id, m.access = GoogleIssuer, map[string]any{"hd": "shop.example"}, nil
		a := m.server(ProviderOptions{Domains: map[string]Role{"shop.example": Reader}})
		if asked, _ := b.begin(a, ""); asked.Get("access_type") != "offline" || asked.Get("prompt") != "consent" {
			t.Errorf("Google is asked %v", asked)
		}
		b.signIn(a, "")
		b.want(a, Reader)
	})
	t.Run("offline_access_asks_for_consent_except_at_Entra", func(t *testing.T) {
		for issuer, want := range map[string]string{"https://login.shop.example": "consent", "https://login.microsoftonline.com/": ""} {
			b, m := newBrowser(t)
			m.issuer = issuer
			a := m.server(ProviderOptions{})
			a.SignIn.scopes = append(a.SignIn.scopes, "offline_access")
			if asked, _ := b.begin(a, ""); asked.Get("prompt") != want {
				t.Errorf("%s is asked %v", issuer, asked)
			}
		}
	})
	t.Run("returns_only_to_own_pages", func(t *testing.T) {
		b, m := newBrowser(t)
		a := m.server(ProviderOptions{})
		for _, next := range []string{"https://other.example", "//other.example", "../wiki", `\other.example`, "?a\r\nb", "api/v1/backup"} {
			if to := b.signIn(a, next); to != publicURL {
				t.Errorf("next %q leads to %s", next, to)
			}
		}
	})
	t.Run("two_tabs", func(t *testing.T) {
		b, m := newBrowser(t)
		a := m.server(ProviderOptions{})
		for range 20 {
			b.begin(a, "")
		}
		_, first := b.begin(a, "#first")
		b.signIn(a, "#second")
		if w := b.send(a.SignIn.ServeCallback, b.request(first)); w.Header().Get("Location") != publicURL+"#first" {
			t.Errorf("%d %s", w.Code, w.Body)
		}
		if n := len(b.request("").Cookies()); n > maxLogins {
			t.Errorf("%d cookies are left", n)
		}
	})
	t.Run("many_groups", func(t *testing.T) {
		b, m := newBrowser(t)
		var groups []string
		for range 300 {
			groups = append(groups, rand.Text())
		}
		m.id["groups"], m.access["groups"] = groups, groups
		a := m.server(ProviderOptions{})
		b.signIn(a, "")
		if who, n := b.want(a, Editor), len(b.request("").Cookies()); !slices.Equal(who.Groups, groups) || n < 2 || n > 3 {
			t.Errorf("%d groups in %d cookies, want 300 in 2 or 3", len(who.Groups), n)
		}
		m.id["groups"], m.access["groups"] = nil, nil
		b.signIn(a, "")
		if n := len(b.request("").Cookies()); n != 1 {
			t.Errorf("%d cookies for a small session", n)
		}
	})
}

func TestSignInFails(t *testing.T) {
	for name, tc := range map[string]struct {
		spoil func(m *mockProvider, callback string) string
		want  string
	}{
		"other_state":   {func(_ *mockProvider, c string) string { return c + "X" }, "another browser"},
		"denied":        {func(_ *mockProvider, c string) string { return c + "&error=access_denied&error_description=<b>" }, "access_denied &lt;b&gt;"},
		"other_nonce":   {func(m *mockProvider, c string) string { m.id["nonce"] = "x"; return c }, "another sign-in"},
		"other_client":  {func(m *mockProvider, c string) string { m.id["aud"] = "payroll"; return c }, "another service"},
		"no_ID_token":   {func(m *mockProvider, c string) string { m.id = nil; return c }, "no ID token"},
		"wrong_secret":  {func(m *mockProvider, c string) string { m.secret = "new"; return c }, "invalid_grant"},
		"provider_down": {func(m *mockProvider, c string) string { m.down = true; return c }, "does not respond"},
		"too_large": {func(m *mockProvider, c string) string {
			noise := make([]byte, maxCookieParts*cookiePart)
			rand.Read(noise)
			m.id["groups"] = noise
			return c
		}, "fewer groups"},
	} {
		t.Run(name, func(t *testing.T) {
			b, m := newBrowser(t)
			a := m.server(ProviderOptions{})
			_, callback := b.begin(a, "")
			if w := b.send(a.SignIn.ServeCallback, b.request(tc.spoil(m, callback))); w.Code < 400 || !strings.Contains(w.Body.String(), tc.want) {
				t.Errorf("%d %s, want %q", w.Code, w.Body, tc.want)
			}
			b.wantError(a, ErrUnauthenticated)
		})
	}
}

func TestSession(t *testing.T) {
	run := func(name string, test func(browser, *mockProvider, *Authenticator)) {
		t.Run(name, func(t *testing.T) {
			b, m := newBrowser(t)
			a := m.server(ProviderOptions{})
			b.signIn(a, "")
			test(b, m, a)
		})
	}
	run("requests_share_a_refresh", func(b browser, m *mockProvider, a *Authenticator) {
		b.expire(a)
		m.access["roles"] = "admin"
		old := b.request("graphql")
		var requests sync.WaitGroup
		for range 10 {
			requests.Go(func() {
				if _, err := b.identify(a, old); err != nil {
					b.Error(err)
				}
			})
		}
		requests.Wait()
		b.want(m.server(ProviderOptions{}), Admin)
		if m.refreshed != 1 {
			b.Errorf("%d refreshes", m.refreshed)
		}
	})
	run("account_refreshes_early", func(b browser, m *mockProvider, a *Authenticator) {
		b.change(a, func(s *session) { s.Expires = time.Now().Add(refreshEarly - time.Second) })
		account, err := a.Account(httptest.NewRecorder(), b.request(SessionPath))
		if err != nil || m.refreshed != 1 || account.Name != "ann@shop.example" || *account.ExpiresIn < 3000 {
			b.Errorf("%+v, %v after %d refreshes", account, err, m.refreshed)
		}
	})
	run("refresh_without_ID_token", func(b browser, m *mockProvider, a *Authenticator) {
		b.expire(a)
		m.id = nil
		b.want(a, Editor)
	})
	run("ended_at_the_provider", func(b browser, m *mockProvider, a *Authenticator) {
		b.expire(a)
		clear(m.refresh)
		b.wantError(a, ErrUnauthenticated)
	})
	run("outlasts_an_outage", func(b browser, m *mockProvider, a *Authenticator) {
		m.down = true
		b.want(a, Editor)
		b.expire(a)
		b.wantError(a, graph.ErrUnavailable)
		m.down = false
		b.want(a, Editor)
	})
	run("only_signatures_count", func(b browser, m *mockProvider, a *Authenticator) {
		for _, token := range []string{newMockProvider(b.T).sign(), m.sign(map[string]any{"sub": "u2"}), m.sign(map[string]any{"aud": "payroll"})} {
			b.change(a, func(s *session) { s.Access = packedToken(token) })
			b.wantError(a, ErrUnauthenticated)
		}
		b.change(a, func(s *session) { s.ID, s.Access = "", "" })
		b.wantError(a, ErrUnauthenticated)
	})
	run("not_for_other_origins", func(b browser, _ *mockProvider, a *Authenticator) {
		for header, accepted := range map[[2]string]bool{
			{"Sec-Fetch-Site", "same-origin"}: true, {"Sec-Fetch-Site", "same-site"}: false, {"Sec-Fetch-Site", "cross-site"}: false,
			{"Origin", "https://tools.example"}: true, {"Origin", "https://wiki.tools.example"}: false, {"Origin", "null"}: false,
		} {
			r := b.request("graphql")
			r.Header.Set(header[0], header[1])
			if _, err := b.identify(a, r); (err == nil) != accepted {
				b.Errorf("%s: %v", header, err)
			}
		}
	})
	run("a_pasted_token_wins", func(b browser, _ *mockProvider, a *Authenticator) {
		r := b.request("graphql")
		r.Header.Set("Authorization", "Bearer shared")
		if who, err := b.identify(a, r); err != nil || who.Name != sharedTokenName {
			b.Errorf("%+v, %v", who, err)
		}
	})
	run("sign_out", func(b browser, m *mockProvider, a *Authenticator) {
		body := b.send(a.SignIn.ServeLogout, b.request(LogoutPath)).Body.String()
		for _, want := range []string{m.issuer + "/logout?", "id_token_hint=ey", "post_logout_redirect_uri=" + url.QueryEscape(publicURL)} {
			if !strings.Contains(body, want) {
				b.Errorf("%s lacks %s", body, want)
			}
		}
		if len(m.refresh) > 0 {
			b.Error("the refresh token is still valid")
		}
		b.wantError(a, ErrUnauthenticated)
	})
}

func TestTokensOfTheClient(t *testing.T) {
	m := newMockProvider(t)
	withClient, withAudience := m.server(ProviderOptions{}), m.server(ProviderOptions{Audience: "headwater"})
	withAudience.Provider.o.ClientID = ""
	for _, tc := range []struct {
		aud, azp             any
		byClient, byAudience bool
	}{
		{"headwater", "cli", true, true},
		{"account", "headwater", true, false},
		{[]string{"payroll", "account"}, "headwater", true, false},
		{nil, "headwater", true, false},
		{"payroll", "headwater", false, false},
		{"account", "payroll", false, false},
		{"account", nil, false, false},
		{"", nil, false, false},
	} {
		token := m.sign(map[string]any{"aud": tc.aud, "azp": tc.azp})
		_, byClient := identify(withClient, token)
		_, byAudience := identify(withAudience, token)
		if (byClient == nil) != tc.byClient || (byAudience == nil) != tc.byAudience {
			t.Errorf("aud %v, azp %v: with a client ID %v, with an audience %v", tc.aud, tc.azp, byClient, byAudience)
		}
	}
}

func TestDefaultRoles(t *testing.T) {
	byDomain := ProviderOptions{Domains: map[string]Role{"shop.example": Reader}}
	byAddress := ProviderOptions{RolesClaim: "email", Roles: map[string]Role{"ann@shop.example": Admin}}
	for name, tc := range map[string]struct {
		issuer  string
		options ProviderOptions
		claims  map[string]any
		want    string
	}{
		"provider":           {"", ProviderOptions{DefaultRole: Reader}, map[string]any{"roles": "producer"}, "[producer reader]"},
		"domain":             {"", byDomain, map[string]any{"email": "Ann@Shop.Example"}, "[reader]"},
		"unverified":         {"", byDomain, map[string]any{"email_verified": false}, "[]"},
		"not_said":           {"", byDomain, map[string]any{"email_verified": nil}, "[]"},
		"subdomain":          {"", byDomain, map[string]any{"email": "ann@my.shop.example"}, "[]"},
		"in_local_part":      {"", byDomain, map[string]any{"email": `"@shop.example"@mail.example`}, "[]"},
		"Google_workspace":   {GoogleIssuer, byDomain, map[string]any{"hd": "shop.example"}, "[reader]"},
		"Google_private":     {GoogleIssuer, byDomain, nil, "[]"},
		"address":            {"", byAddress, nil, "[admin]"},
		"address_unverified": {"", byAddress, map[string]any{"email_verified": false}, "[]"},
	} {
		m := newMockProvider(t)
		m.issuer = cmp.Or(tc.issuer, m.issuer)
		if who, err := identify(m.server(tc.options), m.sign(tc.claims)); err != nil || fmt.Sprint(who.Roles) != tc.want {
			t.Errorf("%s: %+v, %v; want %s", name, who, err, tc.want)
		}
	}
}

func TestEntraIsNotAskedForGroups(t *testing.T) {
	p := NewProvider(ProviderOptions{Issuer: "https://login.microsoftonline.com/tenant/v2.0", ClientID: "headwater"})
	s, err := NewSignIn(p, SignInOptions{PublicURL: publicURL, Scopes: []string{"offline_access", "groups"}})
	if err != nil || slices.Contains(s.scopes, "groups") || !slices.Contains(s.scopes, "offline_access") {
		t.Errorf("got %v, %v", s, err)
	}
}

func TestOmittedClaimsAreLogged(t *testing.T) {
	for want, claims := range map[string]map[string]any{
		"too many":       {"_claim_names": map[string]string{"groups": "src1"}, "_claim_sources": map[string]any{"src1": map[string]string{"endpoint": "https://graph.example"}}},
		"email_verified": {"email_verified": nil},
	} {
		m := newMockProvider(t)
		s := m.server(ProviderOptions{Domains: map[string]Role{"shop.example": Roles[0]}}).SignIn
		var log strings.Builder
		s.log = slog.New(slog.NewTextHandler(&log, nil))
		response := (&oauth2.Token{}).WithExtra(map[string]any{"id_token": m.sign(map[string]any{"nonce": "n"}, claims)})
		if _, err := s.newSession(t.Context(), response, "n"); err != nil || !strings.Contains(log.String(), want) {
			t.Errorf("got %v and the log %q, want %q", err, log.String(), want)
		}
	}
}
