package script

import (
	"context"
	"crypto/sha256"
	"sync"

	"headwater/graph"
	"headwater/ingest/derive"
)

// An opaqueKey has all that Script.Opaque depends on. Each of them may decide the dialect.
type opaqueKey struct {
	deriver   *derive.Deriver
	namespace string
	content   [sha256.Size]byte
}

// opaque remembers the results of Loader.Opaque across requests. It starts over at maxOpaque entries.
var opaque = struct {
	sync.Mutex
	reasons map[opaqueKey]string
}{reasons: map[opaqueKey]string{}}

const maxOpaque = 50_000

// Opaque returns Script.Opaque for a subject that has been loaded, or "" if Script would return nil. It reads no schemas, and
// analyzes a text only once for all loaders: a change of one column asks this of every reader of its table.
func (l *Loader) Opaque(ctx context.Context, subject graph.ID) (string, error) {
	r := l.reports[subject]
	if r == nil {
		return "", nil
	}
	key := opaqueKey{l.deriver, r.ReportedName().Namespace, sha256.Sum256(graph.AppendContent(nil, r.Content))}
	opaque.Lock()
	why, known := opaque.reasons[key]
	opaque.Unlock()
	if known {
		return why, nil
	}
	s := Script{Analysis: l.deriver.TraceContext(ctx, r.ReportedName(), r.Content, nil, nil).Analysis()}
	if s.TimedOut {
		return "", ctx.Err()
	}
	why = s.Opaque()
	opaque.Lock()
	defer opaque.Unlock()
	if len(opaque.reasons) >= maxOpaque {
		clear(opaque.reasons)
	}
	opaque.reasons[key] = why
	return why, nil
}
