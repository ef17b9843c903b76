package rejected

import (
	"slices"
	"testing"
	"time"

	"headwater/ingest"
	"headwater/internal/mention"
)

func TestReadFindsTablesInAnyShape(t *testing.T) {
	for _, body := range []string{
		`{"inputs": [{"namespace": "db", "name": "lib.loans"}]}`,
		`{"inputs": {"namespace": "db", "name": "lib.loans"}}`,
		`{"inputs": ["lib.loans"]}`,
		`{"task": {"id": "fees", "inputs": ["lib.loans"]}}`,
		`{"job": {"facets": {"sql": {"query": ["select fee from lib.loans"]}}}}`,
	} {
		m, _ := Read(ingest.Message{Body: []byte(body), Received: time.Now()})
		isRead := func(table mention.Table) bool {
			return table.Matches(mention.Named("lib.loans", 0)) && table.Use&mention.Reads != 0
		}
		if len(m.Tables) != 1 || !slices.ContainsFunc(m.Tables, isRead) {
			t.Errorf("%s: got %v", body, m.Tables)
		}
	}
}
