// Package search finds nodes by words: in any order, in the names of columns with their data stores, in descriptions, and with
// typing errors. Stores only find a text that a name contains as it is.
//
// A [Tracker] keeps an [Index] of all regions in memory. Nothing is stored, and the index only proposes nodes: [Find] reads them
// from the caller's view and matches them again. So results are never older than the view, and follow its policies.
package search

import (
	"context"
	"slices"
	"strings"
	"sync"

	"headwater/graph"
	"headwater/graph/view"
)

// An Index has the words of data stores, columns and processes. It is safe for concurrent use.
//
// It is not inverted. A search compares its terms with each distinct word, and then reads the numbers of all nodes' words in one
// pass. That is fast enough for millions of nodes, whatever the terms are, and a change is one append.
type Index struct {
	mu sync.RWMutex // guards all fields
	// Words, classes and columns are numbered in the order of their first use.
	words         []word
	wordNumbers   map[string]uint32
	classes       []class
	classNumbers  map[string]uint32
	columns       []column
	columnNumbers map[[2]string]uint32
	// entries include the replaced ones. positions has the others.
	entries   []entry
	positions map[[16]byte]uint32
	// numbers has the lists of all entries and columns.
	numbers []uint32
}

type word struct {
	text    string
	letters uint64
}

// A class has the facts that many nodes share.
type class struct {
	// node has those by which a view.SearchQuery selects.
	node view.Node
	// context has the numbers of the words of contextOf.
	context []uint32
}

// texts locates the words of a name and a description in Index.numbers.
type texts struct {
	start             uint32
	name, description uint16 // lengths
}

// A column is a path with a description. Data stores share it.
type column struct {
	texts
	hash [8]byte // the end of its IDs
}

// An entry is a data store or process. The numbers of its columns follow its texts.
type entry struct {
	texts
	id             [16]byte
	class, columns uint32
}

// replaced is the class of an entry that no longer counts.
const replaced = ^uint32(0)

// NewIndex returns an empty index.
func NewIndex() *Index {
	return &Index{
		wordNumbers: map[string]uint32{}, classNumbers: map[string]uint32{}, columnNumbers: map[[2]string]uint32{}, positions: map[[16]byte]uint32{},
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
	columns := make([]uint32, len(n.Facts.Columns))
	for i := range columns {
		columns[i] = x.columnNumber(n.ID, &n.Facts.Columns[i])
	}
	e := entry{id: [16]byte(n.ID[:16]), class: x.classNumber(n), columns: uint32(len(columns)), texts: x.addTexts(namesOf(n), n.Facts.Description)}
	x.numbers = append(x.numbers, columns...)
	if at, ok := x.positions[e.id]; ok {
		old := &x.entries[at]
		if old.class == e.class && old.name == e.name && old.description == e.description && slices.Equal(x.list(old), x.list(&e)) {
			x.numbers = x.numbers[:e.start]
			return
		}
		old.class = replaced
	}
	x.positions[e.id], x.entries = uint32(len(x.entries)), append(x.entries, e)
}

// Remove removes a data store or process, if the index has it.
func (x *Index) Remove(id graph.ID) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if at, ok := x.positions[[16]byte(id[:16])]; ok {
		x.entries[at].class = replaced
		delete(x.positions, [16]byte(id[:16]))
	}
}

func (t texts) end() uint32 { return t.start + uint32(t.name) + uint32(t.description) }

// list returns all numbers of an entry.
func (x *Index) list(e *entry) []uint32 { return x.numbers[e.start : e.end()+e.columns] }

func (x *Index) addTexts(name, description string) texts {
	start := len(x.numbers)
	x.numbers = x.appendWords(x.numbers, name)
	middle := len(x.numbers)
	x.numbers = x.appendWords(x.numbers, clipDescription(description))
	return texts{uint32(start), uint16(middle - start), uint16(len(x.numbers) - middle)}
}

// maxWords is how many distinct words of a text are indexed.
const maxWords = 1000

// appendWords appends the numbers of a text's words, each once.
func (x *Index) appendWords(list []uint32, text string) []uint32 {
	start := len(list)
	for w := range words(text) {
		number, ok := x.wordNumbers[w]
		if !ok {
			w, number = strings.Clone(w), uint32(len(x.words))
			x.wordNumbers[w], x.words = number, append(x.words, word{w, lettersOf(w)})
		}
		if len(list)-start < maxWords && !slices.Contains(list[start:], number) {
			list = append(list, number)
		}
	}
	return list
}

