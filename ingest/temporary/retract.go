package temporary

import (
	"bytes"
	"slices"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/cluster/undo"
)

// Retracted removes retracted reports from what a state has of temporary tables. One that waits for a write would
// otherwise be reported again when that arrives.
func Retracted(s ingest.State, outcome *undo.Outcome) {
	isLost := func(d graph.Delta) bool { return outcome.Runs[undo.Run{Origin: d.Origin, RunKey: d.RunKey()}] }
	s.Scan(keyPrefix, ingest.PrefixEnd(keyPrefix), func(key string, value []byte) bool {
		if !isTableKey(key) {
			return true
		}
		t, err := graph.Decode(bytes.Clone(value), "temporary table", codeTable)
		if err == nil && (slices.ContainsFunc(t.writes, isLost) || slices.ContainsFunc(t.waiting, isLost)) {
			t.writes, t.waiting = slices.DeleteFunc(t.writes, isLost), slices.DeleteFunc(t.waiting, isLost)
			s.Set(key, graph.Encode(nil, &t, codeTable))
		}
		return true
	})
}
