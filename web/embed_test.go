package web

import (
	"io/fs"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
)

func get(t *testing.T, path string) *httptest.ResponseRecorder {
	t.Helper()
	mux := http.NewServeMux()
	mux.Handle("/graphiql", GraphiQL())
	mux.Handle("/graphiql/", GraphiQL())
	mux.Handle("/behind/a/proxy/", GraphiQL())
	w := httptest.NewRecorder()
	mux.ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil))
	return w
}

func TestGraphiQLServesItsFiles(t *testing.T) {
	for path, want := range map[string]string{
		"/graphiql":                             "text/html; charset=utf-8",
		"/graphiql/graphiql.js":                 "text/javascript; charset=utf-8",
		"/graphiql/graphiql.css":                "text/css; charset=utf-8",
		"/graphiql/LICENSES.txt":                "text/plain; charset=utf-8",
		"/behind/a/proxy/graphiql":              "text/html; charset=utf-8",
		"/behind/a/proxy/graphiql/graphiql.css": "text/css; charset=utf-8",
	} {
		w := get(t, path)
		if w.Code != http.StatusOK || w.Header().Get("Content-Type") != want {
			t.Errorf("%s: status %d, type %q", path, w.Code, w.Header().Get("Content-Type"))
		}
		if !strings.Contains(w.Header().Get("Content-Security-Policy"), "script-src 'self';") {
			t.Errorf("%s: Content-Security-Policy %q", path, w.Header().Get("Content-Security-Policy"))
		}
	}
	for _, path := range []string{"/graphiql/nope", "/graphiql/build/package.json", "/behind/a/proxy/x", "/graphiql/graphiql"} {
		if w := get(t, path); w.Code != http.StatusNotFound {
			t.Errorf("%s: status %d", path, w.Code)
		}
	}
	if w := get(t, "/graphiql/"); w.Code != http.StatusMovedPermanently || w.Header().Get("Location") != "../graphiql" {
		t.Errorf("/graphiql/: status %d, Location %q; want a redirect to ../graphiql", w.Code, w.Header().Get("Location"))
	}
	w := httptest.NewRecorder()
	GraphiQL().ServeHTTP(w, httptest.NewRequest(http.MethodPost, "/graphiql", nil))
	if w.Code != http.StatusMethodNotAllowed {
		t.Errorf("POST: status %d", w.Code)
	}
}

func TestPageServesItsFiles(t *testing.T) {
	mux := http.NewServeMux()
	mux.Handle("/{$}", Page())
	mux.Handle("/assets/", Page())
	get := func(path string) *httptest.ResponseRecorder {
		w := httptest.NewRecorder()
		mux.ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil))
		return w
	}
	page := get("/")
	if page.Code != http.StatusOK || !strings.Contains(page.Header().Get("Content-Security-Policy"), "default-src 'none'") {
		t.Fatalf("status %d, headers %v", page.Code, page.Header())
	}
	links := regexp.MustCompile(`(?:src|href)="\./([^"]*)"`).FindAllStringSubmatch(page.Body.String(), -1)
	if len(links) < 3 {
		t.Errorf("the page has %d links, want its script, its style and its icon", len(links))
	}
	for _, m := range links {
		if w := get("/" + m[1]); w.Code != http.StatusOK || !strings.Contains(w.Header().Get("Cache-Control"), "immutable") {
			t.Errorf("%s: status %d, Cache-Control %q", m[1], w.Code, w.Header().Get("Cache-Control"))
		}
	}
	if w := get("/assets/none.js"); w.Code != http.StatusNotFound {
		t.Errorf("a file that does not exist: status %d", w.Code)
	}
}

func TestComponentIsRevalidated(t *testing.T) {
	request := httptest.NewRequest(http.MethodGet, "/assets/headwater-lineage.js", nil)
	for _, want := range []int{http.StatusOK, http.StatusNotModified} {
		w := httptest.NewRecorder()
		Page().ServeHTTP(w, request)
		if w.Code != want || w.Header().Get("Cache-Control") != "no-cache" {
			t.Errorf("status %d, want %d; headers %v", w.Code, want, w.Header())
		}
		request.Header.Set("If-None-Match", w.Header().Get("ETag"))
	}
}

// The page must work without other hosts and under its Content-Security-Policy.
func TestGraphiQLLoadsNothingFromOtherHosts(t *testing.T) {
	page := get(t, "/graphiql").Body.String()
	for _, m := range regexp.MustCompile(`(?:src|href)="([^"]*)"`).FindAllStringSubmatch(page, -1) {
		if m[1] == "data:," { // an empty icon
			continue
		}
		if w := get(t, "/"+m[1]); w.Code != http.StatusOK {
			t.Errorf("the page loads %s: status %d", m[1], w.Code)
		}
	}
	if regexp.MustCompile(`<script>|<style>| on[a-z]+=|style=`).MatchString(page) {
		t.Error("the page has inline scripts or styles, which its policy forbids")
	}
	css := get(t, "/graphiql/graphiql.css").Body.String()
	if m := regexp.MustCompile(`url\(["']?(?:https?:)?//|@import`).FindString(css); m != "" {
		t.Errorf("the style sheet loads %s", m)
	}
	total := 0
	err := fs.WalkDir(GraphiQLFiles(), ".", func(_ string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		info, err := d.Info()
		total += int(info.Size())
		return err
	})
	if err != nil || total > 3<<20 {
		t.Errorf("the files have %d bytes, want at most 3 MiB; error %v", total, err)
	}
}
