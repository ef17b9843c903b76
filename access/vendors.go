package access

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"github.com/coreos/go-oidc/v3/oidc"
)

// entraIssuer matches the issuers of Microsoft Entra ID, in all its clouds and for external tenants.
var entraIssuer = regexp.MustCompile(`^https://(login\.microsoftonline\.(com|us)|sts\.windows\.net|` +
	`login\.partner\.microsoftonline\.cn|[^./]+\.ciamlogin\.com)/`)

// errEntraVersion is returned to the client, since nothing else shows what is wrong with its token.
var errEntraVersion = Refuse(ErrUnauthenticated, "this is a version 1 token of Entra ID, and the server expects "+
	"version 2: set requestedAccessTokenVersion to 2 in the manifest of the application")

// hasWrongVersion reports whether the payload of a token is of Entra ID's version 1, and the issuer of version 2.
func (p *Provider) hasWrongVersion(payload []byte) bool {
	var claims struct{ Iss string }
	return strings.HasSuffix(p.o.Issuer, "/v2.0") && json.Unmarshal(payload, &claims) == nil &&
		strings.HasPrefix(claims.Iss, "https://sts.windows.net/")
}

// stableID returns the ID that the provider has given to the owner of a token, who cannot change it.
func (p *Provider) stableID(claims map[string]any) string {
	name := "sub"
	switch {
	case p.entra && claims["oid"] != nil:
		// Entra ID has another subject for each application, and shows admins only the object ID.
		name = "oid"
	case claims["uid"] != nil && claims["cid"] != nil && claims["ver"] != nil:
		// This is an access token of Okta, which can have any issuer. Its subject is the login. At other providers,
		// a uid without the other two claims is a user name.
		name = "uid"
	}
	id, _ := claims[name].(string)
	return id
}

// samePerson reports whether the claims of two tokens are about one person.
func (p *Provider) samePerson(a, b map[string]any) bool {
	id := p.stableID(a)
	return a["sub"] == b["sub"] || id != "" && id == p.stableID(b)
}

// addressClaims returns the claims with an address that the person may not own, or may have taken over.
func (p *Provider) addressClaims() []string {
	if p.entra {
		return []string{"email", "preferred_username", "upn", "unique_name"}
	}
	return []string{"email"}
}

// Scopes returns the scopes that a client requests: the standard ones, and those of extra that the provider may have.
func (p *Provider) Scopes(extra []string) []string {
	scopes := []string{oidc.ScopeOpenID, "email", "profile"}
	for _, scope := range extra {
		// Entra ID has no scope groups, and refuses the whole sign-in for it.
		if !slices.Contains(scopes, scope) && (scope != "groups" || !p.entra) {
			scopes = append(scopes, scope)
		}
	}
	return scopes
}
