package atlas

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"slices"
	"strings"
	"time"

	"headwater/ingest"
	"headwater/internal/arrival"
)

// The keys of split messages, each followed by the hash of the message's ID.
const (
	// splitPrefix has a splitMessage, and partPrefix the texts of its parts.
	splitPrefix = "atlas/split/"
	partPrefix  = "atlas/part/"
	// joinedPrefix marks, by day, the messages that are complete, so that a part which is delivered twice does not begin a new one.
	joinedPrefix = "atlas/joined/"
)

const (
	// PartTimeout is how long a split message waits for its next part.
	PartTimeout = time.Hour
	// maxParts is how many parts a message may have. A hook makes one for each million bytes.
	maxParts = 1000
	// maxPending and maxPendingBytes limit the messages that wait for parts.
	maxPending      = 1000
	maxPendingBytes = 256 << 20
	// maxID is the maximum length of msgId, which is a UUID and a number.
	maxID = 200
)

// A part is one of the pieces into which a hook cuts the base64 of a large message.
type part struct {
	id           string
	index, count int
	gzip         bool
	text         string
}

// A splitMessage is a message of which some parts have arrived.
type splitMessage struct {
	ID   string
	Gzip bool
	// Sizes has the length of each part, or 0 if it is missing.
	Sizes []int
	// Received is when the last part arrived, in nanoseconds since 1970.
	Received int64
	// Fault is why the message can't be decoded although all parts are there.
	Fault string `json:",omitempty"`
}

func (m *splitMessage) size() (n int) {
	for _, size := range m.Sizes {
		n += size
	}
	return n
}

func (d decoder) part(p part, envelopes int) ingest.Decoded {
	switch {
	case p.id == "" || len(p.id) > maxID:
		return ingest.Reject("$.msgId", fmt.Sprintf("a part of a split message must have an ID of at most %d bytes", maxID))
	case p.count > maxParts:
		return ingest.Reject("$.msgSplitCount", fmt.Sprintf("a message may have at most %d parts", maxParts))
	case p.index < 0 || p.index >= p.count:
		return ingest.Reject("$.msgSplitIdx", fmt.Sprintf("must be from 0 to %d", p.count-1))
	case p.text == "":
		return ingest.Reject("$.message", "the part is empty")
	}
	return ingest.Decoded{Resume: func(s ingest.State) ingest.Decoded { return d.join(s, p, envelopes) }}
}

// join stores a part, and decodes its message if that is complete.
func (d decoder) join(s ingest.State, p part, envelopes int) ingest.Decoded {
	hash, message := digest(p.id), splitMessage{ID: p.id, Gzip: p.gzip, Sizes: make([]int, p.count)}
	joined := s.Get(ingest.DayKey(joinedPrefix, d.received) + hash)
	if joined == nil {
		joined = s.Get(ingest.DayKey(joinedPrefix, d.received.AddDate(0, 0, -1)) + hash)
	}
	kind, joined := arrival.In(s).Note(joined, Origin, "")
	if kind == arrival.Repeated {
		return ingest.Decoded{}
	}
	known := load(s, splitPrefix+hash, &message)
	if len(message.Sizes) != p.count || message.Gzip != p.gzip {
		return ingest.Reject("$.msgSplitCount", fmt.Sprintf("earlier parts of the message %q have another count or compression", p.id))
	}
	growth := len(p.text) - message.Sizes[p.index]
	message.Sizes[p.index], message.Received = len(p.text), d.received.UnixNano()
	if message.size()/4*3 > MaxMessage {
		return ingest.Reject("$.message", fmt.Sprintf("the message %q has more than %d MiB", p.id, MaxMessage>>20))
	}
	complete := !slices.Contains(message.Sizes, 0)
	if !complete {
		if n, size := pending(s); !known && n >= maxPending || size+growth > maxPendingBytes {
			return ingest.Reject("$.message", fmt.Sprintf("%d split messages with %d MiB wait for parts already; send this one again later",
				n, size>>20))
		}
	}
	s.Set(partKey(hash, p.index), []byte(p.text))
	if !complete {
		store(s, splitPrefix+hash, message)
		return ingest.Decoded{}
	}

	var whole strings.Builder
	for i := range p.count {
		whole.Write(s.Get(partKey(hash, i)))
	}
	decoded := d.unpack(whole.String(), p.gzip, envelopes)
	if decoded.Fatal() {
		// The parts stay until they expire, so that a damaged one can be sent again.
		message.Fault = decoded.Rejected[0].Error()
		store(s, splitPrefix+hash, message)
		return ingest.Reject("$.message", fmt.Sprintf("the %d parts of the message %q are not valid: %s", p.count, p.id, message.Fault))
	}
	forgetParts(s, hash, p.count)
	s.Set(ingest.DayKey(joinedPrefix, d.received)+hash, joined)
	return decoded
}

func partKey(hash string, index int) string { return fmt.Sprintf("%s%s/%d", partPrefix, hash, index) }

func forgetParts(s ingest.State, hash string, count int) {
	s.Set(splitPrefix+hash, nil)
	for i := range count {
		s.Set(partKey(hash, i), nil)
	}
}

// splitMessages returns the messages that wait for parts.
func splitMessages(s ingest.State) (list []splitMessage) {
	s.Scan(splitPrefix, ingest.PrefixEnd(splitPrefix), func(_ string, value []byte) bool {
		var m splitMessage
		if json.Unmarshal(value, &m) == nil {
			list = append(list, m)
		}
		return true
	})
	return list
}

// pending returns how many messages wait for parts, and their size in bytes.
func pending(s ingest.State) (n, size int) {
	for _, m := range splitMessages(s) {
		n, size = n+1, size+m.size()
	}
	return n, size
}

// expireParts gives up on messages. Their dead letters lack the parts: secrets in them can't be recognized.
func expireParts(s ingest.State, now time.Time) (abandoned []ingest.Undecoded) {
	for _, m := range splitMessages(s) {
		if now.Sub(time.Unix(0, m.Received)) < PartTimeout {
			continue
		}
		forgetParts(s, digest(m.ID), len(m.Sizes))
		var missing []int
		for i, size := range m.Sizes {
			if size == 0 {
				missing = append(missing, i)
			}
		}
		reason := fmt.Sprintf("of its %d parts, those with msgSplitIdx %v have not arrived", len(m.Sizes), missing)
		if len(missing) == 0 {
			reason = "its parts are not valid: " + m.Fault
		}
		body := marshal(object{"msgId": m.ID, "msgSplitCount": len(m.Sizes), "missing": missing})
		abandoned = append(abandoned, ingest.Undecoded{Source: "Atlas message " + m.ID, Reason: reason, Body: body})
	}
	return abandoned
}

// digest returns a short hash of a text, for keys and names.
func digest(s string) string {
	sum := sha256.Sum256([]byte(s))
	return hex.EncodeToString(sum[:12])
}

// load decodes a value of the state into v, and reports whether there is one.
func load(s ingest.StateReader, key string, v any) bool {
	value := s.Get(key)
	return value != nil && json.Unmarshal(value, v) == nil
}

func store(s ingest.State, key string, v any) { s.Set(key, marshal(v)) }

// marshal panics if v has no JSON form.
func marshal(v any) []byte {
	b, err := json.Marshal(v, json.Deterministic(true), json.OmitZeroStructFields(true), jsontext.AllowInvalidUTF8(true))
	if err != nil {
		panic(fmt.Sprintf("encode %T: %v", v, err))
	}
	return b
}
