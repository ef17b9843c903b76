package temporary

import (
	"headwater/graph"
	"headwater/ingest/redact"
	"headwater/internal/sidestore"
)

// Redact returns a stored value of this package without its secrets, or nil if it has none.
func Redact(key string, value []byte) ([]byte, error) {
	if !isTableKey(key) {
		ofRun, err := graph.DecodeContent(value)
		if clean := redact.Content(&ofRun); err == nil && !clean.Equal(&ofRun) {
			return graph.AppendContent(nil, clean), nil
		}
		return nil, err
	}
	return sidestore.RedactEncoded(value, codeTable, func(t *table) {
		for _, reports := range [][]graph.Delta{t.writes, t.waiting} {
			for i := range reports {
				reports[i] = redact.Delta(reports[i])
			}
		}
	})
}
