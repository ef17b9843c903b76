package server

import (
	"fmt"
	"mime"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"

	"github.com/rs/cors"
	"go.yaml.in/yaml/v3"

	"headwater/ingest/source"
)

// Origins are the origins of web pages that may use a server, like https://tools.example, or * for all.
type Origins []string

// Set reads origins, separated by commas or spaces.
func (o *Origins) Set(s string) error {
	*o = nil
	for _, origin := range strings.FieldsFunc(strings.ToLower(s), func(r rune) bool { return r == ',' || r == ' ' }) {
		if origin != "*" && (strings.Contains(origin, "*") || http.NewCrossOriginProtection().AddTrustedOrigin(origin) != nil) {
			return fmt.Errorf("%q is not an origin like https://host:port, or * for all", origin)
		}
		*o = append(*o, origin)
	}
	return nil
}

func (o *Origins) String() string { return strings.Join(*o, ",") }

// UnmarshalYAML reads a list, or what Set reads.
func (o *Origins) UnmarshalYAML(n *yaml.Node) error { return unmarshalList(n, o.Set) }

// crossOrigin lets the web pages of allowed origins use a server, and refuses what others make a user's browser send:
//
//   - Requests that the browser marks as coming from another origin. A link to a page of the server is no such request.
//   - Bodies with a media type that a page can send anywhere without asking first. The defaults of HTTP clients are among
//     these, and are accepted from clients that are no browsers.
//   - Requests under a foreign name, if the server is only protected by listening on loopback. A page can let its own
//     name resolve to 127.0.0.1, and is then of the same origin (DNS rebinding).
//
// Pages never get to use what the browser knows about a user, such as client certificates or a session: their requests need a token.
type crossOrigin struct {
	// protection is nil if all origins are allowed.
	protection *http.CrossOriginProtection
	// hosts are the names under which the server may be addressed, beside IP addresses and localhost. It is nil if it may
	// be under any.
	hosts map[string]bool
	// publicOrigin is the origin of the public URL, or empty.
	publicOrigin string
	refused      func(reason string)
	next         http.Handler
}

// preflightAge is for how many seconds a browser may remember what a page may send. Browsers limit it to two hours or a day.
const preflightAge = 2 * 60 * 60

// newCrossOrigin wraps the handler of a server that listens on an address, which was configured as listen. open is set if
// clients are not authenticated.
func newCrossOrigin(next http.Handler, listen, publicURL string, address net.Addr, open bool, allowed Origins, refused func(string)) (*crossOrigin, error) {
	c := &crossOrigin{protection: http.NewCrossOriginProtection(), refused: refused, next: next}
	if u, err := url.Parse(strings.ToLower(publicURL)); err == nil && u.Host != "" {
		defaultPort := map[string]string{"http": ":80", "https": ":443"}[u.Scheme]
		c.publicOrigin = u.Scheme + "://" + strings.TrimSuffix(u.Host, defaultPort)
	}
	if slices.Contains(allowed, "*") {
		c.protection = nil
	} else if a, ok := address.(*net.TCPAddr); ok && a.IP.IsLoopback() && open {
		name, _, _ := net.SplitHostPort(listen)
		c.hosts = map[string]bool{strings.ToLower(name): true}
	}
	exposed := []string{"Retry-After", "ETag", "WWW-Authenticate"} // clients of MCP find the issuer by the last
	o := cors.Options{AllowedHeaders: []string{"*"}, ExposedHeaders: exposed, MaxAge: preflightAge, AllowPrivateNetwork: true}
	if c.protection != nil {
		o.AllowOriginFunc = func(origin string) bool { return slices.Contains(allowed, origin) }
		for _, origin := range allowed {
			if err := c.protection.AddTrustedOrigin(origin); err != nil {
				return nil, fmt.Errorf("allow-origin: %w", err)
			}
			if u, err := url.Parse(origin); err == nil && c.hosts != nil {
				c.hosts[u.Hostname()] = true
			}
		}
	}
	if len(allowed) > 0 {
		c.next = cors.New(o).Handler(next)
	}
	return c, nil
}

func (c *crossOrigin) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	browser := r.Header.Get("Origin") != "" || r.Header.Get("Sec-Fetch-Site") != ""
	switch {
	case !c.knownHost(r.Host):
		c.refuse(w, r, http.StatusForbidden, "host", fmt.Sprintf(
			"this server is not known as %q; address it as localhost, or add the name to the setting allow-origin", r.Host))
	case !c.allowedOrigin(r):
		c.refuse(w, r, http.StatusForbidden, "origin",
			"the request comes from a web page of another origin; if it may use this server, add its origin to the setting allow-origin; "+
				"if it is this server's own page behind a proxy, set public-url")
	case r.ContentLength != 0 && !allowedMediaType(r.Header.Get("Content-Type"), browser):
		c.refuse(w, r, http.StatusUnsupportedMediaType, "media_type",
			"the body must have its media type as Content-Type, for example application/json; for a log or other text use application/octet-stream")
	default:
		c.next.ServeHTTP(w, r)
	}
}

func (c *crossOrigin) refuse(w http.ResponseWriter, r *http.Request, status int, reason, message string) {
	c.refused(reason)
	source.ErrorResponse{Error: message}.Send(w, r, status)
}

// knownHost reports whether the server may be addressed by the Host header of a request.
func (c *crossOrigin) knownHost(host string) bool {
	if c.hosts == nil || host == "" {
		return true
	}
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	host = strings.ToLower(strings.Trim(host, "[]"))
	_, err := netip.ParseAddr(host)
	return err == nil || host == "localhost" || strings.HasSuffix(host, ".localhost") || c.hosts[host]
}

// allowedOrigin reports whether a request may come from where the browser says it does.
func (c *crossOrigin) allowedOrigin(r *http.Request) bool {
	// Over plain HTTP, browsers send only Origin. It can't be compared with a Host that a proxy has replaced, as nginx does.
	if c.publicOrigin != "" && r.Header.Get("Origin") == c.publicOrigin && r.Header.Get("Sec-Fetch-Site") == "" {
		return true
	}
	if r.Header.Get("Sec-Fetch-Mode") != "navigate" {
		// Queries by GET cost as much as others.
		asPost := *r
		asPost.Method = http.MethodPost
		r = &asPost
	}
	return c.protection == nil || c.protection.Check(r) == nil
}

// allowedMediaType reports whether a body may have a Content-Type.
func allowedMediaType(contentType string, browser bool) bool {
	if _, ok := defaultContentType(contentType); ok {
		return !browser
	}
	mediaType, _, err := mime.ParseMediaType(contentType)
	return err == nil && !strings.HasPrefix(mediaType, "text/") && !strings.HasPrefix(mediaType, "multipart/")
}
