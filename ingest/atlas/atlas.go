// Package atlas decodes the messages that the hooks of Apache Atlas send to the topic ATLAS_HOOK. docs/integrations/atlas.md says what maps
// to what.
//
// A message is decoded in three steps:
//
//  1. Its envelope is opened (envelope.go). The parts of a split message wait in the state until all are there (parts.go).
//  2. Its entities (entity.go) become changes of data stores and runs of processes (notification.go, table.go, process.go).
//  3. These become deltas (apply.go). A delta replaces the last one of its origin, but a message may have only a part of a table,
//     so the state has the description of each table.
package atlas

import (
	"time"

	"headwater/graph"
	"headwater/ingest"
)

// Origin is that of the deltas.
const Origin = "atlas"

// These reports have origins of their own, so that the description of a table does not replace them.
const (
	// inputOrigin describes a table that comes with a process which does not write it.
	inputOrigin = Origin + "/input"
	// renameOrigin reports, for the former name of a table, what it was renamed to.
	renameOrigin = Origin + "/rename"
	// viewOrigin reports the query of a view.
	viewOrigin = Origin + "/view"
)

// Options configure a decoder.
type Options struct {
	Clusters Clusters
	// Transient, unless nil, reports whether a data store is short-lived. Nothing is kept in the state for it. The name is
	// canonical.
	Transient func(graph.Name) bool
}

// Formats returns the decoder under each member that shows a message of Atlas, with or without an envelope.
func Formats(o Options) ingest.Formats {
	decode, formats := NewDecoder(o), ingest.Formats{}
	for _, member := range []string{"msgCompressionKind", "message", "entities", "entity", "entityId", "attributeValue", "typesDef"} {
		formats[member] = decode
	}
	return formats
}

// NewDecoder returns a decoder of hook messages. All deltas come from ingest.Decoded.Resume.
func NewDecoder(o Options) ingest.Decoder {
	return func(m ingest.Message) ingest.Decoded {
		d := decoder{Options: o, region: m.Region, received: m.Received}
		return d.decode(m.Body, 0)
	}
}

// A decoder decodes one message.
type decoder struct {
	Options
	region   string
	received time.Time
}

// Expire is the ingest.Expiry of the decoder's state. It gives up on split messages whose parts have not all arrived in time.
func Expire(s ingest.State, now time.Time) ingest.Expired {
	ingest.ExpireDays(s, processPrefix, now.AddDate(0, 0, -processDays))
	ingest.ExpireDays(s, joinedPrefix, now.AddDate(0, 0, -1))
	return ingest.Expired{Abandoned: expireParts(s, now)}
}
