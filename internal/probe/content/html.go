package content

import (
	"bytes"
	"cmp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

// The field of a text in HTML is LABEL.TAG, and that of an attribute LABEL.TAG.ATTRIBUTE. The label is the first of
// these attributes of the nearest element that has one. A table's cells also have their position, as in td3.
var labels = []string{"name", "itemprop", "property", "data-testid", "id", "class"}

var (
	// withoutContent are the elements that have no end tag, and inline those that only style a part of a text.
	withoutContent = strings.Fields("area base br col embed hr img input link meta source track wbr")
	inline         = strings.Fields("b i u em strong mark")
	// layout are the attributes that have no data.
	layout = strings.Fields("class style role type rel method target width height for d viewbox xmlns integrity")
)

// maxOpen limits the elements that are open at a time. Many pages omit end tags.
const maxOpen = 256

type element struct {
	tag, label, field string
	// cells counts those of a row.
	cells int
}

type htmlReader struct {
	to   Sink
	in   *html.Tokenizer
	open []element
	// text is what has been read of the current text, and attributes has those of the current tag.
	text       []byte
	attributes [][2]string
}

// readHTML reads HTML or XML.
func readHTML(body []byte, to Sink) Extent {
	r := htmlReader{to: to, in: html.NewTokenizer(bytes.NewReader(body)), open: []element{{field: Body}}}
	r.in.AllowCDATA(true)
	for {
		switch kind := r.in.Next(); kind {
		case html.ErrorToken: // the end: nothing else fails
			r.endText()
			return Whole
		case html.TextToken:
			r.text = append(r.text, r.in.Text()...)
		case html.CommentToken:
			emit(to, "comment", string(r.in.Text()))
		case html.StartTagToken, html.SelfClosingTagToken:
			r.start(kind == html.SelfClosingTagToken)
		case html.EndTagToken:
			name, _ := r.in.TagName()
			r.end(string(name))
		}
	}
}

func (r *htmlReader) endText() {
	e, text := &r.open[len(r.open)-1], bytes.TrimSpace(r.text)
	switch {
	case len(text) == 0, e.tag == "style":
	case e.tag == "script":
		readScript(text, e.field, r.to)
	default:
		readString(string(text), e.field, r.to)
	}
	r.text = r.text[:0]
}

func (r *htmlReader) start(isClosed bool) {
	name, more := r.in.TagName()
	tag := string(name)
	r.attributes = r.attributes[:0]
	for more {
		var key, value []byte
		key, value, more = r.in.TagAttr()
		r.attributes = append(r.attributes, [2]string{string(key), string(value)})
	}
	if slices.Contains(inline, tag) && len(r.attributes) == 0 {
		return
	}
	r.endText()

	parent := &r.open[len(r.open)-1]
	e := element{tag: tag, label: cmp.Or(r.label(), parent.label)}
	if tag == "td" || tag == "th" {
		parent.cells++
		e.label = child(e.label, tag+strconv.Itoa(min(parent.cells, 99)), r.to)
		e.field = e.label
	} else {
		e.field = child(e.label, tag[strings.IndexByte(tag, ':')+1:], r.to)
	}
	for _, a := range r.attributes {
		isLabel := slices.Contains(labels, a[0]) && Key(a[1]) != AnyKey
		if a[1] != "" && !isLabel && !slices.Contains(layout, a[0]) {
			readString(a[1], child(e.field, a[0], r.to), r.to)
		}
	}
	if !isClosed && !slices.Contains(withoutContent, tag) && len(r.open) < maxOpen {
		r.open = append(r.open, e)
	}
}

// label returns that of the current tag, or an empty string.
func (r *htmlReader) label() string {
	for _, name := range labels {
		for _, a := range r.attributes {
			if a[0] != name {
				continue
			}
			if first, _, _ := strings.Cut(strings.TrimSpace(a[1]), " "); Key(first) != AnyKey {
				r.to.Key(first)
				return first
			}
		}
	}
	return ""
}

func (r *htmlReader) end(tag string) {
	for i := len(r.open) - 1; i > 0; i-- {
		if r.open[i].tag == tag {
			r.endText()
			r.open = r.open[:i]
			return
		}
	}
}
