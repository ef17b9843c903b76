package httpsql

import (
	"bytes"
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"io"
	"slices"
)

// decodePage decodes the first JSON value of a response. It is as lenient as encoding/json, but reads the text once.
func decodePage(body io.Reader, page any) error {
	in := jsontext.NewDecoder(io.LimitReader(body, maxPage),
		jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	err := json.UnmarshalDecode(in, page, json.MatchCaseInsensitiveNames(true))
	if e, ok := errors.AsType[*jsontext.SyntacticError](err); ok {
		return cmp.Or(e.Err, err) // users never see the text, so the position would not help them
	}
	return err
}

// textRows are rows whose values have been converted by textOf.
type textRows [][]string

// UnmarshalJSONFrom implements json.UnmarshalerFrom. A value that repeats the one above it shares its memory, which
// saves most allocations in a list of columns.
func (r *textRows) UnmarshalJSONFrom(in *jsontext.Decoder) error {
	var above []string
	*r = nil
	return eachElement(in, func() error {
		row := slices.Grow([]string(nil), len(above))
		err := eachElement(in, func() error {
			value, err := in.ReadValue()
			if i := len(row); i < len(above) && isQuoted(value, above[i]) {
				row = append(row, above[i])
			} else {
				row = append(row, textOf([]byte(value)))
			}
			return err
		})
		*r, above = append(*r, row), row
		return err
	})
}

// isQuoted reports whether a JSON value is a text in quotes, without escapes.
func isQuoted(value []byte, text string) bool {
	return len(value) == len(text)+2 && value[0] == '"' && string(value[1:len(value)-1]) == text &&
		bytes.IndexByte(value, '\\') < 0
}

// eachElement reads an array or null. It calls read, which must consume one value, for each element.
func eachElement(in *jsontext.Decoder, read func() error) error {
	open, err := in.ReadToken()
	if err != nil || open.Kind() == 'n' {
		return err
	}
	if open.Kind() != '[' {
		return errors.New("expected an array")
	}
	for in.PeekKind() != ']' {
		if err := read(); err != nil {
			return err
		}
	}
	_, err = in.ReadToken()
	return err
}

// passOn calls each with some rows.
func passOn(rows textRows, each func([]string) error) error {
	for _, row := range rows {
		if err := each(row); err != nil {
			return err
		}
	}
	return nil
}
