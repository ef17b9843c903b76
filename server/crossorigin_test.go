package server

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
)

func TestCrossOrigin(t *testing.T) {
	const page, form = "http://evil.example", "application/x-www-form-urlencoded"
	loopback := &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}
	for _, c := range []struct {
		name, method, host, headers string
		listen                      net.Addr
		token                       string
		want                        int
	}{
		{"producer", "POST", "127.0.0.1:8080", "Content-Type: application/json; charset=utf-8", loopback, "", 200},
		{"traces", "POST", "localhost:8080", "Content-Type: application/x-protobuf", loopback, "", 200},
		{"curl -d", "POST", "localhost", "Content-Type: " + form, loopback, "", 200},
		{"own page", "POST", "[::1]:8080", "Content-Type: application/json|Origin: http://[::1]:8080|Sec-Fetch-Site: same-origin", loopback, "", 200},
		{"other page", "POST", "localhost:8080", "Content-Type: application/json|Origin: " + page + "|Sec-Fetch-Site: cross-site", loopback, "", 403},
		{"other page, old browser", "POST", "localhost:8080", "Content-Type: application/json|Origin: " + page, loopback, "t", 403},
		{"other page, query", "GET", "localhost:8080", "Sec-Fetch-Site: cross-site|Sec-Fetch-Mode: no-cors", loopback, "", 403},
		{"link", "GET", "localhost:8080", "Sec-Fetch-Site: cross-site|Sec-Fetch-Mode: navigate", loopback, "", 200},
		{"allowed page", "POST", "localhost:8080", "Content-Type: application/json|Origin: https://tools.example|Sec-Fetch-Site: cross-site", loopback, "", 200},
		{"text", "POST", "localhost:8080", "Content-Type: text/plain", loopback, "", 415},
		{"own page, form", "POST", "localhost:8080", "Content-Type: " + form + "|Sec-Fetch-Site: same-origin", loopback, "", 415},
		{"fetch in Node.js", "POST", "localhost", "Content-Type: text/plain;charset=UTF-8|Sec-Fetch-Mode: cors", loopback, "", 200},
		{"fetch in a page", "POST", "localhost", "Content-Type: text/plain;charset=UTF-8|Origin: http://localhost", loopback, "", 415},
		{"unknown charset", "POST", "localhost", "Content-Type: text/plain;charset=koi8-r", loopback, "", 415},
		{"own page behind a proxy", "POST", "127.0.0.1:8080", "Content-Type: application/json|Origin: http://lineage.example", loopback, "t", 200},
		{"other port behind a proxy", "POST", "127.0.0.1:8080", "Content-Type: application/json|Origin: http://lineage.example:81", loopback, "t", 403},
		{"own page past the proxy", "GET", "127.0.0.1:8080", "Origin: http://lineage.example|Sec-Fetch-Site: cross-site", loopback, "", 403},
		{"rebound name", "GET", "evil.example:8080", "Sec-Fetch-Site: same-origin", loopback, "", 403},
		{"configured name", "GET", "my-host:8080", "", loopback, "", 200},
		{"allowed name", "GET", "tools.example", "", loopback, "", 200},
		{"any name with a token", "GET", "headwater.example", "", loopback, "t", 200},
		{"any name in a network", "GET", "headwater.example", "", &net.TCPAddr{IP: net.IPv4zero}, "", 200},
	} {
		t.Run(c.name, func(t *testing.T) {
			refused := 0
			served := http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})
			h, err := newCrossOrigin(served, "my-host:8080", "http://Lineage.example:80/x", c.listen, c.token == "", Origins{"https://tools.example"}, func(string) { refused++ })
			if err != nil {
				t.Fatal(err)
			}
			var body io.Reader
			if c.method == http.MethodPost {
				body = strings.NewReader("{}")
			}
			r := httptest.NewRequest(c.method, "http://"+c.host+"/graphql", body)
			for line := range strings.SplitSeq(c.headers, "|") {
				name, value, _ := strings.Cut(line, ": ")
				r.Header.Set(name, value)
			}
			w := httptest.NewRecorder()
			h.ServeHTTP(w, r)
			if w.Code != c.want || refused != 0 != (c.want != 200) {
				t.Errorf("status %d, want %d; %d refused: %s", w.Code, c.want, refused, w.Body)
			}
		})
	}
}

func TestOrigins(t *testing.T) {
	var o Origins
	for _, bad := range []string{"tools.example", "https://tools.example/", "https://*.example", "null"} {
		if err := o.Set(bad); err == nil {
			t.Errorf("%s is accepted", bad)
		}
	}
	if err := o.Set("https://Tools.example, http://localhost:3000 *"); err != nil || !slices.Equal(o, Origins{"https://tools.example", "http://localhost:3000", "*"}) {
		t.Errorf("got %q, %v", o, err)
	}
}

// TestPageOfOtherOrigin sends what a browser sends for a page that queries a server with a token.
func TestPageOfOtherOrigin(t *testing.T) {
	for _, c := range []struct{ name, allowed, origin, want string }{
		{"none", "", "https://tools.example", ""},
		{"exact", "https://tools.example,http://localhost:3000", "http://localhost:3000", "http://localhost:3000"},
		{"another port", "http://localhost:3000", "http://localhost:3001", ""},
		{"all", "*", "https://tools.example", "*"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var allowed Origins
			if err := allowed.Set(c.allowed); err != nil {
				t.Fatal(err)
			}
			served := 0
			next := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				served++
				w.WriteHeader(http.StatusUnauthorized)
			})
			h, err := newCrossOrigin(next, "", "", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}, true, allowed, func(string) {})
			if err != nil {
				t.Fatal(err)
			}
			send := func(method string, headers ...string) http.Header {
				r := httptest.NewRequest(method, "http://localhost:8080/graphql", nil)
				r.Header.Set("Origin", c.origin)
				r.Header.Set("Sec-Fetch-Site", "cross-site")
				for i := 0; i < len(headers); i += 2 {
					r.Header.Set(headers[i], headers[i+1])
				}
				w := httptest.NewRecorder()
				h.ServeHTTP(w, r)
				if got := w.Header(); got.Get("Access-Control-Allow-Origin") != c.want || got.Get("Access-Control-Allow-Credentials") != "" ||
					c.want == c.origin && !strings.Contains(strings.Join(got.Values("Vary"), ","), "Origin") {
					t.Errorf("%s: status %d, %v", method, w.Code, got)
				}
				return w.Header()
			}
			const headers = "apollo-require-preflight,authorization,content-type"
			preflight := send(http.MethodOptions, "Access-Control-Request-Method", "POST", "Access-Control-Request-Headers", headers)
			if served != 0 {
				t.Error("the preflight request was passed on, and needs a token")
			}
			if c.want != "" && (preflight.Get("Access-Control-Allow-Headers") != headers || preflight.Get("Access-Control-Allow-Methods") != "POST" ||
				preflight.Get("Access-Control-Max-Age") != "7200") {
				t.Errorf("preflight: %v", preflight)
			}
			refusal := send(http.MethodPost, "Content-Type", "application/json", "Authorization", "Bearer t")
			exposed := strings.ToLower(refusal.Get("Access-Control-Expose-Headers"))
			if c.want != "" && !strings.Contains(exposed, "www-authenticate") {
				t.Errorf("a page can only read the headers %s", exposed)
			}
			if served == 1 != (c.want != "") {
				t.Errorf("%d requests were served", served)
			}
		})
	}
}
