package search

import (
	"math/bits"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/mention"
)

// maxTerms is how many terms a query may have: one for each bit of a termSet.
const maxTerms = 16

// A termSet has a bit for each term of a query.
type termSet = uint16

// hits says which terms of a query a text has, and how well. It consists of four termSets, so that one OR combines two texts.
type hits uint64

// The positions of the sets in hits. A term that is a whole word is also at its start, and one at its start also inside.
const (
	inside = iota * maxTerms
	atStart
	whole
	misspelt
)

func (h hits) terms(how int) termSet { return termSet(h >> how) }

// inName returns the terms that count if the text is a name.
func (h hits) inName() termSet { return h.terms(inside) | h.terms(misspelt) }

// A term is a word of a query, or two neighbouring Chinese characters.
type term struct {
	// stem is text without the ending of a plural. With one of endings it is the whole word.
	text, stem string
	endings    []string
	letters    uint64 // of stem
	// unspaced is set for Chinese and Japanese, where a word can begin at any character.
	unspaced bool
	// typos is by how many edits a word may differ.
	typos int
}

// A Query is a text to search for. A node matches if it has each word, in any order: in its name, in its description, or in its
// namespace, kind, platform and owners. A column also has the words of its data store's name, but must contribute one of its own.
//
// Chinese is not divided into words. Each character must instead be found together with one of its neighbours.
type Query struct {
	// text and similar are what it was made from.
	text    string
	similar bool

	terms []term
	// all has every term, and optional those pairs of characters that their neighbours can replace.
	all, optional termSet
	// qualifier has the terms before the last dot or #, which are meant for the data store of a column.
	qualifier termSet
	// mayLack is how many terms a node may lack in a search for similar names.
	mayLack int
}

// NewQuery returns the query for a text. It returns nil if that has no words, or too many.
func NewQuery(text string) *Query { return newQualifiedQuery(text, false) }

// NewSimilarQuery is like NewQuery, but also matches words with typing errors, and nodes that lack a third of the words.
func NewSimilarQuery(text string) *Query { return newQualifiedQuery(text, true) }

func newQualifiedQuery(text string, similar bool) *Query {
	q := newQuery(text, similar)
	if at := strings.LastIndexAny(text, ".#"); q != nil && at > 0 {
		if last := newQuery(text[at+1:], similar); last != nil {
			q.qualifier = q.all >> len(last.terms)
		}
	}
	return q
}

func newQuery(text string, similar bool) *Query {
	q := &Query{text: text, similar: similar}
	var particles []term
	pairs := 0
	for word, s := range words(text) {
		if n := len(q.terms); n > 0 && slices.Contains(fillers, q.terms[n-1].text) {
			q.terms = q.terms[:n-1]
		}
		switch length := utf8.RuneCountInString(word); {
		case len(q.terms) > maxTerms:
			return nil
		case s == hiragana && length <= 2: // a particle or an ending, such as the の of 注文の金額
			particles = append(particles, newTerm(word, s, false))
		case s == han && length > 2:
			characters := []rune(word)
			for i := range min(length-1, maxTerms+1) {
				if i > 0 && i < length-2 {
					q.optional |= 1 << len(q.terms)
				}
				q.terms, pairs = append(q.terms, newTerm(string(characters[i:i+2]), s, false)), pairs+1
			}
		default:
			q.terms = append(q.terms, newTerm(word, s, similar))
		}
	}
	if len(q.terms) == 0 {
		q.terms = particles
	}
	if len(q.terms) == 0 || len(q.terms) > maxTerms {
		return nil
	}
	if q.all = 1<<len(q.terms) - 1; similar {
		q.mayLack = (len(q.terms)-pairs)/3 + (pairs+1)/2 // a wrong character spoils two pairs
	}
	return q
}

// The lengths in bytes from which a word is also found inside others, and may have one or two typing errors.
const (
	minInside   = 3
	minOneTypo  = 4
	minTwoTypos = 8
)

// plurals has the endings of English plurals, what they follow, and the endings of the same word.
var plurals = []struct {
	ending  string
	after   *regexp.Regexp
	endings []string
}{
	{"ies", regexp.MustCompile(`...[^aeiou]$`), []string{"y", "ie", "ies"}},
	{"es", regexp.MustCompile(`(x|ss|us|ch|sh)$`), []string{"", "e", "es"}},
	{"s", regexp.MustCompile(`[^s]$`), []string{"", "s", "ses"}},
}

// fillers are the words of a phrase that names do not have. The last word is never one, since it may be unfinished.
var fillers = strings.Fields("a an and by for from in of on or per the to with")

func newTerm(word string, s script, similar bool) term {
	t := term{text: word, stem: word, endings: []string{"", "s", "es"}, unspaced: s != alphabet}
	for _, p := range plurals {
		if stem, ok := strings.CutSuffix(word, p.ending); ok && len(stem) >= minInside && p.after.MatchString(stem) {
			t.stem, t.endings = stem, p.endings
			break
		}
	}
	t.letters = lettersOf(t.stem)
	switch {
	case !similar || s == han || len(word) < minOneTypo || isDigit(word[0]):
	case len(word) < minTwoTypos:
		t.typos = 1
	default:
		t.typos = 2
	}
	return t
}

func isDigit(b byte) bool { return b >= '0' && b <= '9' }

