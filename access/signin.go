package access

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"html/template"
	"log/slog"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"
)

// The paths at which a server mounts the handlers for signing in.
const (
	LoginPath    = "/auth/login"
	CallbackPath = "/auth/callback"
	LogoutPath   = "/auth/logout"
	SessionPath  = "/auth/session"
)

// SignInOptions configure a [SignIn].
type SignInOptions struct {
	// PublicURL is where people open the page. It may have a path, which a proxy removes.
	PublicURL string
	// ClientSecret is empty for a public client.
	ClientSecret string
	// Scopes are requested in addition to openid, email and profile.
	Scopes []string
	Log    *slog.Logger
}

// A SignIn signs people in with the authorization code flow and PKCE. All its state is in the browser's cookies, so
// any server with the same options can go on with a sign-in or a session.
type SignIn struct {
	provider *Provider
	secret   string
	scopes   []string
	log      *slog.Logger
	// base is the public URL, with a slash at its end.
	base *url.URL
	// cookiePrefix differs between public URLs, because browsers share cookies among the ports of a host.
	cookiePrefix string
	refreshes    refreshes
}

// NewSignIn returns a SignIn for a provider with a ClientID.
func NewSignIn(p *Provider, o SignInOptions) (*SignIn, error) {
	base, err := url.Parse(strings.TrimRight(o.PublicURL, "/") + "/")
	if err != nil {
		return nil, err
	}
	s := &SignIn{
		provider: p, secret: o.ClientSecret, scopes: p.Scopes(o.Scopes), log: o.Log, base: base,
		refreshes: refreshes{recent: map[packedToken]recentRefresh{}},
	}
	// Browsers accept cookies with these prefixes only over HTTPS, and those with __Host- not from other hosts of a domain.
	switch {
	case base.Scheme == "https" && base.Path == "/":
		s.cookiePrefix = "__Host-"
	case base.Scheme == "https":
		s.cookiePrefix = "__Secure-"
	}
	hash := sha256.Sum256([]byte(base.String()))
	s.cookiePrefix += fmt.Sprintf("headwater-%x", hash[:3])
	return s, nil
}

// url returns the public URL of a path.
func (s *SignIn) url(path string) string { return s.base.String() + strings.TrimPrefix(path, "/") }

func (s *SignIn) clientContext(ctx context.Context) context.Context {
	return context.WithValue(ctx, oauth2.HTTPClient, s.provider.http)
}

func (s *SignIn) config() (*oauth2.Config, error) {
	m, err := s.provider.discover()
	if err != nil {
		return nil, s.provider.unavailable(err)
	}
	// The library would find the style by trying both, which spends a code or a refresh token twice.
	style := oauth2.AuthStyleInParams
	if s.secret != "" && (len(m.AuthMethods) == 0 || slices.Contains(m.AuthMethods, "client_secret_basic")) {
		style = oauth2.AuthStyleInHeader
	}
	return &oauth2.Config{
		ClientID: s.provider.o.ClientID, ClientSecret: s.secret, RedirectURL: s.url(CallbackPath), Scopes: s.scopes,
		Endpoint: oauth2.Endpoint{AuthURL: m.Authorization, TokenURL: m.Token, AuthStyle: style},
	}, nil
}

// A login is a sign-in that has begun. Each has its own cookie, named by its state, so that several tabs can sign in at once.
type login struct {
	Verifier, Nonce string
	// Next is where the person returns to, relative to the public URL.
	Next string
}

const (
	// loginAge is how many seconds a person has for signing in.
	loginAge = 30 * 60
	// maxLogins limits the cookies of unfinished sign-ins, which a browser sends with every request.
	maxLogins = 4
)

func (s *SignIn) loginCookie(state string) string { return s.cookiePrefix + "-login-" + state }

// ownPage matches the page and the editor, with a query or a fragment.
var ownPage = regexp.MustCompile(`^(graphiql)?([?#][!-~]*)?$`)

