package access

import (
	"crypto/rand"
	"html/template"
	"net/http"
)

var logoutForm = template.Must(template.New("").Parse(`<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="color-scheme" content="light dark"><title>Signing out</title>
<form method="post" action="{{.Action}}">
<input type="hidden" name="client_id" value="{{.Client}}">
<input type="hidden" name="post_logout_redirect_uri" value="{{.Home}}">
<input type="hidden" name="id_token_hint">
</form>
<script nonce="{{.Nonce}}">
const form = document.forms[0]
form.id_token_hint.value = location.hash.slice(1)
if (location.hash) form.submit()
else location.replace(form.post_logout_redirect_uri.value)
</script></html>
`))

// ServeLogoutForm responds with a page that posts an ID token to the provider's end_session_endpoint, for tokens that
// are too long for a query. The page finds the token in the fragment of its URL, which browsers send to no server.
func (s *SignIn) ServeLogoutForm(w http.ResponseWriter, r *http.Request) {
	m, err := s.provider.discover()
	if err != nil || m.EndSession == "" {
		http.Redirect(w, r, s.url(""), http.StatusSeeOther)
		return
	}
	nonce := rand.Text()
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Content-Security-Policy",
		"default-src 'none'; script-src 'nonce-"+nonce+"'; frame-ancestors 'none'")
	w.Header().Set("Cache-Control", "no-store")
	_ = logoutForm.Execute(w, map[string]string{ // the client may be gone
		"Action": m.EndSession, "Client": s.provider.o.ClientID, "Home": s.url(""), "Nonce": nonce,
	})
}