// match compares a word with the term, as if that were the first of its query.
func (t *term) match(word string) hits {
	if isDigit(t.text[0]) && word[0] != t.text[0] {
		return 0 // a quick answer for the millions of numbers that names can have
	}
	switch at := strings.Index(word, t.stem); {
	case at == 0 && slices.Contains(t.endings, word[len(t.stem):]):
		return 1<<inside | 1<<atStart | 1<<whole
	case at == 0, at > 0 && t.unspaced:
		return 1<<inside | 1<<atStart
	case at > 0 && len(t.text) >= minInside && !isDigit(t.text[0]) && strings.Contains(word, t.text):
		return 1 << inside
	case t.typos == 0 || len(word) < len(t.text)-t.typos:
		return 0
	}
	// The user may not have finished the word, so its beginnings are compared, too.
	for n := len(t.text); n <= len(t.text)+t.typos; n++ {
		if Distance(t.text, word[:min(n, len(word))]) <= t.typos {
			return 1 << misspelt
		}
	}
	return 0
}

// mayMatch reports whether a word with some letters can match.
func (t *term) mayMatch(letters uint64) bool {
	lacks := t.letters &^ letters
	for range t.typos {
		lacks &= lacks - 1
	}
	return lacks == 0
}

func (q *Query) mayMatch(letters uint64) bool {
	for i := range q.terms {
		if q.terms[i].mayMatch(letters) {
			return true
		}
	}
	return false
}

// matchWord compares a word, which has some letters, with all terms.
func (q *Query) matchWord(word string, letters uint64) (h hits) {
	for i := range q.terms {
		if t := &q.terms[i]; t.mayMatch(letters) {
			h |= t.match(word) << i
		}
	}
	return h
}

func (q *Query) matchText(text string) (h hits) {
	for word := range words(text) {
		h |= q.matchWord(word, lettersOf(word))
	}
	return h
}

// A candidate has the hits of the texts of a node.
type candidate struct {
	// name is that of the node, and dataStore that of a column's data store.
	name, dataStore hits
	// description and context, which is the namespace, kind, platform and owners, count only with the beginnings of words.
	description termSet
	context     hits
	isColumn    bool
}

// covers reports whether a node with some terms has enough of them.
func (q *Query) covers(have termSet) bool {
	lacks := q.all &^ have
	return lacks&^q.optional == 0 && lacks&(lacks>>1) == 0 || bits.OnesCount16(lacks) <= q.mayLack
}

// score returns how well a node matches, or 0 if it does not. A term scores 8 if it is misspelt or only in a description, and 10,
// 12 or 14 if it is inside a word of the name, at its start, or all of it. For a column it scores one less if it is in the data store's
// name and belongs in the column's, or the other way round.
// A data store or process whose context alone has all terms, as whole words, comes last.
func (q *Query) score(c candidate) int {
	own, around := c.name.inName()|c.description, c.dataStore.inName()|c.context.terms(atStart)
	switch {
	case own == 0 && !c.isColumn && c.context.terms(whole) == q.all:
		return 1
	case own == 0 || !q.covers(own|around) || own&^around == 0 && c.isColumn && !q.covers(own):
		return 0
	}
	count, names := bits.OnesCount16, c.name|c.dataStore
	misplaced := c.dataStore.terms(inside) &^ c.name.terms(inside) &^ q.qualifier
	if c.isColumn {
		misplaced |= q.qualifier &^ c.dataStore.terms(inside)
	}
	return 8*count(own|around) + 2*(count(names.terms(inside))+count(names.terms(atStart))+count(names.terms(whole))) - count(misplaced)
}

// Matches reports whether a node matches. It does not use an index.
func (q *Query) Matches(n *view.Node) bool {
	c := candidate{name: q.matchText(namesOf(n)), context: q.matchText(contextOf(n))}
	if n.ID.IsColumn() {
		c.name, c.dataStore, c.isColumn = q.matchText(n.Name.Column), c.name, true
		c.context |= q.matchText(columnContext)
	}
	c.description = q.matchText(descriptionOf(n)).terms(atStart)
	return q.score(c) > 0
}

// namesOf returns the name of a data store or process with its aliases.
func namesOf(n *view.Node) string {
	names := n.Name.Name
	for _, alias := range n.Aliases {
		names += " " + alias.Name
	}
	return names
}

// What people call columns and processes is a part of their context.
const (
	columnContext  = "column field"
	processContext = "process job task"
)

func contextOf(n *view.Node) string {
	parts := append([]string{n.Name.Namespace, n.Facts.Kind, n.Facts.Platform}, n.Facts.Owners...)
	if n.ID.Kind() == graph.ProcessKind {
		parts = append(parts, processContext)
	}
	return strings.Join(parts, " ")
}

// descriptionOf returns the description of a node. That of a data store or process includes the values of its tags.
func descriptionOf(n *view.Node) string {
	text := clipDescription(n.Facts.Description)
	if n.ID.IsColumn() {
		return text
	}
	for _, t := range n.Facts.Tags {
		if t.Column == "" && t.Value != "" && len(t.Value) <= maxTagValue && !mention.IsAnalysisTag(t.Name) {
			text += " " + t.Value
		}
	}
	return text
}

// maxTagValue is the length of the longest value of a tag that is searched. Longer ones are settings or hashes.
const maxTagValue = 30

// maxDescription is how many bytes of a description are searched.
const maxDescription = 2000

func clipDescription(text string) string { return text[:min(len(text), maxDescription)] }
