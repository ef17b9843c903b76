package server

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"slices"
	"strings"

	"golang.org/x/text/encoding/charmap"

	"headwater/access"
	"headwater/gateway/atlasapi"
	"headwater/ingest/source"
)

const (
	// maxCompressedQuery limits a compressed body that is not a producer's. Its handler limits the decompressed size.
	maxCompressedQuery = 1 << 20
	// latin1 is the charset in which Apache HttpClient and Spring send a string, unless they are told another.
	latin1 = "iso-8859-1"
)

// declineUpgrade removes a client's offer to change the protocol, such as the Upgrade: h2c of Java's HttpClient. A
// server may ignore it (RFC 9110, section 7.8), but gqlgen refuses such a request, and a relay would pass the offer on.
// A request for a WebSocket stays as it is, since its client has no use for an ordinary response.
func declineUpgrade(r *http.Request) *http.Request {
	if offer := r.Header.Get("Upgrade"); offer == "" || strings.EqualFold(offer, "websocket") {
		return r
	}
	r = r.Clone(r.Context())
	r.Header.Del("Upgrade")
	return r
}

// defaultContentType reports whether a Content-Type is one that HTTP clients send when their caller has set none. For
// text, it also returns the charset.
//
// Clients always name the charset of text/plain. Without one it is the type of an HTML form that can spell JSON, and
// that old browsers post without saying from where.
func defaultContentType(contentType string) (charset string, ok bool) {
	mediaType, parameters, _ := mime.ParseMediaType(contentType)
	if mediaType == "text/plain" {
		charset = strings.ToLower(parameters["charset"])
		return charset, slices.Contains([]string{"utf-8", "us-ascii", latin1}, charset)
	}
	return "", contentType == "" || mediaType == "application/x-www-form-urlencoded"
}

// withClientDefaults turns what HTTP clients send by default into what the handler of a route expects. It changes the
// Content-Type, so crossOrigin must have seen the request before.
func withClientDefaults(needs access.Right, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// The routes of producers decompress bodies themselves, within a limit that all their requests share.
		if needs != access.Produce && r.ContentLength != 0 &&
			strings.EqualFold(r.Header.Get("Content-Encoding"), "gzip") {
			r = r.Clone(r.Context())
			if err := decompressBody(w, r); err != nil {
				refuseBody(w, r, err)
				return
			}
		}

		contentType := r.Header.Get("Content-Type")
		charset, isDefault := defaultContentType(contentType)
		if charset == latin1 && r.Header.Get("Content-Encoding") == "" {
			r = r.WithContext(r.Context())
			r.Body, r.ContentLength = io.NopCloser(charmap.ISO8859_1.NewDecoder().Reader(r.Body)), -1
		}

		// GraphQL and MCP only take JSON, but their libraries insist on headers that say so.
		isGraphQL, isMCP := r.URL.Path == "/graphql", r.URL.Path == mcpResource
		if r.Method == http.MethodPost && (isGraphQL || isMCP) {
			if isDefault || contentType == "application/octet-stream" {
				r = withHeader(r, "Content-Type", "application/json")
			}
			if accept := r.Header.Get("Accept"); isMCP && (accept == "" || accept == "application/json") {
				r = withHeader(r, "Accept", "*/*")
			}
		}

		// gqlgen refuses HEAD. net/http still knows the method, and leaves out the body.
		if r.Method == http.MethodHead && isGraphQL && r.URL.RawQuery != "" {
			r = r.WithContext(r.Context())
			r.Method = http.MethodGet
		}
		next.ServeHTTP(w, r)
	})
}

// withHeader returns a copy of a request in which a header is set.
func withHeader(r *http.Request, name, value string) *http.Request {
	r = r.Clone(r.Context())
	r.Header.Set(name, value)
	return r
}

// decompressBody replaces a body in gzip by its content. It receives all of the body first, so that a client that
// stalls holds no more memory than it has sent.
func decompressBody(w http.ResponseWriter, r *http.Request) error {
	compressed, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxCompressedQuery))
	if err != nil {
		return err
	}
	content, err := gzip.NewReader(bytes.NewReader(compressed))
	if err != nil {
		return err
	}
	r.Body, r.ContentLength = content, -1
	r.Header.Del("Content-Encoding")
	return nil
}

// refuseBody answers a request for which decompressBody has failed.
func refuseBody(w http.ResponseWriter, r *http.Request, err error) {
	status, message := http.StatusBadRequest, "read the body with Content-Encoding: gzip: "+err.Error()
	if errors.As(err, new(*http.MaxBytesError)) {
		status = http.StatusRequestEntityTooLarge
		message = fmt.Sprintf("a compressed body may have at most %d MiB on this route", maxCompressedQuery>>20)
	}
	switch {
	case r.URL.Path == "/graphql":
		writeGraphQLError(w, status, "BAD_INPUT", message)
	case strings.HasPrefix(r.URL.Path, atlasapi.Prefix):
		atlasapi.WriteError(w, status, message)
	default:
		source.ErrorResponse{Error: message}.Send(w, r, status)
	}
}
