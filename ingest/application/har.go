package application

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"slices"
	"strings"
	"time"

	"headwater/graph"
)

// A harPage is a page that a browser has loaded.
type harPage struct {
	ID      string `json:"id"`
	Title   string `json:"title"` // in some browsers the title, in others the URL
	Started string `json:"startedDateTime"`
}

// A harEntry is a request that a browser has made.
type harEntry struct {
	Page string `json:"pageref"`
	// Type is what the browser needed the response for. Only some browsers report it.
	Type    string `json:"_resourceType"`
	Request struct {
		Method string `json:"method"`
		URL    string `json:"url"`
	} `json:"request"`
	Response struct {
		Status  int `json:"status"`
		Content struct {
			Size     int64  `json:"size"` // -1 if unknown
			MIMEType string `json:"mimeType"`
		} `json:"content"`
	} `json:"response"`
}

// A pageLoad is what the requests of a page tell about it.
type pageLoad struct {
	document string // the URL of its HTML
	reads    map[graph.Name]bool
}

// decodeHAR decodes an HTTP archive. It can be large, since it may have the bodies of all responses, so its pages and
// entries are read one at a time.
func (d *decoder) decodeHAR() {
	var pages []harPage
	loads := map[string]*pageLoad{} // by ID
	in := jsontext.NewDecoder(bytes.NewBuffer(d.Body), lenient, jsontext.AllowInvalidUTF8(true))
	err := eachMember(in, func(name string) error {
		if name != "log" {
			return in.SkipValue()
		}
		return eachMember(in, func(name string) error {
			switch name {
			case "pages":
				return eachElement(d, in, "$.log.pages", func(p *harPage) { pages = append(pages, *p) })
			case "entries":
				return eachElement(d, in, "$.log.entries", func(e *harEntry) {
					if loads[e.Page] == nil {
						loads[e.Page] = &pageLoad{reads: map[graph.Name]bool{}}
					}
					loads[e.Page].add(d.Region, e)
				})
			}
			return in.SkipValue()
		})
	})
	switch {
	case err != nil:
		d.rejectError("$", err)
	case len(pages) == 0:
		d.reject("$.log.pages", "is missing or empty: record the archive in a browser, which notes the page of each request")
	default:
		d.reportPages(pages, loads)
	}
}

// eachElement calls f for each element of the next value, which must be an array at path. Malformed elements are
// rejected.
func eachElement[T any](d *decoder, in *jsontext.Decoder, path string, f func(*T)) error {
	if err := enter(in, '['); err != nil {
		return err
	}
	for i := 0; in.PeekKind() != ']'; i++ {
		value, err := in.ReadValue()
		if err != nil {
			return err
		}
		var element T
		if err := json.Unmarshal(value, &element, lenient, jsontext.AllowInvalidUTF8(true)); err != nil {
			d.rejectError(fmt.Sprintf("%s[%d]", path, i), err)
			continue
		}
		f(&element)
	}
	_, err := in.ReadToken()
	return err
}

// add adds a request to the load if it carries data: if it is the page's own HTML, or what carriesData accepts.
func (l *pageLoad) add(region string, e *harEntry) {
	document := l.document == "" && e.isDocument()
	if document {
		l.document = e.Request.URL
	}
	if !document && !e.carriesData() {
		return
	}
	if n, ok := Address(region, e.Request.Method, e.Request.URL); ok && n.Check() == nil {
		l.reads[n] = true
	}
}

// succeeded reports whether there was a response with content, even if the browser had it cached.
func (e *harEntry) succeeded() bool {
	s := e.Response.Status
	return s >= 200 && s < 300 && s != 204 || s == 304
}

// isDocument reports whether the response is an HTML page.
func (e *harEntry) isDocument() bool {
	return e.succeeded() && (e.Type == "" || e.Type == "document") && strings.Contains(e.Response.Content.MIMEType, "html")
}

// carriesData reports whether a script of the page requested data, and got some.
func (e *harEntry) carriesData() bool {
	const nothing = len("false") // that is, a response such as {}, true or "ok"
	method, size := strings.ToUpper(e.Request.Method), e.Response.Content.Size
	switch {
	case !e.succeeded() || method == "OPTIONS" || method == "HEAD" || isTracker(method, e.Request.URL):
		return false
	case method != "GET" && size >= 0 && size <= int64(nothing):
		return false // the page sent data
	}
	mime, _, _ := strings.Cut(strings.ToLower(e.Response.Content.MIMEType), ";")
	is := func(part string) bool { return strings.Contains(mime, part) }
	switch e.Type {
	case "xhr", "fetch", "eventsource":
		return !slices.ContainsFunc([]string{"image/", "font", "audio/", "video/", "css", "javascript", "wasm"}, is)
	case "":
		return mime != "application/manifest+json" && mime != "image/svg+xml" && mime != "application/xhtml+xml" &&
			slices.ContainsFunc([]string{"json", "xml", "csv", "protobuf", "grpc", "msgpack", "event-stream"}, is)
	}
	return false
}

// reportPages reports what each page has read. Pages whose URLs differ only in IDs are one page.
func (d *decoder) reportPages(pages []harPage, loads map[string]*pageLoad) {
	deltas := map[graph.Name]int{} // index in result.Deltas
	for i := range pages {
		p := &pages[i]
		l := loads[p.ID]
		if l == nil {
			l = &pageLoad{}
		}
		name, isURL := Page(d.Region, p.Title)
		if !isURL {
			name, _ = Page(d.Region, l.document)
		}
		if name.Check() != nil {
			d.reject(fmt.Sprintf("$.log.pages[%d]", i), "has no URL: its title is not one, and no HTML was loaded")
			continue
		}
		at, ok := deltas[name]
		if !ok {
			at = len(d.result.Deltas)
			deltas[name] = at
			facts := graph.Facts{Kind: KindPage}
			if !strings.Contains(name.Name, placeholder) { // otherwise they are those of one of many
				facts.URL = name.Namespace + name.Name
				if !isURL {
					facts.Tags = []graph.Tag{{Name: tagTitle, Value: p.Title}}
				}
			}
			d.result.Deltas = append(d.result.Deltas, graph.Delta{Subject: name, Origin: originHAR,
				Content: graph.Content{Writes: []graph.Dataset{{Name: name, Facts: facts, Lineage: &graph.Lineage{Complete: true}}}}})
		}
		delta := &d.result.Deltas[at]
		delta.Time = max(delta.Time, d.startOf(p).UnixNano())
		for n := range l.reads {
			delta.Content.Reads = append(delta.Content.Reads, graph.Dataset{Name: n, Facts: graph.Facts{Kind: KindEndpoint}})
			lineage := delta.Content.Writes[0].Lineage
			lineage.Inputs = append(lineage.Inputs, graph.Source{Name: n})
		}
	}
	for i := range d.result.Deltas {
		d.result.Deltas[i].Content = *graph.Fold(&d.result.Deltas[i].Content)
	}
}

// startOf returns when a page was loaded, or when the archive arrived if that is unknown.
func (d *decoder) startOf(p *harPage) time.Time {
	started, err := time.Parse(time.RFC3339, p.Started)
	if err != nil || started.Year() < 1970 {
		return d.Received
	}
	started, clamped := graph.ClampTime(started, d.Received)
	if clamped {
		d.result.Clamped++
	}
	return started
}
