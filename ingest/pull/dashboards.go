package pull

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"headwater/ingest/dashboard/tool"
	"headwater/internal/usertext"
)

// openTool returns the source for the URL of Superset, Metabase or Grafana. Its kind is the tool.
func openTool(c Config, kind string, u *url.URL) *Source {
	server := *u
	server.User, server.RawQuery, server.Fragment = nil, "", ""
	o := tool.Options{Name: cmp.Or(c.Name, apiName(u)), Namespaces: c.Namespaces}
	return &Source{Name: o.Name, Kind: kind, read: func(ctx context.Context, _ string) (result Update) {
		s := session{reading: reading{api: &api{url: &server, patience: c.Patience}}, tool: kind, user: u.User.Username(), options: u.Query()}
		from, err := c.withSecret(*u)
		if err != nil {
			return Update{Err: err}
		}
		s.secret, _ = from.User.Password()
		if result.Err = s.signIn(ctx); result.Err == nil {
			result.Listing, result.Err = tool.Pull(ctx, kind, &server, s.read, o)
		}
		return result
	}}
}

// A session is one pull from a tool.
type session struct {
	reading
	tool string
	// secret is the password of user. Without a user it is a token, or empty.
	user, secret string
	// options are the parameters of the source's URL.
	options url.Values
	header  http.Header
	// size counts the bytes of the answers.
	size int
}

// signIn sets the header with which the tool lets the user in.
func (s *session) signIn(ctx context.Context) error {
	s.header = http.Header{"Accept": {"application/json"}}
	if org := s.options.Get("orgId"); org != "" && s.tool == tool.Grafana {
		s.header.Set("X-Grafana-Org-Id", org)
	}
	login := map[string]string{"username": s.user, "password": s.secret}
	switch {
	case s.user == "" && s.secret == "":
	case s.user == "" && s.tool == tool.Metabase:
		s.header.Set("X-Api-Key", strings.TrimSpace(s.secret))
	case s.user == "":
		s.header.Set("Authorization", "Bearer "+strings.TrimSpace(s.secret))
	case s.tool == tool.Grafana:
		s.header.Set("Authorization", basicAuth(s.user, s.secret))
	case s.tool == tool.Metabase:
		id, err := s.logIn(ctx, "api/session", login, "id")
		s.header.Set("X-Metabase-Session", id)
		return err
	default:
		login["provider"] = cmp.Or(s.options.Get("provider"), "db")
		token, err := s.logIn(ctx, "api/v1/security/login", login, "access_token")
		s.header.Set("Authorization", "Bearer "+token)
		return err
	}
	return nil
}

// logIn posts credentials, and returns a member of the answer.
func (s *session) logIn(ctx context.Context, path string, login map[string]string, member string) (string, error) {
	body, err := json.Marshal(login)
	if err == nil {
		header := http.Header{"Accept": {"application/json"}, "Content-Type": {"application/json"}}
		if s.tool == tool.Metabase { // it sends the user a mail for each sign-in from a device that it does not know
			id := sha256.Sum256([]byte("headwater " + s.url.String() + " " + s.user))
			header.Set("Cookie", fmt.Sprintf("metabase.DEVICE=%x-%x-%x-%x-%x", id[:4], id[4:6], id[6:8], id[8:10], id[10:16]))
		}
		body, err = s.do(ctx, request{client: sameServer, method: http.MethodPost, url: s.url.JoinPath(path), header: header, body: body})
	}
	if err != nil {
		return "", fmt.Errorf("sign in to %s: %w", s.tool, err)
	}
	var answer map[string]any
	_ = json.Unmarshal(body, &answer) // any other answer lacks the member
	if token, ok := answer[member].(string); ok && token != "" {
		return token, nil
	}
	return "", fmt.Errorf("sign in to %s: the answer has no %s; is the URL that of %[1]s?", s.tool, member)
}

// read implements tool.API. It signs in again if the session has expired, which takes 15 minutes in Superset.
func (s *session) read(ctx context.Context, path string, query url.Values) ([]byte, error) {
	r := request{client: sameServer, method: http.MethodGet, url: s.url.JoinPath(path), header: s.header}
	r.url.RawQuery = query.Encode()
	body, err := s.fetch(ctx, r)
	if hasStatus(err, http.StatusUnauthorized) && s.user != "" {
		if err = s.signIn(ctx); err != nil {
			return nil, err
		}
		r.header = s.header
		body, err = s.fetch(ctx, r)
	}
	switch s.size += len(body); {
	case hasStatus(err, http.StatusNotFound) || hasStatus(err, http.StatusForbidden):
		return nil, fmt.Errorf("%w: %w", err, tool.ErrRefused)
	case s.size > maxBytes:
		return nil, fmt.Errorf("the answers are larger than %d GiB", maxBytes>>30)
	}
	return usertext.Convert(body), err
}

var errRedirect = errors.New("the server redirects to another one, which does not get the credentials; use its URL if it is the right one")

// sameServer follows redirects only within a server. The default client would pass on a session and a posted password.
var sameServer = &http.Client{CheckRedirect: func(next *http.Request, via []*http.Request) error {
	const maxRedirects = 10
	if first := via[0].URL; next.URL.Scheme != first.Scheme || next.URL.Host != first.Host {
		return errRedirect
	} else if len(via) > maxRedirects {
		return http.ErrUseLastResponse
	}
	return nil
}}
