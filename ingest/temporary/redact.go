package temporary

import (
	"headwater/graph"
	"headwater/ingest/redact"
	"headwater/internal/sidestore"
)

// Redact returns a stored value without its secrets, or nil if it has none. To trace lineage through temporary tables,
// this package stores two kinds of values that contain SQL: the lineage of a run, and the reports that use a table.
func Redact(key string, value []byte) ([]byte, error) {
	if !isTableKey(key) {
		run, err := graph.DecodeContent(value)
		if err != nil {
			return nil, err
		}
		if clean := redact.Content(&run); !clean.Equal(&run) {
			return graph.AppendContent(nil, clean), nil
		}
		return nil, nil
	}
	return sidestore.RedactEncoded(value, codeTable, func(t *table) {
		for _, reports := range [][]graph.Delta{t.writes, t.waiting} {
			for i := range reports {
				reports[i] = redact.Delta(reports[i])
			}
		}
	})
}
