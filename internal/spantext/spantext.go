// Package spantext parses traces that are written as text, for tests and for the demo:
//
//	shop/storefront server GET http.route=/orders/{id}
//	  shop/storefront client GET url.full=http://orders:8080/orders/42
//	    shop/orders server GET http.route=/orders/{id}
//	      shop/orders client SELECT db.system.name=postgresql db.namespace=shop server.address=db
//	        db.query.text="select total from orders where id = 42"
//
// Each span is a line below its parent, indented further: the service, after its application if it has one; the kind of
// the span; its name, which may be missing; and its attributes. A line that begins with an attribute continues the span
// above. An attribute that is given several times is a list. Spans begin in the order of their lines. Each takes 5 ms,
// and the time of those below it.
//
// These are not attributes of the span: language is telemetry.sdk.language of the service, tracestate that of the span,
// environment the deployment.environment.name of the service, version its service.version, library the name of the
// instrumentation scope, parent the number of another parent, counted from 1, and link a linked span, as the ID of
// its trace and its number: 7/2. An attribute after the prefix link. belongs to the last link.
package spantext

import (
	"encoding/binary"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"go.opentelemetry.io/collector/pdata/pcommon"
	"go.opentelemetry.io/collector/pdata/ptrace"
)

var attribute = regexp.MustCompile(`([\w.]+)=("(?:[^"\\]|\\.)*"|\S+)`)

// kinds are the kinds of spans by name.
var kinds = map[string]ptrace.SpanKind{
	"internal": ptrace.SpanKindInternal, "server": ptrace.SpanKindServer, "client": ptrace.SpanKindClient,
	"producer": ptrace.SpanKindProducer, "consumer": ptrace.SpanKindConsumer,
}

// Parse parses one trace. id is its trace ID, which must not be 0.
func Parse(id uint64, text string) (ptrace.Traces, error) {
	p := parser{traces: ptrace.NewTraces()}
	binary.BigEndian.PutUint64(p.traceID[:], id)
	for i, line := range strings.Split(text, "\n") {
		if err := p.line(line); err != nil {
			return p.traces, fmt.Errorf("line %d of the trace: %w", i+1, err)
		}
	}
	return p.traces, nil
}

type parser struct {
	traces  ptrace.Traces
	traceID pcommon.TraceID
	spans   uint64
	// above are the spans that the next one may be a child of, outermost first.
	above []parent
	// resource and span are those of the line before.
	resource pcommon.Resource
	span     ptrace.Span
}

type parent struct {
	indent int
	span   ptrace.Span
}

func (p *parser) line(line string) error {
	indent := len(line) - len(strings.TrimLeft(line, " "))
	at := attribute.FindStringIndex(line)
	if at == nil {
		at = []int{len(line)}
	}
	if fields := strings.Fields(line[:at[0]]); len(fields) > 0 || p.spans == 0 {
		if err := p.begin(indent, fields); err != nil {
			return err
		}
	}
	for _, a := range attribute.FindAllStringSubmatch(line[at[0]:], -1) {
		value := a[2]
		if unquoted, err := strconv.Unquote(value); err == nil {
			value = unquoted
		}
		if err := p.set(a[1], value); err != nil {
			return err
		}
	}
	return nil
}

// begin begins a span with the fields before its attributes.
func (p *parser) begin(indent int, fields []string) error {
	if len(fields) < 2 {
		return fmt.Errorf("want SERVICE KIND NAME key=value …, have %q", fields)
	}
	kind, ok := kinds[fields[1]]
	if !ok {
		return fmt.Errorf("unknown kind of span %q", fields[1])
	}
	r := p.traces.ResourceSpans().AppendEmpty()
	p.resource, p.span = r.Resource(), r.ScopeSpans().AppendEmpty().Spans().AppendEmpty()
	application, service, ok := strings.Cut(fields[0], "/")
	if !ok {
		application, service = "", fields[0]
	}
	p.resource.Attributes().PutStr("service.name", service)
	if application != "" {
		p.resource.Attributes().PutStr("service.namespace", application)
	}
	p.spans++
	p.span.SetTraceID(p.traceID)
	p.span.SetSpanID(spanID(p.spans))
	p.span.SetName(strings.Join(fields[2:], " "))
	p.span.SetKind(kind)
	for len(p.above) > 0 && p.above[len(p.above)-1].indent >= indent {
		p.above = p.above[:len(p.above)-1]
	}
	if n := len(p.above); n > 0 {
		p.span.SetParentSpanID(p.above[n-1].span.SpanID())
	}
	start := pcommon.Timestamp(p.traces.SpanCount())
	p.span.SetStartTimestamp(start)
	p.span.SetEndTimestamp(start)
	p.above = append(p.above, parent{indent, p.span})
	for _, a := range p.above {
		a.span.SetEndTimestamp(a.span.EndTimestamp() + 5_000_000)
	}
	return nil
}

// set sets an attribute of the current span.
func (p *parser) set(key, value string) error {
	n, err := strconv.ParseInt(value, 10, 64)
	switch {
	case key == "tracestate":
		p.span.TraceState().FromRaw(value)
	case key == "language":
		p.resource.Attributes().PutStr("telemetry.sdk.language", value)
	case key == "environment":
		p.resource.Attributes().PutStr("deployment.environment.name", value)
	case key == "version":
		p.resource.Attributes().PutStr("service.version", value)
	case key == "library":
		all := p.traces.ResourceSpans()
		all.At(all.Len() - 1).ScopeSpans().At(0).Scope().SetName(value)
	case key == "link":
		var trace, span uint64
		if _, err := fmt.Sscanf(value, "%d/%d", &trace, &span); err != nil {
			return fmt.Errorf("link: %w", err)
		}
		var id pcommon.TraceID
		binary.BigEndian.PutUint64(id[:], trace)
		link := p.span.Links().AppendEmpty()
		link.SetTraceID(id)
		link.SetSpanID(spanID(span))
	case strings.HasPrefix(key, "link.") && p.span.Links().Len() > 0:
		links := p.span.Links()
		links.At(links.Len()-1).Attributes().PutStr(strings.TrimPrefix(key, "link."), value)
	case key == "parent" && err != nil:
		return fmt.Errorf("parent: %w", err)
	case key == "parent":
		p.span.SetParentSpanID(spanID(uint64(n)))
	case err == nil:
		p.span.Attributes().PutInt(key, n)
	default:
		before, ok := p.span.Attributes().Get(key)
		if !ok {
			p.span.Attributes().PutStr(key, value)
			return nil
		}
		if before.Type() != pcommon.ValueTypeSlice {
			first := before.AsString()
			before.SetEmptySlice().AppendEmpty().SetStr(first)
		}
		before.Slice().AppendEmpty().SetStr(value)
	}
	return nil
}

func spanID(n uint64) (id pcommon.SpanID) {
	binary.BigEndian.PutUint64(id[:], n)
	return id
}
