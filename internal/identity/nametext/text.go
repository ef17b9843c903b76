// Package nametext finds the names of data stores and columns in free text.
//
// Texts are searched, not parsed, which works for prose and for any language. Case, quotes, separators and the value of
// a date are ignored, so hr.pay_{date} is found in "HR"."PAY_20261230" and in loadHrPay2026-12-31. A short name must
// begin and end with a word of the text, so it is not found in hr.payments.
package nametext

import (
	"html"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"headwater/internal/identity/dated"
)

// dateMark takes the place of each date. It is a letter that no script uses in names.
const dateMark = 'ǂ'

var (
	placeholder = regexp.MustCompile(`(?i)\{(month|date|hour|time)\}`)
	escape      = regexp.MustCompile(`(\x1b|\\(u001b|x1b|033|e))?\[[\d;]*\dm|\\u[[:xdigit:]]{4}|\\[nrt]|` +
		`(%[[:xdigit:]]{2})+|\\+(x[[:xdigit:]]{2}|[0-3][0-7]{2})|&#?\w{1,8};`)
)

// A Text is a text that has been split into words.
type Text struct {
	// source has dateMark for dates, and letters has its words in lower case with nothing between them.
	source, letters string
	words           []word
}

// A word ends at the index end of Text.letters, and is Text.source[from:to].
type word struct{ end, from, to int }

// read splits a text into words. It returns one more reading if the text seems to have the escapes of JSON, URLs or
// HTML, or the colors of a terminal.
func read(text string) []Text {
	readings := []Text{split(text)}
	if strings.ContainsAny(text, `\%&[`) {
		if plain := escape.ReplaceAllStringFunc(text, unescape); plain != text {
			readings = append(readings, split(plain))
		}
	}
	return readings
}

func unescape(escaped string) (plain string) {
	switch escaped[0] {
	case '%':
		plain, _ = url.PathUnescape(escaped) // the expression has checked it
	case '&':
		plain = html.UnescapeString(escaped)
	default:
		if strings.Contains(escaped, "[") {
			return " "
		}
		plain, _ = strconv.Unquote(`"\` + strings.TrimLeft(escaped, `\`) + `"`) // half a surrogate pair is left out
	}
	return plain
}

func markDates(text string) string {
	text, _, _ = dated.Replace(text)
	if strings.Contains(text, "{") {
		return placeholder.ReplaceAllString(text, string(dateMark))
	}
	return text
}

// The classes of characters. Each character of a script without case is a word, since Chinese has no spaces.
const (
	separator = iota
	lower
	upper
	digit
	caseless
)

func classOf(r rune) int {
	switch {
	case unicode.IsLower(r):
		return lower
	case unicode.IsUpper(r):
		return upper
	case unicode.IsDigit(r):
		return digit
	case unicode.IsLetter(r):
		return caseless
	}
	return separator
}

func split(text string) Text {
	t := Text{source: markDates(norm.NFC.String(text))}
	letters, previous := make([]byte, 0, len(t.source)), separator
	for i, r := range t.source {
		class := classOf(r)
		continues := class == previous && class != caseless
		if class != separator {
			isCapitalized := previous == upper && class == lower && !isPluralOfAcronym(t.source, i)
			if !continues && !isCapitalized || previous == upper && beginsWord(t.source[i:]) {
				t.words = append(t.words, word{from: i})
			}
			letters = utf8.AppendRune(letters, unicode.ToLower(r))
			last := &t.words[len(t.words)-1]
			last.end, last.to = len(letters), i+utf8.RuneLen(r)
		}
		previous = class
	}
	t.letters = string(letters)
	return t
}

// beginsWord reports whether a text begins like Validator, which is a word of its own in SSNValidator.
func beginsWord(text string) bool {
	first, size := utf8.DecodeRuneInString(text)
	second, _ := utf8.DecodeRuneInString(text[size:])
	return unicode.IsUpper(first) && unicode.IsLower(second)
}

// isPluralOfAcronym reports whether the letter at an index, which follows a capital, is like the s in SSNs.
func isPluralOfAcronym(text string, i int) bool {
	return text[i] == 's' && i >= 2 && unicode.IsUpper(rune(text[i-2]))
}

// Key returns what all spellings of a name have in common.
func Key(name string) string { return split(name).letters }

// Contains reports whether a text has the [Stem] of a name, with no digit after it.
func Contains(text, name string) bool {
	t, key, start := split(text), Key(Stem(name)), 0
	for i, w := range t.words {
		endsKey := func(last word) bool {
			next, _ := utf8.DecodeRuneInString(t.source[last.to:])
			return last.end == start+len(key) && !unicode.IsDigit(next)
		}
		if strings.HasPrefix(t.letters[start:], key) && slices.ContainsFunc(t.words[i:], endsKey) {
			return true
		}
		start = w.end
	}
	return false
}

// identifier returns the identifier that some words are a part of, such as stg_orders for orders.
func (t *Text) identifier(first, last int) string {
	continues := func(r rune) bool {
		class := classOf(r)
		return r == '_' || r == dateMark || !slices.Contains([]int{separator, caseless}, class)
	}
	const reach = 128 // bounds the work for a text that is one long identifier
	from, to := t.words[first].from, t.words[last].to
	low, high := max(from-reach, 0), min(to+reach, len(t.source))
	before := strings.TrimRightFunc(t.source[low:from], continues)
	after := strings.TrimLeftFunc(t.source[to:high], continues)
	return t.source[low+len(before) : high-len(after)]
}

var extensions = strings.Fields("avro csv gz json jsonl orc parquet tsv txt xlsx zip")

// lastParts returns the last part of a name that tells something, and the part before it. For out/fees_{date}.csv
// these are out and fees_{date}.
func lastParts(name string) (parent, last string) {
	parts := strings.FieldsFunc(markDates(name), func(r rune) bool { return r == '.' || r == '/' })
	for i, part := range slices.Backward(parts) {
		isExtension := slices.Contains(extensions, strings.ToLower(part))
		isVariable := part[0] == '{' || withoutDates(part) == ""
		switch {
		case i == 0:
			return "", part
		case !isExtension && !isVariable:
			return parts[i-1], part
		}
	}
	return "", ""
}

// withoutDates returns the first piece of a part beside its dates.
func withoutDates(part string) string {
	for piece := range strings.SplitSeq(part, string(dateMark)) {
		if piece = strings.TrimFunc(piece, func(r rune) bool { return classOf(r) == separator }); piece != "" {
			return piece
		}
	}
	return ""
}

// Stem returns the piece of a name that every way to write it has, in lower case: fees for out/fees_{date}.csv.
func Stem(name string) string {
	_, last := lastParts(name)
	return strings.ToLower(withoutDates(last))
}
