package trace

import (
	"context"
	"encoding/json"
	"fmt"
	"mime"
	"net/http"
	"strconv"
	"strings"
	"time"

	"connectrpc.com/connect"
	"go.opentelemetry.io/collector/pdata/ptrace"
	"google.golang.org/protobuf/encoding/protowire"

	"headwater/ingest/internal/otlp"
)

// HTTPPath is where exporters send traces over OTLP/HTTP, and GRPCPath over OTLP/gRPC.
const (
	HTTPPath = otlp.TracesPath
	GRPCPath = "/opentelemetry.proto.collector.trace.v1.TraceService/Export"
)

// maxMessage is the maximum size of a gRPC message in bytes.
const maxMessage = 64 << 20

const (
	contentJSON     = "application/json"
	contentProtobuf = otlp.Protobuf
	// contentLines is the type of a trace log.
	contentLines = "application/x-ndjson"
)

// ServeHTTP answers a request of an OTLP/HTTP exporter, or one with lines of a trace log. The body is given decompressed.
func (r *Receiver) ServeHTTP(w http.ResponseWriter, req *http.Request, body []byte) {
	contentType, _, _ := mime.ParseMediaType(req.Header.Get("Content-Type"))
	answer := func(status int, b []byte) {
		w.Header().Set("Content-Type", contentType)
		w.WriteHeader(status)
		_, _ = w.Write(b) // the client may be gone
	}
	from := newBatch(req.Context(), time.Now())
	var traces ptrace.Traces
	var err error
	switch contentType {
	case contentProtobuf:
		traces, err = unmarshalProto(body)
	case contentJSON:
		traces, err = unmarshalJSON(body)
	case contentLines:
		a := r.addLog(body, from, time.Now())
		contentType = contentJSON
		code := http.StatusOK
		if a.Accepted == 0 && a.Rejected > 0 {
			code = http.StatusBadRequest
		}
		b, _ := json.Marshal(a) // it has only numbers and strings
		answer(code, b)
		return
	default:
		reason := fmt.Sprintf("Content-Type is %q; use %s, %s, or %s for a trace log", contentType, contentProtobuf, contentJSON, contentLines)
		contentType = contentJSON
		answer(http.StatusUnsupportedMediaType, status(contentType, reason))
		return
	}
	if err != nil {
		answer(http.StatusBadRequest, status(contentType, "not an OTLP trace request: "+err.Error()))
		return
	}
	answer(http.StatusOK, response(contentType, r.add(traces, from, time.Now())))
}

// status returns a google.rpc.Status, with which OTLP answers a request that failed.
func status(contentType, message string) []byte {
	if contentType == contentJSON {
		b, _ := json.Marshal(map[string]string{"message": message}) // a string can be encoded
		return b
	}
	return otlp.Status(message)
}

// response returns an ExportTraceServiceResponse. If spans were rejected, it is a partial success.
func response(contentType string, spans rejectedSpans) []byte {
	var reasons []string
	if spans.withoutID > 0 {
		reasons = append(reasons, "spans without a trace ID or span ID")
	}
	if spans.overLimit > 0 {
		reasons = append(reasons, fmt.Sprintf("spans beyond the first %d of a trace", maxTraceSpans))
	}
	rejected, reason := spans.withoutID+spans.overLimit, strings.Join(reasons, "; ")
	switch {
	case contentType == contentJSON && rejected == 0:
		return []byte("{}")
	case contentType == contentJSON:
		return []byte(`{"partialSuccess":{"rejectedSpans":"` + strconv.Itoa(rejected) + `","errorMessage":"` + reason + `"}}`)
	case rejected == 0:
		return nil
	}
	partial := protowire.AppendVarint(protowire.AppendTag(nil, 1, protowire.VarintType), uint64(rejected))
	partial = protowire.AppendString(protowire.AppendTag(partial, 2, protowire.BytesType), reason)
	return protowire.AppendBytes(protowire.AppendTag(nil, 1, protowire.BytesType), partial)
}

// GRPC returns the handler of OTLP/gRPC exporters.
func (r *Receiver) GRPC() http.Handler {
	return connect.NewUnaryHandler(GRPCPath, func(ctx context.Context, req *connect.Request[message]) (*connect.Response[message], error) {
		traces, err := unmarshalProto(req.Msg.bytes)
		if err != nil {
			return nil, connect.NewError(connect.CodeInvalidArgument, fmt.Errorf("not an OTLP trace request: %w", err))
		}
		return connect.NewResponse(&message{response(contentProtobuf, r.add(traces, newBatch(ctx, time.Now()), time.Now()))}), nil
	}, connect.WithCodec(codec{}), connect.WithReadMaxBytes(maxMessage))
}

// A message is an encoded protobuf message. OpenTelemetry's own library decodes it, which is faster than generated code.
type message struct{ bytes []byte }

// codec leaves messages as they are.
type codec struct{}

func (codec) Name() string { return "proto" }

func (codec) Marshal(m any) ([]byte, error) { return m.(*message).bytes, nil }

func (codec) Unmarshal(b []byte, m any) error {
	m.(*message).bytes = append([]byte(nil), b...) // b is reused
	return nil
}
