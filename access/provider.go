package access

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
)

// ProviderOptions configure a [Provider]. Issuer and Audience are required.
type ProviderOptions struct {
	// Issuer is the URL of the OpenID Connect provider, which serves its keys.
	Issuer string
	// Audience is the ID under which the provider knows headwater. Tokens for other services are refused.
	Audience string
	// NameClaim is the claim with the name for the audit trail, by default email. If a token does not have it, its subject
	// is the name.
	NameClaim string
	// RolesClaim is the claim with a person's roles or groups, by default roles. A dot leads into a claim that is an object:
	// realm_access.roles.
	RolesClaim string
	// Roles has the role for each value of the claim. If it is empty, the values are the names of roles.
	Roles map[string]Role
	// GroupsClaim is the claim with the groups that policies name, by default groups. A dot works as in RolesClaim.
	GroupsClaim string
}

// A Provider verifies tokens of an OpenID Connect provider. It contacts the provider when it sees the first token.
type Provider struct {
	o ProviderOptions
	// http is the client for the provider's keys.
	http *http.Client

	mu   sync.Mutex // guards the fields below
	keys oidc.KeySet
	// failed is when discovery last failed, and why.
	failed    time.Time
	failedErr error
}

// NewProvider returns a provider.
func NewProvider(o ProviderOptions) *Provider {
	if o.NameClaim == "" {
		o.NameClaim = "email"
	}
	if o.RolesClaim == "" {
		o.RolesClaim = "roles"
	}
	if o.GroupsClaim == "" {
		o.GroupsClaim = "groups"
	}
	return &Provider{o: o, http: &http.Client{Transport: &recentResponses{}, Timeout: 10 * time.Second}}
}

// recentResponses repeats a response of the provider for some seconds. Anybody can make up tokens with an unknown key,
// and for each of them the keys are fetched again.
type recentResponses struct {
	mu       sync.Mutex // guards the fields below
	url      string
	received time.Time
	response http.Response
	body     []byte
}

// refetchKeys is how long a new key of the provider may remain unknown.
const refetchKeys = 5 * time.Second

// RoundTrip implements http.RoundTripper.
func (t *recentResponses) RoundTrip(r *http.Request) (*http.Response, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.url != r.URL.String() || time.Since(t.received) > refetchKeys {
		response, err := http.DefaultTransport.RoundTrip(r)
		if err != nil {
			return nil, err
		}
		body, err := io.ReadAll(io.LimitReader(response.Body, 1<<20))
		if err = errors.Join(err, response.Body.Close()); err != nil {
			return nil, err
		}
		if response.StatusCode != http.StatusOK {
			response.Body = io.NopCloser(bytes.NewReader(body))
			return response, nil
		}
		t.url, t.received, t.response, t.body = r.URL.String(), time.Now(), *response, body
	}
	response := t.response
	response.Body = io.NopCloser(bytes.NewReader(t.body))
	return &response, nil
}

// retryDiscovery is how long requests fail after the provider did not respond.
const retryDiscovery = 2 * time.Second

// keySet returns the provider's keys.
func (p *Provider) keySet() (oidc.KeySet, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case p.keys != nil:
		return p.keys, nil
	case p.failedErr != nil && time.Since(p.failed) < retryDiscovery:
		return nil, p.failedErr
	}
	ctx := oidc.ClientContext(context.Background(), p.http) // the keys are fetched again later
	found, err := oidc.NewProvider(ctx, p.o.Issuer)
	var metadata struct {
		Keys string `json:"jwks_uri"`
	}
	if err == nil {
		err = found.Claims(&metadata)
	}
	if err != nil {
		p.failed, p.failedErr = time.Now(), err
		return nil, err
	}
	p.keys = oidc.NewRemoteKeySet(ctx, metadata.Keys)
	return p.keys, nil
}

// algorithms are those with public keys.
var algorithms = []string{oidc.RS256, oidc.RS384, oidc.RS512, oidc.ES256, oidc.ES384, oidc.ES512, oidc.PS256, oidc.PS384, oidc.PS512, oidc.EdDSA}

// A watchedKeySet keeps the error of the last verification, whose cause the verifier drops.
type watchedKeySet struct {
	oidc.KeySet
	err error
}

func (k *watchedKeySet) VerifySignature(ctx context.Context, jwt string) ([]byte, error) {
	payload, err := k.KeySet.VerifySignature(ctx, jwt)
	k.err = err
	return payload, err
}

func (p *Provider) identify(ctx context.Context, jwt string) (*Identity, error) {
	remote, err := p.keySet()
	if err != nil {
		return nil, p.unavailable(err)
	}
	keys := &watchedKeySet{KeySet: remote}
	token, err := oidc.NewVerifier(p.o.Issuer, keys, &oidc.Config{ClientID: p.o.Audience, SupportedSigningAlgs: algorithms}).Verify(ctx, jwt)
	if keys.err != nil && strings.HasPrefix(keys.err.Error(), "fetching keys") {
		return nil, p.unavailable(keys.err)
	}
	if err != nil {
		return nil, err
	}
	claims := map[string]any{}
	if err := token.Claims(&claims); err != nil {
		return nil, err
	}
	i := &Identity{Name: token.Subject, Groups: texts(claim(claims, p.o.GroupsClaim))}
	if name, ok := claims[p.o.NameClaim].(string); ok && name != "" && (p.o.NameClaim != "email" || fmt.Sprint(claims["email_verified"]) != "false") {
		i.Name = name
	}
	if i.Name == "" {
		return nil, errors.New("the token has no subject")
	}
	for _, value := range texts(claim(claims, p.o.RolesClaim)) {
		role, ok := p.o.Roles[value]
		if len(p.o.Roles) == 0 {
			role, ok = Role(value), slices.Contains(Roles, Role(value))
		}
		if ok && !slices.Contains(i.Roles, role) {
			i.Roles = append(i.Roles, role)
		}
	}
	return i, nil
}

func (p *Provider) unavailable(err error) error {
	return fmt.Errorf("%w: the OpenID provider %s does not respond as expected: %w", errUnavailable, p.o.Issuer, err)
}

// claim returns a claim, whose name may itself contain dots, or lead into objects.
func claim(claims map[string]any, name string) any {
	if v, ok := claims[name]; ok {
		return v
	}
	outer, inner, _ := strings.Cut(name, ".")
	if object, ok := claims[outer].(map[string]any); ok {
		return claim(object, inner)
	}
	return nil
}

// texts returns the texts in a claim, which is one or a list.
func texts(v any) []string {
	switch v := v.(type) {
	case string:
		return []string{v}
	case []any:
		var list []string
		for _, e := range v {
			if s, ok := e.(string); ok {
				list = append(list, s)
			}
		}
		return list
	}
	return nil
}
