package server

import (
	"context"
	"net/http"
	"slices"
)

// SignInWarningsPath answers with what an admin should fix about signing in.
const SignInWarningsPath = "/api/v1/sign-in/warnings"

// signInWarnings returns the warnings about the OpenID provider, and about the policies that rely on it.
func (s *router) signInWarnings() []string {
	warnings := []string{}
	provider := s.auth.Provider
	if provider == nil {
		return warnings
	}
	warnings = append(warnings, provider.Warnings()...)
	if s.guard != nil {
		state, _ := s.guard.Catalog.Now()
		for p := range state.Policies() {
			warnings = append(warnings, provider.PolicyWarnings(p.Tag, p.Groups, p.Identities)...)
		}
	}
	return warnings
}

func (s *router) serveSignInWarnings(w http.ResponseWriter, _ *http.Request) {
	writeJSON(w, http.StatusOK, map[string][]string{"warnings": s.signInWarnings()})
}

// watchProvider keeps the keys of the OpenID provider current until ctx ends, and logs each warning when it appears.
// It returns no error, since programs with tokens of their own do not need the provider.
func (s *router) watchProvider(ctx context.Context) error {
	if s.auth.Provider == nil {
		return nil
	}
	var logged []string
	logNew := func() {
		current := s.signInWarnings()
		for _, warning := range current {
			if !slices.Contains(logged, warning) {
				s.auth.Log.Warn("sign-in: " + warning)
			}
		}
		logged = current
	}
	logNew()
	s.auth.Provider.RefreshKeys(ctx, logNew)
	return nil
}
