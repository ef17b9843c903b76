package search

import (
	"iter"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// A script is a class of characters. A word has only one, so that text without spaces is divided, too.
type script uint8

const (
	separator script = iota
	alphabet         // digits, and the letters of all scripts that put spaces between words
	han
	hiragana
	katakana
)

func scriptOf(r rune) script {
	switch {
	case r < utf8.RuneSelf:
	case r == '的': // joins the words of a Chinese phrase
		return separator
	case unicode.Is(unicode.Han, r):
		return han
	case unicode.Is(unicode.Hiragana, r):
		return hiragana
	case unicode.Is(unicode.Katakana, r), r == 'ー':
		return katakana
	}
	if unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.IsMark(r) {
		return alphabet
	}
	return separator
}

// electronic matches the start of words such as e-mail, which names spell without the hyphen.
var electronic = regexp.MustCompile(`\b([eE])-([a-z]{3})`)

// words iterates over the words of a text, in lower case. A capital letter after a small one begins a word, and full-width and
// half-width forms are read as the usual ones.
func words(text string) iter.Seq2[string, script] {
	return func(yield func(string, script) bool) {
		text := norm.NFKC.String(text)
		if strings.Contains(text, "e-") || strings.Contains(text, "E-") {
			text = electronic.ReplaceAllString(text, "$1$2")
		}
		start, current, previous := 0, separator, ' '
		for i, r := range text {
			s := scriptOf(r)
			if s != current || unicode.IsUpper(r) && unicode.IsLower(previous) {
				if current != separator && !yield(strings.ToLower(text[start:i]), current) {
					return
				}
				start, current = i, s
			}
			previous = r
		}
		if current != separator {
			yield(strings.ToLower(text[start:]), current)
		}
	}
}

// lettersOf returns a set of the characters in a word. Those beyond a–z and 0–9 share the remaining bits.
func lettersOf(word string) (set uint64) {
	for _, r := range word {
		switch {
		case r >= 'a' && r <= 'z':
			set |= 1 << (r - 'a')
		case r >= '0' && r <= '9':
			set |= 1 << (26 + r - '0')
		default:
			set |= 1 << (36 + r%28)
		}
	}
	return set
}

// maxCompared is the length in bytes up to which Distance compares texts.
const maxCompared = 100

// Distance returns how many bytes must be added, removed, replaced or swapped with their neighbour to turn one text into the other.
// For long texts it returns an upper bound.
func Distance(a, b string) int {
	if len(a) > maxCompared || len(b) > maxCompared {
		return max(len(a), len(b))
	}
	var rows [3][maxCompared + 1]uint8
	before, last, row := &rows[0], &rows[1], &rows[2]
	for j := range len(b) + 1 {
		row[j] = uint8(j)
	}
	for i := range len(a) {
		before, last, row = last, row, before
		row[0] = uint8(i + 1)
		for j := range len(b) {
			replace := last[j]
			if a[i] != b[j] {
				replace++
			}
			row[j+1] = min(replace, row[j]+1, last[j+1]+1)
			if i > 0 && j > 0 && a[i] == b[j-1] && a[i-1] == b[j] {
				row[j+1] = min(row[j+1], before[j-1]+1)
			}
		}
	}
	return int(row[len(b)])
}
