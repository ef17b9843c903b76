package access

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/go-jose/go-jose/v4"
	"golang.org/x/sync/singleflight"
)

const (
	// keyInterval is how often RefreshKeys fetches the provider's keys.
	keyInterval = time.Minute
	// keysOverdue is how long after the last fetch a token waits for the next one. It bounds the life of a withdrawn
	// key where RefreshKeys does not run, or the process was suspended.
	keysOverdue = 90 * time.Second
	// refetchKeys is how long a new key of the provider may remain unknown. Anybody can make up tokens with an unknown
	// key, so not each of them may cause a fetch.
	refetchKeys = 5 * time.Second
	// defaultMaxKeyAge is long enough for ordinary tokens to expire first during an outage of the provider.
	defaultMaxKeyAge = 24 * time.Hour
	// maxKeySet limits the response with the keys, in bytes.
	maxKeySet = 1 << 20
)

// A keyCache has the provider's signing keys. Unlike the cache of go-oidc, it drops those that the provider withdraws.
// The results of verifications are not cached, so that takes effect on the next use of a token or session.
type keyCache struct {
	inFlight singleflight.Group

	mu    sync.Mutex // guards state
	state keyState
}

// A keyState is the result of the fetches so far.
type keyState struct {
	// keys are those of the last successful fetch, and fetched is its time.
	keys    []jose.JSONWebKey
	fetched time.Time
	// tried is the time of the last fetch, and err its error.
	tried time.Time
	err   error
}

func (c *keyCache) load() keyState {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state
}

// RefreshKeys fetches the provider's keys at once and then every minute, until ctx ends. It calls done after each
// attempt. [Provider.Warnings] reports a failure.
func (p *Provider) RefreshKeys(ctx context.Context, done func()) {
	ticker := time.NewTicker(keyInterval)
	defer ticker.Stop()
	for {
		if _, err := p.updateKeys(ctx); err != nil {
			return
		}
		done()
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
}

// updateKeys fetches the keys into the cache and returns its state. Concurrent calls share one request. The only error
// is that of ctx.
func (p *Provider) updateKeys(ctx context.Context) (keyState, error) {
	c := &p.keys
	finished := c.inFlight.DoChan("", func() (any, error) {
		keys, err := p.fetchKeys()
		c.mu.Lock()
		defer c.mu.Unlock()
		c.state.tried, c.state.err = time.Now(), err
		if err == nil {
			c.state.keys, c.state.fetched = keys, c.state.tried
		}
		return nil, nil
	})
	select {
	case <-ctx.Done():
		return keyState{}, ctx.Err()
	case <-finished:
		return c.load(), nil
	}
}

// fetchKeys returns the signing keys that the provider publishes.
func (p *Provider) fetchKeys() ([]jose.JSONWebKey, error) {
	m, err := p.discover()
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequest(http.MethodGet, m.Keys, nil)
	if err != nil {
		return nil, err
	}
	request.Header.Set("Cache-Control", "no-cache")
	response, err := p.http.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: %s", m.Keys, response.Status)
	}

	// An empty list withdraws all keys. A response without a list is a fault, such as the error page of a proxy.
	var set struct{ Keys []json.RawMessage }
	if err := json.NewDecoder(io.LimitReader(response.Body, maxKeySet)).Decode(&set); err != nil {
		return nil, fmt.Errorf("%s: %w", m.Keys, err)
	}
	if set.Keys == nil {
		return nil, fmt.Errorf("%s: the response has no list of keys", m.Keys)
	}

	// A key of an unknown type must not make the others unusable (RFC 7517, section 5).
	var keys []jose.JSONWebKey
	for _, raw := range set.Keys {
		var key jose.JSONWebKey
		if json.Unmarshal(raw, &key) == nil && key.Use != "enc" {
			keys = append(keys, key)
		}
	}
	return keys, nil
}

// checkSignature returns an error unless a current key of the provider has signed a token. It is an errUnavailable if
// the provider would have to be asked, and does not respond.
func (p *Provider) checkSignature(ctx context.Context, token *jose.JSONWebSignature) (err error) {
	state := p.keys.load()
	if time.Since(state.tried) < keysOverdue && state.verifies(token, p.o.MaxKeyAge) {
		return nil
	}

	// Either the keys are overdue, or the token may have a new one.
	if time.Since(state.fetched) > refetchKeys {
		if state, err = p.updateKeys(ctx); err != nil {
			return p.unavailable(err)
		}
		if state.verifies(token, p.o.MaxKeyAge) {
			return nil
		}
	}
	if state.err != nil {
		return p.unavailable(state.err)
	}
	return errors.New("the token is not signed with a key that the provider publishes")
}

// verifies reports whether one of the keys has signed a token, and they are at most maxAge old.
func (s keyState) verifies(token *jose.JSONWebSignature, maxAge time.Duration) bool {
	if time.Since(s.fetched) > maxAge {
		return false
	}
	id := token.Signatures[0].Header.KeyID
	for _, key := range s.keys {
		if id != "" && id != key.KeyID {
			continue
		}
		if _, err := token.Verify(key); err == nil {
			return true
		}
	}
	return false
}
