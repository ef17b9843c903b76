package atlas

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"strings"

	"headwater/ingest"
	"headwater/internal/budget"
)

const (
	// MaxMessage is the maximum size of a message after its parts have been joined and decompressed, in bytes.
	MaxMessage = 64 << 20
	// maxEnvelopes is how deep envelopes may be nested. Hooks put the whole envelope of a large message into a second one.
	maxEnvelopes = 2
)

// The values of msgCompressionKind.
const (
	uncompressed = "NONE"
	gzipped      = "GZIP"
)

// An object is a JSON object. Hooks differ in which members they send and in their types, so messages are not decoded into structs.
type object = map[string]any

// decode decodes a message that has been taken out of a number of envelopes.
func (d decoder) decode(body []byte, envelopes int) ingest.Decoded {
	if err := budget.JSON(body); err != nil {
		return ingest.Reject("$", "the message of Atlas "+err.Error())
	}
	var top object
	if err := json.Unmarshal(body, &top, jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true)); err != nil {
		if e, ok := errors.AsType[*jsontext.SyntacticError](err); ok {
			return ingest.Reject("$", fmt.Sprintf("the message of Atlas is not valid JSON at byte %d: %v", e.ByteOffset, e.Err))
		}
		return ingest.Reject("$", "the message of Atlas must be a JSON object")
	}
	_, hasMessage := top["message"]
	if _, hasKind := top["msgCompressionKind"]; !hasMessage && !hasKind {
		return d.notification(top, "$", 0)
	}
	if version := text(member(top, "version"), "version"); version != "" && version != "1" && !strings.HasPrefix(version, "1.") {
		return ingest.Reject("$.version.version", fmt.Sprintf("version %.20q of Atlas' messages is not known; only 1 is", version))
	}
	for _, name := range []string{"msgCreationTime", "msgSplitIdx", "msgSplitCount"} {
		if _, ok := top[name].(float64); !ok && top[name] != nil {
			return ingest.Reject("$."+name, "must be a number")
		}
	}
	switch message := top["message"].(type) {
	case object:
		return d.notification(message, "$.message", millis(top["msgCreationTime"]))
	case string:
		kind := text(top, "msgCompressionKind")
		switch count := number(top, "msgSplitCount"); {
		case kind != "" && kind != uncompressed && kind != gzipped:
			return ingest.Reject("$.msgCompressionKind", fmt.Sprintf("%.20q is neither %s nor %s", kind, uncompressed, gzipped))
		case envelopes >= maxEnvelopes:
			return ingest.Reject("$.message", "the message has too many envelopes")
		case count > 1:
			p := part{id: text(top, "msgId"), index: number(top, "msgSplitIdx"), count: count, gzip: kind == gzipped, text: message}
			return d.part(p, envelopes)
		case kind == gzipped:
			return d.unpack(message, true, envelopes)
		}
	}
	return ingest.Reject("$.message", "must be a notification of Atlas: an object, or base64 if it is compressed or split")
}

// unpack decodes a message in base64.
func (d decoder) unpack(encoded string, compressed bool, envelopes int) ingest.Decoded {
	body, err := base64.StdEncoding.DecodeString(encoded)
	if err != nil {
		return ingest.Reject("$.message", "is not base64: "+err.Error())
	}
	if compressed {
		if body, err = gunzip(body); err != nil {
			return ingest.Reject("$.message", "can't be decompressed: "+err.Error())
		}
	}
	return d.decode(body, envelopes+1)
}

func gunzip(compressed []byte) ([]byte, error) {
	z, err := gzip.NewReader(bytes.NewReader(compressed))
	if err != nil {
		return nil, err
	}
	body, err := io.ReadAll(io.LimitReader(z, MaxMessage+1))
	if len(body) > MaxMessage {
		return nil, fmt.Errorf("it has more than %d MiB", MaxMessage>>20)
	}
	return body, err
}
