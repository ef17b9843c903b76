package match

import (
	"math"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/language"
	"golang.org/x/text/language/display"
	"golang.org/x/text/unicode/norm"
)

// A class is the kind of a character. A word ends where the class changes, except from upper to lower case.
type class uint8

const (
	separator class = iota
	lower
	upper
	digit
	// ideograph is a character of a script without spaces. Each is a word.
	ideograph
)

func classOf(r rune) class {
	switch {
	case 'a' <= r && r <= 'z':
		return lower
	case 'A' <= r && r <= 'Z':
		return upper
	case '0' <= r && r <= '9':
		return digit
	case r < utf8.RuneSelf, !unicode.IsLetter(r):
		return separator
	case r >= 0xe00 && unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul, unicode.Thai):
		return ideograph
	case unicode.IsUpper(r):
		return upper
	}
	return lower
}

// appendFolded appends the letters and digits of a text in lower case and without accents. So "Zoë O'Neil",
// "ZOE O NEIL" and "zoe-oneil" are equal. If word is not nil, it gets the offset and the class of each word.
func appendFolded(b []byte, text string, word func(offset int, c class)) []byte {
	before := separator
	for _, r := range text {
		if r >= utf8.RuneSelf && unicode.Is(unicode.Mn, r) {
			continue
		}
		c := classOf(r)
		followsCapital := c == lower && before == upper
		continues := followsCapital || c == before && c != ideograph
		before = c
		if c == separator {
			continue
		}
		if word != nil && !continues {
			word(len(b), c)
		}
		switch {
		case r < utf8.RuneSelf && c == upper:
			b = append(b, byte(r)+'a'-'A')
		case r < utf8.RuneSelf:
			b = append(b, byte(r))
		default:
			b = utf8.AppendRune(b, unicode.ToLower(withoutAccent(r, c)))
		}
	}
	return b
}

func withoutAccent(r rune, c class) rune {
	var encoded [utf8.UTFMax]byte
	parts := norm.NFD.Properties(encoded[:utf8.EncodeRune(encoded[:], r)]).Decomposition()
	if c == ideograph || len(parts) == 0 {
		return r
	}
	base, _ := utf8.DecodeRune(parts)
	return base
}

// Fold returns the letters and digits of a text in lower case.
func Fold(text string) string { return string(appendFolded(nil, text, nil)) }

// Words returns the words of a text, each as Fold would. It splits firstName and first_name alike.
func Words(text string) (words []string) {
	var f foldedText
	f.set(text)
	for i := range f.starts {
		words = append(words, string(f.word(i)))
	}
	return words
}

// The evidence that a value gives is measured in bits: one of n bits occurs by chance about once in 2ⁿ texts.
const (
	bitsOfLetter, bitsOfDigit, bitsOfIdeograph = 2.5, 3.3, 6
	// An ordinary word or name is no rarer for being long. One of more than ordinaryWord letters is none.
	bitsOfWord, ordinaryWord = 10, 14
	maxBits                  = 64
	// minLength is that of the shortest folded text that is looked for.
	minLength = 3
)

// A weight is the evidence of a value. Its digits prove less in a column with many values, which has most numbers.
type weight struct{ letters, digits float32 }

// bits returns the evidence for a column with some number of different values.
func (w weight) bits(distinct float64) float64 {
	return min(float64(w.letters)+max(0, float64(w.digits)-math.Log2(max(distinct, 1))), maxBits)
}

// A foldedText is a text with its words.
type foldedText struct {
	bytes   []byte
	starts  []int
	classes []class
}

func (f *foldedText) set(text string) {
	f.starts, f.classes = f.starts[:0], f.classes[:0]
	f.bytes = appendFolded(f.bytes[:0], text, func(offset int, c class) {
		f.starts, f.classes = append(f.starts, offset), append(f.classes, c)
	})
}

func (f *foldedText) word(i int) []byte {
	if i+1 < len(f.starts) {
		return f.bytes[f.starts[i]:f.starts[i+1]]
	}
	return f.bytes[f.starts[i]:]
}

func (f *foldedText) weight() (w weight) {
	for i, c := range f.classes {
		switch letters := float32(utf8.RuneCount(f.word(i))); {
		case c == digit:
			w.digits += bitsOfDigit * letters
		case c == ideograph:
			w.letters += bitsOfIdeograph
		case letters > ordinaryWord:
			w.letters += bitsOfLetter * letters
		default:
			w.letters += min(bitsOfLetter*letters, bitsOfWord)
		}
	}
	return w
}

// isCommon reports whether a text is so short or so widespread that finding it proves nothing.
func (f *foldedText) isCommon(text string) bool {
	const code = len("USD")
	switch {
	case len(f.bytes) < minLength, commonTexts()[string(f.bytes)]:
		return true
	case len(f.classes) == 1 && f.classes[0] == digit:
		return isCommonNumber(strings.TrimLeft(string(f.bytes), "0"))
	}
	return len(f.bytes) == code && text == strings.ToUpper(text) && f.classes[0] != ideograph
}

// commonTexts has the folded texts that programs and pages have of their own.
var commonTexts = sync.OnceValue(func() map[string]bool {
	texts := map[string]bool{}
	for word := range strings.FieldsSeq(`true false yes null none nil undefined off http https www com
		english enus engb utc usa unitedstatesofamerica
		january february march april may june july august september october november december
		monday tuesday wednesday thursday friday saturday sunday`) {
		texts[word] = true
	}
	for a := 'A'; a <= 'Z'; a++ {
		for b := 'A'; b <= 'Z'; b++ {
			if region, err := language.ParseRegion(string([]rune{a, b})); err == nil {
				texts[Fold(display.English.Regions().Name(region))] = true
			}
		}
	}
	return texts
})

// statuses are the folded words that many columns of many applications have.
var statuses = sync.OnceValue(func() map[string]bool {
	words := map[string]bool{}
	for word := range strings.FieldsSeq(`unknown default other all any active inactive enabled disabled pending open
		closed new draft published public private hidden visible deleted success failed error admin user guest member
		test example demo text string html json male female mrs miss`) {
		words[word] = true
	}
	return words
})
