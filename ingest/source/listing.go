package source

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/accept"
	"headwater/internal/budget"
)

// ListingPath precedes the name of a source in the path of requests about it.
const ListingPath = "/api/v1/sources/"

// A listingRequest is the body of a request with an ingest.Listing.
type listingRequest struct {
	Description string `json:"description,omitempty"`

	Kind     string           `json:"kind"`
	Items    []listedItem     `json:"items"`
	Problems []ingest.Problem `json:"problems,omitempty"`
	Unread   []ingest.Unread  `json:"unread,omitempty"`
	Partial  bool             `json:"partial,omitzero"`

	SearchPaths []ingest.SearchPath `json:"searchPaths,omitempty"`
	Accepted    []accept.Entry      `json:"accepted,omitempty"`
}

type listedItem struct {
	Where   string          `json:"where,omitempty"`
	Message json.RawMessage `json:"message"`
}

// A ListingResponse is the body of the response to a listing, or to the removal of a source. ingest.Applied explains it.
type ListingResponse struct {
	Accepted   int              `json:"accepted"`
	Deleted    int              `json:"deleted"`
	Rejected   []ingest.Problem `json:"rejected,omitempty"`
	Incomplete string           `json:"incomplete,omitempty"`
	Receipt    string           `json:"receipt"`
}

// Sources apply listings, and delete what has vanished.
type Sources interface {
	Accept(ctx context.Context, name, kind string, l ingest.Listing) (ingest.Applied, error)
	Remove(ctx context.Context, name string) (ingest.Applied, error)
}

// maxKind is the length of the longest kind of a source.
const maxKind = 40

// Listings returns the handler of PUT, with a listing, and of DELETE for paths that end with {source...}.
func (h *HTTP) Listings(sources Sources) http.Handler {
	return h.WithBody(func(w http.ResponseWriter, r *http.Request, body []byte) {
		wait, err := waitRequested(r)
		var applied ingest.Applied
		switch name := r.PathValue("source"); {
		case err != nil:
		case r.Method == http.MethodDelete:
			applied, err = sources.Remove(r.Context(), name)
		default:
			var kind string
			var l ingest.Listing
			if kind, l, err = decodeListing(body); err == nil {
				applied, err = sources.Accept(r.Context(), name, kind, l)
			}
		}
		h.Stats.Accepted.Add(uint64(applied.Accepted))
		h.Stats.Rejected.Add(uint64(len(applied.Rejected)))
		if err == nil && wait != waitNothing {
			err = h.waitForListing(r.Context(), wait, applied.Receipt)
		}
		if err != nil {
			h.writeError(w, r, err)
			return
		}
		writeJSON(w, http.StatusOK, ListingResponse{Accepted: applied.Accepted, Deleted: applied.Deleted, Rejected: applied.Rejected,
			Incomplete: applied.Incomplete, Receipt: applied.Receipt.String()})
	})
}

// ErrNoListings is returned by SendListing if the server is of a version that takes none.
var ErrNoListings = errors.New("the server takes no listings: it is a gateway, or of an earlier version")

// listingTimeout limits a request with a listing, which is answered once all of it is in the log.
const listingTimeout = time.Hour

// SendListing sends all that a source has to a server. Of the options, it uses those that are not about files and batches.
func SendListing(ctx context.Context, name, kind string, listing *ingest.Listing, o LoadOptions) (result ListingResponse, err error) {
	l, err := newLoader(o)
	if err != nil {
		return result, err
	}
	body, err := encodeListing(kind, listing)
	if err != nil {
		return result, err
	}
	path := ListingPath + url.PathEscape(name) + o.waitQuery()
	l.method, l.timeout, l.answer = http.MethodPut, listingTimeout, &result
	a, status, err := l.post(ctx, path, body)
	switch {
	case err != nil:
	case status == http.StatusNotFound || status == http.StatusMethodNotAllowed:
		err = ErrNoListings
	case status != http.StatusOK:
		err = fmt.Errorf("the server answered %d: %s", status, a.Error)
	}
	return result, err
}

// encodeListing returns the body of a request, compressed with gzip.
func encodeListing(kind string, listing *ingest.Listing) ([]byte, error) {
	q := listingRequest{Kind: kind, Items: make([]listedItem, len(listing.Items)), Problems: listing.Problems, Unread: listing.Unread, Partial: listing.Partial}
	q.SearchPaths, q.Accepted = listing.SearchPaths, listing.Accepted
	for i, item := range listing.Items {
		q.Items[i] = listedItem{item.Where, item.Body}
	}
	q.Description = listing.Description
	var body bytes.Buffer
	zipped, _ := gzip.NewWriterLevel(&body, gzip.BestSpeed) // the level is valid
	out := json.NewEncoder(zipped)
	out.SetEscapeHTML(false)
	if err := cmp.Or(out.Encode(q), zipped.Close()); err != nil {
		return nil, err
	}
	return body.Bytes(), nil
}

func decodeListing(body []byte) (kind string, l ingest.Listing, _ error) {
	// The messages are checked when they are decoded, so only the list and its items count here.
	const levels = 3
	if err := budget.JSONOutline(body, levels); err != nil {
		return "", l, fmt.Errorf("the listing %w", err)
	}
	var q listingRequest
	if json.Unmarshal(body, &q) != nil || q.Items == nil || len(q.Kind) > maxKind {
		return "", l, &graph.BadInputError{What: `the body must be JSON like {"kind": "folder", "items": [{"where": "…", "message": {…}}]}`}
	}
	l = ingest.Listing{Problems: q.Problems, Unread: q.Unread, Partial: q.Partial, SearchPaths: q.SearchPaths}
	for _, item := range q.Items {
		l.Items = append(l.Items, ingest.Item{Where: item.Where, Body: item.Message})
	}
	if err := accept.Check(q.Accepted); err != nil {
		return "", l, &graph.BadInputError{What: err.Error()}
	}
	l.Description, l.Accepted = q.Description, q.Accepted
	return q.Kind, l, nil
}
