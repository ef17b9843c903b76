package access

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-jose/go-jose/v4"

	"headwater/graph"
)

// wantToken checks the error with which a token is refused, or that it is accepted if want is nil.
func wantToken(t *testing.T, a *Authenticator, token string, want error) {
	t.Helper()
	if _, err := identify(a, token); !errors.Is(err, want) {
		t.Fatalf("got %v, want %v", err, want)
	}
}

// wantWarning checks that there is one warning with a text, or none if the text is empty.
func wantWarning(t *testing.T, warnings []string, text string) {
	t.Helper()
	if len(warnings) != min(1, len(text)) || !strings.Contains(strings.Join(warnings, ""), text) {
		t.Errorf("got the warnings %q, want %q", warnings, text)
	}
}

// edit changes the provider while a server may be asking it.
func (m *mockProvider) edit(change func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	change()
}

func TestWithdrawnKeyEndsTokensAndSessions(t *testing.T) {
	for name, wait := range map[string]time.Duration{"with_timer": keyInterval, "without": keysOverdue} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				b, m := newBrowser(t)
				a := m.server(ProviderOptions{})
				b.signIn(a, "")
				if wait == keyInterval {
					go a.Provider.RefreshKeys(t.Context(), func() {})
					synctest.Wait()
				}
				old := m.sign()
				wantToken(t, a, old, nil)

				m.edit(func() { m.key = newKey(t) })
				time.Sleep(wait + time.Second)
				wantToken(t, a, old, ErrUnauthenticated)
				b.wantError(a, ErrUnauthenticated)
				wantToken(t, a, m.sign(), nil)
			})
		})
	}
}

func TestNewKeyIsFetchedOnDemand(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMockProvider(t)
		a := m.server(ProviderOptions{})
		wantToken(t, a, m.sign(), nil)
		m.key = newKey(t)
		time.Sleep(refetchKeys + time.Second)
		wantToken(t, a, m.sign(), nil)
	})
}

func TestKeysExpireDuringAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMockProvider(t)
		a := m.server(ProviderOptions{MaxKeyAge: 10 * time.Minute})
		token := m.sign()
		wantToken(t, a, token, nil)

		m.down = true
		time.Sleep(9 * time.Minute)
		wantToken(t, a, token, nil)
		wantWarning(t, a.Provider.Warnings(), "valid until 2000-01-01T00:10:00Z")
		time.Sleep(time.Minute + time.Second)
		wantToken(t, a, token, graph.ErrUnavailable)
		wantWarning(t, a.Provider.Warnings(), "tokens are refused")

		m.down = false
		wantToken(t, a, token, nil)
		wantWarning(t, a.Provider.Warnings(), "")
	})
}

// A fixedResponse is a transport that answers every request with its text.
type fixedResponse string

func (f fixedResponse) RoundTrip(*http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	fmt.Fprint(w, f)
	return w.Result(), nil
}

func TestOnlyAListOfKeysReplacesTheKeys(t *testing.T) {
	m := newMockProvider(t)
	key, err := jose.JSONWebKey{Key: m.key.Public(), KeyID: "k1"}.MarshalJSON()
	if err != nil {
		t.Fatal(err)
	}
	for body, want := range map[string]error{
		`{"keys": []}`: ErrUnauthenticated,
		`{"keys": [{"use": "enc", ` + string(key[1:]) + `]}`:  ErrUnauthenticated,
		`{"keys": [{"kty": "unknown"}, ` + string(key) + `]}`: nil,
		`{"error": "busy"}`: nil,
		`<html>`:            nil,
	} {
		a := m.server(ProviderOptions{})
		wantToken(t, a, m.sign(), nil)
		a.Provider.http.Transport = fixedResponse(body)
		if _, err := a.Provider.updateKeys(t.Context()); err != nil {
			t.Fatal(err)
		}
		if _, err := identify(a, m.sign()); !errors.Is(err, want) {
			t.Errorf("%s: %v, want %v", body, err, want)
		}
	}
}
