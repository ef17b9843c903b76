package httpsql

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// Trino returns a client of Trino's REST API for clients.
func Trino(s Server) Client { return trino{newTransport(s, &selfHostedRetries)} }

type trino struct{ transport }

// A trinoPage is one of the answers to a statement. The last has no NextURI.
type trinoPage struct {
	ID      string
	NextURI string
	Data    textRows
	Error   *struct{ Message, ErrorName string }
}

// maxPage is the size of the largest page, in bytes. Trino sends up to 16 MB by default.
const maxPage = 256 << 20

func (t trino) Query(ctx context.Context, statement string, each func([]string) error) error {
	method, path := http.MethodPost, "/v1/statement"
	for {
		page, err := t.page(ctx, method, path, statement)
		if err != nil {
			t.cancel(ctx, method, path)
			return err
		}
		if page.Error != nil {
			return &Refusal{t.message(page.Error.Message)}
		}

		// Behind a proxy the server may give an address that only the proxy can reach, and no other may get the secret.
		next, err := url.Parse(page.NextURI)
		if err != nil {
			return errors.New("the address of the next page is not valid")
		}
		method, path, statement = http.MethodGet, next.RequestURI(), ""
		if err := passOn(page.Data, each); err != nil {
			if page.NextURI != "" {
				t.cancel(ctx, method, path)
			}
			return err
		}
		if page.NextURI == "" {
			return nil
		}
	}
}

func (t trino) header() http.Header {
	header := http.Header{"X-Trino-Source": {Agent}}
	switch {
	case t.User != "":
		header.Set("X-Trino-User", t.User)
	case t.Secret == "": // a token names its own user
		header.Set("X-Trino-User", Agent)
	}
	return header
}

func (t trino) page(ctx context.Context, method, path, statement string) (page trinoPage, err error) {
	r, err := t.send(ctx, method, path, t.header(), statement)
	if err != nil {
		return page, err
	}
	defer func() { _ = r.Body.Close() }()
	if method == http.MethodGet && (r.StatusCode == http.StatusNotFound || r.StatusCode == http.StatusGone) {
		return page, errors.New("the server has lost the query, as after a restart")
	}
	if r.StatusCode != http.StatusOK {
		return page, statusError(r, "Trino")
	}
	switch err := decodePage(r.Body, &page); {
	case method == http.MethodPost && page.ID == "":
		return page, statusError(r, "Trino")
	case err != nil || page.ID == "":
		return page, fmt.Errorf("a page of the answer is cut or damaged: %w", errors.Join(err, ctx.Err()))
	}
	return page, nil
}

// cancelTimeout is how long the server may take to end a query. If it does not, the query ends when its client has been away for long.
const cancelTimeout = 2 * time.Second

// cancel ends a query that has begun, given the request for its next page.
func (t trino) cancel(ctx context.Context, method, path string) {
	if method != http.MethodGet {
		return
	}
	ctx, stop := context.WithTimeout(context.WithoutCancel(ctx), cancelTimeout)
	defer stop()
	if r, err := t.send(ctx, http.MethodDelete, path, t.header(), ""); err == nil {
		_ = r.Body.Close()
	}
}

// textOf returns a value of JSON as Client has it.
func textOf(value json.RawMessage) string {
	if len(value) > 1 && value[0] == '"' && bytes.IndexByte(value, '\\') < 0 { // most need no decoding
		return strings.ToValidUTF8(string(value[1:len(value)-1]), "\ufffd")
	}
	if string(value) == "null" {
		return ""
	}
	var text string
	if json.Unmarshal(value, &text) != nil {
		return string(value)
	}
	return text
}
