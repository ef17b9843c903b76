// Package usertext reads text as editors and shells save it: in UTF-8, UTF-16 or UTF-32, with a byte order mark or
// without, or in a code page.
package usertext

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

const (
	utf8Mark = "\ufeff"
	// headSize is how many bytes tell the encoding.
	headSize = 4
)

// wideEncoding returns the encoding of a text in UTF-16 or UTF-32, or else nil. Without a byte order mark, UTF-16 is known
// by the zeros in two Latin characters at the beginning.
func wideEncoding(b []byte) encoding.Encoding {
	has := func(mark string) bool { return bytes.HasPrefix(b, []byte(mark)) }
	zerosAt := func(i int) bool { return len(b) >= headSize && b[i] == 0 && b[i+2] == 0 && b[1-i] != 0 && b[3-i] != 0 }
	switch {
	case has("\xff\xfe\x00\x00"), has("\x00\x00\xfe\xff"):
		return utf32.UTF32(utf32.LittleEndian, utf32.UseBOM)
	case has("\xff\xfe"), zerosAt(1):
		return unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)
	case has("\xfe\xff"), zerosAt(0):
		return unicode.UTF16(unicode.BigEndian, unicode.UseBOM)
	}
	return nil
}

// Convert returns a text in UTF-8, without a byte order mark. A text in a code page is returned as it is.
func Convert(b []byte) []byte {
	if e := wideEncoding(b); e != nil {
		if converted, err := e.NewDecoder().Bytes(b); err == nil {
			return converted
		}
	}
	return bytes.TrimPrefix(b, []byte(utf8Mark))
}

// NewReader converts a stream from UTF-16 or UTF-32. Others pass unchanged, so that offsets in them stay right.
func NewReader(r io.Reader) io.Reader {
	buffered := bufio.NewReader(r)
	head, err := buffered.Peek(headSize)
	if err != nil {
		return io.MultiReader(bytes.NewReader(Convert(head)), failedReader{err})
	}
	if e := wideEncoding(head); e != nil {
		return e.NewDecoder().Reader(buffered)
	}
	return buffered
}

type failedReader struct{ err error }

func (r failedReader) Read([]byte) (int, error) { return 0, r.err }

// Decode is Convert, but returns an error for a text in a code page: nothing tells which one it is.
func Decode(file string, b []byte) ([]byte, error) {
	b = Convert(b)
	number := 0
	for line := range bytes.Lines(b) {
		if number++; !utf8.Valid(line) {
			return nil, fmt.Errorf("%s: line %d is in a code page such as Windows-1252 or Shift JIS; save the file as UTF-8",
				file, number)
		}
	}
	return b, nil
}

// ReadFile reads and decodes a file.
func ReadFile(file string) ([]byte, error) {
	b, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	return Decode(file, b)
}

// ReadLenient reads and converts a file in which other bytes do no harm, such as a secret or certificates.
func ReadLenient(file string) ([]byte, error) {
	b, err := os.ReadFile(file)
	return Convert(b), err
}
