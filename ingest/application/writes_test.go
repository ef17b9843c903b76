package application

import (
	"slices"
	"testing"

	"headwater/graph"
	"headwater/ingest"
)

func TestPagesAndAPIsStateWhatTheyWrite(t *testing.T) {
	const writes = `"writes": [{"table": "lib.public.readers", "database": "postgres://db:5432", "fields": {"email": "address"}}]}`
	for _, head := range []string{`{"page": "https://lib.example/join", `, `{"api": "POST /join", "service": "desk", `} {
		d := decoder{Message: ingest.Message{Body: []byte(head + writes)}}
		if d.format() == "page" {
			d.decodePage()
		} else {
			d.decodeAPI()
		}
		var flows []string
		for _, delta := range d.result.Deltas {
			for _, w := range delta.Content.Writes {
				w.Lineage.EachSource(func(s *graph.Source) {
					flows = append(flows, s.Name.Column+">"+w.Name.Name+"#"+w.Lineage.Columns[0].Column)
				})
			}
		}
		if !slices.Equal(flows, []string{"address>lib.public.readers#email"}) || len(d.result.Rejected) > 0 {
			t.Errorf("%s: got %v, rejected %v", head, flows, d.result.Rejected)
		}
	}
}
