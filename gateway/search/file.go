package search

import (
	"cmp"
	"encoding/gob"

	"headwater/graph"
	"headwater/internal/cachefile"
)

// indexVersion changes with the saved form of an index, and with how texts are split into words.
const indexVersion = 4

// The saved forms of the parts of an index. Arrays are strings here, which gob encodes faster.
type (
	savedWord struct {
		Text     string
		Postings []uint32
	}
	savedClass struct {
		Key, ID string
	}
	savedColumn struct {
		Path, Description, Hash string
		Length                  uint16
	}
	savedEntry struct {
		ID      string
		Texts   uint64
		Class   uint32
		Length  uint16
		Columns []uint32
	}
)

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
		cachefile.SaveList(out, len(x.words), func(i int) savedWord { return savedWord{x.words[i].text, convert[uint32](x.words[i].postings)} }),
		cachefile.SaveList(out, len(x.classes)-1, func(i int) savedClass { return savedClass{classKeys[i+1], string(x.classes[i+1].ID[:])} }),
		cachefile.SaveList(out, len(x.columns), func(i int) savedColumn {
			return savedColumn{columnKeys[i][0], columnKeys[i][1], string(x.columns[i].hash[:]), x.columns[i].length}
		}),
		out.Encode(len(x.columnLists)),
		cachefile.SaveList(out, len(x.entries), func(i int) savedEntry {
			e := &x.entries[i]
			return savedEntry{string(e.id[:]), e.texts, x.classOf[i], e.length, x.columnsOf(i)}
		}),
	)
}

// Load implements derived.Index.
func (x trackedIndex) Load(in *gob.Decoder) error {
	err := cachefile.LoadList(in, func(n int) {
		x.words, x.letters, x.wordNumbers = make([]word, 0, n), make([]uint64, 0, n), make(map[string]uint32, n)
	}, func(w savedWord) {
		x.wordNumbers[w.Text] = uint32(len(x.words))
		x.words, x.letters = append(x.words, word{w.Text, convert[posting](w.Postings)}), append(x.letters, lettersOf(w.Text))
	})
	if err != nil {
		return err
	}
	if err := cachefile.LoadList(in, func(int) {}, func(c savedClass) {
		var id graph.ID
		copy(id[:], c.ID)
		x.addClass(c.Key, id)
	}); err != nil {
		return err
	}
	if err := cachefile.LoadList(in, func(int) {}, func(c savedColumn) {
		x.columnNumbers[[2]string{c.Path, c.Description}] = uint32(len(x.columns))
		x.columns = append(x.columns, column{length: c.Length, path: c.Path})
		copy(x.columns[len(x.columns)-1].hash[:], c.Hash)
	}); err != nil {
		return err
	}
	var columns int
	if err := in.Decode(&columns); err != nil {
		return err
	}
	return cachefile.LoadList(in, func(n int) {
		x.entries, x.classOf, x.positions = make([]entry, 0, n), make([]uint32, 0, n), make(map[[16]byte]uint32, n)
		x.columnLists = make([]uint32, 0, columns)
	}, func(saved savedEntry) {
		x.columnLists = append(x.columnLists, saved.Columns...)
		e := entry{texts: saved.Texts, columnsEnd: uint32(len(x.columnLists)), length: saved.Length}
		copy(e.id[:], saved.ID)
		if saved.Class != replaced {
			x.positions[e.id] = uint32(len(x.entries))
		}
		x.entries, x.classOf = append(x.entries, e), append(x.classOf, saved.Class)
	})
}

func convert[To, From ~uint32](from []From) []To {
	to := make([]To, len(from))
	for i := range from {
		to[i] = To(from[i])
	}
	return to
}
