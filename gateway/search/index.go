// Package search finds nodes by words: in any order, in the names of columns with their data stores, in descriptions, and with
// typing errors. Stores only find a text that a name contains as it is.
//
// A [Tracker] keeps the [Index] of a region, or asks those of all regions. An index only proposes nodes: [Find] reads them
// from the caller's view and matches them again. So results are never older than the view, and follow its policies.
package search

import (
	"slices"
	"strings"
	"sync"

	"github.com/cespare/xxhash/v2"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// An Index is an inverted index of data stores, columns and processes. It is safe for concurrent use.
//
// A column's words are indexed once for all data stores that have its path and description. A change only appends: the entry that
// it replaces stays in the postings.
type Index struct {
	mu sync.RWMutex // guards all fields
	// Words, classes and columns are numbered in the order of their first use.
	words         []word
	letters       []uint64 // of each word; apart from them, since a search reads all of it
	wordNumbers   map[string]uint32
	classes       []view.Node // only with the facts that many nodes share
	classNumbers  map[string]uint32
	columns       []column
	columnNumbers map[[2]string]uint32
	// entries include the replaced ones. positions has the others.
	entries   []entry
	positions map[[16]byte]uint32
	// classOf has the class of each entry, or replaced. It is apart from them, since a search reads all of it.
	classOf []uint32
	// columnLists has the numbers of the columns of all entries.
	columnLists []uint32
}

type word struct {
	text     string
	postings []posting
}

// A posting is an occurrence of a word: the number of an entry or a column, shifted by postingBits, with these flags.
type posting uint32

const (
	inDescription posting = 1 << iota
	inColumn
	postingBits = iota
)

// A column is a path with a description.
type column struct {
	hash   [8]byte // the end of its IDs
	length uint16  // of its path, in words
	// path shares its memory with the key in Index.columnNumbers.
	path string
}

// An entry is a data store or process.
type entry struct {
	id [16]byte
	// texts is a hash of its names and its description.
	texts uint64
	// columnsEnd is where the numbers of its columns end in Index.columnLists. They begin where those of the entry before end.
	columnsEnd uint32
	length     uint16 // of its names, in words
}

// replaced is the class of an entry that no longer counts.
const replaced = 0

// NewIndex returns an empty index.
func NewIndex() *Index {
	return &Index{
		wordNumbers: map[string]uint32{}, classNumbers: map[string]uint32{}, columnNumbers: map[[2]string]uint32{}, positions: map[[16]byte]uint32{},
		classes: []view.Node{replaced: {}},
	}
}

// Len returns the number of data stores and processes. A nil Index has none.
func (x *Index) Len() int {
	if x == nil {
		return 0
	}
	x.mu.RLock()
	defer x.mu.RUnlock()
	return len(x.positions)
}

// garbage returns the number of entries that were replaced or removed.
func (x *Index) garbage() int {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return len(x.entries) - len(x.positions)
}

// Set adds or replaces a data store with its columns, or a process.
func (x *Index) Set(n *view.Node) {
	x.mu.Lock()
	defer x.mu.Unlock()
	all := n.AllColumns()
	columns := make([]uint32, len(all))
	for i := range columns {
		columns[i] = x.columnNumber(n.ID, &all[i])
	}
	names, description, class := namesOf(n), descriptionOf(n), x.classNumber(n)
	e := entry{id: [16]byte(n.ID[:16]), texts: xxhash.Sum64String(names + "\x00" + description)}
	if at, ok := x.positions[e.id]; ok {
		if x.entries[at].texts == e.texts && slices.Equal(x.columnsOf(int(at)), columns) {
			x.classOf[at] = class
			return
		}
		x.classOf[at] = replaced
	}
	at := uint32(len(x.entries))
	x.columnLists = append(x.columnLists, columns...)
	e.columnsEnd, e.length = uint32(len(x.columnLists)), x.post(posting(at<<postingBits), names, description)
	x.positions[e.id], x.entries, x.classOf = at, append(x.entries, e), append(x.classOf, class)
}

// Remove removes a data store or process, if the index has it.
func (x *Index) Remove(id graph.ID) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if at, ok := x.positions[[16]byte(id[:16])]; ok {
		x.classOf[at] = replaced
		delete(x.positions, [16]byte(id[:16]))
	}
}

