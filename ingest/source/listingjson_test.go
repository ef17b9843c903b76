package source

import (
	"bytes"
	"compress/gzip"
	"io"
	"reflect"
	"testing"

	"headwater/ingest"
)

func TestListingRoundTrip(t *testing.T) {
	items := []ingest.Item{{Where: `a"<é`, Body: []byte(`{"a":1.0,"a":"\u00e9<"}`)}, {Body: []byte(`[]`)}}
	partial := ingest.Listing{Items: items, Partial: true, Problems: []ingest.Problem{{Reason: "r"}}}
	for _, want := range []ingest.Listing{{}, partial} {
		zipped, err := encodeListing("folder", &want)
		if err != nil {
			t.Fatal(err)
		}
		in, _ := gzip.NewReader(bytes.NewReader(zipped))
		body, _ := io.ReadAll(in)
		for end := range body {
			if _, _, err := decodeListing(body[:end]); err == nil {
				t.Errorf("the truncated listing %s was accepted", body[:end])
			}
		}
		kind, got, err := decodeListing(body)
		clear(body)
		if err != nil || kind != "folder" || !reflect.DeepEqual(got, want) {
			t.Errorf("got %s, %+v, %v; want %+v", kind, got, err, want)
		}
	}
}

func TestListingsOfOtherClients(t *testing.T) {
	_, l, err := decodeListing([]byte(` { "Items" : [ {"x": 1, "Message" : { } }, null ] , "partial": true }` + "\n"))
	if err != nil || !l.Partial || len(l.Items) != 2 || string(l.Items[0].Body) != "{ }" {
		t.Errorf("got %+v, %v", l, err)
	}
	for _, body := range []string{`[]`, `{}`, `{"items":null}`, `{"items":{}}`, `{"items":[1]}`, `{"items":[]}x`} {
		if _, _, err := decodeListing([]byte(body)); err == nil {
			t.Errorf("%s was accepted", body)
		}
	}
}