// ServeLogin sends the browser to the provider. The parameter next is the page to return to, relative to the public URL.
func (s *SignIn) ServeLogin(w http.ResponseWriter, r *http.Request) {
	begun := login{Verifier: oauth2.GenerateVerifier(), Nonce: rand.Text()}
	if next := r.URL.Query().Get("next"); ownPage.MatchString(next) {
		begun.Next = next
	}
	config, err := s.config()
	if err != nil {
		s.fail(w, begun.Next, err)
		return
	}
	value, err := pack(begun)
	if len(value) > cookiePart {
		begun.Next = ""
		value, err = pack(begun)
	}
	if err != nil {
		s.fail(w, begun.Next, err)
		return
	}
	// Browsers list older cookies first.
	pending := slices.DeleteFunc(r.Cookies(), func(c *http.Cookie) bool { return !strings.HasPrefix(c.Name, s.loginCookie("")) })
	for _, c := range pending[:max(0, len(pending)+1-maxLogins)] {
		s.setCookie(w, c.Name, "", -1)
	}
	state := rand.Text()
	s.setCookie(w, s.loginCookie(state), value, loginAge)
	options := []oauth2.AuthCodeOption{oauth2.S256ChallengeOption(begun.Verifier), oidc.Nonce(begun.Nonce)}
	if s.provider.o.Issuer == GoogleIssuer {
		// Google issues a refresh token only for offline access, and only when it has asked for consent.
		options = append(options, oauth2.AccessTypeOffline, oauth2.ApprovalForce)
	} else if slices.Contains(s.scopes, oidc.ScopeOfflineAccess) && !s.provider.entra {
		// Without this, a provider must ignore the scope (OpenID Connect Core, section 11). Entra ID does not, and
		// with it locks out people who may not consent themselves.
		options = append(options, oauth2.ApprovalForce)
	}
	http.Redirect(w, r, config.AuthCodeURL(state, options...), http.StatusSeeOther)
}

// ServeCallback ends a sign-in when the provider sends the browser back.
func (s *SignIn) ServeCallback(w http.ResponseWriter, r *http.Request) {
	var begun login
	cookie, err := r.Cookie(s.loginCookie(r.URL.Query().Get("state")))
	if err != nil || unpack(cookie.Value, &begun) != nil || begun.Nonce == "" || !ownPage.MatchString(begun.Next) {
		s.fail(w, "", errors.New("this sign-in has expired, has been used, or was begun in another browser"))
		return
	}
	s.setCookie(w, cookie.Name, "", -1)
	created, err := s.exchange(r, begun)
	if err == nil {
		err = s.writeSession(w, r, created)
	}
	if err != nil {
		s.fail(w, begun.Next, err)
		return
	}
	http.Redirect(w, r, s.url(begun.Next), http.StatusSeeOther)
}

// exchange gets the tokens for the code in a callback.
func (s *SignIn) exchange(r *http.Request, begun login) (*session, error) {
	query := r.URL.Query()
	if code := query.Get("error"); code != "" {
		return nil, fmt.Errorf("the provider has refused: %s %s", code, query.Get("error_description"))
	}
	config, err := s.config()
	if err != nil {
		return nil, err
	}
	response, err := config.Exchange(s.clientContext(r.Context()), query.Get("code"), oauth2.VerifierOption(begun.Verifier))
	if err != nil {
		return nil, s.tokenError(err)
	}
	return s.newSession(r.Context(), response, begun.Nonce)
}

var failurePage = template.Must(template.New("").Parse(`<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="color-scheme" content="light dark"><title>Sign-in failed</title>
<main style="font: 15px/1.5 system-ui, sans-serif; max-width: 36em; margin: 20vh auto; padding: 0 1em">
<h1>Sign-in failed</h1><p>Reason: {{.Reason}}</p><p><a href="{{.Again}}">Try again</a></p></main></html>
`))