// covers reports whether the index has a node with some columns, in these spellings.
func (x *Index) covers(id graph.ID, columns []plan.ColumnEdit) bool {
	x.mu.RLock()
	defer x.mu.RUnlock()
	at, ok := x.positions[[16]byte(id[:16])]
	if !ok {
		return false
	}
	have := x.columnsOf(int(at))
	if len(have)*len(columns) > maxComparisons {
		return false
	}
	return !slices.ContainsFunc(columns, func(c plan.ColumnEdit) bool {
		return !slices.ContainsFunc(have, func(n uint32) bool { return x.columns[n].path == c.Display })
	})
}

// maxComparisons is about how many paths can be compared in the time that it takes to read a wide table again.
const maxComparisons = 100_000

// columnsOf returns the numbers of the columns of the entry at a position.
func (x *Index) columnsOf(at int) []uint32 {
	if at == 0 {
		return x.columnLists[:x.entries[0].columnsEnd]
	}
	return x.columnLists[x.entries[at-1].columnsEnd:x.entries[at].columnsEnd]
}

// maxLength is the number of words from which names count as equally long.
const maxLength = 1000

// post adds the words of a name and a description, and returns the length of the name.
func (x *Index) post(p posting, name, description string) (length uint16) {
	for text := range words(name) {
		if x.addPosting(text, p) {
			length = min(length+1, maxLength)
		}
	}
	for text := range words(description) {
		x.addPosting(text, p|inDescription)
	}
	return length
}

// addPosting adds a posting to a word, unless that is its last one.
func (x *Index) addPosting(text string, p posting) (added bool) {
	number, ok := x.wordNumbers[text]
	if !ok {
		text, number = strings.Clone(text), uint32(len(x.words))
		x.wordNumbers[text], x.words, x.letters = number, append(x.words, word{text: text}), append(x.letters, lettersOf(text))
	}
	w := &x.words[number]
	if ok && w.postings[len(w.postings)-1] == p {
		return false
	}
	w.postings = append(w.postings, p)
	return true
}

func (x *Index) columnNumber(dataStore graph.ID, f *graph.Field) uint32 {
	description := clipDescription(f.Description)
	number, ok := x.columnNumbers[[2]string{f.Path, description}]
	if !ok {
		id := dataStore.Column(f.Path)
		number = uint32(len(x.columns))
		path := strings.Clone(f.Path)
		x.columnNumbers[[2]string{path, strings.Clone(description)}] = number
		length := x.post(posting(number<<postingBits)|inColumn, path, description)
		x.columns = append(x.columns, column{[8]byte(id[16:]), length, path})
	}
	return number
}

func (x *Index) classNumber(n *view.Node) uint32 {
	key := strings.Join(append([]string{n.ID.Kind().String(), n.Name.Region, n.Name.Namespace, n.Facts.Kind, n.Facts.Platform}, n.Facts.Owners...), "\x00")
	if number, ok := x.classNumbers[key]; ok {
		return number
	}
	return x.addClass(key, n.ID)
}

// addClass adds the class of a key, and of the kind of a node.
func (x *Index) addClass(key string, node graph.ID) uint32 {
	number := uint32(len(x.classes))
	parts := strings.Split(key, "\x00") // unlike those of a node, these strings keep nothing else in memory
	x.classNumbers[key], x.classes = number, append(x.classes, view.Node{
		ID: node, Name: graph.Name{Region: parts[1], Namespace: parts[2]}, Facts: graph.Facts{Kind: parts[3], Platform: parts[4], Owners: parts[5:]},
	})
	return number
}
