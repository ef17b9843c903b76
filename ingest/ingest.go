// Package ingest defines how lineage enters a region. A [Decoder] turns one message of a format, such as an OpenLineage
// event, into deltas, without I/O. A source (ingest/source) receives messages, decodes them and appends the deltas to a
// [Sink], which is the region.
//
// Some messages depend on earlier ones, such as a part of a split message or a query in a session. Their decoders
// return a Resume function, which the region runs in a transaction over a [State] (region/update.go). The changes to
// that state are part of the log entry, so they are as durable as the events and also reach the standbys.
package ingest

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"headwater/graph"
)

// A Message is one message of a format.
type Message struct {
	// Body is only valid during the call of the decoder, which must copy what it keeps.
	Body []byte
	// Region is the region that receives the message.
	Region string
	// Received is when it arrived.
	Received time.Time
}

// A Rejected is a part of a message that is invalid, and the reason.
type Rejected struct {
	// Path is the JSON path of the fault, such as $.job.name. "$" is the whole message.
	Path string
	// Offset is the position of the fault in the message, in bytes.
	Offset int64
	Reason string
}

func (r Rejected) Error() string { return fmt.Sprintf("%s: %s", r.Path, r.Reason) }

// A Decoded is the result of decoding a message. It may have both deltas and rejected parts: a decoder accepts what is
// valid.
type Decoded struct {
	Deltas   []graph.Delta
	Rejected []Rejected
	// Clamped counts events dated more than a second ahead of the server (see graph.ClampTime).
	Clamped int
	// Valid is set if the message counts although it may have no deltas, so that Rejected has only warnings.
	Valid bool
	// Namespace, unless empty, is that of the data stores about which the message changes the state. Its sender must be allowed to
	// report about it.
	Namespace string
	// Resume, unless nil, finishes the decoding of a message whose meaning depends on earlier ones. The messages of a source are
	// resumed in their order. It may be called again if its transaction fails, so it must change nothing but the state.
	Resume func(State) Decoded
}

// TemporaryKind is the kind of a data store that its producer knows to be temporary. Lineage passes through it without a rule.
const TemporaryKind = "TEMPORARY_TABLE"

// Resumed returns the result with what Resume adds to it.
func (d Decoded) Resumed(s State) Decoded {
	if d.Resume == nil {
		return d
	}
	more := d.Resume(s).Resumed(s)
	return Decoded{
		Deltas: slices.Concat(d.Deltas, more.Deltas), Rejected: slices.Concat(d.Rejected, more.Rejected), Clamped: d.Clamped + more.Clamped,
		Valid: d.Valid || more.Valid, Namespace: cmp.Or(d.Namespace, more.Namespace),
	}
}

// A Decoder turns one message into deltas. It has no side effects, and always returns the same deltas for a message.
type Decoder func(m Message) Decoded

// Fatal reports whether the message is invalid as a whole.
func (d Decoded) Fatal() bool {
	return len(d.Deltas) == 0 && len(d.Rejected) > 0 && d.Resume == nil && !d.Valid
}

// A Receipt is the position of an acknowledged message in a region's log.
type Receipt struct {
	Region string
	graph.LogPosition
}

func (r Receipt) String() string { return r.Region + "@" + r.LogPosition.String() }

// A Sink accepts deltas, durably.
type Sink interface {
	// Append writes one log entry per event, in order, and returns the receipt of the last. It accepts all events or
	// none, and may be called concurrently. If it returns nil, the events are on disk.
	Append(ctx context.Context, events [][]graph.Delta) (Receipt, error)
	// WaitApplied blocks until everything up to the receipt can be read.
	WaitApplied(ctx context.Context, r Receipt) error
}

// The errors of a Sink that accepts nothing for now. Try again later.
var (
	// ErrOverloaded is returned while too many entries wait to be applied.
	ErrOverloaded = fmt.Errorf("%w: too much waits to be applied", graph.ErrUnavailable)
	// ErrNoSpace is returned while the disk is nearly full.
	ErrNoSpace = fmt.Errorf("%w: the disk is nearly full", graph.ErrUnavailable)
)
