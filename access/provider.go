package access

import (
	"bytes"
	"cmp"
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

// ProviderOptions configure a [Provider]. Issuer is required, and Audience or ClientID.
type ProviderOptions struct {
	// Issuer is the URL of the OpenID Connect provider, which serves its keys.
	Issuer string
	// Audience is the ID under which the provider knows headwater. Tokens for other services are refused.
	Audience string
	// ClientID is the client with which people sign in. Tokens for it are accepted too, and so are Keycloak's default tokens
	// that were issued to it.
	ClientID string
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
	// DefaultRole, unless empty, is given to everybody with a valid token, in addition to other roles.
	DefaultRole Role
	// Domains has such a role for those with a verified e-mail address, by its domain in lower case.
	Domains map[string]Role
}

// GoogleIssuer is the issuer of Google's tokens.
const GoogleIssuer = "https://accounts.google.com"

// providerTimeout limits a request to the provider.
const providerTimeout = 10 * time.Second

// metadata is what a provider publishes about itself.
type metadata struct {
	Keys          string   `json:"jwks_uri"`
	Authorization string   `json:"authorization_endpoint"`
	Token         string   `json:"token_endpoint"`
	AuthMethods   []string `json:"token_endpoint_auth_methods_supported"`
	Revocation    string   `json:"revocation_endpoint"`
	EndSession    string   `json:"end_session_endpoint"`

	keySet oidc.KeySet
}

// A Provider verifies tokens of an OpenID Connect provider. It contacts the provider when it sees the first token.
type Provider struct {
	o ProviderOptions
	// http is the client for the provider's keys.
	http *http.Client

	mu       sync.Mutex // guards the fields below
	metadata *metadata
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
	return &Provider{o: o, http: &http.Client{Transport: &recentResponses{}, Timeout: providerTimeout}}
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

// discover returns the provider's metadata.
func (p *Provider) discover() (*metadata, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case p.metadata != nil:
		return p.metadata, nil
	case p.failedErr != nil && time.Since(p.failed) < retryDiscovery:
		return nil, p.failedErr
	}
	ctx := oidc.ClientContext(context.Background(), p.http) // the keys are fetched again later
	found, err := oidc.NewProvider(ctx, p.o.Issuer)
	m := &metadata{}
	if err == nil {
		err = found.Claims(m)
	}
	if err != nil {
		p.failed, p.failedErr = time.Now(), err
		return nil, err
	}
	m.keySet = oidc.NewRemoteKeySet(ctx, m.Keys)
	p.metadata = m
	return m, nil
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
	_, claims, err := p.verify(ctx, jwt)
	if err != nil {
		return nil, err
	}
	return p.identity(claims)
}

// verify returns a token with its claims, if the provider has signed it for headwater and it has not expired.
func (p *Provider) verify(ctx context.Context, jwt string) (*oidc.IDToken, map[string]any, error) {
	m, err := p.discover()
	if err != nil {
		return nil, nil, p.unavailable(err)
	}
	keys := &watchedKeySet{KeySet: m.keySet}
	token, err := oidc.NewVerifier(p.o.Issuer, keys, &oidc.Config{SkipClientIDCheck: true, SupportedSigningAlgs: algorithms}).Verify(ctx, jwt)
	if keys.err != nil && strings.HasPrefix(keys.err.Error(), "fetching keys") {
		return nil, nil, p.unavailable(keys.err)
	}
	if err != nil {
		return nil, nil, err
	}
	claims := map[string]any{}
	if err := token.Claims(&claims); err != nil {
		return nil, nil, err
	}
	if party, _ := claims["azp"].(string); !p.isForUs(token.Audience, party) {
		return nil, nil, fmt.Errorf("the token is for another service: its audience is %q, and it was issued to %q", token.Audience, party)
	}
	return token, claims, nil
}

// isForUs reports whether a token with an audience, which was issued to a party, is for headwater.
func (p *Provider) isForUs(audience []string, party string) bool {
	has := func(name string) bool { return name != "" && slices.Contains(audience, name) }
	// Keycloak does not name the client in the audience of its access tokens, but the other clients at which the person has
	// roles. Its own account console is one of these, unless the client's scope is limited.
	keycloakDefault := p.o.ClientID != "" && party == p.o.ClientID && (len(audience) == 0 || has("account"))
	return has(p.o.Audience) || has(p.o.ClientID) || keycloakDefault
}

// identity returns the person whom verified claims describe.
func (p *Provider) identity(claims map[string]any) (*Identity, error) {
	if fmt.Sprint(claims["email_verified"]) == "false" {
		delete(claims, "email") // anybody can have entered it
	}
	subject, _ := claims["sub"].(string)
	name, _ := claims[p.o.NameClaim].(string)
	i := &Identity{Name: cmp.Or(name, subject), Groups: texts(claim(claims, p.o.GroupsClaim))}
	if i.Name == "" {
		return nil, errors.New("the token has no subject")
	}
	add := func(role Role) {
		if slices.Contains(Roles, role) && !slices.Contains(i.Roles, role) {
			i.Roles = append(i.Roles, role)
		}
	}
	for _, value := range texts(claim(claims, p.o.RolesClaim)) {
		if len(p.o.Roles) == 0 {
			add(Role(value))
		} else {
			add(p.o.Roles[value])
		}
	}
	if domain := p.domain(claims); domain != "" {
		add(p.o.Domains[strings.ToLower(domain)])
	}
	add(p.o.DefaultRole)
	return i, nil
}

// omittedClaim says which claim the provider has left out of an ID token although it is needed, or returns "".
func (p *Provider) omittedClaim(claims map[string]any) string {
	switch {
	case claim(claims, "_claim_names.groups") != nil || claims["hasgroups"] != nil:
		return "the token has no groups, since there are too many; have the provider send only those that are assigned to the application"
	case len(p.o.Domains) > 0 && claims["email_verified"] == nil:
		return "the ID token has no claim email_verified, which the setting domains needs"
	}
	return ""
}

// domain returns the domain to which a person is proven to belong, or "".
func (p *Provider) domain(claims map[string]any) string {
	email, _ := claims["email"].(string)
	at := strings.LastIndex(email, "@")
	if at < 0 || fmt.Sprint(claims["email_verified"]) != "true" {
		return ""
	}
	if p.o.Issuer == GoogleIssuer {
		// A private Google account can have a company's address, and keeps it when its owner leaves. Only the accounts that
		// the company manages have hd.
		hosted, _ := claims["hd"].(string)
		return hosted
	}
	return email[at+1:]
}

// errProviderDown is what clients learn of an outage. The log has the cause.
var errProviderDown = fmt.Errorf("%w: the OpenID provider does not respond", errUnavailable)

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
