package source

import (
	"bufio"
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	jsonv2 "github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/accept"
	"headwater/internal/budget"
)

// A listingHeader is the body of a request with an ingest.Listing, without the field "items". The items are nearly
// all of a large listing, so they are written and read one by one.
type listingHeader struct {
	Description string `json:"description,omitempty"`

	Kind     string           `json:"kind"`
	Problems []ingest.Problem `json:"problems,omitempty"`
	Unread   []ingest.Unread  `json:"unread,omitempty"`
	Partial  bool             `json:"partial,omitzero"`

	SearchPaths []ingest.SearchPath `json:"searchPaths,omitempty"`
	Accepted    []accept.Entry      `json:"accepted,omitempty"`
}

// maxKind is the length of the longest kind of a source.
const maxKind = 40

// itemOptions accept what encoding/json does. One faulty message must not make the whole listing invalid.
var itemOptions = jsonv2.JoinOptions(jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true),
	jsontext.PreserveRawStrings(true), jsonv2.MatchCaseInsensitiveNames(true))

// encodeListing returns the body of a request, compressed with gzip.
func encodeListing(kind string, l *ingest.Listing) ([]byte, error) {
	header, err := json.Marshal(listingHeader{
		Description: l.Description, Kind: kind, Problems: l.Problems, Unread: l.Unread, Partial: l.Partial,
		SearchPaths: l.SearchPaths, Accepted: l.Accepted,
	})
	if err != nil {
		return nil, err
	}
	type item struct {
		Where   string         `json:"where,omitempty"`
		Message jsontext.Value `json:"message"`
	}
	items := make([]item, len(l.Items))
	for i, listed := range l.Items {
		items[i] = item{listed.Where, listed.Body}
	}

	var body bytes.Buffer
	zipped, _ := gzip.NewWriterLevel(&body, gzip.BestSpeed) // the level is valid
	out := bufio.NewWriter(zipped)
	fmt.Fprintf(out, `%s,"items":`, bytes.TrimSuffix(header, []byte("}")))
	err = cmp.Or(jsonv2.MarshalWrite(out, items, itemOptions), out.WriteByte('}'), out.Flush(), zipped.Close())
	return body.Bytes(), err
}

// decodeListing decodes a body that readBody has returned. The listing stays valid after the body is released.
func decodeListing(body []byte) (kind string, l ingest.Listing, _ error) {
	// The messages are checked when they are decoded, so only the list and its items count here.
	const levels = 3
	if err := budget.JSONOutline(body, levels); err != nil {
		return "", l, fmt.Errorf("the listing %w", err)
	}
	if len(body) <= maxPooledBody { // its buffer may be reused
		body = bytes.Clone(body)
	}
	var h listingHeader
	items, rest, ok := cutItems(body)
	if !ok || json.Unmarshal(rest, &h) != nil || len(h.Kind) > maxKind {
		const example = `{"kind": "folder", "items": [{"where": "…", "message": {…}}]}`
		return "", l, &graph.BadInputError{What: "the body must be JSON like " + example}
	}
	if err := accept.Check(h.Accepted); err != nil {
		return "", l, &graph.BadInputError{What: err.Error()}
	}
	return h.Kind, ingest.Listing{
		Items: items, Description: h.Description, Problems: h.Problems, Unread: h.Unread, Partial: h.Partial,
		SearchPaths: h.SearchPaths, Accepted: h.Accepted,
	}, nil
}

// A span is where a JSON value is in the text that is being decoded.
type span struct{ start, end int64 }

// UnmarshalJSONFrom implements jsonv2.UnmarshalerFrom.
func (s *span) UnmarshalJSONFrom(in *jsontext.Decoder) error {
	value, err := in.ReadValue()
	*s = span{in.InputOffset() - int64(len(value)), in.InputOffset()}
	return err
}

// cutItems returns the items of a listing, whose messages point into body. It also returns the body with an empty list
// in their place, which the caller must validate.
func cutItems(body []byte) (items []ingest.Item, rest []byte, ok bool) {
	var list []struct {
		Where   string `json:"where"`
		Message span   `json:"message"`
	}
	var at span
	in := jsontext.NewDecoder(bytes.NewBuffer(body), itemOptions)
	open, err := in.ReadToken()
	if err != nil || open.Kind() != '{' {
		return nil, nil, false
	}
	for in.PeekKind() == '"' {
		name, err := in.ReadToken()
		switch {
		case err != nil:
		case strings.EqualFold(name.String(), "items"):
			at.start = in.InputOffset()
			err = jsonv2.UnmarshalDecode(in, &list, itemOptions)
			at.end = in.InputOffset()
		default:
			err = in.SkipValue()
		}
		if err != nil {
			return nil, nil, false
		}
	}

	items = slices.Grow(items, len(list))
	for _, item := range list {
		message := slices.Clip(body[item.Message.start:item.Message.end])
		items = append(items, ingest.Item{Where: item.Where, Body: message})
	}
	return items, slices.Concat(body[:at.start], []byte(":[]"), body[at.end:]), list != nil
}
