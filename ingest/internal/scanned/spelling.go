package scanned

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/naming"
)

// KeepCase returns a decoder that keeps the case of a table's name if a scanned catalog has exactly that spelling.
// Producers report names without quotes, so eu.T would otherwise be folded to eu.t, which may be another table.
func KeepCase(decode ingest.Decoder, tablesIn func(namespace string) Tables) ingest.Decoder {
	spell := func(n graph.Name) graph.Name {
		if n.Kind != graph.DataStoreKind || !mayBeFolded(n) {
			return n
		}
		folded := naming.Respell(n)
		if folded.Name == n.Name || !strings.EqualFold(folded.Name, n.Name) {
			return n
		}
		parts := naming.Parts(n.Name)
		for _, table := range tablesIn(folded.Namespace).Named(parts[len(parts)-1]) {
			if slices.Equal(naming.Parts(table.Name), parts) {
				n.Name = table.Name
			}
		}
		return n
	}
	isRespelled := func(d graph.Dataset) bool { return spell(d.Name) != d.Name }
	return func(m ingest.Message) ingest.Decoded {
		decoded := decode(m)
		for i := range decoded.Deltas {
			d := &decoded.Deltas[i]
			if slices.ContainsFunc(d.Content.Reads, isRespelled) || slices.ContainsFunc(d.Content.Writes, isRespelled) {
				*d = (&graph.Rewriter{Name: spell}).Delta(*d)
			}
		}
		return decoded
	}
}

// mayBeFolded is a quick test that most names fail: they are in lower case, on a platform that keeps it.
func mayBeFolded(n graph.Name) bool {
	return strings.ToLower(n.Name) != n.Name || strings.Contains(n.Namespace, "snowflake") ||
		strings.Contains(n.Namespace, "oracle") || strings.Contains(n.Namespace, "db2")
}