// fail shows why a sign-in has failed.
func (s *SignIn) fail(w http.ResponseWriter, next string, err error) {
	s.log.Warn("a sign-in has failed", "err", err)
	status := http.StatusBadRequest
	if errors.Is(err, errUnavailable) {
		status, err = http.StatusServiceUnavailable, outageForClient(err)
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'")
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Referrer-Policy", "no-referrer")
	w.WriteHeader(status)
	again := s.url(LoginPath) + "?next=" + url.QueryEscape(next)
	_ = failurePage.Execute(w, map[string]string{"Reason": err.Error(), "Again": again}) // the client may be gone
}

// maxHint is the length of the longest ID token that goes into a query. Providers refuse longer lines, and Okta
// requires the token, so a longer one is posted: see ServeLogoutForm.
const maxHint = 3000

// ServeLogout ends a session. It responds with the URL to open next, which also signs the person out at the provider if
// that has an end_session_endpoint.
func (s *SignIn) ServeLogout(w http.ResponseWriter, r *http.Request) {
	next := s.url("")
	if current := s.readSession(r); current != nil {
		s.removeSession(w, r, 0)
		s.refreshes.forget(current.Refresh)
		m, err := s.provider.discover()
		if err == nil {
			next = s.endSessionURL(m, current)
			err = s.revoke(r.Context(), m, current.Refresh)
		}
		if err != nil {
			s.log.Warn("can't revoke the refresh token of a person who signs out", "err", err)
		}
	}
	writeJSON(w, map[string]string{"next": next})
}

func (s *SignIn) endSessionURL(m *metadata, current *session) string {
	u, err := url.Parse(m.EndSession)
	if err != nil || u.Scheme != "https" && u.Scheme != "http" {
		return s.url("")
	}
	if len(current.ID) > maxHint {
		return s.url(LogoutPath) + "#" + string(current.ID)
	}
	query := u.Query()
	query.Set("client_id", s.provider.o.ClientID)
	query.Set("post_logout_redirect_uri", s.url(""))
	if current.ID != "" {
		query.Set("id_token_hint", string(current.ID))
	}
	u.RawQuery = query.Encode()
	return u.String()
}

// revoke makes a refresh token useless (RFC 7009), if the provider can.
func (s *SignIn) revoke(ctx context.Context, m *metadata, token packedToken) error {
	config, err := s.config()
	if err != nil || m.Revocation == "" || token == "" {
		return err
	}
	form := url.Values{"token": {string(token)}, "token_type_hint": {"refresh_token"}}
	basic := config.Endpoint.AuthStyle == oauth2.AuthStyleInHeader
	if !basic {
		form.Set("client_id", config.ClientID)
		if s.secret != "" {
			form.Set("client_secret", s.secret)
		}
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, m.Revocation, strings.NewReader(form.Encode()))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	if basic {
		request.SetBasicAuth(url.QueryEscape(config.ClientID), url.QueryEscape(s.secret))
	}
	response, err := s.provider.http.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s", m.Revocation, response.Status)
	}
	return nil
}

// An Account tells the page who uses it.
type Account struct {
	// Name is empty if the client has not been authenticated.
	Name  string `json:"name,omitempty"`
	Roles []Role `json:"roles"`
	// ID is the provider's stable ID of a person, by which a policy can name them.
	ID string `json:"id,omitempty"`
	// SignIn is the URL at which a sign-in begins, if the server has one.
	SignIn string `json:"signIn,omitempty"`
	// ExpiresIn is for how many seconds the tokens of a session are valid. It is nil without a session.
	ExpiresIn *int `json:"expiresIn,omitempty"`
}

// refreshEarly is how long before its end a session is refreshed when its account is requested. The page does that in one
// tab at a time, so that its queries, which may reach several servers at once, never have to refresh.
const refreshEarly = 30 * time.Second

// Account returns the account of a request, and refreshes its session if that ends soon. The error is a graph.ErrUnavailable.
func (a *Authenticator) Account(w http.ResponseWriter, r *http.Request) (Account, error) {
	account := Account{Roles: []Role{}}
	var who *Identity
	var err error
	if s := a.SignIn; s != nil {
		account.SignIn = s.url(LoginPath)
		if r.Header.Get("Authorization") == "" {
			var current *session
			if who, current, err = s.resume(w, r, refreshEarly); err != nil {
				return account, err
			}
			if current != nil {
				account.ExpiresIn = new(int(time.Until(current.Expires).Seconds()))
			} else if s.fromOwnPage(r) {
				s.removeSession(w, r, 0)
			}
		}
	}
	if who == nil {
		if who, err = a.Identify(r); errors.Is(err, errUnavailable) {
			return account, err
		}
	}
	if who != nil {
		account.Roles = append(account.Roles, who.Roles...)
		if !who.IsNamed(AnonymousName) {
			account.Name, account.ID = who.Name, who.id
		}
	}
	return account, nil
}

func writeJSON(w http.ResponseWriter, v any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	_ = json.NewEncoder(w).Encode(v) // the client may be gone
}
