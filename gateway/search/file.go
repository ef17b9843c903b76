package search

import (
	"cmp"
	"encoding/gob"
	"slices"
	"strings"
	"sync"

	"headwater/graph"
	"headwater/internal/cachefile"
)

// indexVersion changes with the saved form of an index, and with how texts are split into words.
const indexVersion = 5

// The saved forms of the parts of an index. Arrays are strings here, which gob encodes faster. There are millions of
// words and entries, so each of their fields is saved as one list for many, which takes one allocation to read.
type (
	savedSizes struct{ Words, Entries, ColumnLists int }
	savedWords struct {
		Texts            string
		TextLengths      []uint32
		Postings, Counts []uint32
	}
	savedClass struct {
		Key, ID string
	}
	savedColumn struct {
		Path, Description, Hash string
		Length                  uint16
	}
	savedEntries struct {
		IDs                           []byte
		Texts                         []uint64
		Lengths                       []uint16
		Classes, ColumnsEnds, Columns []uint32
	}
)

// savedTogether is how many words or entries one value has. gob holds each value in memory as a whole.
const savedTogether = 1 << 16

// Save implements derived.Index.
func (x trackedIndex) Save(out *gob.Encoder) error {
	classKeys, columnKeys := make([]string, len(x.classes)), make([][2]string, len(x.columns))
	for key, number := range x.classNumbers {
		classKeys[number] = key
	}
	for key, number := range x.columnNumbers {
		columnKeys[number] = key
	}
	return cmp.Or(
		out.Encode(savedSizes{len(x.words), len(x.entries), len(x.columnLists)}),
		x.saveEntries(out),
		x.saveWords(out),
		cachefile.SaveList(out, len(x.classes)-1, func(i int) savedClass { return savedClass{classKeys[i+1], string(x.classes[i+1].ID[:])} }),
		cachefile.SaveList(out, len(x.columns), func(i int) savedColumn {
			return savedColumn{columnKeys[i][0], columnKeys[i][1], string(x.columns[i].hash[:]), x.columns[i].length}
		}),
	)
}

func (x *Index) saveEntries(out *gob.Encoder) (err error) {
	for from, columns := 0, uint32(0); from < len(x.entries) && err == nil; from += savedTogether {
		to := min(from+savedTogether, len(x.entries))
		end := x.entries[to-1].columnsEnd
		saved := savedEntries{Classes: x.classOf[from:to], Columns: x.columnLists[columns:end]}
		for _, e := range x.entries[from:to] {
			saved.IDs, saved.Texts = append(saved.IDs, e.id[:]...), append(saved.Texts, e.texts)
			saved.Lengths, saved.ColumnsEnds = append(saved.Lengths, e.length), append(saved.ColumnsEnds, e.columnsEnd)
		}
		columns, err = end, out.Encode(&saved)
	}
	return err
}

func (x *Index) saveWords(out *gob.Encoder) error {
	for words := range slices.Chunk(x.words, savedTogether) {
		var saved savedWords
		var texts strings.Builder
		for _, w := range words {
			texts.WriteString(w.text)
			saved.TextLengths = append(saved.TextLengths, uint32(len(w.text)))
			saved.Counts = append(saved.Counts, uint32(len(w.postings)))
			for _, p := range w.postings {
				saved.Postings = append(saved.Postings, uint32(p))
			}
		}
		saved.Texts = texts.String()
		if err := out.Encode(&saved); err != nil {
			return err
		}
	}
	return nil
}

// Load implements derived.Index.
func (x trackedIndex) Load(in *gob.Decoder) error {
	var sizes savedSizes
	if err := in.Decode(&sizes); err != nil {
		return err
	}
	if err := x.loadEntries(in, sizes); err != nil {
		return err
	}

	// Finding the positions takes as long as all the rest.
	var positioning sync.WaitGroup
	defer positioning.Wait()
	positioning.Go(func() {
		x.positions = make(map[[16]byte]uint32, len(x.entries))
		for at := range x.entries {
			if x.classOf[at] != replaced {
				x.positions[x.entries[at].id] = uint32(at)
			}
		}
	})
	if err := x.loadWords(in, sizes.Words); err != nil {
		return err
	}
	if err := cachefile.LoadList(in, func(int) {}, func(c savedClass) {
		var id graph.ID
		copy(id[:], c.ID)
		x.addClass(c.Key, id)
	}); err != nil {
		return err
	}
	return cachefile.LoadList(in, func(int) {}, func(c savedColumn) {
		x.columnNumbers[[2]string{c.Path, c.Description}] = uint32(len(x.columns))
		x.columns = append(x.columns, column{length: c.Length, path: c.Path})
		copy(x.columns[len(x.columns)-1].hash[:], c.Hash)
	})
}

func (x *Index) loadEntries(in *gob.Decoder, sizes savedSizes) error {
	x.entries, x.classOf = make([]entry, 0, sizes.Entries), make([]uint32, 0, sizes.Entries)
	x.columnLists = make([]uint32, 0, sizes.ColumnLists)
	for len(x.entries) < sizes.Entries {
		var saved savedEntries
		if err := in.Decode(&saved); err != nil {
			return err
		}
		x.classOf, x.columnLists = append(x.classOf, saved.Classes...), append(x.columnLists, saved.Columns...)
		for i, texts := range saved.Texts {
			x.entries = append(x.entries, entry{[16]byte(saved.IDs[16*i:]), texts, saved.ColumnsEnds[i], saved.Lengths[i]})
		}
	}
	return nil
}

func (x *Index) loadWords(in *gob.Decoder, n int) error {
	x.words, x.letters, x.wordNumbers = make([]word, 0, n), make([]uint64, 0, n), make(map[string]uint32, n)
	for len(x.words) < n {
		var saved savedWords
		if err := in.Decode(&saved); err != nil {
			return err
		}
		texts, postings := saved.Texts, make([]posting, len(saved.Postings))
		for i, p := range saved.Postings {
			postings[i] = posting(p)
		}
		for i, count := range saved.Counts {
			w := word{texts[:saved.TextLengths[i]], postings[:count:count]}
			texts, postings = texts[len(w.text):], postings[count:]
			x.wordNumbers[w.text] = uint32(len(x.words))
			x.words, x.letters = append(x.words, w), append(x.letters, lettersOf(w.text))
		}
	}
	return nil
}
