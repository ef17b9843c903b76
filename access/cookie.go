package access

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"unicode/utf8"
)

const (
	// cookiePart is the length of one cookie's value. Browsers keep 4096 bytes, with the name.
	cookiePart = 3800
	// maxCookieParts is how many cookies a session may take.
	maxCookieParts = 8
	// maxUnpacked limits what the value of a cookie may expand to.
	maxUnpacked = 256 << 10
)

// pack returns a value as compressed JSON that a cookie can hold.
func pack(v any) (string, error) {
	var b bytes.Buffer
	w, err := flate.NewWriter(&b, flate.BestCompression)
	if err != nil {
		return "", err
	}
	if err := json.NewEncoder(w).Encode(v); err != nil {
		return "", err
	}
	err = w.Close()
	return base64.RawURLEncoding.EncodeToString(b.Bytes()), err
}

// unpack reads what pack has returned.
func unpack(text string, v any) error {
	r := flate.NewReader(base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(text)))
	return json.NewDecoder(io.LimitReader(r, maxUnpacked)).Decode(v)
}

// A packedToken is a token whose JSON form has the claims of a JWT as plain text. Unlike base64, that compresses well, and
// the tokens of a session repeat each other's groups.
type packedToken string

func (t packedToken) MarshalJSON() ([]byte, error) {
	if parts := strings.Split(string(t), "."); len(parts) == 3 {
		if claims, err := base64.RawURLEncoding.Strict().DecodeString(parts[1]); err == nil && utf8.Valid(claims) {
			return json.Marshal([]string{parts[0], string(claims), parts[2]})
		}
	}
	return json.Marshal([]string{string(t)})
}

func (t *packedToken) UnmarshalJSON(b []byte) error {
	var parts []string
	if err := json.Unmarshal(b, &parts); err != nil {
		return err
	}
	if len(parts) == 3 {
		parts[1] = base64.RawURLEncoding.EncodeToString([]byte(parts[1]))
	}
	*t = packedToken(strings.Join(parts, "."))
	return nil
}

// setCookie sets a cookie for the server's path that scripts cannot read. A negative age removes it, and 0 keeps it until
// the browser is closed.
func (s *SignIn) setCookie(w http.ResponseWriter, name, value string, age int) {
	w.Header().Set("Cache-Control", "no-store")
	http.SetCookie(w, &http.Cookie{
		Name: name, Value: value, MaxAge: age, Path: s.base.EscapedPath(),
		HttpOnly: true, Secure: s.base.Scheme == "https", SameSite: http.SameSiteLaxMode,
	})
}

func (s *SignIn) sessionCookie(part int) string { return fmt.Sprintf("%s-%d", s.cookiePrefix, part) }

// writeSession stores a session in the browser, in as many cookies as it takes.
func (s *SignIn) writeSession(w http.ResponseWriter, r *http.Request, current *session) error {
	text, err := pack(current)
	if err != nil {
		return err
	}
	if len(text) > maxCookieParts*cookiePart {
		return Refuse(ErrUnauthenticated, "the provider's tokens take %d bytes, and cookies hold %d; have it send fewer groups",
			len(text), maxCookieParts*cookiePart)
	}
	part := 0
	for ; text != ""; part++ {
		n := min(len(text), cookiePart)
		s.setCookie(w, s.sessionCookie(part), text[:n], 0)
		text = text[n:]
	}
	s.removeSession(w, r, part)
	return nil
}

// removeSession removes the cookies of a session, from a part on.
func (s *SignIn) removeSession(w http.ResponseWriter, r *http.Request, from int) {
	for part := from; part < maxCookieParts; part++ {
		if _, err := r.Cookie(s.sessionCookie(part)); err == nil {
			s.setCookie(w, s.sessionCookie(part), "", -1)
		}
	}
}

// readSession returns the session of a request, which has not been verified, or nil. A request that a page of another
// origin has caused has none, even if that origin may use the server.
func (s *SignIn) readSession(r *http.Request) *session {
	if !s.fromOwnPage(r) {
		return nil
	}
	var text string
	for part := range maxCookieParts {
		c, err := r.Cookie(s.sessionCookie(part))
		if err != nil {
			break
		}
		text += c.Value
	}
	var found session
	if text == "" || unpack(text, &found) != nil {
		return nil
	}
	return &found
}

// fromOwnPage reports whether a request comes from one of the server's pages, or from the address bar.
func (s *SignIn) fromOwnPage(r *http.Request) bool {
	if site := r.Header.Get("Sec-Fetch-Site"); site != "" {
		return site == "same-origin" || site == "none"
	}
	// Browsers send that header only over HTTPS and to loopback.
	origin := r.Header.Get("Origin")
	return origin == "" || strings.EqualFold(origin, s.base.Scheme+"://"+strings.TrimSuffix(s.base.Host, ":80"))
}
