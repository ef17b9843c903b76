package access

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"sync"
	"time"

	"golang.org/x/oauth2"
	"golang.org/x/sync/singleflight"
)

// A session has the provider's tokens for a person who has signed in. Only the browser stores it, so nothing in it is
// trusted but the provider's signatures.
type session struct {
	// ID is empty if the provider sends no ID token when it refreshes.
	ID packedToken
	// Access is empty unless it is a JWT that is valid here. Keycloak has the roles only in this one.
	Access packedToken
	// Refresh is empty if the provider has issued none.
	Refresh packedToken
	// Expires is when the first of ID and Access expires. It only decides when to refresh.
	Expires time.Time
}

// newSession verifies a response of the provider's token endpoint. nonce is empty for a refresh.
func (s *SignIn) newSession(ctx context.Context, response *oauth2.Token, nonce string) (*session, error) {
	created := &session{Refresh: packedToken(response.RefreshToken)}
	var idClaims map[string]any
	if raw, _ := response.Extra("id_token").(string); raw != "" {
		id, claims, err := s.provider.verify(ctx, raw, "")
		if err != nil {
			return nil, fmt.Errorf("the ID token: %w", err)
		}
		if nonce != "" && !equal(id.Nonce, nonce) {
			return nil, errors.New("the ID token belongs to another sign-in")
		}
		if hint := s.provider.omittedClaim(claims); hint != "" && nonce != "" {
			s.log.Warn("a person may lack roles or groups: "+hint, "subject", id.Subject)
		}
		created.ID, created.Expires, idClaims = packedToken(raw), id.Expiry, claims
	} else if nonce != "" {
		return nil, errors.New("the provider has sent no ID token")
	}
	token, claims, err := s.provider.verify(ctx, response.AccessToken, "")
	switch {
	case err == nil && (created.ID == "" || s.provider.samePerson(idClaims, claims)):
		created.Access = packedToken(response.AccessToken)
		if created.ID == "" || token.Expiry.Before(created.Expires) {
			created.Expires = token.Expiry
		}
	case created.ID == "":
		return nil, fmt.Errorf("the provider has sent no ID token, and the access token: %w", err)
	case err == nil && nonce != "":
		s.log.Warn("a person may lack roles or groups: the access token is ignored, since it has another subject than the ID token",
			"subject", idClaims["sub"])
	}
	return created, nil
}

// identify verifies the tokens of a session. Claims that the ID token lacks are taken from the access token.
func (s *SignIn) identify(ctx context.Context, current *session) (*Identity, error) {
	all := map[string]any{}
	for _, raw := range []packedToken{current.Access, current.ID} {
		if raw == "" {
			continue
		}
		_, claims, err := s.provider.verify(ctx, string(raw), "")
		if err != nil {
			return nil, err
		}
		if len(all) > 0 && !s.provider.samePerson(all, claims) {
			return nil, errors.New("the tokens of the session are those of two people")
		}
		if _, ok := claims["email"]; ok {
			delete(all, "email_verified") // it is about the address in the other token
		} else {
			delete(claims, "email_verified") // it says nothing about the address in the other token
		}
		maps.Copy(all, claims)
	}
	return s.provider.identity(all)
}

// resume returns the person whose session a request has, and that session. It refreshes one that expires within margin,
// unless w is nil. Without a session that is valid, or can be refreshed, it returns nil and no error.
func (s *SignIn) resume(w http.ResponseWriter, r *http.Request, margin time.Duration) (*Identity, *session, error) {
	current := s.readSession(r)
	if current == nil {
		return nil, nil, nil
	}
	var refreshErr error
	if w != nil && current.Refresh != "" && time.Until(current.Expires) < margin {
		var next *session
		if next, refreshErr = s.refresh(r.Context(), current.Refresh); refreshErr == nil {
			current, refreshErr = next, s.writeSession(w, r, next)
		}
	}
	// If the refresh has failed, the old tokens may still be valid for a moment.
	who, err := s.identify(r.Context(), current)
	if err == nil {
		return who, current, nil
	}
	if err = errors.Join(refreshErr, err); errors.Is(err, errUnavailable) {
		s.log.Warn("can't verify a session", "err", err)
		return nil, nil, outageForClient(err)
	}
	s.log.Debug("refused a session", "client", r.RemoteAddr, "err", err)
	return nil, nil, nil
}

// reuseRefresh is how long the result of a refresh is also given to requests that come with the old cookies.
const reuseRefresh = 30 * time.Second

// refreshes lets the requests of a browser share one refresh. A provider that rotates refresh tokens takes the second use
// of one for theft, and ends the session.
type refreshes struct {
	inFlight singleflight.Group

	mu     sync.Mutex // guards recent
	recent map[packedToken]recentRefresh
}

type recentRefresh struct {
	result *session
	until  time.Time
}

func (f *refreshes) get(token packedToken) *session {
	f.mu.Lock()
	defer f.mu.Unlock()
	now := time.Now()
	maps.DeleteFunc(f.recent, func(_ packedToken, r recentRefresh) bool { return now.After(r.until) || now.After(r.result.Expires) })
	return f.recent[token].result
}

func (f *refreshes) put(token packedToken, result *session) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.recent[token] = recentRefresh{result, time.Now().Add(reuseRefresh)}
}

// forget drops the refreshes that have used or returned a token.
func (f *refreshes) forget(token packedToken) {
	f.mu.Lock()
	defer f.mu.Unlock()
	maps.DeleteFunc(f.recent, func(used packedToken, r recentRefresh) bool { return used == token || r.result.Refresh == token })
}

// refresh gets new tokens. It goes on if ctx is canceled, since the old refresh token may be spent by then.
func (s *SignIn) refresh(ctx context.Context, token packedToken) (*session, error) {
	ctx = s.clientContext(context.WithoutCancel(ctx))
	result, err, _ := s.refreshes.inFlight.Do(string(token), func() (any, error) {
		if recent := s.refreshes.get(token); recent != nil {
			return recent, nil
		}
		config, err := s.config()
		if err != nil {
			return nil, err
		}
		response, err := config.TokenSource(ctx, &oauth2.Token{RefreshToken: string(token)}).Token()
		if err != nil {
			return nil, s.tokenError(err)
		}
		next, err := s.newSession(ctx, response, "")
		if err == nil {
			s.refreshes.put(token, next)
		}
		return next, err
	})
	if err != nil {
		return nil, fmt.Errorf("refresh: %w", err)
	}
	return result.(*session), nil
}

// tokenError tells a refusal by the token endpoint from an outage, which must not end a session.
func (s *SignIn) tokenError(err error) error {
	refusal, ok := errors.AsType[*oauth2.RetrieveError](err)
	if ok && refusal.ErrorCode != "" && refusal.Response.StatusCode < 500 && refusal.Response.StatusCode != http.StatusTooManyRequests {
		return fmt.Errorf("the provider has refused: %s %s", refusal.ErrorCode, refusal.ErrorDescription)
	}
	return s.provider.unavailable(err)
}
