package nametext

import (
	"iter"
	"slices"
	"strings"
)

// A Reach says where a key counts as a mention. Each includes those before it.
type Reach uint8

const (
	// Alone is as an identifier of its own.
	Alone Reach = iota
	// InIdentifiers is also as a part of an identifier, such as email in email_idx.
	InIdentifiers
	// InJobNames is also in the name of a job.
	InJobNames
)

// A Term is one way to refer to a node.
type Term struct {
	Key string
	// Stem is the text by which a search finds the nodes with the key.
	Stem  string
	Reach Reach
}

// OfStore returns the terms of a data store: with and without its schema or folder, and with and without its date.
func OfStore(name string) []Term {
	parent, last := lastParts(name)
	stem, qualifier := strings.ToLower(withoutDates(last)), Key(parent)
	var terms []Term
	for _, key := range slices.Compact([]string{Key(stem), Key(last)}) {
		terms = append(terms, Term{key, stem, InJobNames}, Term{qualifier + key, stem, InJobNames})
	}
	return terms
}

// OfColumn returns the terms of a column: alone with a given reach, and after each of some terms of its data store.
func OfColumn(path string, reach Reach, store []Term) []Term {
	field := strings.ToLower(path[strings.LastIndexByte(path, '.')+1:])
	whole := Key(path)
	terms := []Term{{Key(field), field, reach}, {whole, field, reach}}
	for _, t := range store {
		terms = append(terms, Term{t.Key + whole, field, InJobNames})
	}
	return terms
}

// prefixLength is the length of the shortest key. Shorter names, such as id, are found only with their qualifiers.
const prefixLength = 3

// commonWords are in most SQL or most facets, and so tell nothing. Names that equal one need their qualifiers too.
var commonWords = func() map[string]bool {
	words := map[string]bool{}
	for w := range strings.FieldsSeq(`all and avg case cast count create data date day description end error for from
		group index insert into job join key left limit max message min month name namespace not null order owner
		partition producer query row rowcount rows run schema select set size source sql start state status sum table
		task text the then time timestamp type update url user value values version view when where with year
		array bigint boolean decimal double float int integer map number string struct varchar`) {
		words[w] = true
	}
	return words
}()

// A Set has terms to look for. The cost of a search does not depend on their number. The zero value is empty, and a Set
// that is no longer added to is safe for concurrent use.
type Set struct {
	terms   map[string]Term
	buckets map[string]bucket
}

// A bucket has the keys that begin with the same prefixLength bytes.
type bucket struct {
	longest int
	keys    []string
}

// Add adds terms. Of those with one key, the widest reach counts.
func (s *Set) Add(terms ...Term) {
	if s.terms == nil {
		s.terms, s.buckets = map[string]Term{}, map[string]bucket{}
	}
	for _, t := range terms {
		isNumber := strings.Trim(t.Key, "0123456789") == ""
		if len(t.Key) < prefixLength || isNumber || commonWords[t.Key] {
			continue
		}
		at := t.Key[:prefixLength]
		b := s.buckets[at]
		if old, known := s.terms[t.Key]; known {
			t.Reach, t.Stem = max(t.Reach, old.Reach), min(t.Stem, old.Stem)
		} else {
			b.keys = append(b.keys, t.Key)
		}
		s.terms[t.Key] = t
		s.buckets[at] = bucket{max(b.longest, len(t.Key)), b.keys}
	}
}

// Find yields the terms that a text mentions, each with the term of the identifier that it is in.
func (s *Set) Find(text string) iter.Seq2[Term, Term] {
	return func(yield func(found, within Term) bool) {
		for _, t := range read(text) {
			start := 0
			for first, w := range t.words {
				for prefix := range longestAffix(w.end-start) + 1 {
					if start+prefix+prefixLength <= len(t.letters) && !s.findAt(&t, first, start, prefix, yield) {
						return
					}
				}
				start = w.end
			}
		}
	}
}

// A long name is also found with a few consonants joined to it, as in tblsalaries or hiv_resultsv2. With a vowel it is
// mostly another word, such as perseverance.
const minAffixedKey, maxAffix, minAffixedWord = 8, 3, 3

// longestAffix returns how many of the letters of a word may be a prefix or a suffix.
func longestAffix(letters int) int { return max(0, min(maxAffix, letters-minAffixedWord)) }

// findAt yields the terms that begin in a word, given its index, that of its first letter, and the length of a prefix.
func (s *Set) findAt(t *Text, first, wordStart, prefix int, yield func(found, within Term) bool) bool {
	start := wordStart + prefix
	limit := start + s.buckets[t.letters[start:start+prefixLength]].longest
	for last, from := first, start; last < len(t.words) && from < limit; last, from = last+1, t.words[last].end {
		end := t.words[last].end
		if prefix == 0 && t.isCutAfter(last) && !s.eachCompletion(t.letters[start:end], yield) {
			return false
		}
		for suffix := range longestAffix(end-from) + 1 {
			found, ok := s.terms[t.letters[start:end-suffix]]
			if !ok {
				continue
			}
			if affixes := t.letters[wordStart:start] + t.letters[end-suffix:end]; affixes != "" {
				if len(found.Key) < minAffixedKey || strings.ContainsAny(affixes, "aeiou") {
					continue
				}
				found.Reach = min(found.Reach, InIdentifiers) // too uncertain to hide a job
			}
			identifier := t.identifier(first, last)
			within := Term{Key: Key(identifier), Stem: Stem(identifier)}
			if (found.Reach > Alone || within.Key == found.Key) && !yield(found, within) {
				return false
			}
		}
	}
	return true
}

// isCutAfter reports whether an ellipsis follows a word, which may then be the beginning of a name.
func (t *Text) isCutAfter(word int) bool {
	rest := strings.TrimPrefix(t.source[t.words[word].to:], "_")
	return strings.HasPrefix(rest, "…") || strings.HasPrefix(rest, "...")
}

// eachCompletion yields the terms of which a beginning is more than half, until yield returns false.
func (s *Set) eachCompletion(beginning string, yield func(_, _ Term) bool) bool {
	if len(beginning) < prefixLength {
		return true
	}
	for _, key := range s.buckets[beginning[:prefixLength]].keys {
		if 2*len(beginning) > len(key) && strings.HasPrefix(key, beginning) && !yield(s.terms[key], s.terms[key]) {
			return false
		}
	}
	return true
}
