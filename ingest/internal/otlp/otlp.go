// Package otlp has the parts of OTLP/HTTP that are also needed to refuse a request before its traces are read.
package otlp

import "google.golang.org/protobuf/encoding/protowire"

const (
	// TracesPath is where exporters send traces.
	TracesPath = "/v1/traces"
	// Protobuf is the media type of the binary encoding.
	Protobuf = "application/x-protobuf"
)

// Status returns a google.rpc.Status in the binary encoding. OTLP answers each failed request with one.
func Status(message string) []byte {
	const messageField = 2
	return protowire.AppendString(protowire.AppendTag(nil, messageField, protowire.BytesType), message)
}
