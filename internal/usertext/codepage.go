package usertext

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
)

// A Guess is the code page that a text was read in although nothing named it. It is zero if none was needed.
type Guess struct {
	Name string
	// Clear is set if the text fits it far better than any other.
	Clear bool
}

// Text returns a text in UTF-8. One that is not in Unicode is read in the code page that it declares, or else in that
// of a setting, which may be empty, or else in the one that fits best. A code page in which it is invalid is skipped.
func Text(b []byte, setting string) (string, Guess) {
	b = Convert(b)
	if utf8.Valid(b) {
		return string(b), Guess{}
	}
	for _, name := range [...]string{declared(b), setting} {
		if text, valid := decodeAs(name, b); valid {
			return text, Guess{}
		}
	}
	guess := detect(b)
	text, _ := decodeAs(guess.Name, b)
	return text, guess
}

// CheckEncoding returns an error unless a name is empty or that of an encoding.
func CheckEncoding(name string) error {
	if name != "" && lookup(name) == nil {
		return fmt.Errorf("the encoding %q is not known; use one like gbk, big5, shift_jis, euc-kr or cp1252", name)
	}
	return nil
}

// otherNames has the names of Python, MySQL and PostgreSQL that the web lacks, without dashes and underscores.
// GB18030 includes GBK.
var otherNames = map[string]string{
	"gbk": "gb18030", "gb2312": "gb18030", "cp936": "gb18030", "ms936": "gb18030", "euccn": "gb18030",
	"cp950": "big5", "ms950": "big5", "big5hkscs": "big5", "cp932": "sjis", "shiftjis": "sjis", "mskanji": "sjis",
	"cp949": "euc-kr", "ms949": "euc-kr", "uhc": "euc-kr", "euckr": "euc-kr", "eucjp": "euc-jp", "ujis": "euc-jp",
	"win1250": "cp1250", "win1251": "cp1251", "win1252": "cp1252",
}

var separators = strings.NewReplacer("-", "", "_", "")

// lookup returns the encoding with a name, or nil.
func lookup(name string) encoding.Encoding {
	plain := separators.Replace(strings.ToLower(name))
	for _, spelling := range [...]string{otherNames[plain], name, plain} {
		// Nearly all bytes are valid UTF-16, and Convert has recognized the texts that really are.
		if e, err := htmlindex.Get(spelling); err == nil && !strings.HasPrefix(plain, "utf16") {
			return e
		}
	}
	return nil
}

func decodeAs(name string, b []byte) (text string, valid bool) {
	e := lookup(name)
	if e == nil {
		return "", false
	}
	decoded, err := e.NewDecoder().Bytes(b)
	return string(decoded), err == nil && !bytes.Contains(decoded, []byte("\ufffd"))
}

// declaration matches a coding comment in the first two lines, the head of XML, or the statement of a dump.
var declaration = regexp.MustCompile(`(?i)\A(?:.*\n)?[ \t]*(?:#|--|//|/\*|<\?xml).*?coding[:=][ \t]*["']?([\w-]+)|` +
	`(?:\bset\s+(?:names|client_encoding\s*(?:=|to))|\\encoding)\s*["']?([\w-]+)`)

// declared returns the encoding that a text names near its beginning, or an empty string.
func declared(b []byte) string {
	const head = 4096
	m := declaration.FindSubmatch(b[:min(len(b), head)])
	if m == nil {
		return ""
	}
	return cmp.Or(string(m[1]), string(m[2]))
}
