package catalog

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
)

// A Command is one change to the catalog, with its author. It also has an ID
// and a time, so that all replicas get the same state when they apply it.
type Command struct {
	// ID makes the command idempotent: however often it arrives, it is applied
	// once. Replica.Change generates an ID if it is empty.
	ID string
	// BaseSeq is State.Seq at the time of the first attempt, and retries must
	// repeat it. A State keeps the results of the last 4096 commands. It
	// refuses an older command without a result, because that may already have
	// been applied.
	BaseSeq uint64
	// Who is the person or program that makes the change.
	Who string
	// At is the time of the change in nanoseconds since 1970, UTC.
	At     int64
	Change Change
}

// A Change is the content of a command: one of the types in changesByKind, such
// as SetRegion.
type Change interface {
	// kind is the change's name in the log and the audit trail, such as
	// "region.set".
	kind() string
	// apply makes the change, or returns an ErrRefused. It must depend on
	// nothing but its receiver and the draft.
	apply(d *draft) error
}

// changesByKind has the decoder of each kind of change. A new kind needs a level:
// see knownLevel.
var changesByKind = map[string]func(json.RawMessage) (Change, error){
	SetRegion{}.kind():           decode[SetRegion],
	RemoveRegion{}.kind():        decode[RemoveRegion],
	SetGateway{}.kind():          decode[SetGateway],
	RemoveGateway{}.kind():       decode[RemoveGateway],
	SetNamespaceRule{}.kind():    decode[SetNamespaceRule],
	RemoveNamespaceRule{}.kind(): decode[RemoveNamespaceRule],
	SetAlias{}.kind():            decode[SetAlias],
	RemoveAlias{}.kind():         decode[RemoveAlias],
	SetNamingRule{}.kind():       decode[SetNamingRule],
	RemoveNamingRule{}.kind():    decode[RemoveNamingRule],
	DeclareTable{}.kind():        decode[DeclareTable],
	DeclareMembers{}.kind():      decode[DeclareMembers],
	RemoveTable{}.kind():         decode[RemoveTable],
	FeedMembers{}.kind():         decode[FeedMembers],
	SetFilter{}.kind():           decode[SetFilter],
	RemoveFilter{}.kind():        decode[RemoveFilter],
	SetNotice{}.kind():           decode[SetNotice],
	RemoveNotice{}.kind():        decode[RemoveNotice],
	BeginGeneration{}.kind():     decode[BeginGeneration],
	GrantTerm{}.kind():           decode[GrantTerm],

	SetDeadline{}.kind():            decode[SetDeadline],
	RemoveDeadline{}.kind():         decode[RemoveDeadline],
	SignDeadline{}.kind():           decode[SignDeadline],
	SetNotificationRule{}.kind():    decode[SetNotificationRule],
	RemoveNotificationRule{}.kind(): decode[RemoveNotificationRule],
	Announce{}.kind():               decode[Announce],
	LedgerWrite{}.kind():            decode[LedgerWrite],

	SetLayers{}.kind():           decode[SetLayers],
	SetSecurityLevels{}.kind():   decode[SetSecurityLevels],
	SetTagDefinition{}.kind():    decode[SetTagDefinition],
	RemoveTagDefinition{}.kind(): decode[RemoveTagDefinition],
	SetTagRules{}.kind():         decode[SetTagRules],
	RemoveTagRule{}.kind():       decode[RemoveTagRule],
	SetPolicy{}.kind():           decode[SetPolicy],
	RemovePolicy{}.kind():        decode[RemovePolicy],

	AddFlag{}.kind():       decode[AddFlag],
	ResolveFlag{}.kind():   decode[ResolveFlag],
	TrackQuality{}.kind():  decode[TrackQuality],
	RecordQuality{}.kind(): decode[RecordQuality],

	RecordRetraction{}.kind(): decode[RecordRetraction],
	RecordRetirement{}.kind(): decode[RecordRetirement],
	AcceptDoubts{}.kind():     decode[AcceptDoubts],
	ReopenDoubts{}.kind():     decode[ReopenDoubts],

	ActOnIncident{}.kind():          decode[ActOnIncident],
	RecordDeadLetterReplay{}.kind(): decode[RecordDeadLetterReplay],
	RecordDeadLetterDrop{}.kind():   decode[RecordDeadLetterDrop],
}

// codecVersion is the first byte of an encoded command.
const codecVersion = 1

// MaxCommand is the maximum size of an encoded command in bytes.
const MaxCommand = 8 << 20

// A wireCommand is the JSON encoding of a command, which follows the version
// byte.
type wireCommand struct {
	ID   string          `json:"id"`
	Seen uint64          `json:"seen"`
	Who  string          `json:"who"`
	At   int64           `json:"at"`
	Do   string          `json:"do"`
	With json.RawMessage `json:"with"`
}

// Encode returns the command as it is written to raft's log.
func (c Command) Encode() ([]byte, error) {
	if c.Change == nil {
		return nil, refused("the command has no change")
	}
	with, err := json.Marshal(c.Change)
	if err != nil {
		return nil, fmt.Errorf("encode %s: %w", c.Change.kind(), err)
	}
	b, err := json.Marshal(wireCommand{c.ID, c.BaseSeq, c.Who, c.At, c.Change.kind(), with})
	if err != nil {
		return nil, fmt.Errorf("encode %s: %w", c.Change.kind(), err)
	}
	if len(b) >= MaxCommand {
		return nil, refused("%s has %d bytes, more than the maximum of %d", c.Change.kind(), len(b), MaxCommand)
	}
	return append([]byte{codecVersion}, b...), nil
}

// DecodeCommand decodes what Encode wrote. It refuses unknown kinds and unknown
// fields: replicas that ignored them would diverge from those that know them.
func DecodeCommand(b []byte) (Command, error) {
	switch {
	case len(b) == 0:
		return Command{}, refused("the command is empty")
	case len(b) > MaxCommand:
		return Command{}, refused("the command has %d bytes, more than the maximum of %d", len(b), MaxCommand)
	case b[0] != codecVersion:
		return Command{}, refused("the command has format %d, but this version of headwater knows only %d",
			b[0], codecVersion)
	}
	w, err := decodeStrictly[wireCommand](b[1:])
	if err != nil {
		return Command{}, refused("cannot decode the command: %v", err)
	}
	c := Command{ID: w.ID, BaseSeq: w.Seen, Who: w.Who, At: w.At}
	change, ok := changesByKind[w.Do]
	if !ok {
		return c, refused("unknown command %.40q; is this gateway older than the others?", w.Do)
	}
	if c.Change, err = change(w.With); err != nil {
		return c, refused("cannot decode %s: %v", w.Do, err)
	}
	return c, nil
}

func decode[T Change](raw json.RawMessage) (Change, error) { return decodeStrictly[T](raw) }

// decodeStrictly decodes one JSON value without unknown fields or trailing
// data.
func decodeStrictly[T any](raw []byte) (T, error) {
	var v T
	d := json.NewDecoder(bytes.NewReader(raw))
	d.DisallowUnknownFields()
	if err := d.Decode(&v); err != nil {
		return v, err
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return v, errors.New("unexpected data after the JSON value")
	}
	return v, nil
}
