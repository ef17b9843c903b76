package probe

import (
	"slices"
	"strings"
	"unicode/utf8"

	"headwater/internal/columntype"
	"headwater/internal/probe/content"
	"headwater/internal/probe/match"
)

// maxKeys and maxHeaders limit the different keys and values of headers that are compared.
const maxKeys, maxHeaders = 50_000, 200_000

// keys decides which parts of the names of fields may leave the process. One may not if a value of the database, of a
// body or of a header is in it, unless it consists of words that the names of routes, tables and columns have.
type keys struct {
	index *match.Index
	texts map[match.Text]bool
	// headers has the values of headers and cookies.
	headers map[string]bool
	// public has the words that the server knows already, and isValue the keys with a hit.
	public  map[string]bool
	isValue map[match.Text]bool
}

// structural are the words that the formats themselves use, and that most programs have in their names.
const structural = `data attributes items results edges node nodes body location variables input html head div span
	column comment path filename table label option select form section article header footer
	nav main title href src alt value content script
	user email mail name address phone contact customer author owner account profile active status`

func (k *keys) init(index *match.Index) {
	*k = keys{
		index: index, texts: map[match.Text]bool{}, headers: map[string]bool{}, public: map[string]bool{},
		isValue: map[match.Text]bool{},
	}
	k.addPublic(structural)
}

func (k *keys) add(key string) {
	if len(k.texts) >= maxKeys || match.IsTooShort(key) {
		return
	}
	if id, ok := k.index.Add(key); ok {
		k.texts[id] = true
	}
}

func (k *keys) addPublic(name string) {
	for _, word := range match.Words(name) {
		k.public[word], k.public[word+"s"], k.public[strings.TrimSuffix(word, "s")] = true, true, true
	}
}

// isPrivate reports whether a folded word may say more than the names that the server has.
func (k *keys) isPrivate(word string) bool {
	isASCII := word[0] < utf8.RuneSelf
	return !k.public[word] && (!match.IsTooShort(word) || !isASCII)
}

func (k *keys) addHeaders(values []string) {
	isSeparator := func(r rune) bool { return strings.ContainsRune(` ;,"`, r) }
	for _, value := range values {
		for part := range strings.FieldsFuncSeq(value, isSeparator) {
			// Only a value that could be a key matters. The name of a cookie is none.
			part = part[strings.IndexByte(part, '=')+1:]
			if !k.headers[part] && len(k.headers) < maxHeaders && content.Key(part) == part {
				k.headers[strings.Clone(part)] = true
			}
		}
	}
}

// check finds the keys that have a value of the sources or of a header in them.
func (k *keys) check(sources []*match.Source) {
	headers := k.index.NewSource(columntype.Text)
	for value := range k.headers {
		headers.Add(value, nil)
	}
	for _, s := range append(slices.Clip(sources), headers) {
		for _, h := range s.Hits {
			if k.texts[h.Text] && !k.public[string(k.index.Folded(h.Text)[h.Start:h.End])] {
				k.isValue[h.Text] = true
			}
		}
	}
}

// checkSamples finds the keys that are also texts of a field.
func (k *keys) checkSamples(t *target) {
	for text := range t.samples {
		if k.texts[text] {
			k.isValue[text] = true
		}
	}
}

// safeName returns the name of a field without the keys that may be values. check has been called.
func (k *keys) safeName(field string) string {
	return content.WithoutKeys(field, func(key string) bool {
		if !slices.ContainsFunc(match.Words(key), k.isPrivate) {
			return looksRandom(key)
		}
		id, isIndexed := k.index.Find(key)
		isChecked := isIndexed && k.texts[id]
		return !isChecked || k.isValue[id] || looksRandom(key)
	})
}

// looksRandom reports whether a key is more like a token than like a name that a programmer has chosen.
func looksRandom(key string) bool {
	const maxWords, maxLetters = 3, 20
	words := match.Words(key)
	isLong := func(word string) bool { return len(word) > maxLetters }
	hasShortWords := len(words) > maxWords && len(key) < 3*len(words)
	return hasShortWords || slices.ContainsFunc(words, isLong)
}
