package content

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"errors"
	"io"
	"mime/multipart"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

// ReadQuery reads the query of a URL, or a form that is encoded like one.
func ReadQuery(query string, to Sink) {
	unescape := func(s string) string {
		plain, err := url.QueryUnescape(s)
		if err != nil {
			return s
		}
		return plain
	}
	for pair := range strings.SplitSeq(query, "&") {
		if name, value, ok := strings.Cut(pair, "="); ok {
			ReadParameter(unescape(name), unescape(value), to)
		}
	}
}

// ReadParameter reads one field of a form. Its name may be a path, such as user[address][0][street].
func ReadParameter(name, value string, to Sink) {
	field := ""
	if strings.Contains(name, "@") { // no path, although it has dots
		readString(value, child(field, name, to), to)
		return
	}
	for key := range strings.FieldsFuncSeq(name, func(r rune) bool { return strings.ContainsRune("[].", r) }) {
		if strings.Trim(key, "0123456789") != "" && strings.Count(field, ".") < maxDepth-1 {
			field = child(field, key, to)
		}
	}
	readString(value, field, to)
}

func readMultipart(body []byte, boundary string, to Sink) Extent {
	in, extent := multipart.NewReader(bytes.NewReader(body), boundary), Whole
	for {
		part, err := in.NextPart()
		if errors.Is(err, io.EOF) {
			return extent
		}
		if err != nil {
			return Partly
		}
		value, _ := io.ReadAll(part) // NextPart fails next
		if part.FileName() == "" {
			ReadParameter(part.FormName(), string(value), to)
			continue
		}
		ReadParameter(part.FormName()+".filename", part.FileName(), to)
		kind := part.Header.Get("Content-Type")
		if strings.HasPrefix(kind, "multipart/") || Read(kind, value, to) != Whole {
			extent = Partly
		}
	}
}

// readCSV reads a table. The first row names the fields if all its cells look like headings.
func readCSV(body []byte, to Sink) Extent {
	in := csv.NewReader(bytes.NewReader(body))
	in.Comma, in.FieldsPerRecord, in.LazyQuotes = separatorOf(body), -1, true
	var headings []string
	for isFirst := true; ; isFirst = false {
		row, err := in.Read()
		if errors.Is(err, io.EOF) {
			return Whole
		}
		if err != nil {
			return Partly
		}
		if isFirst && !slices.ContainsFunc(row, func(cell string) bool { return Key(cell) == AnyKey }) {
			for _, cell := range row {
				headings = append(headings, child("", cell, to))
			}
			continue
		}
		for i, cell := range row {
			if i < len(headings) {
				emit(to, headings[i], cell)
			} else {
				emit(to, "column "+strconv.Itoa(i+1), cell)
			}
		}
	}
}

// separatorOf returns the most frequent separator in the first line of a table.
func separatorOf(body []byte) rune {
	line, _, _ := bytes.Cut(body, []byte("\n"))
	return slices.MaxFunc([]rune{',', ';', '\t', '|'}, func(a, b rune) int {
		return cmp.Compare(bytes.Count(line, []byte{byte(a)}), bytes.Count(line, []byte{byte(b)}))
	})
}
