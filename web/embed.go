// Package web contains the files of web pages. Their builds are committed, so
// that building headwater needs only Go.
package web

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"fmt"
	"io/fs"
	"net/http"
	"path"
	"strings"
	"time"
)

// The editor is built by graphiql/build: `npm ci && npm run build` there
// writes graphiql.js, graphiql.css and LICENSES.txt again.
//
//go:embed graphiql/index.html graphiql/graphiql.js graphiql/graphiql.css graphiql/LICENSES.txt
var graphiql embed.FS

// GraphiQLFiles are index.html, graphiql.js, graphiql.css and LICENSES.txt.
func GraphiQLFiles() fs.FS {
	sub, err := fs.Sub(graphiql, "graphiql")
	if err != nil {
		panic(err) // the folder is embedded
	}
	return sub
}

// The page is built by `npm ci && npm run build` in the folder page.
//
//go:embed dist
var dist embed.FS

// componentFile is the script of the web component. Other sites link to it, so
// its name is the same in all releases.
const componentFile = "dist/assets/headwater-lineage.js"

// policy lets a page load its own files and ask its own server, and nothing
// else. Scripts are files; styles need 'unsafe-inline' for the style elements
// that dialogs and editors add.
const policy = "default-src 'none'; script-src 'self'; worker-src 'self'; style-src 'self' 'unsafe-inline'; connect-src 'self'; " +
	"font-src 'self'; img-src 'self' data: blob:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

// Page serves the page on which people look at lineage. Mount it at / and
// /assets/, beside the GraphQL handler at /graphql.
func Page() http.Handler {
	return getOnly(func(w http.ResponseWriter, r *http.Request) {
		name := "index.html"
		if _, asset, ok := strings.Cut(r.URL.Path, "/assets/"); ok {
			name = "assets/" + asset
		}
		serveFile(w, r, dist, "dist/"+name)
	})
}

// GraphiQL serves the GraphQL editor. Mount it at /graphiql and /graphiql/,
// beside the GraphQL handler at /graphql; both may have a common prefix.
func GraphiQL() http.Handler {
	return getOnly(func(w http.ResponseWriter, r *http.Request) {
		_, name, inside := strings.Cut(path.Clean(r.URL.Path)+"/", "/graphiql/")
		switch name = strings.TrimSuffix(name, "/"); {
		case !inside:
			http.NotFound(w, r)
			return
		case name == "" && strings.HasSuffix(r.URL.Path, "/"):
			// The links of the page are relative to its folder.
			w.Header().Set("Location", "../graphiql")
			w.WriteHeader(http.StatusMovedPermanently)
			return
		case name == "":
			name = "index.html"
		}
		serveFile(w, r, GraphiQLFiles(), name)
	})
}

func getOnly(serve http.HandlerFunc) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet && r.Method != http.MethodHead {
			w.Header().Set("Allow", "GET, HEAD")
			http.Error(w, "method not allowed", http.StatusMethodNotAllowed)
			return
		}
		serve(w, r)
	})
}

func serveFile(w http.ResponseWriter, r *http.Request, files fs.FS, name string) {
	b, err := fs.ReadFile(files, name)
	if err != nil {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Security-Policy", policy)
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Header().Set("Referrer-Policy", "no-referrer")
	w.Header().Set("Cache-Control", "no-cache")
	if name == componentFile {
		w.Header().Set("ETag", fmt.Sprintf(`W/"%x"`, sha256.Sum256(b)))
	} else if strings.Contains(name, "/assets/") { // their names change with their contents
		w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	}
	http.ServeContent(w, r, path.Base(name), time.Time{}, bytes.NewReader(b))
}