func (x *Index) columnNumber(dataStore graph.ID, f *graph.Field) uint32 {
	description := clipDescription(f.Description)
	number, ok := x.columnNumbers[[2]string{f.Path, description}]
	if !ok {
		id := dataStore.Column(f.Path)
		number = uint32(len(x.columns))
		x.columnNumbers[[2]string{strings.Clone(f.Path), strings.Clone(description)}] = number
		x.columns = append(x.columns, column{x.addTexts(f.Path, description), [8]byte(id[16:])})
	}
	return number
}

func (x *Index) classNumber(n *view.Node) uint32 {
	key := strings.Join(append([]string{n.Name.Region, n.Name.Namespace, n.Facts.Kind, n.Facts.Platform, n.ID.Kind().String()}, n.Facts.Owners...), "\x00")
	number, ok := x.classNumbers[key]
	if !ok {
		number = uint32(len(x.classes))
		parts := strings.Split(key, "\x00") // unlike those of n, these strings keep nothing else in memory
		node := view.Node{Name: graph.Name{Region: parts[0], Namespace: parts[1]}, Facts: graph.Facts{Kind: parts[2], Owners: parts[5:]}}
		x.classNumbers[key], x.classes = number, append(x.classes, class{node, x.appendWords(nil, contextOf(n))})
	}
	return number
}

// The order of kinds of nodes among equal scores.
const (
	dataStoresFirst = iota
	columnsSecond
	processesLast
)

// search returns the first matches of a request. It knows no tags, and ignores Request.Selects.
func (x *Index) search(ctx context.Context, r *Request, limit int) ([]Rank, error) {
	q, filter := r.Query, &r.Filter
	x.mu.RLock()
	defer x.mu.RUnlock()
	byWord := make([]hits, len(x.words))
	for i := range x.words {
		if h := q.matchWord(x.words[i].text, x.words[i].letters); h != 0 {
			byWord[i] = h
		}
	}
	match := func(numbers []uint32) (h hits) {
		for _, n := range numbers {
			h |= byWord[n]
		}
		return h
	}
	matchTexts := func(t texts) candidate {
		numbers := x.numbers[t.start:t.end()]
		return candidate{name: match(numbers[:t.name]), description: match(numbers[t.name:]).terms(atStart)}
	}

	selected, contexts := make([]bool, len(x.classes)), make([]hits, len(x.classes))
	for i := range x.classes {
		selected[i], contexts[i] = r.filters(&x.classes[i].node, ""), match(x.classes[i].context)
	}
	all := !filter.DataStores && !filter.Columns && !filter.Processes
	byColumn := make([]termSet, len(x.columns))
	var inColumns termSet
	ofColumns := q.matchText(columnContext)
	for i := 0; i < len(x.columns) && (all || filter.Columns); i++ {
		c := matchTexts(x.columns[i].texts)
		byColumn[i] = c.name.inName() | c.description
		inColumns |= byColumn[i]
	}

	found := best{after: r.After, limit: limit, last: Rank{order: ^uint32(0)}}
	for i := range x.entries {
		if i%(1<<16) == 0 && ctx.Err() != nil {
			return nil, ctx.Err()
		}
		e := &x.entries[i]
		if e.class == replaced || !selected[e.class] {
			continue
		}
		c := matchTexts(e.texts)
		c.context = contexts[e.class]
		around := c.name.inName() | (c.context | ofColumns).terms(atStart)
		if !q.covers(around | c.description | inColumns) {
			continue
		}
		kind, wanted := uint32(dataStoresFirst), filter.DataStores
		if (graph.ID{e.id[0]}).Kind() == graph.ProcessKind {
			kind, wanted = processesLast, filter.Processes
		}
		if score := q.score(c); score > 0 && (all || wanted) {
			found.add(newOrder(score, kind, e.name), &e.id, [8]byte{})
		}
		if inColumns == 0 {
			continue
		}
		for _, number := range x.numbers[e.end() : e.end()+e.columns] {
			if own := byColumn[number]; own == 0 || !q.covers(own|around) {
				continue
			}
			column := &x.columns[number]
			of := matchTexts(column.texts)
			of.dataStore, of.context, of.isColumn = c.name, c.context|ofColumns, true
			if score := q.score(of); score > 0 {
				found.add(newOrder(score, columnsSecond, column.name+e.name), &e.id, column.hash)
			}
		}
	}
	return found.sorted(), nil
}
