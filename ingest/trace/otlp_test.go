package trace

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"go.opentelemetry.io/collector/pdata/pcommon"
	"go.opentelemetry.io/collector/pdata/ptrace"
)

func TestSpansOverTheLimitAreAPartialSuccess(t *testing.T) {
	traces := ptrace.NewTraces()
	spans := traces.ResourceSpans().AppendEmpty().ScopeSpans().AppendEmpty().Spans()
	spans.AppendEmpty() // without IDs
	for i := range maxTraceSpans + 10 {
		s := spans.AppendEmpty()
		s.SetTraceID(pcommon.TraceID{1})
		s.SetSpanID(pcommon.SpanID{1, byte(i), byte(i >> 8)})
	}
	body, err := (&ptrace.JSONMarshaler{}).MarshalTraces(traces)
	if err != nil {
		t.Fatal(err)
	}
	r, _ := newTestReceiver(t, Options{})
	w, request := httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, HTTPPath, nil)
	request.Header.Set("Content-Type", contentJSON)
	r.ServeHTTP(w, request, body)
	for _, want := range []string{`"rejectedSpans":"11"`, "without a trace ID", "beyond the first 20000"} {
		if !strings.Contains(w.Body.String(), want) {
			t.Errorf("%s lacks %s", w.Body, want)
		}
	}
}
