package nebula

import (
	"bytes"
	"errors"
)

// quote returns s as a literal of nGQL that reads back as the same bytes, valid UTF-8 or not. Literals are always in
// double quotes. A raw NUL would corrupt what follows and a raw newline is a syntax error, so both are escaped; octal
// escapes are not used, since graphd can be configured without them. Long strings should be parameters, since parsing a
// literal takes quadratic time.
//
// IDs of vertices and values of type fixed_string lose trailing NULs even so.
func quote(s string) string {
	return string(appendQuoted(make([]byte, 0, len(s)+2), s))
}

// appendQuoted appends the literal of s to b.
func appendQuoted(b []byte, s string) []byte {
	b = append(b, '"')
	for i := range len(s) {
		switch c := s[i]; c {
		case '\\', '"':
			b = append(b, '\\', c)
		case '\n':
			b = append(b, '\\', 'n')
		case 0:
			b = append(b, `\u0000`...)
		default:
			b = append(b, c)
		}
	}
	return append(b, '"')
}

// cutQuoted splits what appendQuoted has written off the beginning of b. The string is not nil.
func cutQuoted(b []byte) (s, rest []byte, err error) {
	rest, ok := bytes.CutPrefix(b, []byte{'"'})
	for s = []byte{}; ok && len(rest) > 0; {
		switch {
		case rest[0] == '"':
			return s, rest[1:], nil
		case bytes.HasPrefix(rest, []byte(`\u0000`)):
			s, rest = append(s, 0), rest[len(`\u0000`):]
		case bytes.HasPrefix(rest, []byte(`\n`)):
			s, rest = append(s, '\n'), rest[2:]
		case rest[0] == '\\' && len(rest) > 1:
			s, rest = append(s, rest[1]), rest[2:]
		default:
			s, rest = append(s, rest[0]), rest[1:]
		}
	}
	return nil, nil, errors.New("incomplete string literal")
}
