package plan

import (
	"cmp"
	"fmt"
	"hash/crc64"
	"slices"

	"headwater/graph"
	"headwater/graph/codec"
)

// The archive of a record is a set of numbered rows. The first are pages of runs, oldest first. The others are
// markers, one for each run ID, parent, part and content in these pages. A few look-ups thus show whether a delta has
// anything to do with an archived run.

// An ArchiveReader is a store that keeps the older runs of long records apart. Its methods return nil for a row that
// does not exist.
type ArchiveReader interface {
	// ArchiveRow returns the value of an ArchiveEdit.
	ArchiveRow(k graph.Key, row uint64) ([]byte, error)
	// Part returns the binary form of a part.
	Part(k graph.Key, hash uint64) ([]byte, error)
}

// An ArchiveEdit replaces a row in the archive of a record, or removes the row if Value is nil.
type ArchiveEdit struct {
	Key   graph.Key
	Row   uint64
	Value []byte
}

const (
	// pageRuns is the most runs that a page holds.
	pageRuns = 256
	// markerBit sets the rows of markers apart from those of pages.
	markerBit = 1 << 63
)

// markerValue is the value of every marker.
var markerValue = []byte{1}

func codePage(c *codec.Coder, runs *[]Run) {
	before := &Run{}
	codec.List(c, runs, 1, func(c *codec.Coder, r *Run) {
		codeRun(c, r, before)
		before = r
	})
}

// Whole returns the record with its archived runs, given a function that reads the rows of its archive.
func (r *Record) Whole(read func(row uint64) ([]byte, error)) (Record, error) {
	if !r.IsHead() {
		return *r, nil
	}
	var pages [][]Run
	for row := range uint64(r.Archived.Pages) {
		b, err := read(row)
		if err != nil {
			return Record{}, err
		}
		runs, err := graph.Decode(b, "page of runs", codePage)
		if err != nil {
			return Record{}, fmt.Errorf("read the older runs of %s: %w", r.Subject, err)
		}
		pages = append(pages, runs)
	}
	whole := *r
	whole.Runs, whole.Archived = slices.Concat(append(pages, r.Runs[r.copies():])...), Archived{}
	return whole, nil
}

// hashRunID returns the hash in the marker of a run's ID, or 0 if it has none.
func hashRunID(id string) uint64 {
	if id == "" {
		return 0
	}
	return crc64.Checksum([]byte(id), shapeTable)
}

// hashPart returns the hash in the marker of a part. Several parts may fold to a content that is not stored as one, so
// it differs from the hash of an equal content.
func hashPart(hash uint64) uint64 { return ^hash }

// markersOf returns the rows of the markers of some runs, sorted.
func markersOf(runs []Run) (rows []uint64) {
	add := func(hash uint64) {
		if hash != 0 {
			rows = append(rows, hash|markerBit)
		}
	}
	for i := range runs {
		run := &runs[i]
		add(hashRunID(run.ID))
		add(run.Parent)
		add(run.ContentHash)
		for _, p := range run.Parts {
			add(hashPart(p.Hash))
		}
	}
	slices.Sort(rows)
	return slices.Compact(rows)
}

// An archive is that of one record as a State sees it: the stored rows, with the changes that have been planned.
type archive struct {
	key graph.Key
	// store is nil if the store keeps whole records. The archive then only exists in memory.
	store ArchiveReader
	// rows has those that have been read or changed, and edits the changes that no batch has yet.
	rows  map[uint64][]byte
	edits []ArchiveEdit
	pages int
	// restored has the archived runs while the state has the whole record, in which they may have changed since.
	restored []Run
	// streak counts the deltas since the whole record was last needed.
	streak int
	// shared is the record that all refreshes of the current batch point to, or nil if there are none.
	shared *Record
}

func (a *archive) read(row uint64) (value []byte, err error) {
	value, known := a.rows[row]
	if known || a.store == nil {
		return value, nil
	}
	if value, err = a.store.ArchiveRow(a.key, row); err == nil {
		a.rows[row] = value
	}
	return value, err
}

func (a *archive) write(row uint64, value []byte) {
	a.rows[row] = value
	if a.store != nil {
		a.edits = append(a.edits, ArchiveEdit{a.key, row, value})
	}
}

// has reports whether any of some hashes has a marker.
func (a *archive) has(hashes ...uint64) (bool, error) {
	for _, hash := range hashes {
		if hash == 0 {
			continue
		}
		if value, err := a.read(hash | markerBit); value != nil || err != nil {
			return value != nil, err
		}
	}
	return false, nil
}

// put archives the runs before a cut: those of a head, which are added, or those of a whole record, which replace all.
func (a *archive) put(runs []Run) {
	old := a.restored
	a.restored = nil
	if len(old) <= len(runs) && sameRuns(old, runs[:len(old)]) {
		old, runs = nil, runs[len(old):]
	}
	for ; len(old) > 0 && a.pages > 0; a.pages-- {
		a.write(uint64(a.pages-1), nil)
	}

	for page := range slices.Chunk(runs, pageRuns) {
		a.write(uint64(a.pages), graph.Encode(nil, &page, codePage))
		a.pages++
	}
	difference(markersOf(old), markersOf(runs), cmp.Compare[uint64], func(row uint64, isNew bool) {
		if isNew {
			a.write(row, markerValue)
		} else {
			a.write(row, nil)
		}
	})
}
